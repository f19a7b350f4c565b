package cluster

import (
	"fmt"
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// TestOwnPods runs the local tasks on pods that an operator manages without a StatefulSet. The Service stands for the operator's resource.
func TestOwnPods(t *testing.T) {
	t.Parallel()
	c := shapes.Start(t, shapes.Options{Kind: shapes.Plain})
	c.Lab.Kubectl(t, "delete", c.Ref, "-n", c.Namespace, "--cascade=orphan")
	uid := c.Lab.Kubectl(t, "get", "service", c.Service, "-n", c.Namespace, "-o=jsonpath={.metadata.uid}")
	for _, pod := range c.Pods() {
		c.Lab.Kubectl(t, "patch", "pod", pod, "-n", c.Namespace, "--type=merge", "-p", fmt.Sprintf(`{"metadata":{
"labels":{"statefulset.kubernetes.io/pod-name":null,"controller-revision-hash":null,"apps.kubernetes.io/pod-index":null},
"ownerReferences":[{"apiVersion":"v1","kind":"Service","name":%q,"uid":%q,"controller":true}]}}`, c.Service, uid))
	}
	c.Plugin(t, "move-leader", c.Service, "--yes").Contains(t, 3, "add --local")
	leader := c.Leader(t)
	c.Plugin(t, "move-leader", c.Service, "--local", "--yes", "--timeout=3m", e2e.Patiently).Contains(t, 0)
	if c.Leader(t) == leader {
		t.Errorf("%s still leads", leader)
	}

	const garbage = 1 << 20
	client := c.Client(t, leader)
	for _, size := range append(slices.Repeat([]int{garbage}, 6), 1) {
		_, err := client.Put(t.Context(), "key", string(make([]byte, size)))
		e2e.NoError(t, err)
	}
	c.Plugin(t, "defrag", c.Service, "--local", "--compact", "--free-space=200Mi", "--compact-after=0s", "--yes", "--timeout=3m", e2e.Patiently).Contains(t, 0)
	for _, pod := range c.Pods() {
		if size := c.Status(t, pod).DbSize; size >= garbage {
			t.Errorf("the database of %s still has %d bytes", pod, size)
		}
	}
}
