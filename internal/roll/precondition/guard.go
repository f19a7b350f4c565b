package precondition

import (
	"cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// beforeDisruption names the list that checks the quorum before a step takes a member out of service. A step that disrupts or stops a member, and
// that is missing here, gets BeforeEviction.
var beforeDisruption = map[step.Name]List{
	step.EvictPod:         BeforeEviction,
	step.DeleteOnlyPod:    BeforeEviction,
	step.ForceDeletePod:   BeforeForcedDeletion,
	step.DeleteClaim:      BeforeDeletingClaim,
	step.DefragmentMember: BeforeDefragmentation,
	// These steps also apply to a member that is down, whose repair must not wait for a quorum. If the member runs, restart.RemovePod checks
	// BeforeEviction, and the procedure checks BeforeEviction or BeforeLastPass before the hold.
	step.DeletePod:  nil,
	step.HoldMember: nil,
}

// Guard checks the step that has been chosen. It returns that step if all checks pass, and otherwise the failure. A decision without a step is
// returned unchanged.
//
// A check can fail with a preparatory step, such as comparing data. That step replaces the chosen step, which the next decision chooses and checks
// again. Guard has three passes, so that the preparations happen in the reverse order:
//
//  1. The lists of the chosen step. Their preparatory steps have no such lists, so this pass is not repeated.
//  2. The PodDisruptionBudget, because a preparatory step can be the task's first change.
//  3. The images, because a missing image must refuse the task before any change, including the creation of the PDB.
func Guard(s *state.State, d *decision.Decision) *decision.Decision {
	if d.Kind != decision.KindAct {
		return d
	}
	m, isPlan := s.Member(d.Step.Member), s.Task.Created.IsZero()
	if instead := listOfStep(s, d.Step, m).Check(s, m); instead != nil {
		d = instead
	} else if d.Step.Name.Disrupts() && !isPlan { // A plan lists skipped checks in its notes instead.
		d = decision.WithRemark(d, safety.Unchecked(m.Restart.Next))
	}
	if d.Kind == decision.KindAct && needsBudget(s, d.Step.Name) {
		d = cmp.Or(ensureBudgetExists(s, nil), d)
	}
	if d.Kind == decision.KindAct {
		d = cmp.Or(checkImagesAreAvailable(s, d), d)
	}
	return d
}

// listOfStep returns the preconditions of a step in the current state. BeginMember gets those of the steps that will follow, so that the task does
// not begin a member that it cannot finish.
func listOfStep(s *state.State, chosen step.Step, m *view.Member) (all List) {
	add := func(list List, applies bool) {
		if applies {
			all = append(all, list...)
		}
	}
	declared, beginsMember := chosen.Effects, chosen.Name == step.BeginMember
	own, isListed := beforeDisruption[chosen.Name]
	add(own, isListed)
	add(BeforeEviction, !isListed && (chosen.Name.Disrupts() || declared.Has(safety.StopsMember)))
	add(BeforeStop, declared.Has(safety.StopsMember) || (beginsMember && s.HasEffect(state.RestartsPods)))
	// Past its point of no return, a member needs its new volume, and a failed check would only keep the member down.
	add(BeforeMakingVolume, declared.Has(safety.MakesVolume) && (m == nil || !s.IsPastPointOfNoReturn(m)))
	add(BeforeDeletingSet, declared.Has(safety.DeletesSet))
	add(BeforeChangingPods, declared.Has(safety.ChangesPods))
	add(BeforeDiscardingData, willLeadToDiscard(s, chosen, m))
	add(BeforeCatchUp, beginsMember && mayCauseCatchUp(s))
	return all
}

// willLeadToDiscard reports whether a step discards a member's data, or starts to do so. Stopping the member counts, because a stopped member cannot
// report a hash.
func willLeadToDiscard(s *state.State, st step.Step, m *view.Member) bool {
	switch {
	case !s.HasEffect(state.ReplacesData) || m == nil:
		return false
	case st.Name == step.BeginMember:
		return member.IsPending(m)
	}
	return st.Effects.Has(safety.DiscardsData|safety.StopsMember) && !s.IsPastPointOfNoReturn(m)
}

// mayCauseCatchUp reports whether a stopped member keeps its data, but gets the leader's database if it misses too many writes. The rollback of an
// upgrade is left out, because a rollback must be possible after a difference.
func mayCauseCatchUp(s *state.State) bool {
	return s.HasEffect(state.InterruptsMembers) && !s.HasEffect(state.ReplacesData|state.RevertsImage)
}

// needsBudget reports whether a PodDisruptionBudget must exist before the step. A task that evicts pods creates the PDB as its first change, because
// the controller may lack the permission (rule 13). Deleting a PVC commits the member to a restart without data, during which a drain must not
// evict a second member.
func needsBudget(s *state.State, name step.Name) bool {
	isFirstChange := name == step.BeginMember || (!s.Task.Begun && !name.Records())
	return name == step.EvictPod || name == step.DeleteClaim || (s.HasEffect(state.RestartsPods) && isFirstChange)
}
