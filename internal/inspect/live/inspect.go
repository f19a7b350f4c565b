package live

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Metrics reads the metrics of a member's etcd.
func (l *Querier) Metrics(ctx context.Context, c *model.Cluster, member *model.Member) (etcd.Metrics, error) {
	m := &query{Member: member}
	defer m.close()
	if err := l.connect(ctx, c, m, l.cachedCredentials(ctx, c)); err != nil {
		return etcd.Metrics{}, err
	}
	return m.client.Metrics(ctx)
}

// AskActivePeers adds them to the answers of the members that serve. Where metrics can't be read, they stay unknown.
func (l *Querier) AskActivePeers(ctx context.Context, c *model.Cluster) {
	for i := range c.Members {
		m := &query{Member: &c.Members[i]}
		if m.Live.Value.Serves && l.connect(ctx, c, m, l.cachedCredentials(ctx, c)) == nil {
			m.Live.Value.ActivePeers, _ = m.client.ActivePeers(ctx)
		}
		m.close()
	}
}

// Sidecar says how to reach etcd-druid's backup sidecars of a cluster.
type Sidecar struct {
	Port int
	// CASecret has the CA of their certificates, under CAKey. Empty: they serve without TLS.
	CASecret, CAKey string
}

const (
	// maxSidecarAnswer bounds what is read of an answer. A day of delta snapshots has about 100 KiB.
	maxSidecarAnswer = 4 << 20
	// listStoreWithin is how long a sidecar may take to list its object store.
	listStoreWithin = 10 * time.Second
)

// SidecarMetrics returns the metrics of the sidecar in a member's pod.
func (l *Querier) SidecarMetrics(ctx context.Context, c *model.Cluster, m *model.Member, s Sidecar) ([]byte, error) {
	return l.sidecar(ctx, c, m, s, "/metrics", l.o.Timeout)
}

// SidecarSnapshots returns its list of the latest snapshots, for which it lists the object store.
func (l *Querier) SidecarSnapshots(ctx context.Context, c *model.Cluster, m *model.Member, s Sidecar) ([]byte, error) {
	return l.sidecar(ctx, c, m, s, "/snapshot/latest", listStoreWithin)
}

// sidecar requests a path. Most other paths of the sidecar act on a GET from anybody, so callers can't name one, and no redirect is followed.
func (l *Querier) sidecar(ctx context.Context, c *model.Cluster, m *model.Member, s Sidecar, path string, timeout time.Duration) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	// It asks for no client certificate, and gets none.
	of := &model.Cluster{Key: c.Key, Access: model.Access{
		Port: s.Port, Service: c.Access.Service, TLS: s.CASecret != "", TLSKnown: true, CASecret: s.CASecret, CAKey: s.CAKey,
	}}
	credentials := l.cachedCredentials(ctx, of)
	if <-credentials.read; credentials.err != nil {
		return nil, credentials.err
	}
	route := l.route(ctx, of, m)
	defer route.Close()
	transport := &http.Transport{
		DisableKeepAlives: true,
		DialContext:       func(ctx context.Context, _, address string) (net.Conn, error) { return route.Dial(ctx, address) },
	}
	// The programs in the pod reach it as NAME-local, which may be the only name in its certificate.
	names := append(podNames(m.Pod, c.Access.Service, c.Key.Namespace), c.Key.Name+"-local")
	if credentials.tls != nil {
		var err error
		if transport.TLSClientConfig, err = (namedTLS{credentials.tls, names}).TLSConfig(); err != nil {
			return nil, err
		}
	}
	url := credentials.scheme + "://" + net.JoinHostPort(names[0], strconv.Itoa(s.Port)) + path
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return nil, err
	}
	response, err := transport.RoundTrip(request)
	if err != nil {
		return nil, fmt.Errorf("GET %s: %w", url, err)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("GET %s: status %s", url, response.Status)
	}
	return io.ReadAll(io.LimitReader(response.Body, maxSidecarAnswer))
}
