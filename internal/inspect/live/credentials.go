package live

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/util/flowcontrol"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// credentials are what clients of a cluster present and trust.
type credentials struct {
	// read is closed when the other fields are set.
	read   chan struct{}
	scheme string
	tls    etcd.TLSSource
	// isSchemeGuessed is true if the workload does not specify whether clients use TLS.
	isSchemeGuessed bool
	// byURL is true if the user specified the members' URLs, whose scheme decides whether TLS is used.
	byURL bool
	err   error
	// ca is set even if the certificate could not be read.
	ca []byte
	// reload reloads cached credentials, at most once for all members. The function is nil if the credentials did not come from the cache.
	reload func() *credentials
}

// cachedCredentials returns credentials that were read recently, or begins to read them.
func (l *Querier) cachedCredentials(ctx context.Context, c *model.Cluster) *credentials {
	pem, ok := l.cache.get(namesOf(c))
	if !ok || !c.Access.TLS {
		return l.credentials(ctx, c)
	}
	r := &credentials{read: make(chan struct{}), scheme: "https", tls: tlsSourceFor(c, pem), ca: pem.CA, isSchemeGuessed: !c.Access.TLSKnown}
	r.reload = sync.OnceValue(func() *credentials {
		l.cache.drop(namesOf(c))
		return l.credentials(ctx, c)
	})
	close(r.read)
	return r
}

// credentials begins to read the credentials of a cluster.
func (l *Querier) credentials(ctx context.Context, c *model.Cluster) *credentials {
	r := &credentials{read: make(chan struct{}), scheme: "http", isSchemeGuessed: !c.Access.TLSKnown}
	given := l.o.TLS
	if !c.Access.TLS && (c.Access.TLSKnown || (len(given.CA) == 0 && len(given.Cert) == 0)) {
		close(r.read)
		return r
	}
	r.scheme = "https"
	go func() {
		defer close(r.read)
		ctx, cancel := l.withRouteTimeout(ctx)
		defer cancel()
		pem, err := l.readTLS(ctx, c)
		if r.ca = pem.CA; err != nil {
			r.err = fmt.Errorf("the members of %s use TLS: %w", c.Key.Argument(), err)
			return
		}
		r.tls = tlsSourceFor(c, pem)
		l.cache.keep(namesOf(c), pem)
	}()
	return r
}

// tlsSourceFor returns a TLS source that verifies the endpoint's host name only for externally managed members. A port-forward needs no such
// check, because the API server selects the pod. Inside the cluster, a pod has several names, which namedTLS checks.
func tlsSourceFor(c *model.Cluster, pem etcd.TLSPEM) etcd.TLSSource {
	pem.AnyName = len(c.External) == 0
	return pem
}

// namedTLS wraps a TLS source, and also requires the server certificate to be valid for one of several names.
type namedTLS struct {
	etcd.TLSSource
	names []string
}

// TLSConfig returns a configuration that verifies the names after the certificate chain.
func (n namedTLS) TLSConfig() (*tls.Config, error) {
	config, err := n.TLSSource.TLSConfig()
	if err != nil || config.VerifyConnection == nil {
		return config, err // without VerifyConnection, crypto/tls checks the endpoint's name
	}
	verifyChain := config.VerifyConnection
	config.VerifyConnection = func(state tls.ConnectionState) error {
		if err := verifyChain(state); err != nil {
			return err
		}
		leaf := state.PeerCertificates[0]
		if slices.ContainsFunc(n.names, func(name string) bool { return leaf.VerifyHostname(name) == nil }) {
			return nil
		}
		return &tls.CertificateVerificationError{UnverifiedCertificates: state.PeerCertificates, Err: leaf.VerifyHostname(n.names[0])}
	}
	return config, nil
}

// OnNode introduces a command to run on a control-plane node, where etcd's certificates are stored.
const OnNode = "; the certificates of kubeadm, k3s, RKE2 and k0s are found if you run this as root on a control-plane node: "

var statusOnNode = OnNode + advice.Plugin("status --endpoints", distribution.LocalEndpoint).OnNode().String()

func (l *Querier) nodeTLS() (etcd.TLSPEM, error) {
	if l.o.NodeTLS != nil && len(l.o.TLS.Cert) == 0 {
		if pem, err := l.o.NodeTLS(); err != nil || len(pem.CA) > 0 {
			return pem, err
		}
	}
	return etcd.TLSPEM{}, errors.New("the CA of their certificates is unknown: give --cacert, --cert and --key on the command line" + statusOnNode)
}

