package restorepods

import (
	"fmt"
	"net/http"
	"path"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// The StatefulSet main is gone, and etcd-main still exists.
func TestFindOldClaims(t *testing.T) {
	other := kubetest.ParseSet(t, `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: etcd-main}, spec: {volumeClaimTemplates: [{metadata: {name: data}}]}}`)
	var claims corev1.PersistentVolumeClaimList
	for _, name := range []string{"data-main-0", "data-etcd-main-0", "data-main-backup", "main-1"} {
		claims.Items = append(claims.Items, *kubetest.ClaimOfVolume(kubetest.RetainedVolume("pv-"+name, name, "uid")))
	}
	elsewhere := kubetest.RetainedVolume("elsewhere", "other-main-0", "uid")
	elsewhere.Spec.ClaimRef.Namespace = "other"
	lists := map[string]any{
		"statefulsets":           &appsv1.StatefulSetList{APIVersion: "apps/v1", Kind: "StatefulSetList", Items: []appsv1.StatefulSet{*other}},
		"persistentvolumeclaims": &claims,
		"persistentvolumes":      &corev1.PersistentVolumeList{Items: []corev1.PersistentVolume{*kubetest.RetainedVolume("retained", "wal-main-2", "uid"), *elsewhere}},
	}
	api, err := kubeclient.New(kubetest.Serving(t, func(r *http.Request) any { return lists[path.Base(r.URL.Path)] }))
	if err != nil {
		t.Fatal(err)
	}
	found, templates, err := New(api, "").FindOldClaims(t.Context(), "ns", "main")
	if got, want := fmt.Sprint(found, templates, err), "[data-main-0] [data wal] <nil>"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
