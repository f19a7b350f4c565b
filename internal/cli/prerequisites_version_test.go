package cli

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// TestOldControllerIsRefused checks that only a controller below the minimum refuses a task, and that 'rollout' is never refused for it.
func TestOldControllerIsRefused(t *testing.T) {
	const objects = `{apiVersion: v1, kind: Pod, metadata: {name: etcd-a, namespace: ns, labels: {component: etcd, app: etcd},
  ownerReferences: [{apiVersion: v1, kind: EtcdCluster, name: main, controller: true}]},
  spec: {containers: [{name: etcd, image: "registry.k8s.io/etcd:3.6.4-0", command: [etcd]}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: etcdmember-controller, namespace: etcdmember-system,
  annotations: {etcdmember.github.io/schema-version: "%d"}}}`
	for _, c := range []struct {
		schema    int
		args      string
		isRefused bool
	}{{8, "restore main --yes", true}, {9, "restore main --yes", false}, {8, "rollout abort main --yes", false}} {
		var stdout, stderr clitest.Buffer
		s := listserver.Start(t, fmt.Sprintf(objects, c.schema))
		code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, strings.Fields(c.args+" -n ns")...)
		namesUpgrade := strings.Contains(stderr.String(), "Upgrade the controller with 'kubectl etcdmember install")
		if namesUpgrade != c.isRefused || (c.isRefused && code != invocation.ExitRefused) {
			t.Errorf("%+v: got exit code %d and %s", c, code, &stderr)
		}
	}
}
