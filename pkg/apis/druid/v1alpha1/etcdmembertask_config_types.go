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
	// rollPods replaces the pods that don't have the newest revision, one at a time, leader last.
	// +optional
	RollPods *RollPods `json:"rollPods,omitempty"`
	// rollVolumes changes the members' volumes, one at a time, leader last.
	// +optional
	RollVolumes *RollVolumes `json:"rollVolumes,omitempty"`
	// archive keeps the members' data as it is now: the volumes of stopped members (mode RetainVolume), or snapshots of the volumes (mode
	// VolumeSnapshot). Other modes are not supported yet: the task is Rejected.
	// +optional
	Archive *Archive `json:"archive,omitempty"`
	// restore restores a cluster that has lost its quorum permanently, from the newest data of its members.
	// +optional
	Restore *Restore `json:"restore,omitempty"`
	// defragment defragments the members' databases, one at a time, leader last.
	// +optional
	Defragment *Defragment `json:"defragment,omitempty"`
	// moveLeader moves leadership to another voter.
	// +optional
	MoveLeader *MoveLeader `json:"moveLeader,omitempty"`
	// snapshot takes a backup with the cluster's backup sidecar. Not supported yet: the task is Rejected.
	// +optional
	Snapshot *TakeSnapshot `json:"snapshot,omitempty"`
	// upgrade changes the image of etcd, one member at a time, leader last: to another patch release, or to the next minor
	// version.
	// +optional
	Upgrade *Upgrade `json:"upgrade,omitempty"`
	// replace gives a new volume to one member that is corrupt, has lost its volume, or is on a dead node, while the others hold the
	// quorum. The task has exactly one member.
	// +optional
	Replace *Replace `json:"replace,omitempty"`
}

// RollPods configures a roll of pods.
type RollPods struct {
	// soak is how long a replaced member must be a healthy voter before the next one is disrupted. 0s to 24h.
	// +optional
	// +kubebuilder:default="30s"
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('0s') && duration(self) <= duration('24h')",message="soak must be between 0s and 24h"
	Soak *metav1.Duration `json:"soak,omitempty"`
}

// RollVolumes configures a roll of volumes. Volumes are expanded in place if only the size grows and the storage class
// allows expansion. Otherwise they are replaced.
//
// +kubebuilder:validation:XValidation:rule="has(self.storageClassName) || has(self.size) || has(self.volumeAttributesClassName) || (has(self.renew) && self.renew)",message="at least one of storageClassName, size, volumeAttributesClassName or renew must be given: there is nothing to change"
type RollVolumes struct {
	// storageClassName is the storage class of the new volumes. Default: the class of the existing claims.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	StorageClassName string `json:"storageClassName,omitempty"`
	// size is the size of the new volumes. Default: the size of the existing claims.
	// +optional
	Size *resource.Quantity `json:"size,omitempty"`
	// volumeAttributesClassName is the volume attributes class of the new volumes. Default: the class of the existing
	// claims.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	VolumeAttributesClassName string `json:"volumeAttributesClassName,omitempty"`
	// renew replaces the volumes even if the claim template does not change, for example because the parameters of the
	// storage class have changed.
	// +optional
	Renew *bool `json:"renew,omitempty"`
	// method is how a member gets its data onto a new volume: Copy from its old volume, or Rejoin the cluster with an empty one.
	// Default: volumes grow in place if they can; otherwise Rejoin where that is possible, and else Copy.
	// +optional
	Method RollMethod `json:"method,omitempty"`
	// keepTemplate changes only the claims, and leaves the workload's claim templates as they are. Default: true if the templates can't be
	// changed, or if an earlier task has kept them.
	// +optional
	KeepTemplate *bool `json:"keepTemplate,omitempty"`
	// maxDowntime is the longest time that a member may be expected to be down while its volume is copied. The task ends before it stops a
	// member whose predicted downtime is longer. It applies only to method Copy. 1s to 24h. Default: no limit.
	// +optional
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('1s') && duration(self) <= duration('24h')",message="maxDowntime must be between 1s and 24h"
	MaxDowntime *metav1.Duration `json:"maxDowntime,omitempty"`
	// archive configures how the old data is kept. Default: mode RetainVolume, which keeps the old volumes.
	// +optional
	Archive *Archive `json:"archive,omitempty"`
	// soak is how long a replaced member must be a healthy voter before the next one is disrupted. 0s to 24h.
	// +optional
	// +kubebuilder:default="30s"
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('0s') && duration(self) <= duration('24h')",message="soak must be between 0s and 24h"
	Soak *metav1.Duration `json:"soak,omitempty"`
}

