package agent

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// TestNoJoinWhileDeleted: a chart's preStop hook removes the member when it is scaled in, and the agent has no signal yet.
func TestNoJoinWhileDeleted(t *testing.T) {
	for want, deleted := range map[string]*metav1.Time{"its pod is being deleted": new(metav1.Now()), "no known member can change the membership": nil} {
		api := &clusterAPI{}
		api.pod.DeletionTimestamp = deleted
		s, _ := newTestSupervisor(t, api, nil)
		contents, err := datadir.Look(s.command.Paths())
		if err == nil {
			err = s.joiner.add(t.Context(), &startupState{cluster: &cluster{}, contents: &contents}, "")
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}

// fakeVoter counts the requests to change the member list, and responds to each with err.
type fakeVoter struct {
	pb.UnimplementedClusterServer
	err      error
	requests atomic.Int32
}

const addedID = 0xb1

func (v *fakeVoter) MemberAdd(context.Context, *pb.MemberAddRequest) (*pb.MemberAddResponse, error) {
	v.requests.Add(1)
	return &pb.MemberAddResponse{Member: &pb.Member{ID: addedID, IsLearner: true}}, v.err
}

func (v *fakeVoter) MemberRemove(context.Context, *pb.MemberRemoveRequest) (*pb.MemberRemoveResponse, error) {
	v.requests.Add(1)
	return &pb.MemberRemoveResponse{}, v.err
}

// startVoters returns a joiner, and a state in which one voter for each error has confirmed the member list. The first voter is the leader.
func startVoters(t *testing.T, errs ...error) (*joiner, *startupState, []*fakeVoter) {
	t.Helper()
	s, _ := newTestSupervisor(t, &clusterAPI{}, nil)
	contents, err := datadir.Look(s.command.Paths())
	if err != nil {
		t.Fatal(err)
	}
	state := &startupState{cluster: &cluster{confirmed: true}, contents: &contents}
	var voters []*fakeVoter
	for _, err := range errs {
		voter := &fakeVoter{err: err}
		voters = append(voters, voter)
		state.cluster.via = append(state.cluster.via, serveGRPC(t, func(g *grpc.Server) { pb.RegisterClusterServer(g, voter) }))
	}
	return s.joiner, state, voters
}

func countRequests(voters []*fakeVoter) (counts []int32) {
	for _, v := range voters {
		counts = append(counts, v.requests.Load())
	}
	return counts
}

// TestJoinThroughAnyVoter checks that a leader which takes a working peer for inactive does not keep the member out.
func TestJoinThroughAnyVoter(t *testing.T) {
	refused := rpctypes.ErrGRPCUnhealthy
	for name, c := range map[string]struct {
		errs     []error
		requests []int32
		joins    bool
	}{
		"the leader accepts":            {[]error{nil, nil}, []int32{1, 0}, true},
		"the leader refuses":            {[]error{refused, nil, nil}, []int32{1, 1, 0}, true},
		"all voters refuse":             {[]error{refused, refused, refused}, []int32{1, 1, 1}, false},
		"the leader may have succeeded": {[]error{rpctypes.ErrGRPCTimeout, nil}, []int32{1, 0}, false},
	} {
		j, s, voters := startVoters(t, c.errs...)
		if err := j.add(t.Context(), s, ""); (err == nil) != c.joins {
			t.Errorf("%s: got %v, want the member to join: %t", name, err, c.joins)
		}
		if got := countRequests(voters); !slices.Equal(got, c.requests) {
			t.Errorf("%s: the voters got %v requests, want %v", name, got, c.requests)
		}
		if got := j.record.get().Joining; (got == volumerecord.IDOf(addedID)) != c.joins {
			t.Errorf("%s: the recorded ID is %q", name, got)
		}
	}
}

func TestRefusedRemovalIsNotRepeatedElsewhere(t *testing.T) {
	j, s, voters := startVoters(t, rpctypes.ErrGRPCUnhealthy, nil)
	err := j.remove(t.Context(), s, addedID, "")
	if got := countRequests(voters); !etcd.IsReconfigurationRefused(err) || !slices.Equal(got, []int32{1, 0}) {
		t.Errorf("got %v after %v requests, want only the leader's refusal", err, got)
	}
}
