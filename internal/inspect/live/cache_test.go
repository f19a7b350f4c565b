package live

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"path"
	"sync"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
)

// TestLiveKeepsTLS: who asks all the time reads Secrets from time to time, and at once when they are not what members accept.
func TestLiveKeepsTLS(t *testing.T) {
	var mu sync.Mutex
	secrets, reads := map[string]map[string][]byte{}, 0
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		reads++
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(map[string]any{"apiVersion": "v1", "kind": "Secret", "data": secrets[path.Base(r.URL.Path)]})
	}))
	t.Cleanup(api.Close)

	var address string
	denies := false
	member := &fakeEtcd{id: 0xa0, quota: 1, fail: func(context.Context, string) error {
		if denies {
			return status.Error(codes.PermissionDenied, "etcdserver: permission denied")
		}
		return nil
	}}
	// serve has the member accept the clients of one CA, and show a certificate of another.
	serve := func(clients, servers *pki.Authority) {
		pair, err := issue(t, servers, "main-0.main.ns.svc").TLS()
		if err != nil {
			t.Fatal(err)
		}
		address = member.serve(t, &tls.Config{Certificates: []tls.Certificate{pair}, ClientCAs: clients.Pool(), ClientAuth: tls.RequireAndVerifyClientCert})
	}
	publish := func(clients, servers *pki.Authority) {
		client := issue(t, clients)
		mu.Lock()
		defer mu.Unlock()
		secrets["ca"] = map[string][]byte{"ca.crt": servers.Cert}
		secrets["client"] = map[string][]byte{"tls.crt": client.Cert, "tls.key": client.Key}
	}
	l, err := New(&rest.Config{Host: api.URL}, Options{Timeout: inTime, InCluster: true, KeepTLS: time.Hour})
	if err != nil {
		t.Fatal(err)
	}
	l.reach = func(context.Context, *model.Cluster, *model.Member) route { return &straight{to: address} }
	want := func(what string, answers bool, n int) {
		t.Helper()
		c := clusterOf("main-0", "main-0", "main-0")
		c.Access = model.Access{TLS: true, TLSKnown: true, CASecret: "ca", ClientSecret: "client", Service: "main"}
		reads = 0
		ask(t, l, c)
		for _, m := range c.Members {
			if live := m.Live.Value; (live.Err == "") != answers {
				t.Errorf("%s: %+v", what, live)
			}
		}
		if reads != n {
			t.Errorf("%s: %d Secrets were read, want %d", what, reads, n)
		}
	}

	first, second, third := newAuthority(t, "first"), newAuthority(t, "second"), newAuthority(t, "third")
	publish(first, first)
	serve(first, first)
	want("the first time", true, 2)
	want("again", true, 0)

	publish(first, second)
	serve(first, second)
	want("the members have certificates of another CA", true, 2)
	want("again", true, 0)

	publish(third, second)
	serve(third, second)
	want("the members accept other clients", true, 2)
	want("again", true, 0)

	serve(first, second)
	want("the Secret is not renewed yet", false, 2)
	want("and still not", false, 2)
	publish(first, second)
	want("it is", true, 2)
	want("again", true, 0)

	denies = true
	want("the user may not ask", false, 2)
	denies = false
	want("it may", true, 2)

	l.cache.ttl = 0
	want("after its time", true, 2)
}

// TestKeptTLSIsBounded: what nobody asks for any more is dropped, and there is never more than a certain amount.
func TestCacheIsBounded(t *testing.T) {
	k := &secretCache{ttl: time.Hour, of: map[secretNames]cacheEntry{}}
	big := etcd.TLSPEM{CA: make([]byte, cacheLimit/2)}
	for _, name := range []string{"a", "b", "b", "c"} {
		k.keep(secretNames{namespace: name}, big)
	}
	if _, ok := k.get(secretNames{namespace: "c"}); ok || len(k.of) != 2 || k.size != cacheLimit {
		t.Errorf("%d are kept, of %d bytes", len(k.of), k.size)
	}
	k.ttl = time.Nanosecond
	k.keep(secretNames{namespace: "c"}, big)
	if len(k.of) != 1 || k.size != cacheLimit/2 {
		t.Errorf("%d are kept, of %d bytes", len(k.of), k.size)
	}
}
