package live

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/client-go/rest"
)

// TestSidecar: its certificate is verified, it gets none of ours, and it can't send us to a path that acts.
func TestSidecar(t *testing.T) {
	ca, other := newAuthority(t, "ca"), newAuthority(t, "other")
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		data := map[string][]byte{"bundle.crt": ca.Cert}
		if strings.HasSuffix(r.URL.Path, "/other") {
			data["bundle.crt"] = other.Cert
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(map[string]any{"data": data})
	}))
	t.Cleanup(api.Close)
	for _, tc := range []struct{ name, secret, err string }{
		{"main-0.main-peer.ns.svc", "ca", ""},
		{"main-local", "ca", ""},
		{"main-local", "other", "unknown authority"},
		{"events-local", "ca", "is valid for"},
	} {
		pair, err := issue(t, ca, tc.name).TLS()
		if err != nil {
			t.Fatal(err)
		}
		sidecar := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			switch {
			case len(r.TLS.PeerCertificates) > 0:
				t.Error("the sidecar got a client certificate")
			case r.URL.Path == "/metrics":
				_, _ = io.WriteString(w, "metrics")
			case r.URL.Path == "/snapshot/latest":
				http.Redirect(w, r, "/snapshot/full", http.StatusFound)
			default:
				t.Errorf("%s was requested", r.URL)
			}
		}))
		sidecar.TLS, sidecar.Config.ErrorLog = &tls.Config{Certificates: []tls.Certificate{pair}, ClientAuth: tls.RequestClientCert}, log.New(io.Discard, "", 0)
		sidecar.StartTLS()
		t.Cleanup(sidecar.Close)
		l, err := New(&rest.Config{Host: api.URL}, Options{InCluster: true, Timeout: inTime, Dialer: func(ctx context.Context, address string) (net.Conn, error) {
			if address != "main-0.main-peer.ns.svc:8080" {
				t.Errorf("it connects to %s", address)
			}
			return new(net.Dialer).DialContext(ctx, "tcp", sidecar.Listener.Addr().String())
		}})
		if err != nil {
			t.Fatal(err)
		}
		c, s := clusterOf("main-0"), Sidecar{Port: 8080, CASecret: tc.secret, CAKey: "bundle.crt"}
		c.Access.Service, c.Access.ClientSecret = "main-peer", "client"
		text, err := l.SidecarMetrics(t.Context(), c, &c.Members[0], s)
		if tc.err == "" && (err != nil || string(text) != "metrics") || tc.err != "" && (err == nil || !strings.Contains(err.Error(), tc.err)) {
			t.Errorf("%+v: %q, %v", tc, text, err)
		}
		if _, err := l.SidecarSnapshots(t.Context(), c, &c.Members[0], s); tc.err == "" && (err == nil || !strings.Contains(err.Error(), "302")) {
			t.Errorf("%+v: a redirect gives %v", tc, err)
		}
	}
}

// TestReadAfterStatus: only a read that begins after the status confirms the index in it.
func TestReadAfterStatus(t *testing.T) {
	var answered atomic.Bool
	member := &fakeEtcd{id: 0xa0, leader: 0xa0, quota: 1, fail: func(_ context.Context, question string) error {
		if question == "status" {
			time.Sleep(100 * time.Millisecond)
			answered.Store(true)
		} else if question == "read" && !answered.Load() {
			t.Error("the read came before the status was answered")
		}
		return nil
	}}
	c := clusterOf("main-0")
	ask(t, asks(Options{ReadAfterStatus: true}, map[string]string{"main-0": member.serve(t, nil)}), c)
	if live := c.Members[0].Live.Value; !live.Serves {
		t.Errorf("%+v", live)
	}
}

func TestNoElection(t *testing.T) {
	for member, serves := range map[*fakeEtcd]bool{{id: 0xa0, leader: 0xa0, quota: 1}: true, {id: 0xa0, quota: 1}: false} {
		c := clusterOf("main-0")
		ask(t, asks(Options{NoElection: true}, map[string]string{"main-0": member.serve(t, nil)}), c)
		if live := c.Members[0].Live.Value; live.Serves != serves || live.Err != "" {
			t.Errorf("with leader %x: got %+v, want it to answer, and to serve: %t", member.leader, live, serves)
		}
	}
}
