package decide

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestLostSenderIsNotTheNetwork has a Maker that has failed to connect to a previous sender.
func TestLostSenderIsNotTheNetwork(t *testing.T) {
	w := oneSurvivor()
	w.until(t, restore.CheckRebuild)
	w.Tried, w.Members[0].Maker = false, restore.Worker{Exists: true, Work: restore.Try, Sender: "192.0.2.9", Failures: restore.MaxFailures}
	if d := Next(&w.View); d.Step.Name != restore.RemoveMakers || d.Step.Argument != "main-0" {
		t.Errorf("got %s: %s, want another pod for main-0", d.Reason, d.Message)
	}
}

// TestLostSender loses each pod that builds the new data while the members are stopped.
func TestLostSender(t *testing.T) {
	for _, c := range []struct {
		losses       int
		isSeen       bool
		reason, says string
	}{
		{step.MaxLosses - 1, true, v1alpha1.TaskReasonSucceeded, "which was lost (Evicted: too large)"},
		{step.MaxLosses - 1, false, v1alpha1.TaskReasonSucceeded, "A previous helper pod was lost"},
		{20, true, v1alpha1.TaskReasonStepFailed, "times without progress (Evicted: too large)"},
		{20, false, v1alpha1.TaskReasonStepFailed, "times without progress (" + step.Deleted + ")"},
	} {
		w, losses := oneSurvivor(), 0
		var records []v1alpha1.TaskStep
		var messages []string
		d := Next(&w.View)
		for ; d.Kind == decision.KindAct; d = Next(&w.View) {
			w.take(d.Step)
			switch sender := &w.Members[2].Maker; {
			case d.Step.Name == restore.RemoveLostWorker:
				*sender, w.Lost = restore.Worker{}, nil
			case d.Step.Name == restore.RebuildSource && losses < c.losses:
				if *sender, losses = (restore.Worker{}), losses+1; c.isSeen {
					*sender, w.Lost = restore.Worker{Exists: true, Ending: true}, []restore.LostWorker{{Pod: "source", Cause: "Evicted: too large"}}
				}
			}
			records = append(records, v1alpha1.TaskStep{Name: string(d.Step.Name), Member: d.Step.Member, DoneAt: &v1alpha1.MicroTime{}})
			w.Attempts, messages = step.CountAttempts(records, time.Time{}), append(messages, d.Step.Message)
		}
		isSaid := slices.ContainsFunc(append(messages, d.Message), func(m string) bool { return strings.Contains(m, c.says) })
		if d.Reason != c.reason || !isSaid || !w.Started || w.VolumesRecorded != (d.Kind == decision.KindDone) {
			t.Errorf("%+v: got %q, and then %q", c, messages, d.Message)
		}
	}
}
