package precondition

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/effect"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
)

// volumeChanges are the effects of tasks that give members new or larger volumes.
const volumeChanges = effect.CopiesVolumes | effect.ExpandsVolumes | effect.ReplacesData

// byTaskEffect has the preconditions of whole tasks. A check applies if the procedure declares one of the check's effects. effect.AnyTask does not
// match a task that changes no member.
var byTaskEffect = []struct {
	effects effect.Set
	check   check
}{
	{effect.InterruptsMembers, checkEnoughMembers},
	{effect.RepairsMember, checkOthersHaveQuorum},
	{effect.RepairsMember, forTaskMembers(checkLossIsAccepted)},
	{effect.AppliesTemplate, checkOnlyTaskReplacesPods},
	{volumeChanges, checkSetCanBeRecreated},
	{effect.ReplacesData, checkLearnersAreNotReady},
	{effect.RestartsPods, checkBudgetProtectsQuorum},
	{effect.RepairsMember | effect.CreatesEmptyClaims, forTaskMembers(checkNodeIsFenced)},
	{volumeChanges, checkVolumesCanBeMade},
	{effect.CopiesVolumes, forTaskMembers(checkDataCanBeCopied)},
	{effect.CopiesVolumes, forTaskMembers(checkRestartFitsDowntime)},
	{effect.ReplacesData, forAllMembers(checkNoKnownBadVersion)},
	{effect.ReplacesData, forAllMembers(checkVersionsAreNotMixed)},
	{effect.JoinsMember, forTaskMembers(checkPeerURLsAreKnown)},
	{effect.Defragments, forTaskMembers(checkFreeSpaceIsMeasurable)},
	{effect.Defragments, forTaskMembers(checkReportedSpaceSuffices)},
	{effect.Defragments, forTaskMembers(checkLivenessProbeWaits)},
	{effect.Defragments, forTaskMembers(checkVersionCanDefragment)},
	{effect.UpgradesImage, forAllMembers(checkNoMemberIsLeftBehind)},
	{effect.UpgradesImage, checkTemplateCanChange},
	{effect.UpgradesImage, checkUpgradePathExists},
	{effect.UpgradesImage, forAllMembers(checkReadyForVersion)},
	{effect.UpgradesImage, checkFlagsAreSupported},
	{effect.UpgradesImage, forAllMembers(checkNoDowngrade)},
	{effect.AnyTask, checkClusterIsNotSplit},
	{effect.RestartsPods, forTaskMembers(checkMemberIsNotHeld)},
	{effect.CopiesVolumes | effect.ReplacesData, forTaskMembers(checkMemberNeedsNoMove)},
	{effect.AnyTask, forTaskMembers(checkDataIsNotLost)},
	{effect.RestartsPods, checkAllMembersCanReturn},
	{effect.AnyTask, checkOwnerAllowsTask},
}

// OfTask returns the preconditions of a task with these effects.
func OfTask(effects effect.Set) (list List) {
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