// readTLS reads the certificates and the key that the options do not provide.
func (l *Querier) readTLS(ctx context.Context, c *model.Cluster) (etcd.TLSPEM, error) {
	pem, access := l.o.TLS, c.Access
	var wg sync.WaitGroup
	var caErr, certErr error
	if len(pem.CA) == 0 {
		switch unknown := access.CASecret == "" && access.CAConfigMap == ""; {
		case unknown && c.Unmanaged == model.StaticPods:
			return l.nodeTLS()
		case unknown && c.Unmanaged != "":
			return pem, errors.New("the CA of their certificates is unknown: give --cacert, --cert and --key on the command line")
		case unknown:
			return pem, missingError{"the CA of their certificates is unknown" + l.nameAnyCA(c)}
		}
		wg.Go(func() { pem.CA, caErr = l.readCA(ctx, c.Key.Namespace, access) })
	}
	if len(pem.Cert) == 0 && access.ClientSecret != "" {
		wg.Go(func() {
			var data map[string][]byte
			if data, certErr = l.secret(ctx, c.Key.Namespace, access.ClientSecret, "--cert and --key"); certErr != nil {
				return
			}
			cert, key := access.ClientKeys()
			if pem.Cert, certErr = entry(data, c.Key.Namespace, access.ClientSecret, cert); certErr == nil {
				pem.Key, certErr = entry(data, c.Key.Namespace, access.ClientSecret, key)
			}
		})
	}
	wg.Wait()
	err := cmp.Or(caErr, certErr)
	if unread, ok := errors.AsType[*unreadError](err); ok && apierrors.IsForbidden(err) {
		if better := advice.PreferClientCertificate(c, unread.name); better != "" {
			unread.advice = better + ". Otherwise, " + unread.advice
		}
	}
	return pem, err
}

// nameAnyCA returns the advice that is appended to the error for an unknown CA.
func (l *Querier) nameAnyCA(c *model.Cluster) string {
	return ": " + l.withFlags("give --cacert on the command line, or ") + "name a Secret with ca.crt, tls.crt and tls.key: " + annotateCommand(c, "SECRET")
}

// withFlags returns advice about command-line flags, or an empty string in the controller, where the plugin's flags have no effect.
func (l *Querier) withFlags(advice string) string {
	if l.o.TimeoutFlag == "" {
		return ""
	}
	return advice
}

func (l *Querier) readCA(ctx context.Context, namespace string, access model.Access) ([]byte, error) {
	key := cmp.Or(access.CAKey, "ca.crt")
	if access.CAConfigMap == "" {
		data, err := l.secret(ctx, namespace, access.CASecret, "--cacert")
		if err != nil {
			return nil, err
		}
		return entry(data, namespace, access.CASecret, key)
	}
	var from corev1.ConfigMap
	if err := l.get(ctx, "ConfigMap", namespace, access.CAConfigMap, "--cacert", &from); err != nil {
		return nil, err
	}
	if ca := append(from.BinaryData[key], from.Data[key]...); len(ca) > 0 {
		return ca, nil
	}
	return nil, missingError{fmt.Sprintf("there is no %s in ConfigMap %s/%s", key, namespace, access.CAConfigMap)}
}

// secret reads a Secret. Errors suggest the given command-line flags as an alternative.
func (l *Querier) secret(ctx context.Context, namespace, name, flags string) (map[string][]byte, error) {
	var secret corev1.Secret
	err := l.get(ctx, "Secret", namespace, name, flags, &secret)
	return secret.Data, err
}

// get reads a Secret or a ConfigMap.
func (l *Querier) get(ctx context.Context, kind, namespace, name, flags string, into any) error {
	// There can be one such request for each cluster. The client's rate limit would make the requests time out.
	result := l.client.Get().Throttle(flowcontrol.NewFakeAlwaysRateLimiter()).
		AbsPath(coreAPI).Namespace(namespace).Resource(strings.ToLower(kind) + "s").Name(name).Do(ctx)
	raw, err := result.Raw()
	if err != nil {
		if ctx.Err() != nil {
			err = context.Cause(ctx)
		} else {
			err = result.Error() // includes the server's message, unlike the error from Raw
		}
		advice := "try again"
		switch {
		case apierrors.IsForbidden(err), apierrors.IsUnauthorized(err):
			advice = "grant permission to read it"
		case apierrors.IsNotFound(err):
			advice = "check its name"
		}
		return &unreadError{kind, namespace, name, advice + l.withFlags(", or give "+flags+" on the command line"), err}
	}
	if err := json.Unmarshal(raw, into); err != nil {
		return fmt.Errorf("can't parse %s %s/%s; give %s on the command line: %w", kind, namespace, name, flags, err)
	}
	return nil
}

// unreadError says that the API server has not returned a Secret or a ConfigMap.
type unreadError struct {
	kind, namespace, name, advice string
	cause                         error
}

func (e *unreadError) Error() string {
	return fmt.Sprintf("can't read %s %s/%s; %s: %v", e.kind, e.namespace, e.name, e.advice, e.cause)
}

func (e *unreadError) Unwrap() error { return e.cause }

func entry(data map[string][]byte, namespace, name, key string) ([]byte, error) {
	if len(data[key]) == 0 {
		return nil, missingError{fmt.Sprintf("there is no %s in Secret %s/%s", key, namespace, name)}
	}
	return data[key], nil
}

// missingError says that credentials are not where they were looked for.
type missingError struct{ text string }

func (e missingError) Error() string { return e.text }

// isMissingCredentials reports whether err means that credentials are missing or forbidden, so that a retry would not help.
func isMissingCredentials(err error) bool {
	return errors.As(err, &missingError{}) || apierrors.IsForbidden(err) || apierrors.IsNotFound(err)
}
