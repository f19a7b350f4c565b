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
	// SubStateDBValidationSanity (Initializing): a quick check of the database after a clean exit.
	SubStateDBValidationSanity MemberSubState = "DBValidationSanity"
	// SubStateDBValidationFull (Initializing): a full check of the database after an unclean exit.
	SubStateDBValidationFull MemberSubState = "DBValidationFull"
	// SubStateRestoration (Initializing): a single-member cluster is restored from a backup.
	SubStateRestoration MemberSubState = "Restoration"
	// SubStatePendingLearner (Starting): the member waits to be added as a learner. Learners are added one at a time.
	SubStatePendingLearner MemberSubState = "PendingLearner"
	// SubStateLearner (Starting): the member copies the leader's data and does not vote.
	SubStateLearner MemberSubState = "Learner"
	// SubStateFollower (Started): the member is a voter and not the leader.
	SubStateFollower MemberSubState = "Follower"
	// SubStateLeader (Started): the member is the leader.
	SubStateLeader MemberSubState = "Leader"
)

// MaxTransitions is the number of entries that status.transitions keeps.
const MaxTransitions = 20

// Reasons of transitions that DEP-04 defines under "Reason Codes", with two corrections: RestorationSucceeded stands for its
// "Initializing (Restoration)Succeeded", which is no valid reason, and DBCorruptionDetected appears only in its example.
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
	// ReasonHeld: an action of type Hold keeps the member from starting.
	ReasonHeld = "Held"
	// ReasonNoPermit: the data directory is empty, no cluster exists to join, and the member has no bootstrap permit.
	ReasonNoPermit = "NoPermit"
	// ReasonVolumeMismatch: the volume has the marker of another member or cluster.
	ReasonVolumeMismatch = "VolumeMismatch"
	// ReasonClusterBootstrapped: the member bootstrapped a new cluster with its permit.
	ReasonClusterBootstrapped = "ClusterFounded"
	// ReasonMemberObserved: the first publisher found the member in this state. The earlier states are not known.
	ReasonMemberObserved = "MemberObserved"
	// ReasonMemberRestarted: the member's etcd restarted.
	ReasonMemberRestarted = "MemberRestarted"
	// ReasonRestoredByTask: an EtcdMemberTask gave the member restored data. It is also the reason of that restoration.
	ReasonRestoredByTask = "RestoredByTask"
	// ReasonReplacedByTask: an EtcdMemberTask gave the member an empty volume. It is also the reason of the restoration from the leader.
	ReasonReplacedByTask = "ReplacedByTask"
)

// DataCorruptReasonHashesDiffer is the reason of condition DataCorrupt while status.lastComparison shows a difference. The condition is True
// for the result Differs, and Unknown for the result Disputed.
const DataCorruptReasonHashesDiffer = "HashesDiffer"

// Types of an EtcdMember's conditions.
const (
	// ConditionReady: the member is a voter, answers a linearizable read, and has no alarm that stops it from serving. The
	// agent or the observer writes it. If the heartbeat expires, the controller sets it to Unknown with reason
	// PublisherLost.
	ConditionReady = "Ready"
	// ConditionDataVolumeReadOnly: the file system of the data volume is read-only. Written by the agent or the observer.
	ConditionDataVolumeReadOnly = "DataVolumeReadOnly"
	// ConditionDataCorrupt: the member's data is known to be corrupt. Written by the agent or the observer.
	ConditionDataCorrupt = "DataCorrupt"
	// ConditionReconciling: the controller has not yet reached the state that the spec requests.
	ConditionReconciling = "Reconciling"
	// ConditionStalled: the controller can't reach the state that the spec requests without help.
	ConditionStalled = "Stalled"
	// ConditionVerified, on a task: False if its result could not be checked by asking the members.
	ConditionVerified = "Verified"
	// ConditionClusterReady: the member's cluster has a quorum of healthy voters. Written by the controller.
	ConditionClusterReady = "ClusterReady"
	// ConditionClusterAllMembersReady: all desired members of the cluster are healthy voters. Written by the controller.
	ConditionClusterAllMembersReady = "ClusterAllMembersReady"
)

// Reasons of condition Ready.
const (
	// ReadyReasonServing: the member is a voter and answers linearizable reads.
	ReadyReasonServing = "Serving"
	// ReadyReasonNotAnswering: the member's etcd does not answer.
	ReadyReasonNotAnswering = "NotAnswering"
	// ReadyReasonNoLeader: the member answers and has no leader.
	ReadyReasonNoLeader = "NoLeader"
	// ReadyReasonReadFailed: the member has a leader, but a linearizable read failed.
	ReadyReasonReadFailed = "ReadFailed"
	// ReadyReasonLearner: the member is a learner.
	ReadyReasonLearner = "Learner"
	// ReadyReasonAlarm: the member has raised an alarm.
	ReadyReasonAlarm = "Alarm"
	// ReadyReasonNotStarted: the member's etcd has not been started.
	ReadyReasonNotStarted = "NotStarted"
	// ReadyReasonPermissionDenied (Ready is Unknown): the member answers, but denies its publisher the requests that Ready
	// depends on.
	ReadyReasonPermissionDenied = "PermissionDenied"
	// ReadyReasonPublisherLost (Ready is Unknown): the member's status has had no live publisher for more than a minute.
	ReadyReasonPublisherLost = "PublisherLost"
)

// Reasons of the conditions ClusterReady and ClusterAllMembersReady. Those of status True are etcd-druid's own.
const (
	// ClusterReasonQuorate: a quorum of the desired members are healthy voters.
	ClusterReasonQuorate = "Quorate"
	// ClusterReasonAllMembersReady: all desired members are healthy voters.
	ClusterReasonAllMembersReady = "AllMembersReady"
	// ClusterReasonQuorumLost: fewer desired members than a quorum are healthy voters.
	ClusterReasonQuorumLost = "QuorumLost"
	// ClusterReasonNotAllMembersReady: at least one desired member is not a healthy voter.
	ClusterReasonNotAllMembersReady = "NotAllMembersReady"
	// ClusterReasonMembersUnknown (Unknown): the health of some members is unknown, and the result depends on them.
	ClusterReasonMembersUnknown = "MembersUnknown"
	// ClusterReasonControllerLost (Unknown): the controller is gone, and a member that is not ready has withdrawn what it reported last.
	ClusterReasonControllerLost = "ControllerLost"
	// ClusterReasonSplit: the members belong to more than one cluster.
	ClusterReasonSplit = "ClusterSplit"
	// ClusterReasonHibernated: the workload's spec requests no members.
	ClusterReasonHibernated = "Hibernated"
)
