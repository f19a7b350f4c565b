package live

import (
	"cmp"
	"context"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A report needs etcd's own answer, but many users have neither a client certificate nor a login. etcd's /health and /metrics need no
// login, and the port of the pod's probe often serves them without TLS. This file reads a member's status from there.

// completeForReport tries the other ways to a member whose client API has given no status.
func (l *Querier) completeForReport(ctx context.Context, c *model.Cluster, m *query) {
	if route, isForwarded := m.route.(*forwardRoute); isForwarded && m.live.NotAsked {
		// No certificate helps without the port-forward, so this error comes first.
		if m.forwardDenial = route.Denial(); m.forwardDenial != nil {
			m.live = model.Live{}
			m.notAsked(m.forwardDenial)
			return
		}
	}
	// A failure with certificates that the user has given must be reported, and so must a hash that cannot be computed.
	lacksAccess := (m.lacksTLS || m.live.NoCredentials || m.mayUseTLS) && len(l.o.TLS.CA)+len(l.o.TLS.Cert) == 0
	lacksLogin := m.live.Denied && l.o.Unrequested
	if l.o.Hash || (lacksLogin && m.askOverHTTP(ctx, m.client) == nil) {
		return
	}
	// If the container is not ready, a closed port means that etcd is down.
	isUnusable := lacksAccess || lacksLogin || (m.isPortClosed && m.PodState.Value.Etcd.Ready)
	if probePort := m.PodState.Value.Etcd.ProbePort; isUnusable && probePort != 0 && probePort != port(c) {
		l.askProbePort(ctx, c, m, probePort)
	}
}

// askProbePort queries a member at the port of its probe. If that fails too, the error of the client port stays, unless the member hangs.
func (l *Querier) askProbePort(ctx context.Context, c *model.Cluster, m *query, port int) {
	endpoint := "http://" + net.JoinHostPort(l.hostOf(c, m.Member), strconv.Itoa(port))
	var isConnected atomic.Bool
	dial := func(ctx context.Context, address string) (net.Conn, error) {
		conn, err := m.route.DialPeer(ctx, address)
		isConnected.CompareAndSwap(false, err == nil)
		return conn, err
	}
	client, err := etcd.New(etcd.Config{Endpoint: endpoint, Timeout: l.o.Timeout + m.routeCost, Dialer: dial})
	if err != nil {
		return
	}
	defer client.Close()
	switch err := m.askOverHTTP(ctx, client); {
	case err == nil:
		m.live.Endpoint = endpoint
	case ctx.Err() != nil && isConnected.Load() && !m.live.Denied && !m.isPortClosed:
		m.live, m.hasTimedOut = model.Live{Endpoint: endpoint, Err: err.Error(), Reached: true}, true
	}
}

// askOverHTTP replaces the member's failed response with the results of /health and /metrics. After an error, nothing has changed.
func (m *query) askOverHTTP(ctx context.Context, client *etcd.Client) error {
	var wg sync.WaitGroup
	var alarm string
	var readErr error
	wg.Go(func() { alarm, readErr = client.Health(ctx) })
	s, err := client.MetricsStatus(ctx)
	if wg.Wait(); err != nil {
		return err
	}
	failed := m.live
	m.at, m.followsLeader, m.isPortClosed = time.Now(), s.HasLeader, false
	m.live = model.Live{
		Endpoint: failed.Endpoint, Certificates: failed.Certificates, List: failed.List, NeedsLogin: failed.NeedsLogin,
		OverHTTP: true, Reached: true, ActivePeers: s.ActivePeers, Fsync: model.Latency(s.Fsync), Commit: model.Latency(s.Commit),
	}
	if failed.List == nil {
		m.live.ListErr, m.live.Forbidden = cmp.Or(failed.ListErr, failed.Err), failed.Forbidden
	}
	m.takeMetrics(s)
	if readErr == nil || alarm != "" { // A failed request says nothing about alarms.
		set(&m.Alarms, strings.Fields(alarm), m.at)
	}
	switch {
	case s.Learner:
	case readErr != nil:
		m.live.ServeErr, m.hasTimedOut = readErr.Error(), s.HasLeader && ctx.Err() != nil
	default:
		m.live.Serves = true
	}
	return nil
}

// takeMetrics records the facts from the member's metrics.
func (m *query) takeMetrics(s etcd.MetricsStatus) {
	set(&m.ID, s.MemberID.String(), m.at)
	m.takeRole(s.Learner, s.IsLeader)
	if s.Version != "" {
		set(&m.Version, s.Version, m.at)
	}
	for fact, value := range map[*model.Fact[int64]]int64{
		&m.DBSize: s.DBSize, &m.DBSizeInUse: s.DBSizeInUse, &m.DBSizeQuota: s.Quota, &m.Revision: s.Revision,
		&m.RaftIndex: s.RaftIndex, &m.RaftAppliedIndex: s.RaftAppliedIndex,
	} {
		if value > 0 {
			set(fact, value, m.at)
		}
	}
	var voters []model.Listed
	for _, id := range s.Members {
		voters = append(voters, model.Listed{ID: id.String()})
	}
	if voters != nil {
		set(&m.Voters, voters, m.at)
	}
	if s.IsLeader {
		m.live.Leader = m.ID.Value
	}
}

// addLeaders names the leader for the members that were queried over HTTP, if they are connected to a member that leads.
func addLeaders(members []*query) {
	for _, m := range members {
		i := slices.IndexFunc(members, func(o *query) bool {
			return o.live.Leader != "" && o.live.Leader == o.ID.Value && slices.Contains(m.live.ActivePeers, o.ID.Value)
		})
		if m.followsLeader && m.live.Leader == "" && i >= 0 {
			m.live.Leader = members[i].ID.Value
		}
	}
}

// excuseRefusals marks the ready members that have refused the connection as not queried. A port-forward reaches only the pod's
// loopback address, at which etcd need not listen.
func excuseRefusals(members []*query) {
	listensOnLoopback := slices.ContainsFunc(members, func(m *query) bool { return m.status != nil || m.live.Refused })
	for _, m := range members {
		// Without a probe, a container is also ready while its start script waits.
		container := m.PodState.Value.Etcd
		if !m.isPortClosed || !container.Ready || (!container.Probed && listensOnLoopback) {
			continue
		}
		m.live.NotAsked, m.live.Reached, m.live.ServeErr, m.live.ListErr = true, false, "", ""
		if !listensOnLoopback {
			m.live.Cure = "if etcd listens only on the pod's address, add 127.0.0.1 to --listen-client-urls, or run this command in a pod with --in-cluster"
		}
	}
}
