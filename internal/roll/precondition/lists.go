// Package precondition checks whether a task or a step is safe. This file lists the checks in order, and the other
// files contain the checks and their messages, by subject. The first failure in a list decides whether the task waits,
// is refused or gives up.
//
// A procedure checks a list before it chooses a step. The engine then passes the step through Guard, which checks the
// lists that belong to the step. Guard does not check the quorum before DeletePod, HoldMember and RemoveMember, so a
// procedure that chooses one of these steps must check the quorum itself. Before any of that, Preflight checks the
// effects of the whole task.
package precondition

import "slices"

// The lists share these parts.
var (
	// clusterIsStable shows that the member list is not changing, and that the other members are voters with data.
	clusterIsStable = List{checkMembershipIsStable, forOtherMembers(checkOtherMembersAreStable)}
	// clusterIsServing shows that the cluster is stable and has a quorum, which may depend on every member.
	clusterIsServing = slices.Concat(clusterIsStable, List{checkClusterHasQuorum})
	// memberCanBeSpared shows that the cluster can do without a member that is already down, or that stops later.
	memberCanBeSpared = slices.Concat(clusterIsStable, List{
		checkClaimsAreFree,
		checkQuorumWithoutMember,
		checkMemberCanRejoin,
	})
	// memberCanStopNow is memberCanBeSpared with two more checks, because the step may interrupt a member that serves.
	memberCanStopNow = slices.Concat(clusterIsStable, List{
		checkClaimsAreFree,
		checkQuorumWithoutMember,
		checkQuorumHasSettled, // Not in memberCanBeSpared.
		checkMemberCanRejoin,
		ensureMemberIsNotLeader, // Not in memberCanBeSpared.
	})
)

// These lists apply before a member leaves service. A function named ensure... may first return a step that establishes the precondition.
var (
	// BeforeEviction applies before a pod is evicted, or is deleted because it is not ready. Guard then adds BeforeStop, and BeforeDiscardingData
	// if the task replaces data. Guard also calls ensureBudgetExists and checkImagesAreAvailable.
	BeforeEviction = slices.Concat(List{checkPodWillBeRecreated}, memberCanStopNow)
	// BeforeStop shows that the member can come back. It applies to every step that stops a member, and when a member begins.
	BeforeStop = List{waitOnceBegun(checkMemberCanReturn), ensureDataIsOnClaim, ensureFilesExist}
	// BeforeBeginningMember applies before a member becomes the member in progress.
	BeforeBeginningMember = slices.Concat(memberCanBeSpared, List{checkMemberCanBegin})
	// BeforeInspectingMember applies whenever the task decides whether and how to change a member.
	BeforeInspectingMember = List{checkMemberIsObserved, ensureMeasuredSpaceSuffices}
	// BeforeSpreadingTemplate applies before one more pod gets the new pod template.
	BeforeSpreadingTemplate = List{forTaskMembers(checkUpdatedPodsAreHealthy)}
	// BeforeCatchUp applies when a member begins that may miss so many writes that it gets the leader's database.
	BeforeCatchUp = List{ensureDataIsComparedBeforeStop}
	// BeforeDiscardingData applies to each step that leads to a member giving up its data.
	BeforeDiscardingData = List{ensureLeaderHasMajorityData}
	// WhileCopying applies while a copier reads the volume of a serving member, which slows the member down.
	WhileCopying = List{checkMemberIsNotNeeded}
	// BeforeLastPass applies before a member is held for the last pass of its copy.
	BeforeLastPass = slices.Concat(List{checkCopyFitsDowntime, checkReadyForLastPass}, BeforeEviction)
	// BeforeResizeRestart applies in addition to BeforeEviction if a pod restarts so that its file system grows.
	BeforeResizeRestart = List{checkRestartIsAllowed, checkBudgetProtectsQuorum}
	// BeforeImageRestart applies in addition to BeforeEviction if a pod restarts with another etcd image.
	BeforeImageRestart = slices.Concat(List{checkOwnerKeepsUpgrade}, memberCanStopNow, List{checkFinishIsConfirmed})
	// BeforeForcedDeletion applies before a pod is deleted without its kubelet.
	BeforeForcedDeletion = slices.Concat(List{checkNodeIsFenced}, memberCanBeSpared)
	// BeforeDefragmentation applies before a member is blocked while it rewrites its database.
	BeforeDefragmentation = slices.Concat(List{checkSpaceStillSuffices, checkNoSlowDefragmentation}, memberCanStopNow)
	// WhileRenewingClaims applies while a member is on its way to new PVCs from the StatefulSet.
	WhileRenewingClaims = List{checkStorageIsNotShared}
	// BeforeDeletingClaim applies before a member's PVC is deleted.
	BeforeDeletingClaim = memberCanStopNow
	// BeforeEmptyVolumes applies before a stopped member gets empty volumes, and its keeper adds it again.
	BeforeEmptyVolumes = memberCanBeSpared
	// BeforeEditingMemberList applies before a stopped member is removed from etcd's member list, or added to it.
	BeforeEditingMemberList = slices.Concat(clusterIsStable, List{checkMemberIsRemovable})
)

