package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// EtcdMemberStatus is the member's published state. The member's agent writes the status. If the member has no agent, the controller's
// observer writes the status. An absent field means that the value is unknown.
type EtcdMemberStatus struct {
	// conditions describe the member and its cluster. The agent or the observer writes Ready, DataVolumeReadOnly and
	// DataCorrupt. The controller writes Reconciling, Stalled, ActionFinished, ClusterReady and ClusterAllMembersReady, and sets Ready to
	// Unknown with reason PublisherLost if the heartbeat expires.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// observedGeneration is the generation of the spec that the publisher last acted on.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// id is the member's ID, in lower-case hexadecimal without padding, as etcdctl prints it.
	// +optional
	ID EtcdID `json:"id,omitempty"`
	// clusterID is the cluster ID that the member reports, in lower-case hexadecimal. All members of a cluster have the same
	// ID. Two clusters can have the same ID too, because etcd derives it from the peer URLs and the cluster token.
	// +optional
	ClusterID EtcdID `json:"clusterID,omitempty"`
	// state is the stage of the member's life: New, Initializing, Starting or Started.
	// +optional
	State MemberState `json:"state,omitempty"`
	// subState is the step within state. For state Started it is the member's role: Follower or Leader.
	// +optional
	SubState MemberSubState `json:"subState,omitempty"`
	// peerTLSEnabled is true if every peer URL that the running etcd advertises uses https. The configured peer URLs can
	// differ.
	// +optional
	PeerTLSEnabled *bool `json:"peerTLSEnabled,omitempty"`
	// certificates lists the validity of the member's TLS certificates. A certificate that could not be read is absent. After a renewal,
	// the old dates of the peer certificate can remain for up to an hour.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=3
	Certificates []MemberCertificate `json:"certificates,omitempty"`
	// dbSize is the size of the database file.
	// +optional
	DBSize *resource.Quantity `json:"dbSize,omitempty"`
	// dbSizeInUse is dbSize without the free pages, which defragmentation would release.
	// +optional
	DBSizeInUse *resource.Quantity `json:"dbSizeInUse,omitempty"`
	// dbSizeQuota is the database size at which etcd raises alarm NOSPACE.
	// +optional
	DBSizeQuota *resource.Quantity `json:"dbSizeQuota,omitempty"`
	// revision is the revision of the member's store at publishedAt. A new revision alone does not cause a publication, so the value can be
	// minutes old. After a loss of data, id is absent, and revision keeps the last value until the member has data again.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// raft is the member's view of the raft log at publishedAt.
	// +optional
	Raft *RaftStatus `json:"raft,omitempty"`
	// version is the version of the running etcd, for example 3.7.3.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Version string `json:"version,omitempty"`
	// alarms lists the alarms that this member has raised, for example NOSPACE or CORRUPT.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=64
	Alarms []string `json:"alarms,omitempty"`
	// otherAlarms lists the alarms that this member reports for other member IDs, including IDs that are no longer in
	// the member list. Each alarm stops the writes of the whole cluster. The field does not affect condition Ready.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	OtherAlarms []MemberAlarm `json:"otherAlarms,omitempty"`
	// voters lists the voting members in etcd's member list, as this member last reported the list. A voter counts for the
	// quorum even if the voter has neither a pod nor an EtcdMember.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Voters []Voter `json:"voters,omitempty"`
	// snapshots describes the backups that this member has taken.
	// +optional
	Snapshots *Snapshots `json:"snapshots,omitempty"`
	// lastRestoration is the last restoration of the member's data.
	// +optional
	LastRestoration *Restoration `json:"lastRestoration,omitempty"`
	// lastDefragmentation is the last defragmentation of the member's database.
	// +optional
	LastDefragmentation *Defragmentation `json:"lastDefragmentation,omitempty"`
	// lastComparison is the result of the last comparison of the member's data with the data of the other members. The controller writes
	// this field, and removes the field when the member is replaced.
	// +optional
	LastComparison *Comparison `json:"lastComparison,omitempty"`
	// lastVerification is the result of the last action of type Verify that has read the member's database. The
	// controller writes this field, which outlasts status.action.
	// +optional
	LastVerification *Verification `json:"lastVerification,omitempty"`
	// volume is the volume that holds the member's data.
	// +optional
	Volume *Volume `json:"volume,omitempty"`
	// volumeMismatches lists wrong volumes that were mounted for this member. The member does not start on them.
	// +optional
	// +listType=map
	// +listMapKey=volumeID
	// +kubebuilder:validation:MaxItems=20
	VolumeMismatches []VolumeMismatch `json:"volumeMismatches,omitempty"`
	// transitions lists the last 20 changes of state and subState, oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	Transitions []Transition `json:"transitions,omitempty"`
	// bootstrapPermitUsed is the bootstrap permit that the member has used. A member never uses a permit twice.
	// +optional
	BootstrapPermitUsed UID `json:"bootstrapPermitUsed,omitempty"`
	// action is the progress and the result of spec.action.
	// +optional
	Action *MemberActionStatus `json:"action,omitempty"`
	// actionPolicy records that the admission policy for Archive, Defragment and RollVolume is enforced. The controller records each type
	// once, and runs an action of that type only if the action was stored afterwards.
	// +optional
	ActionPolicy *MemberActionPolicy `json:"actionPolicy,omitempty"`
	// finishedRolls lists the last 16 actions of type RollVolume whose task has ended, oldest first. Such an action does not run again. Only
	// the controller writes this field.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	FinishedRolls []FinishedRoll `json:"finishedRolls,omitempty"`
	// observation records what the controller's observer has already processed, so that each event is reported only once. The field is
	// absent if the member has an agent.
	// +optional
	Observation *Observation `json:"observation,omitempty"`
	// publishedAt is when the status was last published. It shows whether an observer is alive. An agent's heartbeat is the
	// Lease etcdmember-NAME.
	// +optional
	PublishedAt *MicroTime `json:"publishedAt,omitempty"`
	// publishedBy is the agent or observer that published the status.
	// +optional
	PublishedBy *Publisher `json:"publishedBy,omitempty"`
}

