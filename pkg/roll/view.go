package roll

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

// These aliases give importers the types of internal/roll/view, where the fields are documented.

// View is everything that a decision depends on: the cluster as it was just observed, and what the task has recorded so far.
type View = view.View

// Canary is the state of the test volumes, which prove that volumes can be created as requested and mounted.
type Canary = view.Canary

// These are the values of Canary.
const (
	CanaryNone       = view.CanaryNone
	CanaryIncomplete = view.CanaryIncomplete
	CanaryWaiting    = view.CanaryWaiting
	CanaryMounted    = view.CanaryMounted
	CanaryLeaving    = view.CanaryLeaving
)

// Claim is one of a member's PVCs. A member has a PVC for its data, and may have another for its WAL.
type Claim = view.Claim

// Image contains the target of an upgrade, and how far the upgrade has come.
type Image = view.Image

// Join is the progress of a member whose PVCs are created by a task of type Replace. Member.Copy has the state of the hold and of the volumes.
type Join = view.Join

// JoinMethod says who adds a member to etcd again after a task of type Replace has created the member's PVCs. It is empty if the StatefulSet creates
// the PVCs.
type JoinMethod = view.JoinMethod

// These are the values of JoinMethod.
const (
	JoinByTask   = view.JoinByTask
	JoinByKeeper = view.JoinByKeeper
)

// Listing is a member's entry in the member list.
type Listing = view.Listing

// These are the values of Listing.
const (
	NotListed        = view.NotListed
	Voter            = view.Voter
	Learner          = view.Learner
	Unstarted        = view.Unstarted
	UnstartedLearner = view.UnstartedLearner
)

// Member contains the facts about one etcd member.
type Member = view.Member

// Membership is etcd's member list, as its voters return it.
type Membership = view.Membership

// Obstacle is a problem that prevents a task from working until a person fixes the problem. The zero value means that there is none.
type Obstacle = view.Obstacle

// Pod is a member's pod.
type Pod = view.Pod

// PodClass is the state of a pod whose member is not healthy, in the order in which such pods are replaced.
type PodClass = view.PodClass

// These are the values of PodClass.
const (
	PodDead     = view.PodDead
	PodStarting = view.PodStarting
	PodAlive    = view.PodAlive
)

// Record contains what a task has recorded about a member.
type Record = view.Record

// Resize is the progress of a PVC's expansion.
type Resize = view.Resize

// These are the values of Resize.
const (
	ResizeNone     = view.ResizeNone
	ResizeAsked    = view.ResizeAsked
	ResizeNeedsPod = view.ResizeNeedsPod
	ResizeDone     = view.ResizeDone
	ResizeFailed   = view.ResizeFailed
)

// SetState is the state of a StatefulSet.
type SetState = view.SetState

// These are the values of SetState.
const (
	SetUnknown  = view.SetUnknown
	SetPresent  = view.SetPresent
	SetDeleting = view.SetDeleting
	SetAbsent   = view.SetAbsent
)

// SnapshotState is the state of the VolumeSnapshot that the task has requested for a PVC.
type SnapshotState = view.SnapshotState

// These are the values of SnapshotState.
const (
	SnapshotNone    = view.SnapshotNone
	SnapshotPending = view.SnapshotPending
	SnapshotReady   = view.SnapshotReady
)

// Storage describes the requested state of the volumes, and any reason why that state cannot be reached.
type Storage = view.Storage

// Task contains what the user has requested, and how far the task has come.
type Task = view.Task

// Type is the type of a task: the name of its field in spec.config. Package task has the table of all types.
type Type = view.Type

// These are the values of Type.
const (
	RollPods    = view.RollPods
	RollVolumes = view.RollVolumes
	Defragment  = view.Defragment
	MoveLeader  = view.MoveLeader
	Upgrade     = view.Upgrade
	Replace     = view.Replace
	Archive     = view.Archive
)

// URLs are the peer URLs of one member.
type URLs = view.URLs

// Volumes contains the old and the new volume of a PVC, and their reclaim policies from before the task retained them.
type Volumes = view.Volumes

// Workload is the state of the StatefulSet or Etcd that runs the pods. It is derived from model.Workload.
type Workload = view.Workload
