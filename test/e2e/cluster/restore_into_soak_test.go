//go:build soak

package cluster

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// unnoticed bounds the time without a write while the cluster is copied. A busy machine takes longer than a quiet one.
const unnoticed = 3 * time.Second

// newSet creates a StatefulSet of etcd that has no members yet.
func (r *rollingCluster) newSet(t *testing.T, name string, replicas int) *lab.Etcd {
	t.Helper()
	return r.lab.StartEtcd(t, r.namespace(), lab.EtcdOptions{Name: name, Replicas: replicas, Version: lab.Etcd36, NoWait: true, Mutate: func(set *appsv1.StatefulSet) {
		set.Spec.Replicas = new(int32)
	}})
}

// valueOf is that of a key, and the ID of the cluster that answers.
func valueOf(t *testing.T, client *clientv3.Client, key string) (value string, cluster uint64) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	got, err := client.Get(ctx, key)
	e2e.NoError(t, err)
	for _, kv := range got.Kvs {
		value = string(kv.Value)
	}
	return value, got.Header.ClusterId
}

// peers are the IDs and the peer URLs of a cluster's members.
func peers(t *testing.T, client *clientv3.Client) (all []string) {
	t.Helper()
	list, err := client.MemberList(t.Context())
	e2e.NoError(t, err)
	for _, m := range list.Members {
		all = append(all, fmt.Sprintf("%x", m.ID))
		all = append(all, m.PeerURLs...)
	}
	slices.Sort(all)
	return all
}

// TestRestoreInto copies a cluster, whose writer must not notice it, to a new one. That is deleted then, and brought back from a volume that was kept.
func TestRestoreInto(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd36)
	r.lab.LoadImages(t, "agent")
	old := r.etcd.Client(t)
	_, err := old.Put(t.Context(), "before", "1")
	e2e.NoError(t, err)
	_, id := valueOf(t, old, "before")
	members, pods := peers(t, old), map[string]types.UID{}
	for _, pod := range r.etcd.Pods() {
		pods[pod] = r.etcd.GetPod(t, pod).UID
	}
	r.snapshotsOnClaim(t)
	w := r.write(t)

	drill := r.newSet(t, "drill", 3)
	r.restoreInto(t, "main", drill)
	w.Want(t, "writes to the old cluster", unnoticed)
	copied := drill.Client(t)
	value, other := valueOf(t, copied, "before")
	if value != "1" || other == id {
		t.Errorf("the new cluster %x has %q; the old one is %x", other, value, id)
	}
	for _, one := range peers(t, copied) {
		if slices.Contains(members, one) {
			t.Errorf("both clusters have member or peer URL %s", one)
		}
	}
	_, err = copied.Put(t.Context(), "after", "2")
	e2e.NoError(t, err)
	if value, now := valueOf(t, old, "after"); value != "" || now != id {
		t.Errorf("the old cluster, %x, is %x now, and has %q of the new one", id, now, value)
	}
	if now := peers(t, old); !slices.Equal(now, members) {
		t.Errorf("the old cluster has members %v, and had %v", now, members)
	}
	for pod, uid := range pods {
		if now := r.etcd.GetPod(t, pod); now.UID != uid || now.Status.ContainerStatuses[0].RestartCount > 0 {
			t.Errorf("%s was replaced or has restarted", pod)
		}
	}
	r.plugin(t, "restore", "main", "--into", "drill", "--yes").Contains(t, 3, "drill-0") // it serves, or was seen to
	r.finish(t, w)

	snapshot := filepath.Join(t.TempDir(), "drill.db")
	r.plugin(t, "snapshot", "drill", "--to", snapshot, e2e.Patiently).Contains(t, 0)
	_, err = copied.Put(t.Context(), "after the snapshot", "3")
	e2e.NoError(t, err)
	volume := r.deleteKept(t, drill)
	// The agent has a member without data wait.
	again := r.lab.StartEtcd(t, r.namespace(), lab.EtcdOptions{Name: "again", Replicas: 1, Version: lab.Etcd36, Supervisor: true, NoWait: true})
	r.restoreInto(t, "drill", again, "--from", "archive="+volume)
	if value, now := valueOf(t, again.Client(t), "after"); value != "2" || now == other || now == id {
		t.Errorf("the undeleted cluster %x has %q", now, value)
	}

	saved := r.newSet(t, "saved", 1)
	// The StatefulSet of drill is gone, so only the name of the former PVC links the volume to that cluster.
	fromSnapshot := []string{"plan", "restore", "drill", "--into", "saved", "--from", "file=" + snapshot}
	r.plugin(t, fromSnapshot...).Contains(t, 3, "drill does not serve", "--into saved --from archive="+volume)
	r.plugin(t, append(fromSnapshot, "--allow-data-loss")...).Contains(t, 0)
	r.restoreInto(t, "main", saved, "--from", "pvc/"+snapshotClaim)
	if value, now := valueOf(t, saved.Client(t), "before"); value != "1" || now == id {
		t.Errorf("the cluster %x, from a snapshot on a claim, has %q", now, value)
	}

	// Nothing but the volume tells that there was a cluster.
	saved.Scale(t, 0)
	e2e.NoError(t, r.dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(r.namespace()).Delete(t.Context(), "saved-0", metav1.DeleteOptions{}))
	r.plugin(t, "restore", "main", "--into", "saved", "--yes").Contains(t, 3, "may have data, so nothing was changed. The data of saved-0 is sound")
	set, err := r.lab.Client().AppsV1().StatefulSets(r.namespace()).Get(t.Context(), "saved", metav1.GetOptions{})
	e2e.NoError(t, err)
	if *set.Spec.Replicas != 0 {
		t.Errorf("the StatefulSet has %d replicas", *set.Spec.Replicas)
	}
}

