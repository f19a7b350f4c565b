package model

import (
	"strings"
	"time"
)

// Etcd holds the facts from etcd-druid's Etcd resource.
type Etcd struct {
	// UID is the Etcd's UID.
	UID string
	// Generation is the generation of the spec. ObservedGeneration is the last generation that etcd-druid has reconciled.
	Generation, ObservedGeneration int64
	// Suspended is true if etcd-druid does not reconcile the spec. ProtectionDisabled is true if etcd-druid's webhook lets other clients
	// change the managed objects. The fields reflect the annotations druid.gardener.cloud/suspend-etcd-spec-reconcile and
	// druid.gardener.cloud/disable-etcd-component-protection.
	Suspended, ProtectionDisabled bool
	// SkipsSnapshot is true if etcd-druid does not take a full snapshot before restarting the members for a change
	// (druid.gardener.cloud/skip-spec-update-snapshot).
	SkipsSnapshot bool
	// SuspendedBy is the UID of the EtcdMemberTask that suspended reconciliation, or empty if no task did.
	SuspendedBy string
	// ReconcileAsked is true if a reconciliation was requested and has not started yet.
	ReconcileAsked bool
	// Deleting is the deletion timestamp, or zero if the Etcd is not being deleted.
	Deleting time.Time
	// Created is when the Etcd was created. StatusUpdated is the time of the last status update. etcd-druid updates the status every few
	// seconds.
	Created, StatusUpdated time.Time
	// LastOperation is druid's last operation.
	LastOperation Operation
	// LastErrors are druid's last errors.
	LastErrors []Error
	// Conditions are written by etcd-druid. They can be a minute old, so they are only displayed and never used for a verdict.
	Conditions []Condition
	// StatusMembers is the length of status.members. etcd-druid recreates a missing StatefulSet with this number of replicas.
	StatusMembers int
	// StorageClass and StorageCapacity are the settings for the members' volumes. StorageCapacity is in bytes, and is 0 if unset.
	StorageClass    string
	StorageCapacity int64
	// Quota is spec.etcd.quota in bytes. It is 0 if the Etcd leaves the default.
	Quota int64 `json:",omitempty"`
	// DefragSchedule is the cron schedule on which the sidecar defragments, or empty if the Etcd has no schedule.
	DefragSchedule string
}

// Condition returns the condition of a type.
func (e Etcd) Condition(typ string) (Condition, bool) {
	for _, c := range e.Conditions {
		if c.Type == typ {
			return c, true
		}
	}
	return Condition{}, false
}

// Scaling returns the ScaleOperationComplete condition, and reports whether the condition is False. Since version 0.39, etcd-druid sets the
// condition to False while adding or removing members. The reason identifies the operation.
func (e Etcd) Scaling() (Condition, bool) {
	c, ok := e.Condition("ScaleOperationComplete")
	return c, ok && c.Status == "False"
}

// Reasons of Scaling.
const (
	// ScalingIn means that members beyond spec.replicas are being removed one at a time, followed by their pods and PVCs.
	ScalingIn = "ScalingIn"
	// ScalingOut means that new members are joining.
	ScalingOut = "ScalingOut"
	// BootstrapMembersRemoval means that the members of the source cluster, which this cluster has joined, are being removed.
	BootstrapMembersRemoval = "BootstrapMembersRemoval"
)

// Operation is an operation of druid on a cluster.
type Operation struct {
	// Type is Create, Reconcile or Delete; State is Processing, Succeeded, Error or Requeue.
	Type, State, Description string
	Time                     time.Time
}

// Error is one of druid's errors.
type Error struct {
	Code, Description string
	Time              time.Time
}

// ClaimTemplatesRefused reports whether the API server refused to change the StatefulSet's volume claim templates. Before Kubernetes 1.37,
// the error does not identify the immutable field that differs.
func (e Error) ClaimTemplatesRefused() bool {
	return strings.Contains(e.Description, "is invalid: spec.volumeClaimTemplates: Invalid value") ||
		strings.Contains(e.Description, "updates to statefulset spec")
}

// EtcdStatusMember is an entry in Etcd.status.members.
type EtcdStatusMember struct {
	// ID is lower-case hexadecimal. Role is Leader, Member or empty. Status is Ready, NotReady or Unknown.
	ID, Role, Status, Reason string
	// Since is when Status last changed. A change of role or ID does not affect Since.
	Since time.Time
}

