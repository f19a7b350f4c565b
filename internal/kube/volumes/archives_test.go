package volumes

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestDataKeepsItsAge follows a claim that a task has filled through a copy.
func TestDataKeepsItsAge(t *testing.T) {
	since, task := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), kubetest.InterruptedCopy()
	c := &kubeclient.Clients{Core: fake.NewClientset(kubetest.ClaimOfVolume(kubetest.RetainedVolume("old", "data-main-0", "a"))).CoreV1()}
	for _, at := range []time.Time{since, {}} { // the first record stays
		if err := New(c).MarkFilled(t.Context(), task, v1alpha1.TaskClaim{Name: "data-main-0", NewUID: "a", NewVolume: "old"}, at); err != nil {
			t.Fatal(err)
		}
	}
	claim, _ := c.FindClaim(t.Context(), "ns", "data-main-0")
	task.Name, claim.CreationTimestamp = "again", metav1.NewTime(since.Add(time.Hour))
	for old, want := range map[string]time.Time{"old": since, "one that no task has filled": claim.CreationTimestamp.Time} {
		next := &corev1.PersistentVolumeClaim{}
		RecordOf(claim).MarkCopy(next, task, old, "new")
		if got, _ := safety.FilledOf(next.Annotations, "new"); got.Task != "again" || !got.Since.Equal(want) {
			t.Errorf("a copy of %s: %+v", old, got)
		}
	}
}

// TestReadingKeepsFormerClaim reads a volume twice that a StorageClass has retained.
func TestReadingKeepsFormerClaim(t *testing.T) {
	released := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	pv := kubetest.RetainedVolume("old", "data-main-0", "deleted")
	pv.ResourceVersion, pv.Status.LastPhaseTransitionTime = "1", new(metav1.NewTime(released))
	c := &kubeclient.Clients{Core: fake.NewClientset(pv).CoreV1()}
	if New(c).ReserveArchive(t.Context(), pv, "other", "first", "main") == nil {
		t.Error("the volume was reserved for another namespace")
	}
	for _, claim := range []string{"first", "first", "second"} {
		if err := New(c).ReserveArchive(t.Context(), pv, "ns", claim, "main"); err != nil {
			t.Fatal(err)
		}
		pv, _ = c.FindVolume(t.Context(), "old")
		pv.Status.LastPhaseTransitionTime = new(metav1.Now())
		want := safety.FormerClaim{Name: "data-main-0", Released: released, Cluster: "main", Temporary: claim}
		if got, _ := safety.FormerClaimOf(pv.Annotations, pv.Spec.ClaimRef.Name); got != want || pv.Annotations[v1alpha1.AnnotationArchive] != "" {
			t.Errorf("after reading through PVC %s, the annotations are %v, want only %v", claim, pv.Annotations, want)
		}
	}
}
