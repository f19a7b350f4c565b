package model

import (
	"strings"
	"time"
)

// Etcd has the facts of druid's Etcd about itself and its cluster.
type Etcd struct {
	// UID is the Etcd's UID.
	UID string
	// Generation is that of the spec. ObservedGeneration is the last one that druid has reconciled.
	Generation, ObservedGeneration int64
	// Suspended says that druid does not reconcile the spec. ProtectionDisabled says that druid's webhook lets others
	// change what druid manages. Annotations druid.gardener.cloud/suspend-etcd-spec-reconcile and
	// disable-etcd-component-protection set them.
	Suspended, ProtectionDisabled bool
	// SkipsSnapshot says that druid takes no full snapshot before it restarts the members for a change
	// (druid.gardener.cloud/skip-spec-update-snapshot).
	SkipsSnapshot bool
	// SuspendedBy is the UID of the EtcdMemberTask that has set them. Empty: no task has.
	SuspendedBy string
	// ReconcileAsked says that a reconciliation was requested, and druid has not begun it.
	ReconcileAsked bool
	// Deleting is the deletion timestamp. Zero: it is not being deleted.
	Deleting time.Time
	// Created is when it was created. StatusUpdated is when druid last updated the status, which it does every few seconds.
	Created, StatusUpdated time.Time
	// LastOperation is druid's last operation.
	LastOperation Operation
	// LastErrors are druid's last errors.
	LastErrors []Error
	// Conditions are druid's. They can be a minute old, so they are only shown and never used for a verdict.
	Conditions []Condition
	// StatusMembers is the length of status.members. druid recreates a missing StatefulSet with as many replicas.
	StatusMembers int
	// StorageClass and StorageCapacity (in bytes; 0: unset) are specified for the members' volumes.
	StorageClass    string
	StorageCapacity int64
	// Quota is spec.etcd.quota in bytes. It is 0 if the Etcd leaves the default.
	Quota int64 `json:",omitempty"`
	// DefragSchedule is the cron schedule by which the sidecar defragments. Empty: the Etcd has none.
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

// Scaling returns condition ScaleOperationComplete, and whether it is False: druid (since 0.39) adds or removes members,
// and its Reason says which.
func (e Etcd) Scaling() (Condition, bool) {
	c, ok := e.Condition("ScaleOperationComplete")
	return c, ok && c.Status == "False"
}

// Reasons of Scaling.
const (
	// ScalingIn: members beyond spec.replicas are removed, one at a time, then their pods and claims.
	ScalingIn = "ScalingIn"
	// ScalingOut: new members join.
	ScalingOut = "ScalingOut"
	// BootstrapMembersRemoval: the members of the cluster that this one has joined are removed.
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

// ClaimTemplatesRefused reports whether the API server refused to change the claim templates of the StatefulSet. Before Kubernetes 1.37
// it did not say which of the immutable fields differs.
func (e Error) ClaimTemplatesRefused() bool {
	return strings.Contains(e.Description, "is invalid: spec.volumeClaimTemplates: Invalid value") ||
		strings.Contains(e.Description, "updates to statefulset spec")
}

// EtcdStatusMember is an entry in Etcd.status.members.
type EtcdStatusMember struct {
	// ID is lower-case hexadecimal. Role is Leader, Member or empty. Status is Ready, NotReady or Unknown.
	ID, Role, Status, Reason string
	// Since is when Status last changed. It does not change with role or ID.
	Since time.Time
}

// Task is an EtcdOpsTask.
type Task struct {
	Name string
	// Type is the field that its spec.config has, for example onDemandSnapshot. State is Pending, InProgress or
	// empty.
	Type, State string
	Created     time.Time
}

// Backups are the backups of a cluster.
type Backups struct {
	// Full and Delta are the last snapshots.
	Full, Delta Snapshot
	// FullSchedule is the cron schedule of full snapshots. FullInterval is the time between them. 0: unknown.
	FullSchedule string
	FullInterval time.Duration
	// DeltaPeriod is the time between delta snapshots. 0: none are taken, or it is unknown.
	DeltaPeriod time.Duration
}

// Snapshot is one snapshot.
type Snapshot struct {
	// Time is when it was taken. For delta snapshots it is the sidecar's last check whether one is due: it renews the
	// Lease even if nothing was written. Zero: unknown.
	Time time.Time
	// Revision is the last revision in it.
	Revision int64
	// Unreadable says why the Lease with the snapshot's time can't be used.
	Unreadable string
}

// Claim is a PersistentVolumeClaim with the facts of its volume.
type Claim struct {
	Name, UID string
	// Phase is Pending, Bound or Lost.
	Phase string
	// Volume is the name of the PersistentVolume. Handle is that of its CSI volume, if it was read.
	Volume, Handle string
	StorageClass   string
	// AttributesClass is the requested VolumeAttributesClass, CurrentAttributesClass the one that the volume has.
	AttributesClass, CurrentAttributesClass string
	// Resizing says that the claim is being expanded, NeedsPod that this continues only when its pod restarts, and
	// ResizeFailed why it has failed.
	Resizing, NeedsPod bool
	ResizeFailed       string
	// NeedsPodSince is since when NeedsPod is set. Zero: unknown.
	NeedsPodSince time.Time
	// Requested and Capacity are in bytes. 0: unknown.
	Requested, Capacity int64
	// ReclaimPolicy says what happens to the volume when the claim is deleted: Retain or Delete. Empty: the volume
	// was not read.
	ReclaimPolicy string
	// SingleMount says that its access mode or its driver lets no second pod mount it.
	SingleMount bool
	// Provisioner has created the volume. Empty: none has, or the volume was not read.
	Provisioner string
	Created     time.Time
	// Deleting is the deletion timestamp. Zero: it is not being deleted. A claim in use stays until its pod is gone.
	Deleting time.Time
	// Finalizer keeps the claim after its pod is gone, for example while a snapshot of it is taken. Empty: nothing does.
	Finalizer string
	// Node is the only node that the volume can be used on, and Zone the zone or other part of the cluster. Empty: it can be used elsewhere,
	// or that is unknown. NoNode says that no node is there.
	Node, Zone string
	NoNode     bool
	// ProvisionedEarly says that an empty volume was created for this PVC before a pod had a node, as a StorageClass with volumeBindingMode Immediate does.
	ProvisionedEarly bool `json:",omitempty"`
	// RestoredBy is the EtcdMemberTask that has restored the data on it. Empty: none has.
	RestoredBy string
	// FilledBy is the EtcdMemberTask that has put the cluster's data on its volume. Empty: none is known. DataSince is when the first claim with that data
	// was created. Zero: unknown.
	FilledBy  string
	DataSince time.Time
	// Trouble is the last warning about the claim.
	Trouble Event
}
