package live

import (
	"context"
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"reflect"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestLiveFacts(t *testing.T) {
	noLeak(t)
	c := clusterOf("main-0", "main-1", "main-2")
	old := time.Now().Add(time.Hour) // however new: what the member says itself counts
	c.Members[0].Revision = model.Known[int64](1, model.SourceAgent, old)
	c.Members[0].Volume = model.Known(model.Volume{Claim: "data"}, model.SourceAgent, old)
	c.Members[1].DBSizeQuota = model.Known[int64](77, model.SourceAgent, old)
	l := asks(Options{}, map[string]string{
		"main-0": (&fakeEtcd{id: 0xa0, leader: 0xa0, revision: 7, quota: 200, errors: []string{"memberID:160 alarm:NOSPACE ", "memberID:161 alarm:CORRUPT", "alarm:NOSPACE"}}).serve(t, nil),
		"main-1": (&fakeEtcd{id: 0xa1, leader: 0xa0, revision: 7, errors: []string{"etcdserver: no leader"}}).serve(t, nil),
		"main-2": (&fakeEtcd{id: 0xa2, leader: 0, learner: true, revision: 5}).serve(t, nil),
	})
	ask(t, l, c)
	m := c.Members[0]
	got := []any{
		m.ID.Value, m.ClusterID.Value, m.State.Value, m.SubState.Value, m.DBSize.Value, m.DBSizeInUse.Value, m.DBSizeQuota.Value, m.Revision.Value,
		m.RaftTerm.Value, m.RaftIndex.Value, m.RaftAppliedIndex.Value, m.Version.Value, m.Alarms.Value, m.PeerTLS.Value, m.PeerTLS.Known(), m.Volume.Value.Claim,
	}
	want := []any{
		"a0", "c1", "Started", "Leader", int64(100), int64(50), int64(200), int64(7), int64(3), int64(9), int64(8), "3.7.3", []string{"NOSPACE"}, true, true, "data",
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("main-0: %v\nwant    %v", got, want)
	}
	for name, source := range map[string]model.Source{"ID": m.ID.Source, "revision": m.Revision.Source, "alarms": m.Alarms.Source, "peer TLS": m.PeerTLS.Source} {
		if source != model.SourceLive {
			t.Errorf("main-0: %s is of source %q", name, source)
		}
	}
	live := m.Live.Value
	if live.Endpoint != "http://main-0:2379" || live.Err != "" || !live.Reached || live.NotAsked || live.Refused || !live.Serves || live.ServeErr != "" || live.Leader != "a0" ||
		len(live.List) != 3 || live.List[0].ClientURLs[0] != "https://main-0:2379" || live.List[2].ID != "a2" || !live.List[2].Learner ||
		!reflect.DeepEqual(live.Alarms, []model.Alarm{{MemberID: "a0", Type: "NOSPACE"}, {MemberID: "a1", Type: "CORRUPT"}, {Type: "NOSPACE"}}) {
		t.Errorf("main-0: %+v", live)
	}
	m = c.Members[1]
	// Its status has no quota, and no metrics have one: what is known stays.
	if m.SubState.Value != "Follower" || m.PeerTLS.Value || !m.PeerTLS.Known() || m.DBSizeQuota.Value != 77 || m.DBSizeQuota.Source != model.SourceAgent ||
		len(m.Live.Value.Complaints) != 1 || !m.Alarms.Known() || len(m.Alarms.Value) != 0 {
		t.Errorf("main-1: %+v", m)
	}
	m = c.Members[2]
	// That a learner answers nothing but its status is no failure.
	if m.State.Value != "Starting" || m.SubState.Value != "Learner" || m.PeerTLS.Known() || !m.Live.Value.Learner || m.Live.Value.Serves || m.Live.Value.ServeErr != "" ||
		m.Live.Value.List != nil || m.Live.Value.ListErr != "" || m.Live.Value.Err != "" || m.Live.Value.Leader != "" {
		t.Errorf("main-2: %+v", m)
	}
}

// TestLiveOneTimeout checks that all members which do not respond delay the query by less than two timeouts in total.
func TestLiveOneTimeout(t *testing.T) {
	hang := func(ctx context.Context, _ string) error {
		<-ctx.Done()
		return ctx.Err()
	}
	frozen, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = frozen.Close() })
	c := clusterOf("serves", "hangs", "frozen", "unopened", "quorumless", "unacknowledged")
	c.Members[1].Revision = model.Known[int64](1, model.SourceAgent, time.Now())
	l := asks(Options{Timeout: patience, AsksTwice: true}, map[string]string{
		"serves": (&fakeEtcd{id: 0xa0, leader: 0xa0, revision: 7, quota: 1}).serve(t, nil),
		"hangs":  (&fakeEtcd{fail: hang}).serve(t, nil),
		"frozen": frozen.Addr().String(),
		"quorumless": (&fakeEtcd{id: 0xa1, revision: 6, quota: 1, fail: func(ctx context.Context, question string) error {
			if question == "read" {
				return hang(ctx, question)
			}
			return nil
		}}).serve(t, nil),
	})
	direct := l.reach
	unacknowledged := silentTunnel(t, true)
	l.reach = func(ctx context.Context, c *model.Cluster, m *model.Member) route {
		switch m.Pod {
		case "unopened":
			return &forwardRoute{port: 2379, tunnel: startTunnel(ctx, "pod ns/unopened", waitForEver)}
		case "unacknowledged":
			return &forwardRoute{port: 2379, tunnel: unacknowledged}
		default:
			return direct(ctx, c, m)
		}
	}
	if took := ask(t, l, c); took < patience || took >= 5*patience/2 { // The margin is for a busy machine.
		t.Errorf("the query took %s, want less than two timeouts of %s", took, patience)
	}
	for i, want := range []model.Live{
		{Reached: true, Serves: true},
		{Reached: true, Err: "querying etcd at http://hangs:2379 for its status: the request timed out", ServeErr: "querying etcd at http://hangs:2379 for a linearizable read: the request timed out"},
		{Reached: true, Err: "querying etcd at http://frozen:2379 for its status: the request timed out", ServeErr: "querying etcd at http://frozen:2379 for a linearizable read: the request timed out"},
		{NotAsked: true, Err: "opening a port-forward to pod ns/unopened: not done within 3.5s"},
		{Reached: true, ServeErr: "querying etcd at http://quorumless:2379 for a linearizable read: the request timed out"},
		{NotAsked: true, Err: "the port-forward to pod ns/unacknowledged was not opened in time"},
	} {
		m := c.Members[i]
		got := m.Live.Value
		if got.NotAsked {
			got.ServeErr = "" // of no interest where the way has failed
			// Whether the end of the time is noticed here or there is chance.
			if strings.Contains(got.Err, "pod ns/"+m.Pod+": not done within ") || got.Err == "the port-forward to pod ns/"+m.Pod+" was not opened in time" {
				got.Err = want.Err
			}
		}
		if got.Reached != want.Reached || got.Err != want.Err || got.NotAsked != want.NotAsked || got.Serves != want.Serves || got.ServeErr != want.ServeErr {
			t.Errorf("%s: %+v\nwant %+v", m.Name, got, want)
		}
	}
	if m := c.Members[1]; m.Revision.Value != 1 || m.ID.Known() {
		t.Errorf("a member that has not answered: %+v", m)
	}
	if m := c.Members[4]; m.ID.Value != "a1" || m.Live.Value.Leader != "" || len(m.Live.Value.List) != 3 {
		t.Errorf("a member without a quorum: %+v", m)
	}
}