// EtcdID is an ID of etcd in lower-case hexadecimal without padding. It is a string because many JSON readers round 64-bit
// numbers.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=16
// +kubebuilder:validation:Pattern=`^[0-9a-f]{1,16}$`
type EtcdID string

// UID is the UID of a Kubernetes object.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=64
type UID string

// MaxOtherAlarms is the number of entries that status.otherAlarms can have.
const MaxOtherAlarms = 16

// MemberAlarm is an alarm, with the member that has raised the alarm.
type MemberAlarm struct {
	// type is the name of the alarm, for example NOSPACE or CORRUPT.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Type string `json:"type,omitempty"`
	// memberID is the ID that the alarm names.
	// +required
	MemberID EtcdID `json:"memberID,omitempty"`
}

// MaxVoters is the number of entries that status.voters can have.
const MaxVoters = 32

// Voter is a voting member in etcd's member list.
type Voter struct {
	// id is the member's ID.
	// +required
	ID EtcdID `json:"id,omitempty"`
	// name is the member's name in etcd. It is absent if the member has never started, or if the name is too long.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
}

// RaftStatus is a member's view of the raft log. None of the fields changes while the member is disconnected from the other members.
type RaftStatus struct {
	// term is the raft term.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Term int64 `json:"term,omitempty"`
	// index is the index of the last committed log entry that is certainly on the member's volume. If the log ends before this index, the
	// volume was rolled back.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Index int64 `json:"index,omitempty"`
	// appliedIndex is the index of the last log entry that the member has applied to its store.
	// +optional
	// +kubebuilder:validation:Minimum=0
	AppliedIndex int64 `json:"appliedIndex,omitempty"`
}

// Snapshots describes the backups that a member has taken (DEP-04, "Monitoring Backup Health").
type Snapshots struct {
	// lastFull is the last full snapshot.
	// +optional
	LastFull *Snapshot `json:"lastFull,omitempty"`
	// lastDelta is the last delta snapshot.
	// +optional
	LastDelta *Snapshot `json:"lastDelta,omitempty"`
	// accumulatedDeltaSize is the total size of the delta snapshots since lastFull.
	// +optional
	AccumulatedDeltaSize *resource.Quantity `json:"accumulatedDeltaSize,omitempty"`
}

// Snapshot is one backup.
type Snapshot struct {
	// timestamp is when the snapshot was taken.
	// +optional
	Timestamp *metav1.Time `json:"timestamp,omitempty"`
	// name is the name of the uploaded file.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Name string `json:"name,omitempty"`
	// size is the size of the uncompressed file.
	// +optional
	Size *resource.Quantity `json:"size,omitempty"`
	// startRevision is the first revision in the snapshot.
	// +optional
	// +kubebuilder:validation:Minimum=0
	StartRevision *int64 `json:"startRevision,omitempty"`
	// endRevision is the last revision in the snapshot.
	// +optional
	// +kubebuilder:validation:Minimum=0
	EndRevision int64 `json:"endRevision,omitempty"`
}

