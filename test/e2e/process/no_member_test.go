package process

import (
	"context"
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestWhatIsNoMember: etcd's gRPC proxy passes on the status of any member, and lists only itself; a machine that failed to join leaves its
// entry in the member list. Both are named as what they are.
func TestWhatIsNoMember(t *testing.T) {
	tier.In(t, tier.Etcd)
	t.Parallel()
	c, at := startRawCluster(t, "etcd37"), apiserver.FreePort(t)
	var urls []string
	for _, m := range c.members {
		urls = append(urls, m.client)
	}
	proxy := exec.CommandContext(t.Context(), c.path, "grpc-proxy", "start", "--endpoints="+strings.Join(urls, ","), "--listen-addr="+at,
		"--advertise-client-url="+at, "--data-dir="+t.TempDir())
	must(t, proxy.Start())
	t.Cleanup(func() { _ = proxy.Wait() })
	doctor := func(endpoints string) e2e.Result {
		return e2e.Invocation{Kubeconfig: "/nonexistent/kubeconfig"}.Run(t, "doctor", "--endpoints", endpoints, e2e.Patiently)
	}
	var r e2e.Result
	e2e.Eventually(t, e2e.Settled, func() error {
		if r = doctor("http://" + at); !strings.Contains(r.Stdout, "serve a linearizable read") {
			return fmt.Errorf("%+v", r)
		}
		return nil
	})
	r.Contains(t, 2, "gRPC proxy, not a member", "query the members at their own URLs")
	for _, wrong := range []string{"quorum", "removed", "volume"} {
		if strings.Contains(r.Stdout, wrong) {
			t.Errorf("the answer has %q: %s", wrong, r.Stdout)
		}
	}
	e2e.Invocation{Kubeconfig: "/nonexistent/kubeconfig"}.Run(t, "defrag", "--endpoints", "http://"+at, "--yes", e2e.Patiently).Contains(t, 3, "gRPC proxy, not a member")
	doctor("http://"+at+","+strings.Join(urls, ",")).Contains(t, 0, "Healthy. 3 of 3", "this endpoint is etcd's gRPC proxy")

	client, gone, id := c.client(), "http://"+apiserver.FreePort(t), uint64(0)
	e2e.WaitFor(t, e2e.Settled, "the learner is added", func(ctx context.Context) error {
		added, err := client.MemberAddAsLearner(ctx, []string{gone})
		if err == nil {
			id = added.Member.ID
		}
		return err
	})
	doctor(strings.Join(urls, ",")).Contains(t, 1, "Degraded. 3 of 3", gone, "start the member", fmt.Sprintf("kubectl etcdmember remove-member %x", id))
}
