package server

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// testHoldStrategy: a StatefulSet that needs no change is OnDelete for the time of a task, and has its whole update strategy back
// afterwards, managed by whom it was.
func testHoldStrategy(t *testing.T, w *workloads) {
	ctx := t.Context()
	sets := w.Dynamic.Resource(e2e.StatefulSets).Namespace(w.namespace)
	source := &unstructured.Unstructured{}
	e2e.NoError(t, source.UnmarshalJSON(e2e.MustGet[[]byte](t)(yaml.YAMLToJSON([]byte(fullSet)))))
	apply := func() {
		t.Helper()
		e2e.MustGet[*unstructured.Unstructured](t)(sets.Apply(ctx, "main", source, metav1.ApplyOptions{FieldManager: "flux"}))
	}
	strategy := func() map[string]any {
		whole, _, _ := unstructured.NestedMap(w.set(t).Object, "spec", "updateStrategy")
		return whole
	}
	apply()
	uid, before := string(w.set(t).GetUID()), strategy()
	// What is not recorded could not be given back.
	e2e.WantError(t, w.clients.Sets.HoldStrategy(ctx, w.cluster, w.task, uid), "unable to restore the current strategy", "the stored manifest of the StatefulSet is missing")
	w.task.Status.Workload = &v1alpha1.TaskWorkload{OldSetUID: v1alpha1.UID(uid), UpdateStrategy: "RollingUpdate"}

	e2e.WantError(t, w.clients.Sets.HoldStrategy(ctx, w.cluster, w.task, otherUID), "has another UID")
	for range 2 {
		e2e.NoError(t, w.clients.Sets.HoldStrategy(ctx, w.cluster, w.task, uid))
		if d := cmp.Diff(map[string]any{"type": "OnDelete"}, strategy()); d != "" {
			t.Fatalf("held (-want +got):\n%s", d)
		}
	}
	for range 2 {
		e2e.NoError(t, w.clients.Sets.RestoreStrategy(ctx, w.namespace, "main", uid, "RollingUpdate", w.task))
		if d := cmp.Diff(before, strategy()); d != "" {
			t.Fatalf("restored (-want +got):\n%s", d)
		}
	}
	e2e.NoError(t, w.clients.Sets.ForgetManifest(ctx, w.cluster, w.task))

	// A task that ends with OnDelete leaves the original strategy for a later task, and owns nothing that would conflict with an apply.
	later := statefulset.New(e2e.MustGet[*kubeclient.Clients](t)(kubeclient.New(w.Config)))
	for _, restore := range []func(){func() { e2e.NoError(t, later.RestoreLeftStrategy(ctx, w.namespace, "main", uid)) }, apply} {
		e2e.NoError(t, w.clients.Sets.HoldStrategy(ctx, w.cluster, w.task, uid))
		e2e.NoError(t, w.clients.Sets.ForgetManifest(ctx, w.cluster, w.task))
		if got := strategy()["type"]; got != "OnDelete" {
			t.Fatalf("the task has left the strategy %s", got)
		}
		restore()
		if d := cmp.Diff(before, strategy()); d != "" {
			t.Fatalf("restored after the task (-want +got):\n%s", d)
		}
	}
	set(t, source, map[string]any{"type": "OnDelete"}, "spec", "updateStrategy")
	apply()
}
