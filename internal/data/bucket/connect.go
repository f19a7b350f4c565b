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
	// options are the settings of the first client. client is replaced if the server names another region.
	options minio.Options
	client  atomic.Pointer[minio.Client]
	// contacted is the URL of the last request, or nil before the first. The library replaces the hosts of Amazon S3, so it can differ from server.
	contacted atomic.Pointer[url.URL]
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
	b.options = minio.Options{
		Creds: login, Secure: server.Scheme == "https", Region: s.Region, Transport: hostRecorder{transport, b}, MaxRetries: attempts,
		BucketLookup: map[string]minio.BucketLookupType{"path": minio.BucketLookupPath, "virtual": minio.BucketLookupDNS}[s.Addressing],
	}
	if err := b.useRegion(s.Region); err != nil {
		return nil, b.explain("connect to", "", err)
	}
	return b, nil
}

// useRegion replaces the client. If the region is empty, the client asks the server.
func (b *Bucket) useRegion(region string) error {
	options := b.options
	options.Region = region
	client, err := minio.New(b.server.Host, &options)
	if err != nil {
		return err
	}
	client.SetS3EnableDualstack(false) // Private VPC endpoints do not support the dual-stack host names.
	b.client.Store(client)
	return nil
}

// send makes a request, and repeats it if the server responds that the bucket is in another region. The configured region is often only
// the region of a laptop or of the cluster, because AWS_REGION is set there for other reasons.
func (b *Bucket) send(request func(*minio.Client) error) error {
	err := request(b.client.Load())
	answer := minio.ToErrorResponse(err)
	isMisdirected := answer.StatusCode == http.StatusMovedPermanently || answer.StatusCode == http.StatusBadRequest
	if !isMisdirected || answer.Region == "" || answer.Region == b.options.Region {
		return err
	}
	if b.useRegion(answer.Region) != nil {
		return err
	}
	return request(b.client.Load())
}

// hostRecorder remembers the host of each request.
type hostRecorder struct {
	http.RoundTripper
	bucket *Bucket
}

func (h hostRecorder) RoundTrip(r *http.Request) (*http.Response, error) {
	h.bucket.contacted.Store(&url.URL{Scheme: r.URL.Scheme, Host: r.URL.Host})
	return h.RoundTripper.RoundTrip(r)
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
