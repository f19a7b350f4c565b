package roll

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// View is everything that a decision depends on: the cluster as it was just observed, and what the task has recorded so far.
type View struct {
	// Now is when the cluster was observed.
	Now time.Time
	// Key names the cluster.
	Key model.Key
	// MethodNote is the one of Notes that says how volumes are changed. Empty: there is none.
	MethodNote string
	// Task is what is requested, and what is done of it.
	Task Task
	// Wanted is the desired number of members. 0: unknown, or none.
	Wanted int
	// Hibernated: it is known to be 0. Hibernating: the Etcd requests 0, and Wanted is what its StatefulSet still has.
	Hibernated, Hibernating bool
	// Members are the desired ones and all others that are known, in natural order.
	Members []Member
	// Membership is etcd's member list, as its voters return it.
	Membership Membership
	// Revision is the highest revision that a voter has applied. 0: unknown.
	Revision int64
	// LargestDB is the size in bytes of the largest database, even if its member does not respond now. It is 0 if no size is known.
	LargestDB int64
	// Operation is a change of the cluster by another component that is going on now. Empty: none.
	Operation string
	// Scaling: etcd-druid is adding or removing members, so the desired number is not yet that of the cluster.
	Scaling bool
	// Workload is what runs the pods.
	Workload Workload
	// Storage is the requested state of the volumes. Only RollVolumes and Replace use it.
	Storage Storage
	// External says that others run the members, so that no task can change them. Empty: the workload runs them.
	External string
	// Unread says what the task needs and could not read. Empty: nothing.
	Unread string
	// Local: the plugin carries out the task, and creates no pods.
	Local bool
	// Tried is what the controller's dry runs of the task's steps have found, before the first one.
	Tried Obstacle
}

// Task is what is requested, and what is done of it.
type Task struct {
	Type Type
	// Desired is Run, Paused or Aborted.
	Desired v1alpha1.TaskDesired
	// Begun: the first step was recorded. From then on the task waits, or fails, where it was refused before.
	Begun bool
	// Created is zero for a plan. Reason is that of the last decision, and GaveUp the obstacle that the task has recorded.
	Created time.Time
	Reason  string
	GaveUp  Obstacle
	// AllowDowntime permits stopping a single member.
	AllowDowntime bool
	// MaxDowntime is how long a copy may keep a member down. 0: any time.
	MaxDowntime time.Duration
	// Soak is how long a member must be a healthy voter before the next one begins.
	Soak time.Duration
	// MoveTo is the future leader, for MoveLeader. Empty: any other member.
	MoveTo string
	// Compact is how old a revision must be before Defragment compacts to it. Nil: it does not compact. Disarm: it disarms NOSPACE.
	Compact *time.Duration
	Disarm  bool
	// Revision is the one that the task compacts to, noted at RevisionAt. Compacted, Disarmed and Probed: these steps are done.
	Revision                    int64
	RevisionAt                  time.Time
	Compacted, Disarmed, Probed bool
	// MinimumFree is the fraction of a database, 0 to 1, that must be free before Defragment stops its member.
	MinimumFree float64
	// Image is what Upgrade leads to, and how far it is. Finish: it may change the last member.
	Image  Image
	Finish bool
	// Archive is how the data is kept, for tasks of type Archive.
	Archive v1alpha1.ArchiveMode
	// ForAction is true if the task carries out the action of an EtcdMember. Such a task may retain the volumes of a running member.
	ForAction bool
	// Fenced: a person has confirmed that the member to replace is stopped for good, although its node can't be reached.
	Fenced bool
	// AllowDataLoss is true if the user accepts that the member to replace may have data that the other members lack.
	AllowDataLoss bool
	// Proved: a test volume was created and mounted in every zone, and was deleted again.
	Proved bool
	// Compared: the members' hashes were compared at the end. Unequal says how they differ.
	Compared bool
	Unequal  string
	// IntentNoted: the step RecordIntent was taken without an error.
	IntentNoted bool
	// FileCheckBegun: a pod was created that looks for the files of a single member, or none can be.
	FileCheckBegun bool
	// Baseline is what etcd reported before the first step. Nil: it had no quorum, or an earlier release has begun the task.
	Baseline *v1alpha1.TaskBaseline
}

// Membership is etcd's member list, as its voters return it.
type Membership struct {
	// Known: at least one voter that answers linearizable reads returned it, and all such voters return the same.
	Known bool
	// Why says why it is unknown.
	Why string
	// Voters and Learners are their numbers. Voters that have never started are counted.
	Voters, Learners int
	// Strangers are the entries without a desired pod, by name or ID.
	Strangers []string
	// Split says which members belong to which cluster, if there is more than one.
	Split string
	// Alone is the only member that belongs to another cluster than the others, who serve. It is empty if there is no such member.
	Alone string
	// ClusterID is the ID of the cluster. It is empty if no member responds, or if the cluster is split.
	ClusterID string
	// Leader is the member that all voters that answer linearizable reads name as leader. Empty: unknown.
	Leader string
}

