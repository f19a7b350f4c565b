package campaign

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestCanaryLostItsData: its task has failed, and its pod has the new template.
func TestCanaryLostItsData(t *testing.T) {
	w := newWorld(2, 1, twoAtOnce)
	w.cluster(0).fate = fails
	w.want(t, RunOptions{}, document.StateFailed, 1)
	w.cluster(0).done = true
	if r := w.want(t, RunOptions{RetryFailed: true}, document.StateFailed, 1); !strings.Contains(r.Message, "delete EtcdMemberTask "+w.tasks[0].Name) {
		t.Error(r.Message)
	}
	w.pass(time.Hour)
	w.plan.PlannedAt, w.plan.Clusters[0].Action, w.plan.Clusters[0].Canary = w.now, document.ActionNone, false
	w.want(t, RunOptions{RetryFailed: true}, document.StateFailed, 1)
	w.tasks = nil
	w.want(t, RunOptions{}, document.StateDone, 4)
}

// TestCanaryWithoutProof: the next cluster takes its place, and fails alone.
func TestCanaryWithoutProof(t *testing.T) {
	ends := func(status v1alpha1.EtcdMemberTaskStatus) func(*world) {
		return func(w *world) { w.onCreate = func() { w.tasks[0].Status, w.onCreate = status, nil } }
	}
	for name, c := range map[string]struct {
		change func(*world)
		tasks  int
	}{
		"needs nothing": {func(w *world) { w.cluster(0).done = true }, 1},
		"gone":          {func(w *world) { delete(w.clusters, w.plan.Clusters[0].Key()) }, 1},
		"all skipped":   {ends(v1alpha1.EtcdMemberTaskStatus{Members: []v1alpha1.TaskMemberStatus{{Phase: v1alpha1.TaskMemberSkipped}}}), 2},
		"not verified":  {ends(v1alpha1.EtcdMemberTaskStatus{Conditions: []metav1.Condition{{Type: v1alpha1.ConditionVerified, Status: "False"}}}), 2},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(3, 1, document.CampaignLimits{Concurrency: 3, MaxFailures: 3})
			w.cluster(1).fate = fails
			c.change(w)
			if r := w.want(t, RunOptions{}, document.StateFailed, c.tasks); !strings.Contains(r.Message, "the canary sts/main -n ns0 has failed") {
				t.Error(r.Message)
			}
		})
	}
}

func TestAllClustersGone(t *testing.T) {
	w := newWorld(1, 1, twoAtOnce)
	clear(w.clusters)
	if r, err := w.run(t, RunOptions{}); err == nil || !strings.Contains(err.Error(), "Check --context") || r.State == document.StateDone {
		t.Errorf("%s: %v", r.State, err)
	}
}