func TestLiveFailures(t *testing.T) {
	nothing, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	_ = nothing.Close()
	denied := func(_ context.Context, question string) error { return rpctypes.ErrGRPCUserEmpty }
	statusDenied := func(_ context.Context, question string) error {
		if question == "status" {
			return rpctypes.ErrGRPCPermissionDenied
		}
		return nil
	}
	var reads atomic.Int32
	elected := func(_ context.Context, question string) error {
		if question == "read" && reads.Add(1) == 1 {
			return rpctypes.ErrGRPCLeaderChanged
		}
		return nil
	}
	c := clusterOf("refused", "denied", "status-denied", "elected", "corrupt", "no-pod", "forward-refused", "forward-failed")
	c.Members[5].NoPod = true
	l := asks(Options{}, map[string]string{
		"refused":       nothing.Addr().String(),
		"denied":        (&fakeEtcd{id: 1, fail: denied}).serve(t, nil),
		"status-denied": (&fakeEtcd{id: 0xa1, fail: statusDenied}).serve(t, nil),
		"elected":       (&fakeEtcd{id: 1, quota: 1, fail: elected}).serve(t, nil),
		"corrupt": (&fakeEtcd{id: 1, quota: 1, fail: func(_ context.Context, question string) error {
			if question == "read" {
				return rpctypes.ErrGRPCCorrupt
			}
			return nil
		}}).serve(t, nil),
	})
	direct := l.reach
	tunnels := map[string]*tunnel{}
	tunnels["forward-refused"] = to(t, &kubelet{serve: refuse})
	tunnels["forward-failed"] = to(t, &kubelet{serve: cantForward})
	l.reach = func(ctx context.Context, c *model.Cluster, m *model.Member) route {
		if tunnel := tunnels[m.Pod]; tunnel != nil {
			return &forwardRoute{port: 2379, tunnel: tunnel}
		}
		return direct(ctx, c, m)
	}
	ask(t, l, c)
	for i, want := range []struct {
		err                                string
		reached, notAsked, refused, serves bool
	}{
		{"connection refused", true, false, false, false},
		{"etcd asks for a password", true, false, true, true}, // a read that is denied has taken its quorum
		{"permission denied", true, false, true, true},
		{"", true, false, false, true},
		{"", true, false, false, false},
		{"the member has no pod", false, true, false, false},
		{"nothing listens on port 2379 of pod ns/main-0: connection refused", true, false, false, false},
		{"forwarding to port 2379 of pod ns/main-0: unable to do port forwarding: socat not found", false, true, false, false},
	} {
		m := c.Members[i]
		live := m.Live.Value
		if !strings.Contains(live.Err, want.err) || (live.Err == "") != (want.err == "") || live.Reached != want.reached || live.NotAsked != want.notAsked ||
			live.Refused != want.refused || live.Serves != want.serves {
			t.Errorf("%s: %+v", m.Name, live)
		}
	}
	if m := c.Members[2]; m.ID.Value != "a1" || m.ClusterID.Value != "c1" || m.State.Known() || m.PeerTLS.Value {
		t.Errorf("a member that gives its list alone: %+v", m)
	}
	if live := c.Members[4].Live.Value; !strings.Contains(live.ServeErr, "corrupt") {
		t.Errorf("a corrupt member: %+v", live)
	}
}

