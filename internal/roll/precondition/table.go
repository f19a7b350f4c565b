// Package precondition checks whether a task or a step is safe. The preconditions are rows of one ordered table, which is in table.go. The other files
// contain the checks and their messages, by subject.
//
// A row applies to effects (see package effect). A function named check... returns nil if the precondition is met, and otherwise makes the task wait,
// refuse or give up. A function named ensure... may also return a step that establishes the precondition, such as a transfer of leadership.
//
// The table is consulted in three ways:
//
//   - Preflight checks the effects of the whole task, whenever the task continues and no member is past its point of no return.
//   - Check checks the effect of the next action, before a procedure chooses the step.
//   - Guard checks the effects of the chosen step. The engine calls Guard, so a procedure cannot omit these rows.
//
// # Before an eviction
//
// A task evicts a pod only after all of the following checks. Names without a package are rows of the table.
//
//  1. Package engine checks the task, outside the table. The type is supported, and at most one member is in progress. The cluster still exists,
//     is not externally managed, and was read completely. The task has not given up. No pause, abort or hibernation takes effect. No urgent step
//     is due, such as recreating the StatefulSet, suspending etcd-druid again, setting OnDelete, releasing a held member or deleting a redundant
//     PDB. The controller's access was checked before the task's first step.
//  2. Unless the member is past its point of no return: DataMayBeDiscarded, ReplacementIsNeeded, NotScaling, MembersAreRequested, the Preflight
//     rows (EnoughMembers to OwnerAllowsTask) for the effects that Procedure.Effects returns, and DataIsComparedFirst. A task that prepares the
//     StatefulSet first also checks SetIsDeletedOnce.
//  3. Earlier, when the member began: MemberCanBegin, UpdatedPodsAreHealthy if the task applies a pod template, and DataIsComparedBeforeStop for
//     a copy, an upgrade or a roll of pods. UpdatedPodsAreHealthy is skipped if the next member cannot become leader. An expansion or a hibernated copy
//     checks the rows for effect.BeginsMember only if the member is known to be missing from the member list. An upgrade has also passed
//     the rows from DataIsEqual to HealthyForUpgrade.
//  4. MemberIsObserved, and the procedure's own rows. A copy has CopyFitsDowntime and ReadyForLastPass. An expansion has RestartIsAllowed and
//     BudgetAllowsRestart. A rejoin has StorageIsNotShared. An upgrade has OwnerKeepsUpgrade and FinishIsConfirmed.
//     Outside the table, a copy requires that the node is not lost, the copy is in sync, all volumes are retained, the pod is held, and the
//     admission policy is confirmed. A rejoin retains the volumes. A replacement that creates the PVCs also tests the new volumes, holds the pod,
//     and denies other evictions if its learner would count as ready.
//  5. In restart.RemovePod, for effect.EvictsPod: PodWillBeRecreated, MembershipIsStable, OtherMembersAreStable, ClaimsAreFree,
//     QuorumWithoutMember, QuorumHasSettled, MemberCanRejoin and MemberIsNotLeader.
//     MemberCanRejoin checks that etcd's version can add the member again. MemberCanReturn, below, concerns the replacement pod.
//     A pod that is not ready is deleted instead, so no PDB applies. A single member's pod is also deleted if downtime is allowed and its PDB
//     never allows an eviction.
//  6. In Guard: the rows of item 5 again, MemberCanReturn, DataIsOnClaim, FilesExist, BudgetExists and ImagesAreAvailable. A task that replaces data also checks
//     LeaderHasMajorityData until the point of no return. MemberCanReturn calls safety.Stop, which covers missing PVCs, ephemeral data, preStop
//     hooks, IP addresses in peer URLs, a node that fits, and the settings and the admission of the replacement pod. MemberCanReturn also
//     checks that no start script would erase the data.
//  7. The executor records the step, and checks that the record was stored. The executor observes the cluster, decides again, and checks that the
//     task still has the cluster's lock. It then evicts the pod by UID, and the API server enforces the PDB.
package precondition

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/effect"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// These groups of effects share preconditions.
const (
	// stops take a running member out of service.
	// The group does not contain effect.StopsMember, which selects the rows of Guard.
	stops = effect.EvictsPod | effect.HoldsForCopy | effect.DeletesClaim | effect.DefragmentsMember | effect.RestartsWithImage
	// disruptions are all effects after which the cluster must work without the member.
	disruptions = stops | effect.BeginsMember | effect.ForceDeletesPod | effect.BindsEmptyVolumes
	// harmlessChanges disrupt no member.
	harmlessChanges = effect.ChangesHarmlessly | effect.CallsAllMembers | effect.OrphansPods | effect.BeginsUpgrade
	// volumeChanges are the effects of tasks that give members new or larger volumes.
	volumeChanges = effect.CopiesVolumes | effect.ExpandsVolumes | effect.ReplacesData
)

