package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TaskPhase is the phase of a task: Pending, Running, Waiting, Paused, Succeeded, Failed, Aborted or Rejected.
// +kubebuilder:validation:Enum=Pending;Running;Waiting;Paused;Succeeded;Failed;Aborted;Rejected
type TaskPhase string

const (
	// TaskPending means that no executor has picked up the task.
	TaskPending TaskPhase = "Pending"
	// TaskRunning means that a step is being carried out.
	TaskRunning TaskPhase = "Running"
	// TaskWaiting means that the next step is not safe yet. The cause is in status.reason.
	TaskWaiting TaskPhase = "Waiting"
	// TaskPaused means that spec.desired is Paused.
	TaskPaused TaskPhase = "Paused"
	// TaskSucceeded means that the operation is complete. ConditionVerified shows whether the result was verified.
	TaskSucceeded TaskPhase = "Succeeded"
	// TaskFailed means that the task ended before the operation was complete.
	TaskFailed TaskPhase = "Failed"
	// TaskAborted means that the task ended because spec.desired is Aborted.
	TaskAborted TaskPhase = "Aborted"
	// TaskRejected means that the task never started. The cause is in status.reason.
	TaskRejected TaskPhase = "Rejected"
)

// Finished reports whether the phase is final.
func (p TaskPhase) Finished() bool {
	switch p {
	case TaskSucceeded, TaskFailed, TaskAborted, TaskRejected:
		return true
	default:
		return false
	}
}

// EtcdMemberTaskStatus is the progress of a task. The task's executor writes it.
type EtcdMemberTaskStatus struct {
	// conditions describe the task. Stalled is True if the progress deadline was missed. Reconciling is True while the task is unfinished.
	// Ready is True if the task has succeeded. Verified is False if the members could not be queried to verify the result, and Unknown
	// while the task is still trying. Queued is True while the task waits because the controller is disrupting too many other clusters.
	// Archived is False if a restore has found unfinished Archive actions, and True once these actions have ended.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// observedGeneration is the generation of the spec that the executor last acted on.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// phase is the phase of the task. Succeeded, Failed, Aborted and Rejected are final.
	// +optional
	Phase TaskPhase `json:"phase,omitempty"`
	// step is the current step, or the step that the task waits for.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Step string `json:"step,omitempty"`
	// reason is the reason for the phase, in CamelCase.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason,omitempty"`
	// message describes the phase in a sentence.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	Message string `json:"message,omitempty"`
	// needsPerson is true while the task waits for something that does not end without a person, such as a member that cannot start.
	// +optional
	NeedsPerson *bool `json:"needsPerson,omitempty"`
	// otherTask names the unfinished task of the same cluster for which this task was rejected with the reason OtherTask.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	OtherTask string `json:"otherTask,omitempty"`
	// outline divides the message for display. It is set for a task that has ended or waits for the user.
	// +optional
	Outline *TaskOutline `json:"outline,omitempty"`
	// stepError is the error of the current step, without advice. It is set only while the task retries a step with the reason StepFailed.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	StepError string `json:"stepError,omitempty"`
	// refusal is why a roll fails. From then on the task only cleans up. A restore has its refusal in status.restore.
	// +optional
	Refusal *TaskRefusal `json:"refusal,omitempty"`
	// startedAt is when the first step started.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// finishedAt is when the task ended.
	// +optional
	FinishedAt *metav1.Time `json:"finishedAt,omitempty"`
	// gaveUpAt is when the task stopped working towards its result, because spec.force is set, the result cannot be verified,
	// or another task is to repair the cluster. From then on the task only cleans up.
	// +optional
	GaveUpAt *MicroTime `json:"gaveUpAt,omitempty"`
	// left lists what the task could not complete or clean up after giving up.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=64
	Left []TaskLeftover `json:"left,omitempty"`
	// warnings are the plan's warnings, as the executor found them before the first step of a roll. A restore names the Archive
	// actions for which it no longer waits.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=1024
	Warnings []string `json:"warnings,omitempty"`
	// afterwards says what to change in the cluster's manifest after a roll. The advice assumes success until the task has ended.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Afterwards string `json:"afterwards,omitempty"`
	// afterwardsValues are the manifest's fields and their values, if afterwards ends with such a list.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	AfterwardsValues string `json:"afterwardsValues,omitempty"`
	// clusterID is the ID of the etcd cluster on which the task started. The task stops if its members report another ID.
	// +optional
	ClusterID EtcdID `json:"clusterID,omitempty"`
	// baseline is what etcd itself reported before the first step of a roll. Each changed member is compared with the baseline.
	// +optional
	Baseline *TaskBaseline `json:"baseline,omitempty"`
	// members is the progress for each member.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=15
	Members []TaskMemberStatus `json:"members,omitempty"`
	// workload records the state of the cluster's Etcd and StatefulSet, and what the task has changed in them.
	// +optional
	Workload *TaskWorkload `json:"workload,omitempty"`
	// declarations are the annotations by which users have described the cluster, as they were at the task's last step. The task uses a
	// recorded value if the annotation is removed, for example by a GitOps tool.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Declarations []TaskDeclaration `json:"declarations,omitempty"`
	// steps lists the last 256 steps in order. Each is recorded before it is carried out.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	Steps []TaskStep `json:"steps,omitempty"`
	// archives lists the data that the task has kept.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=64
	Archives []TaskArchive `json:"archives,omitempty"`
	// evidence is what the executor observed of the cluster's availability while the task ran.
	// +optional
	Evidence *TaskEvidence `json:"evidence,omitempty"`
	// restartedMembers lists the members that restarted while the task ran, although the task had not stopped them.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=15
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=63
	RestartedMembers []string `json:"restartedMembers,omitempty"`

	// restore describes the data that a restore task has found, and the data that the task restores.
	// +optional
	Restore *TaskRestore `json:"restore,omitempty"`
}

