package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestEndpointsWithoutAPIServer names the frozen member of a cluster while the API server is stopped. It is not run beside others, who need the API server.
func TestEndpointsWithoutAPIServer(t *testing.T) {
	tier.In(t, tier.SoakRest)
	c := startLive(t, lab.EtcdOptions{})
	c.healthy(t)
	// Members advertise names that only the cluster knows. This machine's resolver is not asked for them.
	resolver := net.DefaultResolver
	t.Cleanup(func() { net.DefaultResolver = resolver })
	net.DefaultResolver = &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) { return nil, errors.New("there is no DNS") }}
	pod := c.follower(t)
	var urls []string
	for _, p := range c.Pods() {
		urls = append(urls, "https://"+c.listen(t, p))
	}
	ask := func() e2e.LiveStatus {
		t.Helper()
		args := append([]string{"status", "--endpoints", strings.Join(urls, ","), "-o", "json", "--exit-code"}, c.args[2:]...) // all but the namespace
		r := e2e.Invocation{Kubeconfig: "/nonexistent/kubeconfig"}.Run(t, args...)
		a := e2e.LiveStatus{Code: r.Code}
		if err := json.Unmarshal([]byte(r.Stdout), &a.ClusterStatus); err != nil {
			t.Fatalf("%+v: %v", r, err)
		}
		return a
	}
	frozen := c.lab.Freeze(t, c.Namespace, pod, lab.EtcdContainer)
	away := e2e.KillAPIServer(t, c.lab)
	var a e2e.LiveStatus
	e2e.Eventually(t, e2e.Settled, func() error {
		a = ask()
		return wanted{verdict: "Degraded", code: 1, member: pod, health: "Unhealthy", reason: "NotAnswering", found: []string{"MemberNotServing"}}.check(a)
	})
	if a.Quorum.Healthy != 2 || a.Quorum.Voters != 3 || a.Leader == "" || a.Leader == pod || len(a.Members) != 3 {
		t.Errorf("%+v", a)
	}
	away.Heal(t)
	frozen.Heal(t)
	e2e.Eventually(t, e2e.Settled, func() error { return wanted{verdict: "Healthy"}.check(ask()) })
}

// listen returns a local address that leads to a member, as a tunnel to its node would.
func (c *liveCluster) listen(t *testing.T, pod string) string {
	t.Helper()
	_, to, _ := strings.Cut(c.Endpoint(pod), "://")
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	go func() {
		for {
			near, err := l.Accept()
			if err != nil {
				return
			}
			go func() {
				defer near.Close()
				far, err := c.lab.Dial(t.Context(), to)
				if err != nil {
					return
				}
				defer far.Close()
				go func() { _, _ = io.Copy(far, near); _ = far.Close() }()
				_, _ = io.Copy(near, far)
			}()
		}
	}()
	return l.Addr().String()
}
