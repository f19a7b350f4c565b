package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"
)

// onlyALog is a data directory whose database is gone. test/e2e/process has those that etcd has written.
func onlyALog(t *testing.T, requests ...*pb.InternalRaftRequest) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "data")
	if err := os.MkdirAll(filepath.Join(dir, "member"), 0o700); err != nil {
		t.Fatal(err)
	}
	log, err := wal.Create(zap.NewNop(), filepath.Join(dir, "member", "wal"), nil)
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	for i, r := range requests {
		data, err := proto.Marshal(r)
		if index, term := new(uint64(i+1)), new(uint64(2)); err == nil {
			err = log.Save(&raftpb.HardState{Term: term, Commit: index}, []*raftpb.Entry{{Term: term, Index: index, Data: data}})
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestRescueCommands(t *testing.T) {
	del := func(key, end string) *pb.InternalRaftRequest {
		return &pb.InternalRaftRequest{DeleteRange: &pb.DeleteRangeRequest{Key: []byte(key), RangeEnd: []byte(end)}}
	}
	inTxn := func(key string) *pb.InternalRaftRequest {
		return &pb.InternalRaftRequest{Txn: &pb.TxnRequest{Success: []*pb.RequestOp{{Request: &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: del(key, "").DeleteRange}}}}}
	}
	leased := func(key string) *pb.InternalRaftRequest {
		return &pb.InternalRaftRequest{Put: &pb.PutRequest{Key: []byte(key), Value: []byte("secret"), Lease: 5}}
	}
	dir := onlyALog(t, leased("/locks/a/1"), leased("/locks/b"), inTxn("/pods/x"), del("\x1b[2J", ""), inTxn("/pods/y"), del("/app/", "/app0"), del("a", "\x00"),
		del("\x00", "\x00"), &pb.InternalRaftRequest{LeaseRevoke: &pb.LeaseRevokeRequest{ID: 5}})
	restored := onlyALog(t, &pb.InternalRaftRequest{Compaction: &pb.CompactionRequest{Revision: 500}})
	names := strings.NewReplacer("DIR", dir, "RESTORED", restored, "PARENT", filepath.Dir(dir), "NEW", filepath.Join(t.TempDir(), "new.db"))
	for args, want := range map[string]struct {
		code int
		says string
	}{
		"rescue DIR --list":                        {0, `3 5 2 Keys /pods/ 4 4 1 Key \x1b[2J 6 6 1 Prefix /app/ 7 7 1 Range a to the end 8 8 1 Prefix <all> 9 9 1 Lease /locks/`},
		"rescue DIR/member --list -o wide":         {0, "3 3 1 Key /pods/x"},
		"rescue DIR --list -o json":                {0, `"index": 5, "key": "/pods/y", "kind": "Key"`},
		"doctor --data-dir DIR":                    {1, "an empty database plus entries 1 to 9 of the WAL: revision 10 at most"},
		"doctor --data-dir DIR -o json":            {1, `"command": "kubectl etcdmember rescue DIR --to rescued.db"`},
		"doctor --data-dir RESTORED -o json":       {1, `"refusal": "there is no database to apply the WAL to`},
		"doctor --data-dir DIR --live":             {2, "--live can't be used with --data-dir"},
		"doctor --base NEW":                        {2, "with --data-dir"},
		"doctor --data-dir PARENT":                 {2, "did you mean DIR?"},
		"rescue DIR":                               {2, "with --to"},
		"rescue DIR --list --to NEW":               {2, "--to can't be used with --list"},
		"rescue DIR --to s3://bucket/x.db":         {2, "name a file on this machine"},
		"rescue DIR --to PARENT":                   {2, "exists"},
		"rescue DIR --to DIR/member/x.db":          {3, "which this command only reads"},
		"rescue DIR --to NEW --before 10":          {3, "has no entry 10"},
		"rescue DIR --to NEW --base NEW":           {2, "does not exist"},
		"rescue DIR --to NEW --base root.go":       {3, "format is unknown"},
		"rescue DIR --to NEW --etcd DIR/not-there": {2, "Specify the program with --etcd"},
	} {
		got := here(t, strings.Fields(names.Replace(args))...)
		said := strings.Join(strings.Fields(got.stdout+got.stderr), " ")
		if got.code != want.code || !strings.Contains(said, names.Replace(want.says)) || strings.Contains(said, "secret") {
			t.Errorf("%s: exit code %d, want %d and %q:\n%s%s", args, got.code, want.code, want.says, got.stdout, got.stderr)
		}
		if strings.HasSuffix(args, "json") {
			validate(t, "datadir", got.stdout)
		}
	}
}
