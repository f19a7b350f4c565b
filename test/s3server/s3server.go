// Package s3server starts an S3 server on loopback. The server comes from package memory, or is SeaweedFS from conda-forge if SOAK=1.
package s3server

import (
	"bytes"
	"context"
	"encoding/pem"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/etcdmember/kubectl-etcdmember/test/s3server/memory"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// Bucket exists on each server.
const Bucket = "backups"

// Server is an S3 server behind a proxy with TLS.
type Server struct {
	// URL and the PEM-encoded CA belong to the proxy. Direct is the URL of the server itself, without TLS.
	URL, CA, Direct string
	// Client bypasses the proxy, for the test's own requests.
	Client *minio.Client
	// Stop stops the server abruptly, as a power cut would. Restart starts the server again with the same objects.
	Stop, Restart func()

	intercept atomic.Pointer[Interceptor]
}

// Interceptor handles each request at the proxy. next forwards the request to the server.
type Interceptor func(w http.ResponseWriter, r *http.Request, next http.Handler)

// Intercept sets the interceptor for later requests. With nil, requests are forwarded unchanged.
func (s *Server) Intercept(i Interceptor) { s.intercept.Store(&i) }

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Isolate clears the user's AWS variables, and points the default endpoints of all AWS services at a closed loopback port.
func Isolate(t testing.TB) {
	for _, v := range os.Environ() {
		if name, _, _ := strings.Cut(v, "="); strings.HasPrefix(name, "AWS_") {
			t.Setenv(name, "")
		}
	}
	for _, name := range []string{"AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_STS", "AWS_EC2_METADATA_SERVICE_ENDPOINT"} {
		t.Setenv(name, "http://127.0.0.1:1")
	}
}

// Start starts a server that ends with the test.
func Start(t testing.TB) *Server {
	if tier.Soaking() {
		return StartSeaweedFS(t)
	}
	var stopped atomic.Bool
	handler := memory.Handler()
	direct := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if stopped.Load() {
			panic(http.ErrAbortHandler)
		}
		handler.ServeHTTP(w, r)
	}))
	t.Cleanup(direct.Close)
	s := &Server{Direct: direct.URL, Restart: func() { stopped.Store(false) }}
	s.Stop = func() {
		stopped.Store(true)
		direct.CloseClientConnections()
	}
	return s.serve(t)
}

// serve makes the bucket, and starts the proxy.
func (s *Server) serve(t testing.TB) *Server {
	target, err := url.Parse(s.Direct)
	must(t, err)
	s.Client = Connect(t, target.Host, nil)
	next := httputil.NewSingleHostReverseProxy(target)
	next.ErrorLog, next.ErrorHandler = log.New(io.Discard, "", 0), func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) }
	proxy := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if i := s.intercept.Load(); i != nil && *i != nil {
			(*i)(w, r, next)
			return
		}
		next.ServeHTTP(w, r)
	}))
	proxy.Config.ErrorLog = next.ErrorLog
	proxy.StartTLS()
	t.Cleanup(proxy.Close)
	s.URL, s.CA = proxy.URL, string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: proxy.Certificate().Raw}))
	return s
}

// Connect creates the Bucket on a server without TLS, waits until uploads succeed, and returns the client. transport may be nil.
func Connect(t testing.TB, address string, transport http.RoundTripper) *minio.Client {
	t.Helper()
	client, err := minio.New(address, &minio.Options{
		Creds: credentials.NewStaticV4(memory.KeyID, memory.SecretKey, ""), Region: "us-east-1", Transport: transport, MaxRetries: 1,
	})
	must(t, err)
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	for {
		_ = client.MakeBucket(ctx, Bucket, minio.MakeBucketOptions{}) // already exists after a restart
		_, err := client.PutObject(ctx, Bucket, "ready", bytes.NewReader(make([]byte, 1<<20)), 1<<20, minio.PutObjectOptions{DisableContentSha256: true})
		if err == nil {
			return client
		}
		if ctx.Err() != nil {
			t.Fatalf("the S3 server at %s does not serve: %v", address, err)
		}
		time.Sleep(200 * time.Millisecond)
	}
}

// Getenv returns the environment variables that a client needs to reach the proxy.
func (s *Server) Getenv(name string) string {
	return map[string]string{"AWS_ACCESS_KEY_ID": memory.KeyID, "AWS_SECRET_ACCESS_KEY": memory.SecretKey, "AWS_ENDPOINT_URL": s.URL, "ETCDMEMBER_S3_CA": s.CA}[name]
}

// Put writes an object.
func (s *Server) Put(t testing.TB, key string, content []byte) {
	t.Helper()
	_, err := s.Client.PutObject(t.Context(), Bucket, key, bytes.NewReader(content), int64(len(content)), minio.PutObjectOptions{DisableContentSha256: true})
	must(t, err)
}

// Names lists the objects in a directory. The prefix must end in a slash.
func (s *Server) Names(t testing.TB, prefix string) (names []string) {
	t.Helper()
	for o := range s.Client.ListObjectsIter(t.Context(), Bucket, minio.ListObjectsOptions{Prefix: prefix}) {
		must(t, o.Err)
		names = append(names, strings.TrimPrefix(o.Key, prefix))
	}
	return names
}
