package v1alpha1

// This file defines the values of an EtcdMemberTask's status.reason, and the reasons for the task's conditions. While a step is being
// carried out, status.reason is the name of that step. The values are stable, so scripts can rely on them.

// Reasons why a task ended.
const (
	TaskReasonSucceeded = "Succeeded"
	TaskReasonAborted   = "Aborted"
	// TaskReasonDeleted means that the task was deleted before the first step.
	TaskReasonDeleted = "Deleted"
	// TaskReasonNamespaceDeleted means that the namespace is being deleted.
	TaskReasonNamespaceDeleted = "NamespaceDeleted"
	// TaskReasonForced means that the task was aborted with spec.force.
	TaskReasonForced = "Forced"
	// TaskReasonGaveWay means that a waiting task ended so that a replace or restore task can repair the cluster.
	TaskReasonGaveWay = "GaveWay"
	// TaskReasonNotVerified means that the members could not be queried to verify the task's result.
	TaskReasonNotVerified = "NotVerified"
	// TaskReasonWithdrawn means that an automatic replacement has ended unchanged, because one of its conditions no longer held.
	TaskReasonWithdrawn = "Withdrawn"
)

// Reasons why a task was rejected before the first step.
const (
	// TaskReasonNotSupported means that this version cannot carry out the requested operation.
	TaskReasonNotSupported = "NotSupported"
	// TaskReasonExpired means that spec.notAfter passed before the first step, or a member's notAfter before that member's turn. It also
	// means that a restore has not stopped a serving cluster within 5 minutes of its question.
	TaskReasonExpired = "Expired"
	// TaskReasonOtherTask means that another task on the same cluster has not finished.
	TaskReasonOtherTask = "OtherTask"
	// TaskReasonOtherCluster means that the task names an EtcdMember of another cluster.
	TaskReasonOtherCluster = "OtherCluster"
	// TaskReasonMemberMissing means that the task names an EtcdMember that does not exist, or that a desired member is not in the member
	// list.
	TaskReasonMemberMissing = "MemberMissing"
	// TaskReasonMemberReplaced means that the EtcdMember's UID differs from the UID in the task.
	TaskReasonMemberReplaced = "MemberReplaced"
	// TaskReasonMemberDeleted means that the EtcdMember is being deleted.
	TaskReasonMemberDeleted = "MemberDeleted"
	// TaskReasonNotAMember means that the task names a member that the workload does not request.
	TaskReasonNotAMember = "NotAMember"
	// TaskReasonNoAccess means that the controller cannot reach or log in to members whose pods are ready.
	TaskReasonNoAccess = "NoAccess"
	// TaskReasonDenied means that a missing permission, a quota, a policy or a missing image prevents the controller from creating or
	// changing an object that the task needs.
	TaskReasonDenied = "Denied"
)

// Reasons with which a task waits for a step to take effect. The user does not need to act.
const (
	TaskReasonPaused           = "Paused"
	TaskReasonAdopting         = "Adopting"
	TaskReasonSetDeleting      = "SetDeleting"
	TaskReasonProvingStorage   = "ProvingStorage"
	TaskReasonRemovingProof    = "RemovingProof"
	TaskReasonPodMissing       = "PodMissing"
	TaskReasonPodTerminating   = "PodTerminating"
	TaskReasonClaimMissing     = "ClaimMissing"
	TaskReasonClaimTerminating = "ClaimTerminating"
	TaskReasonVolumeNotBound   = "VolumeNotBound"
	TaskReasonRejoining        = "Rejoining"
	TaskReasonResizing         = "Resizing"
	TaskReasonDefragmenting    = "Defragmenting"
	TaskReasonMeasuring        = "Measuring"
	TaskReasonTryingImages     = "TryingImages"
	TaskReasonSettling         = "Settling"
	TaskReasonSoaking          = "Soaking"
	TaskReasonRevisionAging    = "RevisionAging"
	TaskReasonMemberPending    = "MemberPending"
	TaskReasonArchiving        = "Archiving"
)

// Reasons outside the etcd cluster that delay the next step. The task retries.
const (
	// TaskReasonExecutorBusy means that another executor holds the cluster's lock.
	TaskReasonExecutorBusy = "ExecutorBusy"
	// TaskReasonQueued means that the controller is already disrupting the maximum number of clusters.
	TaskReasonQueued = "Queued"
	// TaskReasonLockLost means that the cluster's lock names another task.
	TaskReasonLockLost = "LockLost"
	// TaskReasonCantGoOn means that a request to the API server failed.
	TaskReasonCantGoOn = "CantGoOn"
	// TaskReasonLookedAgain means that the cluster changed after the step was chosen, so the task decides again.
	TaskReasonLookedAgain = "LookedAgain"
)

