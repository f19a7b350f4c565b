package cluster

import (
	"context"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// saveEarlierData saves a snapshot that has the key "earlier", and then lets a client write. It returns the value for --from.
func (r *rollingCluster) saveEarlierData(t *testing.T) (string, *e2e.Writer) {
	e2e.MustGet[*clientv3.PutResponse](t)(r.etcd.Client(t).Put(t.Context(), "earlier", "kept"))
	file := filepath.Join(t.TempDir(), "earlier.db")
	r.plugin(t, "snapshot", "main", "--to", file, e2e.Patiently).Contains(t, 0)
	w := e2e.StartWriter(t, r.etcd.Client(t), writePause())
	w.WriteFor(t, time.Second)
	return "file=" + file, w
}

// wantKeys requires the key "earlier", and says whether the writer's first key must exist.
func (r *rollingCluster) wantKeys(t *testing.T, hasLaterWrites bool) {
	t.Helper()
	for key, want := range map[string]bool{"earlier": true, "writer/000000": hasLaterWrites} {
		if got := e2e.MustGet[*clientv3.GetResponse](t)(r.etcd.Client(t).Get(t.Context(), key)); (got.Count == 1) != want {
			t.Errorf("key %s exists: %t, want %t", key, got.Count == 1, want)
		}
	}
}

// TestReturn returns a cluster to a snapshot while a client writes.
func TestReturn(t *testing.T) {
	tier.In(t, tier.Lab, tier.SoakMatrix)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd36)
	from, w := r.saveEarlierData(t)
	r.refused(t, "--allow-downtime --allow-data-loss'", "--from", from)
	var later string
	for _, claim := range r.claims(t) {
		later = claim.Spec.VolumeName
	}
	r.restore(t, "", r.identity(t), "--from", from, "--allow-downtime", "--allow-data-loss")
	r.wantKeys(t, false)
	if !e2e.Soaking() {
		return
	}
	w.Stop()
	e2e.Step(t, "an archive undoes the return", func(t *testing.T) {
		r.restore(t, "", r.identity(t), "--from", "archive="+later, "--allow-downtime", "--allow-data-loss")
		r.wantKeys(t, true)
	})
}

// TestReturnDruid returns an Etcd whose sidecar keeps saving the later writes.
func TestReturnDruid(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r, p := startRollingDruid(t, druid.EtcdOptions{StorageClass: lab.ClassStandard, Backups: true})
	from, _ := r.saveEarlierData(t)
	p.snapshot(t, "full")
	r.refused(t, v1alpha1.TaskReasonQuorumHolds, "--from", "backup", "--allow-downtime", "--allow-data-loss")
	r.restore(t, "", r.identity(t), "--from", from, "--allow-downtime", "--allow-data-loss")
	r.wantKeys(t, false)
	p.wellSaid(t)
	p.wantNothingToChange(t)
}

// TestReturnAborted aborts a return at its question, and after the stop. Each time, the cluster keeps all writes, and no volume is left.
func TestReturnAborted(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd36)
	r.lab.LoadImages(t, "agent")
	_, w := r.saveEarlierData(t)
	r.snapshotsOnClaim(t)
	kubectl := func(args ...string) string { return r.kubectlHere(t, args...) }
	listVolumes := func() string {
		return kubectl("get", "pv", "-o", fmt.Sprintf(`jsonpath={.items[?(@.spec.claimRef.namespace==%q)].metadata.name}`, r.namespace()))
	}
	id, volumes := r.identity(t), listVolumes()
	for _, isAfterStop := range []bool{false, true} {
		task := r.askReturn(t)
		r.reaches(t, task.Name, "the question", func(task *v1alpha1.EtcdMemberTask) bool {
			return task.Status.Reason == v1alpha1.TaskReasonFinishNotConfirmed
		})
		w.WriteFor(t, time.Second)
		if isAfterStop { // The finalizer keeps the task from passing its point of no return.
			kubectl("patch", "pod", "main-1", "-p", `{"metadata":{"finalizers":["example.com/test"]}}`)
			kubectl("patch", "etcdmembertask", task.Name, "--type=merge", "-p", `{"spec":{"finish":true}}`)
			r.reaches(t, task.Name, string(restore.StopMembers), func(task *v1alpha1.EtcdMemberTask) bool {
				return task.Status.Reason == v1alpha1.TaskReasonStopping
			})
			kubectl("wait", "--for=delete", "--timeout=2m", "pod/main-0", "pod/main-2")
		}
		r.desire(t, task.Name, v1alpha1.DesiredAborted)
		kubectl("patch", "pod", "main-1", "--type=merge", "-p", `{"metadata":{"finalizers":null}}`)
		if task = r.follow(t, task.Name, rollWithin, nil); task.Status.Phase != v1alpha1.TaskAborted {
			t.Fatalf("the task is %s: %s", task.Status.Phase, task.Status.Message)
		}
		r.etcd.WaitReady(t)
		if now := r.identity(t); now.cluster != id.cluster {
			t.Errorf("the cluster is %+v, and was %+v", now, id)
		}
		e2e.WaitFor(t, e2e.Settled, "the new volumes are deleted", func(context.Context) error {
			if now := listVolumes(); now != volumes {
				return fmt.Errorf("the volumes are %s, and were %s", now, volumes)
			}
			return nil
		})
	}
	r.finish(t, w)
}

// TestReturnExpires leaves the question without an answer.
func TestReturnExpires(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd36)
	_, w := r.saveEarlierData(t)
	r.snapshotsOnClaim(t)
	task := r.follow(t, r.askReturn(t).Name, restore.ConfirmationTimeout+rollWithin, nil)
	if task.Status.Phase != v1alpha1.TaskRejected || task.Status.Reason != v1alpha1.TaskReasonExpired {
		t.Errorf("the task is %s with reason %s: %s", task.Status.Phase, task.Status.Reason, task.Status.Message)
	}
	r.kubectlHere(t, "wait", "pods,pvc", "-l", v1alpha1.LabelRestoreOf, "--for=delete", "--timeout=1m")
	r.finish(t, w)
}

// askReturn creates an unconfirmed task that returns to the newest snapshot on the PVC.
func (r *rollingCluster) askReturn(t *testing.T) *v1alpha1.EtcdMemberTask {
	config := `{"restore":{"source":"Claim","claimName":"` + snapshotClaim + `","allowDataLoss":true,"archive":{"mode":"RetainVolume"}}}`
	return r.ask(t, config, func(task *v1alpha1.EtcdMemberTask) { task.Spec.AllowDowntime = new(true) })
}
