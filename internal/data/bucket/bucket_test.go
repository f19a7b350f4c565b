package bucket

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server/memory"
)

var dir = location.Location{Kind: location.Bucket, Name: s3server.Bucket, Path: "prod"}

func open(t *testing.T, s location.S3, getenv func(string) string, dial Dial) *Bucket {
	t.Helper()
	b, err := Open(dir, s, getenv, dial)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// TestInstanceCredentials: they are fetched only on request, here from a mock on loopback.
func TestInstanceCredentials(t *testing.T) {
	server := s3server.Start(t)
	var asked atomic.Int32
	mock := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked.Add(1)
		switch {
		case r.URL.Path == "/latest/api/token":
			fmt.Fprint(w, "token")
		case strings.HasSuffix(r.URL.Path, "/security-credentials/"):
			fmt.Fprint(w, "role")
		case r.Method == http.MethodPost:
			fmt.Fprintf(w, `<AssumeRoleWithWebIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/"><AssumeRoleWithWebIdentityResult><Credentials>`+
				`<AccessKeyId>%s</AccessKeyId><SecretAccessKey>%s</SecretAccessKey><Expiration>2999-01-01T00:00:00Z</Expiration>`+
				`</Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>`, memory.KeyID, memory.SecretKey)
		default:
			fmt.Fprintf(w, `{"Code":"Success","AccessKeyId":%q,"SecretAccessKey":%q,"Expiration":"2999-01-01T00:00:00Z"}`, memory.KeyID, memory.SecretKey)
		}
	}))
	defer mock.Close()
	token := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(token, []byte("token"), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, env := range map[string]map[string]string{
		"instance":     {envMetadata: mock.URL},
		"container":    {"AWS_CONTAINER_CREDENTIALS_FULL_URI": mock.URL + "/credentials"},
		"web identity": {"AWS_WEB_IDENTITY_TOKEN_FILE": token, "AWS_ENDPOINT_URL_STS": mock.URL},
	} {
		t.Run(name, func(t *testing.T) {
			s3server.Isolate(t)
			for name, value := range env {
				t.Setenv(name, value)
			}
			asked.Store(0)
			s := location.S3{Endpoint: server.URL, CA: server.CA}
			if _, err := Open(dir, s, os.Getenv, nil); err == nil || !strings.Contains(err.Error(), "--s3-instance-credentials") || asked.Load() > 0 {
				t.Errorf("unasked, there were %d requests: %v", asked.Load(), err)
			}
			s.Instance = true
			if _, err := open(t, s, os.Getenv, nil).List(t.Context()); err != nil || asked.Load() == 0 {
				t.Errorf("%d requests: %v", asked.Load(), err)
			}
		})
	}
}

// TestAddressing: the bucket is in the path unless the host name is asked for. Every connection goes to the mock.
func TestAddressing(t *testing.T) {
	var got atomic.Value
	mock := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		got.Store(r.Host + r.URL.Path)
		w.WriteHeader(http.StatusNoContent)
	}))
	defer mock.Close()
	dial := func(context.Context, string, string) (net.Conn, error) {
		return net.Dial("tcp", mock.Listener.Addr().String())
	}
	for addressing, want := range map[string]string{"": "s3.test/backups/prod/x", "path": "s3.test/backups/prod/x", "virtual": "backups.s3.test/prod/x"} {
		b := open(t, location.S3{Endpoint: "http://s3.test", Region: "eu", Addressing: addressing}, new(s3server.Server).Getenv, dial)
		if err := b.Remove(t.Context(), "x"); err != nil || got.Load() != want {
			t.Errorf("%q: %v, %v", addressing, got.Load(), err)
		}
	}
}

// TestErrors: what a server says reaches neither a terminal's controls, nor a log with the credentials in it.
func TestErrors(t *testing.T) {
	server := s3server.Start(t)
	server.Intercept(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
		http.Error(w, "\x1b[2J\nno "+memory.KeyID+" with "+memory.SecretKey+strings.Repeat("x", 900), http.StatusBadRequest)
	})
	_, err := open(t, location.S3{}, server.Getenv, nil).List(t.Context())
	if text := fmt.Sprint(err); !strings.Contains(text, "no *** with ***") || strings.ContainsAny(text, "\x1b\n") || len(text) > 600 {
		t.Errorf("%q", text)
	}
}

// TestSilence: a server that stops in the middle of an answer, and keeps the connection, does not hold a command for ever.
func TestSilence(t *testing.T) {
	defer func(before time.Duration) { idleTimeout = before }(idleTimeout)
	idleTimeout = time.Second
	server := s3server.Start(t)
	server.Intercept(func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
		w.Header().Set("Last-Modified", time.Now().UTC().Format(http.TimeFormat))
		fmt.Fprint(w, "the first half")
		w.(http.Flusher).Flush()
		<-r.Context().Done()
	})
	err := open(t, location.S3{Region: "eu"}, server.Getenv, nil).Read(t.Context(), "x", func(r io.Reader) error {
		_, _ = io.ReadAll(r)
		return nil
	})
	if err == nil || !strings.Contains(err.Error(), "was silent") {
		t.Error(err)
	}
}

// TestOtherRegion has a bucket in eu-west-1, on a mock that responds to another region as Amazon S3 does.
func TestOtherRegion(t *testing.T) {
	file := filepath.Join(t.TempDir(), "x")
	if err := os.WriteFile(file, []byte("data"), 0o600); err != nil {
		t.Fatal(err)
	}
	server, named := s3server.Start(t), atomic.Value{}
	server.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if strings.Contains(r.Header.Get("Authorization"), "/eu-west-1/") {
			next.ServeHTTP(w, r)
			return
		}
		w.Header().Set("X-Amz-Bucket-Region", named.Load().(string))
		w.WriteHeader(http.StatusMovedPermanently)
		fmt.Fprint(w, "<Error><Code>PermanentRedirect</Code><Message>Use another endpoint.</Message></Error>")
	})
	// Any request can be the first, so each gets a new client.
	fresh := func() *Bucket { return open(t, location.S3{Region: "eu-central-1"}, server.Getenv, nil) }
	ctx := t.Context()
	named.Store("eu-west-1")
	put := fresh().Put(ctx, "x", file, nil)
	objects, list := fresh().List(ctx)
	_, notes := fresh().Notes(ctx, "x")
	read := fresh().Read(ctx, "x", func(io.Reader) error { return nil })
	abort := fresh().AbortUploads(ctx, "", func(string) bool { return true })
	if err := errors.Join(put, list, notes, read, abort, fresh().Remove(ctx, "x")); err != nil || len(objects) != 1 {
		t.Errorf("got %v and the error %v, want one object", objects, err)
	}
	named.Store("")
	if _, err := fresh().List(ctx); !Misconfigured(err) {
		t.Errorf("without the name of the region, got %v, want a misconfiguration", err)
	}
}

// TestAmazonHosts opens no connection. The library replaces the host of a region that it does not know.
func TestAmazonHosts(t *testing.T) {
	for region, want := range map[string]string{"ap-southeast-6": "s3.ap-southeast-6.amazonaws.com", "xx-future-1": "s3.us-east-1.amazonaws.com"} {
		ctx, cancel := context.WithCancel(t.Context())
		never := func(context.Context, string, string) (net.Conn, error) {
			cancel()
			return nil, errors.New("the test opens no connection")
		}
		s := location.S3{Endpoint: "https://s3." + region + ".amazonaws.com", Region: region}
		if err := open(t, s, new(s3server.Server).Getenv, never).Remove(ctx, "x"); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want an error that names %s", region, err, want)
		}
		cancel()
	}
}
