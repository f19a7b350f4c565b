package precondition

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
)

// volumeChanges are the effects of tasks that give members new or larger volumes.
const volumeChanges = state.CopiesVolumes | state.ExpandsVolumes | state.ReplacesData

// byTaskEffect has the preconditions of whole tasks. A check applies if the procedure declares one of the check's effects. effect.AnyTask does not
// match a task that changes no member.
var byTaskEffect = []struct {
	effects state.Effects
	check   check
}{
	{state.InterruptsMembers, checkEnoughMembers},
	{state.RepairsMember, checkOthersHaveQuorum},
	{state.RepairsMember, forTaskMembers(checkLossIsAccepted)},
	{state.AppliesTemplate, checkOnlyTaskReplacesPods},
	{volumeChanges, checkSetCanBeRecreated},
	{state.ReplacesData, checkLearnersAreNotReady},
	{state.RestartsPods, checkBudgetProtectsQuorum},
	{state.RepairsMember | state.CreatesEmptyClaims, forTaskMembers(checkNodeIsFenced)},
	{volumeChanges, checkVolumesCanBeMade},
	{state.CreatesEmptyClaims, checkMemberCanMove},
	{state.CopiesVolumes, forTaskMembers(checkDataCanBeCopied)},
	{state.CopiesVolumes, forTaskMembers(checkRestartFitsDowntime)},
	{state.ReplacesData, forAllMembers(checkNoKnownBadVersion)},
	{state.ReplacesData, forAllMembers(checkVersionsAreNotMixed)},
	{state.JoinsMember, forTaskMembers(checkPeerURLsAreKnown)},
	{state.Defragments, forTaskMembers(checkFreeSpaceIsMeasurable)},
	{state.Defragments, forTaskMembers(checkReportedSpaceSuffices)},
	{state.Defragments, forTaskMembers(checkLivenessProbeWaits)},
	{state.Defragments, forTaskMembers(checkVersionCanDefragment)},
	{state.UpgradesImage, forAllMembers(checkNoMemberIsLeftBehind)},
	{state.UpgradesImage, checkTemplateCanChange},
	{state.UpgradesImage, checkUpgradePathExists},
	{state.UpgradesImage, forAllMembers(checkReadyForVersion)},
	{state.UpgradesImage, checkFlagsAreSupported},
	{state.UpgradesImage, forAllMembers(checkNoDowngrade)},
	{state.AnyTask, checkClusterIsNotSplit},
	{state.RestartsPods, forTaskMembers(checkMemberIsNotHeld)},
	{state.CopiesVolumes | state.ReplacesData, forTaskMembers(checkMemberNeedsNoMove)},
	{state.AnyTask, forTaskMembers(checkDataIsNotLost)},
	{state.RestartsPods, checkAllMembersCanReturn},
	{state.AnyTask, checkOwnerAllowsTask},
}

// OfTask returns the preconditions of a task with these effects.
func OfTask(effects state.Effects) (list List) {
	for _, row := range byTaskEffect {
		if row.effects.Has(effects) {
			list = append(list, row.check)
		}
	}
	return list
}

// Preflight checks the effects that the procedure declares. Refusals are reported together, because each fix may restart the pods. A refusal that
// repeats the first refusal's reason is omitted. Preflight returns nil if all checks pass.
func Preflight(s *state.State) *decision.Decision {
	if d := beforePreflight.Check(s, nil); d != nil {
		return d
	}
	var first *decision.Decision
	for _, d := range OfTask(s.Procedure.Effects()).Failures(s, nil) {
		switch {
		case first == nil, first.Kind == decision.KindWait && d.Kind == decision.KindRefuse:
			// A refusal takes precedence, so that the user does not wait for a task that is refused afterwards.
			first = d
		case first.Kind == decision.KindRefuse && d.Kind == decision.KindRefuse && d.Reason != first.Reason:
			first.Message += ". In addition, " + d.Message
		}
	}
	return first
}
