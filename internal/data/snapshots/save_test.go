package snapshots

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.etcd.io/bbolt"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshotreport"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// database has one write for each revision, to that many keys in turn.
func database(t *testing.T, revision, keys int) []byte {
	file := filepath.Join(t.TempDir(), "db")
	db, err := bbolt.Open(file, 0o600, &bbolt.Options{NoSync: true, NoFreelistSync: true, PageSize: 4096})
	must(t, err)
	must(t, db.Update(func(tx *bbolt.Tx) error {
		bucket, err := tx.CreateBucket([]byte("key"))
		for r := 2; r <= revision && err == nil; r++ {
			value, _ := proto.Marshal(&mvccpb.KeyValue{Key: fmt.Append(nil, "key", r%keys), ModRevision: int64(r), Value: bytes.Repeat([]byte("v"), 100)})
			err = bucket.Put(append(binary.BigEndian.AppendUint64(nil, uint64(r)), "_\x00\x00\x00\x00\x00\x00\x00\x00"...), value)
		}
		return err
	}))
	must(t, db.Close())
	content, err := os.ReadFile(file)
	must(t, err)
	return content
}

// server sends its database with the right checksum, whatever is in it, as etcd does.
type server struct {
	pb.UnimplementedKVServer
	pb.UnimplementedMaintenanceServer
	database []byte
	id       uint64
	// size is the size of the database in the status.
	size int64
}

func (*server) Range(context.Context, *pb.RangeRequest) (*pb.RangeResponse, error) {
	return &pb.RangeResponse{Header: &pb.ResponseHeader{}}, nil
}

func (f *server) Status(context.Context, *pb.StatusRequest) (*pb.StatusResponse, error) {
	return &pb.StatusResponse{Header: &pb.ResponseHeader{MemberId: f.id}, Leader: 2, DbSize: f.size}, nil
}

func (f *server) Snapshot(_ *pb.SnapshotRequest, stream pb.Maintenance_SnapshotServer) error {
	sum := sha256.Sum256(f.database)
	return stream.Send(&pb.SnapshotResponse{Blob: slices.Concat(f.database, sum[:])})
}

// serve starts a member. Member 2 leads, and so is asked last.
func serve(t *testing.T, id uint64, database []byte) (endpoint string) {
	return (&server{database: database, id: id}).start(t)
}

func (f *server) start(t *testing.T) (endpoint string) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	s := grpc.NewServer()
	pb.RegisterKVServer(s, f)
	pb.RegisterMaintenanceServer(s, f)
	go func() { _ = s.Serve(listener) }()
	t.Cleanup(s.Stop)
	return "http://" + listener.Addr().String()
}

// TestSave: with --keep 1, a snapshot of 199 keys at revision 200 gives way only to one that is as good.
func TestSave(t *testing.T) {
	good, broken := database(t, 300, 150), database(t, 300, 150)
	page := bytes.Index(broken, []byte("key77")) / 4096 * 4096
	clear(broken[page : page+4096])
	for name, c := range map[string]struct {
		members [][]byte
		stays   bool
		files   int
		words   string
	}{
		"it is sound":                  {[][]byte{good}, false, 1, ""},
		"a page is zeroed":             {[][]byte{broken}, true, 1, "is damaged"},
		"the next member's is sound":   {[][]byte{broken, good}, false, 1, "is damaged"},
		"the revision has fallen":      {[][]byte{database(t, 150, 149)}, true, 2, "may have lost data"},
		"an emptied cluster overtakes": {[][]byte{database(t, 300, 3)}, true, 2, "may have lost data"},
	} {
		t.Run(name, func(t *testing.T) {
			j := &Job{Cluster: "main", Dir: t.TempDir(), Keep: 1}
			old := fileName("main", time.Now().Add(-time.Hour), 200)
			must(t, os.WriteFile(filepath.Join(j.Dir, old), database(t, 200, 199), 0o600))
			for i, m := range c.members {
				j.Endpoints = append(j.Endpoints, serve(t, uint64(i+1), m))
			}
			saved, err := j.Save(t.Context())
			said := fmt.Sprint(err)
			if err == nil {
				said = strings.Join(saved.Warnings, "; ")
			}
			files := slices.DeleteFunc(left(t, j.Dir), func(name string) bool {
				return name == old+keepSuffix || name == "main-1.damaged" || strings.HasSuffix(name, keysSuffix)
			})
			if slices.Contains(files, old) != c.stays || len(files) != c.files || !strings.Contains(said, c.words) || c.words == "" && said != "" {
				t.Errorf("%v are left: %s", files, said)
			}
			if found, err := find(t, j.Dir, "main"); (c.files == 2) != (err != nil && strings.Contains(err.Error(), old)) {
				t.Errorf("a restore takes %q: %v", found, err)
			}
		})
	}
}

// TestDamageIsReportedAgain runs Jobs one after the other. Member 2 leads, and would not be tried while a follower is intact.
func TestDamageIsReportedAgain(t *testing.T) {
	good, broken := database(t, 300, 150), database(t, 300, 150)
	page := bytes.Index(broken, []byte("key77")) / 4096 * 4096
	clear(broken[page : page+4096])
	follower, damaged, dir := serve(t, 1, good), serve(t, 2, broken), t.TempDir()
	tooLarge := (&server{database: broken, id: 2, size: 1 << 61}).start(t)
	for _, run := range []struct {
		name      string
		endpoints []string
		want      string
		fails     bool
	}{
		{"the only member is damaged", []string{damaged}, "2", true},
		{"another member is intact", []string{follower, damaged}, "2", false},
		{"the damaged member cannot be queried", []string{follower, "no://url"}, "2", false},
		{"the damaged member sends no snapshot", []string{follower, tooLarge}, "2", false},
		{"the member has got intact data", []string{follower, serve(t, 2, good)}, "", false},
		{"the member is damaged again", []string{damaged}, "2", true},
		{"the member was replaced", []string{follower, serve(t, 3, good)}, "", false},
	} {
		j := &Job{Cluster: "main", Dir: dir, Endpoints: run.endpoints}
		saved, err := j.Save(t.Context())
		message, _ := json.Marshal(saved)
		if err != nil {
			message = j.Report().WithFailure(err)
		}
		report, _ := snapshotreport.Parse(string(message))
		got := ""
		for _, d := range report.Damaged {
			got += d.MemberID
		}
		if got != run.want || (err != nil) != run.fails || slices.Contains(left(t, dir), "main-2.damaged") != (run.want != "") {
			t.Fatalf("%s: the Job reports %s and leaves %v, want damage of %q", run.name, message, left(t, dir), run.want)
		}
	}
}

func TestSaveChecksFreeSpace(t *testing.T) {
	huge := &server{database: database(t, 5, 2), id: 1, size: 1 << 61}
	j := &Job{Cluster: "main", Dir: t.TempDir(), Endpoints: []string{huge.start(t)}}
	_, err := j.Save(t.Context())
	if files, _ := os.ReadDir(j.Dir); len(files) > 0 || !strings.Contains(fmt.Sprint(err), "the snapshot needs 2199023255552 MiB") {
		t.Errorf("got error %v and files %v, want an error with the size, and no file", err, files)
	}
}
