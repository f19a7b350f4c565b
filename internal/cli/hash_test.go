package cli

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
	"github.com/etcdmember/kubectl-etcdmember/test/fakedb"
)

// slowToHash is a member whose snapshot takes ten minutes by the plugin's clock. The member raises an alarm meanwhile.
type slowToHash struct {
	serving
	snapshots atomic.Int64
}

func (s *slowToHash) Snapshot(_ *pb.SnapshotRequest, stream pb.Maintenance_SnapshotServer) error {
	s.snapshots.Add(1)
	return fakedb.Database{Revision: 7}.Send(stream)
}

func (s *slowToHash) Status(ctx context.Context, r *pb.StatusRequest) (*pb.StatusResponse, error) {
	status, err := s.serving.Status(ctx, r)
	if s.snapshots.Load() > 0 {
		status.Errors = []string{"memberID:160 alarm:NOSPACE "}
	}
	return status, err
}

func TestVerdictFollowsLongComparison(t *testing.T) {
	at, s := listen(t), &slowToHash{}
	s.members = []*pb.Member{{ID: 0xa0, Name: "cp-1", PeerURLs: []string{"http://10.0.0.1:2380"}, ClientURLs: []string{"http://" + at.Addr().String()}}}
	g := grpc.NewServer()
	pb.RegisterKVServer(g, s)
	pb.RegisterClusterServer(g, s)
	pb.RegisterMaintenanceServer(g, s)
	go func() { _ = g.Serve(at) }()
	t.Cleanup(g.Stop)
	var out, errOut clitest.Buffer
	f := &invocation.Factory{
		In: strings.NewReader(""), Out: &out, ErrOut: &errOut,
		Config: genericclioptions.NewConfigFlags(true), PKI: invocation.NodePKI{Dir: t.TempDir()},
		Now: func() time.Time { return time.Now().Add(time.Duration(s.snapshots.Load()) * 10 * time.Minute) },
	}
	Main(t.Context(), f, []string{"doctor", "--hash", "--member-timeout=1m", "--endpoints=http://" + at.Addr().String()})
	if text := out.String(); !strings.Contains(text, "NOSPACE") || !strings.Contains(text, "Data: cp-1 was hashed up to revision 7") || s.snapshots.Load() != 1 {
		t.Errorf("after %d snapshots, want one, and both the hash and the later alarm in\n%s%s", s.snapshots.Load(), text, errOut.String())
	}
}
