package live

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/streaming/pkg/httpstream"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// slowRoutes gives a Querier port-forwards that take a time to open. The addresses are those of the members, by their pods' names.
func slowRoutes(t *testing.T, l *Querier, opening time.Duration, addresses map[string]string) {
	open := map[string]*tunnel{}
	for pod, address := range addresses {
		open[pod] = to(t, &kubelet{serve: bridge(address)})
		<-open[pod].opened
	}
	l.reach = func(ctx context.Context, _ *model.Cluster, m *model.Member) route {
		return &forwardRoute{port: 2379, tunnel: startTunnel(ctx, m.Pod, func(context.Context) (httpstream.Connection, func(), error) {
			time.Sleep(opening)
			return open[m.Pod].conn, open[m.Pod].kill, nil
		})}
	}
}

func hangs(ctx context.Context, _ string) error {
	<-ctx.Done()
	return ctx.Err()
}

func TestSlowRouteExtendsTheMembersTime(t *testing.T) {
	const timeout = 500 * time.Millisecond
	distant := &fakeEtcd{id: 0xa0, leader: 0xa0, quota: 1, fail: func(context.Context, string) error {
		time.Sleep(timeout + 100*time.Millisecond)
		return nil
	}}
	l, c := asks(Options{Timeout: timeout}, nil), clusterOf("main-0")
	slowRoutes(t, l, 2*timeout, map[string]string{"main-0": distant.serve(t, nil)})
	if ask(t, l, c); !c.Members[0].Live.Value.Serves || c.Members[0].Live.Value.Err != "" {
		t.Errorf("got %+v, want a member that serves", c.Members[0].Live.Value)
	}
}

func TestMemberIsAskedAgain(t *testing.T) {
	for _, question := range []string{"status", "read"} {
		var asked atomic.Int64
		stalled := &fakeEtcd{id: 0xa0, leader: 0xa0, quota: 1, fail: func(ctx context.Context, got string) error {
			if got == question && asked.Add(1) == 1 {
				return hangs(ctx, got)
			}
			return nil
		}}
		l, c := asks(Options{Timeout: patience, AsksTwice: true}, nil), clusterOf("main-0")
		slowRoutes(t, l, 0, map[string]string{"main-0": stalled.serve(t, nil)})
		if ask(t, l, c); !c.Members[0].Live.Value.Serves || c.Members[0].Live.Value.Err != "" {
			t.Errorf("after one late %s: got %+v, want a member that serves", question, c.Members[0].Live.Value)
		}
	}
}

// TestSilenceOnSlowRoute checks that a silent member is blamed on a slow route only if another member has responded.
func TestSilenceOnSlowRoute(t *testing.T) {
	const timeout = 500 * time.Millisecond
	for name, other := range map[string]*fakeEtcd{"responds": {id: 0xa1, leader: 0xa1, quota: 1}, "is silent": {fail: hangs}} {
		l, c := asks(Options{Timeout: timeout}, nil), clusterOf("main-0", "main-1")
		c.Members[0].PodState.Value.Etcd.Ready = true
		slowRoutes(t, l, timeout, map[string]string{"main-0": (&fakeEtcd{fail: hangs}).serve(t, nil), "main-1": other.serve(t, nil)})
		ask(t, l, c)
		got, wantsExcuse := c.Members[0].Live.Value, name == "is silent"
		if got.NotAsked != wantsExcuse || got.Reached == wantsExcuse || strings.Contains(got.Err, "The route is slow") != wantsExcuse {
			t.Errorf("the other member %s: got %+v", name, got)
		}
	}
}