// RollMethod is how a member gets its data onto a new volume: Copy or Rejoin.
// +kubebuilder:validation:Enum=Copy;Rejoin
type RollMethod string

const (
	// RollByCopy: the old volume is copied, and the member keeps its ID.
	RollByCopy RollMethod = "Copy"
	// RollByRejoin: the member starts on an empty volume with a new ID, and gets its data from the leader.
	RollByRejoin RollMethod = "Rejoin"
)

// ArchiveMode is how data is kept: RetainVolume, KeepAside, VolumeSnapshot or Store.
// +kubebuilder:validation:Enum=RetainVolume;KeepAside;VolumeSnapshot;Store
type ArchiveMode string

const (
	// ArchiveRetainVolume sets the volume's reclaim policy to Retain and verifies it.
	ArchiveRetainVolume ArchiveMode = "RetainVolume"
	// ArchiveKeepAside renames the data directory on the same volume.
	ArchiveKeepAside ArchiveMode = "KeepAside"
	// ArchiveVolumeSnapshot takes a CSI VolumeSnapshot of the claim.
	ArchiveVolumeSnapshot ArchiveMode = "VolumeSnapshot"
	// ArchiveStore copies the data to a store that an administrator has defined.
	ArchiveStore ArchiveMode = "Store"
)

// Archive configures how data is kept.
//
// +kubebuilder:validation:XValidation:rule="has(self.storeName) == (self.mode == 'Store')",message="storeName must be set if, and only if, mode is Store"
// +kubebuilder:validation:XValidation:rule="!has(self.volumeSnapshotClassName) || self.mode == 'VolumeSnapshot'",message="volumeSnapshotClassName may be set only if mode is VolumeSnapshot"
type Archive struct {
	// mode is RetainVolume (keep the old volume), KeepAside (rename the data directory on the same volume), VolumeSnapshot
	// (take a CSI snapshot of the claim) or Store (copy the data to storeName).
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
	// RestoreFromSurvivor: the data of the most advanced remaining member.
	RestoreFromSurvivor RestoreSource = "Survivor"
	// RestoreFromArchive: an archive of an earlier task.
	RestoreFromArchive RestoreSource = "Archive"
	// RestoreFromBackup: a backup in the cluster's store.
	RestoreFromBackup RestoreSource = "Backup"
	// RestoreFromFile: a snapshot file that the client sends.
	RestoreFromFile RestoreSource = "File"
	// RestoreFromClaim: a snapshot file on a claim.
	RestoreFromClaim RestoreSource = "Claim"
)

