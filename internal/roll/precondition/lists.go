// Package precondition checks whether a task or a step is safe. This file lists the checks in order, and the other files contain the checks and their
// messages, by subject. The first failure in a list decides whether the task waits, is refused or gives up.
//
// A procedure checks a list before it chooses a step. The engine then passes the step through Guard, which checks the lists that belong to the
// step, so that a procedure cannot omit them. Before any of that, Preflight checks the effects of the whole task.
package precondition

// These lists apply before a member leaves service. A function named ensure... may first return a step that establishes the precondition.
var (
	// BeforeEviction applies before a pod is evicted, or is deleted because it is not ready. Guard then adds BeforeStop, and BeforeDiscardingData
	// if the task replaces data. Guard also calls ensureBudgetExists and checkImagesAreAvailable.
	BeforeEviction = List{
		checkPodWillBeRecreated,
		checkMembershipIsStable,
		forOtherMembers(checkOtherMembersAreStable),
		checkClaimsAreFree,
		checkQuorumWithoutMember,
		checkQuorumHasSettled,
		checkMemberCanRejoin,
		ensureMemberIsNotLeader,
	}
	// BeforeStop shows that the member can come back. It applies to every step that stops a member, and when a member begins.
	BeforeStop = List{waitOnceBegun(checkMemberCanReturn), ensureDataIsOnClaim, ensureFilesExist}
	// BeforeBeginningMember applies before a member becomes the member in progress.
	BeforeBeginningMember = List{
		checkMembershipIsStable,
		forOtherMembers(checkOtherMembersAreStable),
		checkClaimsAreFree,
		checkQuorumWithoutMember,
		checkMemberCanRejoin,
		checkMemberCanBegin,
	}
	// BeforeInspectingMember applies whenever the task decides whether and how to change a member.
	BeforeInspectingMember = List{checkMemberIsObserved, ensureMeasuredSpaceSuffices}
	// BeforeSpreadingTemplate applies before one more pod gets the new pod template.
	BeforeSpreadingTemplate = List{forTaskMembers(checkUpdatedPodsAreHealthy)}
	// BeforeCatchUp applies when a member begins that may miss so many writes that it gets the leader's database.
	BeforeCatchUp = List{ensureDataIsComparedBeforeStop}
	// BeforeDiscardingData applies to each step that leads to a member giving up its data.
	BeforeDiscardingData = List{ensureLeaderHasMajorityData}
	// BeforeLastPass applies before a member is held for the last pass of its copy.
	BeforeLastPass = List{
		checkCopyFitsDowntime,
		checkReadyForLastPass,
		checkPodWillBeRecreated,
		checkMembershipIsStable,
		forOtherMembers(checkOtherMembersAreStable),
		checkClaimsAreFree,
		checkQuorumWithoutMember,
		checkQuorumHasSettled,
		checkMemberCanRejoin,
		ensureMemberIsNotLeader,
	}
	// BeforeResizeRestart applies in addition to BeforeEviction if a pod restarts so that its file system grows.
	BeforeResizeRestart = List{checkRestartIsAllowed, checkBudgetProtectsQuorum}
	// BeforeImageRestart applies in addition to BeforeEviction if a pod restarts with another etcd image.
	BeforeImageRestart = List{
		checkOwnerKeepsUpgrade,
		checkMembershipIsStable,
		forOtherMembers(checkOtherMembersAreStable),
		checkClaimsAreFree,
		checkQuorumWithoutMember,
		checkQuorumHasSettled,
		checkMemberCanRejoin,
		ensureMemberIsNotLeader,
		checkFinishIsConfirmed,
	}
	// BeforeForcedDeletion applies before a pod is deleted without its kubelet.
	BeforeForcedDeletion = List{
		checkNodeIsFenced,
		checkMembershipIsStable,
		forOtherMembers(checkOtherMembersAreStable),
		checkClaimsAreFree,
		checkQuorumWithoutMember,
		checkMemberCanRejoin,
	}
	// BeforeDefragmentation applies before a member is blocked while it rewrites its database.
	BeforeDefragmentation = List{
		checkSpaceStillSuffices,
		checkNoSlowDefragmentation,
		checkMembershipIsStable,
		forOtherMembers(checkOtherMembersAreStable),
		checkClaimsAreFree,
		checkQuorumWithoutMember,
		checkQuorumHasSettled,
		checkMemberCanRejoin,
		ensureMemberIsNotLeader,
	}
	// WhileRenewingClaims applies while a member is on its way to new PVCs from the StatefulSet.
	WhileRenewingClaims = List{checkStorageIsNotShared}
	// BeforeDeletingClaim applies before a member's PVC is deleted.
	BeforeDeletingClaim = List{
		checkMembershipIsStable,
		forOtherMembers(checkOtherMembersAreStable),
		checkClaimsAreFree,
		checkQuorumWithoutMember,
		checkQuorumHasSettled,
		checkMemberCanRejoin,
		ensureMemberIsNotLeader,
	}
	// BeforeEmptyVolumes applies before a stopped member gets empty volumes, and its keeper adds it again.
	BeforeEmptyVolumes = List{
		checkMembershipIsStable,
		forOtherMembers(checkOtherMembersAreStable),
		checkClaimsAreFree,
		checkQuorumWithoutMember,
		checkMemberCanRejoin,
	}
	// BeforeEditingMemberList applies before a stopped member is removed from etcd's member list, or added to it.
	BeforeEditingMemberList = List{
		checkMembershipIsStable,
		forOtherMembers(checkOtherMembersAreStable),
		checkMemberIsRemovable,
	}
)

