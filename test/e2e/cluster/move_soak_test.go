//go:build soak

package cluster

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// TestMoveToZone asks for a node although the volumes are zonal, and follows the advice of the failure.
func TestMoveToZone(t *testing.T) {
	t.Parallel()
	j, writes := beginOnOneNode(t, shapes.Plain, map[string]string{"reach": "zone"})
	j.allowAllZones()
	pod := j.Pods()[1]
	identity := func() string {
		return j.kubectl("get", "pod", pod, "-o", "jsonpath={.metadata.uid}") + " " + j.kubectl("get", "pvc", "-o", "jsonpath={.items[*].spec.volumeName}")
	}
	move, before := "roll-volumes "+j.Ref+" "+pod, identity()

	j.run(move+" --to-node node2"+taskFlags, 1, "Use --to-zone b instead")
	j.kubectl("wait", "pvc", "-l", "etcdmember.github.io/copy-of", "--for=delete", "--timeout=1m")
	if after := identity(); after != before {
		t.Errorf("the pod and the volumes have changed from %s to %s", before, after)
	}
	j.run(move+" --to-zone b"+taskFlags, 0, pod+" runs in zone b")
	j.wantOnNode(pod, "node2")
	wantKeys(t, j.Cluster, writes.grown(t))
	j.run(move+" --to-zone b"+taskFlags, 0, "nothing to do")
}

// TestMoveWithKeeper spreads the members of an Etcd, with the action and with replace.
func TestMoveWithKeeper(t *testing.T) {
	t.Parallel()
	j, writes := beginOnOneNode(t, shapes.Druid, nil)
	j.allowAllZones()
	pods := j.Pods()
	j.kubectl("wait", "etcdmember", pods[1], "--for=create", "--timeout=2m")

	j.run("act roll-volume "+pods[1]+" --to-node node2 --yes --timeout=10m", 0)
	j.wantOnNode(pods[1], "node2")
	j.run("replace "+pods[2]+" --to-zone c"+taskFlags, 0, pods[2]+" runs in zone c")
	j.wantOnNode(pods[2], "node3")
	wantKeys(t, j.Cluster, writes.grown(t))
	j.run("plan roll-volumes "+j.Ref+" "+pods[0]+" --to-node node2 "+e2e.Patiently, 3, "2 of 3 members would run on node node2")
}
