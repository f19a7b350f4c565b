package etcdproc

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"

	"go.etcd.io/etcd/client/pkg/v3/types"
	"go.etcd.io/etcd/server/v3/etcdserver/api/membership"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Command is etcd's command line without the flags that control how the member enters the cluster. The agent sets those flags.
type Command struct {
	// Binary is the path of etcd. args are etcd's flags, except for the flags that the agent sets.
	Binary string
	args   []string

	// Name, DataDir and WALDir are the values of those flags. WALDir may be empty.
	Name, DataDir, WALDir string
	// token is --initial-cluster-token.
	token string
	// listenClients, AdvertiseClients and AdvertisePeers are the member's URLs.
	listenClients, AdvertiseClients, AdvertisePeers []string
	// ListenPeers is the value of --listen-peer-urls. It may be empty.
	ListenPeers string
	// InitialCluster is the value of --initial-cluster. It provides the peer URLs that cannot be derived from the members' names.
	InitialCluster map[string][]string
	// MemberURLs is the value of the agent's --member-urls. It provides the client URLs that cannot be derived.
	MemberURLs map[string][]string
}

// Parse reads etcd's command line and environment.
func Parse(line []string, env func(string) string) (*Command, error) {
	if len(line) == 0 {
		return nil, errors.New("no command line for etcd. Add the command line after --, for example: etcdmember-agent run -- /usr/local/bin/etcd --name=$(POD_NAME) …")
	}
	f, rest, err := readFlags(line[1:], env)
	if err != nil {
		return nil, err
	}
	c := &Command{
		Binary: line[0], args: rest,
		Name: f.required("name"), DataDir: f.required("data-dir"), WALDir: f.get("wal-dir"),
		token:            f.get("initial-cluster-token"),
		listenClients:    f.urls("listen-client-urls"),
		AdvertiseClients: f.urls("advertise-client-urls"),
		AdvertisePeers:   f.urls("initial-advertise-peer-urls"),
		ListenPeers:      f.get("listen-peer-urls"),
	}
	if given := f.get("initial-cluster"); given != "" {
		if c.InitialCluster, err = ParseMemberURLs(given); err != nil {
			f.fail("etcd's --initial-cluster=%s: %w", given, err)
		}
	}
	slices.SortFunc(f.problems, func(a, b error) int { return strings.Compare(a.Error(), b.Error()) })
	return c, errors.Join(f.problems...)
}

// Paths is where the member's data is.
func (c *Command) Paths() datadir.Paths { return datadir.Paths{Data: c.DataDir, WAL: c.WALDir} }

// Dirs are the directories that hold the member's data.
func (c *Command) Dirs() []string {
	if c.WALDir == "" {
		return []string{c.DataDir}
	}
	return []string{c.DataDir, c.WALDir}
}

// Endpoint returns the local client URL at which the agent reaches this member.
func (c *Command) Endpoint() (string, error) {
	for _, listen := range c.listenClients {
		u, err := url.Parse(listen)
		if err != nil {
			return "", err
		}
		switch ip := net.ParseIP(u.Hostname()); {
		case ip == nil && u.Hostname() != "localhost":
			continue
		case ip != nil && ip.IsUnspecified() && ip.To4() != nil:
			u.Host = net.JoinHostPort("127.0.0.1", u.Port())
		case ip != nil && ip.IsUnspecified():
			u.Host = net.JoinHostPort("::1", u.Port())
		}
		return u.String(), nil
	}
	return "", fmt.Errorf("can't derive this member's client URL from etcd's --listen-client-urls=%s: set --endpoint", strings.Join(c.listenClients, ","))
}

// PeerURLs returns the peer URLs of the member in pod other. They come from etcd's --initial-cluster, or otherwise from this member's URLs
// with the pod name replaced. It returns nil if the URLs cannot be derived.
func (c *Command) PeerURLs(own, other string) []string {
	if u := c.InitialCluster[other]; u != nil {
		return u
	}
	return renamed(c.AdvertisePeers, own, other)
}

// ClientURLs is like PeerURLs, but uses the agent's --member-urls or this member's client URLs.
func (c *Command) ClientURLs(own, other string) []string {
	if u := c.MemberURLs[other]; u != nil {
		return u
	}
	return renamed(c.AdvertiseClients, own, other)
}

// ClientURLOf derives a member's client URL from its peer URL: the same host, with this member's client port and scheme.
func (c *Command) ClientURLOf(peer string) (string, error) {
	ownClient := c.AdvertiseClients[0]
	p, err := url.Parse(peer)
	if err != nil {
		return "", fmt.Errorf("peer URL %q: %w", peer, err)
	}
	client, err := url.Parse(ownClient)
	if err != nil {
		return "", fmt.Errorf("client URL %q: %w", ownClient, err)
	}
	if client.Port() == "" {
		return "", fmt.Errorf("client URL %q has no port", ownClient)
	}
	return (&url.URL{Scheme: client.Scheme, Host: net.JoinHostPort(p.Hostname(), client.Port())}).String(), nil
}

// renamed replaces the pod name own with other in the first label of each URL's host. It returns nil if any host does not start with own.
func renamed(urls []string, own, other string) []string {
	var all []string
	for _, text := range urls {
		u, err := url.Parse(text)
		if err != nil {
			return nil
		}
		first, rest, _ := strings.Cut(u.Host, ".")
		if first != own || rest == "" {
			return nil
		}
		u.Host = other + "." + rest
		all = append(all, u.String())
	}
	return all
}

// tokenFor returns the --initial-cluster-token for a bootstrap with the permit. etcd derives all IDs from the token and the peer URLs. With
// an unchanged token, a later cluster of the same name would have the old cluster's IDs, and would accept the old data and members.
func (c *Command) tokenFor(permit v1alpha1.UID) string {
	token := cmp.Or(c.token, "etcd-cluster") // etcd's default.
	return token + "-" + string(permit)
}

// InitialID returns the ID that etcd computes for this initial member from the peer URLs and the token.
func (c *Command) InitialID(permit v1alpha1.UID) (etcd.ID, error) {
	urls, err := types.NewURLs(c.AdvertisePeers)
	if err != nil {
		return 0, fmt.Errorf("etcd's --initial-advertise-peer-urls=%s: %w", strings.Join(c.AdvertisePeers, ","), err)
	}
	return etcd.ID(membership.NewMember(c.Name, urls, c.tokenFor(permit), nil).ID), nil
}

// Entry is how a member enters its cluster.
type Entry struct {
	// Bootstrap selects --initial-cluster-state=new, with all initial members. Otherwise the state is "existing".
	Bootstrap bool
	// Permit is the bootstrap permit.
	Permit v1alpha1.UID
	// Cluster has the peer URLs of all members, including this one.
	Cluster map[string][]string
}

// Line is the complete command line of etcd.
func (c *Command) Line(e Entry) []string {
	var initial []string
	for name, urls := range e.Cluster {
		for _, u := range urls {
			initial = append(initial, name+"="+u)
		}
	}
	slices.Sort(initial)
	state := "existing"
	if e.Bootstrap {
		state = "new"
	}
	line := append([]string{c.Binary}, c.args...)
	if e.Bootstrap { // Only a bootstrap uses the token.
		line = append(line, "--initial-cluster-token="+c.tokenFor(e.Permit))
	}
	return append(line, "--initial-cluster="+strings.Join(initial, ","), "--initial-cluster-state="+state)
}
