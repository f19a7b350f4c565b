package decide

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorecheck"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// tryTransfer proves before the stop that workers on the new volumes can connect to the sender (safety.RuleTryFirst). These workers also cause the
// new volumes to be provisioned. All workers run at the same time, so that the scheduler spreads the volumes as it must later spread the members.
func tryTransfer(v *restore.View) *decision.Decision {
	if d := restorecheck.BeforeTryingTransfer.Check(v); d != nil {
		return d
	}
	// A single member needs no transfer.
	if v.Tried || len(v.Members) == 1 {
		return nil
	}
	sender := datasource.Sender(v)
	var missing, unaddressed, waiting []string
	for _, m := range v.Members {
		switch w := m.Maker; {
		case m.Name == sender.Name:
		case w.Failures > 1 && w.Made.Final: // The worker's message has the advice.
			return restore.Refuse(safety.RuleTryFirst, v1alpha1.TaskReasonNoTransfer, "the new data could not be sent to %s: %s", m.Name, w.Message)
		// A worker retries the connection before it fails, so a second failure is enough evidence.
		case w.Failures > 1:
			return restore.Refuse(safety.RuleTryFirst, v1alpha1.TaskReasonNoTransfer,
				"the new data could not be sent to %s: %s. Check that TCP port 2380 is allowed between the pods of the restore, "+
					"which have the label %s=%s. Then run the command again", m.Name, w.Message, v1alpha1.LabelComponent, v1alpha1.ComponentRestore)
		case w.Start.LacksNode() && v.Now.Sub(w.Start.Since) > restore.TransientErrorTimeout,
			w.Start.Stage == model.StartStageNode && w.Start.IsOverdue(v.Now):
			return restore.Refuse(safety.RuleTryFirst, v1alpha1.TaskReasonUnschedulable,
				"%s could not run with a new volume: %s. Add a node, or relax the affinity and the spread constraints "+
					"of the pod template. Then run the command again", m.Name, w.Message)
		case !w.Exists:
			missing = append(missing, m.Name)
		case !w.Ending && w.Sender != sender.Maker.Address:
			unaddressed = append(unaddressed, m.Name)
		case !w.Ready:
			waiting = append(waiting, strings.TrimSuffix(m.Name+": "+w.Message, ": "))
		}
	}
	switch {
	// These pods start with the address. A pod that a webhook keeps from getting the address later would otherwise be replaced forever.
	case len(missing) > 0 && isListening(sender.Maker):
		return restore.ActWithArgument(restore.TryTransfer, strings.Join(missing, ","), "try new volumes for %s", strings.Join(missing, ", "))
	case len(missing) > 0:
		return restore.Act(restore.TryTransfer, "", "", "try new volumes for %s", strings.Join(missing, ", "))
	// The other Makers retry only for a while, so they get the address when the sender listens.
	case len(unaddressed) > 0 && isListening(sender.Maker):
		return restore.ActWithArgument(restore.TryTransfer, sender.Maker.Address, "try the connection from the pods of %s", strings.Join(unaddressed, ", "))
	case len(waiting) > 0 || len(unaddressed) > 0:
		return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonTryingTransfer,
			"trying the new volumes, and the connection between their pods%s", advice.Prefixed(": ", strings.Join(waiting, "; ")))
	}
	return restore.Act(restore.RecordTrial, "", "", "record that the new volumes and the connection between their pods work")
}

// isListening reports whether the other Makers can connect to the sender.
func isListening(sender restore.Worker) bool { return sender.Running && sender.Address != "" }

// tryTransferMeanwhile saves time by taking the steps of tryTransfer while trySender waits. The argument d is the decision of trySender. The trial
// needs only the sender's node. A refusal by the trial is postponed, because the findings of the sender's worker come first.
func tryTransferMeanwhile(v *restore.View, d *decision.Decision) *decision.Decision {
	waits := []string{v1alpha1.TaskReasonProvingStorage, v1alpha1.TaskReasonRebuilding, v1alpha1.TaskReasonAwaitingFile}
	if d.Kind != decision.KindWait || !slices.Contains(waits, d.Reason) {
		return d
	}
	// Another Maker could take the only node on which the sender can run.
	if !datasource.Sender(v).Maker.IsPlaced {
		return d
	}
	if next := tryTransfer(v); next != nil && next.Kind == decision.KindAct {
		return next
	}
	return d
}
