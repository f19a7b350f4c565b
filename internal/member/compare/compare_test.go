package compare

import (
	"context"
	"errors"
	"net"
	"strings"
	"sync"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/test/fakedb"
)

// fakeMember reports a database of 2 GiB, and fails the test if it gets a request that would block a real member.
type fakeMember struct {
	pb.UnimplementedKVServer
	pb.UnimplementedMaintenanceServer
	t *testing.T
	// onSnapshot runs when a snapshot is requested. It may be nil.
	onSnapshot func(*fakeMember) error
	// isEndless keeps the snapshot open after its first bytes, until the client ends it.
	isEndless bool

	mu sync.Mutex
	db fakedb.Database
	// growth is added to the size of the database, whose quota leaves 100 MiB.
	growth    int64
	isBlocked bool
	// readsAs is the member ID in responses to reads. If it is 0, the ID is that of the status.
	readsAs   uint64
	snapshots int
}

func (f *fakeMember) change(do func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	do()
}

func (f *fakeMember) HashKV(context.Context, *pb.HashKVRequest) (*pb.HashKVResponse, error) {
	f.t.Error("a member with a large database got a HashKV request, which blocks its clients")
	return nil, errors.ErrUnsupported
}

func (f *fakeMember) Status(context.Context, *pb.StatusRequest) (*pb.StatusResponse, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.isBlocked {
		return nil, rpctypes.ErrGRPCTimeout
	}
	return &pb.StatusResponse{Header: &pb.ResponseHeader{MemberId: 1, Revision: f.db.Revision}, DbSize: 2<<30 + f.growth, DbSizeQuota: 2<<30 + 100<<20}, nil
}

func (f *fakeMember) Range(_ context.Context, r *pb.RangeRequest) (*pb.RangeResponse, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	switch {
	case r.Revision < f.db.Compacted:
		return nil, rpctypes.ErrGRPCCompacted
	case r.Revision > f.db.Revision:
		return nil, rpctypes.ErrGRPCFutureRev
	}
	return &pb.RangeResponse{Header: &pb.ResponseHeader{MemberId: max(1, f.readsAs)}}, nil
}

func (f *fakeMember) Snapshot(_ *pb.SnapshotRequest, stream pb.Maintenance_SnapshotServer) error {
	var db fakedb.Database
	var err error
	f.change(func() {
		if f.snapshots++; f.onSnapshot != nil {
			err = f.onSnapshot(f)
		}
		db = f.db
	})
	switch {
	case err != nil:
		return err
	case f.isEndless:
		err := stream.Send(&pb.SnapshotResponse{Blob: []byte{0}, RemainingBytes: 1})
		<-stream.Context().Done()
		return err
	}
	return db.Send(stream)
}

func hashesOf(t *testing.T, o Options, members ...*fakeMember) []Result {
	t.Helper()
	var clients []*etcd.Client
	for _, m := range members {
		m.t = t
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		server := grpc.NewServer()
		pb.RegisterKVServer(server, m)
		pb.RegisterMaintenanceServer(server, m)
		go func() { _ = server.Serve(listener) }()
		t.Cleanup(server.Stop)
		client, err := etcd.New(etcd.Config{Endpoint: "http://" + listener.Addr().String(), Timeout: stallTimeout})
		if err != nil {
			t.Fatal(err)
		}
		defer client.Close()
		clients = append(clients, client)
	}
	return Hashes(t.Context(), clients, o)
}

func at(revision, compacted int64, value string) *fakeMember {
	return &fakeMember{db: fakedb.Database{Revision: revision, Compacted: compacted, Value: value}}
}

// wantHashes checks the revisions of the results, and that two hashes are equal exactly if their letters in the pattern are.
func wantHashes(t *testing.T, results []Result, pattern string, revision, compacted int64) {
	t.Helper()
	for i, r := range results {
		if r.Err != nil || r.Hash.HashRevision != revision || r.Hash.CompactRevision != compacted {
			t.Fatalf("member %d: got %+v (%v), want revision %d compacted at %d", i, r.Hash, r.Err, revision, compacted)
		}
		if (r.Hash.Hash == results[0].Hash.Hash) != (pattern[i] == pattern[0]) {
			t.Errorf("members 0 and %d have hashes %x and %x, want them like %s", i, results[0].Hash.Hash, r.Hash.Hash, pattern)
		}
	}
}

func TestLargeMembersGetNoHashKV(t *testing.T) {
	wantHashes(t, hashesOf(t, Options{}, at(900, 3, "a"), at(700, 3, "a"), at(800, 3, "b")), "aab", 700, 3)
}

func TestDifferentCompactionsAreCompared(t *testing.T) {
	wantHashes(t, hashesOf(t, Options{}, at(9, 0, "a"), at(9, 5, "a"), at(9, 9, "b")), "aab", 9, 9)
}

func TestRequestedRevision(t *testing.T) {
	results := hashesOf(t, Options{Revision: 6}, at(9, 3, "a"), at(7, 3, "a"), at(9, 8, "a"), at(5, 3, "a"))
	wantHashes(t, results[:2], "aa", 6, 3)
	if !etcd.IsCompacted(results[2].Err) || !etcd.IsFutureRevision(results[3].Err) {
		t.Errorf("got %v and %v, want a compacted and a future revision", results[2].Err, results[3].Err)
	}
}

