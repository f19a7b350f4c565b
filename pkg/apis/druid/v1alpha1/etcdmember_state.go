package v1alpha1

// MemberState is the stage of a member's life (etcd-druid proposal DEP-04, "States and Sub-States").
// +kubebuilder:validation:Enum=New;Initializing;Starting;Started
type MemberState string

const (
	// StateNew is the first state of every member, and the state of a member that may not start.
	StateNew MemberState = "New"
	// StateInitializing is the state of a member whose data is being checked or restored.
	StateInitializing MemberState = "Initializing"
	// StateStarting is the state of a member that joins as a learner.
	StateStarting MemberState = "Starting"
	// StateStarted is the state of a voter.
	StateStarted MemberState = "Started"
)

// MemberSubState is a step within a MemberState (DEP-04, "States and Sub-States"). State New has no sub-states.
// +kubebuilder:validation:Enum=DBValidationSanity;DBValidationFull;Restoration;PendingLearner;Learner;Follower;Leader
type MemberSubState string

const (
	// SubStateDBValidationSanity is a quick check of the database after a clean exit, in state Initializing.
	SubStateDBValidationSanity MemberSubState = "DBValidationSanity"
	// SubStateDBValidationFull is a full check of the database after an unclean exit, in state Initializing.
	SubStateDBValidationFull MemberSubState = "DBValidationFull"
	// SubStateRestoration means that a single-member cluster is being restored from a backup, in state Initializing.
	SubStateRestoration MemberSubState = "Restoration"
	// SubStatePendingLearner means that the member is waiting to be added as a learner, in state Starting. Learners are added one at a
	// time.
	SubStatePendingLearner MemberSubState = "PendingLearner"
	// SubStateLearner means that the member is copying the leader's data and does not vote, in state Starting.
	SubStateLearner MemberSubState = "Learner"
	// SubStateFollower means that the member is a voter but not the leader, in state Started.
	SubStateFollower MemberSubState = "Follower"
	// SubStateLeader means that the member is the leader, in state Started.
	SubStateLeader MemberSubState = "Leader"
)

// MaxTransitions is the number of entries that status.transitions keeps.
const MaxTransitions = 20

// Reasons for transitions that DEP-04 defines under "Reason Codes", with two corrections. RestorationSucceeded replaces "Initializing
// (Restoration)Succeeded", which is not a valid reason. DBCorruptionDetected appears only in the example of DEP-04.
const (
	ReasonClusterScaledUp             = "ClusterScaledUp"
	ReasonNewSingleNodeClusterCreated = "NewSingleNodeClusterCreated"
	ReasonDetectedPreviousCleanExit   = "DetectedPreviousCleanExit"
	ReasonDetectedPreviousUncleanExit = "DetectedPreviousUncleanExit"
	ReasonDBValidationFailed          = "DBValidationFailed"
	ReasonDBValidationSucceeded       = "DBValidationSucceeded"
	ReasonRestorationSucceeded        = "RestorationSucceeded"
	ReasonWaitingToJoinAsLearner      = "WaitingToJoinAsLearner"
	ReasonJoinedAsLearner             = "JoinedAsLearner"
	ReasonPromotedAsVotingMember      = "PromotedAsVotingMember"
	ReasonGainedClusterLeadership     = "GainedClusterLeadership"
	ReasonLostClusterLeadership       = "LostClusterLeadership"
	ReasonDBCorruptionDetected        = "DBCorruptionDetected"
)

// Reasons of transitions that DEP-04 does not define.
const (
	// ReasonHeld means that an action of type Hold prevents the member from starting.
	ReasonHeld = "Held"
	// ReasonNoPermit means that the data directory is empty, there is no cluster to join, and the member has no bootstrap permit.
	ReasonNoPermit = "NoPermit"
	// ReasonVolumeMismatch means that the volume has the marker of another member or cluster.
	ReasonVolumeMismatch = "VolumeMismatch"
	// ReasonClusterBootstrapped means that the member used its permit to bootstrap a new cluster.
	ReasonClusterBootstrapped = "ClusterFounded"
	// ReasonMemberObserved means that the first publisher found the member in this state. The earlier states are unknown.
	ReasonMemberObserved = "MemberObserved"
	// ReasonMemberRestarted means that the member's etcd restarted.
	ReasonMemberRestarted = "MemberRestarted"
	// ReasonRestoredByTask means that an EtcdMemberTask gave the member restored data. The restoration has the same reason.
	ReasonRestoredByTask = "RestoredByTask"
	// ReasonReplacedByTask means that an EtcdMemberTask gave the member an empty volume. The restoration from the leader has the same
	// reason.
	ReasonReplacedByTask = "ReplacedByTask"
)

// DataCorruptReasonHashesDiffer is the reason of condition DataCorrupt while status.lastComparison shows a difference. The condition is True
// for the result Differs, and Unknown for the result Disputed.
const DataCorruptReasonHashesDiffer = "HashesDiffer"