// TaskDeclaration is an annotation of the cluster's Etcd or StatefulSet that a task depends on.
type TaskDeclaration struct {
	// kind is the kind of the annotated object.
	// +required
	Kind ClusterKind `json:"kind,omitempty"`
	// annotation is the key of the annotation.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=317
	Annotation string `json:"annotation,omitempty"`
	// value is the value of the annotation.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Value string `json:"value,omitempty"`
}

// TaskLeftover is an item that a person must complete or clean up after the task.
type TaskLeftover struct {
	// name identifies the item within the task.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	Name string `json:"name,omitempty"`
	// message describes what is left, and what to do next.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	Message string `json:"message,omitempty"`
	// error is the error of the last attempt. The field is absent if there was no error.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Error string `json:"error,omitempty"`
}

// TaskMemberPhase is the progress of a task with one member: Pending, InProgress, Done or Skipped.
// +kubebuilder:validation:Enum=Pending;InProgress;Done;Skipped
type TaskMemberPhase string

const (
	TaskMemberPending    TaskMemberPhase = "Pending"
	TaskMemberInProgress TaskMemberPhase = "InProgress"
	TaskMemberDone       TaskMemberPhase = "Done"
	TaskMemberSkipped    TaskMemberPhase = "Skipped"
)

// TaskMemberStatus is the progress of a task with one member.
type TaskMemberStatus struct {
	// name is the EtcdMember's name.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name,omitempty"`
	// phase is Pending, InProgress, Done, or Skipped if the member needs no change.
	// +optional
	Phase TaskMemberPhase `json:"phase,omitempty"`
	// refusal is why a task for several Archive actions has skipped this member.
	// +optional
	Refusal *TaskRefusal `json:"refusal,omitempty"`
	// oldID is the member's ID before the task.
	// +optional
	OldID EtcdID `json:"oldID,omitempty"`
	// newID is the member's ID after the task. A member that gets an empty volume rejoins with a new ID.
	// +optional
	NewID EtcdID `json:"newID,omitempty"`
	// oldRevision is the member's revision when the task started to work on the member. A member that keeps its data must report at least
	// this revision afterwards.
	// +optional
	// +kubebuilder:validation:Minimum=0
	OldRevision int64 `json:"oldRevision,omitempty"`

	// oldRaftIndex is the last log entry that the member was known to have applied before the task stopped the member.
	// +optional
	// +kubebuilder:validation:Minimum=0
	OldRaftIndex int64 `json:"oldRaftIndex,omitempty"`

	// newRaftIndex is the last log entry that the member had applied when the member voted again. A member that has missed more than
	// 5,000 entries may have received the leader's database.
	// +optional
	// +kubebuilder:validation:Minimum=0
	NewRaftIndex int64 `json:"newRaftIndex,omitempty"`
	// oldPodUID is the UID of the pod before the task.
	// +optional
	OldPodUID UID `json:"oldPodUID,omitempty"`
	// newPodUID is the UID of the pod after the task.
	// +optional
	NewPodUID UID `json:"newPodUID,omitempty"`
	// claims lists the member's data PVC and the PVCs that are replaced at the same time, such as a separate PVC for the WAL.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=8
	Claims []TaskClaim `json:"claims,omitempty"`
	// comparison is the result of comparing the voters' hashes before this member's data was discarded.
	// +optional
	Comparison *TaskComparison `json:"comparison,omitempty"`
	// copy is the progress of copying the member's volumes.
	// +optional
	Copy *TaskCopy `json:"copy,omitempty"`
	// join is set if a replace task creates the member's PVCs itself. In that case, copy.releasedAt records when the member was allowed to
	// start, and copy.failure records a failure.
	// +optional
	Join *TaskJoin `json:"join,omitempty"`
	// defragmentations is how often a defragmentation of the member was started.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Defragmentations *int32 `json:"defragmentations,omitempty"`
	// votingSince is the time since which the member has continuously been a healthy voter, after the task disrupted the member.
	// +optional
	VotingSince *metav1.Time `json:"votingSince,omitempty"`
	// soak is how long the member must be a healthy voter from votingSince on.
	// +optional
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('0s')",message="soak must not be negative"
	Soak *metav1.Duration `json:"soak,omitempty"`
	// startedAt is when the first step for this member started.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// finishedAt is when the last step for this member was complete.
	// +optional
	FinishedAt *metav1.Time `json:"finishedAt,omitempty"`
}

