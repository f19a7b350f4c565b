package statefulset

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestWanted: the new StatefulSet differs from the old one only in what the task requests.
func TestWanted(t *testing.T) {
	old := kubetest.Parse(t, kubetest.EtcdSet)
	task := kubetest.RollVolumes(v1alpha1.RollVolumes{StorageClassName: "fast", VolumeAttributesClassName: "gold", Size: kubetest.Quantity("25Gi")})
	got, err := wantedFrom(old, &model.Cluster{}, task)
	if err != nil {
		t.Fatal(err)
	}
	want := kubetest.Parse(t, kubetest.EtcdSet)
	for _, f := range []string{"uid", "resourceVersion", "generation", "creationTimestamp", "managedFields"} {
		unstructured.RemoveNestedField(want.Object, "metadata", f)
	}
	delete(want.Object, "status")
	want.SetFinalizers([]string{"example.org/keep"})
	spec := want.Object["spec"].(map[string]any)
	spec["podManagementPolicy"] = "Parallel"
	spec["updateStrategy"] = map[string]any{"type": "OnDelete"}
	templates := spec["volumeClaimTemplates"].([]any)
	for i, name := range []string{"logs", "wal", "db"} {
		template := templates[i].(map[string]any)
		delete(template, "status")
		if name == "logs" {
			continue // etcd does not use it
		}
		s := template["spec"].(map[string]any)
		s["storageClassName"], s["volumeAttributesClassName"] = "fast", "gold"
		if name == "db" {
			s["resources"].(map[string]any)["requests"].(map[string]any)["storage"] = "25Gi"
		}
	}
	if d := cmp.Diff(want.Object, got.Object); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
	if d := cmp.Diff(kubetest.Parse(t, kubetest.EtcdSet).Object, old.Object); d != "" {
		t.Errorf("the set that it was made of was changed:\n%s", d)
	}

	t.Run("what the task does not say stays", func(t *testing.T) {
		yes := true
		got, err := wantedFrom(old, &model.Cluster{}, kubetest.RollVolumes(v1alpha1.RollVolumes{Renew: &yes}))
		if err != nil {
			t.Fatal(err)
		}
		claims, err := wantedClaims(got)
		if err != nil || len(claims) != 2 || *claims[0].Spec.StorageClassName != "slow" || claims[0].Spec.VolumeAttributesClassName != nil || claims[0].Spec.Resources.Requests.Storage().String() != "3Gi" {
			t.Errorf("%+v, %v", claims, err)
		}
	})
	t.Run("the size is the Etcd's where the task has none", func(t *testing.T) {
		c := &model.Cluster{Etcd: model.Known(model.Etcd{StorageCapacity: 9 << 30}, model.SourceWorkload, metav1.Now().Time)}
		got, err := wantedFrom(old, c, kubetest.RollVolumes(v1alpha1.RollVolumes{StorageClassName: "fast"}))
		if err != nil {
			t.Fatal(err)
		}
		if claims, err := wantedClaims(got); err != nil || claims[0].Spec.Resources.Requests.Storage().String() != "9Gi" || claims[1].Spec.Resources.Requests.Storage().String() != "2Gi" {
			t.Errorf("%+v, %v", claims, err)
		}
	})
	t.Run("no claim templates", func(t *testing.T) {
		bare := kubetest.Parse(t, kubetest.EtcdSet)
		unstructured.RemoveNestedField(bare.Object, "spec", "volumeClaimTemplates")
		if got, err := wantedFrom(bare, &model.Cluster{}, task); err == nil {
			t.Errorf("%v", got.Object)
		}
	})
}