func TestCompactionInBetween(t *testing.T) {
	m := at(9, 3, "a")
	m.onSnapshot = func(f *fakeMember) error { f.db.Revision, f.db.Compacted = 12, 10; return nil }
	wantHashes(t, hashesOf(t, Options{}, m, at(12, 10, "a")), "aa", 12, 10)
}

func TestRetriesAreLimited(t *testing.T) {
	m := at(9, 3, "a")
	m.onSnapshot = func(f *fakeMember) error {
		f.db.Revision, f.db.Compacted = f.db.Revision+5, f.db.Revision+1
		return nil
	}
	r := hashesOf(t, Options{}, m)[0]
	m.change(func() {
		if !etcd.IsCompacted(r.Err) || m.snapshots != attempts {
			t.Errorf("got %v after %d snapshots, want a compacted revision after %d", r.Err, m.snapshots, attempts)
		}
	})
}

func TestOneMemberFails(t *testing.T) {
	for _, needsAll := range []bool{false, true} {
		denies := at(9, 3, "a")
		denies.onSnapshot = func(*fakeMember) error { return rpctypes.ErrGRPCPermissionDenied }
		results := hashesOf(t, Options{NeedsAll: needsAll}, at(9, 3, "a"), denies)
		if errors.Is(results[0].Err, ErrOtherFailed) != needsAll || (results[0].Hash == nil) != needsAll || !etcd.IsPermissionDenied(results[1].Err) {
			t.Errorf("NeedsAll is %t: got %+v", needsAll, results)
		}
	}
}

// TestWaitingMemberFails checks that the first member's stream is not read to its end after the last member's stream was stopped.
func TestWaitingMemberFails(t *testing.T) {
	t.Parallel()
	first, last := at(9, 3, "a"), at(9, 3, "a")
	first.isEndless = true
	last.isEndless, last.onSnapshot = true, func(f *fakeMember) error { f.isBlocked = true; return nil }
	r := hashesOf(t, Options{NeedsAll: true}, first, at(9, 3, "a"), last)
	if !errors.Is(r[0].Err, ErrOtherFailed) || !errors.Is(r[1].Err, ErrOtherFailed) {
		t.Errorf("got %+v, want the first two members to be stopped because of the last member", r)
	}
	if r[2].Err == nil || !strings.Contains(r[2].Err.Error(), "has not responded") {
		t.Errorf("got %+v, want the last member's own error", r[2])
	}
}

func TestDamageIsAResult(t *testing.T) {
	damaged := at(900, 3, "a")
	damaged.db.Damaged = true
	results := hashesOf(t, Options{NeedsAll: true}, damaged, at(900, 3, "a"))
	if results[0].Damage() == "" || results[1].Hash == nil {
		t.Errorf("got %+v, want damage and a hash", results)
	}
}

func TestConnectionLeadsToOtherMember(t *testing.T) {
	m := at(9, 3, "a")
	m.readsAs = 2
	if r := hashesOf(t, Options{}, m)[0]; !errors.Is(r.Err, etcd.ErrOtherMember) {
		t.Errorf("got %+v, want an error about another member", r)
	}
}

func TestSnapshotEndsBeforeQuota(t *testing.T) {
	t.Parallel()
	m := at(9, 3, "a")
	m.isEndless, m.onSnapshot = true, func(f *fakeMember) error { f.growth = 51 << 20; return nil }
	if r := hashesOf(t, Options{}, m)[0]; !errors.Is(r.Err, ErrPastLimit) || !strings.Contains(r.Err.Error(), "quota") {
		t.Errorf("got %+v, want the snapshot to be stopped because of the quota", r)
	}
}

// TestSnapshotEndsForBlockedMember: a defragmentation blocks a member until its snapshot ends.
func TestSnapshotEndsForBlockedMember(t *testing.T) {
	t.Parallel()
	m := at(9, 3, "a")
	m.isEndless, m.onSnapshot = true, func(f *fakeMember) error { f.isBlocked = true; return nil }
	reported := false
	r := hashesOf(t, Options{Progress: func(read, total int64) { reported = read == 1 && total == 2<<30 }}, m)[0]
	if r.Err == nil || !strings.Contains(r.Err.Error(), "has not responded") || errors.Is(r.Err, ErrPastLimit) {
		t.Errorf("got %+v, want the snapshot to be stopped, and another attempt to be worthwhile", r)
	}
	if !reported {
		t.Error("the progress was not reported")
	}
}

func TestSnapshotRespectsFreeSpace(t *testing.T) {
	t.Parallel()
	for says, c := range map[string]struct {
		space     Space
		snapshots int
	}{
		"only 0 MiB free":         {Space{Free: map[string]int64{"1": 0}}, 0},
		"unknown, and b is full":  {Space{Free: map[string]int64{"2": 0}, Risk: "b is full"}, 0},
		"its volume's free space": {Space{Free: map[string]int64{"1": 40 << 20}, Risk: "b is full"}, 1},
	} {
		m := at(9, 3, "a")
		m.isEndless, m.onSnapshot = true, func(f *fakeMember) error { f.growth = 21 << 20; return nil }
		r := hashesOf(t, Options{Space: c.space}, m)[0]
		if !errors.Is(r.Err, ErrPastLimit) || !strings.Contains(r.Err.Error(), says) || m.snapshots != c.snapshots {
			t.Errorf("got %+v after %d snapshots, want %q after %d", r, m.snapshots, says, c.snapshots)
		}
	}
}