// Restore configures the restore of a cluster that has lost its quorum permanently.
//
// +kubebuilder:validation:XValidation:rule="has(self.archiveName) == (self.source == 'Archive')",message="archiveName must be set if, and only if, source is Archive"
// +kubebuilder:validation:XValidation:rule="!has(self.member) || self.source == 'Survivor'",message="member may be set only if source is Survivor"
// +kubebuilder:validation:XValidation:rule="!has(self.compareBackup) || (self.source == 'Survivor' && !has(self.member))",message="compareBackup may be set only if source is Survivor, without a member"
// +kubebuilder:validation:XValidation:rule="!has(self.verifyOnly) || self.source == 'Backup'",message="verifyOnly may be set only if source is Backup"
// +kubebuilder:validation:XValidation:rule="has(self.claimName) == (self.source == 'Claim')",message="claimName must be set if, and only if, source is Claim"
// +kubebuilder:validation:XValidation:rule="!has(self.path) || self.source == 'Claim'",message="path may be set only if source is Claim"
// +kubebuilder:validation:XValidation:rule="!has(self.backupOf) || self.source == 'Backup'",message="backupOf may be set only if source is Backup"
type Restore struct {
	// source is Survivor (the most advanced remaining member), Archive (an archive of an earlier task), Backup (the latest backup in
	// the store of etcd-druid's sidecar), File (a snapshot file, which the client sends to a pod that the task creates) or Claim (a snapshot
	// file on a PersistentVolumeClaim).
	// +required
	Source RestoreSource `json:"source,omitempty"`
	// compareBackup has the latest backup in the store restored instead, if it is newer than the data of every member.
	// +optional
	CompareBackup *bool `json:"compareBackup,omitempty"`
	// backupOf is another Etcd in the namespace of the task, whose latest backup is restored. Its sidecar reads the store, and it is not
	// changed. The task's cluster must be a StatefulSet that has never had data.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	BackupOf string `json:"backupOf,omitempty"`
	// verifyOnly ends the task when the backup was restored to a temporary volume and checked. The cluster may serve, and is not changed.
	// +optional
	VerifyOnly *bool `json:"verifyOnly,omitempty"`
	// allowDataLoss permits a restore although a member has data that may be newer than the source.
	// +optional
	AllowDataLoss *bool `json:"allowDataLoss,omitempty"`
	// claimName is the PersistentVolumeClaim with the snapshot file, in the namespace of the task.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ClaimName string `json:"claimName,omitempty"`
	// path is the snapshot file on the claim, or a directory with those that 'kubectl etcdmember snapshot --to pvc/NAME' has saved: then
	// the cluster's newest is restored. DIRECTORY/CLUSTER is the newest snapshot of that cluster in the directory. Default: the
	// claim's root directory.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Path string `json:"path,omitempty"`
	// archiveName is the name of an archive in another task's status, which is a PersistentVolume. Required for source Archive, and not allowed otherwise.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ArchiveName string `json:"archiveName,omitempty"`
	// member is the member whose data is restored, for source Survivor. Default: the one with the newest data.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Member string `json:"member,omitempty"`
	// image has the programs etcd and etcdutl of the cluster's minor version. Default: the image of the pods' etcd container.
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
	// minimumFreePercent is the part of a database, in percent, that must be free for the member to be defragmented. A
	// database with less than 4 MiB free is skipped, because etcd never fills its pages completely. With disarm, a database
	// that is too close to its quota is defragmented if that gives it enough room.
	// +optional
	// +kubebuilder:default=10
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	MinimumFreePercent *int32 `json:"minimumFreePercent,omitempty"`
	// compactAfter has the task compact the cluster first: to the revision of the task's start, once that is so old. Clients that
	// still read an older revision then get an error. If it is absent, the task does not compact.
	// +optional
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('0s') && duration(self) <= duration('24h')",message="compactAfter must be between 0s and 24h"
	CompactAfter *metav1.Duration `json:"compactAfter,omitempty"`
	// disarm has the task disarm the alarm NOSPACE at the end, and prove that the cluster accepts writes.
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
	// sameRepository has the task rejected unless image is of the same repository as the present one. A user without the verb anyImage on
	// etcdmembertasks must set it.
	// +optional
	SameRepository *bool `json:"sameRepository,omitempty"`
	// version is the version of etcd in the image, for example 3.6.12. Default: the version in the image's tag.
	// +optional
	// +kubebuilder:validation:Pattern=`^3\.[0-9]{1,3}\.[0-9]{1,3}$`
	// +kubebuilder:validation:MinLength=5
	// +kubebuilder:validation:MaxLength=16
	Version string `json:"version,omitempty"`
	// setFlags are flags of etcd to set or replace, as NAME=VALUE without dashes.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:Pattern=`^[a-z][a-z0-9-]*=`
	// +kubebuilder:validation:items:MaxLength=1024
	SetFlags []string `json:"setFlags,omitempty"`
	// removeFlags are names of flags of etcd to remove, without dashes, together with their environment variables.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:Pattern=`^[a-z][a-z0-9-]*$`
	// +kubebuilder:validation:items:MaxLength=128
	RemoveFlags []string `json:"removeFlags,omitempty"`
	// soak is how long a replaced member must be a healthy voter before the next one is disrupted. 0s to 24h.
	// +optional
	// +kubebuilder:default="30s"
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('0s') && duration(self) <= duration('24h')",message="soak must be between 0s and 24h"
	Soak *metav1.Duration `json:"soak,omitempty"`
}

// Replace configures the replacement of one member that does not work.
type Replace struct {
	// fenced says that the member's etcd is stopped and can't start again, although its node can't be reached. A user confirms this.
	// +optional
	Fenced *bool `json:"fenced,omitempty"`
	// allowDataLoss permits replacing a member that may have data which the other members lack. Such a member belongs to another cluster,
	// or differs from a majority that started empty. Its old volume is retained.
	// +optional
	AllowDataLoss *bool `json:"allowDataLoss,omitempty"`
	// soak is how long the member must be a healthy voter before the task ends. 0s to 24h.
	// +optional
	// +kubebuilder:default="30s"
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('0s') && duration(self) <= duration('24h')",message="soak must be between 0s and 24h"
	Soak *metav1.Duration `json:"soak,omitempty"`
}