// row is one precondition.
type row struct {
	name string
	// rule is the safety rule that the precondition mainly serves. A single failure may cite a related rule.
	rule int
	// appliesTo selects the row if at least one of these effects is checked.
	appliesTo effect.Set
	check     rowCheck
}

// table lists all preconditions. If several fail, their order decides which failure the user sees.
var table []row

// The table is filled here because some checks consult the table themselves, which Go does not allow in an initializer.
func init() {
	table = []row{
		// The engine checks these rows whenever no member is past its point of no return.
		{"DataMayBeDiscarded", safety.RuleCompareData, effect.ContinuesTask, forAllMembers(checkDataMayBeDiscarded)},
		{"ReplacementIsNeeded", safety.RuleAvoidBadVersions, effect.ContinuesTask, forTaskMembers(checkReplacementIsNeeded)},
		{"NotScaling", safety.RuleOneMemberAtATime, effect.SelectsMembers, once(checkNotScaling)},
		{"MembersAreRequested", safety.RuleStopIfUnknown, effect.SelectsMembers, once(checkMembersAreRequested)},

		// Preflight checks these rows next, for the effects that the procedure declares.
		{"EnoughMembers", safety.RuleProtectSingleMember, effect.InterruptsMembers, once(checkEnoughMembers)},
		{"OthersHaveQuorum", safety.RuleKeepQuorum, effect.RepairsMember, once(checkOthersHaveQuorum)},
		{"LossIsAccepted", safety.RuleStateLoss, effect.RepairsMember, forTaskMembers(checkLossIsAccepted)},
		{"OnlyTaskReplacesPods", safety.RuleOneMemberAtATime, effect.AppliesTemplate, once(checkOnlyTaskReplacesPods)},
		{"SetCanBeRecreated", safety.RuleNoAutomaticRepair, volumeChanges, once(checkSetCanBeRecreated)},
		{"LearnersAreNotReady", safety.RuleDeleteOnlyIntended, effect.ReplacesData, once(checkLearnersAreNotReady)},
		{"BudgetProtectsQuorum", safety.RuleDeleteOnlyIntended, effect.RestartsPods, once(checkBudgetProtectsQuorum)},
		{"NodeIsFenced", safety.RuleDeleteOnlyIntended, effect.RepairsMember | effect.CreatesEmptyClaims, forTaskMembers(checkNodeIsFenced)},
		{"VolumesCanBeMade", safety.RuleKeepVolumeSettings, volumeChanges, once(checkVolumesCanBeMade)},
		{"DataCanBeCopied", safety.RuleTryFirst, effect.CopiesVolumes, forTaskMembers(checkDataCanBeCopied)},
		{"RestartFitsDowntime", safety.RuleTryFirst, effect.CopiesVolumes, forTaskMembers(checkRestartFitsDowntime)},
		{"NoKnownBadVersion", safety.RuleAvoidBadVersions, effect.ReplacesData, forAllMembers(checkNoKnownBadVersion)},
		{"VersionsAreNotMixed", safety.RuleAvoidBadVersions, effect.ReplacesData, forAllMembers(checkVersionsAreNotMixed)},
		{"PeerURLsAreKnown", safety.RuleStopIfUnknown, effect.JoinsMember, forTaskMembers(checkPeerURLsAreKnown)},
		{"FreeSpaceIsMeasurable", safety.RuleTryFirst, effect.Defragments, forTaskMembers(checkFreeSpaceIsMeasurable)},
		{"ReportedSpaceSuffices", safety.RuleRetainData, effect.Defragments, forTaskMembers(checkReportedSpaceSuffices)},
		{"LivenessProbeWaits", safety.RuleKeepQuorum, effect.Defragments, forTaskMembers(checkLivenessProbeWaits)},
		{"VersionCanDefragment", safety.RuleAvoidBadVersions, effect.Defragments, forTaskMembers(checkVersionCanDefragment)},
		{"NoMemberIsLeftBehind", safety.RuleOneMemberAtATime, effect.UpgradesImage, forAllMembers(checkNoMemberIsLeftBehind)},
		{"TemplateCanChange", safety.RuleRecordSteps, effect.UpgradesImage, once(checkTemplateCanChange)},
		{"UpgradePathExists", safety.RuleAvoidBadVersions, effect.UpgradesImage, once(checkUpgradePathExists)},
		{"ReadyForVersion", safety.RuleAvoidBadVersions, effect.UpgradesImage, forAllMembers(checkReadyForVersion)},
		{"FlagsAreSupported", safety.RuleAvoidBadVersions, effect.UpgradesImage, once(checkFlagsAreSupported)},
		{"NoDowngrade", safety.RuleOneMemberAtATime, effect.UpgradesImage, forAllMembers(checkNoDowngrade)},
		{"ClusterIsNotSplit", safety.RuleNoHopelessWait, effect.AnyTask, once(checkClusterIsNotSplit)},
		{"MemberIsNotHeld", safety.RuleMemberComesBack, effect.RestartsPods, forTaskMembers(checkMemberIsNotHeld)},
		{"MemberNeedsNoMove", safety.RuleNoHopelessWait, effect.CopiesVolumes | effect.ReplacesData, forTaskMembers(checkMemberNeedsNoMove)},
		{"DataIsNotLost", safety.RuleNoHopelessWait, effect.AnyTask, forTaskMembers(checkDataIsNotLost)},
		{"AllMembersCanReturn", safety.RuleMemberComesBack, effect.RestartsPods, once(checkAllMembersCanReturn)},
		{"OwnerAllowsTask", safety.RuleRespectOwner, effect.AnyTask, once(checkOwnerAllowsTask)},

		// These rows apply while a task prepares, and before it works on a member.
		{"DataIsComparedFirst", safety.RuleCompareData, effect.PreparesTask, once(ensureDataIsComparedFirst)},
		{"SetIsDeletedOnce", safety.RuleRecordSteps, effect.PreparesSet, once(checkSetIsDeletedOnce)},
		{"DataIsEqual", safety.RuleNoAutomaticRepair, effect.PreparesImage | effect.FinishesTask, once(checkDataIsEqual)},
		{"AllDataIsOnClaims", safety.RuleMemberComesBack, effect.PreparesImage, forAllMembers(ensureDataIsOnClaim)},
		{"AllFilesExist", safety.RuleMemberComesBack, effect.PreparesImage, forTaskMembers(ensureFilesExist)},
		{"HealthyForUpgrade", safety.RuleKeepQuorum, effect.BeginsUpgrade, forAllMembers(checkHealthyForUpgrade)},
		{"FreeSpaceIsKnown", safety.RuleTryFirst, effect.PreparesCompaction, forTaskMembers(ensureFreeSpaceIsKnown)},
		{"MemberIsObserved", safety.RuleStopIfUnknown, effect.InspectsMember, once(checkMemberIsObserved)},
		{"MeasuredSpaceSuffices", safety.RuleRetainData, effect.InspectsMember, once(ensureMeasuredSpaceSuffices)},
		{"UpdatedPodsAreHealthy", safety.RuleOneMemberAtATime, effect.SpreadsTemplate, forTaskMembers(checkUpdatedPodsAreHealthy)},

		// A procedure checks these rows right before it chooses a step.
		{"StorageIsNotShared", safety.RuleKeepVolumeSettings, effect.RenewsClaims, once(checkStorageIsNotShared)},
		{"RestartIsAllowed", safety.RuleProtectSingleMember, effect.RestartsForResize, once(checkRestartIsAllowed)},
		{"BudgetAllowsRestart", safety.RuleDeleteOnlyIntended, effect.RestartsForResize, once(checkBudgetProtectsQuorum)},
		{"SpaceStillSuffices", safety.RuleRetainData, effect.DefragmentsMember, once(checkSpaceStillSuffices)},
		{"NoSlowDefragmentation", safety.RuleKeepQuorum, effect.DefragmentsMember, once(checkNoSlowDefragmentation)},
		{"CopyFitsDowntime", safety.RuleTryFirst, effect.HoldsForCopy, once(checkCopyFitsDowntime)},
		{"ReadyForLastPass", safety.RuleVerifyFromOutside, effect.HoldsForCopy, once(checkReadyForLastPass)},
		{"OwnerKeepsUpgrade", safety.RuleRespectOwner, effect.RestartsWithImage, once(checkOwnerKeepsUpgrade)},
		{"PodWillBeRecreated", safety.RuleDeleteOnlyIntended, effect.EvictsPod | effect.HoldsForCopy, once(checkPodWillBeRecreated)},
		{"NodeIsStillFenced", safety.RuleDeleteOnlyIntended, effect.ForceDeletesPod, once(checkNodeIsFenced)},
		{"MembershipIsStable", safety.RuleOneMemberAtATime, disruptions | harmlessChanges | effect.EditsMemberList, once(checkMembershipIsStable)},
		{"OtherMembersAreStable", safety.RuleOneMemberAtATime, disruptions | harmlessChanges | effect.EditsMemberList, forOtherMembers(checkOtherMembersAreStable)},
		{"ClusterHasQuorum", safety.RuleKeepQuorum, harmlessChanges, once(checkClusterHasQuorum)},
		{"MembersRespond", safety.RuleStopIfUnknown, effect.CallsAllMembers, forAllMembers(checkMembersRespond)},
		{"PodsOutliveSet", safety.RuleDeleteOnlyIntended, effect.OrphansPods, forAllMembers(ensurePodsOutliveSet)},
		{"MemberIsRemovable", safety.RuleOneHistory, effect.EditsMemberList, once(checkMemberIsRemovable)},
		{"ClaimsAreFree", safety.RuleRetainData, disruptions, once(checkClaimsAreFree)},
		{"QuorumWithoutMember", safety.RuleKeepQuorum, disruptions, once(checkQuorumWithoutMember)},
		{"QuorumHasSettled", safety.RuleKeepQuorum, stops, once(checkQuorumHasSettled)},
		{"MemberCanRejoin", safety.RuleAvoidBadVersions, disruptions, once(checkMemberCanRejoin)},
		{"MemberCanBegin", safety.RuleLeaderLast, effect.BeginsMember, once(checkMemberCanBegin)},
		{"MemberIsNotLeader", safety.RuleLeaderLast, stops, once(ensureMemberIsNotLeader)},
		{"FinishIsConfirmed", safety.RuleRecordSteps, effect.RestartsWithImage, once(checkFinishIsConfirmed)},

		// These rows verify a member before the next member begins, and the cluster before the task ends.
		{"MemberVotesAgain", safety.RuleOneMemberAtATime, effect.FinishesMember, once(checkMemberVotesAgain)},
		{"DataWasKept", safety.RuleVerifyFromOutside, effect.FinishesMember, once(checkDataWasKept)},
		{"ClusterMatchesBaseline", safety.RuleSameCluster, effect.FinishesMember, once(checkClusterMatchesBaseline)},
		{"MemberIsAsRequested", safety.RuleRecordSteps, effect.FinishesMember, once(checkMemberIsAsRequested)},
		{"MemberHasSoaked", safety.RuleOneMemberAtATime, effect.FinishesMember, once(ensureMemberHasSoaked)},
		{"MemberReachesPeers", safety.RuleVerifyFromOutside, effect.FinishesMember, once(checkMemberReachesPeers)},
		{"HealthyForRollout", safety.RuleOneMemberAtATime, effect.RestoresStrategy, forAllMembers(checkHealthyForRollout)},
		{"StoppedMemberIsBack", safety.RuleMemberComesBack, effect.UnblocksRollouts, once(checkHealthyForRollout)},

		// Guard checks these rows for each step that has been chosen.
		{"MemberCanReturn", safety.RuleMemberComesBack, effect.StopsMember, onceOrWait(checkMemberCanReturn)},
		{"DataIsOnClaim", safety.RuleMemberComesBack, effect.StopsMember, once(ensureDataIsOnClaim)},
		{"VolumesCanStillBeMade", safety.RuleKeepVolumeSettings, effect.MakesVolume, onceOrWait(checkVolumesCanBeMade)},
		{"OwnerAllowsDeletion", safety.RuleRespectOwner, effect.DeletesSet, onceOrWait(checkOwnerAllowsDeletion)},
		{"OwnerAllowsTemplate", safety.RuleRespectOwner, effect.ChangesPods, onceOrWait(checkOwnerAllowsTemplate)},
		{"FilesExist", safety.RuleMemberComesBack, effect.StopsMember, once(ensureFilesExist)},
		{"LeaderHasMajorityData", safety.RuleCompareData, effect.DiscardsData, once(ensureLeaderHasMajorityData)},
		{"DataIsComparedBeforeStop", safety.RuleCompareData, effect.CausesCatchUp, once(ensureDataIsComparedBeforeStop)},
		{"BudgetExists", safety.RuleDeleteOnlyIntended, effect.NeedsBudget, once(ensureBudgetExists)},
		{"ImagesAreAvailable", safety.RuleTryReplacementPod, effect.AnyStep, forStep(checkImagesAreAvailable)},
	}
}