// Task is an EtcdOpsTask.
type Task struct {
	Name string
	// Type is the name of the field that is set in spec.config, for example onDemandSnapshot. State is Pending, InProgress or empty.
	Type, State string
	Created     time.Time
}

// Backups are the backups of a cluster.
type Backups struct {
	// Full and Delta are the last snapshots.
	Full, Delta Snapshot
	// FullSchedule is the cron schedule of full snapshots. FullInterval is the time between full snapshots, or 0 if unknown.
	FullSchedule string
	FullInterval time.Duration
	// DeltaPeriod is the time between delta snapshots. The value is 0 if delta snapshots are disabled or the period is unknown.
	DeltaPeriod time.Duration
}

// Snapshot is one snapshot.
type Snapshot struct {
	// Time is when the snapshot was taken, or zero if unknown. For delta snapshots, Time is when the sidecar last checked whether a
	// snapshot was due, because the sidecar renews the Lease even if nothing was written.
	Time time.Time
	// Revision is the last revision in the snapshot.
	Revision int64
	// Unreadable says why the Lease with the snapshot's time can't be used.
	Unreadable string
}

// Claim is a PersistentVolumeClaim with the facts of its volume.
type Claim struct {
	Name, UID string
	// Phase is Pending, Bound or Lost.
	Phase string
	// Volume is the name of the PersistentVolume. Handle is the CSI volume handle, if the PersistentVolume was read.
	Volume, Handle string
	StorageClass   string
	// AttributesClass is the requested VolumeAttributesClass. CurrentAttributesClass is the class that the volume has.
	AttributesClass, CurrentAttributesClass string
	// Resizing is true if the PVC is being expanded. NeedsPod is true if the expansion continues only when the pod restarts. ResizeFailed
	// explains why the expansion failed.
	Resizing, NeedsPod bool
	ResizeFailed       string
	// NeedsPodSince is when NeedsPod became true, or zero if unknown.
	NeedsPodSince time.Time
	// Requested and Capacity are in bytes, or 0 if unknown.
	Requested, Capacity int64
	// ReclaimPolicy is the volume's reclaim policy, Retain or Delete. The field is empty if the volume was not read.
	ReclaimPolicy string
	// SingleMount is true if the access mode or the driver prevents a second pod from mounting the volume.
	SingleMount bool
	// Driver is the storage driver of the volume, according to the PersistentVolume or else the PVC. The field is empty if neither names one.
	Driver string `json:",omitempty"`
	// Provisioner is the provisioner that created the volume. The field is empty if the volume has no provisioner or was not read.
	Provisioner string
	Created     time.Time
	// Deleting is the deletion timestamp, or zero if the PVC is not being deleted. A PVC that is in use remains until the pod is gone.
	Deleting time.Time
	// Finalizer is a finalizer that keeps the PVC after the pod is gone, for example while a snapshot is being taken. The field is empty if
	// there is no such finalizer.
	Finalizer string
	// Node is the only node that can use the volume. Zone is the zone or other topology domain to which the volume is restricted. Each is
	// empty if no such restriction is known. NoNode is true if no node meets the restriction.
	Node, Zone string
	NoNode     bool
	// Prefilled is true if the PVC has a data source, or if a backup tool has restored the PVC.
	Prefilled bool `json:",omitempty"`
	// Recreated is true if an Event shows that the StatefulSet has created an earlier PVC of the same name.
	Recreated bool `json:",omitempty"`
	// ProvisionedEmpty is true if an empty volume is known to have been created for this PVC.
	ProvisionedEmpty bool `json:",omitempty"`
	// ProvisionedEarly says that an empty volume was created for this PVC before a pod had a node, as a StorageClass with volumeBindingMode Immediate does.
	ProvisionedEarly bool `json:",omitempty"`
	// RestoredBy is the EtcdMemberTask that restored the data on the volume, or empty if no task did.
	RestoredBy string
	// FilledBy is the EtcdMemberTask that put the cluster's data on the volume, or empty if none is known. DataSince is when the first PVC
	// with that data was created, or zero if unknown. It is also set for a volume that was bound again by hand.
	FilledBy  string
	DataSince time.Time
	// Trouble is the last warning event about the PVC.
	Trouble Event
}
