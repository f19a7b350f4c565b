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
	// AttributesClassUnread is true if the permission to read the requested VolumeAttributesClass is missing.
	AttributesClassUnread bool
	// Immutable says why the claim templates cannot change, although PVCs from these templates would differ from the request.
	Immutable string
	// Size is the size that the task or the workload requests for the PVCs with the database, or 0 if unknown.
	Size int64
	// TooSmall says why the requested size is too small.
	TooSmall string
	// NoBackup says why the backups are not recent enough, if the cluster has a backup store.
	NoBackup string
	// Static is true if the StorageClass has no provisioner. NoVolume says why the class has no volume for the next member.
	Static   bool
	NoVolume string
	// Expand is true if all PVCs are expanded in place, so no volume is replaced.
	Expand bool
	// Copy is true if members get new volumes with a copy of their old volumes.
	Copy bool
	// MayRejoin is true if the task has not begun, and the members rejoin in case the controller finds that it cannot copy.
	MayRejoin bool
	// WhyNotCopy says why the members rejoin although the user has named no method. It is empty once the task has begun.
	WhyNotCopy string
	// Requested has the settings that the user has named.
	Requested model.ClaimIntent
	// RejoinRequested is true if the user has named the method rejoin or a place. Rejoining is how members move to other nodes.
	RejoinRequested bool
	// To is the node or zone that the task names for its member, or the zero value. Move has the facts about that place.
	To   model.Place
	Move model.Move
	// Join is set if the task creates the PVCs itself.
	Join JoinMethod
	// KeepTemplate is true if only the PVCs change. Intent is how the PVCs then differ from their templates. RecordedIntent is the difference that is
	// noted on the workload.
	KeepTemplate           bool
	Intent, RecordedIntent model.ClaimIntent
	// Partial is true if other members keep their old volumes, and the task therefore changes neither the templates nor the note on the workload.
	// Replacement has the settings that a later replacement would give a changed member meanwhile.
	Partial     bool
	Replacement model.ClaimIntent
	// Unchanged names those other members. WhyTemplateFirst says why the templates change although such members exist. Both are empty once the task
	// has begun.
	Unchanged, WhyTemplateFirst string
	// Renew is true if volumes are replaced even if they match the request.
	Renew bool
	// Unsupported says which part of the request this version does not support.
	Unsupported string
	// Canary is the state of the test volumes. CanaryMessage says what they wait for.
	Canary        Canary
	CanaryMessage string
	// CanaryLate is true if the test volumes have taken longer than a cloud provider needs.
	CanaryLate bool

	// Objection is the first failed check of the new volumes. Shared names the old and the new volume of the member in progress, if both use the same
	// storage.
	Objection safety.Objection
	Shared    string
}

// IsMove reports whether the task names a node or a zone for its member.
func (s Storage) IsMove() bool { return s.To != model.Place{} }

// MustMove reports whether the member is not yet in the place that the task names.
func (s Storage) MustMove() bool { return s.IsMove() && !s.Move.Arrived }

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

// JoinMethod says who adds a member to etcd again after the task has created the member's PVCs. It is empty if the StatefulSet creates
// the PVCs.
type JoinMethod string

// These are the methods of a join.
const (
	JoinByTask   JoinMethod = "Task"
	JoinByKeeper JoinMethod = "Keeper"
)

// Canary is the state of the test volumes, which prove that volumes can be created as requested and mounted.
type Canary string

const (
	CanaryNone Canary = ""
	// CanaryIncomplete means that some test objects are missing and must be created.
	CanaryIncomplete Canary = "Incomplete"
	CanaryWaiting    Canary = "Waiting"
	CanaryMounted    Canary = "Mounted"
	// CanaryLeaving means that all test objects are being deleted, and some still exist.
	CanaryLeaving Canary = "Leaving"
)

// Claim is one of a member's PVCs. A member has a PVC for its data, and may have another for its WAL.
type Claim struct {
	Name, UID   string
	Terminating bool
	// Fresh is true if the PVC is so new that a member which does not serve may not have received its data yet.
	Fresh bool
	// Bound is true if the PVC has a volume. Volume is the volume's name, which may be known earlier. Retained is true if the volume outlives the PVC.
	Bound    bool
	Volume   string
	Retained bool
	// Class, AttributesClass and Size are what the PVC requests. Size is in bytes.
	Class, AttributesClass string
	Size                   int64
	// Right is true if the class, the size and the attributes class match the request. Wrong describes the difference.
	Right bool
	Wrong string
	// Held names another pod or a finalizer that would block the PVC's deletion. It is empty if there is none.
	Held string
	// Kept is true if the task has archived the volume. Snapshot is the state of the task's VolumeSnapshot. Only Archive uses these fields.
	Kept            bool
	Snapshot        SnapshotState
	SnapshotMessage string
	// Resize is the progress of the expansion.
	Resize Resize
	// Resizing is true if the PVC's status shows that the storage driver works on a request.
	Resizing bool
}

// Resize is the progress of a PVC's expansion.
type Resize string

const (
	// ResizeNone means that no expansion has been requested.
	ResizeNone Resize = ""
	// ResizeAsked means that the expansion is in progress.
	ResizeAsked Resize = "Asked"
	// ResizeNeedsPod means that the volume is expanded, but the file system only grows when the pod restarts.
	ResizeNeedsPod Resize = "NeedsPod"
	// ResizeDone means that the PVC has the requested capacity.
	ResizeDone Resize = "Done"
	// ResizeFailed means that the storage driver has given up.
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
