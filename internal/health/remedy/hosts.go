package remedy

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/manual"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Members on hosts, such as the members of a control plane, are repaired by hand with the steps of package manual. This file describes the
// cluster to that package.

// Hosts describes the machines of members that run outside a workload.
type Hosts struct {
	*facts.Facts
}

// DescribeHost converts a member to the input of package manual.
func (hs *Hosts) DescribeHost(m model.Member) manual.Member {
	p, l := m.PodState.Value, m.Live.Value
	h := manual.Member{Host: p.Host, Node: cmp.Or(p.Node, m.Node.Value.Name), ID: m.ID.Value, Address: m.Address}
	h.Name = cmp.Or(h.Name, m.ListedAs)
	// A successful read is proof. Otherwise the pod's readiness decides, and a member without a known pod only has to be able to respond.
	h.Serves = l.Serves || (hs.CanRespond(m) && (p.Etcd.Ready || !m.PodState.Known()))
	if hs.Cluster.Unmanaged == model.StaticPods {
		h.Pod = m.Pod
	}
	// A member that does not serve can have an outdated member list.
	list := l.List
	if !l.Serves {
		list = hs.MemberList()
	}
	i := slices.IndexFunc(list, func(e model.Listed) bool { return e.ID == h.ID || strings.Join(e.PeerURLs, ",") == h.PeerURLs })
	if i >= 0 {
		h.Name, h.ID = cmp.Or(h.Name, list[i].Name), list[i].ID
		if !slices.Contains(list[i].PeerURLs, "http://localhost:2380") { // That URL is the default of a restore, and not the member's own.
			h.PeerURLs = strings.Join(list[i].PeerURLs, ",")
		}
	}
	// Without known peer URLs, the member may be in the list without having been recognized.
	h.Removed = i < 0 && list != nil && h.PeerURLs != ""
	if hs.Cluster.Unmanaged == model.ByEndpoints {
		h.ClientURLs = cmp.Or(l.Endpoint, h.ClientURLs)
		if i >= 0 && (h.ClientURLs == "" || l.Endpoint == distribution.LocalEndpoint) { // The user may take the steps on another machine.
			h.ClientURLs = strings.Join(list[i].ClientURLs, ",")
		}
	}
	return h
}

// DescribeHosts converts the cluster to the input of package manual, including members that only the member list shows.
func (hs *Hosts) DescribeHosts() manual.Cluster {
	c := manual.Cluster{Distribution: hs.Distribution(), Namespace: hs.Cluster.Key.Namespace, Endpoints: hs.joinEndpoints(), Route: hs.Route}
	if via := hs.Connection; via.Endpoints != "" {
		c.Flags, c.EtcdctlFlags = via.Flags, manual.TLSFlags(via.CA, via.Cert, via.Key)
		if via.User != "" {
			c.EtcdctlFlags += " --user " + advice.Quote(via.User)
		}
	}
	for _, m := range hs.Cluster.Members {
		h := hs.DescribeHost(m)
		c.Members = append(c.Members, h)
		// The plugin finds a distribution's certificates at their usual paths. Only other paths need flags.
		if found := c.Distribution != nil && h.CA == c.Distribution.CA; !found && c.Flags == "" {
			c.Flags = manual.TLSFlags(h.CA, h.Cert, h.Key)
		}
	}
	usesTLS := slices.ContainsFunc(c.Members, func(m manual.Member) bool { return strings.HasPrefix(m.ClientURLs, "https:") })
	// If the paths are unknown, the commands get placeholders for the user to fill in.
	if usesTLS && hs.Connection.Endpoints == "" && c.Distribution == nil {
		c.Flags = cmp.Or(c.Flags, manual.TLSFlags("CA_FILE", "CERT_FILE", "KEY_FILE"))
		c.EtcdctlFlags = c.Flags
	}
	for _, e := range hs.MemberList() {
		if !slices.ContainsFunc(c.Members, func(m manual.Member) bool { return m.ID == e.ID }) {
			c.Members = append(c.Members, manual.Member{ID: e.ID, Name: e.Name, PeerURLs: strings.Join(e.PeerURLs, ",")})
		}
	}
	return c
}

// joinEndpoints returns the client URLs that the user or the files name, quoted for a shell. It returns an empty string if there are none,
// or if the usual URL on a node works.
func (hs *Hosts) joinEndpoints() string {
	var urls []string
	for _, m := range hs.Cluster.Members {
		at := m.PodState.Value.Host.ClientURLs
		if hs.Cluster.Unmanaged == model.ByEndpoints {
			at = cmp.Or(m.Live.Value.Endpoint, at)
		}
		if at, _, _ = strings.Cut(at, ","); at != "" && !slices.Contains(urls, at) {
			urls = append(urls, at)
		}
	}
	needed := func(at string) bool {
		return hs.Cluster.Unmanaged == model.ByEndpoints || !strings.HasPrefix(at, "https://") || !strings.HasSuffix(at, ":2379")
	}
	if hs.Connection.Endpoints != "" || !slices.ContainsFunc(urls, needed) {
		return hs.Connection.Endpoints
	}
	return advice.Quote(strings.Join(urls, ","))
}
