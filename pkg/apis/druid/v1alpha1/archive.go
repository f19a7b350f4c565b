package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// Labels and annotation of data that a task has kept: of PersistentVolumes and VolumeSnapshots.
const (
	// LabelArchiveOf is the name of the cluster, and LabelArchiveMember that of the member.
	LabelArchiveOf     = "etcdmember.github.io/archive-of"
	LabelArchiveMember = "etcdmember.github.io/archive-member"
	// LabelArchiveTask is the UID of the task, on VolumeSnapshots.
	LabelArchiveTask = "etcdmember.github.io/archive-task"
	// AnnotationArchive is an ArchiveRecord as JSON.
	AnnotationArchive = "etcdmember.github.io/archive"
	// AnnotationFilled is on a claim whose volume a task has filled with the cluster's data, for those who can't read volumes. It is JSON with the
	// volume's name, the task's, and since when the data exists.
	AnnotationFilled = "etcdmember.github.io/filled"

	// ComponentArchiveReader is the value of LabelComponent on the pod, claim and PersistentVolume by which the plugin reads a kept volume.
	ComponentArchiveReader = "etcd-archive-reader"
)

// Values of ArchiveRecord.NoSuccessor.
const (
	// ArchiveNotVerified: no task has verified that another volume has the data.
	ArchiveNotVerified = "NotVerified"
	// ArchiveLeftOut: a restore has gone on with other data.
	ArchiveLeftOut = "LeftOut"
	// ArchiveInterrupted: the task has ended while it changed the member's volumes, and this one may be meant to outlive its namespace.
	ArchiveInterrupted = "Interrupted"
	// ArchiveEmpty means that a restore has read the volume and found no data, so the volume needs no successor.
	ArchiveEmpty = "Empty"
)

// ArchiveRecord says whose data is kept, since when, and which volume continues it. Earlier releases wrote neither successor nor noSuccessor.
type ArchiveRecord struct {
	// cluster is the cluster whose data it is.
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
	// time is when the task kept it.
	// +required
	Time metav1.Time `json:"time,omitempty,omitzero"`
	// successor is the name of the PersistentVolume that continues the data.
	// +optional
	Successor string `json:"successor,omitempty"`
	// successorUID is its UID.
	// +optional
	SuccessorUID UID `json:"successorUID,omitempty"`
	// restoredClusterID is the cluster ID on the successor, if a restore has changed it.
	// +optional
	RestoredClusterID EtcdID `json:"restoredClusterID,omitempty"`
	// restoredRevision is the first revision under that ID.
	// +optional
	RestoredRevision int64 `json:"restoredRevision,omitempty"`
	// noSuccessor says why no volume continues the data: NotVerified, LeftOut, Interrupted or Empty.
	// +optional
	NoSuccessor string `json:"noSuccessor,omitempty"`
}
