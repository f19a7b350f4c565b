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

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Options say how members are queried.
type Options struct {
	// Timeout limits the total time for connecting to one member and for all requests to that member. The time that a port-forward takes
	// is added. The value 0 means etcd.DefaultTimeout.
	Timeout time.Duration
	// AsksTwice queries a member once more if a request has timed out. Callers that query the members repeatedly do not need that.
	AsksTwice bool
	// TimeoutFlag is the name of the flag that sets Timeout, for use in errors. An empty value means that the caller has no flags for
	// errors to suggest.
	TimeoutFlag string
	// TLS overrides the CA, or the client certificate and key, from the clusters' Secrets.
	TLS etcd.TLSPEM
	// NodeTLS reads the certificates of this machine's etcd. They are used for static pods if TLS is empty. The function may be nil, and
	// may return an empty result.
	NodeTLS func() (etcd.TLSPEM, error)
	// User overrides the user from a cluster's Secret, if User has a password.
	User etcd.User
	// IsUserFor reports whether the password of User may be sent to a cluster. If IsUserFor is nil, every cluster may get the password.
	IsUserFor func(*model.Cluster) bool
	// Hash also hashes the members' keys, for which each member sends its whole database. Timeout does not limit that transfer.
	Hash bool
	// Hasher computes those hashes. The option keeps the database reader out of programs that never hash.
	Hasher Hasher
	// HasherFor is used if Hasher is nil. It returns a Hasher that respects the free space of the queried cluster, such as compare.Space.Each.
	HasherFor func(*model.Cluster) Hasher
	// HashProgress is called regularly with the number of bytes that have been hashed for a cluster, and their total. It may be nil.
	HashProgress func(cluster model.Key, read, total int64)
	// Details also reads the members' metrics and peer certificates, which takes two more connections to each member.
	Details bool
	// ReadAfterStatus delays the linearizable read until the status has arrived, which costs one more round trip. A successful read then
	// proves that the member's disk has the log up to the index in that status.
	ReadAfterStatus bool
	// NoElection treats a member that knows no leader as not serving, without waiting for an election. Otherwise the read would take the
	// whole Timeout to fail.
	NoElection bool
	// Suggest searches the namespace's Secrets if a cluster has no usable client certificate. The result is suggested in Live.Cure.
	Suggest bool
	// InCluster connects to the pods by their DNS names, without a port-forward.
	InCluster bool
	// Dialer opens direct connections. If Dialer is nil, TCP is used.
	Dialer etcd.Dialer
	// KeepTLS is how long Ask caches certificates and keys from Secrets, in memory only. If either side rejects the other's certificate,
	// the Secrets are read again immediately. The value 0 disables the cache.
	KeepTLS time.Duration
	// KeepAnswers is how long Ask repeats a cluster's last responses, unless one of its pods has changed. The value 0 disables that.
	KeepAnswers time.Duration
	// ForReport is true if the responses only decide a verdict. A member whose client port cannot be used is then queried at the port of
	// its probe, and a ready pod that refuses the connection counts as not queried.
	ForReport bool
	// Unrequested is true if the user has not asked for the query. The Querier then does not log in, and does not connect to the addresses
	// of externally managed members. A denied port-forward ends the attempts in its namespace.
	Unrequested bool
}

// Querier queries the members of etcd clusters.
type Querier struct {
	o        Options
	client   rest.Interface
	slots    *semaphore.Weighted
	cache    *secretCache
	sessions sessions
	answers  keptAnswers
	openings openings
	// reach begins to connect to a member.
	reach func(ctx context.Context, c *model.Cluster, m *model.Member) route
}

