package restorepods

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestEvictedReader uses a survey that has exited with code 0 after SIGTERM, although it has not read the data.
func TestEvictedReader(t *testing.T) {
	r, pod := newWorker(t, roleSurvey)
	pod.UID, pod.Status = "uid", corev1.PodStatus{Phase: corev1.PodFailed, Reason: "Evicted", Message: "The node was low on resource: memory."}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "restore", State: exitedWith(`{"error":"context canceled"}`)}}
	losses := func() []restore.LostWorker {
		var o restore.Objects
		r.workers = []corev1.Pod{*pod}
		r.addLosses(&o)
		return o.Lost
	}
	if w := r.worker(pod); w.Done || w.Failures > 0 || !w.Ending {
		t.Errorf("the worker is %+v", w)
	}
	r.t.Status.Steps = []v1alpha1.TaskStep{{Name: string(restore.RemoveLostWorker), Object: "uid"}}
	if lost := losses(); len(lost) != 1 || !strings.Contains(lost[0].Cause, pod.Status.Message) {
		t.Errorf("before the pod is deleted, the losses are %+v", lost)
	}
	pod.DeletionTimestamp = new(metav1.Now())
	if lost := losses(); len(lost) > 0 {
		t.Errorf("after the pod is deleted, the losses are %+v", lost)
	}
}
