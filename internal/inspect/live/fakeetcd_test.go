package live

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"golang.org/x/sync/semaphore"
	"google.golang.org/grpc"
	grpccredentials "google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/fakedb"
)

// fakeEtcd is a member as far as it is asked. It answers as it is told to, which a real one can't be; those are in test/e2e.
type fakeEtcd struct {
	pb.UnimplementedKVServer
	pb.UnimplementedClusterServer
	pb.UnimplementedMaintenanceServer
	id, leader uint64
	learner    bool
	quota      int64
	errors     []string
	// members is its member list. Nil: three that do not exist.
	members []*pb.Member

	mu       sync.Mutex
	revision int64
	compact  int64
	// value and damaged describe its database.
	value   string
	damaged bool
	// scanned says that it has received a HashKV request.
	scanned atomic.Bool
	// fail is what becomes of a question: status, list, read, hash or snapshot. Nil: it is answered. It may wait.
	fail func(ctx context.Context, question string) error
}

func (f *fakeEtcd) ask(ctx context.Context, question string) (*pb.ResponseHeader, error) {
	if f.fail != nil {
		if err := f.fail(ctx, question); err != nil {
			return nil, err
		}
	}
	if f.learner && question != "status" {
		return nil, rpctypes.ErrGRPCNotSupportedForLearner
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	return &pb.ResponseHeader{ClusterId: 0xc1, MemberId: f.id, Revision: f.revision, RaftTerm: 3}, nil
}

func (f *fakeEtcd) Status(ctx context.Context, _ *pb.StatusRequest) (*pb.StatusResponse, error) {
	h, err := f.ask(ctx, "status")
	if err != nil {
		return nil, err
	}
	return &pb.StatusResponse{
		Header: h, Version: "3.7.3", DbSize: 100, DbSizeInUse: 50, DbSizeQuota: f.quota, Leader: f.leader, RaftTerm: 3, RaftIndex: 9,
		RaftAppliedIndex: 8, IsLearner: f.learner, Errors: f.errors,
	}, nil
}

func (f *fakeEtcd) Range(ctx context.Context, _ *pb.RangeRequest) (*pb.RangeResponse, error) {
	h, err := f.ask(ctx, "read")
	return &pb.RangeResponse{Header: h}, err
}

func (f *fakeEtcd) MemberList(ctx context.Context, r *pb.MemberListRequest) (*pb.MemberListResponse, error) {
	h, err := f.ask(ctx, "list")
	if r.Linearizable {
		err = errors.New("it was asked for the cluster's view, not its own")
	}
	if f.members != nil {
		return &pb.MemberListResponse{Header: h, Members: f.members}, err
	}
	return &pb.MemberListResponse{Header: h, Members: []*pb.Member{
		{ID: 0xa0, Name: "main-0", PeerURLs: []string{"https://main-0:2380"}, ClientURLs: []string{"https://main-0:2379"}},
		{ID: 0xa1, Name: "main-1", PeerURLs: []string{"http://main-1:2380"}},
		{ID: 0xa2, PeerURLs: []string{"https://main-2:2380"}, IsLearner: true},
	}}, err
}

func (f *fakeEtcd) HashKV(ctx context.Context, _ *pb.HashKVRequest) (*pb.HashKVResponse, error) {
	f.scanned.Store(true)
	h, err := f.ask(ctx, "hash")
	return &pb.HashKVResponse{Header: h}, err
}

func (f *fakeEtcd) Snapshot(_ *pb.SnapshotRequest, stream pb.Maintenance_SnapshotServer) error {
	if _, err := f.ask(stream.Context(), "snapshot"); err != nil {
		return err
	}
	return fakedb.Database{Revision: f.revision, Compacted: f.compact, Value: f.value, Damaged: f.damaged}.Send(stream)
}

// serve serves it, with TLS where a configuration is given.
func (f *fakeEtcd) serve(t *testing.T, config *tls.Config) string { return serveMember(t, f, config) }

// services are those that a member offers.
type services interface {
	pb.KVServer
	pb.ClusterServer
	pb.MaintenanceServer
}

func serveMember(t *testing.T, f services, config *tls.Config) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	transport := insecure.NewCredentials()
	if config != nil {
		transport = grpccredentials.NewTLS(config)
	}
	g := grpc.NewServer(grpc.Creds(transport))
	pb.RegisterKVServer(g, f)
	pb.RegisterClusterServer(g, f)
	pb.RegisterMaintenanceServer(g, f)
	go func() { _ = g.Serve(listener) }()
	t.Cleanup(g.Stop)
	return listener.Addr().String()
}

// straight is the way to an address.
type straight struct {
	directRoute
	to     string
	closed func()
}

func (r *straight) Dial(ctx context.Context, _ string) (net.Conn, error) {
	return r.directRoute.Dial(ctx, r.to)
}

// DialPeer reaches no member: tests look up no names.
func (r *straight) DialPeer(context.Context, string) (net.Conn, error) {
	return nil, errors.New("not in this test")
}

func (r *straight) Close() {
	if r.closed != nil {
		r.closed()
	}
}

// patience is the timeout of tests in which some member does not answer. All others answer long before.
const patience = 2 * time.Second

// asks makes a Querier whose members are at addresses by their pods' names.
func asks(o Options, addresses map[string]string) *Querier {
	if o.Timeout == 0 {
		o.Timeout = inTime
	}
	o.Hasher = compare.Space{}.Each
	return &Querier{o: o, slots: semaphore.NewWeighted(maxConcurrentQueries), reach: func(_ context.Context, _ *model.Cluster, m *model.Member) route {
		return &straight{to: addresses[m.Pod]}
	}}
}

// clusterOf makes a cluster of members with pods, without TLS.
func clusterOf(pods ...string) *model.Cluster {
	c := &model.Cluster{Key: model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}, Access: model.Access{TLSKnown: true}}
	for _, p := range pods {
		c.Members = append(c.Members, model.Member{Name: p, Pod: p})
	}
	return c
}

// ask asks, and wants the members to say something in any case.
func ask(t *testing.T, l *Querier, c *model.Cluster) (took time.Duration) {
	t.Helper()
	begun := time.Now()
	if err := l.Ask(t.Context(), []*model.Cluster{c}); err != nil {
		t.Fatal(err)
	}
	for _, m := range c.Members {
		if m.Live.Source != model.SourceLive || m.Live.Time.Before(begun) {
			t.Errorf("%s: what came of asking it is %+v", m.Name, m.Live)
		}
	}
	return time.Since(begun)
}