// Outcome is the state of an operation: InProgress, Succeeded or Failed.
// +kubebuilder:validation:Enum=InProgress;Succeeded;Failed
type Outcome string

const (
	OutcomeInProgress Outcome = "InProgress"
	OutcomeSucceeded  Outcome = "Succeeded"
	OutcomeFailed     Outcome = "Failed"
)

// RestorationType is the source of restored data: FromSnapshot or FromLeader.
// +kubebuilder:validation:Enum=FromSnapshot;FromLeader
type RestorationType string

const (
	// RestorationFromSnapshot means that the data came from a snapshot, such as a backup.
	RestorationFromSnapshot RestorationType = "FromSnapshot"
	// RestorationFromLeader means that the member copied the data from the leader, as a learner.
	RestorationFromLeader RestorationType = "FromLeader"
)

// Reasons with which the observer reports the cause of a restoration.
const (
	// RestorationReasonDataCorrupt means that etcd-druid's backup sidecar found corrupt data.
	RestorationReasonDataCorrupt = "DataCorrupt"
	// RestorationReasonDataUnusable means that the sidecar found no data, or data that was incomplete or older than the backup.
	RestorationReasonDataUnusable = "DataUnusable"
	// RestorationReasonNoBackup means that the sidecar found neither usable data nor a backup, and started the member without data.
	RestorationReasonNoBackup = "NoBackup"
	// RestorationReasonNewCluster means that a new cluster started from the backup of another cluster, for example after a migration.
	RestorationReasonNewCluster = "NewCluster"
	// RestorationReasonCauseUnknown means that only counters or the member's responses show the restoration.
	RestorationReasonCauseUnknown = "CauseUnknown"
)

// Restoration is one restoration of a member's data.
type Restoration struct {
	// type is FromSnapshot for data from a backup, and FromLeader for data that the member copied as a learner.
	// +optional
	Type RestorationType `json:"type,omitempty"`
	// status is InProgress, Succeeded or Failed.
	// +optional
	Status Outcome `json:"status,omitempty"`
	// reason is the reason for the status, in CamelCase.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason,omitempty"`
	// message describes the status in a sentence.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// startTime is when the restoration started.
	// +optional
	StartTime *metav1.Time `json:"startTime,omitempty"`
	// endTime is when the restoration succeeded or failed.
	// +optional
	EndTime *metav1.Time `json:"endTime,omitempty"`
	// revision is the last revision of the backup that was restored.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// writesMayBeLost is true if the restored data may lack writes that the cluster had acknowledged.
	// +optional
	WritesMayBeLost *bool `json:"writesMayBeLost,omitempty"`
	// writesLost is true if acknowledged writes are proven to be lost. If writesLost is false and writesMayBeLost is true, the loss is
	// unknown.
	// +optional
	WritesLost *bool `json:"writesLost,omitempty"`
	// reconstructed is true if the restoration was inferred afterwards from logs, counters or samples. In that case, the times are
	// approximate.
	// +optional
	Reconstructed *bool `json:"reconstructed,omitempty"`
}

// Defragmentation is one defragmentation of a member's database.
type Defragmentation struct {
	// status is InProgress, Succeeded or Failed.
	// +optional
	Status Outcome `json:"status,omitempty"`
	// reason is the reason for the status, in CamelCase.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason,omitempty"`
	// message describes the status in a sentence.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// startTime is when the defragmentation started.
	// +optional
	StartTime *metav1.Time `json:"startTime,omitempty"`
	// endTime is when the defragmentation succeeded or failed.
	// +optional
	EndTime *metav1.Time `json:"endTime,omitempty"`
	// initialDBSize is the size of the database file before the defragmentation.
	// +optional
	InitialDBSize *resource.Quantity `json:"initialDBSize,omitempty"`
	// finalDBSize is the size of the database file after the defragmentation.
	// +optional
	FinalDBSize *resource.Quantity `json:"finalDBSize,omitempty"`
	// reconstructed is true if the defragmentation was inferred afterwards from logs, counters or samples. In that case, the times are
	// approximate.
	// +optional
	Reconstructed *bool `json:"reconstructed,omitempty"`
}

