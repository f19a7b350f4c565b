package live

import (
	"context"
	"errors"
	"net"
	"reflect"
	"sync/atomic"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/streaming/pkg/httpstream"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestDeniedPortForwardEndsNamespace(t *testing.T) {
	for name, tc := range map[string]struct {
		failure error
		want    int64
	}{
		"denied":        {apierrors.NewForbidden(schema.GroupResource{Resource: "pods"}, "a", errors.New("no")), 2},
		"another error": {errors.New("the kubelet is down"), 4},
	} {
		var opened atomic.Int64
		l := asks(Options{Unrequested: true, ForReport: true}, nil)
		l.reach = func(ctx context.Context, _ *model.Cluster, m *model.Member) route {
			opened.Add(1)
			fail := func(context.Context) (httpstream.Connection, func(), error) { return nil, nil, tc.failure }
			return &forwardRoute{port: 2379, tunnel: startTunnel(ctx, m.Pod, fail)}
		}
		all := []*model.Cluster{clusterOf("a"), clusterOf("b"), clusterOf("c"), clusterOf("d")}
		all[3].Key.Namespace = "other"
		if err := l.Ask(t.Context(), all); err != nil || opened.Load() != tc.want {
			t.Errorf("%s: %d port-forwards were tried (%v), want %d", name, opened.Load(), err, tc.want)
		}
		for _, c := range all {
			if got := c.Members[0].Live.Value; !got.NotAsked || got.Forbidden != (name == "denied") {
				t.Errorf("%s: %s has the result %+v", name, c.Members[0].Name, got)
			}
		}
	}
}

func TestUnrequestedQueryDialsNoAddress(t *testing.T) {
	var dialed atomic.Int64
	l := asks(Options{Unrequested: true, ForReport: true, Dialer: func(context.Context, string) (net.Conn, error) {
		dialed.Add(1)
		return nil, errors.New("not in this test")
	}}, nil)
	c := clusterOf("main-0")
	c.External, c.Members[0].Address = []string{"etcd.example"}, "etcd.example"
	ask(t, l, c)
	if got := c.Members[0].Live.Value; !got.NotAsked || dialed.Load() != 0 {
		t.Errorf("got %+v after %d connections, want none", got, dialed.Load())
	}
}

func TestKeptAnswers(t *testing.T) {
	var reads atomic.Int64
	member := &fakeEtcd{id: 0xa0, leader: 0xa0, revision: 7, quota: 200, errors: []string{"alarm:NOSPACE"}}
	member.fail = func(_ context.Context, question string) error {
		if question == "read" {
			reads.Add(1)
		}
		return nil
	}
	l := asks(Options{KeepAnswers: time.Hour}, map[string]string{"main-0": member.serve(t, nil)})
	first, second, restarted := clusterOf("main-0"), clusterOf("main-0"), clusterOf("main-0")
	repeat := func(c *model.Cluster) {
		if err := l.Ask(t.Context(), []*model.Cluster{c}); err != nil {
			t.Fatal(err)
		}
	}
	ask(t, l, first)
	if repeat(second); reads.Load() != 1 || !reflect.DeepEqual(first.Members, second.Members) {
		t.Errorf("after %d queries, the repeated facts are\n%+v, want\n%+v", reads.Load(), second.Members, first.Members)
	}
	restarted.Members[0].PodState.Value.Etcd.Restarts++
	if ask(t, l, restarted); reads.Load() != 2 {
		t.Errorf("got %d queries after a restart, want 2", reads.Load())
	}
	l.o.KeepAnswers = time.Nanosecond
	if ask(t, l, restarted); reads.Load() != 3 {
		t.Errorf("got %d queries after the responses have expired, want 3", reads.Load())
	}
}
