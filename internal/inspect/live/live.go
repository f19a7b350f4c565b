package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"strconv"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Options say how members are queried.
type Options struct {
	// Timeout is for reaching one member and all requests to it together. 0: etcd.DefaultTimeout.
	Timeout time.Duration
	// TimeoutFlag is the flag that sets Timeout, for errors. Empty: the caller has no flags, and errors name none.
	TimeoutFlag string
	// TLS replaces what the clusters' Secrets have: the CA, and the certificate with its key.
	TLS etcd.TLSPEM
	// NodeTLS reads the certificates of this machine's etcd, for static pods if TLS has none. It may be nil, and its result empty.
	NodeTLS func() (etcd.TLSPEM, error)
	// User, if it has a password, replaces the one whose Secret a cluster names.
	User etcd.User
	// Hash also hashes the members' keys, for which each member sends its whole database. Timeout does not limit that transfer.
	Hash bool
	// Hasher computes those hashes. Set it to compare.Each. It is an option so that programs that never hash do not link a reader of databases.
	Hasher Hasher
	// HashProgress is called regularly with the number of bytes that have been hashed for a cluster, and their total. It may be nil.
	HashProgress func(cluster model.Key, read, total int64)
	// Details also reads the members' metrics and peer certificates. It makes two more connections to each.
	Details bool
	// ReadAfterStatus sends the linearizable read after the status is answered. If it succeeds, the member's disk has the log up to the index in
	// that status. It takes one more round trip.
	ReadAfterStatus bool
	// NoElection does not wait for an election: a member that knows no leader does not serve. It would take the whole Timeout to fail the read.
	NoElection bool
	// Suggest looks for a client certificate among the namespace's Secrets if a cluster has no usable one, and names it in Live.Cure.
	Suggest bool
	// InCluster connects to the pods by their DNS names, without a port-forward.
	InCluster bool
	// Dialer opens these connections. Nil: TCP.
	Dialer etcd.Dialer
	// KeepTLS is how long Ask reuses certificates and keys from Secrets, which it keeps in memory only. If a member
	// does not accept them, or has other certificates itself, they are read again at once. 0: they are read each
	// time.
	KeepTLS time.Duration
}

// Querier queries the members of etcd clusters.
type Querier struct {
	o        Options
	client   rest.Interface
	slots    *semaphore.Weighted
	cache    *secretCache
	sessions sessions
	// reach begins to connect to a member.
	reach func(ctx context.Context, c *model.Cluster, m *model.Member) route
}

// New makes a Querier. It sends nothing yet.
func New(cfg *rest.Config, o Options) (*Querier, error) {
	client, err := kubeapi.NewRawClient(cfg)
	if err != nil {
		return nil, err
	}
	if o.Timeout <= 0 {
		o.Timeout = etcd.DefaultTimeout
	}
	l := &Querier{o: o, client: client, slots: semaphore.NewWeighted(atOnce)}
	if o.KeepTLS > 0 {
		l.cache = &secretCache{lasts: o.KeepTLS, of: map[secretNames]cacheEntry{}}
	}
	if o.InCluster {
		l.reach = func(context.Context, *model.Cluster, *model.Member) route { return &directRoute{dial: o.Dialer} }
		return l, nil
	}
	cfg = rest.CopyConfig(cfg)
	l.reach = func(ctx context.Context, c *model.Cluster, m *model.Member) route {
		at := l.client.Post().AbsPath(coreAPI).Namespace(c.Key.Namespace).Resource("pods").Name(m.Pod).SubResource("portforward").URL()
		subject := fmt.Sprintf("pod %s/%s", c.Key.Namespace, m.Pod)
		return &forwardRoute{tunnel: openTunnel(ctx, cfg, at, subject), port: port(c)}
	}
	return l, nil
}

const (
	// coreAPI is the path of pods and Secrets.
	coreAPI = "/api/v1"
	// defaultClientPort is etcd's.
	defaultClientPort = 2379
	// atOnce is how many members are queried at the same time.
	atOnce = 64
	// afterHandshake is how long a member may take to reject our certificate. If it accepts it, it waits for our
	// first data.
	afterHandshake = 500 * time.Millisecond
)

// Ask queries all members of the clusters, and writes their answers into the clusters, where they replace older
// facts. What a member does not answer stays as it was. The error is the context's; errors of members are in their
// facts.
func (l *Querier) Ask(ctx context.Context, clusters []*model.Cluster) error {
	var wg sync.WaitGroup
	for _, c := range clusters {
		// A cluster's members are queried at the same time, so that their answers are comparable.
		slots := min(len(c.Members), atOnce)
		if err := l.slots.Acquire(ctx, int64(slots)); err != nil {
			break
		}
		wg.Go(func() { l.cluster(ctx, c, slots) })
	}
	wg.Wait()
	return ctx.Err()
}

// cluster queries the members of one cluster, and releases the slots.
func (l *Querier) cluster(ctx context.Context, c *model.Cluster, slots int) {
	credentials := l.cachedCredentials(ctx, c)
	members := make([]*query, len(c.Members))
	var wg sync.WaitGroup
	for i := range members {
		m := &query{Member: &c.Members[i]}
		members[i] = m
		wg.Go(func() {
			l.member(ctx, c, m, credentials)
			if l.wantsHashes(ctx) {
				return
			}
			m.close()
			if i < slots {
				l.slots.Release(1)
			}
		})
	}
	wg.Wait()
	if l.wantsHashes(ctx) {
		l.hashes(ctx, c.Key, members)
		for _, m := range members {
			m.close()
		}
		l.slots.Release(int64(slots))
	}
	l.adviseOnCredentials(ctx, c, members, credentials)
	for _, m := range members {
		set(&m.Live, m.live, m.at)
	}
}

