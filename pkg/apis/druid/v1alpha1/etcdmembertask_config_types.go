package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TaskConfig is the operation. Exactly one field must be set.
//
// +kubebuilder:validation:MinProperties=1
// +kubebuilder:validation:MaxProperties=1
type TaskConfig struct {
	// rollPods replaces the pods that do not have the StatefulSet's newest revision. Pods are replaced one at a time, and the leader is
	// last.
	// +optional
	RollPods *RollPods `json:"rollPods,omitempty"`
	// rollVolumes changes the members' volumes. Members are changed one at a time, and the leader is last.
	// +optional
	RollVolumes *RollVolumes `json:"rollVolumes,omitempty"`
	// archive preserves the members' current data. Mode RetainVolume retains the volumes of stopped members. Mode VolumeSnapshot takes
	// snapshots of the volumes. A task with any other mode is Rejected.
	// +optional
	Archive *Archive `json:"archive,omitempty"`
	// restore restores a cluster that has permanently lost quorum. The source can be a member's data, an archive, a backup or a snapshot
	// file.
	// +optional
	Restore *Restore `json:"restore,omitempty"`
	// defragment defragments the members' databases. Members are defragmented one at a time, and the leader is last.
	// +optional
	Defragment *Defragment `json:"defragment,omitempty"`
	// moveLeader moves leadership to another voter.
	// +optional
	MoveLeader *MoveLeader `json:"moveLeader,omitempty"`
	// snapshot requests a backup from the cluster's backup sidecar. This operation is not supported yet, so the task is Rejected.
	// +optional
	Snapshot *TakeSnapshot `json:"snapshot,omitempty"`
	// upgrade changes the etcd image to another patch release or to the next minor version. Members are upgraded one at a time, and the
	// leader is last.
	// +optional
	Upgrade *Upgrade `json:"upgrade,omitempty"`
	// replace gives a new volume to a member that is corrupt, has lost its volume, or is on a dead node. The other members must have
	// quorum. The task must name exactly one member.
	// +optional
	Replace *Replace `json:"replace,omitempty"`
}

// RollPods configures a roll of pods.
type RollPods struct {
	// soak is how long each replaced member must be a healthy voter before the task continues. The value must be between 0s and 24h.
	// By default, the task chooses up to 30s for each member.
	// +optional
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('0s') && duration(self) <= duration('24h')",message="soak must be between 0s and 24h"
	Soak *metav1.Duration `json:"soak,omitempty"`
}