// New returns a Querier, without sending any request.
func New(cfg *rest.Config, o Options) (*Querier, error) {
	client, err := kubeapi.NewRawClient(cfg)
	if err != nil {
		return nil, err
	}
	if o.Timeout <= 0 {
		o.Timeout = etcd.DefaultTimeout
	}
	l := &Querier{o: o, client: client, slots: semaphore.NewWeighted(maxConcurrentQueries)}
	if o.KeepTLS > 0 {
		l.cache = &secretCache{ttl: o.KeepTLS, of: map[secretNames]cacheEntry{}}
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
	// defaultClientPort is etcd's default port for clients.
	defaultClientPort = 2379
	// maxConcurrentQueries is how many members are queried at the same time.
	maxConcurrentQueries = 64
	// rejectionTimeout is how long a member may take to reject the client certificate. A member that accepts the certificate waits silently
	// for data.
	rejectionTimeout = 500 * time.Millisecond
)

// Ask queries all members of the clusters, and stores the responses in the clusters, replacing older facts. Facts that a member does not
// report stay unchanged. Only the context's error is returned. Errors from members are recorded in their facts.
func (l *Querier) Ask(ctx context.Context, clusters []*model.Cluster) error {
	var wg sync.WaitGroup
	l.answers.dropOlder(l.o.KeepAnswers)
	gates := map[string]*namespaceGate{}
	for _, c := range clusters {
		if !l.wantsHashes(ctx) && l.answers.repeat(c) {
			continue
		}
		// A cluster's members are queried at the same time, so that their responses are comparable.
		slots := min(len(c.Members), maxConcurrentQueries)
		if err := l.slots.Acquire(ctx, int64(slots)); err != nil {
			break
		}
		ask := func() error { return l.cluster(ctx, c, slots) }
		if l.o.Unrequested {
			ask = l.throughGate(gates, c, slots, ask)
		}
		wg.Go(func() {
			_ = ask() // The members' facts have the denial.
			if l.o.KeepAnswers > 0 && ctx.Err() == nil && !l.wantsHashes(ctx) {
				l.answers.keep(c)
			}
		})
	}
	wg.Wait()
	return ctx.Err()
}

// cluster queries the members of one cluster, and releases the slots. It returns the error of a denied port-forward, or nil.
func (l *Querier) cluster(ctx context.Context, c *model.Cluster, slots int) (denial error) {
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
	l.excuseSlowRoute(members)
	l.addHints(c, members)
	l.adviseOnCredentials(ctx, c, members, credentials)
	if l.o.ForReport {
		excuseRefusals(members)
		addLeaders(members)
	}
	for _, m := range members {
		set(&m.Live, m.live, m.at)
		denial = cmp.Or(denial, m.forwardDenial)
	}
	return denial
}

// member queries one member for everything except the hash.
func (l *Querier) member(ctx context.Context, c *model.Cluster, m *query, credentials *credentials) {
	l.try(ctx, c, m, credentials)
	if m.hasAuthFailure && credentials.reload != nil {
		// The certificates may have been renewed since they were cached, so retry before blaming the member.
		m.close()
		*m = query{Member: m.Member}
		l.try(ctx, c, m, credentials.reload())
	}
	if m.hasAuthFailure {
		l.cache.drop(namesOf(c))
	}
}

// try queries a member with these credentials.
func (l *Querier) try(ctx context.Context, c *model.Cluster, m *query, credentials *credentials) {
	m.at = time.Now()
	switch {
	case m.Address != "" && l.o.Unrequested:
		m.notAsked(errors.New("the member is externally managed, and only --live connects to its address"))
		return
	case m.Address != "", m.SourceCluster:
	case m.NoPod || m.Pod == "":
		m.notAsked(errors.New("the member has no pod"))
		return
	case l.o.InCluster && c.Access.Service == "":
		m.notAsked(fmt.Errorf("the headless Service of %s is unknown, so the DNS names of the pods are unknown too. "+
			"Set spec.serviceName, or leave out --in-cluster on the command line", c.Key.Argument()))
		return
	}
	err := l.connect(ctx, c, m, credentials)
	// A certificate that was discovered and not configured is only a guess. A rejection then means that credentials are missing.
	isGuessed := len(l.o.TLS.Cert) == 0 && (c.Access.ClientFound || c.Access.ClientSecret == "")
	l.askInTime(ctx, m, func(ctx context.Context) {
		if err != nil {
			m.notAsked(err)
			m.live.NoCredentials, m.lacksTLS = isMissingCredentials(err), m.route != nil
		} else {
			m.ask(ctx, credentials, l.o)
			m.live.NoCredentials = m.live.Refused && !m.live.Denied && isGuessed && !credentials.byURL
		}
		if l.o.ForReport {
			l.completeForReport(ctx, c, m)
		}
	})
}

// connect creates the client for a member. An error always indicates a client-side problem.
func (l *Querier) connect(ctx context.Context, c *model.Cluster, m *query, credentials *credentials) error {
	if m.SourceCluster {
		return errors.New("the member belongs to the source cluster, which must be queried separately")
	}
	// Start connecting first, because connecting takes longer than reading Secrets.
	m.route = l.route(ctx, c, m.Member)
	select {
	case <-credentials.read:
	case <-ctx.Done():
		return fmt.Errorf("reading the TLS certificates for %s: %w", c.Key.Argument(), context.Cause(ctx))
	}
	if credentials.err != nil {
		if l.o.ForReport { // The port of the probe needs no credentials.
			m.routeCost = routeCost(m.route)
		}
		return credentials.err
	}
	m.routeCost = routeCost(m.route)
	config := l.config(c, m.Member, m.route, credentials)
	config.Timeout += m.routeCost
	if !l.o.Unrequested { // A login writes to the WAL, and sends a password.
		config.Session, config.Others = l.session(c, m.Member), l.others(c, m.Name, credentials)
		m.usesSecret = c.Access.LoginSecret != "" && !l.usesGivenUser(c)
	}
	m.live.Endpoint = config.Endpoint
	err := m.open(config)
	m.hasAuthFailure = err != nil
	return err
}

// route begins to connect to a member.
func (l *Querier) route(ctx context.Context, c *model.Cluster, m *model.Member) route {
	if m.Address != "" {
		return &directRoute{dial: l.o.Dialer, external: true}
	}
	return l.limitOpening(ctx, func(ctx context.Context) route { return l.reach(ctx, c, m) })
}

// config says how a client reaches a member on a route. The credentials must have been read.
func (l *Querier) config(c *model.Cluster, m *model.Member, route route, credentials *credentials) etcd.Config {
	source := credentials.tls
	if m.Address == "" && l.o.InCluster && source != nil {
		source = namedTLS{source, podNames(m.Pod, c.Access.Service, c.Key.Namespace)}
	}
	endpoint := credentials.scheme + "://" + net.JoinHostPort(l.hostOf(c, m), strconv.Itoa(port(c)))
	return etcd.Config{Endpoint: endpoint, TLS: source, Timeout: l.o.Timeout, Dialer: route.Dial}
}

// hostOf returns the host in a member's URLs. A port-forward ignores the host.
func (l *Querier) hostOf(c *model.Cluster, m *model.Member) string {
	switch {
	case m.Address != "":
		return m.Address
	case l.o.InCluster:
		return podNames(m.Pod, c.Access.Service, c.Key.Namespace)[0]
	}
	return m.Pod
}

// Client returns a client for sending other requests to one member. The caller must close the client. An error explains why the member
// cannot be reached from here, such as a missing permission to read a Secret.
func (l *Querier) Client(ctx context.Context, c *model.Cluster, member *model.Member) (*MemberClient, error) {
	m := &query{Member: member, isBoundToIDs: true}
	if err := l.connect(ctx, c, m, l.credentials(ctx, c)); err != nil {
		m.close()
		return nil, fmt.Errorf("cannot query member %s of %s in namespace %s: %w", member.Name, c.Key.Argument(), c.Key.Namespace, err)
	}
	return &MemberClient{Client: m.client, member: m}, nil
}

// MemberClient is a client for one member, together with the route to that member.
type MemberClient struct {
	*etcd.Client
	member *query
}

// IsUnreached reports whether the last connection has failed on the way, for example because the member's name was not resolved.
func (c *MemberClient) IsUnreached() bool {
	ours, failure := c.member.route.Failure()
	return ours && failure != nil
}

// Close closes the connection and the route.
func (c *MemberClient) Close() { c.member.close() }

func port(c *model.Cluster) int { return cmp.Or(c.Access.Port, defaultClientPort) }
