package executor

import (
	"errors"
	"strings"
	"testing"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/memberchange"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestUntilAccepted: a leader that takes a working peer for inactive must not keep a replaced member out for ever.
func TestUntilAccepted(t *testing.T) {
	c := &model.Cluster{Members: []model.Member{{Name: "down"}, {Name: "a"}, {Name: "leader"}, {Name: "learner"}, {Name: "b"}}}
	for i := range c.Members {
		c.Members[i].Live.Value.Serves = i > 0
	}
	refused, timeout := rpctypes.ErrGRPCUnhealthy, errors.New("timed out")
	for _, tc := range []struct {
		answers map[string]error
		asked   string
		want    error
	}{
		{nil, "leader", nil},
		{map[string]error{"leader": refused}, "leader a", nil},
		{map[string]error{"leader": refused, "a": refused, "b": refused}, "leader a b", refused},
		{map[string]error{"leader": timeout}, "leader", timeout}, // it may have added the learner
	} {
		var asked []string
		err := memberchange.AddThroughAnyVoter(listServingFromLeader(c, "leader", "learner"), etcd.IsReconfigurationRefused, func(voter string) error {
			asked = append(asked, voter)
			return tc.answers[voter]
		})
		if got := strings.Join(asked, " "); got != tc.asked || !errors.Is(err, tc.want) {
			t.Errorf("%v: asked %q with result %v, want %q and %v", tc.answers, got, err, tc.asked, tc.want)
		}
	}
}
