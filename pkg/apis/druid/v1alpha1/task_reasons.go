package v1alpha1

// Reasons of an EtcdMemberTask: status.reason and the reason of its conditions. While a step is carried out, status.reason is the
// name of that step. Scripts may rely on these words: they do not change.

// Why a task ended.
const (
	TaskReasonSucceeded = "Succeeded"
	TaskReasonAborted   = "Aborted"
	// TaskReasonDeleted: the task was deleted before its first step.
	TaskReasonDeleted = "Deleted"
	// TaskReasonNamespaceDeleted: the namespace is being deleted.
	TaskReasonNamespaceDeleted = "NamespaceDeleted"
	// TaskReasonForced: the task was aborted with spec.force.
	TaskReasonForced = "Forced"
	// TaskReasonGaveWay: the task was waiting, and has ended so that a task of type replace or restore can repair the cluster.
	TaskReasonGaveWay = "GaveWay"
	// TaskReasonNotVerified: the members could not be asked for the result of the task.
	TaskReasonNotVerified = "NotVerified"
)

// Why a task was rejected before its first step.
const (
	// TaskReasonNotSupported: this version cannot carry out what the task requests.
	TaskReasonNotSupported = "NotSupported"
	// TaskReasonExpired: spec.notAfter had passed before the first step.
	TaskReasonExpired = "Expired"
	// TaskReasonOtherTask: another task on the same cluster has not finished.
	TaskReasonOtherTask = "OtherTask"
	// TaskReasonOtherCluster: the task names an EtcdMember of another cluster.
	TaskReasonOtherCluster = "OtherCluster"
	// TaskReasonMemberMissing: the task names an EtcdMember that does not exist, or a desired member is not in the member list.
	TaskReasonMemberMissing = "MemberMissing"
	// TaskReasonMemberReplaced: the EtcdMember has another UID than the task recorded.
	TaskReasonMemberReplaced = "MemberReplaced"
	// TaskReasonMemberDeleted: the EtcdMember is being deleted.
	TaskReasonMemberDeleted = "MemberDeleted"
	// TaskReasonNotAMember: the workload does not request the member that the task names.
	TaskReasonNotAMember = "NotAMember"
	// TaskReasonNoAccess: the controller can't reach members whose pods are ready, or can't log in to them.
	TaskReasonNoAccess = "NoAccess"
	// TaskReasonDenied: the controller can't create or change what the task needs, because of a right, a quota, a policy or a missing image.
	TaskReasonDenied = "Denied"
)

// The task waits for what a step does, which needs no action.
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
	TaskReasonSoaking          = "Soaking"
	TaskReasonRevisionAging    = "RevisionAging"
	TaskReasonMemberPending    = "MemberPending"
	TaskReasonArchiving        = "Archiving"
)

// The task cannot take its next step now, for reasons outside the etcd cluster. It tries again.
const (
	// TaskReasonExecutorBusy: another executor holds the cluster's lock.
	TaskReasonExecutorBusy = "ExecutorBusy"
	// TaskReasonQueued: the controller disrupts as many other clusters as it may.
	TaskReasonQueued = "Queued"
	// TaskReasonLockLost: the cluster's lock names another task.
	TaskReasonLockLost = "LockLost"
	// TaskReasonCantGoOn: a request to the API server failed.
	TaskReasonCantGoOn = "CantGoOn"
	// TaskReasonLookedAgain: the cluster changed after the step was decided, so another decision is made.
	TaskReasonLookedAgain = "LookedAgain"
)

// Reasons of conditions only.
const (
	// TaskReasonProgressing: the task is not stalled.
	TaskReasonProgressing = "Progressing"
	// TaskReasonUnknown: the task has no phase yet.
	TaskReasonUnknown = "Unknown"
)

// A step failed.
const (
	TaskReasonStepFailed      = "StepFailed"
	TaskReasonStepRepeats     = "StepRepeats"
	TaskReasonEvictionRefused = "EvictionRefused"
	TaskReasonResizeFailed    = "ResizeFailed"
	TaskReasonNotDefragmented = "NotDefragmented"
	// TaskReasonPlanTooLong: a plan did not end, which is a bug.
	TaskReasonPlanTooLong = "PlanTooLong"
)

