package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestPublishedCertificates(t *testing.T) {
	const day = 24 * time.Hour
	publishes := at(1, func(m *model.Member) {
		m.PublishedCertificates = []model.Certificate{until(model.ServerCertificate, 3*day), until(model.PeerCertificate, 20*day)}
	})
	for name, c := range map[string]struct {
		change func(*model.Cluster)
		want   string
	}{
		"without a query": {func(*model.Cluster) {}, "Critical main-1: the server certificate expires in 3d, the peer certificate expires in 20d |"},
		"a query has seen a renewed server certificate": {
			live(1, certified(until(model.ServerCertificate, 300*day))), "Warning main-1: the peer certificate expires in 20d |",
		},
		"the CA": {
			at(1, func(m *model.Member) {
				m.PublishedCertificates = []model.Certificate{until(model.CACertificate, 20*day)}
			}),
			"Warning : the CA of the server certificates expires in 20d |",
		},
		"nobody publishes any more": {at(1, func(m *model.Member) { m.Heartbeat.Value = now.Add(-40 * day) }), ""},
		"the member has no pod":     {at(1, func(m *model.Member) { m.NoPod = true }), ""},
		"the cluster is hibernated": {func(c *model.Cluster) { c.Wanted.Value = 0 }, ""},
	} {
		got := findingsOf(cluster(3, publishes, c.change), finding.CertificateExpires)
		if !strings.HasPrefix(got, c.want) || (c.want == "") != (got == "") {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
