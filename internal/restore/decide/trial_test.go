package decide

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// tryTransfer takes steps until the task ends or waits. The pod of main-0 becomes what is given, and the others become ready.
func (w *world) tryTransfer(pod restore.Worker) (steps []string, d decision.Decision) {
	for d = Next(&w.View); d.Kind == decision.KindAct; d = Next(&w.View) {
		steps = append(steps, d.Step.String())
		w.take(d.Step)
		for i := range w.Members {
			switch m := &w.Members[i]; {
			case d.Step.Name == restore.RecordTrial:
				w.Tried = true
			case d.Step.Name == restore.TryTransfer && !m.Maker.IsSender:
				if m.Maker = (restore.Worker{Exists: true, Ready: true}); i == 0 && d.Step.Argument != "" {
					m.Maker = pod
				}
				if m.Maker.Work = restore.Try; d.Step.Argument != "" {
					m.Maker.Sender = datasource.Sender(&w.View).Maker.Address
				}
			}
		}
	}
	return steps, d
}

// TestTriedBeforeTheStop: what a restore can't do is refused within a minute, and no member is stopped (rule 13).
func TestTriedBeforeTheStop(t *testing.T) {
	ready, start := restore.Worker{Exists: true, Ready: true}, oneSurvivor().Now
	answers := func(l restore.Live) func(*world) { return func(w *world) { w.Live["main-2"] = l } }
	for name, c := range map[string]struct {
		change        func(*world)
		pod           restore.Worker
		reason, words string
	}{
		"all works":              {nil, ready, v1alpha1.TaskReasonSucceeded, ""},
		"a login needs a quorum": {answers(restore.Live{Denied: true, LoginNeedsQuorum: true}), ready, v1alpha1.TaskReasonSucceeded, ""},
		"no password":            {answers(restore.Live{Denied: true, Why: "no user"}), ready, v1alpha1.TaskReasonNoAccess, "cannot query main-2: no user"},
		"blocked traffic":        {answers(restore.Live{NotAsked: true, Why: "timed out"}), ready, v1alpha1.TaskReasonNoAccess, "cannot query main-2: timed out"},
		"a Job holds a claim": {
			func(w *world) { w.Members[1].Claims[0].Holder = "pod job (Succeeded)" }, ready, v1alpha1.TaskReasonClaimInUse, "pod job (Succeeded) prevents PVC data-main-1",
		},
		"a reader has no image": {
			func(w *world) {
				w.Members[1].Reader = restore.Worker{Exists: true, Created: start, CannotStart: true, Message: "no image"}
			}, ready, v1alpha1.TaskReasonDenied, "no image",
		},
		"the pods can't connect": {nil, restore.Worker{Exists: true, Failures: restore.MaxFailures, Message: "timed out"}, v1alpha1.TaskReasonNoTransfer, "main-0: timed out"},
		"a zone is down":         {nil, restore.Worker{Exists: true, Created: start, Start: model.PodStart{Stage: model.StartStageNode, Since: start}, Message: "0/2 nodes"}, v1alpha1.TaskReasonUnschedulable, "0/2 nodes"},
	} {
		t.Run(name, func(t *testing.T) {
			w := oneSurvivor()
			if w.Tried = false; c.change != nil {
				c.change(w)
			}
			steps, d := w.tryTransfer(c.pod)
			if d.Kind == decision.KindWait {
				w.Now = w.Now.Add(time.Minute)
				_, d = w.tryTransfer(c.pod)
			}
			if d.Reason != c.reason || !strings.Contains(d.Message, c.words) || (w.StoppedReplicas > 0) != (d.Kind == decision.KindDone) {
				t.Errorf("%s, %s: %s; %d members were stopped", d.Kind, d.Reason, d.Message, w.StoppedReplicas)
			}
			if i := slices.Index(steps, string(restore.StopMembers)); i >= 0 && !slices.Equal(steps[i-2:i], []string{"TryTransfer", "RecordTrial"}) {
				t.Errorf("steps: %q", steps)
			}
		})
	}
}

