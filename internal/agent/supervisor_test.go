package agent

import (
	"context"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/etcdproc"
	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/fakedb"
)

// These tests are about state between two steps, and changes by people meanwhile. test/e2e tests the supervisor with real etcds.

// clusterAPI has the EtcdMembers of a cluster.
type clusterAPI struct {
	mu      sync.Mutex
	members []v1alpha1.EtcdMember
	pod     corev1.Pod
}

func (a *clusterAPI) GetPod(context.Context, string) (*corev1.Pod, error) { return &a.pod, nil }

func (a *clusterAPI) ListMembers(context.Context) ([]v1alpha1.EtcdMember, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.members, nil
}

func (a *clusterAPI) GetMember(context.Context, string) (*v1alpha1.EtcdMember, string, error) {
	return nil, "", nil
}

func (a *clusterAPI) GetConfigMap(context.Context, string) (*corev1.ConfigMap, error) {
	return nil, nil
}

// newTestSupervisor returns a supervisor with a data directory and an EtcdMember, and its wake channel.
func newTestSupervisor(t *testing.T, api *clusterAPI, clients map[string][]string) (*supervisor, chan struct{}) {
	t.Helper()
	dir := t.TempDir()
	command, err := etcdproc.Parse([]string{"/does/not/exist", "--name=main-0", "--data-dir=" + dir, "--listen-client-urls=http://127.0.0.1:2379",
		"--advertise-client-urls=http://main-0.main-peer:2379", "--initial-advertise-peer-urls=" + ownURL}, func(string) string { return "" })
	if err != nil {
		t.Fatal(err)
	}
	command.MemberURLs = clients
	c, log, wake := runningCore(time.Now()), testLog(t), make(chan struct{}, 1)
	c.setObject(edm(nil), time.Now())
	f := &finder{log: log}
	local := newLocalMember(c, api, command, f, newMetrics(), log, "main-0", "ns")
	local.record.load()
	a := &actor{core: c, log: log, publish: make(chan struct{}, 1)}
	return newSupervisor(local, nil, a, &RunConfig{MaxAside: 3, Signals: make(chan os.Signal)}, etcdproc.Version{}, wake), wake
}

// leader is a member with or without a quorum.
type leader struct {
	pb.UnimplementedKVServer
	pb.UnimplementedClusterServer
	pb.UnimplementedMaintenanceServer
	members []*pb.Member
	alone   atomic.Bool
	// db is its database. If it is nil, the member refuses snapshots.
	db *fakedb.Database
	// follows makes it a follower.
	follows bool
}

func (l *leader) Snapshot(r *pb.SnapshotRequest, stream pb.Maintenance_SnapshotServer) error {
	if l.db == nil {
		return l.UnimplementedMaintenanceServer.Snapshot(r, stream)
	}
	return l.db.Send(stream)
}

func (l *leader) Status(context.Context, *pb.StatusRequest) (*pb.StatusResponse, error) {
	s := &pb.StatusResponse{Header: &pb.ResponseHeader{ClusterId: 0xc1, MemberId: 0xa1, Revision: 42}, Version: "3.7.3", Leader: 0xa1, RaftIndex: 9, RaftAppliedIndex: 9}
	if l.follows {
		s.Leader = 0xa2
	}
	return s, nil
}

func (l *leader) MemberList(context.Context, *pb.MemberListRequest) (*pb.MemberListResponse, error) {
	if l.alone.Load() {
		return nil, rpctypes.ErrGRPCNoLeader
	}
	return &pb.MemberListResponse{Header: &pb.ResponseHeader{ClusterId: 0xc1, MemberId: 0xa1}, Members: l.members}, nil
}

func (l *leader) Range(context.Context, *pb.RangeRequest) (*pb.RangeResponse, error) {
	if l.alone.Load() {
		return nil, rpctypes.ErrGRPCNoLeader
	}
	return &pb.RangeResponse{Header: &pb.ResponseHeader{ClusterId: 0xc1, MemberId: 0xa1}}, nil
}

// serve returns the leader's client URL.
func (l *leader) serve(t *testing.T) string {
	t.Helper()
	return serveGRPC(t, func(g *grpc.Server) {
		pb.RegisterKVServer(g, l)
		pb.RegisterClusterServer(g, l)
		pb.RegisterMaintenanceServer(g, l)
	})
}

