//go:build soak

package cluster

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// TestJourneyManifestAfterAbort checks that the API server accepts a manifest that follows the advice of an aborted roll.
func TestJourneyManifestAfterAbort(t *testing.T) {
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{Version: lab.Etcd37})
	r.recreateOrdered(t)
	j := r.beginJourney(t)
	sets := r.lab.Client().AppsV1().StatefulSets(r.namespace())
	manifest := manifestOf(e2e.MustGet[*appsv1.StatefulSet](t)(sets.Get(t.Context(), "main", metav1.GetOptions{})))
	apply := func() error {
		_, err := sets.Update(t.Context(), manifest.DeepCopy(), metav1.UpdateOptions{DryRun: []string{metav1.DryRunAll}})
		return err
	}
	abort := func(method, afterStep, advice string) {
		j.run("roll-volumes main --soak=1s --wait=false --yes --storage-class "+lab.ClassExpandable+" --method "+method+" "+e2e.Patiently, 0)
		j.awaitTask(".status.steps[*].name", afterStep)
		j.run("rollout abort main --timeout=5m", 0, advice)
		r.etcd.WaitReady(t)
	}

	abort("copy", "StartCopy", "Aborted")
	if err := apply(); err != nil {
		t.Errorf("after the copy, the old manifest is refused: %v", err)
	}

	abort("rejoin", "CreateSet", "The task has already recreated the StatefulSet, so in the StatefulSet's manifest or Helm values, "+
		"set storageClassName: "+lab.ClassExpandable+" and podManagementPolicy: Parallel")
	manifest.Spec.VolumeClaimTemplates[0].Spec.StorageClassName = new(lab.ClassExpandable)
	if err := apply(); !apierrors.IsInvalid(err) {
		t.Errorf("got error %v for the manifest with the old policy, want a refusal", err)
	}
	manifest.Spec.PodManagementPolicy = appsv1.ParallelPodManagement
	if err := apply(); err != nil {
		t.Errorf("after the rejoin, the advised manifest is refused: %v", err)
	}

	// The claim templates have the new class already, but the user's manifest may not.
	j.run("plan roll-volumes main --storage-class "+lab.ClassExpandable+" "+e2e.Patiently, 0, "set storageClassName: "+lab.ClassExpandable)
}
