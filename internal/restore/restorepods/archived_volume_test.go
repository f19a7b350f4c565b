package restorepods

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes/fake"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestRetainedVolumeOfOtherCluster checks who may restore a volume that a restore of main has read.
func TestRetainedVolumeOfOtherCluster(t *testing.T) {
	pv := kubetest.RetainedVolume("old", "reader", "deleted")
	pv.Status.Phase = corev1.VolumeReleased
	pv.Annotations = map[string]string{v1alpha1.AnnotationFormerClaim: safety.FormerClaim{Name: "data-main-0", Cluster: "main", Temporary: "reader"}.String()}
	c := New(&kubeclient.Clients{Core: fake.NewClientset(pv).CoreV1()}, "")
	task := &v1alpha1.EtcdMemberTask{}
	task.Spec.Config.Restore = &v1alpha1.Restore{ArchiveName: "old"}
	for key, want := range map[model.Key]string{
		{Namespace: "ns", Name: "main"}:    "",
		{Namespace: "ns", Name: "events"}:  "volume old has data of another cluster, main",
		{Namespace: "other", Name: "main"}: "volume old was not used in namespace other",
	} {
		if why, _, err := c.explainUnusableArchive(t.Context(), &objects{cluster: &model.Cluster{Key: key}, t: task}); err != nil || why != want {
			t.Errorf("%v: got %q, %v, want %q", key, why, err, want)
		}
	}
}
