package agent

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/testr"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

var t0 = time.Date(2026, 12, 1, 6, 0, 0, 0, time.UTC)

func containsText(text, part string) bool { return strings.Contains(text, part) }

func testLog(t *testing.T) logr.Logger {
	return testr.NewWithOptions(t, testr.Options{Verbosity: 1})
}

const ownID etcd.ID = 0xa1

// answers are looks at a member that answers.
func answers(at time.Time, role stage) *observation {
	s := &etcd.Status{
		ClusterID: 0xc1, MemberID: ownID, Revision: 7, RaftTerm: 3,
		Version: "3.7.3", Leader: 0xb2, DBSize: 20 << 10, DBSizeInUse: 16 << 10, DBSizeQuota: 2 << 30, RaftIndex: 11, RaftAppliedIndex: 11,
	}
	switch role {
	case lifecycle.Leader:
		s.Leader = ownID
	case lifecycle.Learner:
		s.Learner = true
	}
	return &observation{at: at, status: s}
}

func with(o *observation, change func(*observation)) *observation {
	change(o)
	return o
}

var (
	errTimeout = &etcd.CallError{Op: "its status", Endpoint: "https://127.0.0.1:2379", Err: status.Error(codes.DeadlineExceeded, "context deadline exceeded")}
	errDenied  = &etcd.CallError{Op: "its status", Endpoint: "https://127.0.0.1:2379", Err: status.Error(codes.PermissionDenied, "etcdserver: permission denied")}
	errRead    = errors.New("etcdserver: request timed out")
)

func frozen(at time.Time) *observation { return &observation{at: at, statusErr: errTimeout} }

// object is an EtcdMember without a published status.
func object(uid string) *v1alpha1.EtcdMember {
	return &v1alpha1.EtcdMember{
		Name: "main-0", Namespace: "ns", UID: types.UID(uid), Generation: 1, ResourceVersion: "10",
		Spec: v1alpha1.EtcdMemberSpec{PodName: "main-0"},
	}
}
