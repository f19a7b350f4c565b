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

// AlarmNoSpace is the alarm that etcd raises when a database reaches its quota.
const AlarmNoSpace = "NOSPACE"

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

// Record contains what a task has recorded about a member.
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

// Join is the progress of a member whose PVCs are created by a task of type Replace. Member.Copy has the state of the hold and of the volumes.
type Join struct {
	// PeerURLs are those with which it is added. Empty: unknown.
	PeerURLs URLs
	// Located: its directories are recorded. EvictionsDenied: a dry run has shown that the other members can't be evicted.
	Located, EvictionsDenied bool
	// Committed: a change of the member list or of its claims is recorded. Switching: one of its claims is.
	Committed, Switching bool
	// Added: the last recorded change of the member list adds it, so a learner with its URLs is the task's.
	Added bool
	// Learner is the ID that was last written to its new volumes.
	Learner string
	// LeftHeld: an aborted task has given up on it.
	LeftHeld bool
	// LastStep is the last one that was recorded.
	LastStep step.Name
}

// URLs are the peer URLs of one member.
type URLs []string

// String lists them as etcd's flags do.
func (u URLs) String() string { return strings.Join(u, ",") }