// TestRestoreIntoFromBackup has druid take a backup, and restores it to a StatefulSet while the Etcd serves.
func TestRestoreIntoFromBackup(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r, p := startRollingDruid(t, druid.EtcdOptions{StorageClass: lab.ClassStandard, Backups: true})
	r.lab.LoadImages(t, "agent")
	old := p.Client(t)
	_, err := old.Put(t.Context(), "before", "1")
	e2e.NoError(t, err)
	if run := r.plugin(t, "snapshot", "main", "--to", "backup"); run.Code != 0 {
		t.Fatalf("%+v", run)
	}
	members, generation := peers(t, old), p.mustGet(t, e2e.StatefulSets, p.Name).GetGeneration()

	drill := r.newSet(t, "drill", 3)
	r.plugin(t, "snapshot", "drill", "--to", "backup").Contains(t, 3, "is not run by etcd-druid")
	r.plugin(t, "restore", "gone", "--into", "drill", "--from", "backup", "--yes").Contains(t, 3, "there is no StatefulSet gone")
	r.restoreInto(t, "main", drill, "--from", "backup")
	if value, _ := valueOf(t, drill.Client(t), "before"); value != "1" {
		t.Errorf("the new cluster has %q", value)
	}
	if now := peers(t, drill.Client(t)); slices.ContainsFunc(now, func(one string) bool { return slices.Contains(members, one) }) {
		t.Errorf("the new cluster has members %v, and the old one %v", now, members)
	}
	if !slices.Equal(peers(t, old), members) || p.mustGet(t, e2e.StatefulSets, p.Name).GetGeneration() != generation {
		t.Error("the old cluster has changed")
	}
}

// restoreInto runs the command, and waits until the new cluster serves.
func (r *rollingCluster) restoreInto(t *testing.T, old string, to *lab.Etcd, args ...string) {
	t.Helper()
	run := r.plugin(t, append([]string{"restore", old, "--into", to.Name, "--yes"}, args...)...)
	t.Logf("restore %s --into %s:\n%s%s", old, to.Name, run.Stderr, run.Stdout)
	if run.Code != 0 {
		t.Fatalf("exit code %d", run.Code)
	}
	to.WaitReady(t)
}

// deleteKept deletes a cluster with its claims, and returns a volume that is kept.
func (r *rollingCluster) deleteKept(t *testing.T, e *lab.Etcd) (volume string) {
	t.Helper()
	core, ctx := r.lab.Client().CoreV1(), t.Context()
	claims := core.PersistentVolumeClaims(r.namespace())
	claim, err := claims.Get(ctx, e.Claim(0), metav1.GetOptions{})
	e2e.NoError(t, err)
	volume = claim.Spec.VolumeName
	_, err = core.PersistentVolumes().Patch(ctx, volume, types.MergePatchType, []byte(`{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}`), metav1.PatchOptions{})
	e2e.NoError(t, err)
	e2e.NoError(t, r.lab.Client().AppsV1().StatefulSets(r.namespace()).Delete(ctx, e.Name, metav1.DeleteOptions{}))
	for i := range e.Pods() {
		e2e.NoError(t, claims.Delete(ctx, e.Claim(i), metav1.DeleteOptions{}))
	}
	e2e.WaitFor(t, e2e.Settled, "volume "+volume+" is released", func(ctx context.Context) error {
		pv, err := core.PersistentVolumes().Get(ctx, volume, metav1.GetOptions{})
		if err == nil && pv.Status.Phase != corev1.VolumeReleased {
			err = e2e.ErrNotYet
		}
		return err
	})
	return volume
}
