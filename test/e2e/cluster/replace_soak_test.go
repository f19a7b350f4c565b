//go:build soak

package cluster

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/retry"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// loseVolume deletes the volume of a member, as a storage system does that has lost it. The member's new pod can't start.
func (r *rollingCluster) loseVolume(t *testing.T, member string) {
	t.Helper()
	volumes, pods := r.lab.Client().CoreV1().PersistentVolumes(), r.lab.Client().CoreV1().Pods(r.namespace())
	lost, err := volumes.Get(t.Context(), r.claims(t)[r.etcd.Claim(r.ordinal(member))].Spec.VolumeName, metav1.GetOptions{})
	e2e.NoError(t, err)
	t.Cleanup(func() { // the lab deletes what belongs to a volume
		again := &corev1.PersistentVolume{Name: lost.Name, Annotations: lost.Annotations, Spec: lost.Spec}
		if _, err := volumes.Create(context.Background(), again, metav1.CreateOptions{}); err != nil {
			t.Error(err)
		}
	})
	e2e.NoError(t, volumes.Delete(t.Context(), lost.Name, metav1.DeleteOptions{}))
	_, err = volumes.Patch(t.Context(), lost.Name, types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`), metav1.PatchOptions{})
	if err != nil && !apierrors.IsNotFound(err) {
		t.Fatal(err)
	}
	old := r.etcd.GetPod(t, member)
	e2e.NoError(t, pods.Delete(t.Context(), member, metav1.DeleteOptions{}))
	e2e.WaitFor(t, e2e.Settled, member+" waits for its lost volume", func(ctx context.Context) error {
		pod, err := pods.Get(ctx, member, metav1.GetOptions{})
		if err == nil && (pod.UID == old.UID || pod.Status.Phase != corev1.PodPending || pod.Spec.NodeName != "") {
			err = e2e.ErrNotYet
		}
		return err
	})
}

// toDeadNode has a pending pod run on a node whose kubelet does not report any more, since there is none.
func (r *rollingCluster) toDeadNode(t *testing.T, pod string) (node string) {
	t.Helper()
	nodes := r.lab.Client().CoreV1().Nodes()
	dead := &corev1.Node{
		Name:   "dead-" + r.namespace(),
		Spec:   corev1.NodeSpec{Taints: []corev1.Taint{{Key: "example.com/dead", Effect: corev1.TaintEffectNoSchedule}}},
		Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionUnknown, Reason: "NodeStatusUnknown"}}},
	}
	dead, err := nodes.Create(t.Context(), dead, metav1.CreateOptions{})
	e2e.NoError(t, err)
	t.Cleanup(func() {
		if err := nodes.Delete(context.Background(), dead.Name, metav1.DeleteOptions{}); err != nil {
			t.Error(err)
		}
	})
	e2e.NoError(t, retry.RetryOnConflict(retry.DefaultBackoff, func() error { // the scheduler changes the pod, too
		return r.lab.Client().CoreV1().Pods(r.namespace()).Bind(t.Context(), &corev1.Binding{
			Name: pod, Namespace: r.namespace(), Target: corev1.ObjectReference{Kind: "Node", Name: dead.Name},
		}, metav1.CreateOptions{})
	}))
	return dead.Name
}

// TestReplaceLost replaces members by one command that have lost their volumes, one of them on a dead node, while a client writes.
func TestReplaceLost(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{})
	w := r.write(t)
	t.Run("its volume is lost", func(t *testing.T) {
		member := r.followers(t)[0]
		r.loseVolume(t, member)
		if task := r.replace(t, member); len(task.Status.Archives) > 0 {
			t.Errorf("a lost volume is said to be kept: %+v", task.Status.Archives)
		}
	})

	t.Run("its node is dead", func(t *testing.T) {
		member := r.followers(t)[1]
		r.loseVolume(t, member)
		node := r.toDeadNode(t, member)
		run := r.plugin(t, "replace", member, "--yes", e2e.Patiently)
		run.Contains(t, 3, "node "+node+" is unreachable", "--fenced")
		task := r.replace(t, member, "--fenced")
		if d := cmp.Diff([]string{member}, steps(task, step.ForceDeletePod)); d != "" {
			t.Errorf("pods deleted by force (-want +got):\n%s", d)
		}
	})
	w.Want(t, "writes while members are replaced", quorumGap)
	r.finish(t, w)

	t.Run("no quorum is left", func(t *testing.T) {
		down := r.followers(t)
		for _, pod := range down {
			r.lab.Crash(t, r.namespace(), pod, lab.EtcdContainer)
		}
		e2e.WaitFor(t, e2e.Settled, "a replacement is refused without a quorum", func(context.Context) error {
			if run := r.plugin(t, "replace", down[0], "--yes"); run.Code != 3 || !strings.Contains(run.Stderr, "quorum") {
				return fmt.Errorf("%+v", run)
			}
			return nil
		})
	})
}

// TestRestoreLost restores a cluster of which two volumes no longer exist, although their claims do.
func TestRestoreLost(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{})
	_, err := r.etcd.Client(t).Put(t.Context(), "before", "1")
	e2e.NoError(t, err)
	kept := r.claims(t)[r.etcd.Claim(r.ordinal(r.etcd.Leader(t)))]
	for _, member := range r.followers(t) {
		r.loseVolume(t, member)
	}
	r.life.expectRestored()
	r.lab.LoadImages(t, "agent")
	run := r.plugin(t, "restore", "main", "--yes")
	t.Logf("restore:\n%s%s", run.Stderr, run.Stdout)
	if run.Code != 0 {
		t.Fatalf("exit code %d", run.Code)
	}
	r.etcd.WaitReady(t)
	got, err := r.etcd.Client(t).Get(t.Context(), "before")
	e2e.NoError(t, err)
	if got.Count != 1 {
		t.Error("the write from before is missing")
	}
	task := r.lastTask(t)
	r.wantRetained(t, task, kept)
	if n := len(task.Status.Archives); n != 1 {
		t.Errorf("%d volumes are said to be kept, and two are lost: %+v", n, task.Status.Archives)
	}
}