// TestLiveBound: however many there are, so many are asked at the same time, and no fewer than one cluster's.
func TestLiveBound(t *testing.T) {
	address := (&fakeEtcd{id: 1, quota: 1, fail: func(context.Context, string) error {
		time.Sleep(time.Millisecond)
		return nil
	}}).serve(t, nil)
	for _, hash := range []bool{false, true} {
		l := asks(Options{Hash: hash}, nil)
		var now, most atomic.Int32
		l.reach = func(context.Context, *model.Cluster, *model.Member) route {
			n := now.Add(1)
			for m := most.Load(); n > m && !most.CompareAndSwap(m, n); m = most.Load() {
			}
			return &straight{to: address, closed: func() { now.Add(-1) }}
		}
		var clusters []*model.Cluster
		for range 100 {
			clusters = append(clusters, clusterOf("main-0", "main-1", "main-2"))
		}
		if err := l.Ask(t.Context(), clusters); err != nil {
			t.Fatal(err)
		}
		for _, c := range clusters {
			for _, m := range c.Members {
				if !m.Live.Value.Serves {
					t.Fatalf("%+v", m.Live)
				}
			}
		}
		if n := most.Load(); n > maxConcurrentQueries || n < 3 {
			t.Errorf("%d members were asked at the same time: want 3 to %d", n, maxConcurrentQueries)
		}
	}
	// A cluster of more members than may be asked at once is asked all the same.
	big := clusterOf(strings.Fields(strings.Repeat("main-0 ", 2*maxConcurrentQueries))...)
	for _, hash := range []bool{false, true} {
		l := asks(Options{Hash: hash}, map[string]string{"main-0": address})
		if err := l.Ask(t.Context(), []*model.Cluster{big, big}); err != nil {
			t.Fatal(err)
		}
	}
}

