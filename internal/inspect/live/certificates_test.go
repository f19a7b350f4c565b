package live

import (
	"crypto/tls"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
)

const day = 24 * time.Hour

// ending issues a certificate that ends after some days. It begins a year earlier, or if that is later, when it is told.
func ending(t *testing.T, ca *pki.Authority, days int, from time.Time, names ...string) pki.Pair {
	t.Helper()
	end := time.Now().Add(time.Duration(days) * day)
	begin := end.Add(-365 * day)
	if from.After(begin) {
		begin = from
	}
	pair, err := ca.Issue(pki.Subject{CommonName: "etcd", Names: names, Server: true, Client: true, NotBefore: begin, NotAfter: end})
	if err != nil {
		t.Fatal(err)
	}
	return pair
}

// secured is a server's configuration that requires client certificates.
func secured(t *testing.T, ca *pki.Authority, pair pki.Pair) *tls.Config {
	t.Helper()
	cert, err := pair.TLS()
	if err != nil {
		t.Fatal(err)
	}
	return &tls.Config{Certificates: []tls.Certificate{cert}, ClientCAs: ca.Pool(), ClientAuth: tls.RequireAndVerifyClientCert}
}

// TestOutdatedCertificates: the error names the certificate that is not valid now, and since when.
func TestOutdatedCertificates(t *testing.T) {
	ca := newAuthority(t, "ca")
	date := func(days int) string { return time.Now().Add(time.Duration(days) * day).UTC().Format("2006-01-02") }
	tomorrow := time.Now().Add(day)
	for name, tc := range map[string]struct {
		server, client    pki.Pair
		err               string
		notAsked, refused bool
		left              []int
	}{
		"all valid":                   {ending(t, ca, 12, time.Time{}, "n1"), ending(t, ca, 40, time.Time{}), "", false, false, []int{12, 40, 365}},
		"the member's has expired":    {ending(t, ca, -3, time.Time{}, "n1"), ending(t, ca, 40, time.Time{}), "no secure connection to https://n1:2379: the server certificate expired at " + date(-3), true, false, []int{-3}},
		"the member's is too young":   {ending(t, ca, 9, tomorrow, "n1"), ending(t, ca, 40, time.Time{}), "the server certificate is not valid before " + date(1), true, false, []int{9}},
		"the client's has expired":    {ending(t, ca, 12, time.Time{}, "n1"), ending(t, ca, -2, time.Time{}), "https://n1:2379 does not accept the client certificate, which expired at " + date(-2), false, true, []int{12, -2, 365}},
		"the client's is not yet one": {ending(t, ca, 12, time.Time{}, "n1"), ending(t, ca, 8, tomorrow), "does not accept the client certificate, which is not valid before " + date(1), false, true, []int{12, 8, 365}},
	} {
		t.Run(name, func(t *testing.T) {
			address := (&fakeEtcd{id: 0xa0, quota: 1, members: []*pb.Member{{ID: 0xa0, Name: "cp-1"}}}).serve(t, secured(t, ca, tc.server))
			given := etcd.TLSPEM{CA: ca.Cert, Cert: tc.client.Cert, Key: tc.client.Key}
			c, err := NewEndpoints(Options{Timeout: inTime, TLS: given, Dialer: network(map[string]string{"n1": address})}).Cluster(t.Context(), []string{"https://n1:2379"})
			if err != nil || len(c.Members) != 1 {
				t.Fatalf("%+v, %v", c, err)
			}
			live := c.Members[0].Live.Value
			if !strings.Contains(live.Err, tc.err) || (live.Err == "") != (tc.err == "") || live.NotAsked != tc.notAsked || live.Refused != tc.refused {
				t.Errorf("%+v\nwant %q", live, tc.err)
			}
			var left []int
			for _, c := range live.Certificates {
				left = append(left, c.DaysLeft(time.Now()))
			}
			if fmt.Sprint(left) != fmt.Sprint(tc.left) {
				t.Errorf("days left: %v, want %v", left, tc.left)
			}
		})
	}
}

// withMetrics serves a member and its metrics on one port, as etcd does.
func withMetrics(t *testing.T, f *fakeEtcd, config *tls.Config, metrics string) string {
	t.Helper()
	g := grpc.NewServer()
	pb.RegisterKVServer(g, f)
	pb.RegisterClusterServer(g, f)
	pb.RegisterMaintenanceServer(g, f)
	web := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/metrics" {
			fmt.Fprint(w, metrics)
			return
		}
		g.ServeHTTP(w, r)
	}))
	web.TLS, web.EnableHTTP2 = config, true
	web.StartTLS()
	t.Cleanup(web.Close)
	return web.Listener.Addr().String()
}

// TestDetails: what is read only on request, with the peer's certificate from a port that accepts no clients.
func TestDetails(t *testing.T) {
	noLeak(t)
	ca, peers := newAuthority(t, "ca"), newAuthority(t, "peers")
	const metrics = "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.016\"} 0\netcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.032\"} 100\n" +
		"etcd_disk_wal_fsync_duration_seconds_bucket{le=\"+Inf\"} 100\netcd_server_quota_backend_bytes 77\n"
	peer := httptest.NewUnstartedServer(nil)
	peer.TLS = secured(t, peers, ending(t, peers, 5, time.Time{}, "n1"))
	peer.Config.ErrorLog = log.New(io.Discard, "", 0) // the handshake is never finished
	peer.StartTLS()
	t.Cleanup(peer.Close)
	member := &fakeEtcd{id: 0xa0, members: []*pb.Member{{ID: 0xa0, Name: "cp-1", PeerURLs: []string{"http://n1:1", "https://n1-peer:2380"}}}}
	client := ending(t, ca, 40, time.Time{})
	options := Options{Timeout: inTime, TLS: etcd.TLSPEM{CA: ca.Cert, Cert: client.Cert, Key: client.Key}, Dialer: network(map[string]string{
		"n1": withMetrics(t, member, secured(t, ca, ending(t, ca, 12, time.Time{}, "n1")), metrics), "n1-peer": peer.Listener.Addr().String(),
	})}
	for _, details := range []bool{true, false} {
		options.Details = details
		c, err := NewEndpoints(options).Cluster(t.Context(), []string{"https://n1:2379"})
		if err != nil {
			t.Fatal(err)
		}
		m := c.Members[0]
		first, _ := m.FirstToExpire()
		want, fsync := model.ServerCertificate, model.Latency{}
		if details {
			want, fsync = model.PeerCertificate, model.Latency{P99: 31840 * time.Microsecond, Count: 100}
		}
		// A status without a quota is one of etcd before 3.6: its metrics have it, whether or not details are wanted.
		if !m.Live.Value.Serves || first.Use != want || m.Live.Value.Fsync != fsync || m.Live.Value.Commit.Count != 0 || m.DBSizeQuota.Value != 77 {
			t.Errorf("details %t: %+v, quota %d", details, m.Live.Value, m.DBSizeQuota.Value)
		}
	}
}
