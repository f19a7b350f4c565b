package live

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// guard is the authentication of fake members. Real ones are in test/e2e.
type guard struct {
	pb.UnimplementedAuthServer
	logins atomic.Int32
}

func (g *guard) Authenticate(_ context.Context, r *pb.AuthenticateRequest) (*pb.AuthenticateResponse, error) {
	if g.logins.Add(1); r.GetName()+":"+r.GetPassword() != "root:horse" && r.GetName()+":"+r.GetPassword() != "ops:staple" {
		return nil, rpctypes.ErrGRPCAuthFailed
	}
	return &pb.AuthenticateResponse{Token: "t"}, nil
}

// serve starts a member that wants a token, and returns its address.
func (g *guard) serve(t *testing.T, learner bool) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := grpc.NewServer(grpc.UnaryInterceptor(func(ctx context.Context, r any, _ *grpc.UnaryServerInfo, handle grpc.UnaryHandler) (any, error) {
		_, login := r.(*pb.AuthenticateRequest)
		switch _, status := r.(*pb.StatusRequest); {
		case learner && !status:
			return nil, rpctypes.ErrGRPCNotSupportedForLearner
		case !login && len(metadata.ValueFromIncomingContext(ctx, rpctypes.TokenFieldNameGRPC)) == 0:
			return nil, rpctypes.ErrGRPCUserEmpty
		}
		return handle(ctx, r)
	}))
	member := &fakeEtcd{id: 0xa0, leader: 0xa0, quota: 1}
	pb.RegisterKVServer(s, member)
	pb.RegisterClusterServer(s, member)
	pb.RegisterMaintenanceServer(s, member)
	pb.RegisterAuthServer(s, g)
	go func() { _ = s.Serve(listener) }()
	t.Cleanup(s.Stop)
	return listener.Addr().String()
}

// withSecrets makes a Querier whose members are at addresses, and whose API server has some Secrets and forbids others. It counts their reads.
func withSecrets(t *testing.T, o Options, addresses map[string]string) (*Querier, *atomic.Int32) {
	t.Helper()
	secrets := map[string]map[string][]byte{
		"root": {"k": []byte("horse\n")}, "ops": {"k": []byte("staple"), "username": []byte("ops")}, "old": {"k": []byte("old horse")}, "empty": {},
	}
	reads := &atomic.Int32{}
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		reads.Add(1)
		if data, ok := secrets[strings.TrimPrefix(r.URL.Path, "/api/v1/namespaces/ns/secrets/")]; ok {
			_ = json.NewEncoder(w).Encode(map[string]any{"data": data})
			return
		}
		w.WriteHeader(http.StatusForbidden)
	}))
	t.Cleanup(api.Close)
	o.Timeout = inTime
	l, err := New(&rest.Config{Host: api.URL}, o)
	if err != nil {
		t.Fatal(err)
	}
	l.reach = asks(o, addresses).reach
	return l, reads
}

func lockedBy(secret string, pods ...string) *model.Cluster {
	c := clusterOf(pods...)
	c.Access.LoginSecret, c.Access.LoginKey, c.Access.UserKey = secret, "k", "username"
	return c
}

func TestGivenPasswordIsOnlyForNamedClusters(t *testing.T) {
	for secret, want := range map[string]struct {
		err    string
		logins int32
	}{"root": {"", 1}, "": {"your password is sent only to a cluster that you name", 0}} {
		g := &guard{}
		o := Options{User: etcd.User{Password: "of another cluster"}, IsUserFor: func(*model.Cluster) bool { return false }}
		l, _ := withSecrets(t, o, map[string]string{"main-0": g.serve(t, false)})
		c := lockedBy(secret, "main-0")
		ask(t, l, c)
		if got := c.Members[0].Live.Value.Err; !strings.Contains(got, want.err) || (got == "") != (want.err == "") || g.logins.Load() != want.logins {
			t.Errorf("with the Secret %q: %d logins and the error %q, want %+v", secret, g.logins.Load(), got, want)
		}
	}
}

