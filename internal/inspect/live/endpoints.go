package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Endpoints queries members at their client URLs, without Kubernetes.
type Endpoints struct {
	live    *Querier
	session *etcd.Session
}

// NewEndpoints returns an Endpoints that uses the options Timeout, TLS, User, Hash, Hasher, HasherFor, HashProgress, Details and Dialer.
func NewEndpoints(o Options) *Endpoints {
	o.Timeout = cmp.Or(max(o.Timeout, 0), etcd.DefaultTimeout)
	l := &Querier{o: o, slots: semaphore.NewWeighted(maxConcurrentQueries)}
	return &Endpoints{live: l, session: etcd.NewSession(l.user(&model.Cluster{}))}
}

// Cluster queries the members at the given URLs, and then the remaining members of the member list at their advertised URLs. Only the
// context's error is returned. Errors from members are recorded in their facts.
func (e *Endpoints) Cluster(ctx context.Context, urls []string) (model.Cluster, error) {
	c := model.Cluster{Key: model.Key{Name: "etcd"}, Unmanaged: model.ByEndpoints}
	given := make([]*query, len(urls))
	for i, u := range urls {
		_, host, _ := strings.Cut(u, "://")
		given[i] = &query{Member: &model.Member{Name: host}, live: model.Live{Endpoint: u}}
	}
	e.ask(ctx, given, urls)
	members, listed, strays := matchEndpoints(withoutProxies(&c, given))
	var again []*query
	if len(listed) > 0 { // otherwise every member has a given URL, and the advertised URLs may be unreachable
		again = atOwnURLs(members)
	}
	e.askListed(ctx, slices.Concat(listed, again), urls)
	for _, m := range again {
		preferOwnURL(members, m)
	}
	for _, m := range matchLastEndpoint(listed, strays) {
		c.Problems = append(c.Problems, model.Problem{Subject: m.live.Endpoint, Err: fmt.Errorf("no member advertises this URL, and no member responds there: %s", m.live.Err)})
	}
	members = append(members, listed...)
	if e.live.wantsHashes(ctx) {
		e.live.hashes(ctx, c.Key, members)
	}
	for _, m := range members {
		set(&m.Live, m.live, m.at)
		c.Members = append(c.Members, *m.Member)
	}
	for _, m := range slices.Concat(given, listed, again) {
		m.close()
	}
	model.SortMembers(c.Members)
	return c, ctx.Err()
}

// withoutProxies removes the endpoints that are etcd's gRPC proxy, unless all endpoints are proxies. A proxy forwards the status of an
// arbitrary member, and lists itself without an ID.
func withoutProxies(c *model.Cluster, given []*query) []*query {
	var members []*query
	for _, m := range given {
		if len(m.live.List) == 0 || slices.ContainsFunc(m.live.List, func(l model.Listed) bool { return l.ID != "0" || len(l.PeerURLs) > 0 }) {
			members = append(members, m)
			continue
		}
		*m.Member, m.status = model.Member{Name: m.Name}, nil
		m.live = model.Live{Endpoint: m.live.Endpoint, Proxy: true, Reached: true, Serves: m.live.Serves, ServeErr: m.live.ServeErr}
		c.Problems = append(c.Problems, model.Problem{Subject: m.live.Endpoint, Err: errors.New("this endpoint is etcd's gRPC proxy, not a member")})
	}
	if len(members) == 0 {
		return given
	}
	return members
}

// askListed queries members at their advertised URLs. From this machine, such a URL may lead to a different member, whose response is
// discarded.
func (e *Endpoints) askListed(ctx context.Context, members []*query, given []string) {
	before := make([]model.Member, len(members))
	for i, m := range members {
		before[i] = *m.Member
	}
	e.ask(ctx, members, given)
	for i, m := range members {
		if id := m.ID.Value; id != before[i].ID.Value {
			*m.Member, m.status, m.live = before[i], nil, model.Live{Endpoint: m.live.Endpoint}
			m.notAsked(fmt.Errorf("%s leads to member %s from here. Add a URL that reaches the intended member to --endpoints", m.live.Endpoint, id))
		}
	}
}

