package executor

import (
	"context"
	"net"
	"syscall"
	"testing"
	"time"

	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestUnreachedMemberIsNoOutage samples a single member to which no connection can be made.
func TestUnreachedMemberIsNoOutage(t *testing.T) {
	t.Parallel()
	unresolved := &net.DNSError{Err: "no such host", IsNotFound: true}
	for name, c := range map[string]struct {
		err      error
		state    string
		isOutage bool
	}{
		"the name of a running member does not resolve": {unresolved, "Running", false},
		"the name of a stopped member does not resolve": {unresolved, "Terminated", true},
		"a running member refuses the connection":       {syscall.ECONNREFUSED, "Running", true},
	} {
		dial := func(context.Context, string) (net.Conn, error) { return nil, c.err }
		querier, err := live.New(&rest.Config{}, live.Options{InCluster: true, Dialer: dial, Timeout: 200 * time.Millisecond})
		if err != nil {
			t.Fatal(err)
		}
		pod := model.Pod{Phase: "Running", Etcd: model.Container{Name: "etcd", State: c.state, Since: time.Now().Add(-time.Hour)}}
		s := newSampler(&model.Cluster{
			Key: model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}, Access: model.Access{Service: "main", TLSKnown: true},
			Members: []model.Member{{Name: "main-0", Pod: "main-0", PodState: model.Known(pod, model.SourcePod, time.Now())}},
		}, querier.Client)
		if got := s.sample(t.Context()); got.inconclusive == c.isOutage {
			t.Errorf("%s: got %+v", name, got)
		}
		s.close()
	}
}
