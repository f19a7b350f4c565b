package source

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file handles the members of an Etcd that have no pod in this Kubernetes cluster, and URLs that do not refer to a pod. See
// etcd-druid's api/core/v1alpha1/etcd.go.

// externalMembers is the format of etcd-druid 0.40 and later.
type externalMembers struct {
	Addresses []string `json:"addresses"`
}

// external gives the externally managed members their addresses. An Etcd has them in one of two fields.
func (c *cluster) external(r *reader, o *etcdObject) {
	current, deprecated := o.Spec.Value.Etcd.Value.External, o.Spec.Value.External
	reportMalformed(r, "spec.etcd.externallyManagedMembers", current)
	reportMalformed(r, "spec.externallyManagedMemberAddresses", deprecated)
	addresses := slices.Concat(current.Value.Addresses, deprecated.Value)
	c.External = addresses
	for i, name := range access.ExternalNames(c.Key.Name, addresses, func(name string) bool { return c.byPod[name] != nil }) {
		c.member(name).Address = addresses[i]
	}
	if len(addresses) > 0 {
		for _, m := range c.members {
			m.Pod = ""
		}
	}
}

// advertised holds the URLs that members advertise in addition to their pods' URLs. URLs is the format of etcd-druid 0.39 and later, and
// PeerURLs is the format of 0.38.
type advertised struct {
	URLs lax[struct {
		Client lax[struct {
			Members lax[[]lax[memberURLs]] `json:"members"`
		}] `json:"clientURLs"`
		Peer lax[struct {
			Members lax[[]lax[memberURLs]] `json:"members"`
		}] `json:"peerURLs"`
	}] `json:"additionalAdvertisedURLs"`
	PeerURLs lax[[]lax[memberURLs]] `json:"additionalAdvertisePeerURLs"`
}

type memberURLs struct {
	Name       lax[string]   `json:"name"`
	MemberName lax[string]   `json:"memberName"`
	URLs       lax[[]string] `json:"urls"`
}

func (c *cluster) advertised(r *reader, o *etcdObject) {
	e := o.Spec.Value.Etcd.Value
	reportMalformed(r, "spec.etcd.additionalAdvertisedURLs", e.URLs)
	reportMalformed(r, "spec.etcd.additionalAdvertisePeerURLs", e.PeerURLs)
	urls := map[string][]string{}
	for _, l := range slices.Concat(e.URLs.Value.Client.Value.Members.Value, e.URLs.Value.Peer.Value.Members.Value, e.PeerURLs.Value) {
		name := l.Value.Name.Value + l.Value.MemberName.Value // each version has one of the two
		urls[name] = append(urls[name], l.Value.URLs.Value...)
	}
	for _, m := range c.members {
		m.URLs = urls[m.Name]
	}
}

// sourceCluster is the cluster that an Etcd has joined.
type sourceCluster struct {
	Members lax[[]lax[struct {
		Name     lax[string]   `json:"name"`
		PeerURLs lax[[]string] `json:"peerUrls"`
	}]] `json:"members"`
}

// sourceCluster adds the members of the cluster that the Etcd has joined. The status permanently lists the members from the time of
// joining. A member that is no longer in the spec therefore counts only until etcd-druid has removed the member.
func (c *cluster) sourceCluster(r *reader, o *etcdObject) {
	spec, status := o.Spec.Value.Etcd.Value.Source, o.Status.Value.Source
	reportMalformed(r, "spec.etcd.bootstrapWithExistingCluster", spec)
	reportMalformed(r, "status.bootstrapWithExistingCluster", status)
	members := spec.Value.Members.Value
	e := c.Etcd.Value
	if scaling, scales := e.Scaling(); e.Generation > e.ObservedGeneration || (scales && scaling.Reason == model.BootstrapMembersRemoval) {
		members = slices.Concat(members, status.Value.Members.Value)
	}
	for _, l := range members {
		name := l.Value.Name.Value
		if name == "" || slices.ContainsFunc(c.members, func(m *model.Member) bool { return m.Name == name }) {
			continue
		}
		c.members = append(c.members, &model.Member{Name: name, SourceCluster: true, NoPod: true, URLs: l.Value.PeerURLs.Value})
	}
}