// TaskCopy is the progress of copying one member's volumes.
type TaskCopy struct {
	// copied is how much of the data is on the new volumes.
	// +optional
	Copied *resource.Quantity `json:"copied,omitempty"`
	// total is the size of the data.
	// +optional
	Total *resource.Quantity `json:"total,omitempty"`
	// progressAt is when the value of copied last increased.
	// +optional
	ProgressAt *metav1.Time `json:"progressAt,omitempty"`
	// secondsLeft is the estimated time until the current pass of the copy is complete.
	// +optional
	// +kubebuilder:validation:Minimum=1
	SecondsLeft int32 `json:"secondsLeft,omitempty"`
	// revision is the member's revision before the member was stopped. The member must report at least this revision afterwards.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// releasedAt is when the member was allowed to start on the new volumes. From then on, the member never starts on the old volumes.
	// +optional
	ReleasedAt *MicroTime `json:"releasedAt,omitempty"`
	// failure explains why the copy was abandoned. The member then starts on the old volumes, and the task fails.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Failure string `json:"failure,omitempty"`
}

// TaskJoin describes how a task adds a member to the cluster again. All fields are empty if the agent or the backup sidecar adds the
// member.
type TaskJoin struct {
	// peerURLs are the URLs with which the member is added as a learner.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=512
	PeerURLs []string `json:"peerURLs,omitempty"`
	// dataDir is etcd's data directory. The value is the name of a volume claim template, followed by a path on that volume.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	DataDir string `json:"dataDir,omitempty"`
	// walDir is etcd's WAL directory, in the same form as dataDir. The field is absent if the WAL is in the data directory.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	WALDir string `json:"walDir,omitempty"`
	// idFile is the file in which a start script keeps the member's ID, in the same form as dataDir. The task writes the new ID to that file.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	IDFile string `json:"idFile,omitempty"`
	// user is the ID of the user who owns dataDir and walDir. Defaults to root.
	// +optional
	// +kubebuilder:validation:Minimum=1
	User int64 `json:"user,omitempty"`
	// group is the ID of the group that owns dataDir and walDir. Defaults to root.
	// +optional
	// +kubebuilder:validation:Minimum=1
	Group int64 `json:"group,omitempty"`
	// guardedPods lists the other members' pods, if the pod of a learner would count as ready. The admission policy etcdmember-evictions
	// denies evictions of these pods until the member votes or the task ends.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=253
	GuardedPods []string `json:"guardedPods,omitempty"`
}

