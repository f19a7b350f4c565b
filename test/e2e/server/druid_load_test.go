package server

import (
	"context"
	"maps"
	"path/filepath"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// installDruidCRDs installs druid's kinds, and none of ours.
func (s *apiServer) installDruidCRDs(t *testing.T) {
	t.Helper()
	if err := druid.Install(t.Context(), s.Config); err != nil {
		t.Fatal(err)
	}
}

// druidStates are the names of the captured states.
func druidStates(t *testing.T) []string {
	t.Helper()
	files, err := filepath.Glob(e2e.DruidDir("*", "objects.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("there are no captured states: %v", err)
	}
	var names []string
	for _, f := range files {
		names = append(names, filepath.Base(filepath.Dir(f)))
	}
	return names
}

// load creates the objects as a cluster would hold them: with UIDs of its own, which owners and volumes then refer to, with
// statuses that are written by themselves, the same generations, and being deleted where they were. What is not of the
// namespace is removed again with the test: all states have a node of the same name.
func (s *apiServer) load(t *testing.T, d e2e.Dump) {
	t.Helper()
	// druid's two containers have ports of the same name, of which the server warns each time.
	cfg := rest.CopyConfig(s.Config)
	cfg.WarningHandler = rest.NoWarnings{}
	quiet, err := dynamic.NewForConfig(cfg)
	if err != nil {
		t.Fatal(err)
	}
	s = &apiServer{&e2e.APIServer{Server: &apiserver.Server{Dynamic: quiet}}}
	uids := map[string]string{}
	for _, l := range e2e.Loadable {
		for _, original := range d {
			if original.GetKind() != l.Kind {
				continue
			}
			obj := original.DeepCopy()
			obj.Object = e2e.Rewrite(obj.Object, func(text string) string {
				if uid, ok := uids[text]; ok {
					return uid
				}
				return text
			}).(map[string]any)
			obj.SetUID("")
			obj.SetDeletionTimestamp(nil)
			obj.SetDeletionGracePeriodSeconds(nil)
			client := s.Dynamic.Resource(l.Resource).Namespace(obj.GetNamespace())
			created := s.atGeneration(t, l.Resource, obj, original.GetGeneration())
			uids[string(original.GetUID())] = string(created.GetUID())
			original.SetCreationTimestamp(created.GetCreationTimestamp()) // the server sets it, and ages tell a start from an outage
			if !l.Namespaced {
				t.Cleanup(func() { s.removeNow(t, l.Resource, obj.GetName()) })
			}
			if status, ok := obj.Object["status"].(map[string]any); ok {
				// What the server has put there itself may not be changed: a pod's class of service.
				merged, _, _ := unstructured.NestedMap(created.Object, "status")
				if merged == nil {
					merged = map[string]any{}
				}
				maps.Copy(merged, status)
				created.Object["status"] = merged
				var err error
				if created, err = client.UpdateStatus(t.Context(), created, metav1.UpdateOptions{FieldManager: "test"}); err != nil {
					t.Fatalf("%s %s: status: %v", l.Kind, obj.GetName(), err)
				}
			}
			if original.GetDeletionTimestamp() != nil {
				s.deleting(t, l.Resource, created, original.GetDeletionGracePeriodSeconds())
			}
		}
	}
}

// atGeneration creates an object, and changes the number of its replicas until it is at a generation and has the right one.
func (s *apiServer) atGeneration(t *testing.T, r schema.GroupVersionResource, obj *unstructured.Unstructured, generation int64) *unstructured.Unstructured {
	t.Helper()
	client := s.Dynamic.Resource(r).Namespace(obj.GetNamespace())
	bare := obj.DeepCopy()
	delete(bare.Object, "status")
	replicas, scaled, _ := unstructured.NestedInt64(obj.Object, "spec", "replicas")
	if scaled {
		set(t, bare, replicas+generation-1, "spec", "replicas")
	}
	created, err := client.Create(t.Context(), bare, metav1.CreateOptions{FieldManager: "test"})
	if err != nil {
		t.Fatalf("%s %s: %v", obj.GetKind(), obj.GetName(), err)
	}
	for scaled && created.GetGeneration() < generation {
		set(t, created, replicas+generation-1-created.GetGeneration(), "spec", "replicas")
		if created, err = client.Update(t.Context(), created, metav1.UpdateOptions{FieldManager: "test"}); err != nil {
			t.Fatalf("%s %s: %v", obj.GetKind(), obj.GetName(), err)
		}
	}
	return created
}

// deleting deletes an object that then stays: by its finalizers, or as a pod that runs on a node until its kubelet is done.
func (s *apiServer) deleting(t *testing.T, r schema.GroupVersionResource, obj *unstructured.Unstructured, grace *int64) {
	t.Helper()
	client := s.Dynamic.Resource(r).Namespace(obj.GetNamespace())
	if err := client.Delete(t.Context(), obj.GetName(), metav1.DeleteOptions{GracePeriodSeconds: grace}); err != nil {
		t.Fatal(err)
	}
	if left, err := client.Get(t.Context(), obj.GetName(), metav1.GetOptions{}); err != nil || left.GetDeletionTimestamp() == nil {
		t.Fatalf("%s %s is not being deleted: %v", obj.GetKind(), obj.GetName(), err)
	}
}

// removeNow removes an object that nobody else would remove.
func (s *apiServer) removeNow(t *testing.T, r schema.GroupVersionResource, name string) {
	t.Helper()
	// The test's own context has ended when what it has created is removed.
	ctx := context.Background()
	if _, err := s.Dynamic.Resource(r).Patch(ctx, name, types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`), metav1.PatchOptions{}); err != nil {
		t.Fatal(err)
	}
	if err := s.Dynamic.Resource(r).Delete(ctx, name, metav1.DeleteOptions{}); err != nil && !apierrors.IsNotFound(err) {
		t.Fatal(err)
	}
}
