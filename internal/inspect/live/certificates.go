package live

import (
	"context"
	"crypto/x509"
	"net"
	"net/url"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// certificates records the validity periods of the certificates that were seen.
func (m *query) certificates(peer *x509.Certificate) {
	seen := m.client.Certificates()
	seen.Peer = peer
	m.live.Certificates = seen.Validities()
}

// validityProblem returns why a certificate is outside its validity period. The result is empty if the certificate is valid or was not seen.
func (m *query) validityProblem(use model.CertificateUse) string {
	for _, c := range m.live.Certificates {
		switch {
		case c.Use != use:
		case m.at.After(c.NotAfter):
			return "expired at " + c.NotAfter.UTC().Format(time.RFC3339)
		case m.at.Before(c.NotBefore):
			return "is not valid before " + c.NotBefore.UTC().Format(time.RFC3339)
		}
	}
	return ""
}

// peerCertificate reads the certificate that a member presents to other members. The result is nil if the member has no such certificate,
// or if the peer port is unreachable.
func (m *query) peerCertificate(ctx context.Context, id etcd.ID, list []etcd.Member) *x509.Certificate {
	i := slices.IndexFunc(list, func(e etcd.Member) bool { return e.ID == id })
	if i < 0 {
		return nil
	}
	return m.readPeerCertificate(ctx, list[i].PeerURLs)
}

func (m *query) readPeerCertificate(ctx context.Context, peerURLs []string) *x509.Certificate {
	ctx, cancel := context.WithTimeout(ctx, etcd.PeerCertificateTimeout+m.routeCost)
	defer cancel()
	return etcd.ReadPeerCertificate(ctx, peerURLs, func(ctx context.Context, address string) (net.Conn, error) {
		host, port, _ := net.SplitHostPort(address)
		if client, err := url.Parse(m.live.Endpoint); err == nil && isLoopbackHost(host) {
			address = net.JoinHostPort(client.Hostname(), port)
		}
		return m.route.DialPeer(ctx, address)
	})
}

// PeerCertificate returns the validity of the peer certificate of a member that has responded to Ask. The result is empty if the member has no
// such certificate, or if the peer port is unreachable.
func (l *Querier) PeerCertificate(ctx context.Context, c *model.Cluster, member *model.Member) []model.Certificate {
	m := &query{Member: member, live: member.Live.Value}
	i := slices.IndexFunc(m.live.List, func(e model.Listed) bool { return e.ID == member.ID.Value })
	if i < 0 {
		return nil
	}
	m.route = l.route(ctx, c, member)
	defer m.close()
	return etcd.Certificates{Peer: m.readPeerCertificate(ctx, m.live.List[i].PeerURLs)}.Validities()
}