// Reasons that appear only in conditions.
const (
	// TaskReasonProgressing means that the task is not stalled.
	TaskReasonProgressing = "Progressing"
	// TaskReasonUnknown means that the task has no phase yet.
	TaskReasonUnknown = "Unknown"
)

// A step failed.
const (
	TaskReasonStepFailed      = "StepFailed"
	TaskReasonStepRepeats     = "StepRepeats"
	TaskReasonEvictionRefused = "EvictionRefused"
	TaskReasonResizeFailed    = "ResizeFailed"
	TaskReasonNotDefragmented = "NotDefragmented"
	// TaskReasonPlanTooLong means that the simulation of a plan did not end, which is a bug.
	TaskReasonPlanTooLong = "PlanTooLong"
)

// The state of the etcd cluster or of a member does not allow the next step.
const (
	TaskReasonQuorumAtRisk        = "QuorumAtRisk"
	TaskReasonTwoMembers          = "TwoMembers"
	TaskReasonSingleMember        = "SingleMember"
	TaskReasonLearnerPresent      = "LearnerPresent"
	TaskReasonMemberUnstarted     = "MemberUnstarted"
	TaskReasonMemberHeld          = "MemberHeld"
	TaskReasonMemberUnhealthy     = "MemberUnhealthy"
	TaskReasonUpdatedPodUnhealthy = "UpdatedPodUnhealthy"
	TaskReasonStrangers           = "Strangers"
	TaskReasonAlarm               = "Alarm"
	TaskReasonNewVolume           = "NewVolume"
	TaskReasonNoHeir              = "NoHeir"
	TaskReasonSplitCluster        = "SplitCluster"
	TaskReasonDataDiffers         = "DataDiffers"
	TaskReasonSameID              = "SameID"
	TaskReasonKnownBadVersion     = "KnownBadVersion"
	TaskReasonOtherOperation      = "OtherOperation"
	TaskReasonStatusMembersShort  = "StatusMembersShort"
)

// The task could not observe a fact that the next step depends on.
const (
	TaskReasonNotObserved              = "NotObserved"
	TaskReasonRecordBroken             = "RecordBroken"
	TaskReasonMembershipNotKnown       = "MembershipNotKnown"
	TaskReasonLeaderNotKnown           = "LeaderNotKnown"
	TaskReasonPodNotRead               = "PodNotRead"
	TaskReasonClaimsNotRead            = "ClaimsNotRead"
	TaskReasonWorkloadNotRead          = "WorkloadNotRead"
	TaskReasonTemplateNotSeen          = "TemplateNotSeen"
	TaskReasonSizeNotKnown             = "SizeNotKnown"
	TaskReasonRoomNotKnown             = "RoomNotKnown"
	TaskReasonRevisionNotKnown         = "RevisionNotKnown"
	TaskReasonQuotaNotKnown            = "QuotaNotKnown"
	TaskReasonDisruptionBudgetNotKnown = "DisruptionBudgetNotKnown"
)