// ComparisonResult is the result of a comparison for one member: Equal, Differs or Disputed.
// +kubebuilder:validation:Enum=Equal;Differs;Disputed
type ComparisonResult string

const (
	// ComparisonEqual means that the member has the same data as a majority of the voters.
	ComparisonEqual ComparisonResult = "Equal"
	// ComparisonDiffers means that a majority of the voters agrees, and that the member has other data.
	ComparisonDiffers ComparisonResult = "Differs"
	// ComparisonDisputed means that the members have different data, and that the comparison does not show which data is right.
	ComparisonDisputed ComparisonResult = "Disputed"
)

// Comparison is what a comparison of the members' data hashes has shown about one member.
// +structType=atomic
type Comparison struct {
	// result is Equal if the member has the majority's data, and Differs if the member has other data. The result is Disputed if the
	// members have different data, and either no majority agrees or the majority started empty.
	// +required
	Result ComparisonResult `json:"result,omitempty"`
	// comparedAt is when the comparison ended.
	// +optional
	ComparedAt *metav1.Time `json:"comparedAt,omitempty"`
	// revision is the last revision that was compared.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// memberID is the ID that the member had. The result does not apply to a member with another ID.
	// +optional
	MemberID EtcdID `json:"memberID,omitempty"`
	// task is the name of the EtcdMemberTask that compared the data. It is absent if the controller has repeated a comparison.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Task string `json:"task,omitempty"`
}

// VerificationResult is the result of an action of type Verify: Intact or Damaged.
// +kubebuilder:validation:Enum=Intact;Damaged
type VerificationResult string

const (
	// VerificationIntact means that the action has found no damage.
	VerificationIntact VerificationResult = "Intact"
	// VerificationDamaged means that the action has found damage in the member's files.
	VerificationDamaged VerificationResult = "Damaged"
)

// Verification is what an action of type Verify has shown about a member's data.
// +structType=atomic
type Verification struct {
	// result is Intact or Damaged.
	// +required
	Result VerificationResult `json:"result,omitempty"`
	// verifiedAt is when the action ended.
	// +required
	VerifiedAt metav1.Time `json:"verifiedAt,omitempty,omitzero"`
	// memberID is the ID that the member had. The result does not apply to a member with another ID.
	// +required
	MemberID EtcdID `json:"memberID,omitempty"`
	// message describes the damage.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
}

// Volume is the volume that holds a member's data.
type Volume struct {
	// claim is the name of the PersistentVolumeClaim.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Claim string `json:"claim,omitempty"`
	// claimUID is the UID of the claim. A claim with the same name and another UID is another volume.
	// +optional
	ClaimUID UID `json:"claimUID,omitempty"`
	// volume is the name of the PersistentVolume.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Volume string `json:"volume,omitempty"`
	// volumeHandle is the volume's ID in the storage system.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	VolumeHandle string `json:"volumeHandle,omitempty"`
	// storageClass is the StorageClass of the PVC.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	StorageClass string `json:"storageClass,omitempty"`
	// capacity is the size of the file system, as seen by the member. An observer publishes the capacity of the PVC instead.
	// +optional
	Capacity *resource.Quantity `json:"capacity,omitempty"`
	// available is the free space of the file system that the member can use, at publishedAt.
	// +optional
	Available *resource.Quantity `json:"available,omitempty"`
	// readOnly is true if the file system is mounted read-only. An observer sets the field only if the member's logs show a read-only file
	// system, and never publishes false.
	// +optional
	ReadOnly *bool `json:"readOnly,omitempty"`
}

// VolumeMismatch is a wrong volume that was mounted for a member (DEP-04, "Monitoring Volume Mismatches").
type VolumeMismatch struct {
	// volumeID is the ID of the wrong volume in the storage system.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	VolumeID string `json:"volumeID,omitempty"`
	// identifiedAt is when the member found the mismatch.
	// +optional
	IdentifiedAt *metav1.Time `json:"identifiedAt,omitempty"`
	// fixedAt is when the right volume was mounted again.
	// +optional
	FixedAt *metav1.Time `json:"fixedAt,omitempty"`
	// numRestarts is how often the member restarted with the wrong volume.
	// +optional
	// +kubebuilder:validation:Minimum=0
	NumRestarts *int32 `json:"numRestarts,omitempty"`
}

