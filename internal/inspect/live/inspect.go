package live

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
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

// AskActivePeers records the active peers of each serving member. The peers stay unknown if the member's metrics cannot be read.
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
	// CASecret names the Secret that holds the sidecars' CA under CAKey. CASecret is empty if the sidecars serve without TLS.
	CASecret, CAKey string
}

const (
	// maxSidecarAnswer limits the size of a response. The list of one day's delta snapshots takes about 100 KiB.
	maxSidecarAnswer = 4 << 20
	// listStoreTimeout is how long a sidecar may take to list the object store.
	listStoreTimeout = 10 * time.Second
)

// SidecarMetrics returns the metrics of the sidecar in a member's pod.
func (l *Querier) SidecarMetrics(ctx context.Context, c *model.Cluster, m *model.Member, s Sidecar) ([]byte, error) {
	return l.sidecar(ctx, c, m, s, "/metrics", l.o.Timeout)
}

// SidecarSnapshots returns the sidecar's list of the latest snapshots. The request makes the sidecar list the object store.
func (l *Querier) SidecarSnapshots(ctx context.Context, c *model.Cluster, m *model.Member, s Sidecar) ([]byte, error) {
	return l.sidecar(ctx, c, m, s, "/snapshot/latest", listStoreTimeout)
}

// sidecar sends a GET request to the sidecar. Most of the sidecar's other paths trigger an action on any GET. For that reason, other
// packages cannot choose the path, and redirects are not followed.
func (l *Querier) sidecar(ctx context.Context, c *model.Cluster, m *model.Member, s Sidecar, path string, timeout time.Duration) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	// The sidecar does not require a client certificate, so none is sent.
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
	// The programs in the pod reach the sidecar as NAME-local, which may be the only name in the certificate.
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
