package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TaskPhase is the phase of a task: Pending, Running, Waiting, Paused, Succeeded, Failed, Aborted or Rejected.
// +kubebuilder:validation:Enum=Pending;Running;Waiting;Paused;Succeeded;Failed;Aborted;Rejected
type TaskPhase string

const (
	// TaskPending: no executor has picked the task up.
	TaskPending TaskPhase = "Pending"
	// TaskRunning: a step is being carried out.
	TaskRunning TaskPhase = "Running"
	// TaskWaiting: the next step is not safe now. The reason says why.
	TaskWaiting TaskPhase = "Waiting"
	// TaskPaused: spec.desired is Paused.
	TaskPaused TaskPhase = "Paused"
	// TaskSucceeded: the operation is complete and its effect was verified.
	TaskSucceeded TaskPhase = "Succeeded"
	// TaskFailed: the task ended before the operation was complete.
	TaskFailed TaskPhase = "Failed"
	// TaskAborted: the task ended because spec.desired is Aborted.
	TaskAborted TaskPhase = "Aborted"
	// TaskRejected: the task never started. The reason says why.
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
	// conditions are Stalled (the progress deadline was missed), Reconciling (the task is unfinished), Ready (the task
	// has succeeded) and Verified (False if the members could not be asked for the result, Unknown while that is tried).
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
	// left lists what a task that gave up could not complete or give back.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=64
	Left []TaskLeftover `json:"left,omitempty"`
	// clusterID is the ID of the etcd cluster on which the task started. The task stops if its members report another ID.
	// +optional
	ClusterID EtcdID `json:"clusterID,omitempty"`
	// baseline is what etcd itself reported before the first step of a roll. Each changed member is compared with it.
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
	// restore is what a task of type restore has found, and what it restores.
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

// TaskLeftover is something that a task has left to a person.
type TaskLeftover struct {
	// name identifies it within the task.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	Name string `json:"name,omitempty"`
	// message says what is left, and how to go on.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	Message string `json:"message,omitempty"`
	// error is how the last attempt has failed. It is absent if there was no error.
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
	// oldID is the member's ID before the task.
	// +optional
	OldID EtcdID `json:"oldID,omitempty"`
	// newID is the member's ID after the task. A member that gets an empty volume rejoins with a new ID.
	// +optional
	NewID EtcdID `json:"newID,omitempty"`
	// oldRevision is the member's revision when the task began with it. A member that keeps its data must report at least this one afterwards.
	// +optional
	// +kubebuilder:validation:Minimum=0
	OldRevision int64 `json:"oldRevision,omitempty"`
	// oldPodUID is the UID of the pod before the task.
	// +optional
	OldPodUID UID `json:"oldPodUID,omitempty"`
	// newPodUID is the UID of the pod after the task.
	// +optional
	NewPodUID UID `json:"newPodUID,omitempty"`
	// claims lists the member's data claim, and the claims that are replaced together with it, such as a separate WAL
	// claim.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=8
	Claims []TaskClaim `json:"claims,omitempty"`
	// comparison is that of the voters' hashes before this member gave up its data.
	// +optional
	Comparison *TaskComparison `json:"comparison,omitempty"`
	// copy is the progress of copying the member's volumes.
	// +optional
	Copy *TaskCopy `json:"copy,omitempty"`
	// join is set if a task of type replace creates the member's claims itself. copy then has its release and its failure.
	// +optional
	Join *TaskJoin `json:"join,omitempty"`
	// defragmentations is how often a defragmentation of the member was started.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Defragmentations *int32 `json:"defragmentations,omitempty"`
	// votingSince is the start of the current uninterrupted time as a healthy voter, after the task disrupted the member.
	// +optional
	VotingSince *metav1.Time `json:"votingSince,omitempty"`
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
	// progressAt is when copied last grew.
	// +optional
	ProgressAt *metav1.Time `json:"progressAt,omitempty"`
	// revision is the member's revision before it was stopped. It must report at least this one afterwards.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// releasedAt is when the member was allowed to start on the new volumes. From then on it never starts on the old ones.
	// +optional
	ReleasedAt *MicroTime `json:"releasedAt,omitempty"`
	// failure says why the copy was given up. The member then starts on its old volumes, and the task fails.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Failure string `json:"failure,omitempty"`
}

// TaskJoin says how a task adds a member to its cluster again. It is empty if the agent or the backup sidecar does that.
type TaskJoin struct {
	// peerURLs are those with which the member is added as a learner.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=512
	PeerURLs []string `json:"peerURLs,omitempty"`
	// dataDir is etcd's data directory: the name of a claim template, and a path on its volume.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	DataDir string `json:"dataDir,omitempty"`
	// walDir is the directory of etcd's log in the same form, if it has one of its own.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	WALDir string `json:"walDir,omitempty"`
	// user is the ID of the user who owns these directories. Default: root.
	// +optional
	// +kubebuilder:validation:Minimum=1
	User int64 `json:"user,omitempty"`
	// group is the ID of their group. Default: root.
	// +optional
	// +kubebuilder:validation:Minimum=1
	Group int64 `json:"group,omitempty"`
	// guardedPods are the other members' pods, if a learner would count as ready. Policy etcdmember-evictions denies evicting them until
	// the member votes or the task ends.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=253
	GuardedPods []string `json:"guardedPods,omitempty"`
}

// TaskClaim is one of a member's claims before and after the task.
type TaskClaim struct {
	// name is the claim's name. The task does not change it.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
	// oldUID is the UID of the claim before the task.
	// +optional
	OldUID UID `json:"oldUID,omitempty"`
	// newUID is the UID of the claim after the task.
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
	// oldReclaimPolicy is that of oldVolume before a copy. The volume gets it back if the member keeps it.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=16
	OldReclaimPolicy string `json:"oldReclaimPolicy,omitempty"`
	// newReclaimPolicy is the one that newVolume was created with. The volume gets it back when the member has it.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=16
	NewReclaimPolicy string `json:"newReclaimPolicy,omitempty"`
	// oldSettings are the settings of the claim before the task. They are absent if the claim did not exist.
	// +optional
	OldSettings *TaskClaimSettings `json:"oldSettings,omitempty"`
	// newSettings are the settings of the claim when the member was done.
	// +optional
	NewSettings *TaskClaimSettings `json:"newSettings,omitempty"`
}

// TaskClaimSettings are the settings of a claim that a task can change.
type TaskClaimSettings struct {
	// storageClassName is the name of the claim's StorageClass. It is absent if the claim has no class.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	StorageClassName string `json:"storageClassName,omitempty"`
	// size is the storage that the claim requests.
	// +optional
	Size *resource.Quantity `json:"size,omitempty"`
	// volumeAttributesClassName is the name of the claim's VolumeAttributesClass. It is absent if the claim has no such class.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	VolumeAttributesClassName string `json:"volumeAttributesClassName,omitempty"`
}

// VolumeMethod is how a task changes volumes: Replace, Expand or Copy.
// +kubebuilder:validation:Enum=Replace;Expand;Copy
type VolumeMethod string

const (
	// VolumesReplaced: each member gets new volumes, and copies its data from the other members.
	VolumesReplaced VolumeMethod = "Replace"
	// VolumesExpanded: the existing volumes are expanded in place.
	VolumesExpanded VolumeMethod = "Expand"
	// VolumesCopied: each member gets new volumes with a copy of its old ones.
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
	// manifestHash is the SHA-256 of that manifest, without its update strategy. A manifest with another hash was changed, and is not used.
	// +optional
	// +kubebuilder:validation:MinLength=64
	// +kubebuilder:validation:MaxLength=64
	ManifestHash string `json:"manifestHash,omitempty"`
	// method is Replace if the members rejoin with empty volumes, Copy if their volumes are copied, and Expand if these grow in place.
	// It is chosen when the task starts.
	// +optional
	Method VolumeMethod `json:"method,omitempty"`
	// keepTemplate is true if only the claims are changed, and not the workload's claim templates. It is chosen when the task starts.
	// +optional
	KeepTemplate *bool `json:"keepTemplate,omitempty"`
	// updateStrategy is the StatefulSet's original update strategy. The task restores it at the end.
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
	// guardedPods are the other members' pods while the task has one member down. Policy etcdmember-rollouts denies the StatefulSet's
	// controller to delete them.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=253
	GuardedPods []string `json:"guardedPods,omitempty"`
}

// TaskStep is one step. It is recorded before it is carried out.
type TaskStep struct {
	// number is the step's number. The first step of a task has number 1.
	// +required
	// +kubebuilder:validation:Minimum=1
	Number int32 `json:"number,omitempty"`
	// name is the type of the step, in CamelCase.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Name string `json:"name,omitempty"`
	// member is the member that the step changes. It is absent if the step changes the cluster.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Member string `json:"member,omitempty"`
	// object is the UID of the object that the step changes, or the name of the new leader.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Object string `json:"object,omitempty"`
	// recordedAt is when the step was recorded.
	// +required
	RecordedAt MicroTime `json:"recordedAt,omitzero"`
	// doneAt is when the effect of the step was observed. If it is absent, the step may or may not have been carried out.
	// +optional
	DoneAt *MicroTime `json:"doneAt,omitempty"`
	// message describes the step in a sentence.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Message string `json:"message,omitempty"`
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
	// revision is the last one of the member that was known when its data was kept. The data can be newer.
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
	// failures is the number of those reads that failed.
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
