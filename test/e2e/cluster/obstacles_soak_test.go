//go:build soak

package cluster

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestObstacles: a controller without the password, an image that does not exist and a full quota each end a task by name, and no member is touched.
func TestObstacles(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	const missing = "etcdmember.local/agent:missing"
	c := shapes.Start(t, shapes.Options{Kind: shapes.Chart})
	e2e.Install(t, c.Lab)
	home := c.Lab.Namespace(t)
	e2e.StartController(t, c.Lab, e2e.ControllerOptions{Namespace: home, Watches: c.Namespace, AgentImage: missing})
	kubectl := func(args ...string) string { return c.Lab.Kubectl(t, append(args, "-n", c.Namespace)...) }
	members := func() string {
		return kubectl(append([]string{"get", "pods", "-o", "jsonpath={.items[*].metadata.uid}"}, c.Pods()...)...)
	}
	before := members()

	c.Plugin(t, "move-leader", c.Ref, "--yes", "--timeout=2m", e2e.Patiently).Contains(t, 3, "Rejected (NoAccess)", c.Secrets[0])
	plans := func(code int) {
		e2e.WaitFor(t, e2e.Settled, "the plan follows the controller", func(context.Context) error {
			if r := c.Plugin(t, "plan", "move-leader", c.Ref, e2e.Patiently); r.Code != code {
				return errors.New(r.Stdout)
			}
			return nil
		})
	}
	plans(3)
	kubectl("create", "role", "password", "--verb=get", "--resource=secrets", "--resource-name="+c.Secrets[0])
	kubectl("create", "rolebinding", "password", "--role=password", "--serviceaccount="+home+":etcdmember-controller")
	plans(0)

	renew := []string{"roll-volumes", c.Ref, "--renew", "--method=copy", "--yes", "--timeout=2m", e2e.Patiently}
	c.Plugin(t, renew...).Contains(t, 1, "image "+missing+" cannot be pulled")
	snapshot := []string{"snapshot", c.Ref, "--to=pvc/" + snapshotClaim, "--agent-image=" + missing, e2e.Patiently}
	credentialsRun{c}.createSnapshotClaim(t)
	c.Plugin(t, snapshot...).Contains(t, 2, "image "+missing+" cannot be pulled")
	if jobs := kubectl("get", "jobs", "-o", "name"); jobs != "" {
		t.Errorf("these Jobs are left: %s", jobs)
	}
	e2e.WaitFor(t, e2e.Settled, "only the members' pods are left", func(context.Context) error {
		if pods := kubectl("get", "pods", "-o", "name"); len(strings.Fields(pods)) != len(c.Pods()) {
			return errors.New(pods)
		}
		return nil
	})
	kubectl("create", "quota", "full", "--hard=pods=3")
	c.Plugin(t, renew...).Contains(t, 3, "Rejected (Denied)", "exceeded quota: full")
	if after := members(); after != before {
		t.Errorf("the members' pods were %s, and are %s", before, after)
	}
}
