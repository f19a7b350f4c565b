package decide

import (
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestEmptyMembersStopFirst(t *testing.T) {
	w := oneSurvivor()
	survivor := w.Members[2].Pod
	w.until(t, restore.CheckRebuild)
	if got := PodsToStopLater(&w.View); !slices.Equal(got, []string{"main-2"}) {
		t.Errorf("%v stop later, want main-2", got)
	}
	w.until(t, restore.StopMembers)
	w.Members[1].Pod, w.Members[2].Pod = restore.Pod{Exists: true, Node: "node", Deleting: true}, survivor
	if d := Next(&w.View); d.Reason != v1alpha1.TaskReasonStopping {
		t.Errorf("while an empty member stops: got %s, want a wait", d.Message)
	}
	w.Members[1].Pod = restore.Pod{}
	if d := Next(&w.View); d.Step.Name != restore.StopMembers || PodsToStopLater(&w.View) != nil {
		t.Errorf("afterwards: got %s, but for %v; want the survivor to be stopped", d.Message, PodsToStopLater(&w.View))
	}
}

func TestFailedRestoreStartsNoEmptySide(t *testing.T) {
	crashes := bad("main-1", v1alpha1.RestoreDataCorrupt)
	crashes.WrittenAt = &metav1.Time{}
	for name, c := range map[string]struct {
		change   func(*world)
		replicas int
	}{
		"two are empty":                {func(*world) {}, 0},
		"they have bootstrapped since": {func(w *world) { w.on["main-0"], w.on["main-1"] = at("main-0", 9, 50, 47), at("main-1", 9, 50, 47) }, 0},
		"one is empty":                 {func(w *world) { w.on["main-1"] = crashes }, 3},
		"agents keep them waiting":     {func(w *world) { w.Set.Agent = true }, 3},
	} {
		w := oneSurvivor()
		w.until(t, restore.StopMembers)
		c.change(w)
		w.until(t, restore.RecordSurvey)
		w.Desired = v1alpha1.DesiredAborted
		got := ReplicasToStart(&w.View)
		if _, d := w.run(t); got != c.replicas || strings.Contains(d.Message, "stays scaled to zero") != (got == 0) {
			t.Errorf("%s: got %d replicas and %q, want %d", name, got, d.Message, c.replicas)
		}
	}
}

// TestStartInterrupted: the controller crashes between removing the gate and setting the replicas. That is no hibernation.
func TestStartInterrupted(t *testing.T) {
	w := oneSurvivor()
	w.until(t, restore.StartMembers)
	w.Set.Replicas, w.Starting = 0, true
	if d := Next(&w.View); d.Step.Name != restore.StartMembers {
		t.Errorf("got %s, want StartMembers", d.Reason)
	}
}
