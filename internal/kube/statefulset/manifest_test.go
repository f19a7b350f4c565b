package statefulset

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic/fake"
	kubefake "k8s.io/client-go/kubernetes/fake"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestManifest: a stored manifest can be applied as it is, also by hand, and has the UID of its StatefulSet.
func TestManifest(t *testing.T) {
	m := aManifest(t, kubetest.EtcdSet)
	text, err := m.encode()
	if err != nil {
		t.Fatal(err)
	}
	back, err := decode(text)
	if err != nil {
		t.Fatal(err)
	}
	if back.SetUID != "set-uid" || back.Strategy() != "RollingUpdate" {
		t.Errorf("of set %s with strategy %s", back.SetUID, back.Strategy())
	}
	if d := cmp.Diff(m.clean().Object, back.clean().Object); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
	for _, bad := range []string{"", "{}", `{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"name":"main"}}`, text[:len(text)/2]} {
		if m, err := decode(bad); err == nil {
			t.Errorf("%q is understood: %+v", bad, m)
		}
	}
}

// TestSetOfDeletedEtcd: a StatefulSet whose owner is gone is not created again, since the garbage collector would delete it with
// its pods.
func TestSetOfDeletedEtcd(t *testing.T) {
	task := kubetest.RollVolumes(v1alpha1.RollVolumes{Size: kubetest.Quantity("25Gi")})
	task.Spec.ClusterRef.Kind = v1alpha1.ClusterKindEtcd
	key := model.Key{Namespace: "ns", Kind: model.KindEtcd, Name: "main"}
	text, err := aManifest(t, kubetest.EtcdSet).encode()
	if err != nil {
		t.Fatal(err)
	}
	for uid, made := range map[string]bool{"": false, "another": false, "etcd-uid": true} {
		record := bootstrap.RecordOfExisting(key, "c1", "x", time.Now())
		if err := unstructured.SetNestedField(record.Object, text, "data", manifestKey(task)); err != nil {
			t.Fatal(err)
		}
		client := fake.NewSimpleDynamicClientWithCustomListKinds(runtime.NewScheme(), map[schema.GroupVersionResource]string{
			Resource: "StatefulSetList", bootstrap.ConfigMapResource: "ConfigMapList"}, record)
		cluster := &model.Cluster{Key: key, NoSet: true}
		if uid != "" {
			cluster.Etcd = model.Known(model.Etcd{UID: uid}, model.SourceWorkload, time.Time{})
		}
		err = New(&kubeclient.Clients{Dynamic: client, Core: kubefake.NewClientset().CoreV1()}).CreateSet(t.Context(), cluster, task)
		_, notThere := client.Resource(Resource).Namespace("ns").Get(t.Context(), "main", metav1.GetOptions{})
		if (notThere == nil) != made || (err == nil) != made {
			t.Errorf("the Etcd's UID is %q: %v; the set: %v", uid, err, notThere)
		}
	}
}

// TestKeptManagers: a manifest is stored with its field managers if there is room. They do not make it stale.
func TestKeptManagers(t *testing.T) {
	managed := func(managers ...metav1.ManagedFieldsEntry) *Manifest {
		m := aManifest(t, kubetest.EtcdSet)
		m.Object.SetManagedFields(managers)
		return m
	}
	flux := metav1.ManagedFieldsEntry{Manager: "flux", Operation: "Apply", FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:replicas":{}}}`)}
	status := metav1.ManagedFieldsEntry{Manager: "kube-controller-manager", Operation: "Update", Subresource: "status"}
	big := flux
	big.FieldsV1 = metav1.NewFieldsV1(`{"f:` + strings.Repeat("x", manifestLimit) + `":{}}`)
	for name, c := range map[string]struct{ managers, want []metav1.ManagedFieldsEntry }{
		"all but its status'": {[]metav1.ManagedFieldsEntry{flux, status}, []metav1.ManagedFieldsEntry{flux}},
		"too many":            {[]metav1.ManagedFieldsEntry{flux, big}, nil},
	} {
		text, err := managed(c.managers...).encode()
		if err != nil || len(text) > manifestLimit {
			t.Fatalf("%s: %d bytes, %v", name, len(text), err)
		}
		kept, err := decode(text)
		if err != nil {
			t.Fatal(err)
		}
		if d := cmp.Diff(c.want, kept.Object.GetManagedFields()); d != "" {
			t.Errorf("%s (-want +got):\n%s", name, d)
		}
		now := managed(status)
		now.Object.Object["status"] = map[string]any{"replicas": int64(2)}
		if StaleManifest(kept, now) {
			t.Errorf("%s: stale for another manager and status", name)
		}
		now.Object.SetLabels(map[string]string{"team": "b"})
		if !StaleManifest(kept, now) {
			t.Errorf("%s: not stale, though the set was changed", name)
		}
	}
}

// A change of the StatefulSet after its manifest was stored would be lost if it was created again from that.
func TestChangedBeforeOrphan(t *testing.T) {
	task := kubetest.RollVolumes(v1alpha1.RollVolumes{Size: kubetest.Quantity("25Gi")})
	key := model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}
	kept := aManifest(t, kubetest.EtcdSet)
	text, err := kept.encode()
	if err != nil {
		t.Fatal(err)
	}
	for changed, deleted := range map[bool]bool{false: true, true: false} {
		set := kubetest.Parse(t, kubetest.EtcdSet)
		if changed {
			if err := unstructured.SetNestedField(set.Object, int64(5), "spec", "replicas"); err != nil {
				t.Fatal(err)
			}
		}
		record := bootstrap.RecordOfExisting(key, "c1", "x", time.Now())
		if err := unstructured.SetNestedField(record.Object, text, "data", manifestKey(task)); err != nil {
			t.Fatal(err)
		}
		client := fake.NewSimpleDynamicClientWithCustomListKinds(runtime.NewScheme(), map[schema.GroupVersionResource]string{
			Resource: "StatefulSetList", bootstrap.ConfigMapResource: "ConfigMapList"}, record, set)
		err = New(&kubeclient.Clients{Dynamic: client, Core: kubefake.NewClientset().CoreV1()}).OrphanSet(t.Context(), "main", "set-uid", task)
		_, gone := client.Resource(Resource).Namespace("ns").Get(t.Context(), "main", metav1.GetOptions{})
		if (gone != nil) != deleted {
			t.Errorf("changed %v: deleted %v (%v)", changed, gone != nil, err)
		}
	}
}

// TestEditedManifest: the hash survives storing and HoldStrategy, but no change of the templates.
func TestEditedManifest(t *testing.T) {
	set, task := aManifest(t, kubetest.EtcdSet), upgradeTask(v1alpha1.Upgrade{})
	task.Status.Workload.ManifestHash = set.hash()
	text, err := set.encode()
	if err != nil {
		t.Fatal(err)
	}
	for edit, want := range map[[2]string]bool{{`"RollingUpdate"`, `"OnDelete"`}: false, {`"helper"`, `"other"`}: true} {
		if m, err := decode(replaced(t, text, edit[0], edit[1])); err != nil || m.ChangedFor(task) != want {
			t.Errorf("%v: want %t: %v", edit, want, err)
		}
	}
}

func TestOwnsClaims(t *testing.T) {
	if aManifest(t, kubetest.EtcdSet).IsOwnerOfClaims() {
		t.Error("its claims are retained")
	}
	if !aManifest(t, strings.Replace(kubetest.EtcdSet, "whenDeleted: Retain", "whenDeleted: Delete", 1)).IsOwnerOfClaims() {
		t.Error("its claims are deleted with it")
	}
}