// TestDroppedAttributesClass: an API server with the feature gate off accepts claims with a VolumeAttributesClass, and drops that.
func TestDroppedAttributesClass(t *testing.T) {
	for name, knows := range map[string]bool{"on": true, "off": false} {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				answer := kubetest.Parse(t, kubetest.EtcdSet).Object
				if r.Method == http.MethodPost {
					answer = nil
					if err := json.NewDecoder(r.Body).Decode(&answer); err != nil {
						t.Error(err)
					}
					if spec, ok := answer["spec"].(map[string]any); ok && !knows {
						delete(spec, "volumeAttributesClassName")
					}
				}
				w.Header().Set("Content-Type", "application/json")
				if err := json.NewEncoder(w).Encode(answer); err != nil {
					t.Error(err)
				}
			}))
			defer server.Close()
			c, err := kubeclient.New(&rest.Config{Host: server.URL, ContentType: "application/json"})
			if err != nil {
				t.Fatal(err)
			}
			cluster := &model.Cluster{Key: model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}}
			err = dryRunSet(t.Context(), New(c), cluster, kubetest.RollVolumes(v1alpha1.RollVolumes{VolumeAttributesClassName: "gold"}))
			if knows && err != nil || !knows && (err == nil || !strings.Contains(err.Error(), "feature gate")) {
				t.Error(err)
			}
		})
	}
}

// TestExpansionUnderQuota expands two PVCs from 3Gi to 4Gi, under quotas that do not allow another PVC.
func TestExpansionUnderQuota(t *testing.T) {
	const storage = "requested: requests.storage=4Gi, used: requests.storage=6Gi, limited: requests.storage="
	for name, c := range map[string]struct {
		denial, want string
		copies       bool
	}{
		"the growth fits exactly":  {denial: storage + "8Gi"},
		"only one PVC could grow":  {denial: storage + "7Gi", want: "ResourceQuota q by 1Gi"},
		"a limit for the class":    {denial: strings.ReplaceAll(storage, "requests.", "slow.storageclass.storage.k8s.io/requests.") + "7Gi", want: "by 1Gi"},
		"a limit for the number":   {denial: "requested: persistentvolumeclaims=1, used: persistentvolumeclaims=2, limited: persistentvolumeclaims=2"},
		"a copy needs another PVC": {denial: storage + "8Gi", want: "exceeded quota", copies: true},
	} {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				w.Header().Set("Content-Type", "application/json")
				var response any = kubetest.Parse(t, kubetest.EtcdSet).Object
				if strings.HasSuffix(r.URL.Path, "/persistentvolumeclaims") {
					status := apierrors.NewForbidden(corev1.Resource("persistentvolumeclaims"), "a", errors.New("exceeded quota: q, "+c.denial)).Status()
					status.APIVersion, status.Kind = "v1", "Status"
					response = status
					w.WriteHeader(http.StatusForbidden)
				}
				if err := json.NewEncoder(w).Encode(response); err != nil {
					t.Error(err)
				}
			}))
			defer server.Close()
			api, err := kubeclient.New(&rest.Config{Host: server.URL, ContentType: "application/json"})
			if err != nil {
				t.Fatal(err)
			}
			cluster := &model.Cluster{Key: model.Key{Namespace: "ns", Name: "main"}, Members: []model.Member{{Name: "main-1"}, {Name: "main-2"}}}
			for i := range cluster.Members {
				cluster.Members[i].Claim.Value.Requested = 3 << 30
			}
			task := kubetest.RollVolumes(v1alpha1.RollVolumes{Size: kubetest.Quantity("4Gi")})
			task.Spec.Members = []v1alpha1.TaskMember{{Name: "main-1"}, {Name: "main-2"}}
			task.Status.Workload = &v1alpha1.TaskWorkload{Method: v1alpha1.VolumesExpanded}
			if c.copies {
				task.Status.Workload.Method = v1alpha1.VolumesCopied
			}
			switch err := dryRunSet(t.Context(), New(api), cluster, task); {
			case c.want == "" && err != nil:
				t.Errorf("got %v, want no error", err)
			case c.want != "" && (!kubeclient.IsRefusal(err) || !strings.Contains(err.Error(), c.want)):
				t.Errorf("got %v, want a refusal with %q", err, c.want)
			}
		})
	}
}

func wantedFrom(old *unstructured.Unstructured, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (*unstructured.Unstructured, error) {
	m, err := NewManifest(old, "")
	if err != nil {
		return nil, err
	}
	return m.Wanted(cluster, t)
}

func dryRunSet(ctx context.Context, c *Client, cluster *model.Cluster, task *v1alpha1.EtcdMemberTask) error {
	m, err := c.SetOrManifest(ctx, cluster, task)
	if err != nil {
		return err
	}
	return c.dryRun(ctx, m, cluster, task)
}
