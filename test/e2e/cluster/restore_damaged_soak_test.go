//go:build soak

package cluster

import (
	"path/filepath"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestRestoreDamaged restores a cluster in which no member has sound data.
func TestRestoreDamaged(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd36)
	var keys []string
	put := func(t *testing.T, key string) {
		_, err := r.etcd.Client(t).Put(t.Context(), key, "kept")
		e2e.NoError(t, err)
		r.etcd.WaitWritten(t)
		keys = append(keys, key)
	}
	restore := func(t *testing.T, says string, args ...string) {
		r.lab.LoadImages(t, "agent")
		run := r.plugin(t, append([]string{"restore", "main", "--yes"}, args...)...)
		t.Log(run.Stderr)
		if run.Contains(t, 0, says); t.Failed() {
			t.FailNow()
		}
		r.etcd.WaitReady(t)
		for _, key := range keys {
			if value, _ := valueOf(t, r.etcd.Client(t), key); value != "kept" {
				t.Errorf("key %s has %q", key, value)
			}
		}
	}
	e2e.Step(t, "the logs have every write", func(t *testing.T) {
		put(t, "first")
		r.corrupt(t, lab.DBPath, r.etcd.Pods()...)
		restore(t, "all data can be recovered from its WAL")
	})
	e2e.Step(t, "a log continues the snapshot", func(t *testing.T) {
		// Nothing proves that a snapshot contains the archives of the first restore, and accepting that loss would also leave out the WAL.
		volumes, err := r.lab.Client().CoreV1().PersistentVolumes().List(t.Context(), metav1.ListOptions{})
		e2e.NoError(t, err)
		for _, volume := range volumes.Items {
			if volume.Status.Phase == corev1.VolumeReleased && volume.Spec.ClaimRef.Namespace == r.namespace() {
				r.lab.Kubectl(t, "delete", "pv", volume.Name)
			}
		}
		file := filepath.Join(t.TempDir(), "main.db")
		put(t, "in the snapshot")
		r.plugin(t, "snapshot", "main", "--to", file, e2e.Patiently).Contains(t, 0)
		put(t, "only in the log")
		r.corrupt(t, lab.DBPath, r.etcd.Pods()...)
		restore(t, "is applied to the snapshot", "--from", "file="+file)
	})
	e2e.Step(t, "the logs are destroyed", func(t *testing.T) {
		put(t, "in the database")
		r.corrupt(t, lab.WALPath, r.etcd.Pods()...)
		r.refused(t, "(1) the data of main-0 (damaged") // Damaged data does not prove that it contains the earlier archives, so those follow.
		restore(t, "only part of the data can be recovered from its database", "--allow-data-loss")
	})
}
