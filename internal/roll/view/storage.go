package view

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Storage describes the requested state of the volumes, and any reason why that state cannot be reached.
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

// Method returns how the task changes volumes, in the form that the task's status stores.
func (s Storage) Method() v1alpha1.VolumeMethod {
	switch {
	case s.Copy:
		return v1alpha1.VolumesCopied
	case s.Expand:
		return v1alpha1.VolumesExpanded
	default:
		return v1alpha1.VolumesReplaced
	}
}

// JoinMethod says who adds a member to etcd again after a task of type Replace has created the member's PVCs. It is empty if the StatefulSet creates
// the PVCs.
type JoinMethod string

// The methods of a join.
const (
	JoinByTask   JoinMethod = "Task"
	JoinByKeeper JoinMethod = "Keeper"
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

// Claim is one of a member's PVCs. A member has a PVC for its data, and may have another for its WAL.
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

// Resize is the progress of a PVC's expansion.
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

// SnapshotState is the state of the VolumeSnapshot that the task has requested for a PVC.
type SnapshotState string

const (
	SnapshotNone    SnapshotState = ""
	SnapshotPending SnapshotState = "Pending"
	SnapshotReady   SnapshotState = "Ready"
)

// Volumes contains the old and the new volume of a PVC, and their reclaim policies from before the task retained them.
type Volumes struct{ Old, New, OldPolicy, NewPolicy string }

// PolicyRetain is the reclaim policy under which a volume outlives its PVC.
const PolicyRetain = "Retain"
