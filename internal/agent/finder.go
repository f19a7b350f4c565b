package agent

import (
	"context"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/go-logr/logr"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// finder queries the other members of the cluster.
type finder struct {
	tls     etcd.TLSSource
	session *etcd.Session
	// voters are the URLs of the members that have last confirmed the membership.
	voters atomic.Pointer[[]string]
	log    logr.Logger
	// freeSpace has the free bytes that the other members have published, by member ID.
	freeSpace atomic.Pointer[map[string]int64]
	// logged is the last reason that was logged.
	logged string
}

// ownPort matches the local port in errors of connections, which differs each time.
var ownPort = regexp.MustCompile(`:\d+->`)

// answer is the response of one member.
type answer struct {
	url     string
	status  *etcd.Status
	header  etcd.Header
	members []etcd.Member
	err     error
}

// find queries all addresses in parallel for their status and for a member list that a quorum confirms.
func (f *finder) find(ctx context.Context, addresses map[string][]string) *cluster {
	var (
		names []string
		mu    sync.Mutex
		all   []answer
		calls sync.WaitGroup
	)
	for name, urls := range addresses {
		names = append(names, name)
		for _, u := range urls {
			calls.Go(func() {
				a := f.query(ctx, u)
				mu.Lock()
				defer mu.Unlock()
				all = append(all, a)
			})
		}
	}
	calls.Wait()
	slices.Sort(names)
	slices.SortFunc(all, func(a, b answer) int { return strings.Compare(a.url, b.url) })
	c := clusterOf(names, all)
	if c.confirmed {
		f.voters.Store(new(slices.Clone(c.via)))
	}
	f.report(c, all)
	return c
}

// report logs why no membership was confirmed, once for each reason.
func (f *finder) report(c *cluster, all []answer) {
	var reasons []string
	for _, a := range all {
		if a.err != nil && !etcd.IsPermissionDenied(a.err) {
			reasons = append(reasons, a.err.Error())
		}
	}
	why := strings.Join(append(reasons, c.whyUnconfirmed), "; ")
	same := ownPort.ReplaceAllString(why, "->")
	if same == f.logged {
		return
	}
	f.logged = same
	if !c.confirmed {
		f.log.Info("No quorum has confirmed the membership", "why", why)
	}
}

// clusterOf derives the state of the cluster from the members' responses.
func clusterOf(asked []string, all []answer) *cluster {
	c := &cluster{asked: asked}
	var leader etcd.ID
	denied := false
	var login *etcd.LoginError
	ids := map[string]bool{}
	for _, a := range all {
		if a.status != nil {
			ids[a.status.ClusterID.String()] = true
			leader = a.status.Leader
		}
		denied = denied || etcd.IsPermissionDenied(a.err)
		if e, ok := errors.AsType[*etcd.LoginError](a.err); ok {
			login = e
		}
		if a.err != nil || a.members == nil {
			continue
		}
		c.confirmed, c.clusterID, c.members = true, a.header.ClusterID, a.members
		c.dbSize = max(c.dbSize, a.status.DBSize)
		if a.status.IsLeader() {
			c.via = append([]string{a.url}, c.via...)
		} else {
			c.via = append(c.via, a.url)
		}
	}
	switch {
	case len(ids) > 1: // The cluster is split, so no member list can be trusted.
		return &cluster{asked: asked, whyUnconfirmed: "the other members belong to different clusters: " + strings.Join(slices.Sorted(maps.Keys(ids)), ", ")}
	case c.confirmed:
		c.addLeader(leader)
	case len(asked) == 0:
		c.whyUnconfirmed = "no other member is known"
	case login != nil:
		c.whyUnconfirmed = "the agent is " + login.Error()
	case denied:
		c.whyUnconfirmed = "etcd does not allow the agent's user to read the member list: give the user the role root"
	default:
		c.whyUnconfirmed = "none of " + strings.Join(asked, ", ") + " has a leader"
	}
	return c
}

// addLeader prepends the leader's URLs if they are known only from the member list.
func (c *cluster) addLeader(leader etcd.ID) {
	for _, m := range c.members {
		if m.ID == leader && len(m.ClientURLs) > 0 && !overlap(m.ClientURLs, c.via) {
			c.via = append(slices.Clone(m.ClientURLs), c.via...)
		}
	}
}

func (f *finder) client(u string) (*etcd.Client, error) {
	return etcd.New(f.config(u))
}

// config says how to reach another member.
func (f *finder) config(u string) etcd.Config {
	return etcd.Config{Endpoint: u, TLS: f.tls, Session: f.session, Others: f.lastVoters}
}

// lastVoters returns the members through which a learner can log in.
func (f *finder) lastVoters(context.Context) []etcd.Config {
	var configs []etcd.Config
	if urls := f.voters.Load(); urls != nil {
		for _, u := range *urls {
			configs = append(configs, etcd.Config{Endpoint: u, TLS: f.tls})
		}
	}
	return configs
}

func (f *finder) query(ctx context.Context, u string) answer {
	a := answer{url: u}
	client, err := f.client(u)
	if err != nil {
		a.err = err
		return a
	}
	defer client.Close()
	if a.status, a.err = client.Status(ctx); a.err != nil || a.status.Learner {
		return a
	}
	a.header, a.members, a.err = client.MemberList(ctx, etcd.Linearizable)
	return a
}
