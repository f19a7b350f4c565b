// Package cleanup ends a task. It undoes the task's temporary changes, and describes what is left (rule 14).
package cleanup

import (
	"cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/storage"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
)

// NextStep returns the next step that undoes a temporary change. It returns nil if everything is cleaned up.
func NextStep(s *state.State) *decision.Decision {
	if c := s.Storage.Canary; c != view.CanaryNone && c != view.CanaryLeaving {
		return decision.Act(step.Step{Name: step.RemoveProof}, "delete the test volumes and their pods")
	}
	if d := storage.DiscardEarlyCopies(s, ""); d != nil {
		return d
	}
	// Whether pods are outdated is known only after the StatefulSet's controller has seen the latest template.
	inherits := s.Workload.StrategyLeft && s.Workload.Seen && s.Workload.Gone == "" && s.HasEffect(state.RestartsPods)
	if (s.Workload.StrategyHeld || inherits) && s.ExplainKeepingOnDelete() == "" {
		return workload.RestoreStrategy(s)
	}
	// etcd-druid is resumed only after the StatefulSet is in order, because etcd-druid cannot change claim templates. The PDB is deleted last, so
	// that the PDB protects the quorum during these waits.
	if d := cmp.Or(awaitStoppedMember(s), workload.FollowEtcdSize(s), workload.ReleaseDruid(s)); d != nil {
		return d
	}
	if s.Workload.OwnBudget {
		return decision.Act(step.Step{Name: step.DeleteBudget}, "delete the task's PodDisruptionBudget")
	}
	return nil
}

// awaitStoppedMember waits if the end of the task would let a rolling update stop a second member, while the member that the task has stopped is still
// down (rule 15).
func awaitStoppedMember(s *state.State) *decision.Decision {
	m, _ := s.FindMemberInProgress()
	// A task that holds members can leave RollingUpdate in place, because an admission policy blocks rollouts until the task ends.
	guards := s.CanHoldMembers() && s.Workload.RollingUpdate && s.Workload.Gone == "" && s.Wanted > 1
	if !guards || m == nil || !member.IsPodReplaced(m) {
		return nil
	}
	return precondition.BeforeUnblockingRollouts.Check(s, m)
}

// WithLeftovers adds what a task leaves behind to the decision that ends the task. The user has to deal with each leftover.
func WithLeftovers(s *state.State, end *decision.Decision) *decision.Decision {
	end.Message += end.Marks.Instruction(DescribeLeftovers(s))
	return end
}

// DescribeLeftovers says what the task could not clean up, in sentences to append to a message.
func DescribeLeftovers(s *state.State) string {
	if why := s.ExplainKeepingOnDelete(); why != "" && (s.Workload.StrategyHeld || s.Workload.StrategyLost || s.Workload.StrategyLeft) {
		return ". The StatefulSet's updateStrategy stays OnDelete, because " + why
	}
	if !s.Workload.StrategyLost {
		return describeEtcdSize(s)
	}
	return ". The StatefulSet's updateStrategy stays OnDelete, because the original strategy was not saved" + describeEtcdSize(s)
}

// describeEtcdSize says how the size in the Etcd differs from the request, in sentences to append to a message.
func describeEtcdSize(s *state.State) string {
	switch w := &s.Workload; {
	case w.SizeDiffers && (s.WasSetRecreated() || !w.YieldedAt.IsZero()):
		return ". The Etcd resource and the StatefulSet's claim template have different sizes, so etcd-druid fails to reconcile. " +
			"Run roll-volumes with --size and --keep-template"
	case !w.YieldedAt.IsZero():
		// The task has given the claim template the Etcd's size (step YieldTemplate), because something else overwrites that size.
		return ". The Etcd resource does not keep the requested size, so only the PVCs have that size"
	}
	return ""
}
