package live

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// peerCertificateTimeout is the timeout for reading a member's peer certificate. A firewall may drop connections to the peer port.
const peerCertificateTimeout = time.Second

// certificates records the validity periods of the certificates that were seen.
func (m *query) certificates(peer *x509.Certificate) {
	seen := m.client.Certificates()
	m.live.Certificates = nil
	for _, c := range []struct {
		use  model.CertificateUse
		cert *x509.Certificate
	}{
		{model.ServerCertificate, seen.Server}, {model.PeerCertificate, peer}, {model.ClientCertificate, seen.Client}, {model.CACertificate, seen.CA},
	} {
		if c.cert != nil {
			m.live.Certificates = append(m.live.Certificates, model.Certificate{Use: c.use, NotBefore: c.cert.NotBefore, NotAfter: c.cert.NotAfter})
		}
	}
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
	ctx, cancel := context.WithTimeout(ctx, peerCertificateTimeout+m.routeCost)
	defer cancel()
	i := slices.IndexFunc(list, func(e etcd.Member) bool { return e.ID == id })
	if i < 0 {
		return nil
	}
	for _, raw := range list[i].PeerURLs {
		u, err := url.Parse(raw)
		if err != nil || !strings.EqualFold(u.Scheme, "https") || u.Port() == "" {
			continue
		}
		if client, err := url.Parse(m.live.Endpoint); err == nil && isLoopbackHost(u.Hostname()) {
			u.Host = net.JoinHostPort(client.Hostname(), u.Port())
		}
		conn, err := m.route.DialPeer(ctx, u.Host)
		if err != nil {
			return nil
		}
		return readServerCertificate(ctx, conn, u.Hostname())
	}
	return nil
}

// readServerCertificate reads a server's certificate, and closes the connection when the server requests a client certificate. Only older versions of etcd
// log a warning about the closed connection.
func readServerCertificate(ctx context.Context, conn net.Conn, host string) *x509.Certificate {
	defer conn.Close()
	var seen *x509.Certificate
	_ = tls.Client(conn, &tls.Config{
		ServerName:         host,
		InsecureSkipVerify: true, // only the dates are of interest, and the CA of peers is unknown
		VerifyConnection:   func(state tls.ConnectionState) error { seen = state.PeerCertificates[0]; return nil },
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
			_ = conn.Close()
			return nil, errors.New("no certificate for peers")
		},
	}).HandshakeContext(ctx)
	return seen
}