// TaskClaim describes one of a member's PVCs before and after the task.
type TaskClaim struct {
	// name is the name of the PVC. The task does not change the name.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
	// oldUID is the UID of the PVC before the task.
	// +optional
	OldUID UID `json:"oldUID,omitempty"`
	// newUID is the UID of the PVC after the task.
	// +optional
	NewUID UID `json:"newUID,omitempty"`
	// oldVolume is the name of the PersistentVolume before the task.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	OldVolume string `json:"oldVolume,omitempty"`
	// newVolume is the name of the PersistentVolume after the task.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	NewVolume string `json:"newVolume,omitempty"`
	// oldReclaimPolicy is the reclaim policy of oldVolume before a copy. The task restores this policy if the member stays on the old
	// volume.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=16
	OldReclaimPolicy string `json:"oldReclaimPolicy,omitempty"`
	// newReclaimPolicy is the reclaim policy with which newVolume was created. The task restores this policy once the member has the new
	// volume.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=16
	NewReclaimPolicy string `json:"newReclaimPolicy,omitempty"`
	// oldSettings are the settings of the PVC before the task. The field is absent if the PVC did not exist.
	// +optional
	OldSettings *TaskClaimSettings `json:"oldSettings,omitempty"`
	// newSettings are the settings of the PVC when the task finished with the member.
	// +optional
	NewSettings *TaskClaimSettings `json:"newSettings,omitempty"`
}

// TaskClaimSettings are the settings of a PVC that a task can change.
type TaskClaimSettings struct {
	// storageClassName is the name of the PVC's StorageClass. The field is absent if the PVC has no class.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	StorageClassName string `json:"storageClassName,omitempty"`
	// size is the amount of storage that the PVC requests.
	// +optional
	Size *resource.Quantity `json:"size,omitempty"`
	// volumeAttributesClassName is the name of the PVC's VolumeAttributesClass. The field is absent if the PVC has no such class.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	VolumeAttributesClassName string `json:"volumeAttributesClassName,omitempty"`
}

// VolumeMethod is how a task changes volumes: Replace, Expand or Copy.
// +kubebuilder:validation:Enum=Replace;Expand;Copy
type VolumeMethod string

const (
	// VolumesReplaced means that each member gets new volumes, and copies the data from the other members.
	VolumesReplaced VolumeMethod = "Replace"
	// VolumesExpanded means that the existing volumes are expanded in place.
	VolumesExpanded VolumeMethod = "Expand"
	// VolumesCopied means that each member gets new volumes with a copy of the old volumes.
	VolumesCopied VolumeMethod = "Copy"
)

// TaskWorkload records the state of a cluster's Etcd and StatefulSet, and what a task has changed in them.
type TaskWorkload struct {
	// etcdUID is the UID of the Etcd when the task started. An Etcd with the same name and another UID is another cluster.
	// +optional
	EtcdUID UID `json:"etcdUID,omitempty"`
	// oldSetUID is the UID of the original StatefulSet, whose manifest is kept. The task deletes no other StatefulSet.
	// +optional
	OldSetUID UID `json:"oldSetUID,omitempty"`
	// manifest is where the original StatefulSet's manifest is kept, as CONFIGMAP/KEY, in the cluster's namespace.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Manifest string `json:"manifest,omitempty"`
	// manifestHash is the SHA-256 hash of the saved manifest, excluding the update strategy. The task does not use a manifest whose hash
	// has changed.
	// +optional
	// +kubebuilder:validation:MinLength=64
	// +kubebuilder:validation:MaxLength=64
	ManifestHash string `json:"manifestHash,omitempty"`
	// method is Replace if the members rejoin with empty volumes, Copy if the volumes are copied, and Expand if the volumes are expanded in
	// place. The method is chosen when the task starts.
	// +optional
	Method VolumeMethod `json:"method,omitempty"`
	// keepTemplate is true if the task changes only the PVCs, and not the workload's volume claim templates. The value is chosen when the
	// task starts.
	// +optional
	KeepTemplate *bool `json:"keepTemplate,omitempty"`
	// partial is true if other members keep their old volumes, so that the task does not note the new settings on the workload. The value
	// is chosen when the task starts.
	// +optional
	Partial *bool `json:"partial,omitempty"`
	// updateStrategy is the StatefulSet's original update strategy, which the task restores at the end.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	UpdateStrategy string `json:"updateStrategy,omitempty"`
	// suspended lists the annotations that the task has added to the Etcd. The task removes them at the end.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=128
	Suspended []string `json:"suspended,omitempty"`
	// guardedPods lists the other members' pods while the task keeps one member down. The admission policy etcdmember-rollouts prevents the
	// StatefulSet controller from deleting these pods.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=253
	GuardedPods []string `json:"guardedPods,omitempty"`
}

