package decide

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// until takes steps until one of that name was taken.
func (w *world) until(t *testing.T, name step.Name) {
	t.Helper()
	for d := Next(&w.View); d.Kind == decision.KindAct; d = Next(&w.View) {
		if w.take(d.Step); d.Step.Name == name {
			return
		}
	}
	t.Fatalf("step %s is not taken", name)
}

// TestDisturbed changes the world after a step, and wants the steps that follow to begin so, and the task to end or wait for that reason.
func TestDisturbed(t *testing.T) {
	const givenBack = "SurveyData, RecordSurvey, RemoveWorkers, StartMembers, CleanUp"
	for _, c := range []struct {
		name          string
		after         step.Name
		change        func(w *world)
		steps, reason string
		kind          decision.Kind
	}{
		{"the confirmed data can't be read any more, but older data can", restore.StopMembers, func(w *world) {
			w.on["main-1"], w.on["main-2"] = sound("main-1", 2, 5), bad("main-2", v1alpha1.RestoreDataUnknown)
		}, givenBack, v1alpha1.TaskReasonNewerData, decision.KindRefuse},
		{"the confirmed data is corrupt now, and another database has applied more", restore.StopMembers, func(w *world) {
			w.on["main-1"], w.on["main-2"] = sound("main-1", 7, 101), bad("main-2", v1alpha1.RestoreDataCorrupt)
		}, givenBack, v1alpha1.TaskReasonNewerData, decision.KindRefuse},
		{"the confirmed member has older data now", restore.StopMembers, func(w *world) { w.on["main-2"] = sound("main-2", 2, 5) }, givenBack, v1alpha1.TaskReasonNewerData, decision.KindRefuse},
		{"newer data than the requested turns up", restore.StopMembers, func(w *world) {
			w.Request.Member, w.on["main-1"] = "main-2", sound("main-1", 7, 999)
		}, givenBack, v1alpha1.TaskReasonNewerData, decision.KindRefuse},
		{"the gate was not set", restore.StopMembers, func(w *world) { w.Set.Gated = false }, "StopMembers", v1alpha1.TaskReasonSucceeded, decision.KindDone},
		{"the gate was not set, and a quorum is back", restore.StopMembers, func(w *world) {
			w.Set.Gated, w.Live["main-2"] = false, restore.Live{Answers: true, Serves: true}
		}, "CleanUp", v1alpha1.TaskReasonNewerData, decision.KindRefuse},
		{"a node is cut off, and its pod is deleted by force", restore.StopMembers, func(w *world) { w.Members[0].UnfencedDisk = "node" }, "", v1alpha1.TaskReasonNotFenced, decision.KindWait},
		{"a pod was not deleted", restore.StopMembers, func(w *world) { w.Members[0].Pod = restore.Pod{Exists: true, Node: "node"} }, "StopMembers", v1alpha1.TaskReasonSucceeded, decision.KindDone},
		{"the gate is removed after the data was read", restore.RebuildTargets, func(w *world) { w.Set.Gated = false }, "CleanUp", v1alpha1.TaskReasonNewerData, decision.KindRefuse},
		{"the source still works", restore.RebuildSource, func(w *world) { w.Members[2].Maker.Made = restore.Made{} }, "RebuildTargets", v1alpha1.TaskReasonRebuilding, decision.KindWait},
		{"the pod that sends the data is deleted", restore.RebuildTargets, func(w *world) { w.Members[2].Maker = restore.Worker{} },
			"RebuildSource main-2, RecordVolumes", v1alpha1.TaskReasonSucceeded, decision.KindDone},
		{"the StatefulSet is deleted while volumes are placed", restore.PlaceVolumes, func(w *world) { w.Set = restore.Set{} }, "", v1alpha1.TaskReasonNoStatefulSet, decision.KindWait},
		{"a restored member gets another volume", restore.StartMembers, func(w *world) { w.Members[1].Claims[0].Volume = "fresh" }, "CompareHashes", v1alpha1.TaskReasonSucceeded, decision.KindDone},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := oneSurvivor()
			w.until(t, c.after)
			c.change(w)
			if steps, d := w.run(t); !strings.HasPrefix(strings.Join(steps, ", "), c.steps) || d.Kind != c.kind || d.Reason != c.reason {
				t.Errorf("%q, then %s, %s: %s", steps, d.Kind, d.Reason, d.Message)
			}
		})
	}
}

// TestStartNotTaken: the controller crashes between recording that it starts sound members and scaling the StatefulSet.
func TestStartNotTaken(t *testing.T) {
	w := newWorld(sound("main-0", 7, 100))
	w.Set.Replicas, w.Started = 0, true
	steps, d := w.run(t)
	want(t, steps, d, decision.KindDone, v1alpha1.TaskReasonSucceeded, "nothing was restored", "StartMembers")
}

// TestWrittenSince: the quorum returns and is lost again while the task waits for the confirmation of a backup.
func TestWrittenSince(t *testing.T) {
	w := withStore(oneSurvivor(), 260)
	w.Announced, w.Published = 250, 250
	w.until(t, restore.RebuildSource)
	if w.Published = 260; Next(&w.View).Step.Name != restore.StopMembers {
		t.Errorf("the backup has every write: %+v", Next(&w.View))
	}
	w.Published = 300
	steps, d := w.run(t)
	want(t, steps, d, decision.KindRefuse, v1alpha1.TaskReasonNewerData, "has reached revision 300", "CleanUp")
}
