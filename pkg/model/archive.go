package model

import "time"

// ArchiveState is what an archive is good for now.
type ArchiveState string

const (
	// ArchiveKept: it stays until a person deletes it.
	ArchiveKept ArchiveState = "Kept"
	// ArchiveInUse: a claim uses the volume, so that its data can change.
	ArchiveInUse ArchiveState = "InUse"
	// ArchivePending: the snapshot is being taken.
	ArchivePending ArchiveState = "Pending"
	// ArchiveDeleting: it is being deleted.
	ArchiveDeleting ArchiveState = "Deleting"
	// ArchiveFailed: the storage driver has reported an error.
	ArchiveFailed ArchiveState = "Failed"
	// ArchiveUnknown: it may be lost, or the right to read it is missing.
	ArchiveUnknown ArchiveState = "Unknown"
)

// Archive is data of a member that is kept: on a volume that no claim uses any more, or in a snapshot of a volume.
type Archive struct {
	Name string
	// Snapshot says that it is a VolumeSnapshot, and no PersistentVolume.
	Snapshot bool
	State    ArchiveState
	// Message explains the state. Empty: there is nothing to explain.
	Message string
	// Cluster and Member are whose data it is. The cluster's kind may be empty.
	Cluster Key
	Member  string
	// Claim is the claim whose data it was.
	Claim string
	// ClusterID, MemberID and Revision are from when it was kept. Empty or 0: unknown.
	ClusterID, MemberID string
	Revision            int64
	// Task is the task that has kept it. Time is when. Empty: unknown.
	Task string
	Time time.Time
	// Size is that of the volume in bytes. 0: unknown.
	Size int64
	// Recorded says that labels or a task say whose data it is. Otherwise that follows from the name of its claim.
	Recorded bool
	// NeededBy is an unfinished task that names it. Empty: there is none.
	NeededBy string
	// Manual says that nothing deletes the storage of a deleted volume: it has no provisioner.
	Manual bool
	// UID and Version are those of the object.
	UID, Version string
	// Successor is the volume that continues the data, and NoSuccessor why none does, as in v1alpha1.ArchiveRecord. Earlier releases recorded neither.
	Successor, NoSuccessor string
	// SuccessorGone says that this volume no longer exists, although another one may have its name.
	SuccessorGone bool
	// RestoredClusterID and RestoredRevision are what the successor has begun with, if a restore made it.
	RestoredClusterID string
	RestoredRevision  int64
	// SharedWith is another volume that has the same storage. Empty: there is none.
	SharedWith string
	// Awaited says that its directory is named after its claim, and that a claim of this name is about to get a volume.
	Awaited bool
	// KeptBecause says why pruning keeps the archive. It is empty if pruning deletes the archive, or if that was not evaluated.
	KeptBecause string
	// NFS says that it is a directory on an NFS server, which a provisioner may only rename when the volume is deleted.
	NFS bool
}

// ArchivedData is what a pod has read on a kept volume.
type ArchivedData struct {
	// Sound: etcd can start with the data, and so can a restore. Otherwise Problem says why not.
	Sound   bool
	Problem string
	// Unread: the data could not be judged, which proves nothing about it.
	Unread    bool
	ClusterID string
	MemberID  string
	Revision  int64
	// Keys is the number of keys, without deleted ones.
	Keys int64
	// Size is that of the database in bytes.
	Size int64
	// Written is when the log was last written to.
	Written time.Time
	// Voters are the members without learners, as the data has them.
	Voters []string
}
