package decide

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorecheck"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestGates: an obstacle that appears at any step before the stop prevents it.
func TestGates(t *testing.T) {
	for after := range len(surveyed) + len(checked) + 1 {
		w := oneSurvivor()
		for range after {
			w.take(Next(&w.View).Step)
		}
		w.Members[0].Restart.NoNodeForNew = "node a is cordoned"
		if steps, d := w.run(t); d.Reason != v1alpha1.TaskReasonUnschedulable || slices.Contains(steps, string(restore.StopMembers)) {
			t.Errorf("after %d steps: %v, then %s: %s", after, steps, d.Reason, d.Message)
		}
	}
}

func TestNextPodsAreTried(t *testing.T) {
	for want, next := range map[string]model.NextPod{
		v1alpha1.TaskReasonNextPodFails:   {Missing: []string{"Secret peer-tls"}},
		v1alpha1.TaskReasonNextPodDiffers: {ForcesNewCluster: true},
		v1alpha1.TaskReasonNoClaims:       {MovedData: "pod main-2 has its database in /etcd, but the replacement pod would look in /other"},
		v1alpha1.TaskReasonSucceeded:      {Unchecked: []string{"Secret peer-tls"}},
	} {
		w := oneSurvivor()
		w.Members[2].Restart.Next = &next
		if steps, d := w.run(t); d.Reason != want || slices.Contains(steps, string(restore.StopMembers)) != (want == v1alpha1.TaskReasonSucceeded) {
			t.Errorf("with %+v got %v, then %s; want %s, and no stop before a refusal", next, steps, d.Reason, want)
		}
	}
}

func TestOwnersAreNamed(t *testing.T) {
	w := oneSurvivor()
	w.Confirmed, w.Set.Owner = false, model.Owner{Name: "Flux", Pause: "suspend it"}
	if _, d := w.run(t); d.Reason != v1alpha1.TaskReasonFinishNotConfirmed || !strings.Contains(d.Message, "suspend it") {
		t.Errorf("the confirmation is %s: %s", d.Reason, d.Message)
	}
	w.Druid, w.Request.Source, w.Live["main-0"] = true, v1alpha1.RestoreFromBackup, restore.Live{Answers: true, Serves: true}
	if d := restorecheck.BeforeSurvey.Check(&w.View); d == nil || !strings.Contains(d.Message, "kubectl patch etcd ") {
		t.Errorf("an Etcd that serves: %+v", d)
	}
}