// TestPassword: three queries in a row log in once at most, whether that works or not.
func TestPassword(t *testing.T) {
	for name, test := range map[string]struct {
		secret, given, err string
		logins             int32
	}{
		"of root":                 {secret: "root", logins: 1},
		"of another user":         {secret: "ops", logins: 1},
		"given, and none is read": {secret: "forbidden", given: "horse", logins: 1},
		"none":                    {err: "none is known: name the password's Secret in annotation etcdmember.github.io/password-secret"},
		"forbidden":               {secret: "forbidden", err: "can't read Secret ns/forbidden; grant permission to read it, or give --etcd-password-file"},
		"without the key":         {secret: "empty", err: "there is no k in Secret ns/empty"},
		"wrong":                   {secret: "old", err: `etcd does not accept user "root" with the password from Secret ns/old`, logins: 1},
	} {
		t.Run(name, func(t *testing.T) {
			g := &guard{}
			l, _ := withSecrets(t, Options{TimeoutFlag: "--member-timeout", User: etcd.User{Password: test.given}}, map[string]string{"main-0": g.serve(t, false)})
			for range 3 {
				c := lockedBy(test.secret, "main-0")
				ask(t, l, c)
				live, fails := c.Members[0].Live.Value, test.err != ""
				if !strings.Contains(live.Err, test.err) || (live.Err != "") != fails || live.Denied != fails || !live.Serves || !live.NeedsLogin || live.NotAsked {
					t.Errorf("%+v, want %q", live, test.err)
				}
				if text := fmt.Sprintf("%+v %+v %#v", c, l.o, l.o); strings.Contains(text, "horse") {
					t.Errorf("the password is in %s", text)
				}
			}
			if got := g.logins.Load(); got != test.logins {
				t.Errorf("%d logins, want %d", got, test.logins)
			}
		})
	}
}

func TestPasswordOnlyWhereNeeded(t *testing.T) {
	l, reads := withSecrets(t, Options{}, map[string]string{"main-0": (&fakeEtcd{id: 0xa0, quota: 1}).serve(t, nil)})
	c := lockedBy("root", "main-0")
	if ask(t, l, c); c.Members[0].Live.Value.Err != "" || c.Members[0].Live.Value.NeedsLogin || reads.Load() > 0 {
		t.Errorf("without authentication: %+v, after %d reads of Secrets", c.Members[0].Live.Value, reads.Load())
	}

	g := &guard{}
	l, _ = withSecrets(t, Options{Dialer: network(map[string]string{"former": g.serve(t, false)})}, nil)
	c = lockedBy("root")
	c.Members = []model.Member{{Name: "main-0", Address: "former"}}
	if ask(t, l, c); !c.Members[0].Live.Value.Denied || g.logins.Load() > 0 {
		t.Errorf("at the former address of a pod: %+v, after %d logins", c.Members[0].Live.Value, g.logins.Load())
	}
}

func TestLearnerLogsInAtOthers(t *testing.T) {
	noLeak(t)
	g := &guard{}
	l, _ := withSecrets(t, Options{}, map[string]string{"main-0": g.serve(t, false), "main-1": g.serve(t, true)})
	c := lockedBy("root", "main-0", "main-1")
	if ask(t, l, c); c.Members[1].Live.Value.Err != "" {
		t.Errorf("with a password: %+v", c.Members[1].Live.Value)
	}
	c = lockedBy("", "main-0", "main-1")
	ask(t, l, c)
	if live := c.Members[1].Live.Value; !live.Denied || !live.Learner || live.Serves {
		t.Errorf("without a password: %+v", live)
	}
}

// TestNamesInCluster: any DNS name of the pod will do, and no other.
func TestNamesInCluster(t *testing.T) {
	ca, other := newAuthority(t, "ca"), newAuthority(t, "other")
	const wrongName = "not main-0.main.ns.svc: issue the member a server certificate with that name"
	for _, test := range []struct {
		name, err string
		trusted   []byte
	}{
		{podNames("main-0", "main", "ns")[1], "", ca.Cert},
		{"*.main.ns.svc", "", ca.Cert},
		{"main-0.main", "", ca.Cert},
		{"main-1.main.ns.svc", wrongName, ca.Cert},
		{"main-0.main.ns.svc.example.org", wrongName, ca.Cert},
		{"main-0.main.ns.svc", "is not signed by the configured CA", other.Cert},
	} {
		pair, err := issue(t, ca, test.name).TLS()
		if err != nil {
			t.Fatal(err)
		}
		address := (&fakeEtcd{id: 0xa0, quota: 1}).serve(t, &tls.Config{Certificates: []tls.Certificate{pair}})
		c := clusterOf("main-0")
		c.Access.TLS, c.Access.Service = true, "main"
		ask(t, asks(Options{InCluster: true, TLS: etcd.TLSPEM{CA: test.trusted}}, map[string]string{"main-0": address}), c)
		if got := c.Members[0].Live.Value.Err; !strings.Contains(got, test.err) || (got == "") != (test.err == "") {
			t.Errorf("a certificate for %s: %q, want %q", test.name, got, test.err)
		}
	}
}