// These lists apply to the whole task, and to changes that disrupt no member.
var (
	// WhileContinuing applies whenever no member is past its point of no return. Preflight follows.
	WhileContinuing = List{forAllMembers(checkDataMayBeDiscarded), forTaskMembers(checkReplacementIsNeeded)}
	// beforePreflight shows that the task can rely on the members that the workload requests.
	beforePreflight = List{checkNotScaling, checkMembersAreRequested}
	// BeforeFirstChange applies before the first change to storage or to the StatefulSet.
	BeforeFirstChange = List{ensureDataIsComparedFirst}
	// BeforeNewClaimTemplates applies while the task gives the StatefulSet new claim templates.
	BeforeNewClaimTemplates = List{checkSetIsDeletedOnce}
	// BeforeHarmlessChange applies to a step that disrupts no member.
	BeforeHarmlessChange = List{
		checkMembershipIsStable,
		forOtherMembers(checkOtherMembersAreStable),
		checkClusterHasQuorum,
	}
	// BeforeCallingAllMembers applies to a harmless step that needs a response from each member.
	BeforeCallingAllMembers = List{
		checkMembershipIsStable,
		forOtherMembers(checkOtherMembersAreStable),
		checkClusterHasQuorum,
		forAllMembers(checkMembersRespond),
	}
	// BeforeCompaction applies before a compaction, which cannot be undone.
	BeforeCompaction = List{forTaskMembers(ensureFreeSpaceIsKnown)}
	// BeforeOrphaningPods applies before the StatefulSet is deleted without its pods.
	BeforeOrphaningPods = List{
		checkMembershipIsStable,
		forOtherMembers(checkOtherMembersAreStable),
		checkClusterHasQuorum,
		forAllMembers(ensurePodsOutliveSet),
	}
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
	BeforeUpgrade = List{
		forAllMembers(checkHealthyForUpgrade),
		checkMembershipIsStable,
		forOtherMembers(checkOtherMembersAreStable),
		checkClusterHasQuorum,
	}
)

// These lists verify a member before the next member begins, and the cluster before the task ends.
var (
	// BeforeFinishingMember applies before a member is recorded as done.
	BeforeFinishingMember = List{
		checkMemberVotesAgain,
		checkDataWasKept,
		checkClusterMatchesBaseline,
		checkMemberIsAsRequested,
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
