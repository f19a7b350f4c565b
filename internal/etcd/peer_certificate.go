package etcd

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"net/url"
	"strings"
	"time"
)

// PeerCertificateTimeout is the timeout for reading a member's peer certificate. A firewall may drop connections to the peer port.
const PeerCertificateTimeout = time.Second

// ReadPeerCertificate reads the certificate that a member presents to other members. The result is nil if no peer URL uses TLS, or if the
// peer port is unreachable.
func ReadPeerCertificate(ctx context.Context, peerURLs []string, dial Dialer) *x509.Certificate {
	for _, raw := range peerURLs {
		u, err := url.Parse(raw)
		if err != nil || !strings.EqualFold(u.Scheme, "https") || u.Port() == "" {
			continue
		}
		conn, err := dial(ctx, u.Host)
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
