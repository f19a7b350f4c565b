package live

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// failed interprets the error of a failed status request.
func (m *query) failed(ctx context.Context, err error, credentials *credentials) {
	m.live.Err = err.Error()
	if etcd.IsPermissionDenied(err) {
		m.live.Refused, m.live.Denied, m.live.LoginUnanswered = true, true, etcd.IsLoginUnanswered(err)
		return
	}
	ours, failure := m.route.Failure()
	if failure == nil && !etcd.IsNotAnswering(err) {
		return
	}
	// The port-forward also fails if it has undelivered data when the member rejects the certificate.
	cutOff := failure != nil && (strings.Contains(failure.Error(), "broken pipe") || strings.Contains(failure.Error(), "connection reset"))
	text := err.Error()
	if credentials.tls != nil && !strings.Contains(text, "tls: ") && (failure == nil || cutOff) {
		if why := m.handshake(ctx, credentials); why != nil && strings.Contains(why.Error(), remoteAlert) {
			text = fmt.Sprintf("querying etcd at %s: %v", m.live.Endpoint, why)
			m.live.Err = text
		}
	}
	if rejected := cutOff && strings.Contains(text, remoteAlert); failure != nil && !rejected {
		m.live.Err, m.live.NotAsked, m.live.Forbidden = failure.Error(), ours, apierrors.IsForbidden(failure)
		forward, _ := errors.AsType[*ForwardError](failure)
		m.isPortClosed = forward != nil && forward.Refused()
		m.isUnresolved = errors.As(failure, new(*net.DNSError))
		return
	}
	// gRPC returns handshake errors as text.
	m.hasAuthFailure = m.hasAuthFailure || slices.ContainsFunc([]string{"tls: ", "authentication handshake failed", "error reading server preface"},
		func(sign string) bool { return strings.Contains(text, sign) })
	switch {
	case strings.Contains(text, remoteAlert):
		m.live.Refused = true
		m.live.Err += ". The member does not accept the client certificate"
		if why := m.validityProblem(model.ClientCertificate); why != "" {
			m.live.Err = fmt.Sprintf("%s does not accept the client certificate, which %s", m.live.Endpoint, why)
		}
	case strings.Contains(text, "certificate has expired"):
		// According to this machine's clock, no new client can connect. Peers use other certificates, so the member may still vote.
		m.live.NotAsked = true
		why := "the server certificate " + m.validityProblem(model.ServerCertificate)
		if m.validityProblem(model.ServerCertificate) == "" {
			why = "the CA of the server certificate has expired, or is not valid yet"
		}
		m.live.Err = fmt.Sprintf("no secure connection to %s: %s. Renew the certificate, or check this machine's clock", m.live.Endpoint, why)
	case credentials.byURL && isHostnameError(text):
		m.live.NotAsked = true
		m.live.Err += ". Use a name or address that is in the certificate"
	case isHostnameError(text):
		m.live.NotAsked = true
		m.live.Err += ": issue the member a server certificate with that name"
	case strings.Contains(text, "failed to verify certificate: "):
		m.live.NotAsked = true
		m.live.Err += ". The member's certificate is not signed by the configured CA. On the command line, --cacert selects another CA"
		if pem, _ := credentials.tls.(etcd.TLSPEM); credentials.byURL && len(pem.CA) == 0 {
			m.live.Err += statusOnNode
		}
	case strings.Contains(text, "first record does not look like a TLS handshake"):
		m.live.NotAsked = true
		m.live.Err += ". The member does not use TLS"
		if credentials.byURL {
			m.live.Err += ", so the URL must begin with http://"
		}
	case credentials.byURL && credentials.tls == nil && strings.Contains(text, "error reading server preface"):
		m.live.NotAsked = true
		m.live.Err += ". If the member uses TLS, use https:// with --cacert, --cert and --key. Otherwise this may be the peer port"
	case credentials.byURL && strings.Contains(text, "handshake failed: EOF"):
		m.live.NotAsked = true // etcd closes such a connection silently
		m.live.Err += ". If the member does not use TLS, the URL must begin with http://"
	case credentials.isSchemeGuessed && strings.Contains(text, "error reading server preface"):
		m.live.NotAsked, m.mayUseTLS = true, true
		m.live.Err += ". The member may use TLS, although the workload does not say so. On the command line, give --cacert, and also --cert and --key if " +
			"etcd requires a client certificate. For tasks, name the certificates' Secret in annotation " + v1alpha1.AnnotationClientTLSSecret + " of the StatefulSet"
	}
}

// handshake performs a TLS handshake without sending data, and returns the error. Since TLS 1.3, a server rejects a client certificate
// after the client has begun to send, so a normal client may see only a broken connection.
func (m *query) handshake(ctx context.Context, credentials *credentials) error {
	ctx, cancel := context.WithTimeout(ctx, rejectionTimeout+m.routeCost)
	defer cancel()
	config, err := credentials.tls.TLSConfig()
	if err != nil {
		return err
	}
	endpoint, err := url.Parse(m.live.Endpoint)
	if err != nil {
		return err
	}
	config.ServerName = endpoint.Hostname()
	raw, err := m.route.Dial(ctx, endpoint.Host)
	if err != nil {
		return err
	}
	defer raw.Close()
	defer context.AfterFunc(ctx, func() { _ = raw.Close() })()
	conn := tls.Client(raw, config)
	if err := conn.HandshakeContext(ctx); err != nil {
		return err
	}
	_, err = conn.Read(make([]byte, 1))
	return err
}

// remoteAlert is the prefix of the crypto/tls error for a rejection by the other side.
const remoteAlert = "remote error: tls: "

// isHostnameError reports whether an error text comes from crypto/x509.HostnameError, which means that the certificate lacks the requested name.
func isHostnameError(text string) bool {
	return slices.ContainsFunc([]string{"certificate is valid for ", "certificate is not valid for any names", "doesn't contain any IP SANs", "relies on legacy Common Name"},
		func(sign string) bool { return strings.Contains(text, sign) })
}