// RollVolumes configures a roll of volumes. Volumes are expanded in place if only the size grows and the storage class
// allows expansion. Otherwise they are replaced.
//
// +kubebuilder:validation:XValidation:rule="has(self.storageClassName) || has(self.size) || has(self.volumeAttributesClassName) || (has(self.renew) && self.renew) || has(self.toNode) || has(self.toZone)",message="at least one of storageClassName, size, volumeAttributesClassName, renew, toNode or toZone must be given: there is nothing to change"
// +kubebuilder:validation:XValidation:rule="!(has(self.toNode) && has(self.toZone))",message="only one of toNode and toZone may be set"
// +kubebuilder:validation:XValidation:rule="!(has(self.toNode) || has(self.toZone)) || !(has(self.maxDowntime) || (has(self.method) && self.method == 'Copy') || (has(self.keepTemplate) && !self.keepTemplate))",message="toNode and toZone cannot be combined with method Copy, maxDowntime or keepTemplate false"
type RollVolumes struct {
	// storageClassName is the StorageClass of the new volumes. Defaults to the class of the existing PVCs.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	StorageClassName string `json:"storageClassName,omitempty"`
	// size is the size of the new volumes. Defaults to the size of the existing PVCs.
	// +optional
	Size *resource.Quantity `json:"size,omitempty"`
	// volumeAttributesClassName is the VolumeAttributesClass of the new volumes. Defaults to the class of the existing PVCs.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	VolumeAttributesClassName string `json:"volumeAttributesClassName,omitempty"`
	// renew replaces the volumes even if the claim template does not change, for example because the parameters of the
	// storage class have changed.
	// +optional
	Renew *bool `json:"renew,omitempty"`
	// toNode moves the member to this node, unless the member runs there already. The task must name exactly one member, which rejoins
	// the cluster with an empty volume. The new volume must be local to the node. No template changes.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ToNode string `json:"toNode,omitempty"`
	// toZone is like toNode, for a value of the nodes' label topology.kubernetes.io/zone. The new volume must be local or zonal.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	ToZone string `json:"toZone,omitempty"`
	// method is how a member's data gets onto the new volume. With Copy, the old volume is copied. With Rejoin, the member rejoins the
	// cluster with an empty volume. By default, volumes are expanded in place if possible. Otherwise the task uses Copy, unless a copy
	// might not work and the members can rejoin.
	// +optional
	Method RollMethod `json:"method,omitempty"`
	// keepTemplate changes only the PVCs, and leaves the workload's volume claim templates unchanged. Defaults to true if the templates
	// cannot be changed, or if an earlier task has kept the templates.
	// +optional
	KeepTemplate *bool `json:"keepTemplate,omitempty"`
	// maxDowntime limits the predicted downtime of a member whose volume is copied. If the prediction for a member is longer, the task ends
	// before stopping that member. The limit applies only to method Copy, and must be between 1s and 24h. By default there is no limit.
	// +optional
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('1s') && duration(self) <= duration('24h')",message="maxDowntime must be between 1s and 24h"
	MaxDowntime *metav1.Duration `json:"maxDowntime,omitempty"`
	// archive configures how the old data is kept. Default: mode RetainVolume, which keeps the old volumes.
	// +optional
	Archive *Archive `json:"archive,omitempty"`
	// soak is how long each replaced member must be a healthy voter before the task continues. The value must be between 0s and 24h.
	// By default, the task chooses up to 30s for each member.
	// +optional
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('0s') && duration(self) <= duration('24h')",message="soak must be between 0s and 24h"
	Soak *metav1.Duration `json:"soak,omitempty"`
}

// RollMethod is how a member gets its data onto a new volume: Copy or Rejoin.
// +kubebuilder:validation:Enum=Copy;Rejoin
type RollMethod string

const (
	// RollByCopy copies the old volume. The member keeps its ID.
	RollByCopy RollMethod = "Copy"
	// RollByRejoin starts the member on an empty volume with a new ID. The member gets the data from the leader.
	RollByRejoin RollMethod = "Rejoin"
)

// ArchiveMode is how data is kept: RetainVolume, KeepAside, VolumeSnapshot or Store.
// +kubebuilder:validation:Enum=RetainVolume;KeepAside;VolumeSnapshot;Store
type ArchiveMode string

const (
	// ArchiveRetainVolume sets the volume's reclaim policy to Retain, and verifies the change.
	ArchiveRetainVolume ArchiveMode = "RetainVolume"
	// ArchiveKeepAside requests that the data directory is renamed on the same volume. No task supports this mode.
	ArchiveKeepAside ArchiveMode = "KeepAside"
	// ArchiveVolumeSnapshot takes a CSI VolumeSnapshot of the PVC.
	ArchiveVolumeSnapshot ArchiveMode = "VolumeSnapshot"
	// ArchiveStore requests that the data is copied to a store that an administrator has defined. No task supports this mode.
	ArchiveStore ArchiveMode = "Store"
)

// Archive configures how data is kept.
//
// +kubebuilder:validation:XValidation:rule="has(self.storeName) == (self.mode == 'Store')",message="storeName must be set if, and only if, mode is Store"
// +kubebuilder:validation:XValidation:rule="!has(self.volumeSnapshotClassName) || self.mode == 'VolumeSnapshot'",message="volumeSnapshotClassName may be set only if mode is VolumeSnapshot"
type Archive struct {
	// mode is how the data is kept. RetainVolume keeps the old volume. VolumeSnapshot takes a CSI snapshot of the PVC. KeepAside (rename
	// the data directory on the same volume) and Store (copy the data to storeName) are not supported.
	// +required
	Mode ArchiveMode `json:"mode,omitempty"`
	// storeName is the name of a store that an administrator has defined, never a URL. Required for mode Store, and not
	// allowed otherwise.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	StoreName string `json:"storeName,omitempty"`
	// volumeSnapshotClassName is the class of the VolumeSnapshots, for mode VolumeSnapshot. Default: the default class of the
	// Kubernetes cluster.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	VolumeSnapshotClassName string `json:"volumeSnapshotClassName,omitempty"`
}

