package core

import (
	"cmp"
	"slices"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// clusterToQuery returns what a MemberQuerier needs to know of a cluster: how to reach the members, and their last known IDs. leases are the
// member Leases of etcd-druid. All other facts come from the members' responses.
//
// internal/inspect/source returns the same facts and many more, but links the readers of dumps and databases.
func clusterToQuery(spec *ClusterSpec, members []v1alpha1.EtcdMember, leases []*coordinationv1.Lease) *model.Cluster {
	c := &model.Cluster{Key: spec.Key}
	for i := range members {
		c.Members = append(c.Members, memberToQuery(spec, &members[i]))
	}
	if spec.Etcd == nil {
		c.Access = access.OfStatefulSet(spec.Set)
		return c
	}
	c.Access = access.OfEtcd(access.EtcdOf(spec.Etcd))
	for _, lease := range leases {
		if m := c.Member(lease.Name); m != nil && etcdOfLease(lease) == spec.Key.Name {
			addLeaseIDs(m, lease)
		}
	}
	c.External = adopt.ExternalAddresses(spec.Etcd)
	if len(c.External) > 0 {
		addAddresses(c)
	}
	return c
}

// memberToQuery returns a member with the IDs from its published status.
func memberToQuery(spec *ClusterSpec, o *v1alpha1.EtcdMember) model.Member {
	m := model.Member{Name: o.Name, Pod: cmp.Or(o.Spec.PodName, strings.TrimPrefix(o.Name, spec.Prefix+"-"))}
	source, at := model.SourceEtcdMember, time.Time{}
	switch PublishedBy(o) {
	case v1alpha1.PublisherAgent:
		source = model.SourceAgent
	case v1alpha1.PublisherObserver:
		source = model.SourceObserver
	default:
	}
	if o.Status.PublishedAt != nil {
		at = o.Status.PublishedAt.Time
	}
	m.ID, m.ClusterID = idFact(string(o.Status.ID), source, at), idFact(string(o.Status.ClusterID), source, at)
	return m
}

// etcdOfLease returns the name of the Etcd that a member Lease belongs to.
func etcdOfLease(lease *coordinationv1.Lease) string {
	if owner := metav1.GetControllerOfNoCopy(lease); owner != nil && owner.Kind == EtcdKind.Kind {
		return owner.Name
	}
	return lease.Labels[v1alpha1.LabelPartOf]
}

// addLeaseIDs adds the IDs that the backup sidecar has written into a member's Lease, if the Lease has valid ones.
func addLeaseIDs(m *model.Member, lease *coordinationv1.Lease) {
	h, err := etcd.ParseLeaseHolder(ptr.Deref(lease.Spec.HolderIdentity, ""))
	if err != nil {
		return
	}
	renewed := ptr.Deref(lease.Spec.RenewTime, metav1.MicroTime{}).Time
	m.ID = model.Merge(m.ID, idFact(h.ID, model.SourceMemberLease, renewed))
	m.ClusterID = model.Merge(m.ClusterID, idFact(h.ClusterID, model.SourceMemberLease, renewed))
}

// addAddresses gives externally managed members their addresses in place of pods.
func addAddresses(c *model.Cluster) {
	names := access.ExternalNames(c.Key.Name, c.External, func(name string) bool {
		return slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.Pod == name })
	})
	for i := range c.Members {
		m := &c.Members[i]
		if j := slices.Index(names, m.Pod); j >= 0 {
			m.Address = c.External[j]
		}
		m.Pod = ""
	}
}

// idFact returns an unknown fact if id is empty.
func idFact(id string, source model.Source, at time.Time) model.Fact[string] {
	if id == "" {
		return model.Fact[string]{}
	}
	return model.Known(id, source, at)
}
