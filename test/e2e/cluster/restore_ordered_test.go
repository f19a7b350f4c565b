package cluster

import (
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestRestoreOrdered restores a StatefulSet with podManagementPolicy OrderedReady, whose readiness probe needs a quorum.
func TestRestoreOrdered(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd36)
	r.recreateOrdered(t)

	e2e.Step(t, "two of three members are corrupt", func(t *testing.T) {
		id, w := r.identity(t), r.write(t)
		w.WriteFor(t, 2*time.Second)
		survivor := r.etcd.Leader(t)
		r.corrupt(t, lab.DBPath, r.followers(t)...)
		w.Stop()
		r.restore(t, survivor, id)
		r.wantCreatedPod(t)
		r.finish(t, w)
	})
	e2e.Step(t, "the StatefulSet is scaled to zero with intact data", func(t *testing.T) {
		w := r.write(t)
		w.WriteFor(t, time.Second)
		w.Stop()
		r.etcd.Scale(t, 0)
		run := r.plugin(t, "restore", "main", "--yes")
		t.Logf("restore:\n%s%s", run.Stderr, run.Stdout)
		if run.Code != 0 {
			t.Fatalf("exit code %d", run.Code)
		}
		r.etcd.Replicas = 3
		r.etcd.WaitReady(t)
		r.wantCreatedPod(t)
		r.finish(t, w)
	})
}

// recreateOrdered changes the policy of a running cluster, because a new cluster cannot start under OrderedReady with such a probe.
func (r *rollingCluster) recreateOrdered(t *testing.T) {
	t.Helper()
	sets := r.lab.Client().AppsV1().StatefulSets(r.namespace())
	set := manifestOf(e2e.MustGet[*appsv1.StatefulSet](t)(sets.Get(t.Context(), "main", metav1.GetOptions{})))
	set.Spec.PodManagementPolicy = appsv1.OrderedReadyPodManagement
	r.lab.Kubectl(t, "delete", "statefulset", "main", "-n", r.namespace(), "--cascade=orphan")
	e2e.MustGet[*appsv1.StatefulSet](t)(sets.Create(t.Context(), set, metav1.CreateOptions{}))
	r.etcd.WaitReady(t)
}

func (r *rollingCluster) wantCreatedPod(t *testing.T) {
	t.Helper()
	steps := r.lastTask(t).Status.Steps
	if !slices.ContainsFunc(steps, func(s v1alpha1.TaskStep) bool { return s.Name == string(step.CreatePod) }) {
		t.Errorf("the task created no pod: %+v", steps)
	}
}