// RestoreSource is the source of a restore: Survivor, Archive, Backup, File or Claim.
// +kubebuilder:validation:Enum=Survivor;Archive;Backup;File;Claim
type RestoreSource string

const (
	// RestoreFromSurvivor restores the data of the most advanced remaining member.
	RestoreFromSurvivor RestoreSource = "Survivor"
	// RestoreFromArchive restores an archive that an earlier task has kept.
	RestoreFromArchive RestoreSource = "Archive"
	// RestoreFromBackup restores a backup from the cluster's backup store.
	RestoreFromBackup RestoreSource = "Backup"
	// RestoreFromFile restores a snapshot file that the client sends.
	RestoreFromFile RestoreSource = "File"
	// RestoreFromClaim restores a snapshot file that is on a PVC.
	RestoreFromClaim RestoreSource = "Claim"
)

// Restore configures the restore of a cluster that has lost its quorum permanently.
//
// +kubebuilder:validation:XValidation:rule="has(self.archiveName) == (self.source == 'Archive')",message="archiveName must be set if, and only if, source is Archive"
// +kubebuilder:validation:XValidation:rule="!has(self.member) || self.source == 'Survivor'",message="member may be set only if source is Survivor"
// +kubebuilder:validation:XValidation:rule="!has(self.compareBackup) || (self.source == 'Survivor' && !has(self.member))",message="compareBackup may be set only if source is Survivor, without a member"
// +kubebuilder:validation:XValidation:rule="!has(self.verifyOnly) || self.source in ['Backup', 'File', 'Claim']",message="verifyOnly may be set only if source is Backup, File or Claim"
// +kubebuilder:validation:XValidation:rule="!(has(self.rehearse) || has(self.scheduledClaim)) || (has(self.verifyOnly) && self.verifyOnly)",message="rehearse and scheduledClaim may be set only if verifyOnly is true"
// +kubebuilder:validation:XValidation:rule="has(self.claimName) == (self.source == 'Claim')",message="claimName must be set if, and only if, source is Claim"
// +kubebuilder:validation:XValidation:rule="!has(self.path) || self.source == 'Claim'",message="path may be set only if source is Claim"
// +kubebuilder:validation:XValidation:rule="!has(self.before) || self.source == 'Claim'",message="before may be set only if source is Claim"
// +kubebuilder:validation:XValidation:rule="!has(self.backupOf) || self.source == 'Backup'",message="backupOf may be set only if source is Backup"
// +kubebuilder:validation:XValidation:rule="!has(self.oldCluster) || (has(self.newCluster) && self.newCluster)",message="oldCluster may be set only if newCluster is true"
type Restore struct {
	// source is Survivor (the most advanced remaining member), Archive (an archive of an earlier task), Backup (the latest backup in
	// the store of etcd-druid's sidecar), File (a snapshot file, which the client sends to a pod that the task creates) or Claim (a snapshot
	// file on a PersistentVolumeClaim).
	// +required
	Source RestoreSource `json:"source,omitempty"`
	// compareBackup restores the latest backup in the store instead of a member's data, if the backup is newer than the data of every
	// member.
	// +optional
	CompareBackup *bool `json:"compareBackup,omitempty"`
	// backupOf names another Etcd resource in the task's namespace, whose latest backup is restored. The backup sidecar of that Etcd reads
	// the store, and that Etcd is not changed. The task's cluster must be a StatefulSet that has never had data.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	BackupOf string `json:"backupOf,omitempty"`
	// verifyOnly ends the task after the backup has been restored to a temporary volume and checked. The cluster is not changed, and can
	// keep serving. The task gives way to any other task. A file or a snapshot on a PVC is always rehearsed.
	// +optional
	VerifyOnly *bool `json:"verifyOnly,omitempty"`
	// rehearse lets a task with verifyOnly also build a member's data from etcd-druid's backup, and start etcd on that data.
	// +optional
	Rehearse *bool `json:"rehearse,omitempty"`
	// scheduledClaim declares that the cluster's snapshot CronJob saves to claimName, which the controller checks. A task with verifyOnly then
	// does not require the verb anyClaim.
	// +optional
	ScheduledClaim *bool `json:"scheduledClaim,omitempty"`
	// allowDataLoss permits a restore although a member or an archive has data that the source may lack.
	// +optional
	AllowDataLoss *bool `json:"allowDataLoss,omitempty"`
	// newCluster declares that the task fills a new cluster with another cluster's data, as 'restore --into' does. If the members have never
	// had data, archives of an earlier cluster with the same name then need no allowDataLoss.
	// +optional
	NewCluster *bool `json:"newCluster,omitempty"`
	// oldCluster names the cluster in the task's namespace that the new cluster's data comes from. Unless the old cluster serves, and has
	// not started empty beside older data, the source is compared with the old cluster's PVCs and archives. The old cluster need not exist.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	OldCluster string `json:"oldCluster,omitempty"`
	// readOlderArchives lets the task read archives that are older than the task's namespace, and may belong to an earlier tenant. Setting
	// the field requires the verb anyClaim on etcdmembertasks. Without the field, such archives count as unread.
	// +optional
	ReadOlderArchives *bool `json:"readOlderArchives,omitempty"`
	// claimName is the PersistentVolumeClaim with the snapshot file, in the namespace of the task.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ClaimName string `json:"claimName,omitempty"`
	// path is the path of the snapshot file on the PVC. The path can also be a directory with snapshots from 'kubectl etcdmember snapshot
	// --to pvc/NAME'. For a directory, the cluster's newest snapshot is used. DIRECTORY/CLUSTER selects the newest snapshot of the named
	// cluster in the directory. Defaults to the root directory of the PVC.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Path string `json:"path,omitempty"`
	// before restricts the choice to the snapshots whose file names have an earlier time. The path must be a directory.
	// +optional
	Before *metav1.Time `json:"before,omitempty"`
	// archiveName is the name of an archived PersistentVolume, as listed in another task's status. The field is required for source
	// Archive, and is not allowed otherwise.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ArchiveName string `json:"archiveName,omitempty"`
	// member is the member whose data is restored, for source Survivor. Defaults to the member with the newest data.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Member string `json:"member,omitempty"`
	// image is a container image that contains etcd and etcdutl in the cluster's minor version. Defaults to the image of the pods' etcd
	// container.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Image string `json:"image,omitempty"`
	// fenced lists the members whose etcd is stopped and can't start again. A user confirms this for each member by name.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=15
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=63
	Fenced []string `json:"fenced,omitempty"`
	// archive configures how the data of every old member is kept before the restore.
	// +required
	Archive Archive `json:"archive,omitzero"`
}

