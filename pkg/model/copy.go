package model

// Copy is the state of a member's move to new volumes by copying.
type Copy struct {
	Claims []CopiedClaim
	Copier Copier
	Pod    HeldPod
	// Guarded is true if the task has enabled the admission guard for at least one of the member's PVCs. The guard prevents a PVC from
	// being created without a volume name. GuardConfirmed is true if the guard is enabled for all PVCs, and a dry run shows that the guard
	// is enforced.
	Guarded, GuardConfirmed bool
}

// CopiedClaim pairs one of the member's PVCs with the temporary PVC to which the data is copied.
type CopiedClaim struct {
	Claim, StandIn BoundClaim
}

// BoundClaim is a PVC and its volume.
type BoundClaim struct {
	// Name is always set. UID is empty if the PVC does not exist.
	Name, UID string
	// Volume is the volume that the PVC names. Bound is true if both the PVC and the volume confirm the binding.
	Volume          string
	Bound, Deleting bool
	// ReclaimPolicy is the volume's reclaim policy, such as Retain.
	ReclaimPolicy string
	// Exclusive is true if only one pod can use the PVC (ReadWriteOncePod). All data is then copied while the member is down.
	Exclusive bool
	// Attached is true if a storage driver has attached the volume to a node.
	Attached bool
}

// HeldPod is the pod that has the member's name.
type HeldPod struct {
	// UID is empty if there is no such pod.
	UID, Node string
	// Held is true if a finalizer keeps the pod's name in use after deletion, so that the member cannot start again.
	Held bool
	// Placeholder is true if the task created this pod for a member that had no pod.
	Placeholder bool
	Deleting    bool
	// Ended is true if none of the pod's containers is running or will run.
	Ended bool
}

// Copier is the pod that copies a member's volumes.
type Copier struct {
	HelperPod
	// UID is empty if there is no such pod.
	UID string
	// Stale is true if the copier must be recreated. A stale copier is being deleted, was evicted, is not on the member's node, or received
	// a last-pass request for a different member pod.
	Stale bool
	// Lost says why something has ended a stale copier. It is empty if the copier is stale for another reason.
	Lost string
	// Attempts is how many helper pods the task has started for the same work without progress.
	Attempts int
	// Pending explains why the copier is not running. Start is set while Pending is.
	Pending  string
	Progress Fact[CopyProgress]
	// Started is true if the copier has mounted its volumes.
	Started bool
	// Turn is what the copier may read before the last pass. It is empty for a copier that cannot be told to wait.
	Turn ReadTurn
	// NeedsLayout is true if the pod of a join has not been told the member's directories yet.
	NeedsLayout bool
	// InSync is true if as little work as possible is left for the last pass, so the member can be stopped.
	InSync bool
	// Requested is the UID of the terminated member pod for which the last pass was requested.
	Requested string
	// Completed is the UID of the terminated member pod for which the last pass was completed. Result is the result of that pass. The copy
	// is valid only while that pod is held.
	Completed string
	Result    CopyResult
	// Failure is the reason for the last of the Failures. Final is true if another attempt would also fail.
	Failure string
	Final   bool
}

// ReadTurn says what a helper pod may read from the volume of a running member. Helper pods take turns, because reads from two members' disks
// would slow down the quorum.
type ReadTurn string

const (
	// TurnNone lets the pod read nothing.
	TurnNone ReadTurn = "turn:none"
	// TurnCache lets the pod read until it needs the disk.
	TurnCache ReadTurn = "turn:cache"
	// TurnDisk lets the pod read from the disk.
	TurnDisk ReadTurn = "turn:disk"
)

// IsValid reports whether a request to a helper pod is a turn.
func (t ReadTurn) IsValid() bool { return t == TurnNone || t == TurnCache || t == TurnDisk }

// CopyProgress is the progress of a pass over the source.
type CopyProgress struct {
	// Pass is the number of the pass, starting at 1. The first pass writes all data.
	Pass int `json:"pass"`
	// Done and Total are bytes of the source.
	Done   int64 `json:"done"`
	Total  int64 `json:"total"`
	InSync bool  `json:"inSync,omitempty"`
	// ElapsedMilliseconds is how long the pass has run. It is 0 once the pass is complete, and if an earlier release reports the progress.
	ElapsedMilliseconds int64 `json:"elapsedMilliseconds,omitempty"`
	// LastPassMilliseconds is the expected duration of the last pass, estimated from the passes so far. The value is set when the copy is
	// in sync, and is 0 if unknown.
	LastPassMilliseconds int64 `json:"lastPassMilliseconds,omitempty"`
	// Refused explains why a requested last pass has not been made yet.
	Refused string `json:"refused,omitempty"`
}

// CopyResult is the result that a copier reports when it exits.
type CopyResult struct {
	// Token is the token of the last-pass request, if the copy is complete.
	Token string `json:"token,omitempty"`
	// Total is the size of the source. Read and Written are the bytes of the last pass, and Milliseconds is its duration.
	Total        int64 `json:"total,omitempty"`
	Read         int64 `json:"read,omitempty"`
	Written      int64 `json:"written,omitempty"`
	Milliseconds int64 `json:"milliseconds,omitempty"`
	// Err explains why the copy failed. Final is true if another attempt would also fail. NoRoom is true if the cause is that a new volume
	// is too small.
	Err    string `json:"error,omitempty"`
	Final  bool   `json:"final,omitempty"`
	NoRoom bool   `json:"noRoom,omitempty"`
	// DeniedRead is set if the failure is a denied read on one of the member's volumes.
	DeniedRead DeniedRead `json:"deniedRead,omitempty"`
}

// DeniedRead is the probable reason why a pod was not allowed to read a member's files.
type DeniedRead string

const (
	// DeniedUnderSELinux means that the pod runs with SELinux categories, which may differ from the categories of the files.
	DeniedUnderSELinux DeniedRead = "SELinux"
	// DeniedByFileMode means that the pod has no SELinux categories, so the owner and mode of a file are the probable reason.
	DeniedByFileMode DeniedRead = "FileMode"
)

// HelperPod is the state that all short-lived pods of tasks have.
type HelperPod struct {
	// Node is empty until the pod has a node.
	Node string
	// Running is true while the main container runs, and Done after it has succeeded. Ready is true if the first part of the work is done,
	// or if a pod without such a part runs.
	Running, Ready, Done bool
	// Failures is how often the pod has failed.
	Failures int
	// Start is how far the pod's start has come.
	Start PodStart
	// IsMountRefused is true if the storage driver does not mount a volume, because another pod uses that volume.
	IsMountRefused bool
}
