package restorepods

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// Three members have two PVCs each, and the task has created one of its PVCs.
func TestTotalNeed(t *testing.T) {
	list := func(pods, claims, memory string) corev1.ResourceList {
		return corev1.ResourceList{
			"pods": resource.MustParse(pods), "persistentvolumeclaims": resource.MustParse(claims), "limits.memory": resource.MustParse(memory),
		}
	}
	r := &objects{
		set: aManifest(t, kubetest.EtcdSet), cluster: &model.Cluster{Key: model.Key{Name: "main"}}, members: []string{"main-0", "main-1", "main-2"},
		t: &v1alpha1.EtcdMemberTask{UID: "task"},
	}
	member := corev1.Container{Resources: corev1.ResourceRequirements{Limits: corev1.ResourceList{"memory": resource.MustParse("256Mi")}}}
	r.pods = []corev1.Pod{{Name: "main-0", Spec: corev1.PodSpec{Containers: []corev1.Container{member}}}}
	own := r.origin("main-0", "db-main-0").Derive()
	own.Name, own.Labels = "temporary", map[string]string{v1alpha1.LabelRestoreOf: "task"}
	r.claims = []corev1.PersistentVolumeClaim{*own}
	limits := safety.Limits{Quotas: []corev1.ResourceQuota{{
		Name: "team",
		Spec: corev1.ResourceQuotaSpec{Hard: list("4", "7", "1Gi")}, Status: corev1.ResourceQuotaStatus{Used: list("3", "7", "768Mi")},
	}}}
	const want = "ResourceQuota team is too small. For the whole task, raise its limits to limits.memory=1792Mi,persistentvolumeclaims=12,pods=7"
	if got := limits.ExplainTotal(r.remainingNeed(limits)); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
