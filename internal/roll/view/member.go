package view

import (
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Member contains the facts about one etcd member.
type Member struct {
	Name string
	// Wanted is true if the workload requests the member.
	Wanted bool
	// NotAfter is the latest time at which the task may begin with the member. The zero time sets no limit.
	NotAfter time.Time
	// Task is true if the task names the member.
	Task bool

	// Listed is the kind of the member's entry in the member list, and ID is the member ID.
	Listed Listing
	ID     string
	// Answers is true if the member has returned its status. Votes is true if that status is not a learner's. Why says why the member does not respond
	// or serve.
	Answers, Votes bool
	Why            string
	// Unknown is true if the member could not be queried, so the member may be healthy or down.
	Unknown bool
	// Held is true if the action Hold keeps the member stopped, or is about to. Copy.Pod.Held is the task's own hold instead.
	Held bool
	// Unreached is true if a request did not reach the member, or was denied.
	Unreached bool
	// Serves is true if the member has responded to a linearizable read. The member has then applied everything that the leader had committed before.
	Serves bool
	// Ahead is true if the member has revisions that another member lacks, and lag does not explain the difference.
	Ahead bool
	// ActivePeers are the IDs of the peers to which the member is connected. The slice is nil if they are unknown.
	ActivePeers []string
	// Alarms are the member's active alarms.
	Alarms []string
	// Corrupt is true if etcd's alarm CORRUPT names the member's current ID, or the ID from before the task.
	Corrupt bool
	// Version is the member's etcd version. StorageVersion is the version of the database format, and Downgrade is the target of an enabled downgrade.
	// Each is empty if unknown.
	Version, StorageVersion, Downgrade string
	// DB is the size of the database, DBInUse is the part in use, and Free is the free space on the volume. Each is in bytes, or -1 if unknown.
	// A real database always has pages in use. A plan sets DBInUse to 0 to mean "compacted to a size that cannot be predicted".
	DB, DBInUse, Free int64
	// MemoryLimit is the limit of the etcd container in bytes. It is 0 if there is no limit, or if the limit is unknown.
	MemoryLimit int64
	// Measurement is the helper pod that inspects the volume. Measured is true if Free comes from that pod, and not from an agent.
	Measurement model.Measurement
	Measured    bool
	// Revision is the last revision that the member has applied, or 0 if unknown.
	Revision int64
	// RaftIndex is the last log entry that the member is known to have applied, or 0 if unknown.
	RaftIndex int64
	// Quota is the size in bytes at which the member raises NOSPACE, or 0 if unknown.
	Quota int64

	Pod    Pod
	Claims []Claim
	// Missing lists the PVCs that the member needs and that do not exist. Only tasks that can create these PVCs use this field.
	Missing []string
	// ClaimsUnknown is true if the member's PVCs could not be read.
	ClaimsUnknown bool
	// Copy is the state of the copy while the member is in progress. Unmountable names the member's node if that node cannot mount the new volumes.
	Copy        model.Copy
	Unmountable string
	// EarlyCopy is the copy that the task has started before the member's turn. It is nil if there is none, and while the member is in progress.
	EarlyCopy *model.Copier
	// Join is the member's progress if the task creates the PVCs. Locator is the pod that reads the member's volumes for that task.
	Join    Join
	Locator model.Locator
	// Restart has the facts that decide whether the member can come back after a stop.
	Restart model.Restart
	// ProvisionalFor is how long after a start of the container its script may still restart etcd. It is 0 if no script does that.
	// ProvisionalUntil is when that time ends for the running container.
	ProvisionalFor   time.Duration
	ProvisionalUntil time.Time
	// Attachable is true if its new volume must be attached to a node. SingleMount is true if no second pod can mount its volume.
	Attachable, SingleMount bool
	// OtherDriver is true if the new volume has another provisioner than the old volume.
	OtherDriver bool
	// OutOfRoom is true if the member crashes and the task copies the member to a larger volume. The old volume is then assumed to be full.
	OutOfRoom bool
	// LostData is true if etcd crashes on a PVC that has replaced the one with the member's data.
	LostData bool
	// MayHaveOwnWrites is true if the member is alone in another cluster, and that cluster is not known to be empty.
	MayHaveOwnWrites bool
	// WasBypassed is true if the member was down while another member started empty, and the quorum needs that other member.
	WasBypassed bool
	// MayHaveOriginalData is true if a majority of the other members started empty after this member got its data.
	MayHaveOriginalData bool
	// Record is what the task has recorded about the member.
	Record Record
}

// AlarmNoSpace is the alarm that etcd raises when a database reaches its quota.
const AlarmNoSpace = "NOSPACE"

// Listing is a member's entry in the member list.
type Listing string

const (
	// NotListed means that the member has no entry.
	NotListed Listing = ""
	// Voter means that the member has started and votes.
	Voter Listing = "Voter"
	// Learner means that the member has started and does not vote yet.
	Learner Listing = "Learner"
	// Unstarted means that a voter was added and has never started. Unlike an UnstartedLearner, such a member raises the size of the quorum.
	Unstarted        Listing = "Unstarted"
	UnstartedLearner Listing = "UnstartedLearner"
)

// PodClass is the state of a pod whose member is not healthy, in the order in which such pods are replaced.
type PodClass int

const (
	// PodDead means that etcd has exited or cannot start.
	PodDead PodClass = iota
	// PodStarting means that the pod is starting.
	PodStarting
	// PodAlive means that the etcd container runs.
	PodAlive
)

// Pod is a member's pod.
type Pod struct {
	// Unknown is true if the pod could not be read. Exists has no meaning then.
	Exists, Unknown    bool
	UID                string
	Ready, Terminating bool
	Class              PodClass
	// Pending is true if the pod is not scheduled, or has not mounted its volumes. Message says why.
	Pending bool
	Message string
	// LacksImage is true if the kubelet cannot pull one of its images, and LacksConfig if it cannot configure one of its containers.
	LacksImage, LacksConfig bool
	// Age is the time since the pod was created.
	Age time.Duration
	// StartedAgainAt is when the pod was created, or when its etcd container has last exited.
	StartedAgainAt time.Time
	// UnreadyFor is how long the pod has not been ready. It is 0 if the pod is ready, or if the time is unknown.
	UnreadyFor time.Duration
	// CrashLoops is true if etcd has crashed many times, and keeps crashing.
	CrashLoops bool
	// Current is true if the pod has the workload's newest template.
	Current bool
	// Owned is true if the pod's owner reference has the UID of the current StatefulSet.
	Owned bool
	// Node is the pod's node. Lost is true if the node is unreachable, so etcd may still run there. Fenced is true if the node is out of service or
	// deleted. Only Replace and a requested rejoin use Lost and Fenced.
	Node         string
	Lost, Fenced bool
	// Hooks are the pod's preStop hooks that are not known to be harmless.
	Hooks model.StopHooks
}

// Record contains what a task has recorded about a member.
type Record struct {
	Phase v1alpha1.TaskMemberPhase
	// OldID, OldPod (a UID) and OldClaims (UIDs by name) are from before the task changed the member.
	OldID, OldPod string
	OldClaims     map[string]string
	// VotingSince is the time since which the changed member has been a healthy voter without interruption.
	VotingSince time.Time
	// Soak is the soak that the task has recorded for the member, or 0.
	Soak time.Duration
	// Defragmented counts how often the member's defragmentation was started.
	Defragmented int
	// NotDefragmented is the error with which etcd has failed the defragmentation.
	NotDefragmented string
	// Revision is the member's revision before the stop.
	Revision int64
	// MayHaveLeaderData is true if the member is done, and may have missed so many writes that the leader has sent its database.
	MayHaveLeaderData bool
	// Comparison is the result of comparing hashes before the member gives up its data. It is nil until that comparison is done.
	Comparison *v1alpha1.TaskComparison

	// Volumes has the old and the new volume for each PVC name.
	Volumes map[string]Volumes
	// Released is true if the member may start on the new volumes. Discarded is true if the unused copy was deleted. Failure says why the copy was
	// given up.
	Released, Discarded bool
	Failure             string
	// LastStepAt is when the member's last step was recorded. Failing is the error of that step, if the step keeps failing.
	LastStepAt time.Time
	Failing    string
	// Down is how long the member was down for its copy, and LastPass is the part of that time which the last pass took. They are 0 until the
	// member votes again.
	Down, LastPass time.Duration
	// Blocked is how long the member's defragmentation took. It is 0 until the member is done.
	Blocked time.Duration
}

// Join is the progress of a member whose PVCs are created by the task. Member.Copy has the state of the hold and of the volumes.
type Join struct {
	// PeerURLs are the URLs with which the member is added. The list is empty if they are unknown.
	PeerURLs URLs
	// Located is true if the member's directories are recorded. EvictionsDenied is true if a dry run has shown that the other members cannot be
	// evicted.
	Located, EvictionsDenied bool
	// Committed is true if a change of the member list or of the member's PVCs is recorded. Switching is true if a change of the PVCs is recorded.
	Committed, Switching bool
	// Added is true if the last recorded change of the member list adds the member. A learner with the member's URLs then belongs to the task.
	Added bool
	// Learner is the ID that was last written to the new volumes.
	Learner string
	// ProvisionsEarly is true from the step ProvisionVolumes until the step PrepareVolumes.
	ProvisionsEarly bool
	// LeftHeld is true if an aborted task has given up on the member.
	LeftHeld bool
	// LastStep is the last step that was recorded.
	LastStep step.Name
}

// URLs are the peer URLs of one member.
type URLs []string

// String formats the URLs as etcd's flags do.
func (u URLs) String() string { return strings.Join(u, ",") }
