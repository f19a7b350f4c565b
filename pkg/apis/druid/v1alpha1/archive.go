package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// Labels and annotations of archives. An archive is a PersistentVolume or a VolumeSnapshot in which a task has kept a member's data.
const (
	// LabelArchiveOf holds the name of the cluster. LabelArchiveMember holds the name of the member.
	LabelArchiveOf     = "etcdmember.github.io/archive-of"
	LabelArchiveMember = "etcdmember.github.io/archive-member"
	// LabelArchiveTask is the UID of the task, on VolumeSnapshots.
	LabelArchiveTask = "etcdmember.github.io/archive-task"
	// AnnotationArchive is an ArchiveRecord as JSON.
	AnnotationArchive = "etcdmember.github.io/archive"
	// AnnotationFormerClaim preserves the name of a volume's former PVC, and the time when the volume was released, after a restore has read the
	// volume through a temporary PVC. The value is JSON. Unlike AnnotationArchive, it does not permit deleting the volume.
	AnnotationFormerClaim = "etcdmember.github.io/archive-former-claim"
	// AnnotationContinued says which cluster has continued an archive's data, or has given the data up. The value is JSON. Unlike
	// AnnotationArchive, it does not permit pruning the archive.
	AnnotationContinued = "etcdmember.github.io/archive-continued"
	// AnnotationFilled marks a PVC whose volume a task has filled with the cluster's data. It informs clients that cannot read
	// PersistentVolumes. The value is JSON with the volume's name, the task's name, and the time since which the data has existed.
	AnnotationFilled = "etcdmember.github.io/filled"

	// ComponentArchiveReader is the value of LabelComponent on the pod, PVC and PersistentVolume that the plugin creates to read an
	// archive.
	ComponentArchiveReader = "etcd-archive-reader"
)

// Values of ArchiveRecord.NoSuccessor.
const (
	// ArchiveNotVerified means that no task has verified that another volume has the data.
	ArchiveNotVerified = "NotVerified"
	// ArchiveLeftOut means that a restore used other data.
	ArchiveLeftOut = "LeftOut"
	// ArchiveInterrupted means that the task ended while it was changing the member's volumes. The archived volume may be meant to outlive
	// its namespace.
	ArchiveInterrupted = "Interrupted"
	// ArchiveEmpty means that a restore has read the volume and found no data, so the volume needs no successor.
	ArchiveEmpty = "Empty"
)

// ArchiveRecord records whose data an archive contains, when the data was archived, and which volume has taken over the data. Records from
// earlier releases have neither successor nor noSuccessor.
type ArchiveRecord struct {
	// cluster is the cluster that the data belongs to.
	// +required
	Cluster ClusterReference `json:"cluster,omitzero"`
	// member is the name of the member.
	// +required
	Member string `json:"member,omitempty"`
	// clusterID is the last known ID of the cluster.
	// +optional
	ClusterID EtcdID `json:"clusterID,omitempty"`
	// memberID is the last known ID of the member.
	// +optional
	MemberID EtcdID `json:"memberID,omitempty"`
	// revision is the last known revision.
	// +optional
	Revision int64 `json:"revision,omitempty"`
	// task is the name of the task that kept the data.
	// +required
	Task string `json:"task,omitempty"`
	// time is when the task archived the data.
	// +required
	Time metav1.Time `json:"time,omitempty,omitzero"`
	// storageClassName is the StorageClass of the PVC that a VolumeSnapshot was taken of.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	StorageClassName string `json:"storageClassName,omitempty"`
	// newMemberID is the ID with which the member has rejoined after giving up this data.
	// +optional
	NewMemberID EtcdID `json:"newMemberID,omitempty"`
	// successor is the name of the PersistentVolume that has taken over the data.
	// +optional
	Successor string `json:"successor,omitempty"`
	// successorUID is the UID of the successor.
	// +optional
	SuccessorUID UID `json:"successorUID,omitempty"`
	// restoredClusterID is the cluster ID on the successor, if a restore has changed it.
	// +optional
	RestoredClusterID EtcdID `json:"restoredClusterID,omitempty"`
	// restoredRevision is the first revision of the restored cluster.
	// +optional
	RestoredRevision int64 `json:"restoredRevision,omitempty"`
	// noSuccessor is the reason why no volume has taken over the data: NotVerified, LeftOut, Interrupted or Empty.
	// +optional
	NoSuccessor string `json:"noSuccessor,omitempty"`
}
