package model

import "time"

// Source is where a fact comes from.
type Source string

const (
	// SourceAgent is EtcdMember.status, published by the member's agent.
	SourceAgent Source = "Agent"
	// SourceObserver is EtcdMember.status, published by the controller for a member without an agent.
	SourceObserver Source = "Observer"
	// SourceEtcdMember is EtcdMember.status without a known publisher.
	SourceEtcdMember Source = "EtcdMember"
	// SourceHeartbeat is the Lease that a member's agent renews.
	SourceHeartbeat Source = "Heartbeat"
	// SourceWorkload is the workload: a StatefulSet, or druid's Etcd.
	SourceWorkload Source = "Workload"
	// SourceMemberLease is the Lease that druid's backup sidecar renews for its member.
	SourceMemberLease Source = "MemberLease"
	// SourceSnapshotLease is a Lease in which druid's backup sidecar reports its last snapshots.
	SourceSnapshotLease Source = "SnapshotLease"
	// SourceEtcdStatus is Etcd.status, which druid derives from Leases and pods. It can be a minute old.
	SourceEtcdStatus Source = "EtcdStatus"
	// SourcePod is the pod, as last reported by the kubelet.
	SourcePod Source = "Pod"
	// SourceClaim is the PersistentVolumeClaim of the member's data, with its volume.
	SourceClaim Source = "Claim"
	// SourceMemberList is the member list that another member reports.
	SourceMemberList Source = "MemberList"
	// SourceNode is the node, as last reported by the kubelet or the node controller.
	SourceNode Source = "Node"
	// SourceLog is a saved etcd log that comes without Kubernetes objects.
	SourceLog Source = "Log"
	// SourceLive is a response that the member itself has just sent.
	SourceLive Source = "Live"
)

// Fact is an observed value. The zero Fact is unknown.
type Fact[T any] struct {
	// Value is the observed value, and is meaningful only if Source is set.
	Value T
	// Source is where the value was observed.
	Source Source
	// Time is when the value was observed, or zero if unknown.
	Time time.Time
}

// Known returns a Fact for a value that was observed.
func Known[T any](v T, s Source, at time.Time) Fact[T] { return Fact[T]{Value: v, Source: s, Time: at} }

// Known reports whether the value was observed.
func (f Fact[T]) Known() bool { return f.Source != "" }

// Get returns the value, and whether it is known.
func (f Fact[T]) Get() (T, bool) { return f.Value, f.Known() }

// Or returns the value, or def if it is unknown.
func (f Fact[T]) Or(def T) T {
	if f.Known() {
		return f.Value
	}
	return def
}
