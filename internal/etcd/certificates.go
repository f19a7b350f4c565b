package etcd

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"slices"
	"sync"

	"google.golang.org/grpc/credentials"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Certificates contains the certificates of the last TLS handshake with a member. A certificate that was not seen is nil.
type Certificates struct {
	// Server is the member's certificate, even if the client rejected the certificate.
	Server *x509.Certificate
	// CA is the certificate authority in Server's chain that expires first.
	CA *x509.Certificate
	// Client is the client's certificate, if the member requested one.
	Client *x509.Certificate
	// Peer is the certificate that the member presents to other members. Only ReadPeerCertificate sees it.
	Peer *x509.Certificate
}

// Validities returns the validity periods of the certificates that were seen.
func (c Certificates) Validities() (all []model.Certificate) {
	add := func(use model.CertificateUse, seen *x509.Certificate) {
		if seen != nil {
			all = append(all, model.Certificate{Use: use, NotBefore: seen.NotBefore, NotAfter: seen.NotAfter})
		}
	}
	add(model.ServerCertificate, c.Server)
	add(model.PeerCertificate, c.Peer)
	add(model.ClientCertificate, c.Client)
	add(model.CACertificate, c.CA)
	return all
}

// Certificates returns the certificates of the last handshake.
func (c *Client) Certificates() Certificates {
	c.handshakes.mu.Lock()
	defer c.handshakes.mu.Unlock()
	return c.handshakes.last
}

// handshakes keeps the certificates of the last handshake.
type handshakes struct {
	mu   sync.Mutex
	last Certificates
}

// watch returns a configuration that notes whether the member requests our certificate.
func (h *handshakes) watch(config *tls.Config) *tls.Config {
	own := config.Certificates
	if len(own) == 0 || config.GetClientCertificate != nil {
		return config
	}
	config = config.Clone()
	config.GetClientCertificate = func(r *tls.CertificateRequestInfo) (*tls.Certificate, error) {
		h.mu.Lock()
		h.last.Client = own[0].Leaf
		h.mu.Unlock()
		// The rest is what crypto/tls does without this function.
		if i := slices.IndexFunc(own, func(c tls.Certificate) bool { return r.SupportsCertificate(&c) == nil }); i >= 0 {
			return &own[i], nil
		}
		return new(tls.Certificate), nil
	}
	return config
}

// recordServer records the member's certificate after a handshake.
func (h *handshakes) recordServer(config *tls.Config, info credentials.AuthInfo, err error) {
	var server, ca *x509.Certificate
	var rejected *tls.CertificateVerificationError
	if errors.As(err, &rejected) && len(rejected.UnverifiedCertificates) > 0 {
		server = rejected.UnverifiedCertificates[0]
	}
	if t, ok := info.(credentials.TLSInfo); ok && len(t.State.PeerCertificates) > 0 {
		server, ca = t.State.PeerCertificates[0], findFirstExpiringCA(config, t.State)
	}
	if server == nil {
		return
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.last.Server, h.last.CA = server, ca
}

// findFirstExpiringCA returns the CA that expires first in the chain that is valid longest.
func findFirstExpiringCA(config *tls.Config, state tls.ConnectionState) *x509.Certificate {
	verified := state.VerifiedChains
	if len(verified) == 0 { // With AnyName, crypto/tls has not built the chains.
		verified, _ = buildChains(config.RootCAs, state.PeerCertificates)
	}
	sooner := func(a, b *x509.Certificate) int { return a.NotAfter.Compare(b.NotAfter) }
	var best *x509.Certificate
	for _, chain := range verified {
		if len(chain) < 2 {
			continue // A directly trusted certificate has no CA.
		}
		if first := slices.MinFunc(chain[1:], sooner); best == nil || sooner(best, first) < 0 {
			best = first
		}
	}
	return best
}
