package clone

import (
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	dynamicfake "k8s.io/client-go/dynamic/fake"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestCheckEmpty: a new cluster in which data was found, or may be, is left alone.
func TestCheckEmpty(t *testing.T) {
	for state, refused := range map[v1alpha1.RestoreDataState]bool{
		v1alpha1.RestoreDataLost: false, v1alpha1.RestoreDataSound: true, v1alpha1.RestoreDataCorrupt: true, v1alpha1.RestoreDataUnknown: true,
	} {
		task := &v1alpha1.EtcdMemberTask{}
		task.Status.Restore = &v1alpha1.TaskRestore{Data: []v1alpha1.RestoreData{{Member: "drill-0", State: v1alpha1.RestoreDataLost}, {Member: "drill-1", State: state}}}
		if err := CheckEmpty(task); (err != nil) != refused || err != nil && !failure.IsRefused(err) {
			t.Errorf("%s: %v", state, err)
		}
		task.Status.Phase, task.Status.Reason = v1alpha1.TaskRejected, v1alpha1.TaskReasonNewerData
		if err := CheckEmpty(task); (err != nil) != refused {
			t.Errorf("%s, rejected for newer data: %v", state, err)
		}
	}
}

// TestSucceedsDeleted has the EtcdMember of a cluster that has run, and a StatefulSet that was created a minute later.
func TestSucceedsDeleted(t *testing.T) {
	adopted := time.Now().Truncate(time.Second)
	for name, c := range map[string]struct {
		change func(*appsv1.StatefulSet)
		claim  string
		want   bool
	}{
		"nothing else is left":    {func(*appsv1.StatefulSet) {}, "data-main-0", true},
		"a PVC is left":           {func(*appsv1.StatefulSet) {}, "wal-drill-0", false},
		"a pod is left":           {func(s *appsv1.StatefulSet) { s.Status.Replicas = 1 }, "data-main-0", false},
		"a pod is about to start": {func(s *appsv1.StatefulSet) { s.Spec.Replicas = new(int32(1)) }, "data-main-0", false},
		"the same StatefulSet":    {func(s *appsv1.StatefulSet) { s.CreationTimestamp.Time = adopted }, "data-main-0", false},
	} {
		set := &appsv1.StatefulSet{Name: "drill", Namespace: "ns", CreationTimestamp: metav1.NewTime(adopted.Add(time.Minute))}
		set.Spec.Replicas = new(int32)
		c.change(set)
		member := &unstructured.Unstructured{Object: map[string]any{"status": map[string]any{"clusterID": "c1"}}}
		member.SetName("drill-0")
		member.SetCreationTimestamp(metav1.NewTime(adopted))
		client := dynamicfake.NewSimpleDynamicClient(scheme.Scheme, &corev1.PersistentVolumeClaim{Name: c.claim, Namespace: "ns"})
		if got, err := succeedsDeleted(t.Context(), client, set, []*unstructured.Unstructured{member}); got != c.want || err != nil {
			t.Errorf("%s: got %t and %v, want %t", name, got, err, c.want)
		}
	}
}