// Defragment configures a defragmentation.
type Defragment struct {
	// minimumFreePercent is the percentage of a database that must be free for the member to be defragmented. A database with less than 4
	// MiB free is skipped, because etcd never fills pages completely. If disarm is set, a database that is too close to the quota is also
	// defragmented, provided that this frees enough space.
	// +optional
	// +kubebuilder:default=10
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	MinimumFreePercent *int32 `json:"minimumFreePercent,omitempty"`
	// compactAfter makes the task compact the cluster before defragmenting. The task takes the revision at its start, waits until that
	// revision has this age, and compacts up to that revision. Clients that still read an older revision then get an error. If the field is
	// absent, the task does not compact.
	// +optional
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('0s') && duration(self) <= duration('24h')",message="compactAfter must be between 0s and 24h"
	CompactAfter *metav1.Duration `json:"compactAfter,omitempty"`
	// disarm makes the task disarm the NOSPACE alarm at the end, and verify that the cluster accepts writes.
	// +optional
	Disarm *bool `json:"disarm,omitempty"`
}

// MoveLeader configures a change of leader.
type MoveLeader struct {
	// to is the name of the new leader. Default: the most caught-up other voter.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	To string `json:"to,omitempty"`
}

// SnapshotType is the type of a backup: Full or Delta.
// +kubebuilder:validation:Enum=Full;Delta
type SnapshotType string