// TestUntried: the confirmation says if the controller's access to the members could not be tried.
func TestUntried(t *testing.T) {
	for state, want := range map[v1alpha1.RestoreDataState]bool{v1alpha1.RestoreDataSound: true, v1alpha1.RestoreDataInUse: false} {
		w := oneSurvivor()
		d := w.on["main-2"]
		d.State, w.Confirmed = state, false
		w.on["main-2"] = d
		if _, d := w.run(t); d.Reason != v1alpha1.TaskReasonFinishNotConfirmed || strings.Contains(d.Message, "may end without verifying") != want {
			t.Errorf("%s: %s", state, d.Message)
		}
	}
}

// TestHolderWhileStopped: a pod that takes a claim later is named, and no claim is deleted meanwhile.
func TestHolderWhileStopped(t *testing.T) {
	w := oneSurvivor()
	w.until(t, restore.RecordVolumes)
	w.Members[0].Claims[0].Holder = "pod job (Running)"
	steps, d := w.run(t)
	want(t, steps, d, decision.KindWait, v1alpha1.TaskReasonClaimInUse, "pod job (Running) prevents PVC data-main-0")
}

// TestDeniedIsNotFenced: a member that refuses to tell its status runs.
func TestDeniedIsNotFenced(t *testing.T) {
	w := oneSurvivor()
	w.Request.Fenced, w.Members[0].Pod.Lost, w.Live["main-0"] = []string{"main-0"}, true, restore.Live{Denied: true}
	steps, d := w.run(t)
	want(t, steps, d, decision.KindRefuse, v1alpha1.TaskReasonNotFenced, "the member still responds")
}

// TestEmptyWithoutRecord: a task of an earlier release has not recorded what it has made, and an empty cluster is still no success.
func TestEmptyWithoutRecord(t *testing.T) {
	w := oneSurvivor()
	w.until(t, restore.StartMembers)
	w.Made, w.Live["main-0"] = nil, restore.Live{Answers: true, Serves: true, Revision: 1}
	steps, d := w.run(t)
	want(t, steps, d, decision.KindRefuse, v1alpha1.TaskReasonNotRestored, "main-0 has revision 1", "CleanUp")
}

// TestTriedMeanwhile: the trial does not wait for the pod that checks the source's volume or reads a snapshot, and no member is stopped before both are done.
func TestTriedMeanwhile(t *testing.T) {
	for chosen, source := range map[step.Name]v1alpha1.RestoreSource{restore.CheckRebuild: v1alpha1.RestoreFromSurvivor, restore.RebuildSource: v1alpha1.RestoreFromClaim} {
		for _, node := range []string{"", "node-1"} {
			w := oneSurvivor()
			w.Tried, w.Request.Source, w.Request.AllowDataLoss = false, source, new(true)
			w.failing = map[step.Name]restore.Worker{chosen: {Exists: true, Node: node}}
			w.Members[2].Pod.Node = node
			steps, d := w.tryTransfer(restore.Worker{Exists: true, Ready: true})
			if d.Kind != decision.KindWait || w.StoppedReplicas > 0 || slices.Contains(steps, "TryTransfer") != (node != "") {
				t.Errorf("while the pod of %s runs on %q: %q, then %s", chosen, node, steps, d.Message)
			}
		}
	}
}

func TestPartitionedSurvivorIsNamedEarly(t *testing.T) {
	silent := restore.Live{NotAsked: true, IsSilent: true, Why: "timed out"}
	ready := silent
	ready.Ready = true
	for name, c := range map[string]struct {
		survivor, other restore.Live
		isCutOff        bool
	}{
		"a partition":                {silent, restore.Live{Answers: true}, true},
		"a policy blocks all":        {silent, silent, false},
		"the silent member is ready": {ready, restore.Live{Answers: true}, false},
		"a new pod":                  {restore.Live{NotAsked: true}, restore.Live{Answers: true}, false},
	} {
		w := oneSurvivor()
		w.Live["main-2"], w.Live["main-1"], w.LastProgress = c.survivor, c.other, w.Now.Add(-15*time.Second)
		d := Next(&w.View)
		isNamed := strings.Contains(d.Message, "main-2 is cut off") && strings.Contains(d.Message, "--replicas 0")
		if isNamed != c.isCutOff || (d.Kind == decision.KindWait) == c.isCutOff || strings.Contains(d.Message, "Give the controller") {
			t.Errorf("%s: %s: %s", name, d.Kind, d.Message)
		}
	}
}
