package server

import (
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// claimOn is a claim that names a volume; empty: none.
func claimOn(name, volume string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": map[string]any{"name": name},
		"spec": map[string]any{"volumeName": volume, "accessModes": []any{"ReadWriteOnce"}, "resources": map[string]any{"requests": map[string]any{"storage": "1Gi"}}},
	}}
}

// heldClaims is a patch of a task that sets the annotation to a JSON value.
func heldClaims(value string) string {
	return `{"metadata":{"annotations":{"` + v1alpha1.AnnotationHeldClaims + `":` + value + `}}}`
}

// copyCases are the requests around a member that a task holds to copy its volume.
func copyCases(t *testing.T, s *apiServer, executor, greedy dynamic.Interface) []admissionCase {
	s.merge(t, "etcd", taskResource, "rollpods", heldClaims(`"data-main-1,wal-main-1"`))
	for _, name := range []string{"used", "deleted"} {
		claim := claimOn(name, "")
		claim.SetFinalizers([]string{"kubernetes.io/pvc-protection"})
		s.in(t, "etcd", claimResource, claim)
	}
	e2e.NoError(t, s.Dynamic.Resource(claimResource).Namespace("etcd").Delete(t.Context(), "deleted", metav1.DeleteOptions{}))
	for volume, ref := range map[string]string{"pv-reserved": `{"namespace":"etcd","name":"data"}`, "pv-bound": `{"namespace":"etcd","name":"data","uid":"u"}`} {
		s.volume(t, volume)
		s.merge(t, "", persistentVolumes, volume, `{"spec":{"claimRef":`+ref+`}}`)
	}
	s.role(t, "rebind-volumes", rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"persistentvolumes"}, Verbs: []string{"patch", "retain", "rebind"}})
	s.bind(t, "etcd", "user:rebinder", "rebind-volumes")
	const (
		claims, holds, tasks = "etcdmember-claims", "etcdmember-holds", "etcdmember-task-holds"
		finalizers, fields   = "permits changing only the finalizer", "the verb hold on pods permits changing only"
		unprotect            = `{"metadata":{"finalizers":null}}`
	)
	admin, operator, rebinder := s.Dynamic, s.as(t, "operator"), s.as(t, "rebinder")
	return []admissionCase{
		{"an empty claim for a held member", admin, create(claimResource, claimOn("wal-main-1", "")), "must name its volume while EtcdMemberTask rollpods holds", claims},
		{"a claim with its volume for a held member", executor, create(claimResource, claimOn("wal-main-1", "pv-1")), "", ""},
		{"an empty claim for another member", admin, create(claimResource, claimOn("data-main-10", "")), "", ""},

		{"executor lists held claims", executor, patch(taskResource, "rollpods", heldClaims(`"a"`)), "", ""},
		{"operator lists held claims", operator, patch(taskResource, "rollpods", heldClaims(`"a"`)), "requires the verb control", tasks},
		{"a pod lists held claims by a wildcard", greedy, patch(taskResource, "finished", heldClaims(`"a"`)), "requires the verb control", tasks},
		{"operator turns the guard off", operator, patch(taskResource, "rollpods", heldClaims("null")), "", ""},

		{"executor holds a pod", executor, patch(podResource, "main-0", `{"metadata":{"finalizers":["`+v1alpha1.FinalizerHold+`"]}}`), "", ""},
		{"executor requests the last pass", executor, patch(podResource, "main-0", `{"metadata":{"annotations":{"`+v1alpha1.AnnotationLastPass+`":"u"}}}`), "", ""},
		{"executor adds another finalizer", executor, patch(podResource, "main-0", `{"metadata":{"finalizers":["example.org/a"]}}`), finalizers, holds},
		{"executor labels a pod", executor, patch(podResource, "main-0", `{"metadata":{"labels":{"a":"b"}}}`), fields, holds},
		{"executor annotates a pod", executor, patch(podResource, "main-0", `{"metadata":{"annotations":{"a":"b"}}}`), fields, holds},
		{"executor changes the spec of a pod", executor, patch(podResource, "main-0", `{"spec":{"activeDeadlineSeconds":1}}`), fields, holds},
		{"an administrator labels a pod", admin, patch(podResource, "main-0", `{"metadata":{"labels":{"a":"b"}}}`), "", ""},
		{"executor unprotects a deleted claim", executor, patch(claimResource, "deleted", unprotect), "", ""},
		{"executor unprotects a claim that is not deleted", executor, patch(claimResource, "used", unprotect), finalizers, holds},

		{"a reservation is undone", rebinder, patchVolume("pv-reserved", `{"spec":{"claimRef":{"uid":"none"}}}`), "", ""},
		{"a reserved volume goes to another claim", rebinder, patchVolume("pv-reserved", `{"spec":{"claimRef":{"name":"other"}}}`), "released volume", "etcdmember-volumes"},
		{"a bound volume is released", rebinder, patchVolume("pv-bound", `{"spec":{"claimRef":{"uid":"none"}}}`), "released volume", "etcdmember-volumes"},
	}
}