// These lists apply to the whole task, and to changes that disrupt no member.
var (
	// WhileContinuing applies whenever no member is past its point of no return. Preflight follows.
	WhileContinuing = List{
		forTaskMembers(checkProofStillHolds),
		forAllMembers(checkDataMayBeDiscarded),
		forTaskMembers(checkReplacementIsNeeded),
	}
	// beforePreflight shows that the task can rely on the members that the workload requests.
	beforePreflight = List{checkNotScaling, checkMembersAreRequested}
	// BeforeFirstChange applies before the first change to storage or to the StatefulSet.
	BeforeFirstChange = List{ensureDataIsComparedFirst}
	// BeforeNewClaimTemplates applies while the task gives the StatefulSet new claim templates.
	BeforeNewClaimTemplates = List{checkSetIsDeletedOnce}
	// BeforeHarmlessChange applies to a step that disrupts no member.
	BeforeHarmlessChange = clusterIsServing
	// BeforeCallingAllMembers applies to a harmless step that needs a response from each member.
	BeforeCallingAllMembers = slices.Concat(clusterIsServing, List{forAllMembers(checkMembersRespond)})
	// BeforeCompaction applies before a compaction, which cannot be undone.
	BeforeCompaction = List{forTaskMembers(ensureFreeSpaceIsKnown)}
	// BeforeOrphaningPods applies before the StatefulSet is deleted without its pods.
	BeforeOrphaningPods = slices.Concat(clusterIsServing, List{forAllMembers(ensurePodsOutliveSet)})
	// BeforeDeletingSet applies to each step that deletes the StatefulSet.
	BeforeDeletingSet = List{waitOnceBegun(checkOwnerAllowsDeletion)}
	// BeforeMakingVolume applies to each step that creates or expands a PVC, or causes the StatefulSet to create one.
	BeforeMakingVolume = List{waitOnceBegun(checkVolumesCanBeMade)}
	// BeforeChangingPods applies to each step that changes the pod template.
	BeforeChangingPods = List{waitOnceBegun(checkOwnerAllowsTemplate)}
	// BeforeNewImage applies while an upgrade prepares the change of the pod template.
	BeforeNewImage = List{
		checkDataIsEqual,
		forAllMembers(ensureDataIsOnClaim),
		forTaskMembers(ensureFilesExist),
	}
	// BeforeUpgrade applies before an upgrade makes its first change.
	BeforeUpgrade = slices.Concat(List{forAllMembers(checkHealthyForUpgrade)}, clusterIsServing)
)

// These lists verify a member before the next member begins, and the cluster before the task ends.
var (
	// BeforeFinishingMember applies before a member is recorded as done.
	BeforeFinishingMember = List{
		checkMemberVotesAgain,
		checkDataWasKept,
		checkClusterMatchesBaseline,
		checkMemberIsAsRequested,
		checkMemberHasMoved,
		ensureMemberHasSoaked,
		checkMemberReachesPeers,
	}
	// BeforeFinishingTask applies before the task concludes.
	BeforeFinishingTask = List{checkDataIsEqual}
	// BeforeRestoringStrategy applies before the StatefulSet gets its own update strategy back.
	BeforeRestoringStrategy = List{forAllMembers(checkHealthyForRollout)}
	// BeforeUnblockingRollouts applies before the admission policy stops blocking a rolling update.
	BeforeUnblockingRollouts = List{checkHealthyForRollout}
)