// The workload does not meet the task's requirements, or changed while the task was running.
const (
	TaskReasonClusterGone              = "ClusterGone"
	TaskReasonNotRunning               = "NotRunning"
	TaskReasonExternallyManaged        = "ExternallyManaged"
	TaskReasonNoStatefulSet            = "NoStatefulSet"
	TaskReasonManifestLost             = "ManifestLost"
	TaskReasonSetRecreated             = "SetRecreated"
	TaskReasonOtherRevision            = "OtherRevision"
	TaskReasonWrongRevision            = "WrongRevision"
	TaskReasonWrongVolume              = "WrongVolume"
	TaskReasonOrderedReady             = "OrderedReady"
	TaskReasonRollingUpdate            = "RollingUpdate"
	TaskReasonNoReadinessProbe         = "NoReadinessProbe"
	TaskReasonLearnersReady            = "LearnersReady"
	TaskReasonLivenessProbe            = "LivenessProbe"
	TaskReasonNoDisruptionBudget       = "NoDisruptionBudget"
	TaskReasonTwoDisruptionBudgets     = "TwoDisruptionBudgets"
	TaskReasonDisruptionBudgetTooTight = "DisruptionBudgetTooTight"
	TaskReasonDisruptionBudgetTooLoose = "DisruptionBudgetTooLoose"
	// TaskReasonPreStopHook means that a pod has a preStop hook that removes the member, or whose effect is unknown.
	TaskReasonPreStopHook = "PreStopHook"
	// TaskReasonNextPodFails means that the API server denies a member's replacement pod or PVC, or that the pod needs an object or image
	// that is missing.
	TaskReasonNextPodFails = "NextPodFails"
	// TaskReasonNextPodDiffers means that a replacement pod would change etcd's minor version, the member's name or the membership.
	TaskReasonNextPodDiffers = "NextPodDiffers"
	// TaskReasonStartErasesData means that a start script would erase the data of a member that starts without a healthy majority.
	TaskReasonStartErasesData = "StartErasesData"
	// TaskReasonDowntimeTooLong means that a member needs longer to restart than maxDowntime allows.
	TaskReasonDowntimeTooLong = "DowntimeTooLong"
	// TaskReasonPeerURLsUnknown means that the URLs for adding a member again are unknown, or would not reach the replacement pod.
	TaskReasonPeerURLsUnknown = "PeerURLsUnknown"
	// TaskReasonPreparingJoin means that a pod is locating a member's directories, or preparing the member's new volumes.
	TaskReasonPreparingJoin = "PreparingJoin"
	// TaskReasonJoinNotPrepared means that a member was not replaced because the new volumes could not be prepared.
	TaskReasonJoinNotPrepared = "JoinNotPrepared"
	// TaskReasonLearnerRemoved means that another client has removed the learner whose ID is on a member's new volumes.
	TaskReasonLearnerRemoved = "LearnerRemoved"
	// TaskReasonNoKeeper means that there is no agent or backup sidecar to add a member to the cluster again after a loss of data.
	TaskReasonNoKeeper = "NoKeeper"
)

// Volumes or backups do not meet the task's requirements.
const (
	TaskReasonNoClaims = "NoClaims"
	// TaskReasonNoVolumeSnapshots means that a volume has no CSI driver, or that its driver has no suitable VolumeSnapshotClass.
	TaskReasonNoVolumeSnapshots = "NoVolumeSnapshots"
	// TaskReasonMemberRuns means that a volume cannot be archived, because the member is running and still changes the data.
	TaskReasonMemberRuns = "MemberRuns"
	TaskReasonNoVolume   = "NoVolume"
	// TaskReasonClaimInUse means that another pod or a finalizer would block the deletion of a PVC that must be replaced.
	TaskReasonClaimInUse          = "ClaimInUse"
	TaskReasonImmutable           = "Immutable"
	TaskReasonStorageClassMissing = "StorageClassMissing"
	TaskReasonTooSmall            = "TooSmall"
	TaskReasonBackupNotFresh      = "BackupNotFresh"
	TaskReasonNoRoom              = "NoRoom"
	// TaskReasonWrongAttributesClass means that a VolumeAttributesClass does not exist, or belongs to another driver than a volume.
	TaskReasonWrongAttributesClass = "WrongAttributesClass"
	// TaskReasonSharedStorage means that a new volume uses, or would use, the same storage as the old volume.
	TaskReasonSharedStorage = "SharedStorage"
	// TaskReasonLiveKeys means that current keys fill the database, so neither compaction nor defragmentation can free space.
	TaskReasonLiveKeys = "LiveKeys"
	// TaskReasonCopying means that a member's volumes are being copied. TaskReasonCopyFailed means that the copy was abandoned, and that
	// the member keeps the old volumes.
	TaskReasonCopying    = "Copying"
	TaskReasonCopyFailed = "CopyFailed"
	// TaskReasonDataNotKept means that a member has started without the data that the member had before.
	TaskReasonDataNotKept = "DataNotKept"
	// TaskReasonFilesMissing means that the only member is running, but its database or WAL was deleted. The task does not stop the member.
	TaskReasonFilesMissing = "FilesMissing"
	// TaskReasonHibernated means that the cluster has no running members to query.
	TaskReasonHibernated = "Hibernated"
)