// TaskArchive is data that a task has kept.
type TaskArchive struct {
	// name identifies the archive within the task.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
	// member is the member that the data belongs to.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Member string `json:"member,omitempty"`
	// mode is how the data is kept: RetainVolume, KeepAside, VolumeSnapshot or Store.
	// +required
	Mode ArchiveMode `json:"mode,omitempty"`
	// location is where the data is: a volume, a directory on a volume, a snapshot, or a path in a store.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Location string `json:"location,omitempty"`
	// size is the size of the data.
	// +optional
	Size *resource.Quantity `json:"size,omitempty"`
	// sha256 is the checksum of the archive in lower-case hexadecimal, if the archive is a single file.
	// +optional
	// +kubebuilder:validation:Pattern=`^[0-9a-f]{64}$`
	// +kubebuilder:validation:MaxLength=64
	SHA256 string `json:"sha256,omitempty"`
	// revision is the member's last known revision when the data was archived. The archived data can be newer.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// createdAt is when the archive was created.
	// +optional
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`
	// verifiedAt is when the archive was last read and found to be complete.
	// +optional
	VerifiedAt *metav1.Time `json:"verifiedAt,omitempty"`
}

// TaskEvidence is what the executor observed of the cluster's availability while a task ran.
type TaskEvidence struct {
	// samples is the number of linearizable reads that were tried.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Samples *int64 `json:"samples,omitempty"`
	// failures is the number of linearizable reads that failed.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Failures *int64 `json:"failures,omitempty"`
	// longestGap is the longest time between two successful reads.
	// +optional
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('0s')",message="longestGap must not be negative"
	LongestGap *metav1.Duration `json:"longestGap,omitempty"`
	// longestUnobserved is the longest time for which no read was tried, for example because the controller restarted.
	// +optional
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('0s')",message="longestUnobserved must not be negative"
	LongestUnobserved *metav1.Duration `json:"longestUnobserved,omitempty"`
	// minimumVoters is the lowest number of healthy voters that was observed.
	// +optional
	// +kubebuilder:validation:Minimum=0
	MinimumVoters *int32 `json:"minimumVoters,omitempty"`
	// quorum is the quorum size at the time of minimumVoters.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Quorum *int32 `json:"quorum,omitempty"`
	// leaderChanges is how often the leader changed.
	// +optional
	// +kubebuilder:validation:Minimum=0
	LeaderChanges *int32 `json:"leaderChanges,omitempty"`
	// lastSampleAt is when the last read was tried.
	// +optional
	LastSampleAt *MicroTime `json:"lastSampleAt,omitempty"`
	// hashRevision is the revision at which the hashes of all members were compared at the end.
	// +optional
	// +kubebuilder:validation:Minimum=0
	HashRevision int64 `json:"hashRevision,omitempty"`
	// hash is the hash that all members had at hashRevision, in lower-case hexadecimal.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Hash string `json:"hash,omitempty"`
	// difference describes how the members' hashes differ. It is absent if they are equal or were not compared.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Difference string `json:"difference,omitempty"`
	// comparedBefore describes the last comparison of the members' data before a member was stopped or gave up its data.
	// +optional
	ComparedBefore *TaskDataCheck `json:"comparedBefore,omitempty"`
	// comparedAtEnd describes the comparison of the members' data after the last change.
	// +optional
	ComparedAtEnd *TaskDataCheck `json:"comparedAtEnd,omitempty"`
}