// matchLastEndpoint attributes the failure of an unmatched endpoint to a member that could not be queried, if there is exactly one of each. The
// result contains the endpoints that remain unmatched.
func matchLastEndpoint(listed, strays []*query) []*query {
	lost := slices.DeleteFunc(slices.Clone(listed), func(m *query) bool { return !m.live.NotAsked || m.isUnstarted() })
	if len(lost) != 1 || len(strays) != 1 || !strays[0].live.Reached {
		return strays
	}
	lost[0].live, lost[0].at = strays[0].live, strays[0].at
	return nil
}

// ask queries members concurrently. Members without an endpoint already have an error, and are skipped. The client of a learner logs in at
// the given URLs.
func (e *Endpoints) ask(ctx context.Context, members []*query, given []string) {
	var wg sync.WaitGroup
	for _, m := range members {
		if m.live.Endpoint == "" || e.live.slots.Acquire(ctx, 1) != nil {
			continue
		}
		wg.Go(func() {
			defer e.live.slots.Release(1)
			e.member(ctx, m, given)
		})
	}
	wg.Wait()
}

func (e *Endpoints) member(ctx context.Context, m *query, given []string) {
	r, err := e.connect(m, given)
	if err != nil {
		m.notAsked(err)
		return
	}
	e.live.askInTime(ctx, m, func(ctx context.Context) { m.ask(ctx, r, e.live.o) })
}

// connect creates the client for a member's endpoint.
func (e *Endpoints) connect(m *query, given []string) (*credentials, error) {
	m.route = &directRoute{dial: e.live.o.Dialer, unresolved: "check the host name"}
	config := e.config(m.live.Endpoint, m.route.Dial)
	config.Session = e.session
	config.Others = func(context.Context) (others []etcd.Config) {
		for _, u := range given {
			others = append(others, e.config(u, e.live.o.Dialer))
		}
		return others
	}
	return &credentials{byURL: true, tls: config.TLS}, m.open(config)
}

func (e *Endpoints) config(endpoint string, dial etcd.Dialer) etcd.Config {
	config := etcd.Config{Endpoint: endpoint, Timeout: e.live.o.Timeout, Dialer: dial}
	if strings.HasPrefix(endpoint, "https:") {
		config.TLS = e.live.o.TLS
	}
	return config
}

// matchEndpoints matches the given endpoints to members. listed contains the members that are known only from the member list. strays contains the
// endpoints that did not respond and that no member advertises.
func matchEndpoints(given []*query) (members, listed, strays []*query) {
	list := bestList(given)
	if list == nil {
		return given, nil, nil
	}
	have := map[string]bool{}
	for _, m := range given {
		id, answered := m.ID.Get()
		switch {
		case !answered:
			strays = append(strays, m)
		case !slices.ContainsFunc(members, m.isSame): // one member can have several URLs
			have[id] = true
			name := cmp.Or(nameOf(id, m.live.List), nameOf(id, list), m.Name)
			if !slices.ContainsFunc(members, func(o *query) bool { return o.Name == name }) {
				m.Name = name
			}
			members = append(members, m)
		default:
			preferOwnURL(members, m)
		}
	}
	for _, entry := range list {
		if have[entry.ID] {
			continue
		}
		m := listedOnly(entry)
		i := slices.IndexFunc(strays, func(m *query) bool { return slices.ContainsFunc(entry.ClientURLs, m.isAt) })
		if i < 0 {
			listed = append(listed, m)
			continue
		}
		strays[i].Name, strays[i].ID = m.Name, m.ID
		members = append(members, strays[i])
		strays = slices.Delete(strays, i, i+1)
	}
	return members, listed, strays
}