// The state of the etcd cluster or of a member does not allow the next step.
const (
	TaskReasonQuorumAtRisk        = "QuorumAtRisk"
	TaskReasonTwoMembers          = "TwoMembers"
	TaskReasonSingleMember        = "SingleMember"
	TaskReasonLearnerPresent      = "LearnerPresent"
	TaskReasonMemberUnstarted     = "MemberUnstarted"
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

// What the task must know could not be observed.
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

// The workload is not as the task needs it, or changed while the task ran.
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
	// TaskReasonPreStopHook: a pod has a preStop hook that removes its member, or whose effect is unknown.
	TaskReasonPreStopHook = "PreStopHook"
	// TaskReasonNextPodFails: the API server denies a member's next pod or its claim, or an object or image that the pod needs is missing.
	TaskReasonNextPodFails = "NextPodFails"
	// TaskReasonNextPodDiffers: a member's next pod would change etcd's minor version, the member's name or the membership.
	TaskReasonNextPodDiffers = "NextPodDiffers"
	// TaskReasonDowntimeTooLong: a member needs longer to restart than maxDowntime allows.
	TaskReasonDowntimeTooLong = "DowntimeTooLong"
	// TaskReasonPeerURLsUnknown: the URLs with which the task would add a member again are unknown, or would not reach its next pod.
	TaskReasonPeerURLsUnknown = "PeerURLsUnknown"
	// TaskReasonPreparingJoin: a pod looks up a member's directories, or prepares its new volumes.
	TaskReasonPreparingJoin = "PreparingJoin"
	// TaskReasonJoinNotPrepared: the new volumes of a member could not be prepared, so it was not replaced.
	TaskReasonJoinNotPrepared = "JoinNotPrepared"
	// TaskReasonLearnerRemoved: something else has removed the learner whose ID is on a member's new volumes.
	TaskReasonLearnerRemoved = "LearnerRemoved"
	// TaskReasonNoKeeper: no agent or backup sidecar adds a member that lost its data to the cluster again.
	TaskReasonNoKeeper = "NoKeeper"
)

// Volumes or backups are not as the task needs them.
const (
	TaskReasonNoClaims = "NoClaims"
	// TaskReasonMemberRuns: the volume of a running member is no archive, because its data changes.
	TaskReasonMemberRuns = "MemberRuns"
	TaskReasonNoVolume   = "NoVolume"
	// TaskReasonClaimInUse: another pod or a finalizer would keep a claim that must be replaced.
	TaskReasonClaimInUse          = "ClaimInUse"
	TaskReasonImmutable           = "Immutable"
	TaskReasonStorageClassMissing = "StorageClassMissing"
	TaskReasonTooSmall            = "TooSmall"
	TaskReasonBackupNotFresh      = "BackupNotFresh"
	TaskReasonNoRoom              = "NoRoom"
	// TaskReasonSharedStorage: a new volume is, or would be, the same storage as the old one.
	TaskReasonSharedStorage = "SharedStorage"
	// TaskReasonLiveKeys: current keys fill the database, so neither compaction nor defragmentation frees it.
	TaskReasonLiveKeys = "LiveKeys"
	// TaskReasonCopying: a member's volumes are being copied. TaskReasonCopyFailed: that was given up, and the member keeps its old ones.
	TaskReasonCopying    = "Copying"
	TaskReasonCopyFailed = "CopyFailed"
	// TaskReasonDataNotKept: a member does not report its old ID or revision on the copy of its volume.
	TaskReasonDataNotKept = "DataNotKept"
	// TaskReasonFilesMissing: a single member runs, but its database or WAL was deleted, so it is not stopped.
	TaskReasonFilesMissing = "FilesMissing"
	// TaskReasonHibernated: the cluster has no running members that could be asked.
	TaskReasonHibernated = "Hibernated"
)