// Quorum is how many voters must agree.
func (m Membership) Quorum() int { return model.Quorum(m.Voters) }

// Listing is a member's entry in the member list.
type Listing string

const (
	// NotListed: it has none.
	NotListed Listing = ""
	// Voter: it started, and votes.
	Voter Listing = "Voter"
	// Learner: it started, and does not vote yet.
	Learner Listing = "Learner"
	// Unstarted: it was added and has never started. It counts for the quorum, unless it is an UnstartedLearner.
	Unstarted        Listing = "Unstarted"
	UnstartedLearner Listing = "UnstartedLearner"
)

// Member is one member.
type Member struct {
	Name string
	// Wanted: the workload requests it.
	Wanted bool
	// Task: the task names it.
	Task bool

	// Listed is its entry in the member list, and ID the entry's.
	Listed Listing
	ID     string
	// Answers: it returned its status. Votes: by its status it is no learner. Why says why it does not answer or serve.
	Answers, Votes bool
	Why            string
	// Unknown: it could not be asked, so it may be healthy or down.
	Unknown bool
	// Unreached: it was asked, and the request did not reach it or was denied.
	Unreached bool
	// Serves: it answered a linearizable read, so it has applied everything that the leader had committed before.
	Serves bool
	// Ahead: it has revisions that another member lacks, and no lag explains that.
	Ahead bool
	// ActivePeers are the IDs of the members with which it has a connection. Nil: unknown.
	ActivePeers []string
	// Alarms are its active alarms.
	Alarms []string
	// Corrupt: etcd's alarm CORRUPT names the ID that it has, or had before the task.
	Corrupt bool
	// Version is its etcd version. StorageVersion is the one whose format its database has, and Downgrade the one that etcd is
	// prepared to go back to. Empty: unknown.
	Version, StorageVersion, Downgrade string
	// DB, DBInUse and Free are bytes: the size of its database, the part in use, and the free space of its volume. -1: unknown.
	DB, DBInUse, Free int64
	// MemoryLimit is the limit of the etcd container in bytes. It is 0 if there is no limit, or if the limit is unknown.
	MemoryLimit int64
	// Measurement is the pod that measures Free where no agent reports it. Measured: Free is its result.
	Measurement model.Measurement
	Measured    bool
	// Revision is the last one that it has applied. 0: unknown.
	Revision int64
	// Quota is the size in bytes at which the member raises NOSPACE. 0: unknown.
	Quota int64

	Pod    Pod
	Claims []Claim
	// Missing are the claims that it needs and that do not exist. Only Replace uses them.
	Missing []string
	// ClaimsUnknown: its claims could not be read.
	ClaimsUnknown bool
	// Copy is the state of copying its volumes, while it is in progress. Unmountable is its node, if that can't mount the new ones.
	Copy        model.Copy
	Unmountable string
	// Join is its state if a task of type Replace creates its claims. Locator is the pod that reads its volumes for that task.
	Join    Join
	Locator model.Locator
	// Restart says whether it comes back from a stop.
	Restart model.Restart
	// Attachable is true if its new volume must be attached to a node. SingleMount is true if no second pod can mount its volume.
	Attachable, SingleMount bool
	// OutOfRoom: it crashes, and the task copies it to a larger volume.
	OutOfRoom bool
	// LostData is true if etcd crashes on a PVC that has replaced the one with the member's data.
	LostData bool
	// MayHaveOwnWrites is true if the member is alone in another cluster, and that cluster is not known to be empty.
	MayHaveOwnWrites bool
	// MayHaveOriginalData is true if a majority of the other members started empty after this member got its data.
	MayHaveOriginalData bool
	// Record is what the task has recorded about it.
	Record Record
}

// PodClass is the state of a pod whose member is not healthy, in the order in which such pods are replaced.
type PodClass int

const (
	// PodDead: its etcd ended, or can't start.
	PodDead PodClass = iota
	// PodStarting: it is starting.
	PodStarting
	// PodAlive: it runs.
	PodAlive
)