// The etcd versions or the pod template do not meet the requirements of an upgrade or a roll of volumes.
const (
	// TaskReasonFinishNotConfirmed means that spec.finish is not set, and that the next step cannot be undone. An example is the upgrade of
	// the last member.
	TaskReasonFinishNotConfirmed = "FinishNotConfirmed"
	// TaskReasonWrongVersion means that the upgrade skips a minor version or is a downgrade, or that a new member runs an unexpected
	// version.
	TaskReasonWrongVersion    = "WrongVersion"
	TaskReasonVersionNotKnown = "VersionNotKnown"
	// TaskReasonVersionsMixed means that the members run different minor versions.
	TaskReasonVersionsMixed = "VersionsMixed"
	// TaskReasonFlagsRemoved means that etcd is started with flags that the new version does not support.
	TaskReasonFlagsRemoved = "FlagsRemoved"
	// TaskReasonOtherRepository means that spec.config.upgrade.sameRepository is set, and that the image is from another repository.
	TaskReasonOtherRepository = "OtherRepository"
	// TaskReasonSnapshotCountNotKnown means that the number of log entries after which the members write a snapshot is unknown.
	TaskReasonSnapshotCountNotKnown = "SnapshotCountNotKnown"
	// TaskReasonDowngradeEnabled means that etcd is prepared for a downgrade.
	TaskReasonDowngradeEnabled = "DowngradeEnabled"
	// TaskReasonTemplateChanged means that another client changed the StatefulSet's pod template during the upgrade.
	TaskReasonTemplateChanged = "TemplateChanged"
)

// Reasons why a restore is refused or is waiting.
const (
	// TaskReasonQuorumHolds means that a majority of the members is serving, so there is nothing to restore.
	TaskReasonQuorumHolds = "QuorumHolds"
	// TaskReasonQuorumPossible means that enough members have intact data to regain quorum without a restore, and without losing a write.
	TaskReasonQuorumPossible = "QuorumPossible"
	// TaskReasonNoSource means that no member has data that can be restored.
	TaskReasonNoSource = "NoSource"
	// TaskReasonDataDirNotKnown means that the location of a member's data directory on the volumes is unknown.
	TaskReasonDataDirNotKnown = "DataDirNotKnown"
	// TaskReasonNewerData means that a member has data that may be newer than the source.
	TaskReasonNewerData = "NewerData"
	// TaskReasonNoStore means that the members have no backup sidecar with a backup store.
	TaskReasonNoStore = "NoStore"
	// TaskReasonBackupUnusable means that the latest backup cannot be restored completely.
	TaskReasonBackupUnusable = "BackupUnusable"
	// TaskReasonBackupInDoubt means that another snapshot may be better than the chosen one, or that a verified backup is late.
	TaskReasonBackupInDoubt = "BackupInDoubt"
	// TaskReasonNotFenced means that a member may still be running on an unreachable node.
	TaskReasonNotFenced = "NotFenced"
	// TaskReasonSurveying means that the task is reading the members' data.
	TaskReasonSurveying = "Surveying"
	// TaskReasonAwaitingFile means that a pod is waiting for the snapshot file.
	TaskReasonAwaitingFile = "AwaitingFile"
	// TaskReasonStopping means that the task is stopping the members.
	TaskReasonStopping = "Stopping"
	// TaskReasonRebuilding means that the task is building the data of the new members.
	TaskReasonRebuilding = "Rebuilding"
	// TaskReasonStarting means that the restored members are starting.
	TaskReasonStarting = "Starting"
	// TaskReasonClaimsDeleted means that scaling in the StatefulSet would delete the PVCs.
	TaskReasonClaimsDeleted = "ClaimsDeleted"
	// TaskReasonTryingTransfer means that the task's pods are testing the members' new volumes and their connections to each other.
	TaskReasonTryingTransfer = "TryingTransfer"
	// TaskReasonNoTransfer means that the task's pods cannot connect to each other.
	TaskReasonNoTransfer = "NoTransfer"
	// TaskReasonUnschedulable means that no node fits a member's volume, scheduling constraints and resource requests.
	TaskReasonUnschedulable = "Unschedulable"
	// TaskReasonWrongDestination means that a member cannot move to the requested node or zone, or does not run there at the end.
	TaskReasonWrongDestination = "WrongDestination"
	// TaskReasonOwnerNotPaused means that an operator or a GitOps tool reconciles the StatefulSet that the task would change.
	TaskReasonOwnerNotPaused = "OwnerNotPaused"
	// TaskReasonNotRestored means that a member is running with data other than the restored data.
	TaskReasonNotRestored = "NotRestored"
	// TaskReasonPodsNotReady means that the members serve the right data, but none of their pods has become ready.
	TaskReasonPodsNotReady = "PodsNotReady"
)
