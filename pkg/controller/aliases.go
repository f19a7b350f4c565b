package controller

import (
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/pkg/controller/internal/core"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
)

// MembersReconciler keeps one EtcdMember, with its heartbeat Lease, for each replica of every Etcd, and of every StatefulSet with the label
// v1alpha1.LabelCluster. When a StatefulSet was scaled in, the reconciler first removes the members from etcd's membership, if that is safe.
type MembersReconciler = core.MembersReconciler

// ObserverReconciler publishes the status of members that have no agent.
type ObserverReconciler = core.ObserverReconciler

// PublisherReconciler sets a member's condition Ready to Unknown when the member's agent is lost.
type PublisherReconciler = core.PublisherReconciler

// Heartbeats knows when the publisher of each member last renewed its heartbeat. The reconcilers of a manager share one Heartbeats.
// A reconciler whose field Heartbeats is nil gets that one.
type Heartbeats = core.Heartbeats

// MemberQuerier queries the members of etcd clusters. NewMemberQuerier makes one.
type MemberQuerier = core.MemberQuerier

// MemberClient is a client for one member, together with the network route to the member.
type MemberClient = core.MemberClient

// NewMemberQuerier returns a MemberQuerier that reaches members by their pods' DNS names, from within the cluster. dial opens the connections.
// If dial is nil, TCP is used.
func NewMemberQuerier(cfg *rest.Config, dial etcd.Dialer) (MemberQuerier, error) {
	return core.NewMemberQuerier(cfg, dial)
}

// Asker queries the members of etcd clusters.
//
// Deprecated: use MemberQuerier.
type Asker = MemberQuerier

// NewAsker returns a MemberQuerier.
//
// Deprecated: use NewMemberQuerier.
func NewAsker(cfg *rest.Config, dial etcd.Dialer) (Asker, error) { return NewMemberQuerier(cfg, dial) }
