package restorepods

import (
	"net/http"
	"path"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestStopRetainsSurplusVolumes restores only main-1, while main-2 still has a PVC.
func TestStopRetainsSurplusVolumes(t *testing.T) {
	var claims corev1.PersistentVolumeClaimList
	for _, member := range []string{"main-1", "main-2"} {
		claims.Items = append(claims.Items, corev1.PersistentVolumeClaim{
			ObjectMeta: metav1.ObjectMeta{Name: "db-" + member}, Spec: corev1.PersistentVolumeClaimSpec{VolumeName: "pv-" + member},
		})
	}
	set := kubetest.Parse(t, kubetest.EtcdSet)
	var patched []string
	clients := kubetest.Answering(t, func(r *http.Request) any {
		name := path.Base(r.URL.Path)
		if r.Method == http.MethodPatch {
			patched = append(patched, name)
		}
		switch name {
		case "main":
			return set
		case "pods":
			return corev1.PodList{}
		case "persistentvolumeclaims":
			return claims
		}
		return corev1.PersistentVolume{Spec: corev1.PersistentVolumeSpec{
			PersistentVolumeReclaimPolicy: corev1.PersistentVolumeReclaimRetain, ClaimRef: &corev1.ObjectReference{},
		}}
	})
	task := &v1alpha1.EtcdMemberTask{}
	task.Namespace, task.UID, task.Spec.Members = "ns", "task", []v1alpha1.TaskMember{{Name: "main-1"}}
	err := New(clients, "agent").StopMembers(t.Context(), &model.Cluster{Key: model.Key{Name: "main"}}, task, "set-uid")
	if want := []string{"pv-main-1", "pv-main-2", "main"}; err != nil || !slices.Equal(patched, want) {
		t.Errorf("patched %v, want %v: %v", patched, want, err)
	}
}
