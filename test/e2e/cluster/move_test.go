package cluster

import (
	"context"
	"maps"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// createClassInZoneA creates a StorageClass like the standard class, which allows only zone a. That zone has only node1.
func createClassInZoneA(t *testing.T, parameters map[string]string) string {
	classes := lab.Get(t).Client().StorageV1().StorageClasses()
	standard := e2e.MustGet[*storagev1.StorageClass](t)(classes.Get(t.Context(), lab.ClassStandard, metav1.GetOptions{}))
	maps.Copy(standard.Parameters, parameters)
	zone := corev1.TopologySelectorLabelRequirement{Key: corev1.LabelTopologyZone, Values: []string{"a"}}
	class := e2e.MustGet[*storagev1.StorageClass](t)(classes.Create(t.Context(), &storagev1.StorageClass{
		GenerateName: "zone-a-", Provisioner: standard.Provisioner, Parameters: standard.Parameters, VolumeBindingMode: standard.VolumeBindingMode,
		AllowedTopologies: []corev1.TopologySelectorTerm{{MatchLabelExpressions: []corev1.TopologySelectorLabelRequirement{zone}}},
	}, metav1.CreateOptions{}))
	t.Cleanup(func() { e2e.NoError(t, classes.Delete(context.Background(), class.Name, metav1.DeleteOptions{})) })
	return class.Name
}

// beginOnOneNode starts a cluster whose members run on node1. The lab has three nodes, so a member of a spread cluster could not move.
func beginOnOneNode(t *testing.T, kind shapes.Kind, parameters map[string]string) (*journey, *ledger) {
	storage := shapes.Storage{Class: createClassInZoneA(t, parameters), Size: "384Mi"}
	j := beginJourney(t, shapes.Start(t, shapes.Options{Kind: kind, Storage: storage}))
	writes := startLedger(t, j.Cluster)
	writes.grown(t)
	return j, writes
}

func (j *journey) allowAllZones() {
	j.kubectl("patch", "storageclass", j.Storage.Class, "-p", `{"allowedTopologies":null}`)
}

func (j *journey) wantOnNode(pod, node string) {
	j.t.Helper()
	if got := j.kubectl("get", "pod", pod, "-o", "jsonpath={.spec.nodeName}"); got != node {
		j.t.Errorf("%s runs on node %s, want %s", pod, got, node)
	}
}

// TestMoveToNode moves a member with a local volume, with the roles of the guide, which cannot read nodes.
func TestMoveToNode(t *testing.T) {
	t.Parallel()
	j, writes := beginOnOneNode(t, shapes.Plain, nil)
	j.run("adopt "+j.Ref, 0)
	user, pod := newAccount(t, j.Lab, j.Namespace, "mover"), j.Pods()[1]
	user.grantAsInGuide()
	const specOfSet = "jsonpath={.metadata.uid} {.spec}"
	move, before := "roll-volumes "+j.Ref+" "+pod+" --to-node node3", j.kubectl("get", j.Ref, "-o", specOfSet)

	j.run("plan "+move+" "+e2e.Patiently, 3, "has no volumes for node node3")
	j.allowAllZones()
	start := time.Now()
	user.run(move+taskFlags).Contains(t, 0, pod+" runs on node node3")
	t.Logf("the move took %s", time.Since(start).Round(time.Second))

	j.wantOnNode(pod, "node3")
	wantKeys(t, j.Cluster, writes.grown(t))
	if after := j.kubectl("get", j.Ref, "-o", specOfSet); after != before {
		t.Errorf("the StatefulSet has changed from %s to %s", before, after)
	}
	user.run(move+taskFlags).Contains(t, 0, "nothing to do")
}