// atOwnURLs returns a second query for each member that responded at a URL that may belong to a load balancer. Loopback URLs are not
// replaced, because advice and measurements use them to identify the local member.
func atOwnURLs(members []*query) (again []*query) {
	for _, m := range members {
		if u, err := url.Parse(m.live.Endpoint); err == nil && !isLoopbackHost(u.Hostname()) && !m.isAtOwnURL() {
			again = append(again, listedOnly(m.ownEntry()))
		}
	}
	return again
}

// preferOwnURL replaces a member's first response with the second, if only the second came from a URL that the member advertises.
func preferOwnURL(members []*query, second *query) {
	if i := slices.IndexFunc(members, second.isSame); i >= 0 && second.status != nil && second.isAtOwnURL() && !members[i].isAtOwnURL() {
		second.Name = members[i].Name
		members[i] = second
	}
}

func (m *query) isAtOwnURL() bool { return slices.ContainsFunc(m.ownEntry().ClientURLs, m.isAt) }

// ownEntry returns the member's entry in the list that the member returned, or the zero value if there is no such entry.
func (m *query) ownEntry() model.Listed {
	if i := slices.IndexFunc(m.live.List, func(l model.Listed) bool { return l.ID == m.ID.Value }); i >= 0 {
		return m.live.List[i]
	}
	return model.Listed{}
}

// isSame reports whether two responses come from the same member. Equal IDs are not enough, because separately restored members can have
// the same ID.
func (m *query) isSame(o *query) bool {
	if m.ID.Value != o.ID.Value || m.ClusterID.Value != o.ClusterID.Value {
		return false
	}
	a, b := m.ownEntry(), o.ownEntry()
	return a.ID == "" || b.ID == "" || (a.Name == b.Name && slices.Equal(a.ClientURLs, b.ClientURLs))
}

func nameOf(id string, list []model.Listed) string {
	for _, entry := range list {
		if entry.ID == id {
			return entry.Name
		}
	}
	return ""
}

// bestList returns a member list, preferably from a serving member. The result is nil if no member returned a list.
func bestList(given []*query) []model.Listed {
	var list []model.Listed
	for _, m := range given {
		if m.live.List != nil && (list == nil || m.live.Serves) {
			list = m.live.List
		}
	}
	return list
}

// isAt reports whether a URL has the host and port of the member's endpoint.
func (m *query) isAt(raw string) bool {
	at, err := etcd.ParseEndpoint(raw, false)
	_, here, _ := strings.Cut(m.live.Endpoint, "://")
	_, there, _ := strings.Cut(at, "://")
	return err == nil && here == there
}

// listedOnly returns a query for a member that is in the member list, but at none of the given endpoints.
func listedOnly(entry model.Listed) *query {
	m := &query{Member: &model.Member{Name: cmp.Or(entry.Name, entry.ID), ID: model.Known(entry.ID, model.SourceMemberList, time.Now())}}
	for _, raw := range entry.ClientURLs {
		at, err := etcd.ParseEndpoint(raw, false)
		if u, _ := url.Parse(at); err == nil && !isLoopbackHost(u.Hostname()) {
			m.live.Endpoint = at
			return m
		}
	}
	if m.isUnstarted() {
		m.notAsked(errors.New("the member has never started"))
		return m
	}
	m.notAsked(fmt.Errorf("the member advertises only %q, which cannot be used from here. Add a reachable URL to --endpoints", entry.ClientURLs))
	return m
}

// isUnstarted reports whether the member has never started. Such a member has no name in the member list.
func (m *query) isUnstarted() bool { return m.Name == m.ID.Value }

// isLoopbackHost reports whether host is a loopback or unspecified address, which always refers to the caller's own machine.
func isLoopbackHost(host string) bool {
	ip := net.ParseIP(host)
	return host == "localhost" || (ip != nil && (ip.IsLoopback() || ip.IsUnspecified()))
}
