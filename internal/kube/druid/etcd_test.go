package druid

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestChangedByTask: druid is asked to reconcile what the task has changed, and nobody else's change.
func TestChangedByTask(t *testing.T) {
	for name, c := range map[string]struct {
		generation, observed int64
		capacity             string
		want                 bool
	}{
		"nothing has changed":              {4, 4, "20Gi", false},
		"the task's size":                  {5, 4, "20Gi", true},
		"and somebody else's change":       {6, 4, "20Gi", false},
		"the size was set, and taken back": {6, 4, "10Gi", true},
		"druid has never reconciled it":    {1, 0, "20Gi", false},
	} {
		etcd := &unstructured.Unstructured{Object: map[string]any{
			"metadata": map[string]any{"generation": c.generation}, "spec": map[string]any{"storageCapacity": c.capacity}, "status": map[string]any{"observedGeneration": c.observed},
		}}
		task := &v1alpha1.EtcdMemberTask{}
		task.Spec.Config.RollVolumes = &v1alpha1.RollVolumes{Size: new(resource.MustParse("20Gi"))}
		if got := isChangedOnlyByTask(etcd, task); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

// TestReleaseAsksToReconcile: druid does not reconcile the task's size by itself. The write that releases it asks for that, so that no crash comes between.
func TestReleaseAsksToReconcile(t *testing.T) {
	for name, c := range map[string]struct {
		generation int64
		ours       string
		want       any
	}{
		"the task's size":                {5, v1alpha1.AnnotationDruidSuspend, "reconcile"},
		"nothing has changed":            {4, v1alpha1.AnnotationDruidSuspend, nil},
		"somebody else has suspended it": {5, v1alpha1.AnnotationDruidUnprotected, nil},
	} {
		t.Run(name, func(t *testing.T) {
			task := kubetest.RollVolumes(v1alpha1.RollVolumes{Size: kubetest.Quantity("20Gi")})
			etcd := kubetest.Parse(t, `{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, metadata: {name: main, namespace: ns}, spec: {storageCapacity: 20Gi}, status: {observedGeneration: 4}}`)
			etcd.SetGeneration(c.generation)
			etcd.SetAnnotations(map[string]string{
				v1alpha1.AnnotationDruidSuspend: "true", v1alpha1.AnnotationDruidUnprotected: "true",
				v1alpha1.AnnotationSuspendedBy: string(task.UID), v1alpha1.AnnotationSuspendedWith: c.ours,
			})
			var patch struct {
				Metadata struct{ Annotations map[string]any }
			}
			clients := kubetest.Answering(t, func(r *http.Request) any {
				if r.Method == http.MethodPatch {
					patch.Metadata.Annotations = nil
					if err := json.NewDecoder(r.Body).Decode(&patch); err != nil {
						t.Error(err)
					}
				}
				return etcd.Object
			})
			if err := New(clients).Release(t.Context(), &model.Cluster{Key: model.Key{Namespace: "ns", Kind: model.KindEtcd, Name: "main"}}, nil, task); err != nil {
				t.Fatal(err)
			}
			got := patch.Metadata.Annotations
			if _, released := got[c.ours]; !released || got["druid.gardener.cloud/operation"] != c.want {
				t.Errorf("it writes %v, want operation %v", got, c.want)
			}
		})
	}
}

// TestTakeBackCapacity: an Etcd gets back the size of its StatefulSet if the task has changed it, and nobody else since.
func TestTakeBackCapacity(t *testing.T) {
	for capacity, want := range map[string]string{"25Gi": "3Gi", "30Gi": "30Gi"} {
		now := capacity
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			var answer any = kubetest.Parse(t, kubetest.EtcdSet).Object
			if strings.Contains(r.URL.Path, "/etcds/") {
				if r.Method == http.MethodPatch {
					var change struct {
						Spec struct{ StorageCapacity string }
					}
					if err := json.NewDecoder(r.Body).Decode(&change); err != nil {
						t.Error(err)
					}
					now = change.Spec.StorageCapacity
				}
				answer = map[string]any{"apiVersion": "druid.gardener.cloud/v1alpha1", "kind": "Etcd", "metadata": map[string]any{"name": "main", "namespace": "ns", "uid": "etcd-uid"},
					"spec": map[string]any{"storageCapacity": now}}
			}
			if err := json.NewEncoder(w).Encode(answer); err != nil {
				t.Error(err)
			}
		}))
		c, err := kubeclient.New(&rest.Config{Host: server.URL})
		if err != nil {
			t.Fatal(err)
		}
		cluster := &model.Cluster{Key: model.Key{Namespace: "ns", Kind: model.KindEtcd, Name: "main"}}
		if err := New(c).TakeBackCapacity(t.Context(), cluster, kubetest.RollVolumes(v1alpha1.RollVolumes{Size: kubetest.Quantity("25Gi")})); err != nil || now != want {
			t.Errorf("of %s it is %s, and not %s (%v)", capacity, now, want, err)
		}
		server.Close()
	}
}
