package decide

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// startInOrder takes the steps up to StartMembers under OrderedReady. Only the first pod exists afterwards, and that pod is not ready.
func (w *world) startInOrder(t *testing.T) *world {
	t.Helper()
	w.Set.Ordered, w.Confirmed = true, true
	w.until(t, restore.StartMembers)
	clear(w.Live)
	for i := range w.Members {
		w.Members[i].Pod = restore.Pod{Exists: i == 0}
	}
	return w
}

func restoredInOrder(t *testing.T) *world { return oneSurvivor().startInOrder(t) }

// restartedInOrder needs no restore, because the StatefulSet was only scaled to zero.
func restartedInOrder(t *testing.T) *world {
	w := newWorld(sound("main-0", 7, 100), sound("main-1", 7, 100), sound("main-2", 7, 100))
	w.Set.Replicas = 0
	return w.startInOrder(t)
}

// abortedInOrder was aborted while the members were stopped. Only main-1 has no data.
func abortedInOrder(t *testing.T) *world {
	w := oneHistory(recoverable("main-0", 7, 100), bad("main-1", v1alpha1.RestoreDataLost), sound("main-2", 7, 100))
	w.Confirmed = true
	w.until(t, restore.RebuildSource)
	w.Desired = v1alpha1.DesiredAborted
	return w.startInOrder(t)
}

func TestBlockedPodsAreCreated(t *testing.T) {
	both, last := []string{"main-1", "main-2"}, []string{"main-2"}
	for name, c := range map[string]struct {
		start  func(*testing.T) *world
		change func(*world)
		want   []string
	}{
		"after a restore":                   {restoredInOrder, nil, both},
		"after a start with the old data":   {restartedInOrder, nil, both},
		"after an abort, only with data":    {abortedInOrder, nil, last},
		"not under Parallel":                {restoredInOrder, func(w *world) { w.Set.Ordered = false }, nil},
		"not behind a ready pod":            {restoredInOrder, func(w *world) { w.Live["main-0"] = restore.Live{Ready: true} }, last},
		"not above the replicas":            {restoredInOrder, func(w *world) { w.Set.Replicas = 2 }, []string{"main-1"}},
		"not without the restored volume":   {restoredInOrder, func(w *world) { w.Members[1].Claims[0].Volume = "other" }, last},
		"not without the old volume":        {restartedInOrder, func(w *world) { w.Members[1].Claims[0].Volume = "" }, last},
		"not beside a member of other data": {restoredInOrder, func(w *world) { w.Live["main-0"] = restore.Live{Answers: true, Revision: 1} }, nil},
	} {
		t.Run(name, func(t *testing.T) {
			w := c.start(t)
			if c.change != nil {
				c.change(w)
			}
			var created []string
			for d := Next(&w.View); d.Kind == decision.KindAct; d = Next(&w.View) {
				if d.Step.Name == step.CreatePod {
					created = append(created, d.Step.Member)
					w.Members[slices.Index(newcluster.MemberNames(&w.View, 3), d.Step.Member)].Pod.Exists = true
				}
				w.take(d.Step)
			}
			if !slices.Equal(created, c.want) {
				t.Errorf("the task created the pods of %v, want %v", created, c.want)
			}
		})
	}
}

// TestAbortNamesBlockedPod checks that a pod which cannot be created does not keep an aborted task from ending.
func TestAbortNamesBlockedPod(t *testing.T) {
	w := abortedInOrder(t)
	w.CreatesPodsSince = w.Now.Add(-time.Minute)
	steps, d := w.run(t)
	want(t, steps, d, decision.KindDone, v1alpha1.TaskReasonAborted, "The pod of main-2 is missing", "CleanUp")
}

// TestForcedAbortCreatesBlockedPods checks that a held member does not keep the members with restored data from forming a quorum.
func TestForcedAbortCreatesBlockedPods(t *testing.T) {
	w := restoredInOrder(t)
	w.Members[0].Pod, w.Members[0].Claims[0].Volume = restore.Pod{Exists: true, Gated: true, Deleting: true, Held: true}, "old-main-0"
	var steps []string
	for _, duty := range Duties(&w.View) {
		if duty.Step.Name != "" {
			steps = append(steps, duty.Step.String())
		}
	}
	if got := strings.Join(steps, ", "); got != "CreatePod main-1, CreatePod main-2, CleanUp" {
		t.Errorf("the steps are %s", got)
	}
}
