package restorepods

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestRestoreHasActualLimits: an autoscaler has raised those of a member whose pod is gone by now.
func TestRestoreHasActualLimits(t *testing.T) {
	r := &objects{set: aManifest(t, kubetest.EtcdSet), cluster: &model.Cluster{Key: model.Key{Name: "main"}}, t: &v1alpha1.EtcdMemberTask{}, agentImage: "agent"}
	r.t.Spec.Config.Restore = &v1alpha1.Restore{}
	noted := metav1.ObjectMeta{Name: volumes.RestoreStandIn(r.t, "db-main-0"), Annotations: map[string]string{annotationResources: `{"limits":{"memory":"4Gi"}}`}}
	r.claims = []corev1.PersistentVolumeClaim{{ObjectMeta: noted}}
	for member, want := range map[string]string{"main-0": "4Gi", "main-1": "8Mi"} {
		if pod, err := r.newPod(member, roleSource); err != nil || pod.Spec.Containers[0].Resources.Limits.Memory().String() != want {
			t.Errorf("%s: %+v, %v", member, pod, err)
		}
	}
}
