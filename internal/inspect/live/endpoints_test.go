package live

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// network leads from the hosts in URLs to the test's own listeners. Other hosts do not exist, and none is looked up.
func network(hosts map[string]string) etcd.Dialer {
	return func(ctx context.Context, address string) (net.Conn, error) {
		host, _, err := net.SplitHostPort(address)
		if err != nil {
			return nil, err
		}
		to := hosts[host]
		if to == "" {
			return nil, &net.OpError{Op: "dial", Net: "tcp", Err: &net.DNSError{Err: "no such host", Name: host, IsNotFound: true}}
		}
		return new(net.Dialer).DialContext(ctx, "tcp", to)
	}
}

// frozen accepts connections, as the kernel does for a process that is stopped, and never answers.
func frozen(t *testing.T) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	return l.Addr().String()
}

func TestEndpoints(t *testing.T) {
	noLeak(t)
	list := []*pb.Member{
		{ID: 0xa0, Name: "cp-1", PeerURLs: []string{"http://n1:2380"}, ClientURLs: []string{"http://n1:2379"}},
		{ID: 0xa1, Name: "cp-2", PeerURLs: []string{"http://n2:2380"}, ClientURLs: []string{"http://127.0.0.1:2379", "http://n2:2379"}},
		{ID: 0xa2, Name: "cp-3", PeerURLs: []string{"http://n3:2380"}, ClientURLs: []string{"http://n3:2379"}},
	}
	serve := func(id uint64, members []*pb.Member) string {
		return (&fakeEtcd{id: id, leader: 0xa0, quota: 1, revision: 7, members: members}).serve(t, nil)
	}
	hosts := map[string]string{"n1": serve(0xa0, list), "alias": "", "n2": serve(0xa1, list), "n3": frozen(t), "silent": frozen(t)}
	hosts["alias"] = hosts["n1"]
	lost := append([]*pb.Member{}, list[:1]...)
	lost = append(lost,
		&pb.Member{ID: 0xa1, Name: "cp-2", ClientURLs: []string{"http://localhost:2379", "http://0.0.0.0:2379"}},
		&pb.Member{ID: 0xa3, PeerURLs: []string{"http://n4:2380"}},
		&pb.Member{ID: 0xa4, Name: "cp-5", ClientURLs: []string{"http://alias:2379"}},
		&pb.Member{ID: 0xa5, Name: "cp-6", ClientURLs: []string{"http://gone:2379"}},
	)
	hosts["lost"] = serve(0xa0, lost)
	hosts["lost2"] = serve(0xa0, lost[:2])
	for name, tc := range map[string]struct {
		urls, want, problems []string
	}{
		"all": {urls: []string{"n1", "n2", "n3"}, want: []string{"cp-1 a0 serves", "cp-2 a1 serves", "cp-3 a2 the request timed out"}},
		"one": {urls: []string{"n1"}, want: []string{"cp-1 a0 serves", "cp-2 a1 serves", "cp-3 a2 the request timed out"}},
		"one twice, and a wrong one": {
			urls: []string{"alias", "n1", "typo"}, want: []string{"cp-1 a0 serves", "cp-2 a1 serves", "cp-3 a2 the request timed out"},
			problems: []string{"http://typo:2379: no member advertises this URL, and no member responds there: dial tcp: lookup typo: no such host: check the host name"},
		},
		"by elimination":    {urls: []string{"lost2", "silent"}, want: []string{"cp-1 a0 serves", "cp-2 a1 the request timed out"}},
		"none that answers": {urls: []string{"silent", "typo"}, want: []string{"silent:2379  the request timed out", "typo:2379  not asked: dial tcp: lookup typo: no such host: check the host name"}},
		"members that can't be found": {urls: []string{"lost"}, want: []string{
			"a3 a3 not asked: the member has never started", "cp-1 a0 serves", `cp-2 a1 not asked: the member advertises only ["http://localhost:2379" "http://0.0.0.0:2379"], which cannot be used from here. Add a reachable URL to --endpoints`,
			"cp-5 a4 not asked: http://alias:2379 leads to member a0 from here. Add a URL that reaches the intended member to --endpoints", "cp-6 a5 not asked: dial tcp: lookup gone: no such host: check the host name",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			e := NewEndpoints(Options{Timeout: patience, Dialer: network(hosts), Hash: true, Hasher: compare.Space{}.Each})
			var urls []string
			for _, host := range tc.urls {
				urls = append(urls, "http://"+host+":2379")
			}
			begun := time.Now()
			c, err := e.Cluster(t.Context(), urls)
			if err != nil || time.Since(begun) > 3*patience {
				t.Fatalf("%v after %s", err, time.Since(begun))
			}
			var got, problems []string
			for _, m := range c.Members {
				live := m.Live.Value
				text := live.Err
				switch {
				case live.Serves && live.Hash != nil:
					text = "serves"
				case live.NotAsked:
					text = "not asked: " + live.Err
				case strings.HasSuffix(live.Err, "the request timed out") && live.Reached:
					text = "the request timed out"
				}
				got = append(got, fmt.Sprintf("%s %s %s", m.Name, m.ID.Value, text))
			}
			for _, p := range c.Problems {
				problems = append(problems, fmt.Sprintf("%s: %v", p.Subject, p.Err))
			}
			if strings.Join(got, "\n") != strings.Join(tc.want, "\n") || strings.Join(problems, "\n") != strings.Join(tc.problems, "\n") {
				t.Errorf("%s\n%s\nwant %s\n%s", strings.Join(got, "\n"), problems, strings.Join(tc.want, "\n"), tc.problems)
			}
		})
	}
}