const (
	SnapshotFull  SnapshotType = "Full"
	SnapshotDelta SnapshotType = "Delta"
)

// TakeSnapshot configures a backup.
type TakeSnapshot struct {
	// type is Full or Delta.
	// +required
	Type SnapshotType `json:"type,omitempty"`
}

// Upgrade configures an upgrade of etcd. Image and flags are changed together, so that each member restarts once.
type Upgrade struct {
	// image is the new image of the container that runs etcd.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Image string `json:"image,omitempty"`
	// sameRepository requires image to be from the same repository as the current image. Otherwise the task is Rejected. Users who lack the
	// verb anyImage on etcdmembertasks must set this field.
	// +optional
	SameRepository *bool `json:"sameRepository,omitempty"`
	// version is the version of etcd in the image, for example 3.6.12. Default: the version in the image's tag.
	// +optional
	// +kubebuilder:validation:Pattern=`^3\.[0-9]{1,3}\.[0-9]{1,3}$`
	// +kubebuilder:validation:MinLength=5
	// +kubebuilder:validation:MaxLength=16
	Version string `json:"version,omitempty"`
	// setFlags lists etcd flags to set or replace, as NAME=VALUE without leading dashes.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:Pattern=`^[a-z][a-z0-9-]*=`
	// +kubebuilder:validation:items:MaxLength=1024
	SetFlags []string `json:"setFlags,omitempty"`
	// removeFlags lists the names of etcd flags to remove, without leading dashes. The corresponding environment variables are removed too.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:Pattern=`^[a-z][a-z0-9-]*$`
	// +kubebuilder:validation:items:MaxLength=128
	RemoveFlags []string `json:"removeFlags,omitempty"`
	// soak is how long each replaced member must be a healthy voter before the task continues. The value must be between 0s and 24h.
	// By default, the task chooses up to 30s for each member.
	// +optional
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('0s') && duration(self) <= duration('24h')",message="soak must be between 0s and 24h"
	Soak *metav1.Duration `json:"soak,omitempty"`
}

// Replace configures the replacement of one member that does not work.
//
// +kubebuilder:validation:XValidation:rule="!has(self.automatic) || !(has(self.fenced) || has(self.allowDataLoss))",message="an automatic replacement cannot set fenced or allowDataLoss"
// +kubebuilder:validation:XValidation:rule="!(has(self.toNode) && has(self.toZone))",message="only one of toNode and toZone may be set"
type Replace struct {
	// automatic is set if the controller has created the task on a standing order. Such a task compares the other voters' data first, and
	// never makes another task give way. Until its point of no return, the task is Rejected if the member serves, the member's PVC differs,
	// or another voter is unhealthy.
	// +optional
	Automatic *AutomaticReplacement `json:"automatic,omitempty"`
	// toNode is the node on which the member gets its new volume. The volume must be local to that node. By default, the scheduler chooses.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ToNode string `json:"toNode,omitempty"`
	// toZone is like toNode, for a value of the nodes' label topology.kubernetes.io/zone. The new volume must be local or zonal.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	ToZone string `json:"toZone,omitempty"`
	// fenced is the user's confirmation that the member's etcd is stopped and cannot start again, although the member's node is
	// unreachable.
	// +optional
	Fenced *bool `json:"fenced,omitempty"`
	// allowDataLoss permits replacing a member that may have data which the other members lack. Such a member belongs to another cluster,
	// differs from a majority that started empty, or was down while another member started empty. Its old volume is retained.
	// +optional
	AllowDataLoss *bool `json:"allowDataLoss,omitempty"`
	// soak is how long the member must be a healthy voter before the task ends. The value must be between 0s and 24h.
	// By default, the task chooses up to 30s.
	// +optional
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('0s') && duration(self) <= duration('24h')",message="soak must be between 0s and 24h"
	Soak *metav1.Duration `json:"soak,omitempty"`
}
