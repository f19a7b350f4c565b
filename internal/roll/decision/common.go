package decision

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// This file has the decisions that both preconditions and procedures return.

// TransferLeadership returns the step that moves leadership from one member to another.
func TransferLeadership(from, to *view.Member) *Decision {
	return Act(step.Step{Name: step.TransferLeader, Member: from.Name, To: to.Name}, "transfer leadership from %s to %s", from.Name, to.Name)
}

// AwaitMember waits for a member that is not a healthy voter. If the member's soak has begun, the soak is reset first.
func AwaitMember(m *view.Member, reason, message string, args ...any) *Decision {
	if m.Restart.NodeLost {
		message, args = message+", and %s", append(args, member.ExplainLostNode(m))
	}
	// The soak is the time for which a changed member must stay healthy without interruption. Without the reset, a member that keeps crashing
	// could pass the soak.
	if !m.Record.VotingSince.IsZero() {
		return Act(step.Step{Name: step.RestartSoak, Member: m.Name}, message, args...)
	}
	return Wait(safety.RuleNone, reason, message, args...)
}

// AwaitTermination waits until the member's pod has terminated.
func AwaitTermination(m *view.Member) *Decision {
	return AwaitMember(m, v1alpha1.TaskReasonPodTerminating, "the pod of %s is terminating", m.Name)
}

// AwaitLeader waits until the leader is known.
func AwaitLeader() *Decision {
	return Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonLeaderNotKnown, "no healthy member reports itself as leader")
}

// AwaitObservedTemplate waits until the StatefulSet's controller has observed the latest pod template.
func AwaitObservedTemplate() *Decision {
	return Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonTemplateNotSeen,
		"the StatefulSet's controller has not observed the latest change, so it is unknown which pods are outdated")
}

// AbandonCopy returns the step that records why a member's copy has failed. The member then returns to its old volumes.
func AbandonCopy(m *view.Member, why string) *Decision {
	return Act(step.Step{Name: step.AbandonCopy, Member: m.Name, Argument: why}, "give up the copy of %s: %s", m.Name, why)
}

// AbandonReplacement returns the step that records why a member cannot be replaced. The member then keeps its old volumes.
func AbandonReplacement(m *view.Member, why string) *Decision {
	return Act(step.Step{Name: step.AbandonCopy, Member: m.Name, Argument: why}, "give up replacing %s: %s", m.Name, why)
}

// GiveUp returns the decision to take GiveUpStep.
func GiveUp(o view.Obstacle) *Decision { return Act(GiveUpStep(o), "%s", o.Message) }

// GiveUpStep returns the step that records why the task cannot work. The task then cleans up and fails.
func GiveUpStep(o view.Obstacle) step.Step {
	return step.Step{Name: step.GiveUp, Argument: o.Reason, Message: o.Message}
}