// serveGRPC starts a server with the services that register adds, and returns the server's URL.
func serveGRPC(t *testing.T, register func(*grpc.Server)) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	g := grpc.NewServer()
	register(g)
	go func() { _ = g.Serve(listener) }()
	t.Cleanup(g.Stop)
	return "http://" + listener.Addr().String()
}

// TestWaitingForRoom: a member that can't set its bad data aside decides again each time, by the current data and the current membership.
func TestWaitingForRoom(t *testing.T) {
	other := &leader{members: []*pb.Member{
		{ID: 0xa1, Name: "main-1", PeerURLs: []string{otherURL}, ClientURLs: served},
		{ID: 0xa2, Name: "main-2", PeerURLs: []string{thirdURL}, ClientURLs: served, IsLearner: true},
	}}
	k, wake := newTestSupervisor(t, &clusterAPI{}, map[string][]string{"main-1": {other.serve(t)}})
	k.data.maxAside = 0
	log := filepath.Join(k.command.DataDir, "member", "wal", "0000000000000000-0000000000000000.wal")
	if err := os.MkdirAll(filepath.Dir(log), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(log, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		if p := k.bringUp(ctx); p != nil {
			t.Errorf("got %v", p)
		}
	}()
	defer func() { cancel(); <-ended }()
	wants := func(part string) {
		t.Helper()
		why := ""
		for deadline := time.Now().Add(20 * time.Second); time.Now().Before(deadline); time.Sleep(20 * time.Millisecond) {
			signal(wake)
			if _, why = k.core.isServing(); strings.Contains(why, part) {
				return
			}
		}
		t.Fatalf("it waits for %q: want %q", why, part)
	}
	wants("--keep-aside=0")
	other.alone.Store(true)
	wants("no quorum confirms that other members have a copy")
	other.alone.Store(false)
	wants("--keep-aside=0")
	if err := os.RemoveAll(filepath.Join(k.command.DataDir, "member")); err != nil {
		t.Fatal(err)
	}
	wants("one learner at a time")
}

// TestNotAloneForEver: the EtcdMembers of a cluster are created one by one, and the first agent may start before the others exist.
func TestNotAloneForEver(t *testing.T) {
	api := &clusterAPI{members: []v1alpha1.EtcdMember{*edm(func(m *v1alpha1.EtcdMember) { m.Spec.PodName = "main-0" })}}
	k, _ := newTestSupervisor(t, api, nil)
	ended, cancel := context.WithCancel(t.Context())
	cancel() // Nothing is waited for.
	waits := func() string {
		t.Helper()
		for range 10 {
			s := k.refreshState()
			todo := nextStep(s)
			if _, err := k.do(ended, s, todo); err != nil {
				t.Fatal(err)
			}
			if todo.do == doWait {
				return todo.message
			}
		}
		t.Fatal("it does not come to wait")
		return ""
	}
	if why := waits(); !strings.Contains(why, "no other member is known") {
		t.Fatalf("alone, it waits for %q", why)
	}
	api.members = append(api.members, *edm(func(m *v1alpha1.EtcdMember) { m.Name, m.Spec.PodName = "main-1", "main-1" }))
	k.peers.listedAt = time.Time{}
	waits()
	if why := waits(); !strings.Contains(why, "none of main-1 has a leader") {
		t.Errorf("with another one, it waits for %q", why)
	}
}

// TestNoSecondBootstrap: an initial member that had a log may have promised entries to others. It never bootstraps again.
func TestNoSecondBootstrap(t *testing.T) {
	for _, test := range []struct {
		contents datadir.Contents
		want     bool
	}{{datadir.Fresh, true}, {datadir.Present, false}} {
		k, _ := newTestSupervisor(t, &clusterAPI{}, nil)
		if err := k.record.change(func(r *volumerecord.Record) {
			r.Bootstrap = &volumerecord.Bootstrap{Permit: "p", InitialCluster: aPermit.InitialCluster}
		}); err != nil {
			t.Fatal(err)
		}
		if err := os.MkdirAll(filepath.Join(k.command.DataDir, "member"), 0o700); err != nil {
			t.Fatal(err)
		}
		s := k.refreshState()
		s.contents = &test.contents
		if _, err := k.do(t.Context(), s, step{do: doSetAside, kept: "Corrupt"}); err != nil {
			t.Fatal(err)
		}
		if got := k.record.get().Bootstrap != nil; got != test.want {
			t.Errorf("after %s data was set aside, it bootstraps: %t", test.contents, got)
		}
	}
}

// TestOtherDataInPlace: a person has restored a backup, whose cluster ID is another one. Once etcd has run with it, the volume's marker has the new ID.
func TestOtherDataInPlace(t *testing.T) {
	k, _ := newTestSupervisor(t, &clusterAPI{}, nil)
	own := &leader{members: []*pb.Member{{ID: uint64(ownID), Name: "main-0", PeerURLs: []string{ownURL}, ClientURLs: served}}}
	client, err := etcd.New(etcd.Config{Endpoint: own.serve(t)})
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	k.memberSyncer.etcd = client
	if err := k.record.change(func(r *volumerecord.Record) { r.Marker = &volumerecord.Marker{Member: "main-0", ClusterID: "c9"} }); err != nil {
		t.Fatal(err)
	}
	k.core.amend(time.Now(), func(s *v1alpha1.EtcdMemberStatus) { s.ClusterID = "c9" })
	object, _ := k.core.seen()
	k.core.setStarted(ownID, time.Now())
	k.core.observe(answers(time.Now(), lifecycle.Leader))
	if why := k.volume.mismatch(object); why != "" {
		t.Errorf("while it runs: %s", why)
	}
	k.memberSyncer.sync(t.Context(), nil)
	k.core.setDown("ended", time.Now())
	if why := k.volume.mismatch(object); why != "" {
		t.Errorf("when it is to start again: %s", why)
	}
}

// TestAcceptedBefore: an annotation counts once, and the message says so if it is still set.
func TestAcceptedBefore(t *testing.T) {
	k, _ := newTestSupervisor(t, &clusterAPI{}, nil)
	k.core.identify(&v1alpha1.Volume{VolumeHandle: "vol-2"}, time.Now())
	object := edm(func(m *v1alpha1.EtcdMember) {
		m.Annotations = map[string]string{v1alpha1.AnnotationAcceptVolume: "vol-2"}
	})
	for _, test := range []struct{ accepted, want string }{{"vol-2", "remove the annotation first"}, {"", ""}} {
		if err := k.record.change(func(r *volumerecord.Record) {
			r.Marker, r.Accepted = &volumerecord.Marker{VolumeID: "vol-1"}, test.accepted
		}); err != nil {
			t.Fatal(err)
		}
		if why := k.volume.mismatch(object); !strings.Contains(why, test.want) || test.want == "" && why != "" {
			t.Errorf("accepted before as %q: %q, want %q", test.accepted, why, test.want)
		}
	}
}

// TestAcceptedOnce: a person accepts one older state, and not later ones.
func TestAcceptedOnce(t *testing.T) {
	k, _ := newTestSupervisor(t, &clusterAPI{}, nil)
	k.core.identify(&v1alpha1.Volume{VolumeHandle: "vol-1"}, time.Now())
	own := &leader{members: []*pb.Member{{ID: uint64(ownID), Name: "main-0", PeerURLs: []string{ownURL}, ClientURLs: served}}}
	client, err := etcd.New(etcd.Config{Endpoint: own.serve(t)})
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	k.memberSyncer.etcd = client
	version := 1
	published := func(index int64, accepted string) {
		version++
		k.core.setObject(edm(func(m *v1alpha1.EtcdMember) {
			m.ResourceVersion, m.Annotations = strconv.Itoa(version), map[string]string{v1alpha1.AnnotationAcceptVolume: accepted}
			m.Status = v1alpha1.EtcdMemberStatus{ID: volumerecord.IDOf(ownID), Raft: &v1alpha1.RaftStatus{Index: index}}
		}), time.Now())
	}
	want := func(when string, accepted bool) {
		t.Helper()
		if s := k.refreshState(); s.accepted != accepted {
			t.Errorf("%s, it is accepted: %t", when, s.accepted)
		}
	}
	published(100, "vol-1")
	want("before etcd has run", true)
	k.memberSyncer.sync(t.Context(), nil)
	want("before that is published", true)
	published(9, "vol-1")
	own.alone.Store(true)
	k.memberSyncer.sync(t.Context(), nil)
	want("while a quorum has not confirmed that it has caught up", true)
	own.alone.Store(false)
	k.memberSyncer.sync(t.Context(), nil)
	want("after that", false)
	published(9, "")
	want("without the annotation", false)
	published(9, "vol-1")
	want("with it again", true)
}

// TestHeldByTheVolume: a hold that is answered outlives a restart without the API server.
func TestHeldByTheVolume(t *testing.T) {
	k, _ := newTestSupervisor(t, &clusterAPI{}, nil)
	paths, held := k.command.Paths(), make(chan string, 10)
	k.actor.paths = &paths
	k.actor.remember = func(s *v1alpha1.MemberActionStatus) error {
		if s.State == v1alpha1.OutcomeSucceeded {
			held <- k.record.get().Held
		}
		return nil
	}
	k.core.setObject(edm(func(m *v1alpha1.EtcdMember) {
		m.ResourceVersion, m.Spec.Action = "2", &v1alpha1.MemberAction{ID: "h", Type: v1alpha1.MemberActionHold}
	}), time.Now())
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan struct{})
	go func() { defer close(ended); k.bringUp(ctx) }()
	if got := <-held; got != "h" {
		t.Errorf("when it is answered, the volume is held by %q", got)
	}
	cancel()
	<-ended
}