// Pod is a member's pod.
type Pod struct {
	// Exists is meaningless if Unknown: the pod could not be read.
	Exists, Unknown    bool
	UID                string
	Ready, Terminating bool
	Class              PodClass
	// Pending: it is not scheduled, or its volumes are not mounted. Message says why.
	Pending bool
	Message string
	// LacksImage is true if the kubelet cannot pull one of its images, and LacksConfig if it cannot configure one of its containers.
	LacksImage, LacksConfig bool
	// Age is the time since it was created.
	Age time.Duration
	// UnreadyFor is how long the pod has not been ready. It is 0 if the pod is ready, or if the time is unknown.
	UnreadyFor time.Duration
	// CrashLoops is true if etcd has crashed many times, and keeps crashing.
	CrashLoops bool
	// Current: it has the workload's newest template.
	Current bool
	// Owned: its owner is the current StatefulSet, by UID.
	Owned bool
	// Node is where it runs. Lost: the node can't be reached, so that etcd may still run there. Fenced: the node is out of service, so that
	// it does not. Only Replace uses them.
	Node         string
	Lost, Fenced bool
	// Hooks are its preStop hooks that are not harmless.
	Hooks model.StopHooks
}

// Claim is one of a member's PersistentVolumeClaims: for its data, or for its WAL.
type Claim struct {
	Name, UID   string
	Terminating bool
	// Fresh: it is so new that a member that does not serve may not have copied its data to it yet.
	Fresh bool
	// Bound: it has a volume. Volume is its name, which may be known before. Retained: the volume outlives the claim.
	Bound    bool
	Volume   string
	Retained bool
	// Class, AttributesClass and Size are what it requests. Size is in bytes.
	Class, AttributesClass string
	Size                   int64
	// Right: class, size and attributes class are as requested. Wrong says what is not.
	Right bool
	Wrong string
	// Held says what else keeps the claim when it is deleted: another pod, or a finalizer. Empty: nothing.
	Held string
	// Kept: the task has kept its volume. Snapshot is the state of the snapshot that the task takes of it. Only Archive uses them.
	Kept            bool
	Snapshot        SnapshotState
	SnapshotMessage string
	// Resize is the progress of its expansion.
	Resize Resize
}

// Resize is the progress of a claim's expansion.
type Resize string

const (
	// ResizeNone: not requested, or not needed.
	ResizeNone Resize = ""
	// ResizeAsked: requested, and in progress.
	ResizeAsked Resize = "Asked"
	// ResizeNeedsPod: the volume is expanded, and its file system grows only when the pod restarts.
	ResizeNeedsPod Resize = "NeedsPod"
	// ResizeDone: the claim has the requested capacity.
	ResizeDone Resize = "Done"
	// ResizeFailed: the storage driver gave up.
	ResizeFailed Resize = "Failed"
)

// Record is what a task has recorded of a member.
type Record struct {
	Phase v1alpha1.TaskMemberPhase
	// OldID, OldPod (a UID) and OldClaims (UIDs by name) are from before the task changed the member.
	OldID, OldPod string
	OldClaims     map[string]string
	// VotingSince is since when it has been a healthy voter again without a break.
	VotingSince time.Time
	// Defragmented is how often its defragmentation was started.
	Defragmented int
	// NotDefragmented is the error with which etcd has given that up.
	NotDefragmented string
	// Revision is the one that it had before it was stopped.
	Revision int64
	// Comparison is that of the hashes before it gives up its data. Nil: there was none yet.
	Comparison *v1alpha1.TaskComparison

	// The rest is only for a copy. Volumes are the member's, by claim.
	Volumes map[string]Volumes
	// Released: it may start on the new volumes. Failure says why the copy was given up, and Discarded that it was deleted.
	Released, Discarded bool
	Failure             string
	// LastStepAt is when its last step was recorded. Failing is the error of that step, if it keeps failing.
	LastStepAt time.Time
	Failing    string
	// Down is how long the member was down for its copy, and LastPass is the part of that time which the last pass took. They are 0 until the
	// member votes again.
	Down, LastPass time.Duration
	// Blocked is how long the member's defragmentation took. It is 0 until the member is done.
	Blocked time.Duration
}

// Volumes are the two volumes of a claim that is copied, and their reclaim policies from before the task retained them.
type Volumes struct{ Old, New, OldPolicy, NewPolicy string }

// policyOf is the own reclaim policy of one of the volumes. Empty: it was not recorded.
func (v Volumes) policyOf(volume string) string {
	return map[string]string{v.Old: v.OldPolicy, v.New: v.NewPolicy}[volume]
}

