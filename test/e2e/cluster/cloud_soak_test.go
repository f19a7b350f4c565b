//go:build soak

package cluster

import (
	"slices"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestRollsOnCloud moves all members with the usual delays of a cloud.
func TestRollsOnCloud(t *testing.T) {
	tier.In(t, tier.SoakShapes)
	t.Parallel()
	for _, method := range []string{"copy", "rejoin"} {
		t.Run(method, func(t *testing.T) {
			t.Parallel()
			j, writes := beginOnCloud(t, lab.ClassCloudUsual)
			j.run("roll-volumes "+j.Ref+" --renew --method="+method+" --yes --timeout=20m -o wide", 0, "Method: "+method)
			wantKeys(t, j.Cluster, writes.grown(t))
		})
	}
}

// TestArchiveOnCloud loses all PVCs, and follows the advice to the archive with the newest writes.
func TestArchiveOnCloud(t *testing.T) {
	tier.In(t, tier.SoakShapes)
	t.Parallel()
	j, writes := beginOnCloud(t, lab.ClassCloudUsual)
	pods := j.Pods()
	j.retain(pods...)
	j.Lab.Partition(t, j.Namespace, pods[0], pods[1:]...)
	writes.grown(t)
	writes.grown(t)
	j.stop()
	held := writes.acknowledged()
	j.kubectl(slices.Concat([]string{"delete", "pvc"}, j.Claims(pods[0]), j.Claims(pods[1]), j.Claims(pods[2]))...)

	j.restoreInRounds(j.advised(j.run("restore "+j.Ref+" --yes --timeout=20m", 3), "restore"), "Data loss: none")
	wantKeys(t, j.Cluster, held)
}

// loseNodeOf kills the node of a member, after making sure that each member has a node of its own and may not share it. An autoscaler then adds a
// node in the same zone.
func (j *journey) loseNodeOf(pod string, arrival time.Duration) {
	j.t.Helper()
	nodeOf := func(pod string) string { return j.kubectl("get", "pod", pod, "-o", "jsonpath={.spec.nodeName}") }
	lost := nodeOf(pod)
	for _, other := range j.Pods() {
		if other != pod && nodeOf(other) == lost {
			j.t.Fatalf("%s and %s share node %s", pod, other, lost)
		}
	}
	// With OnDelete, only new pods get the rule.
	selector := j.kubectl("get", j.Ref, "-o", "jsonpath={.spec.selector}")
	j.kubectl("patch", j.Ref, "-p", `{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null},"template":{"spec":{"affinity":{"podAntiAffinity":`+
		`{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":`+selector+`}]}}}}}}`)
	j.Lab.Autoscale(j.t, j.Namespace, j.Lab.LoseNode(j.t, lost), arrival)
}

// TestReplaceAfterNodeDeath replaces the member of a dead node with one command, while the node that the member needs has yet to arrive.
func TestReplaceAfterNodeDeath(t *testing.T) {
	tier.In(t, tier.SoakAlone)
	for _, profile := range []struct {
		name, class string
		arrival     time.Duration
	}{{"usual", lab.ClassCloudUsual, 0}, {"slow", lab.ClassCloudSlow, lab.SlowNodeArrival}} {
		t.Run(profile.name, func(t *testing.T) {
			j, writes := beginOnCloud(t, profile.class)
			j.loseNodeOf(j.Pods()[1], profile.arrival)
			j.run("replace "+j.Pods()[1]+" --soak=1s --yes --timeout=20m -o wide", 0)
			wantKeys(t, j.Cluster, writes.grown(t))
		})
	}
}

// TestRestoreAfterNodeDeath restores with one command although the only data is attached to a dead node, and no other node can mount that data yet.
func TestRestoreAfterNodeDeath(t *testing.T) {
	tier.In(t, tier.SoakAlone)
	j, writes := beginOnCloud(t, lab.ClassCloudSlow)
	pods, held := j.Pods(), writes.acknowledged()
	writes.grown(t) // Every member has the earlier writes by now.
	j.loseNodeOf(pods[2], lab.SlowNodeArrival)
	j.stop()
	j.kubectl("delete", "pvc", j.Claims(pods[0])[0], j.Claims(pods[1])[0])

	j.restoreInRounds("restore "+j.Ref+" --allow-data-loss", "waits for an autoscaler to add a node", "the data of "+pods[2])
	wantKeys(t, j.Cluster, held)
}