// The versions of etcd, or the pod template, are not as an upgrade or a roll of volumes needs them.
const (
	// TaskReasonFinishNotConfirmed: the upgrade of the last member can't be undone, and spec.finish is not set.
	TaskReasonFinishNotConfirmed = "FinishNotConfirmed"
	// TaskReasonWrongVersion: the upgrade skips a minor version or goes back, or a new member runs another version than expected.
	TaskReasonWrongVersion    = "WrongVersion"
	TaskReasonVersionNotKnown = "VersionNotKnown"
	// TaskReasonVersionsMixed: the members run different minor versions.
	TaskReasonVersionsMixed = "VersionsMixed"
	// TaskReasonFlagsRemoved: the new version does not know flags that etcd is started with.
	TaskReasonFlagsRemoved = "FlagsRemoved"
	// TaskReasonOtherRepository: spec.config.upgrade.sameRepository is set, and the image is of another repository.
	TaskReasonOtherRepository = "OtherRepository"
	// TaskReasonSnapshotCountNotKnown: it is unknown after how many entries of the log the members write a snapshot.
	TaskReasonSnapshotCountNotKnown = "SnapshotCountNotKnown"
	// TaskReasonDowngradeEnabled: etcd is prepared for a downgrade.
	TaskReasonDowngradeEnabled = "DowngradeEnabled"
	// TaskReasonTemplateChanged: the StatefulSet's pod template was changed during the upgrade, and not by the task.
	TaskReasonTemplateChanged = "TemplateChanged"
)

// A cluster can't be restored, or not yet.
const (
	// TaskReasonQuorumHolds: a majority of the members serves, so there is nothing to restore.
	TaskReasonQuorumHolds = "QuorumHolds"
	// TaskReasonQuorumPossible: enough members have sound data to serve as they are, without losing a write.
	TaskReasonQuorumPossible = "QuorumPossible"
	// TaskReasonNoSource: no member has data that can be restored.
	TaskReasonNoSource = "NoSource"
	// TaskReasonDataDirNotKnown: it is unknown where on its volumes a member looks for its data.
	TaskReasonDataDirNotKnown = "DataDirNotKnown"
	// TaskReasonNewerData: a member has data that may be newer than the source.
	TaskReasonNewerData = "NewerData"
	// TaskReasonNoStore: no backup sidecar with a store runs beside the members.
	TaskReasonNoStore = "NoStore"
	// TaskReasonBackupUnusable: the latest backup can't be restored, or not completely.
	TaskReasonBackupUnusable = "BackupUnusable"
	// TaskReasonNotFenced: a member may still run on a node that can't be reached.
	TaskReasonNotFenced = "NotFenced"
	// TaskReasonSurveying: the members' data is being read.
	TaskReasonSurveying = "Surveying"
	// TaskReasonAwaitingFile: a pod waits for the snapshot file.
	TaskReasonAwaitingFile = "AwaitingFile"
	// TaskReasonStopping: the members are being stopped.
	TaskReasonStopping = "Stopping"
	// TaskReasonRebuilding: the new members' data is being made.
	TaskReasonRebuilding = "Rebuilding"
	// TaskReasonStarting: the restored members are starting.
	TaskReasonStarting = "Starting"
	// TaskReasonClaimsDeleted: the StatefulSet deletes its claims when it is scaled in.
	TaskReasonClaimsDeleted = "ClaimsDeleted"
	// TaskReasonTryingTransfer: pods try the members' new volumes, and connect to each other.
	TaskReasonTryingTransfer = "TryingTransfer"
	// TaskReasonNoTransfer: these pods can't connect to each other.
	TaskReasonNoTransfer = "NoTransfer"
	// TaskReasonUnschedulable: no node fits a member's volume, its rules of placement and its requests.
	TaskReasonUnschedulable = "Unschedulable"
	// TaskReasonOwnerNotPaused: an operator or a GitOps tool reconciles the StatefulSet that the task would change.
	TaskReasonOwnerNotPaused = "OwnerNotPaused"
	// TaskReasonNotRestored: a member runs with other data than the task has made for it.
	TaskReasonNotRestored = "NotRestored"
)