// Transition is one change of state and subState.
type Transition struct {
	// state is the new state.
	// +required
	State MemberState `json:"state,omitempty"`
	// subState is the new sub-state. It is absent for state New.
	// +optional
	SubState MemberSubState `json:"subState,omitempty"`
	// reason is the reason for the change, in CamelCase.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason,omitempty"`
	// transitionTime is when the state changed.
	// +required
	TransitionTime MicroTime `json:"transitionTime,omitzero"`
	// message describes the change in a sentence.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// reconstructed is true if the transition was inferred afterwards from logs, counters or samples. In that case, the time is
	// approximate.
	// +optional
	Reconstructed *bool `json:"reconstructed,omitempty"`
}

// Observation records what the observer has already processed, so that each event is reported only once, even if the controller restarts.
// The record is needed because counters have no timestamps, and are reset when their process restarts.
type Observation struct {
	// id is the member ID in the member's last response.
	// +optional
	ID EtcdID `json:"id,omitempty"`
	// clusterID is the cluster ID in the member's last response.
	// +optional
	ClusterID EtcdID `json:"clusterID,omitempty"`
	// answeredAt is when the member last responded.
	// +optional
	AnsweredAt *metav1.Time `json:"answeredAt,omitempty"`
	// highestRevision is the highest revision that the member has had under clusterID since a loss of writes was last reported.
	// +optional
	// +kubebuilder:validation:Minimum=1
	HighestRevision int64 `json:"highestRevision,omitempty"`
	// highestRevisionAt is when the member last had highestRevision.
	// +optional
	HighestRevisionAt *metav1.Time `json:"highestRevisionAt,omitempty"`
	// etcdStartedAt is when etcd's process started.
	// +optional
	EtcdStartedAt *metav1.Time `json:"etcdStartedAt,omitempty"`
	// defragmentations is the number of defragmentations that the etcd process has completed since etcdStartedAt.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Defragmentations int64 `json:"defragmentations,omitempty"`
	// defragmentationMilliseconds is the total duration of the defragmentations since etcdStartedAt.
	// +optional
	// +kubebuilder:validation:Minimum=0
	DefragmentationMilliseconds int64 `json:"defragmentationMilliseconds,omitempty"`
	// sidecarStartedAt is when the process of etcd-druid's backup sidecar started.
	// +optional
	SidecarStartedAt *metav1.Time `json:"sidecarStartedAt,omitempty"`
	// sidecarReadAt is when the counters of the backup sidecar were read.
	// +optional
	SidecarReadAt *metav1.Time `json:"sidecarReadAt,omitempty"`
	// restorations is the number of restorations that the backup sidecar has completed since sidecarStartedAt.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Restorations int64 `json:"restorations,omitempty"`
	// logReadUntil is the time of the last line of the sidecar's log that was read.
	// +optional
	LogReadUntil *MicroTime `json:"logReadUntil,omitempty"`
	// stateUnconfirmed is true if state and subState are only the last values that the sidecar's log has shown. The
	// member may have started since, although the member has not responded.
	// +optional
	StateUnconfirmed *bool `json:"stateUnconfirmed,omitempty"`
	// unread lists the sources that the observer could not read, with the reasons. Information that only these sources provide is unknown.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Unread string `json:"unread,omitempty"`
}

// PublisherType is the type of a status publisher: Agent or Observer.
// +kubebuilder:validation:Enum=Agent;Observer
type PublisherType string

const (
	// PublisherAgent runs in the member's pod and reads the member directly.
	PublisherAgent PublisherType = "Agent"
	// PublisherObserver runs in the controller. The observer samples the member from outside, and cannot fill every field.
	PublisherObserver PublisherType = "Observer"
)

// Publisher is the agent or observer that published a status.
type Publisher struct {
	// type is Agent for the agent in the member's pod, and Observer for the controller's observer.
	// +required
	Type PublisherType `json:"type,omitempty"`
	// version is the publisher's version.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Version string `json:"version,omitempty"`
	// schemaVersion is the version of this schema that the publisher was built for. Publishers for version 1 omit the field.
	// +optional
	// +kubebuilder:validation:Minimum=1
	SchemaVersion int32 `json:"schemaVersion,omitempty"`
	// samplingInterval is how often an observer reads the member. States that last for less time can be missed.
	// +optional
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('0s')",message="samplingInterval must not be negative"
	SamplingInterval *metav1.Duration `json:"samplingInterval,omitempty"`
}
