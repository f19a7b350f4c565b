package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"path/filepath"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"go.etcd.io/bbolt"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
)

// withKeys is a member with keys, all in one page. The first member leads.
type withKeys struct {
	serving
	id   uint64
	keys []string
}

func (s *withKeys) Status(ctx context.Context, r *pb.StatusRequest) (*pb.StatusResponse, error) {
	status, err := s.serving.Status(ctx, r)
	status.Header.MemberId = s.id
	return status, err
}

func (s *withKeys) Range(_ context.Context, r *pb.RangeRequest) (*pb.RangeResponse, error) {
	h := s.header()
	h.MemberId = s.id
	answer := &pb.RangeResponse{Header: h, Count: int64(len(s.keys))}
	if r.CountOnly {
		return answer, nil
	}
	for _, key := range s.keys {
		answer.Kvs = append(answer.Kvs, &mvccpb.KeyValue{Key: []byte(key), Value: make([]byte, 100-len(key))})
	}
	return answer, nil
}

func validate(t *testing.T, schema, document string) {
	t.Helper()
	s, err := jsonschema.NewCompiler().Compile(strings.Replace(schemaFile, "clusterstatus", schema, 1))
	if err != nil {
		t.Fatal(err)
	}
	d, err := jsonschema.UnmarshalJSON(strings.NewReader(document))
	if err == nil {
		err = s.Validate(d)
	}
	if err != nil {
		t.Errorf("%v\n%s", err, document)
	}
}

// TestUsage reads the keys of the follower, and prints what could act on a terminal as text.
func TestUsage(t *testing.T) {
	listeners := []net.Listener{listen(t), listen(t)}
	var members []*pb.Member
	for i, l := range listeners {
		members = append(members, &pb.Member{ID: 0xa0 + uint64(i), Name: fmt.Sprintf("cp-%d", i), ClientURLs: []string{"http://" + l.Addr().String()}})
	}
	for i, l := range listeners {
		s := &withKeys{members: members, id: 0xa0 + uint64(i)}
		if i == 1 {
			s.keys = []string{"\x00\x1b[2J/x/1", "/registry/pods/ns/a", "/registry/pods/ns/b", "plain"}
		}
		g := grpc.NewServer()
		pb.RegisterKVServer(g, s)
		pb.RegisterClusterServer(g, s)
		pb.RegisterMaintenanceServer(g, s)
		go func() { _ = g.Serve(l) }()
		t.Cleanup(g.Stop)
	}
	none, endpoint := invocation.NodePKI{Dir: t.TempDir()}, "--endpoints="+members[0].ClientURLs[0]+","+members[1].ClientURLs[0]
	code, stdout, stderr := withoutKubernetes(t, none, "status", endpoint, "--usage")
	const want = `etcd: 4 keys with 400 at revision 7 of cp-1; database 1Mi, 512Ki in use
PREFIX             KEYS   SIZE   SHARE
/registry/pods/    2      200    50.0%
(none)             1      100    25.0%
\x00\x1b[2J/x/     1      100    25.0%
`
	if code != 0 || squeeze(stdout) != squeeze(want) || !strings.HasPrefix(stderr, "note: The database is larger than the current keys") {
		t.Errorf("%d\n%s\n%s", code, stdout, stderr)
	}
	code, stdout, stderr = withoutKubernetes(t, none, "status", endpoint, "--usage", "--depth=1", "-o", "json")
	validate(t, "keyusage", stdout)
	var u printer.KeyUsage
	if err := json.Unmarshal([]byte(stdout), &u); err != nil || code != 0 || stderr != "" || !u.Complete || u.Prefixes[0].Prefix != "/registry/" || u.Member != "cp-1" {
		t.Errorf("%d, %v: %+v\n%s", code, err, u, stderr)
	}
}

func squeeze(s string) string { return strings.Join(strings.Fields(s), " ") }

// TestUsageOfSnapshot reads a file, without a kubeconfig.
func TestUsageOfSnapshot(t *testing.T) {
	path := filepath.Join(t.TempDir(), "backup.db")
	db, err := bbolt.Open(path, 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	value, err := proto.Marshal(&mvccpb.KeyValue{Key: []byte("/registry/pods/ns/a"), Value: make([]byte, 81)})
	if err != nil {
		t.Fatal(err)
	}
	if err := db.Update(func(tx *bbolt.Tx) error {
		b, err := tx.CreateBucket([]byte("key"))
		if err != nil {
			return err
		}
		return b.Put([]byte("\x00\x00\x00\x00\x00\x00\x00\x09_\x00\x00\x00\x00\x00\x00\x00\x00"), value)
	}); err != nil {
		t.Fatal(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	code, stdout, stderr := withoutKubernetes(t, invocation.NodePKI{}, "status", "--snapshot", path)
	if code != 0 || !strings.HasPrefix(stdout, path+": 1 key with 100 at revision 9; database ") || !strings.Contains(stdout, "\n/registry/pods/ ") {
		t.Errorf("%d\n%s\n%s", code, stdout, stderr)
	}
	code, stdout, stderr = withoutKubernetes(t, invocation.NodePKI{}, "status", "--snapshot", path, "-o", "json")
	if code != 0 || stderr != "" {
		t.Errorf("%d\n%s", code, stderr)
	}
	validate(t, "keyusage", stdout)
}

func TestUsageRefused(t *testing.T) {
	silent := " --endpoints=http://" + listen(t).Addr().String()
	for args, want := range map[string]string{
		"status --depth=1":                               "--depth works only with --usage",
		"status --usage --depth=0":                       "--depth must be greater than 0: 0",
		"status --usage -w":                              "--watch can't be used with --usage",
		"status --usage --exit-code":                     "--exit-code can't be used with --usage",
		"status --usage -f x.yaml":                       "--filename can't be used with --usage",
		"status --usage --hash":                          "--hash can't be used with --usage",
		"status --usage -l a=b":                          "--selector can't be used with --usage",
		"status --usage -o name":                         "-o name can't be used with --usage",
		"status --snapshot=":                             "--snapshot is empty",
		"status main --snapshot=x":                       "main can't be used with --snapshot",
		"status --live --snapshot=x":                     "--live can't be used with --snapshot",
		"status --snapshot=/nonexistent":                 "can't read the keys: stat /nonexistent: no such file",
		"status --usage --member-timeout=100ms" + silent: "cannot read the keys from any member of etcd: ",
		"status main --usage" + silent:                   "main cannot be used with --endpoints",
		"doctor --drain node-1" + silent:                 "--endpoints can't be used with --drain",
	} {
		code, stdout, stderr := withoutKubernetes(t, invocation.NodePKI{Dir: t.TempDir()}, strings.Fields(args)...)
		if code != invocation.ExitError || stdout != "" || !strings.HasPrefix(stderr, "error: "+want) {
			t.Errorf("%s: %d, %s%s\nwant %s", args, code, stdout, stderr, want)
		}
	}
}
