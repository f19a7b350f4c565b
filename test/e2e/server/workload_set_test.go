package server

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// comparable is a set without what is another's each time.
func comparable(set *unstructured.Unstructured) map[string]any {
	set = set.DeepCopy()
	for _, f := range []string{"uid", "resourceVersion", "generation", "creationTimestamp", "managedFields"} {
		unstructured.RemoveNestedField(set.Object, "metadata", f)
	}
	delete(set.Object, "status")
	return set.Object
}

// testSetMadeAgain goes the whole way of a set, with each step twice.
func testSetMadeAgain(t *testing.T, w *workloads) {
	ctx := t.Context()
	old := w.createFullSet(t)
	uid := string(old.GetUID())

	_, err := w.clients.Sets.KeepManifest(ctx, w.cluster, w.task, otherUID)
	e2e.WantError(t, err, "was deleted and created again", "expected "+otherUID)
	e2e.WantError(t, w.clients.Sets.CreateSet(ctx, w.cluster, w.task), "the stored manifest of the StatefulSet is missing")
	w.wantNames(t, w.namespace, e2e.ConfigMaps)

	// What could not be made again is not deleted.
	bad := w.task.DeepCopy()
	bad.Spec.Config.RollVolumes.StorageClassName = "no class has_such_a_name"
	_, err = w.clients.Sets.KeepManifest(ctx, w.cluster, bad, uid)
	e2e.WantError(t, err, "be created as the task requests", "has_such_a_name")
	w.wantNames(t, w.namespace, e2e.ConfigMaps)

	var kept *v1alpha1.TaskWorkload
	for range 2 {
		kept = e2e.MustGet[*v1alpha1.TaskWorkload](t)(w.clients.Sets.KeepManifest(ctx, w.cluster, w.task, uid))
		want := &v1alpha1.TaskWorkload{OldSetUID: v1alpha1.UID(uid), Manifest: "etcdmember-statefulset-main/manifest-" + string(w.task.UID), UpdateStrategy: "RollingUpdate"}
		want.ManifestHash = kept.ManifestHash // testChangedManifest checks it
		if d := cmp.Diff(want, kept); d != "" {
			t.Fatalf("kept (-want +got):\n%s", d)
		}
	}
	w.task.Status.Workload = kept
	// It was changed meanwhile: the newest is kept.
	w.merge(t, w.namespace, e2e.StatefulSets, "main", `{"metadata":{"annotations":{"note":"c"}}}`)
	w.task.Status.Workload = e2e.MustGet[*v1alpha1.TaskWorkload](t)(w.clients.Sets.KeepManifest(ctx, w.cluster, w.task, uid))
	old = w.set(t)

	e2e.NoError(t, w.clients.Sets.OrphanSet(ctx, "main", otherUID, w.task))
	e2e.NoError(t, w.clients.Sets.OrphanSet(ctx, "nobody", uid, w.task))
	if w.set(t).GetDeletionTimestamp() != nil {
		t.Fatal("a set of another UID is being deleted")
	}
	for range 2 {
		e2e.NoError(t, w.clients.Sets.OrphanSet(ctx, "main", uid, w.task))
		if s := w.set(t); s.GetDeletionTimestamp() == nil || !slices.Equal(s.GetFinalizers(), []string{"orphan"}) {
			t.Fatalf("%v is not being deleted without its pods", s.Object["metadata"])
		}
	}
	_, err = w.clients.Sets.KeepManifest(ctx, w.cluster, w.task, uid)
	e2e.WantError(t, err, "being deleted")
	w.collectOrphan(t)
	w.wantNames(t, w.namespace, e2e.StatefulSets)
	e2e.NoError(t, w.clients.Sets.ForgetManifest(ctx, w.cluster, w.task)) // there is nothing else of the set: it stays

	for range 2 {
		e2e.NoError(t, w.clients.Sets.CreateSet(ctx, w.cluster, w.task))
	}
	made := w.set(t)
	want := comparable(old)
	spec := want["spec"].(map[string]any)
	spec["podManagementPolicy"], spec["updateStrategy"] = "Parallel", map[string]any{"type": "OnDelete"}
	for i, template := range spec["volumeClaimTemplates"].([]any) {
		claim := template.(map[string]any)["spec"].(map[string]any)
		claim["storageClassName"] = "fast"
		if i == 1 {
			claim["resources"].(map[string]any)["requests"].(map[string]any)["storage"] = "25Gi"
		}
	}
	if d := cmp.Diff(want, comparable(made)); d != "" {
		t.Errorf("made again (-want +got):\n%s", d)
	}

	// The deletion of the old one, once more, does not hit the new one.
	e2e.NoError(t, w.clients.Sets.OrphanSet(ctx, "main", uid, w.task))
	if w.set(t).GetDeletionTimestamp() != nil {
		t.Fatal("the new set is being deleted")
	}
	// Nor is the manifest of another set put in the place of the kept one.
	_, err = w.clients.Sets.KeepManifest(ctx, w.cluster, w.task, string(made.GetUID()))
	e2e.WantError(t, err, "already contains the manifest of another StatefulSet")

	e2e.WantError(t, w.clients.Sets.RestoreStrategy(ctx, w.namespace, "main", uid, "RollingUpdate", w.task), "to RollingUpdate")
	e2e.WantError(t, w.clients.Sets.RestoreStrategy(ctx, w.namespace, "main", string(made.GetUID()), "OnDelete", w.task), "the stored manifest has the strategy")
	for range 2 {
		e2e.NoError(t, w.clients.Sets.RestoreStrategy(ctx, w.namespace, "main", string(made.GetUID()), "RollingUpdate", w.task))
		strategy, _, _ := unstructured.NestedMap(w.set(t).Object, "spec", "updateStrategy")
		wantStrategy, _, _ := unstructured.NestedMap(old.Object, "spec", "updateStrategy")
		if d := cmp.Diff(wantStrategy, strategy); d != "" {
			t.Fatalf("strategy (-want +got):\n%s", d)
		}
	}
	for range 2 {
		e2e.NoError(t, w.clients.Sets.ForgetManifest(ctx, w.cluster, w.task))
	}
	if data := bootstrap.Data(w.get(t, w.namespace, e2e.ConfigMaps, "etcdmember-statefulset-main")); data["manifest-"+string(w.task.UID)] != "" || data[v1alpha1.BootstrapKeyClusterRef] != "StatefulSet/main" {
		t.Errorf("%v", data)
	}
	e2e.WantError(t, w.clients.Sets.RestoreStrategy(ctx, w.namespace, "main", string(made.GetUID()), "RollingUpdate", w.task), "the stored manifest of the StatefulSet is missing")

	// What an Etcd that is another by now has owned would be taken away by the garbage collector.
	t.Run("its owner is another", func(t *testing.T) {
		w.merge(t, w.namespace, e2e.StatefulSets, "main", `{"metadata":{"ownerReferences":[{"apiVersion":"druid.gardener.cloud/v1alpha1","kind":"Etcd","name":"main","uid":"`+otherUID+`"}]}}`)
		task := w.task.DeepCopy()
		task.UID, task.Status.Workload = "8a1f6f3c-0000-4000-8000-000000000002", nil
		now := string(w.set(t).GetUID())
		e2e.MustGet[*v1alpha1.TaskWorkload](t)(w.clients.Sets.KeepManifest(ctx, w.cluster, task, now))
		e2e.NoError(t, w.clients.Sets.OrphanSet(ctx, "main", now, task))
		w.collectOrphan(t)
		c := *w.cluster
		c.Etcd = model.Known(model.Etcd{UID: "another"}, model.SourceWorkload, metav1.Now().Time)
		e2e.WantError(t, w.clients.Sets.CreateSet(ctx, &c, task), "belonged to an Etcd with UID "+otherUID)
		w.wantNames(t, w.namespace, e2e.StatefulSets)
		c.Etcd.Value.UID = otherUID
		e2e.NoError(t, w.clients.Sets.CreateSet(ctx, &c, task))
	})
}