// DataCorruptReasonVerifyFoundDamage is the reason of condition DataCorrupt while status.lastVerification shows damage
// in the member's present data.
const DataCorruptReasonVerifyFoundDamage = "VerifyFoundDamage"

// Types of an EtcdMember's conditions.
const (
	// ConditionReady is True if the member is a voter, serves a linearizable read, and has no alarm that prevents serving. The agent or the
	// observer writes the condition. If the heartbeat expires, the controller sets the condition to Unknown with reason PublisherLost.
	ConditionReady = "Ready"
	// ConditionDataVolumeReadOnly is True if the file system of the data volume is read-only. The agent or the observer writes the
	// condition.
	ConditionDataVolumeReadOnly = "DataVolumeReadOnly"
	// ConditionDataCorrupt is True if the member's data is known to be corrupt. The agent or the observer writes the condition.
	ConditionDataCorrupt = "DataCorrupt"
	// ConditionEarlierWritesLost keeps the loss of a restoration that status.lastRestoration no longer describes. The condition is True for a
	// proven loss, and Unknown for a possible loss. Its time is the start of that restoration. Its reason is RestoredByTask, FromSnapshot, or
	// the reason of a restoration without a type. The observer writes the condition.
	ConditionEarlierWritesLost = "EarlierWritesLost"
	// ConditionReconciling is True while the controller has not yet reached the state that the spec requests.
	ConditionReconciling = "Reconciling"
	// ConditionStalled is True if the controller cannot reach the state that the spec requests without help.
	ConditionStalled = "Stalled"
	// ConditionActionFinished is True if the action in spec.action has succeeded or failed, and False until then. The reason is the action's
	// state. The condition describes the spec of its observedGeneration, and is absent while no action is requested. The controller writes the
	// condition.
	ConditionActionFinished = "ActionFinished"
	// ConditionVerified is a condition of tasks. It is False if the members could not be queried to verify the task's result.
	ConditionVerified = "Verified"
	// ConditionClusterReady is True if the member's cluster has a quorum of healthy voters. The controller writes the condition.
	ConditionClusterReady = "ClusterReady"
	// ConditionClusterAllMembersReady is True if all desired members are healthy voters. The controller writes the condition.
	ConditionClusterAllMembersReady = "ClusterAllMembersReady"
)

// Reasons of condition Ready.
const (
	// ReadyReasonServing means that the member is a voter and serves linearizable reads.
	ReadyReasonServing = "Serving"
	// ReadyReasonNotAnswering means that the member's etcd does not respond.
	ReadyReasonNotAnswering = "NotAnswering"
	// ReadyReasonNoLeader means that the member responds, but has no leader.
	ReadyReasonNoLeader = "NoLeader"
	// ReadyReasonReadFailed means that the member has a leader, but a linearizable read failed.
	ReadyReasonReadFailed = "ReadFailed"
	// ReadyReasonLearner means that the member is a learner.
	ReadyReasonLearner = "Learner"
	// ReadyReasonAlarm means that the member has raised an alarm.
	ReadyReasonAlarm = "Alarm"
	// ReadyReasonNotStarted means that the member's etcd has not been started.
	ReadyReasonNotStarted = "NotStarted"
	// ReadyReasonPermissionDenied means that the member responds, but denies the requests with which the publisher checks readiness. The
	// condition is Unknown.
	ReadyReasonPermissionDenied = "PermissionDenied"
	// ReadyReasonPublisherLost means that the member's status has had no live publisher for more than a minute. The condition is Unknown.
	ReadyReasonPublisherLost = "PublisherLost"
)

// Reasons for the conditions ClusterReady and ClusterAllMembersReady. The reasons for status True are the same as in etcd-druid.
const (
	// ClusterReasonQuorate means that a quorum of the desired members are healthy voters.
	ClusterReasonQuorate = "Quorate"
	// ClusterReasonAllMembersReady means that all desired members are healthy voters.
	ClusterReasonAllMembersReady = "AllMembersReady"
	// ClusterReasonQuorumLost means that too few of the desired members are healthy voters to form a quorum.
	ClusterReasonQuorumLost = "QuorumLost"
	// ClusterReasonNotAllMembersReady means that at least one desired member is not a healthy voter.
	ClusterReasonNotAllMembersReady = "NotAllMembersReady"
	// ClusterReasonMembersUnknown means that the result depends on members whose health is unknown. The condition is Unknown.
	ClusterReasonMembersUnknown = "MembersUnknown"
	// ClusterReasonControllerLost means that the controller is gone, and that the agent of an unready member has withdrawn the controller's
	// last report. The condition is Unknown.
	ClusterReasonControllerLost = "ControllerLost"
	// ClusterReasonSplit means that the members belong to more than one cluster.
	ClusterReasonSplit = "ClusterSplit"
	// ClusterReasonHibernated means that the workload is scaled to zero.
	ClusterReasonHibernated = "Hibernated"
)

// DefragmentationReasonTask is the reason of a defragmentation that an EtcdMemberTask has requested.
const DefragmentationReasonTask = "DefragmentedByTask"
