package source

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Members of an Etcd that have no pod here, and URLs that do not name one (druid's api/core/v1alpha1/etcd.go).

// external gives the externally managed members their addresses.
func (c *cluster) external(addresses []string) {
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

// advertised are the URLs of members beside those of their pods: since 0.39, and as 0.38 had them.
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
	bad(r, "spec.etcd.additionalAdvertisedURLs", e.URLs)
	bad(r, "spec.etcd.additionalAdvertisePeerURLs", e.PeerURLs)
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

// sourceCluster adds the members of the cluster that the Etcd has joined. The status has those of the time of joining for
// ever: once they are gone from the spec, they are members only until druid has removed them.
func (c *cluster) sourceCluster(r *reader, o *etcdObject) {
	spec, status := o.Spec.Value.Etcd.Value.Source, o.Status.Value.Source
	bad(r, "spec.etcd.bootstrapWithExistingCluster", spec)
	bad(r, "status.bootstrapWithExistingCluster", status)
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