func TestLiveInterrupted(t *testing.T) {
	noLeak(t)
	ctx, cancel := context.WithCancel(t.Context())
	c := clusterOf("main-0")
	l := asks(Options{}, map[string]string{"main-0": (&fakeEtcd{fail: func(ctx context.Context, _ string) error {
		cancel()
		<-ctx.Done()
		return ctx.Err()
	}}).serve(t, nil)})
	if err := l.Ask(ctx, []*model.Cluster{c, clusterOf("main-0")}); !errors.Is(err, context.Canceled) {
		t.Errorf("%v", err)
	}
}

// TestLiveThroughAPIServer: a whole way: Secret, port-forward, TLS, etcd; and what an API server refuses.
func TestLiveThroughAPIServer(t *testing.T) {
	noLeak(t)
	address := (&fakeEtcd{id: 0xa0, quota: 1}).serve(t, nil)
	forbidden := false
	a := &apiServer{websocketStatus: http.StatusForbidden, kubelet: &kubelet{serve: bridge(address)}}
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/api/v1/namespaces/ns/pods/main-0/portforward" {
			http.NotFound(w, r)
			return
		}
		a.spdyStatus = 0
		if forbidden {
			a.spdyStatus = http.StatusForbidden
		}
		a.ServeHTTP(w, r)
	}))
	t.Cleanup(api.Close)
	l, err := New(&rest.Config{Host: api.URL}, Options{Timeout: inTime})
	if err != nil {
		t.Fatal(err)
	}
	c := clusterOf("main-0")
	c.Access.Port = 4711
	ask(t, l, c)
	if live := c.Members[0].Live.Value; !live.Serves || live.Err != "" || live.Endpoint != "http://main-0:4711" || a.ports[0] != "4711" {
		t.Errorf("%+v, port %s", live, a.ports)
	}
	forbidden = true
	ask(t, l, c)
	if live := c.Members[0].Live.Value; !live.NotAsked || live.Reached || !strings.Contains(live.Err, "opening a port-forward to pod ns/main-0: ") || !strings.Contains(live.Err, "POST is not wanted") {
		t.Errorf("%+v", live)
	}
}

func TestInClusterNames(t *testing.T) {
	// The machine's own resolver is not asked.
	unresolved := func(_ context.Context, address string) (net.Conn, error) {
		host, _, _ := net.SplitHostPort(address)
		return nil, &net.OpError{Op: "dial", Net: "tcp", Err: &net.DNSError{Err: "no such host", Name: host, IsNotFound: true}}
	}
	l, err := New(&rest.Config{Host: "http://127.0.0.1:1"}, Options{InCluster: true, Dialer: unresolved})
	if err != nil || l.o.Timeout != etcd.DefaultTimeout {
		t.Fatalf("%+v, %v", l, err)
	}
	l.o.Timeout = inTime
	c := clusterOf("main-0")
	c.Access.Service = "main-peer"
	ask(t, l, c)
	if live := c.Members[0].Live.Value; live.Endpoint != "http://main-0.main-peer.ns.svc:2379" || !live.NotAsked || live.Reached || !strings.Contains(live.Err, "the name resolves only inside the cluster") {
		t.Errorf("outside of a cluster: %+v", live)
	}
}

func TestTimeoutNamesItsFlag(t *testing.T) {
	ctx, cancel := (&Querier{o: Options{Timeout: time.Millisecond, TimeoutFlag: "--member-timeout"}}).withRouteTimeout(t.Context())
	defer cancel()
	<-ctx.Done()
	if got, want := context.Cause(ctx).Error(), "not done within 5ms (a larger --member-timeout allows more time)"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
