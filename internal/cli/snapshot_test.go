package cli

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.etcd.io/bbolt"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// saving is a member that sends snapshots, each with other data. None is sent before two were requested.
type saving struct {
	serving
	requested atomic.Int32
	both      chan struct{}
	databases [2][]byte
}

func (s *saving) Snapshot(_ *pb.SnapshotRequest, stream pb.Maintenance_SnapshotServer) error {
	n := s.requested.Add(1)
	if n == 2 {
		close(s.both)
	}
	select {
	case <-s.both:
	case <-time.After(10 * time.Second):
	}
	data := s.databases[n-1]
	sum := sha256.Sum256(data)
	for part := range slices.Chunk(slices.Concat(data, sum[:]), 1<<16) {
		if err := stream.Send(&pb.SnapshotResponse{Blob: part}); err != nil {
			return err
		}
	}
	return nil
}

// databaseOf is a database without keys that has a bucket of that name.
func databaseOf(t *testing.T, bucket string) []byte {
	file := filepath.Join(t.TempDir(), "db")
	db, err := bbolt.Open(file, 0o600, &bbolt.Options{NoSync: true})
	if err != nil {
		t.Fatal(err)
	}
	err = db.Update(func(tx *bbolt.Tx) error {
		_, keys := tx.CreateBucket([]byte("key"))
		_, own := tx.CreateBucket([]byte(bucket))
		return errors.Join(keys, own)
	})
	data, readErr := os.ReadFile(file)
	if err := errors.Join(err, readErr, db.Close()); err != nil {
		t.Fatal(err)
	}
	return data
}

// serveSnapshots starts a cluster with one member, and returns the member's URL.
func serveSnapshots(t *testing.T, s *serving, snapshots pb.MaintenanceServer) string {
	l := listen(t)
	url := "http://" + l.Addr().String()
	s.members = []*pb.Member{{ID: 0xa0, Name: "cp-1", ClientURLs: []string{url}}}
	g := grpc.NewServer()
	pb.RegisterKVServer(g, s)
	pb.RegisterClusterServer(g, s)
	pb.RegisterMaintenanceServer(g, snapshots)
	go func() { _ = g.Serve(l) }()
	t.Cleanup(g.Stop)
	return url
}

// TestTwoSnapshots: of two commands that write to one file at the same time, one succeeds. The file is its snapshot, and nothing else is left.
func TestTwoSnapshots(t *testing.T) {
	s := &saving{both: make(chan struct{}), databases: [2][]byte{databaseOf(t, "one"), databaseOf(t, "two")}}
	endpoint := serveSnapshots(t, &s.serving, s)

	dir := t.TempDir()
	to := filepath.Join(dir, "etcd.db")
	type result struct {
		code           int
		stdout, stderr string
	}
	results := make(chan result)
	for range 2 {
		go func() {
			code, stdout, stderr := withoutKubernetes(t, invocation.NodePKI{Dir: dir}, "snapshot", "--endpoints="+endpoint, "--to", to)
			results <- result{code, stdout, stderr}
		}()
	}
	one, other := <-results, <-results
	if one.code != 0 {
		one, other = other, one
	}
	if one.code != 0 || !strings.HasPrefix(one.stdout, fmt.Sprintf("saved %d bytes of cp-1", len(s.databases[0])+sha256.Size)) || other.code != invocation.ExitError || other.stdout != "" || !strings.Contains(other.stderr, "file exists") {
		t.Errorf("%+v\n%+v", one, other)
	}
	got, err := os.ReadFile(to)
	if err != nil || !bytes.HasPrefix(got, s.databases[0]) && !bytes.HasPrefix(got, s.databases[1]) {
		t.Errorf("%d bytes of two snapshots: %v", len(got), err)
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) != 1 {
		t.Errorf("%v, %v", left, err)
	}
}

// restarting is a member whose snapshot ends after the first part.
type restarting struct {
	serving
	size int64
}

func (r *restarting) Status(ctx context.Context, request *pb.StatusRequest) (*pb.StatusResponse, error) {
	status, err := r.serving.Status(ctx, request)
	if err == nil {
		status.DbSize = r.size
	}
	return status, err
}

func (*restarting) Snapshot(_ *pb.SnapshotRequest, stream pb.Maintenance_SnapshotServer) error {
	return errors.Join(stream.Send(&pb.SnapshotResponse{Blob: make([]byte, 4096), RemainingBytes: 1}), errors.New("the server is stopping"))
}

func TestFailedSnapshotSaysWhatToDo(t *testing.T) {
	for size, want := range map[int64]string{8192: "The transfer ended after 4Ki", 1 << 61: "save the snapshot elsewhere"} {
		r, dir := &restarting{size: size}, t.TempDir()
		code, _, stderr := withoutKubernetes(t, invocation.NodePKI{Dir: dir}, "snapshot", "--endpoints="+serveSnapshots(t, &r.serving, r), "--to", filepath.Join(dir, "etcd.db"))
		if left, _ := os.ReadDir(dir); code != invocation.ExitError || !strings.Contains(stderr, want) || len(left) > 0 {
			t.Errorf("got exit code %d, %q and files %v, want an error with %q, and no file", code, stderr, left, want)
		}
	}
}

// TestSnapshotBackupFlags: what can't work is refused before the API server is asked.
func TestSnapshotBackupFlags(t *testing.T) {
	s := listserver.Start(t, "")
	for args, words := range map[string]string{
		"--to backup --member main-0":   "--member does not work with --to backup",
		"--to backup --schedule @daily": "--schedule does not work with --to backup",
		"--to backup --timeout -1s":     "must not be negative",
		"--to ./backup --timeout 1s":    "--timeout works only with --to backup",
	} {
		var stdout, stderr clitest.Buffer
		code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, append([]string{"snapshot", "main"}, strings.Fields(args)...)...)
		if code != invocation.ExitError || !strings.Contains(stderr.String(), words) || len(s.Requests()) > 0 {
			t.Errorf("%s: code %d, %s%s, requests %v", args, code, &stdout, &stderr, s.Requests())
		}
	}
}
