package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// RestoreArchive describes the archived volumes of one member.
type RestoreArchive struct {
	// name is the name of the PersistentVolume or the VolumeSnapshot.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
	// companions lists the member's other archives from the same task, such as the volume of the WAL.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	// +kubebuilder:validation:items:MaxLength=253
	Companions []string `json:"companions,omitempty"`
	// cluster is the name of the cluster that the data was archived from.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Cluster string `json:"cluster,omitempty"`
	// volumeSnapshot is true if the archive is a VolumeSnapshot.
	// +optional
	VolumeSnapshot *bool `json:"volumeSnapshot,omitempty"`
	// final is true if the member is known not to have continued on a copy of this data.
	// +optional
	Final *bool `json:"final,omitempty"`
	// createdAt is since when the volume exists.
	// +optional
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`
	// newMemberID is the ID with which the member has rejoined after giving up this data.
	// +optional
	NewMemberID EtcdID `json:"newMemberID,omitempty"`
	// restoredClusterID is the ID of the cluster that a restore has made from this data.
	// +optional
	RestoredClusterID EtcdID `json:"restoredClusterID,omitempty"`
	// continuedBy says which data descends from the archive, according to the records of earlier tasks.
	// +optional
	ContinuedBy *RestoreDescendants `json:"continuedBy,omitempty"`
	// givenUpAt is when a restore has left out the archive with the user's consent. The field is absent if no restore has done so.
	// +optional
	GivenUpAt *metav1.Time `json:"givenUpAt,omitempty"`
	// pending is true if the task has yet to read the archive.
	// +optional
	Pending *bool `json:"pending,omitempty"`
	// data describes the archived data. If the state is Unknown, the revision is a lower bound from the time of archiving.
	// +required
	Data RestoreData `json:"data,omitzero"`
}

// RestoreDescendants identifies the data that descends from an archive, directly or through later archives.
type RestoreDescendants struct {
	// archivedAt is when the archive was made. Data whose cluster has started empty since then does not descend from the archive.
	// +optional
	ArchivedAt *metav1.Time `json:"archivedAt,omitempty"`
	// volumes lists the PersistentVolumes on which the cluster has continued.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=253
	Volumes []string `json:"volumes,omitempty"`
	// memberIDs lists the IDs with which members have rejoined that cluster.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	MemberIDs []EtcdID `json:"memberIDs,omitempty"`
	// clusterIDs lists the IDs that restores have given to that cluster.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	ClusterIDs []EtcdID `json:"clusterIDs,omitempty"`
	// restores lists the latest of those restores. A backup has no cluster ID, and is recognized by its revision and its time.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	Restores []EarlierRestore `json:"restores,omitempty"`
}

// EarlierRestore is a restore that has continued an archive, or has given the archive up.
type EarlierRestore struct {
	// revision is the first revision of the restored cluster.
	// +required
	// +kubebuilder:validation:Minimum=1
	Revision int64 `json:"revision,omitempty"`
	// startedAt is when the restore began.
	// +required
	StartedAt metav1.Time `json:"startedAt,omitempty,omitzero"`
}

// RestoreOldCluster describes the cluster whose data a task restores into a new cluster.
type RestoreOldCluster struct {
	// reason says why the restore is not only a copy.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason,omitempty"`
	// claims lists the PVCs of the old cluster. The task does not read these PVCs.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=253
	Claims []string `json:"claims,omitempty"`
}