// TestInterruptedVerification: a verification that fails because etcd is being stopped starts again, and gets no answer.
func TestInterruptedVerification(t *testing.T) {
	for _, down := range []bool{true, false} {
		k, _ := newTestSupervisor(t, &clusterAPI{}, nil)
		client, err := etcd.New(etcd.Config{Endpoint: (&leader{}).serve(t)}) // It has no hashes.
		if err != nil {
			t.Fatal(err)
		}
		defer client.Close()
		k.actor.etcd = client
		if !down {
			k.core.setStarted(ownID, time.Now())
		}
		k.core.setObject(edm(func(m *v1alpha1.EtcdMember) {
			m.ResourceVersion, m.Spec.Action = "2", &v1alpha1.MemberAction{ID: "v", Type: v1alpha1.MemberActionVerify}
		}), time.Now())
		k.actor.whileRunning(t.Context())
		want := v1alpha1.OutcomeFailed
		if down {
			want = v1alpha1.OutcomeInProgress
		}
		if got := k.core.facts().Action; got == nil || got.State != want {
			t.Errorf("being stopped: %t: the answer is %+v", down, got)
		}
	}
}

// TestUnknownAction: an action that this agent does not support is answered, so that no client waits for it.
func TestUnknownAction(t *testing.T) {
	k, _ := newTestSupervisor(t, &clusterAPI{}, nil)
	k.core.setObject(edm(func(m *v1alpha1.EtcdMember) {
		m.ResourceVersion, m.Spec.Action = "2", &v1alpha1.MemberAction{ID: "a", Type: "OfAnotherYear"}
	}), time.Now())
	k.actor.whileRunning(t.Context())
	if got := k.core.facts().Action; got == nil || got.State != v1alpha1.OutcomeFailed || got.Reason != action.ReasonNotSupported {
		t.Errorf("the answer is %+v", got)
	}
}

// TestHoldOutlivesItsObject: the controller creates a deleted EtcdMember again, without spec.action. That does not release the member: a person may still work
// on its files.
func TestHoldOutlivesItsObject(t *testing.T) {
	k, _ := newTestSupervisor(t, &clusterAPI{}, nil)
	asked := edm(func(m *v1alpha1.EtcdMember) {
		m.Spec.Action = &v1alpha1.MemberAction{ID: "restore-1", Type: v1alpha1.MemberActionHold}
	})
	if got := k.hold.syncHold(asked); got != "restore-1" {
		t.Fatalf("held by %q", got)
	}
	if got := k.hold.syncHold(nil); got != "restore-1" {
		t.Fatalf("held by %q while there is no EtcdMember", got)
	}
	if got := k.hold.syncHold(edm(func(m *v1alpha1.EtcdMember) { m.UID = "another" })); got == "" {
		t.Error("it is released, and etcd is started")
	}
}