// TestEndpointsTLS: what is wrong with a URL or a certificate is our failure, and its message says what to change.
func TestEndpointsTLS(t *testing.T) {
	ca, other := newAuthority(t, "ca"), newAuthority(t, "other")
	pair, err := issue(t, ca, "n1").TLS()
	if err != nil {
		t.Fatal(err)
	}
	config := &tls.Config{Certificates: []tls.Certificate{pair}, ClientCAs: ca.Pool(), ClientAuth: tls.RequireAndVerifyClientCert}
	own := []*pb.Member{{ID: 0xa0, Name: "cp-1"}}
	secure := (&fakeEtcd{id: 0xa0, quota: 1, members: own}).serve(t, config)
	hosts := map[string]string{"n1": secure, "alias": secure, "plain": (&fakeEtcd{id: 0xa0, quota: 1, members: own}).serve(t, nil)}
	client, foreign := issue(t, ca), issue(t, other)
	good := etcd.TLSPEM{CA: ca.Cert, Cert: client.Cert, Key: client.Key}
	for name, tc := range map[string]struct {
		url     string
		given   etcd.TLSPEM
		err     string
		refused bool
	}{
		"right":                  {url: "https://n1:2379", given: good},
		"plain":                  {url: "http://plain:2379", given: good},
		"http, and it uses TLS":  {url: "http://n1:2379", given: good, err: "If the member uses TLS, use https:// with --cacert, --cert and --key"},
		"https, and it has none": {url: "https://plain:2379", given: good, err: "The member does not use TLS, so the URL must begin with http://"},
		"another name":           {url: "https://alias:2379", given: good, err: "certificate is valid for n1, not alias. Use a name or address that is in the certificate"},
		"another CA":             {url: "https://n1:2379", given: etcd.TLSPEM{CA: other.Cert, Cert: client.Cert, Key: client.Key}, err: "--cacert selects another CA"},
		"another's certificate":  {url: "https://n1:2379", given: etcd.TLSPEM{CA: ca.Cert, Cert: foreign.Cert, Key: foreign.Key}, err: "The member does not accept the client certificate", refused: true},
		"no certificate":         {url: "https://n1:2379", given: etcd.TLSPEM{CA: ca.Cert}, err: "The member does not accept the client certificate", refused: true},
	} {
		t.Run(name, func(t *testing.T) {
			c, err := NewEndpoints(Options{Timeout: inTime, TLS: tc.given, Dialer: network(hosts)}).Cluster(t.Context(), []string{tc.url})
			if err != nil || len(c.Members) != 1 {
				t.Fatalf("%+v, %v", c, err)
			}
			live := c.Members[0].Live.Value
			if !strings.Contains(live.Err, tc.err) || (live.Err == "") != (tc.err == "") || live.Refused != tc.refused || live.NotAsked != (tc.err != "" && !tc.refused) {
				t.Errorf("%+v\nwant %q", live, tc.err)
			}
		})
	}
	if c, _ := NewEndpoints(Options{}).Cluster(t.Context(), nil); len(c.Members) != 0 || c.Unmanaged != model.ByEndpoints {
		t.Errorf("of no URL: %+v", c)
	}
}

// TestOwnURLs: a member is reached at the URL that it advertises, if that works, and not at a balancer's.
func TestOwnURLs(t *testing.T) {
	list := []*pb.Member{{ID: 0xa0, Name: "cp-1", ClientURLs: []string{"http://n1:2379"}}, {ID: 0xa1, Name: "cp-2", ClientURLs: []string{"http://n2:2379"}}}
	first := (&fakeEtcd{id: 0xa0, quota: 1, members: list}).serve(t, nil)
	for want, own := range map[string]string{"http://n1:2379": first, "http://balancer:2379": ""} {
		e := NewEndpoints(Options{Timeout: inTime, Dialer: network(map[string]string{"balancer": first, "n1": own})})
		c, err := e.Cluster(t.Context(), []string{"http://balancer:2379"})
		if got := c.Member("cp-1").Live.Value; err != nil || got.Endpoint != want || !got.Serves {
			t.Errorf("got %+v, %v; want it to serve at %s", got, err, want)
		}
	}
}

// TestClientsCheckID: the clients of controller and plugin do not act on a member with another ID than was observed, or with none.
func TestClientsCheckID(t *testing.T) {
	hosts := map[string]string{"main-0": (&fakeEtcd{id: 0xa0}).serve(t, nil)}
	for id, want := range map[string]error{"a0": nil, "a1": etcd.ErrOtherMember, "": etcd.ErrOtherMember} {
		c := clusterOf("main-0")
		m := &c.Members[0]
		m.ID.Value, m.Live.Value.Endpoint = id, "http://main-0:2379"
		inPod, podErr := asks(Options{}, hosts).Client(t.Context(), c, m)
		atURL, urlErr := NewEndpoints(Options{Timeout: inTime, Dialer: network(hosts)}).Client(m)
		if err := errors.Join(podErr, urlErr); err != nil {
			t.Fatal(err)
		}
		for where, client := range map[string]*MemberClient{"in a pod": inPod, "at a URL": atURL} {
			if _, err := client.HashKV(t.Context(), 0); !errors.Is(err, want) {
				t.Errorf("member %q %s: got %v, want %v", id, where, err, want)
			}
			client.Close()
		}
	}
}
