package cli

import (
	"context"
	"encoding/json"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
)

// serving is a member that serves, in a cluster with another one.
type serving struct {
	pb.UnimplementedKVServer
	pb.UnimplementedClusterServer
	pb.UnimplementedMaintenanceServer
	members []*pb.Member
}

func (s *serving) header() *pb.ResponseHeader {
	return &pb.ResponseHeader{ClusterId: 0xc1, MemberId: 0xa0, Revision: 7, RaftTerm: 3}
}

func (s *serving) Status(context.Context, *pb.StatusRequest) (*pb.StatusResponse, error) {
	return &pb.StatusResponse{Header: s.header(), Version: "3.7.3", DbSize: 1 << 20, DbSizeInUse: 1 << 19, DbSizeQuota: 2 << 30, Leader: 0xa0, RaftIndex: 9, RaftAppliedIndex: 9}, nil
}

func (s *serving) Range(context.Context, *pb.RangeRequest) (*pb.RangeResponse, error) {
	return &pb.RangeResponse{Header: s.header()}, nil
}

func (s *serving) MemberList(context.Context, *pb.MemberListRequest) (*pb.MemberListResponse, error) {
	return &pb.MemberListResponse{Header: s.header(), Members: s.members}, nil
}

func listen(t *testing.T) net.Listener {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	return l
}

// withoutKubernetes runs the plugin where there is no kubeconfig that could be read.
func withoutKubernetes(t *testing.T, pki invocation.NodePKI, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	var out, errOut clitest.Buffer
	f := &invocation.Factory{
		In: strings.NewReader(""), Out: &out, ErrOut: &errOut,
		Config: genericclioptions.NewConfigFlags(true), Now: time.Now, PKI: pki,
	}
	return Main(t.Context(), f, append([]string{"--kubeconfig", "/nonexistent"}, args...)), out.String(), errOut.String()
}

func TestEndpoints(t *testing.T) {
	at, frozen := listen(t), listen(t)
	s := &serving{}
	for i, l := range []net.Listener{at, frozen} {
		s.members = append(s.members, &pb.Member{
			ID: 0xa0 + uint64(i), Name: []string{"cp-1", "cp-2"}[i], PeerURLs: []string{"http://10.0.0.1:2380"}, ClientURLs: []string{"http://" + l.Addr().String()},
		})
	}
	g := grpc.NewServer()
	pb.RegisterKVServer(g, s)
	pb.RegisterClusterServer(g, s)
	pb.RegisterMaintenanceServer(g, s)
	go func() { _ = g.Serve(at) }()
	t.Cleanup(g.Stop)
	none := invocation.NodePKI{Dir: t.TempDir()}
	urls := "--endpoints=" + at.Addr().String() + "," + frozen.Addr().String()

	code, stdout, stderr := withoutKubernetes(t, none, "status", urls, "--member-timeout=1s", "--exit-code")
	if code != invocation.ExitFindings || stderr != "" || !strings.HasPrefix(stdout, "etcd: Degraded. 1 of 2 voters healthy, leader cp-1; cp-2: does not respond\n") ||
		!strings.Contains(stdout, "\ncp-2 ") {
		t.Errorf("status: %d\n%s\n%s", code, stdout, stderr)
	}
	// Without TLS the node's certificates are not read.
	plain := "--endpoints=http://" + at.Addr().String() + ",http://" + frozen.Addr().String()
	code, stdout, stderr = withoutKubernetes(t, junkPKI(t), "doctor", plain, "--member-timeout=1s")
	if code != invocation.ExitFindings || stderr != "" || !strings.Contains(stdout, "next: read etcd's log on the member's node") || strings.Contains(stdout, "kubectl") {
		t.Errorf("doctor: %d\n%s\n%s", code, stdout, stderr)
	}
	code, stdout, stderr = withoutKubernetes(t, none, "status", urls, "--member-timeout=1s", "-o", "json")
	var c printer.ClusterStatus
	if err := json.Unmarshal([]byte(stdout), &c); err != nil || code != 0 || c.Leader != "cp-1" || len(c.Members) != 2 || c.Members[1].Live == nil || c.Members[1].Live.Endpoint != "http://"+frozen.Addr().String() {
		t.Errorf("JSON: %d, %v\n%s\n%s", code, err, stdout, stderr)
	}
	validate(t, "clusterstatus", stdout)
}

// junkPKI is a node's folder with files that hold no certificates.
func junkPKI(t *testing.T) invocation.NodePKI {
	t.Helper()
	dir := t.TempDir()
	for _, name := range []string{"ca.crt", "server.crt", "server.key"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte("junk"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return invocation.NodePKI{Dir: dir}
}

func TestEndpointsRefused(t *testing.T) {
	url := "--endpoints=https://" + listen(t).Addr().String()
	for args, want := range map[string]string{
		"status --endpoints=":                     "--endpoints is empty",
		"status --endpoints=htps://10.0.0.1:2379": `invalid endpoint "htps://10.0.0.1:2379": the URL begins with neither https:// nor http://. Use the form https://HOST:2379`,
		"status -A " + url:                        "--all-namespaces cannot be used with --endpoints",
		"status -f x.yaml " + url:                 "--filename cannot be used with --endpoints",
		"status main " + url:                      "main cannot be used with --endpoints",
		"status --member-timeout=0s " + url:       "--member-timeout must be greater than 0",
		"doctor --cert=x " + url:                  "--cert and --key must be used together",
		"doctor --cacert=/nonexistent " + url:     "can't read --cacert",
		"status " + url:                           "invalid --cacert, --cert or --key", // those of the node
	} {
		code, stdout, stderr := withoutKubernetes(t, junkPKI(t), strings.Fields(args)...)
		if code != invocation.ExitError || stdout != "" || !strings.HasPrefix(stderr, "error: "+want) {
			t.Errorf("%s: %d, %s%s\nwant %s", args, code, stdout, stderr, want)
		}
	}
}
