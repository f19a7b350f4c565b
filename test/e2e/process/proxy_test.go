package process

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestProxyIsNoMember: etcd's gRPC proxy passes on the status of any member, and lists only itself. It is named as what it is.
func TestProxyIsNoMember(t *testing.T) {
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
		if r = doctor("http://" + at); !strings.Contains(r.Stdout, "answer a linearizable read") {
			return fmt.Errorf("%+v", r)
		}
		return nil
	})
	r.Contains(t, 2, "gRPC proxy, and no member", "ask the members at their own URLs")
	for _, wrong := range []string{"quorum", "removed", "volume"} {
		if strings.Contains(r.Stdout, wrong) {
			t.Errorf("the answer has %q: %s", wrong, r.Stdout)
		}
	}
	doctor("http://"+at+","+urls[0]).Contains(t, 0, "Healthy. 3 of 3", "it is etcd's gRPC proxy")
}
