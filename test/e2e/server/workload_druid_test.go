package server

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

func testSuspend(t *testing.T, w *workloads) {
	ctx := t.Context()
	w.cluster.Key.Kind, w.task.Spec.ClusterRef.Kind = model.KindEtcd, "Etcd"
	suspend, unprotect := druid.AnnotationSuspend, druid.AnnotationUnprotected
	w.in(t, w.namespace, druid.EtcdResource, etcd(t, "main", 3))
	annotations := func() map[string]string { return w.get(t, w.namespace, druid.EtcdResource, "main").GetAnnotations() }
	annotate := func(text string) {
		w.merge(t, w.namespace, druid.EtcdResource, "main", `{"metadata":{"annotations":`+text+`}}`)
	}
	want := func(what string, got, want any) {
		t.Helper()
		if d := cmp.Diff(want, got); d != "" {
			t.Errorf("%s (-want +got):\n%s", what, d)
		}
	}
	task := string(w.task.UID)

	// Both are ours, also when the first answer was lost.
	for range 2 {
		want("set", e2e.MustGet[[]string](t)(w.clients.Druid.Suspend(ctx, w.cluster, w.task)), []string{suspend, unprotect})
		want("on the Etcd", annotations(), map[string]string{suspend: "true", unprotect: "true", v1alpha1.AnnotationSuspendedBy: task, v1alpha1.AnnotationSuspendedWith: suspend + "," + unprotect})
	}
	got := e2e.MustGet[*model.Workload](t)(w.clients.Facts.Read(ctx, w.cluster, w.task))
	want("read", got.Suspended, []string{suspend, unprotect})
	other := w.task.DeepCopy()
	other.UID = otherUID
	want("read by another task", e2e.MustGet[*model.Workload](t)(w.clients.Facts.Read(ctx, w.cluster, other)).Suspended, []string(nil))
	// Another task does not take them back.
	e2e.NoError(t, w.clients.Druid.Release(ctx, w.cluster, []string{suspend, unprotect}, other))
	if len(annotations()) != 4 {
		t.Errorf("%v", annotations())
	}
	for range 2 {
		e2e.NoError(t, w.clients.Druid.Release(ctx, w.cluster, []string{suspend, unprotect}, w.task))
		want("released", annotations(), map[string]string(nil))
	}

	// Somebody's own stay.
	annotate(`{"` + suspend + `":"by hand"}`)
	for range 2 {
		want("set", e2e.MustGet[[]string](t)(w.clients.Druid.Suspend(ctx, w.cluster, w.task)), []string{unprotect})
	}
	e2e.NoError(t, w.clients.Druid.Release(ctx, w.cluster, nil, w.task)) // the record was lost: the Etcd says which
	want("released", annotations(), map[string]string{suspend: "by hand"})
	annotate(`{"` + unprotect + `":""}`)
	want("nothing to set", e2e.MustGet[[]string](t)(w.clients.Druid.Suspend(ctx, w.cluster, w.task)), []string(nil))
	want("nothing set", annotations(), map[string]string{suspend: "by hand", unprotect: ""})

	// A task that was deleted by force has left them behind: the next one takes them over.
	annotate(`{"` + suspend + `":null,"` + unprotect + `":null}`)
	e2e.MustGet[[]string](t)(w.clients.Druid.Suspend(ctx, w.cluster, other))
	want("taken over", e2e.MustGet[[]string](t)(w.clients.Druid.Suspend(ctx, w.cluster, w.task)), []string{suspend, unprotect})
	want("whose they are", annotations()[v1alpha1.AnnotationSuspendedBy], task)
	// Somebody has taken our mark away, and not what we have set.
	annotate(`{"` + v1alpha1.AnnotationSuspendedBy + `":null}`)
	e2e.NoError(t, w.clients.Druid.Release(ctx, w.cluster, []string{suspend, unprotect}, w.task))
	want("released by the record", annotations(), map[string]string(nil))

	size := resource.MustParse("25Gi")
	for range 2 {
		e2e.NoError(t, w.clients.Druid.SetCapacity(ctx, w.cluster, size))
	}
	object := w.get(t, w.namespace, druid.EtcdResource, "main")
	if capacity, _, _ := unstructured.NestedString(object.Object, "spec", "storageCapacity"); capacity != "25Gi" || object.GetGeneration() != 2 {
		t.Errorf("%s, generation %d", capacity, object.GetGeneration())
	}

	// Another Etcd of that name.
	w.cluster.Etcd = model.Known(model.Etcd{UID: otherUID}, model.SourceWorkload, metav1.Now().Time)
	_, err := w.clients.Druid.Suspend(ctx, w.cluster, w.task)
	e2e.WantError(t, err, "must be read again")
	e2e.WantError(t, w.clients.Druid.SetCapacity(ctx, w.cluster, size), "must be read again")
	w.cluster.Etcd = model.Fact[model.Etcd]{}
	e2e.NoError(t, w.Dynamic.Resource(druid.EtcdResource).Namespace(w.namespace).Delete(ctx, "main", metav1.DeleteOptions{}))
	_, err = w.clients.Druid.Suspend(ctx, w.cluster, w.task)
	e2e.WantError(t, err, "the Etcd resource does not exist")
	e2e.NoError(t, w.clients.Druid.Release(ctx, w.cluster, nil, w.task))
}
