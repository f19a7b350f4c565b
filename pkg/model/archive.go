package model

import "time"

// ArchiveState is the current state of an archive.
type ArchiveState string

const (
	// ArchiveKept means that the archive remains until a person deletes it.
	ArchiveKept ArchiveState = "Kept"
	// ArchiveInUse means that a PVC uses the volume, so the data can change.
	ArchiveInUse ArchiveState = "InUse"
	// ArchivePending means that the snapshot is being taken.
	ArchivePending ArchiveState = "Pending"
	// ArchiveDeleting means that the archive is being deleted.
	ArchiveDeleting ArchiveState = "Deleting"
	// ArchiveFailed means that the storage driver has reported an error.
	ArchiveFailed ArchiveState = "Failed"
	// ArchiveUnknown means that the archive may be lost, or that the caller lacks permission to read the object.
	ArchiveUnknown ArchiveState = "Unknown"
)

// Archive is a member's retained data, either on a volume that no PVC uses any more or in a volume snapshot.
type Archive struct {
	Name string
	// Snapshot is true for a VolumeSnapshot, and false for a PersistentVolume.
	Snapshot bool
	State    ArchiveState
	// Message explains the state, and is empty if there is nothing to explain.
	Message string
	// Cluster and Member identify the owner of the data. The cluster's kind may be empty.
	Cluster Key
	Member  string
	// Claim is the name of the PVC that the data came from.
	Claim string
	// ClusterID, MemberID and Revision are the values at the time of archiving. Each has its zero value if unknown.
	ClusterID, MemberID string
	Revision            int64
	// Replaced is true if a task has recorded that the member gave up this data, and rejoined with a new ID.
	Replaced bool
	// NewMemberID is that new ID.
	NewMemberID string
	// Created is when the volume was created. It is zero if the time is unknown.
	Created time.Time
	// Task is the task that archived the data, and Time is when that happened. Each has its zero value if unknown.
	Task string
	Time time.Time
	// Size is the size of the volume in bytes, or 0 if unknown.
	Size int64
	// Recorded is true if labels or a task identify the owner of the data. Otherwise the owner is derived from the PVC's name.
	Recorded bool
	// NeededBy is an unfinished task that refers to the archive, or empty if there is none.
	NeededBy string
	// Manual is true if the volume has no provisioner, so deleting the volume does not delete the storage.
	Manual bool
	// UID and Version are the object's UID and resourceVersion.
	UID, Version string
	// Successor is the volume that has taken over the data. NoSuccessor is the reason why there is no such volume, as in
	// v1alpha1.ArchiveRecord. Earlier releases recorded neither.
	Successor, NoSuccessor string
	// SuccessorGone is true if the successor no longer exists, although another volume may have the same name.
	SuccessorGone bool
	// RestoredClusterID and RestoredRevision are the successor's cluster ID and first revision, if a restore created the successor.
	RestoredClusterID string
	RestoredRevision  int64
	// Continued identifies the cluster that has continued the data. It is nil if no task has recorded that.
	Continued *Continuation `json:",omitempty"`
	// SharedWith is another volume that uses the same storage, or empty if there is none.
	SharedWith string
	// Awaited is true if the volume's directory is named after the PVC, and a PVC with that name is about to get a volume.
	Awaited bool
	// KeptBecause says why pruning keeps the archive. It is empty if pruning deletes the archive, or if that was not evaluated.
	KeptBecause string
	// NFS is true if the volume is a directory on an NFS server. When such a volume is deleted, the provisioner might only rename the
	// directory.
	NFS bool
}

// Continuation identifies the cluster that has continued an archive's data.
type Continuation struct {
	// Volumes lists the existing volumes that had the data when the task ended.
	Volumes []string
	// ClusterIDs lists the IDs that restores have given to the cluster.
	ClusterIDs []string
	// Restores describes those restores, the oldest first. It lacks the restores of which only the ID was recorded.
	Restores []ArchiveRestore `json:",omitempty"`
}

// ArchiveRestore is a restore that has continued an archive, or has given the archive up. Archives store this type as JSON.
type ArchiveRestore struct {
	// ClusterID and Revision are the ID and the first revision of the restored cluster. Time is when the restore began.
	ClusterID string    `json:"clusterID"`
	Revision  int64     `json:"revision"`
	Time      time.Time `json:"time"`
	// GaveUp is true if the user has accepted that the source may lack writes of the archive. WasSource is true if the archive was restored.
	GaveUp    bool `json:"gaveUp,omitempty"`
	WasSource bool `json:"wasSource,omitempty"`
}

// GivenUpAt returns when a restore has given up the archive. It returns the zero time if no restore has done so, or if the archive has been
// restored since.
func (a Archive) GivenUpAt() (at time.Time) {
	if a.Continued == nil {
		return at
	}
	for _, r := range a.Continued.Restores {
		if r.WasSource {
			at = time.Time{}
		} else if r.GaveUp && at.IsZero() {
			at = r.Time
		}
	}
	return at
}

// IsUnread reports whether only a task's status names the archive, because the caller could not read the archive's own object.
func (a Archive) IsUnread() bool { return a.State == ArchiveUnknown && a.UID == "" }

// ArchivedData describes the data that a pod has read from an archived volume.
type ArchivedData struct {
	// Sound is true if etcd can start with the data, so that a restore can use the data too. Otherwise Problem gives the reason.
	Sound   bool
	Problem string
	// Recoverable is true if the data is damaged, but a restore can recover some or all of the data.
	Recoverable bool
	// Unread is true if the data could not be checked. The data may still be intact.
	Unread    bool
	ClusterID string
	MemberID  string
	Revision  int64
	// Keys is the number of keys, excluding deleted keys.
	Keys int64
	// Size is the size of the database in bytes.
	Size int64
	// Written is when the log was last written to.
	Written time.Time
	// Voters lists the voting members that are recorded in the data.
	Voters []string
}