// Workload is the state of the StatefulSet or Etcd that runs the pods, as the rules need it. NewView derives it from model.Workload.
type Workload struct {
	// Gone says why the cluster of the task no longer exists. Only Set is known then.
	Gone string
	// Druid: the workload is an Etcd of etcd-druid. StatusMembers is the number of members in its status. Suspended: its
	// reconciliation is suspended. CapacitySet: its spec requests the size that the task requests.
	Druid         bool
	StatusMembers int
	Suspended     bool
	CapacitySet   bool
	// SuspendedByUs: this task suspended it, and must resume it.
	SuspendedByUs bool
	// Unprotected: others may change druid's objects. HadSuspended and HadUnprotected: the task has recorded that it set these annotations.
	Unprotected, HadSuspended, HadUnprotected bool
	// SizeDiffers: the Etcd requests another size than the claim template. SizePinned: it would not take the task's.
	SizeDiffers, SizePinned bool
	// RecreatedAt is when the task last created the StatefulSet, and YieldedAt when it left the claim template to druid. Zero: never.
	RecreatedAt, YieldedAt time.Time
	// Owner is what else reconciles the StatefulSet.
	Owner model.Owner
	// Set is the state of the StatefulSet.
	Set SetState
	// SetUID is its UID, and OldSetUID the recorded one from before the task. Orphaned: the task recorded its deletion.
	SetUID, OldSetUID string
	Orphaned          bool
	// Kept: its manifest is saved in the cluster, and was read back.
	Kept bool
	// Right: claim templates and podManagementPolicy are as requested. Wrong says what is not.
	Right bool
	Wrong string
	// Seen: its controller has observed the latest spec. Parallel, RollingUpdate: its pod management policy and update strategy.
	Seen, Parallel, RollingUpdate bool
	// Partitioned is true if a rolling update has a partition. A pod below the partition is created again with its old template.
	Partitioned bool
	// Denied is the last warning that its controller could not create a pod.
	Denied string
	// StrategyHeld: the task set its update strategy to OnDelete, and must restore it. StrategyLost: the original one was not saved.
	StrategyHeld, StrategyLost bool
	// ClaimTemplates is how many claims a member needs.
	ClaimTemplates int
	// Template is the pod template, for Upgrade.
	Template model.Template
	// Keeper is what adds a member to the cluster again after it lost its data: Agent, BackupSidecar, or empty for nothing.
	Keeper string
	// LivenessPatience is how long etcd may not answer its liveness probe until the kubelet restarts it. 0: it has none.
	LivenessPatience time.Duration
	// ReadinessProbe: the etcd container has one. LearnersReady: it passes for learners.
	ReadinessProbe, LearnersReady bool
	// Budgets are the PodDisruptionBudgets that select the pods. Spare is how many evictions the only one allows at once. -1: unknown.
	Budgets []string
	Spare   int
	// OwnBudget: the first of Budgets is the one that the task supplies.
	OwnBudget bool
	// BudgetUser is a running pod that the only budget selects, too, and that will finish. Empty: there is none.
	BudgetUser string
}

// recreated reports whether the task has deleted the StatefulSet and created it again.
func (w *Workload) recreated() bool { return w.Orphaned && w.SetUID != w.OldSetUID }

// SetState is the state of a StatefulSet.
type SetState string

const (
	SetUnknown  SetState = ""
	SetPresent  SetState = "Present"
	SetDeleting SetState = "Deleting"
	SetAbsent   SetState = "Absent"
)

// Canary is the state of the test volumes, which prove that volumes can be created as requested and mounted.
type Canary string

const (
	CanaryNone Canary = ""
	// CanaryIncomplete: some of their objects are missing and must be created (again).
	CanaryIncomplete Canary = "Incomplete"
	CanaryWaiting    Canary = "Waiting"
	CanaryMounted    Canary = "Mounted"
	// CanaryLeaving: all are being deleted, and some still exist.
	CanaryLeaving Canary = "Leaving"
)

// Storage is the requested state of the volumes, and whether it is possible.
type Storage struct {
	// ClassMissing is the requested StorageClass, if it does not exist.
	ClassMissing string
	// Immutable says why the templates stay as they are, although claims that are created from them would not be as requested.
	Immutable string
	// Size is the requested size of the data's claims, from the task or the workload. 0: unknown.
	Size int64
	// TooSmall says why the requested size is too small.
	TooSmall string
	// NoBackup says why the backups are not recent enough, if the cluster has a backup store.
	NoBackup string
	// Static: the class has no provisioner. NoVolume says why it has no volume for the next member.
	Static   bool
	NoVolume string
	// Expand: all claims can be expanded in place, so no volume is replaced.
	Expand bool
	// Copy: members get new volumes with a copy of their old ones.
	Copy bool
	// Join is set if a task of type Replace creates the claims itself.
	Join JoinMethod
	// KeepTemplate: only the claims change. Intent is how they then differ from their templates, and RecordedIntent what the workload says of that.
	KeepTemplate           bool
	Intent, RecordedIntent model.ClaimIntent
	// Renew: volumes are replaced even if they are as requested.
	Renew bool
	// Unsupported says which part of the request this version does not support.
	Unsupported string
	// Canary is the state of the test volumes. CanaryMessage says what they wait for.
	Canary        Canary
	CanaryMessage string
	// CanaryLate: they have had as long as a cloud needs.
	CanaryLate bool

	// Objection is that of the gate for new volumes. Shared names the old and the new volume of the member in progress, if they are the same storage.
	Objection safety.Objection
	Shared    string
}