// member queries one member for everything but its hash.
func (l *Querier) member(ctx context.Context, c *model.Cluster, m *query, credentials *credentials) {
	l.try(ctx, c, m, credentials)
	if m.distrusted && credentials.anew != nil {
		// They may have been renewed since they were read. That is not the member's fault.
		m.close()
		*m = query{Member: m.Member}
		l.try(ctx, c, m, credentials.anew())
	}
	if m.distrusted {
		l.cache.drop(namesOf(c))
	}
}

// try queries a member with these credentials.
func (l *Querier) try(ctx context.Context, c *model.Cluster, m *query, credentials *credentials) {
	ctx, cancel := l.limited(ctx)
	defer cancel()
	m.at = time.Now()
	switch {
	case m.Address != "", m.SourceCluster:
	case m.NoPod || m.Pod == "":
		m.notAsked(errors.New("it has no pod"))
		return
	case l.o.InCluster && c.Access.Service == "":
		m.notAsked(fmt.Errorf("the headless Service of %s is unknown, and with it the DNS names of its pods: set spec.serviceName, or leave out --in-cluster on the command line", c.Key.Argument()))
		return
	}
	if err := l.connect(ctx, c, m, credentials); err != nil {
		m.notAsked(err)
		m.live.NoCredentials = lacking(err)
		return
	}
	m.ask(ctx, credentials, l.o)
	// A certificate that nobody has named was only worth a try.
	tried := len(l.o.TLS.Cert) == 0 && (c.Access.ClientFound || c.Access.ClientSecret == "")
	m.live.NoCredentials = m.live.Refused && !m.live.Denied && tried && !credentials.byURL
}

// connect makes the client of a member. The error is a reason on our side.
func (l *Querier) connect(ctx context.Context, c *model.Cluster, m *query, credentials *credentials) error {
	if m.SourceCluster {
		return errors.New("it belongs to the source cluster, which is asked by its own name")
	}
	// Connecting takes longer than reading Secrets.
	m.route = l.route(ctx, c, m.Member)
	select {
	case <-credentials.read:
	case <-ctx.Done():
		return fmt.Errorf("reading the TLS certificates for %s: %w", c.Key.Argument(), context.Cause(ctx))
	}
	if credentials.err != nil {
		return credentials.err
	}
	config := l.config(c, m.Member, m.route, credentials)
	config.Session, config.Others = l.session(c, m.Member), l.others(c, m.Name, credentials)
	m.live.Endpoint = config.Endpoint
	err := m.open(config)
	m.distrusted = err != nil
	return err
}

// route begins to connect to a member.
func (l *Querier) route(ctx context.Context, c *model.Cluster, m *model.Member) route {
	if m.Address != "" {
		return &directRoute{dial: l.o.Dialer, external: true}
	}
	return l.reach(ctx, c, m)
}

// config says how a client reaches a member on a route. The credentials must have been read.
func (l *Querier) config(c *model.Cluster, m *model.Member, route route, credentials *credentials) etcd.Config {
	host, source := m.Pod, credentials.tls
	switch {
	case m.Address != "":
		host = m.Address
	case l.o.InCluster:
		names := podNames(m.Pod, c.Access.Service, c.Key.Namespace)
		if host = names[0]; source != nil {
			source = namedTLS{source, names}
		}
	}
	endpoint := credentials.scheme + "://" + net.JoinHostPort(host, strconv.Itoa(port(c)))
	return etcd.Config{Endpoint: endpoint, TLS: source, Timeout: l.o.Timeout, Dialer: route.Dial}
}

// limited is the context for all requests to one member.
func (l *Querier) limited(ctx context.Context) (context.Context, context.CancelFunc) {
	cause := fmt.Errorf("not done within %s", l.o.Timeout)
	if l.o.TimeoutFlag != "" {
		cause = fmt.Errorf("%w (%s)", cause, l.o.TimeoutFlag)
	}
	return context.WithTimeoutCause(ctx, l.o.Timeout, cause)
}

// Client returns a client of one member, for requests beyond its facts. The caller closes it. The error says why the
// member can't be reached from here, for example that a Secret may not be read.
func (l *Querier) Client(ctx context.Context, c *model.Cluster, member *model.Member) (*MemberClient, error) {
	m := &query{Member: member, acts: true}
	if err := l.connect(ctx, c, m, l.credentials(ctx, c)); err != nil {
		m.close()
		return nil, fmt.Errorf("can't ask member %s of %s in namespace %s: %w", member.Name, c.Key.Argument(), c.Key.Namespace, err)
	}
	return &MemberClient{Client: m.client, member: m}, nil
}

// MemberClient is a client of one member, with the route to it.
type MemberClient struct {
	*etcd.Client
	member *query
}

// Close closes the connection and the route.
func (c *MemberClient) Close() { c.member.close() }

func port(c *model.Cluster) int { return cmp.Or(c.Access.Port, defaultClientPort) }