// testManagers: a set that is made again is managed by whom it was before. Their next server-side apply needs no force, and takes
// away what they have removed.
func testManagers(t *testing.T, w *workloads) {
	ctx := t.Context()
	sets := w.Dynamic.Resource(e2e.StatefulSets).Namespace(w.namespace)
	source := &unstructured.Unstructured{}
	e2e.NoError(t, source.UnmarshalJSON(e2e.MustGet[[]byte](t)(yaml.YAMLToJSON([]byte(fullSet)))))
	apply := func() error {
		_, err := sets.Apply(ctx, "main", source, metav1.ApplyOptions{FieldManager: "flux"})
		return err
	}
	orphan := func(task *v1alpha1.EtcdMemberTask) {
		t.Helper()
		uid := string(w.set(t).GetUID())
		task.Status.Workload = e2e.MustGet[*v1alpha1.TaskWorkload](t)(w.clients.Sets.KeepManifest(ctx, w.cluster, task, uid))
		e2e.NoError(t, w.clients.Sets.OrphanSet(ctx, "main", uid, task))
		w.collectOrphan(t)
	}
	annotation := func(name string) string { return w.set(t).GetAnnotations()[name] }
	// managers are all of a set, with how they came to it.
	managers := func() (names []string) {
		for _, e := range w.set(t).GetManagedFields() {
			names = append(names, strings.TrimSuffix(e.Manager+" "+string(e.Operation)+" "+e.Subresource, " "))
		}
		slices.Sort(names)
		return names
	}
	e2e.NoError(t, apply())
	w.merge(t, w.namespace, e2e.StatefulSets, "main", `{"metadata":{"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{}"}}}`)
	w.merge(t, w.namespace, e2e.StatefulSets, "main", `{"spec":{"replicas":5}}`, "scale")
	unstructured.RemoveNestedField(source.Object, "spec", "replicas")
	e2e.NoError(t, apply())

	orphan(w.task)
	// What is kept can still be made by hand.
	kept := &unstructured.Unstructured{}
	e2e.NoError(t, kept.UnmarshalJSON([]byte(bootstrap.Data(w.get(t, w.namespace, e2e.ConfigMaps, "etcdmember-statefulset-main"))["manifest-"+string(w.task.UID)])))
	e2e.MustGet[*unstructured.Unstructured](t)(sets.Create(ctx, kept, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}}))
	for range 2 {
		e2e.NoError(t, w.clients.Sets.CreateSet(ctx, w.cluster, w.task))
	}
	want := []string{"etcdmember-controller Update", "flux Apply", "test Update", "test Update scale"}
	if d := cmp.Diff(want, managers()); d != "" {
		t.Errorf("managers (-want +got):\n%s", d)
	}

	// What the task has changed is not changed back unnoticed.
	err := apply()
	e2e.WantError(t, err, `conflict with "etcdmember-controller"`, ".spec.updateStrategy.type")
	set(t, source, map[string]any{"type": "OnDelete"}, "spec", "updateStrategy")
	e2e.WantError(t, apply(), "is invalid") // the old claim templates, which are immutable
	now := w.set(t)
	templates, _, _ := unstructured.NestedSlice(now.Object, "spec", "volumeClaimTemplates")
	set(t, source, templates, "spec", "volumeClaimTemplates")
	set(t, source, "Parallel", "spec", "podManagementPolicy")
	set(t, source, int64(7), "spec", "minReadySeconds")
	unstructured.RemoveNestedField(source.Object, "metadata", "annotations", "note")
	unstructured.RemoveNestedField(source.Object, "spec", "template", "metadata", "annotations", "checksum")
	e2e.NoError(t, apply())
	now = w.set(t)
	if seconds, _, _ := unstructured.NestedInt64(now.Object, "spec", "minReadySeconds"); seconds != 7 {
		t.Errorf("minReadySeconds is %d", seconds)
	}
	if _, there, _ := unstructured.NestedString(now.Object, "spec", "template", "metadata", "annotations", "checksum"); there || annotation("note") != "" {
		t.Error("what its owner has removed is still there")
	}
	if replicas, _, _ := unstructured.NestedInt64(now.Object, "spec", "replicas"); replicas != 5 || annotation("kubectl.kubernetes.io/last-applied-configuration") != "{}" {
		t.Errorf("what others manage is gone: %v", now.Object)
	}

	// Its strategy is its owner's again when it has it back.
	e2e.NoError(t, w.clients.Sets.RestoreStrategy(ctx, w.namespace, "main", string(now.GetUID()), "RollingUpdate", w.task))
	set(t, source, map[string]any{"type": "RollingUpdate", "rollingUpdate": map[string]any{"partition": int64(1)}}, "spec", "updateStrategy")
	e2e.NoError(t, apply())
	e2e.NoError(t, w.clients.Sets.ForgetManifest(ctx, w.cluster, w.task))

	t.Run("after a crash", func(t *testing.T) {
		task := w.task.DeepCopy()
		task.UID, task.Status.Workload = "8a1f6f3c-0000-4000-8000-000000000003", nil
		set(t, source, "left", "metadata", "annotations", "crash")
		e2e.NoError(t, apply())
		orphan(task)
		// Who may create a set, and not patch it, gets as far as one who crashes in between.
		w.allow(t, "crasher", `[{"apiGroups":["","apps"],"resources":["persistentvolumeclaims","configmaps","statefulsets"],"verbs":["get","list","create"]}]`)
		e2e.WantError(t, w.clientsAs(t, "crasher").Sets.CreateSet(ctx, w.cluster, task), "to their managers", "forbidden")
		if d := cmp.Diff([]string{"etcdmember-controller Update"}, managers()); d != "" {
			t.Fatalf("managers (-want +got):\n%s", d)
		}
		// Its owner applies it meanwhile.
		unstructured.RemoveNestedField(source.Object, "metadata", "annotations", "crash")
		set(t, source, map[string]any{"type": "OnDelete"}, "spec", "updateStrategy")
		e2e.NoError(t, apply())
		if annotation("crash") != "left" {
			t.Fatal("it was not ours")
		}
		e2e.NoError(t, w.clients.Sets.ForgetManifest(ctx, w.cluster, task))
		if d := cmp.Diff(want, managers()); d != "" {
			t.Errorf("managers (-want +got):\n%s", d)
		}
		e2e.NoError(t, apply())
		if annotation("crash") != "" {
			t.Error("what its owner has removed is still there")
		}
	})
}
