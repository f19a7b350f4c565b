package decide

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// tryTransfer proves before the stop that workers on the new volumes can connect to the sender (safety.RuleTryFirst). These workers also cause the
// new volumes to be provisioned. All workers run at the same time, so that the scheduler spreads the volumes as it must later spread the members.
func tryTransfer(v *restore.View) *decision.Decision {
	if d := precondition.BeforeTryingTransfer.Check(v); d != nil {
		return d
	}
	// A single member needs no transfer.
	if v.Tried || len(v.Members) == 1 {
		return nil
	}
	sender := datasource.Sender(v)
	// Without a listening worker, the failures of the other workers say nothing about the network. The step replaces those workers too.
	if !sender.Trial.Exists {
		return restore.Act(restore.TryTransfer, sender.Name, "", "create a pod that accepts connections in place of %s", sender.Name)
	}
	var missing, waiting []string
	for _, m := range v.Members {
		switch w := m.Trial; {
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
		case !w.Ready:
			waiting = append(waiting, strings.TrimSuffix(m.Name+": "+w.Message, ": "))
		}
	}
	// The other workers retry only for a while. After the checker has run on the sender's node, no image pull can delay the sender.
	listensSoon := sender.Trial.Ready || (sender.Trial.Address != "" && hasPassed(sender.Checker))
	switch {
	case len(missing) > 0 && listensSoon:
		return restore.ActWithArgument(restore.TryTransfer, sender.Trial.Address, "try new volumes for %s, and the connection between their pods", strings.Join(missing, ", "))
	case len(waiting) > 0 || len(missing) > 0:
		return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonTryingTransfer,
			"trying the new volumes, and the connection between their pods: %s", strings.Join(waiting, "; "))
	}
	return restore.Act(restore.RecordTrial, "", "", "record that the new volumes and the connection between their pods work")
}

// tryTransferMeanwhile saves time by taking the steps of tryTransfer while trySender waits. The argument d is the decision of trySender. The trial
// needs only the sender's node. A refusal by the trial is postponed, because the findings of the sender's worker come first.
func tryTransferMeanwhile(v *restore.View, d *decision.Decision) *decision.Decision {
	waits := []string{v1alpha1.TaskReasonProvingStorage, v1alpha1.TaskReasonRebuilding, v1alpha1.TaskReasonAwaitingFile}
	if d.Kind != decision.KindWait || !slices.Contains(waits, d.Reason) {
		return d
	}
	// The listening worker of the trial must run on the sender's node, so the trial cannot begin before that node is known.
	if m := datasource.Sender(v); m.Checker.Node == "" && m.Maker.Node == "" && !isSourceOnKnownNode(v, m.Name) {
		return d
	}
	if next := tryTransfer(v); next != nil && next.Kind == decision.KindAct {
		return next
	}
	return d
}

// isSourceOnKnownNode reports whether a member is the source, and the survey has found the node on which the member's checker will run.
func isSourceOnKnownNode(v *restore.View, member string) bool {
	return !datasource.IsExternal(v) && datasource.MemberData(v).Member == member && datasource.MemberData(v).Node != ""
}
