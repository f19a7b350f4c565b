//go:build soak

package cluster

import (
	"context"
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	etcdclient "github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestRestoreRemoved restores a member that has applied its own removal. Then it follows the archives from their creation to their deletion.
func TestRestoreRemoved(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd37)
	survivor, others := r.etcd.Leader(t), r.followers(t) // a follower may be cut off before it learns of its removal
	id, w := r.identity(t), r.write(t, survivor)
	s, err := r.patientAsker(t, survivor).Status(t.Context())
	e2e.NoError(t, err)
	time.Sleep(2 * time.Second)
	w.Stop() // what the others accept later is not in its log
	other := r.patientAsker(t, others[0])
	e2e.WaitFor(t, e2e.Settled, survivor+" is removed", func(ctx context.Context) error {
		if err := other.RemoveMember(ctx, s.MemberID); !etcdclient.IsMemberNotFound(err) {
			return err
		}
		return nil
	})
	r.lab.Kubectl(t, "wait", "-n", r.namespace(), "--for=condition=Ready=False", "--timeout=2m", "pod/"+survivor)
	r.corrupt(t, lab.DBPath, others...)
	old := r.claims(t)[r.etcd.Claim(r.ordinal(survivor))].Spec.VolumeName
	r.restore(t, survivor, id, "--from", "member="+survivor)
	if d := r.lastTask(t).Status.Restore.Data[r.ordinal(survivor)]; d.Removed == nil {
		t.Errorf("it had not applied its removal: %+v", d)
	}
	r.finish(t, w)

	r.plugin(t, "archive", "show", old).Contains(t, 0, survivor, id.cluster)
	r.plugin(t, "archive", "main", "--yes", e2e.Patiently).Contains(t, 3, "snapshot sts/main", "act archive sts/main")
	r.etcd.Scale(t, 0)
	r.etcd.Replicas = 3
	r.plugin(t, "archive", "main", "--yes").Contains(t, 0)
	for _, claim := range r.claims(t) {
		volume := claim.Spec.VolumeName
		if policy := r.lab.Kubectl(t, "get", "pv", volume, "-o", "jsonpath={.spec.persistentVolumeReclaimPolicy}"); policy != string(corev1.PersistentVolumeReclaimRetain) {
			t.Errorf("the volume of %s has policy %s", claim.Name, policy)
		}
		r.plugin(t, "archive", "delete", volume, "--yes").Contains(t, 3)
		r.lab.CorruptClaim(t, r.namespace(), claim.Name, lab.Corruption{Kind: lab.CorruptMeta, Path: lab.DBPath})
	}
	r.lab.Kubectl(t, "annotate", "--overwrite", "pv", old, v1alpha1.AnnotationArchive+`={"cluster":{"kind":"StatefulSet","name":"other"},"member":"other-0"}`)
	r.refused(t, "has data of another cluster", "--from", "archive="+old)
	r.plugin(t, "archive", "delete", old, "--yes").Contains(t, 0)
	r.lab.Kubectl(t, "wait", "--for=delete", "--timeout=2m", "pv/"+old)
}

// TestRestoreWithoutStore restores an Etcd without backups and Leases, whose sidecars try in vain to remove their corrupt members. A member that
// started without data would begin an empty cluster.
func TestRestoreWithoutStore(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r, p := startRollingDruid(t, druid.EtcdOptions{StorageClass: lab.ClassStandard})
	id, w := r.identity(t), r.write(t)
	time.Sleep(2 * time.Second)
	survivor, corrupt := r.etcd.Leader(t), r.followers(t)
	r.corrupt(t, druidDatabase, corrupt...)
	w.Stop()
	stuck := func(pod string) bool {
		return strings.Contains(r.lab.Kubectl(t, "logs", "-n", r.namespace(), pod, "-c", druid.BackupRestoreContainer), "can't remove member")
	}
	e2e.Eventually(t, e2e.Settled, func() error {
		if !stuck(corrupt[0]) {
			return fmt.Errorf("the sidecar of %s has not found its data invalid", corrupt[0])
		}
		return nil
	})
	p.unprotected(t, func() { r.lab.Kubectl(t, append([]string{"delete", "lease", "-n", r.namespace()}, p.Pods()...)...) })
	r.restore(t, survivor, id)
	r.finish(t, w)
	for _, pod := range p.Pods() {
		if stuck(pod) {
			t.Errorf("the sidecar of %s has found the restored data invalid", pod)
		}
	}
	p.wantNothingToChange(t)
}

// TestRestoreStaleSurvivor: the only member that is left was cut off before the last backup, which is restored instead. Its older data is restored next,
// and still gets revisions above all backups.
func TestRestoreStaleSurvivor(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r, p := startRollingDruid(t, druid.EtcdOptions{StorageClass: lab.ClassStandard, Backups: true})
	leader, followers := r.etcd.Leader(t), r.followers(t)
	stale := r.claims(t)[r.etcd.Claim(r.ordinal(followers[0]))].Spec.VolumeName
	id := r.identity(t)
	down := r.lab.Freeze(t, r.namespace(), followers[0], lab.EtcdContainer)
	w := r.write(t, leader)
	time.Sleep(3 * time.Second)
	w.Stop()
	r.snapshotBy(t, leader)
	r.corrupt(t, druidDatabase, leader, followers[1])
	r.lab.Kill(t, r.namespace(), followers[0], lab.EtcdContainer, syscall.SIGKILL) // with the entries that wait in its sockets
	down.Heal(t)
	r.restore(t, "", id)
	r.finish(t, w)

	id = r.identity(t)
	r.corrupt(t, druidDatabase, p.Pods()...)
	r.restore(t, "", id, "--from", "archive="+stale, "--allow-data-loss")
	if message := r.lastTask(t).Status.Message; !strings.Contains(message, "has a new full backup") {
		t.Error(message)
	}
}

// snapshotBy has the sidecar of a pod take a full snapshot. Druid requests none while a member is down.
func (r *rollingCluster) snapshotBy(t *testing.T, pod string) {
	t.Helper()
	r.lab.Kubectl(t, "get", "--raw", "/api/v1/namespaces/"+r.namespace()+"/pods/"+pod+":8080/proxy/snapshot/full")
}
