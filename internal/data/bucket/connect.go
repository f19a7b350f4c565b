// Package bucket reads and writes the files of one directory in an S3-compatible store. It is the only user of minio-go.
package bucket

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"golang.org/x/crypto/x509roots/fallback/bundle"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
)

const (
	// attempts is the maximum number of times that a request is sent. connectTimeout is the timeout for connecting.
	attempts, connectTimeout = 4, 10 * time.Second
	// envMetadata is the variable that overrides the address of the instance metadata service.
	envMetadata = "AWS_EC2_METADATA_SERVICE_ENDPOINT"
)

// idleTimeout is how long a connection may be idle. A timeout for whole requests would abort slow uploads that are still making progress.
var idleTimeout = time.Minute

// Dial opens a connection.
type Dial func(ctx context.Context, network, address string) (net.Conn, error)

// Bucket is a directory in a bucket.
type Bucket struct {
	// Dir is the location of the directory.
	Dir    location.Location
	server *url.URL
	client *minio.Client
	// hidden contains the credentials, which are redacted because a server may repeat them in errors.
	hidden []string
}

// Open creates a client, but does not connect yet. getenv provides the credentials, and the settings that s lacks. dial may be nil.
func Open(dir location.Location, s location.S3, getenv func(string) string, dial Dial) (*Bucket, error) {
	s = s.Or(location.FromVariables(getenv))
	server, err := s.Server()
	if err != nil {
		return nil, err
	}
	transport, err := newTransport(s.CA, dial)
	if err != nil {
		return nil, err
	}
	b := &Bucket{Dir: dir, server: server}
	for _, name := range []string{location.EnvKeyID, location.EnvSecretKey, location.EnvToken} {
		b.hidden = append(b.hidden, strings.TrimSpace(getenv(name)))
	}
	login := credentials.NewStaticV4(b.hidden[0], b.hidden[1], b.hidden[2])
	switch missing := b.hidden[0] == "" || b.hidden[1] == ""; {
	case s.Instance:
		login = instanceCredentials(getenv)
	case missing && s.Secret != "":
		return nil, fmt.Errorf("there are no credentials for %s: Secret %s must have the keys %s and %s", dir, s.Secret, location.EnvKeyID, location.EnvSecretKey)
	case missing:
		return nil, fmt.Errorf("there are no credentials for %s: set %s and %s, name a Secret that has them with --s3-secret, or use --s3-instance-credentials",
			dir, location.EnvKeyID, location.EnvSecretKey)
	}
	b.client, err = minio.New(server.Host, &minio.Options{
		Creds: login, Secure: server.Scheme == "https", Region: s.Region, Transport: transport, MaxRetries: attempts,
		BucketLookup: map[string]minio.BucketLookupType{"path": minio.BucketLookupPath, "virtual": minio.BucketLookupDNS}[s.Addressing],
	})
	if err != nil {
		return nil, b.explain("connect to", "", err)
	}
	b.client.SetS3EnableDualstack(false) // Private VPC endpoints do not support the dual-stack host names.
	return b, nil
}

// instanceCredentials returns the credentials of a web identity, of the container's agent, or else of the instance.
func instanceCredentials(getenv func(string) string) *credentials.Credentials {
	// Do not use a proxy, which would fetch the credentials of its own machine. Only the token exchange of a web identity leaves this
	// machine.
	transport := &http.Transport{}
	identity := &credentials.IAM{Client: &http.Client{Transport: transport, Timeout: connectTimeout}}
	switch {
	case getenv("AWS_WEB_IDENTITY_TOKEN_FILE") != "":
		identity.Endpoint, transport.Proxy = getenv("AWS_ENDPOINT_URL_STS"), http.ProxyFromEnvironment
		transport.TLSClientConfig = &tls.Config{RootCAs: publicRoots()}
	case getenv("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI")+getenv("AWS_CONTAINER_CREDENTIALS_FULL_URI") == "":
		identity.Endpoint = getenv(envMetadata)
	}
	return credentials.New(identity)
}

func newTransport(ca string, dial Dial) (*http.Transport, error) {
	roots := publicRoots()
	if ca != "" && !roots.AppendCertsFromPEM([]byte(ca)) {
		return nil, errors.New("the CA of the S3 server has no certificate in PEM: correct --s3-cacert, or the key ca.crt of the Secret")
	}
	t := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, MaxIdleConnsPerHost: threads, IdleConnTimeout: idleTimeout / 2, DisableCompression: true}
	if dial == nil {
		dial, t.Proxy = (&net.Dialer{Timeout: connectTimeout}).DialContext, http.ProxyFromEnvironment
	}
	limit := idleTimeout
	t.DialContext = func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := dial(ctx, network, address)
		if err != nil {
			return nil, err
		}
		w := &idleClosingConn{Conn: conn, limit: limit}
		w.timer = time.AfterFunc(limit, func() {
			w.silent.Store(true)
			_ = conn.Close()
		})
		return w, nil
	}
	return t, nil
}

// publicRoots returns the system's root CAs. In an image without any, such as the agent's image, it returns Mozilla's root CAs.
func publicRoots() *x509.CertPool {
	pool := x509.NewCertPool()
	if system, err := x509.SystemCertPool(); err == nil && !system.Equal(pool) {
		return system
	}
	for root := range bundle.Roots() {
		if cert, err := x509.ParseCertificate(root.Certificate); err == nil {
			pool.AddCertWithConstraint(cert, root.Constraint)
		}
	}
	return pool
}

// idleClosingConn is a connection that a timer closes after an idle period. A timer is needed because a port-forward does not support deadlines.
type idleClosingConn struct {
	net.Conn
	limit  time.Duration
	timer  *time.Timer
	silent atomic.Bool
}

func (w *idleClosingConn) Read(p []byte) (int, error)  { return w.note(w.Conn.Read(p)) }
func (w *idleClosingConn) Write(p []byte) (int, error) { return w.note(w.Conn.Write(p)) }

func (w *idleClosingConn) note(n int, err error) (int, error) {
	if err != nil && w.silent.Load() {
		return n, fmt.Errorf("the server was silent for %s", w.limit)
	}
	w.timer.Reset(w.limit)
	return n, err
}
