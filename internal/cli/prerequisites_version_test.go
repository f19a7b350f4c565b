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

// TestMoveNeedsNewController checks that no task is created for a controller that would ignore the place.
func TestMoveNeedsNewController(t *testing.T) {
	const objects = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: main, namespace: ns}, spec: {replicas: 1,
  selector: {matchLabels: {app: main}}, template: {spec: {containers: [{name: etcd, image: "etcd:v3.6.5", command: [etcd]}]}}}}
---
{apiVersion: druid.gardener.cloud/v1alpha1, kind: EtcdMember, metadata: {name: main-0, namespace: ns, uid: u},
  spec: {clusterRef: {kind: StatefulSet, name: main}, podName: main-0}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: etcdmember-controller, namespace: etcdmember-system,
  annotations: {etcdmember.github.io/schema-version: "%d"}}}`
	for _, command := range []string{"roll-volumes main main-0 --to-node n1", "replace main-0 --to-zone a", "act roll-volume main-0 --to-node n1"} {
		for schema, isRefused := range map[int]bool{11: true, 12: false} {
			var stdout, stderr clitest.Buffer
			s := listserver.Start(t, fmt.Sprintf(objects, schema))
			code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, strings.Fields(command+" -n ns --dry-run=client")...)
			if strings.Contains(stderr.String(), "needs at least 12") != isRefused || (isRefused && code != invocation.ExitRefused) {
				t.Errorf("%s with schema version %d: got exit code %d and %s", command, schema, code, &stderr)
			}
		}
	}
}
