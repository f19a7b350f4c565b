package live

import (
	"context"
	"errors"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestHintsAppearOnlyForPossibleCauses(t *testing.T) {
	now := time.Now()
	unresolved, refused := &net.DNSError{Err: "server misbehaving", Name: "main-0"}, errors.New("connection refused")
	ready := model.Pod{Phase: "Running", Ready: "True", Created: now.Add(-time.Hour)}
	unready, created, pending, restarted, deleted := ready, ready, ready, ready, ready
	unready.Ready = "False"
	created.Created = now
	pending.Phase, pending.Ready = "Pending", "False"
	restarted.Etcd = model.Container{State: "Running", Since: now}
	deleted.Deleting = now
	for name, tc := range map[string]struct {
		err                          error
		pod                          model.Pod
		flag                         string
		hasServingPeer, hasClientURL bool
		want                         string
	}{
		"name of an unready pod":          {err: unresolved, pod: unready, hasServingPeer: true, want: dnsHint},
		"name of an unknown pod":          {err: unresolved, want: dnsHint},
		"name of a new pod":               {err: unresolved, pod: created},
		"name of a pending pod":           {err: unresolved, pod: pending},
		"name of a deleted pod":           {err: unresolved, pod: deleted},
		"plugin that reaches no member":   {err: unresolved, pod: created, flag: "--member-timeout", want: dnsHint},
		"plugin that reaches a peer":      {err: unresolved, pod: created, flag: "--member-timeout", hasServingPeer: true},
		"port of a ready pod":             {err: refused, pod: ready, want: portHint},
		"port of an unready pod":          {err: refused, pod: unready},
		"port of a new pod":               {err: refused, pod: created},
		"port of a restarted container":   {err: refused, pod: restarted},
		"port of a deleted pod":           {err: refused, pod: deleted},
		"port at which a peer responds":   {err: refused, pod: ready, hasServingPeer: true},
		"port that the workload declares": {err: refused, pod: ready, hasClientURL: true},
	} {
		t.Run(name, func(t *testing.T) {
			c := clusterOf("main-0", "main-1")
			c.Access.TLSKnown, c.Members[0].PodState.Value = tc.hasClientURL, tc.pod
			l := asks(Options{TimeoutFlag: tc.flag}, map[string]string{"main-1": (&fakeEtcd{id: 0xa1, leader: 0xa1, quota: 1}).serve(t, nil)})
			reachPeer := l.reach
			l.reach = func(ctx context.Context, c *model.Cluster, m *model.Member) route {
				if m.Pod == "main-1" && tc.hasServingPeer {
					return reachPeer(ctx, c, m)
				}
				return &directRoute{dial: func(context.Context, string) (net.Conn, error) { return nil, tc.err }}
			}
			ask(t, l, c)
			if got, want := c.Members[0].Live.Value.Err, tc.err.Error()+tc.want; !strings.HasSuffix(got, want) {
				t.Errorf("got %q, want the suffix %q", got, want)
			}
		})
	}
}
