//go:build soak

package cluster

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestUnpreparedHook: no task stops a pod whose hook would remove its member, even after the template has lost the hook.
func TestUnpreparedHook(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	c := shapes.Start(t, shapes.Options{Kind: shapes.Chart, PreStop: true, Password: shapes.NoPassword})
	c.StartController(t)
	refused := func(args ...string) {
		t.Helper()
		r := c.Plugin(t, append(args, "--yes", "--timeout=1m", e2e.Patiently)...)
		if r.Code != 3 || !strings.Contains(r.Stderr, "prestop.sh") {
			t.Errorf("%v is not refused because of the hook", args)
		}
	}
	refused("upgrade", c.Ref, "--image", "registry.example/etcd:v3.7.9")
	refused("roll-volumes", c.Ref, "--renew")
	refused("replace", c.Ref, c.Pods()[1])
	outdatePods(t, c, `"containers":[{"name":"`+c.Container+`","lifecycle":null}]`)
	refused("roll-pods", c.Ref)
	c.WaitReady(t)
}
