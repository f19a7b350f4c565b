package restorepods

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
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
	c := New(&kubeclient.Clients{Core: fake.NewClientset(pv, namespaceCreatedAt(time.Time{})).CoreV1()}, "")
	task := &v1alpha1.EtcdMemberTask{Namespace: "ns"}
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

func namespaceCreatedAt(t time.Time) *corev1.Namespace {
	return &corev1.Namespace{Name: "ns", CreationTimestamp: metav1.NewTime(t)}
}

// A volume of an earlier namespace of the same name is neither accepted as the source, nor bound to a PVC.
func TestVolumeOfEarlierNamespace(t *testing.T) {
	created := time.Date(2027, 1, 5, 6, 0, 0, 0, time.UTC)
	before, after := created.Add(-time.Hour), created.Add(time.Hour)
	for name, c := range map[string]struct {
		released          time.Time
		annotations       map[string]string
		hasField, refused bool
	}{
		"released in this namespace":    {released: after},
		"released before":               {released: before, refused: true},
		"released before, with a field": {released: before, hasField: true},
		"of unknown age":                {refused: true},
		"read by a later task": {released: after, refused: true, annotations: map[string]string{
			v1alpha1.AnnotationFormerClaim: safety.FormerClaim{Name: "data-main-0", Released: before, Temporary: "reader"}.String(),
		}},
		"archived before": {released: after, refused: true, annotations: map[string]string{v1alpha1.AnnotationArchive: `{"time":"2027-01-05T05:00:00Z"}`}},
	} {
		pv := kubetest.RetainedVolume("old", "reader", "deleted")
		pv.Annotations, pv.Status.Phase, pv.Status.LastPhaseTransitionTime = c.annotations, corev1.VolumeReleased, &metav1.Time{Time: c.released}
		client := New(&kubeclient.Clients{Core: fake.NewClientset(pv, namespaceCreatedAt(created)).CoreV1()}, "")
		r := &objects{cluster: &model.Cluster{Key: model.Key{Namespace: "ns", Name: "main"}}, t: &v1alpha1.EtcdMemberTask{}}
		r.t.Namespace, r.t.Spec.Config.Restore = "ns", &v1alpha1.Restore{ArchiveName: "old", ReadOlderArchives: &c.hasField}
		if why, _, err := client.explainUnusableArchive(t.Context(), r); err != nil || strings.Contains(why, "anyClaim") != c.refused {
			t.Errorf("%s: got %q and error %v, want a refusal: %t", name, why, err, c.refused)
		}
		if _, err := client.claimArchive(t.Context(), r, &v1alpha1.RestoreArchive{}, "old"); kubeclient.IsRefusal(err) != c.refused {
			t.Errorf("%s: binding the volume ends with error %v, want a refusal: %t", name, err, c.refused)
		}
	}
}
