package restorepods

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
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

// TestNewListenerReplacesWaitingWorkers checks that only a worker which has already connected outlives the listening worker.
func TestNewListenerReplacesWaitingWorkers(t *testing.T) {
	for _, hasConnected := range []bool{false, true} {
		r, pod := newWorker(t, roleTrial)
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "restore", Ready: hasConnected}}
		r.workers = []corev1.Pod{*pod}
		api := fake.NewClientset(pod)
		if err := New(&kubeclient.Clients{Core: api.CoreV1()}, "").deleteUnconnected(t.Context(), r, "main-2"); err != nil {
			t.Fatal(err)
		}
		if _, err := api.CoreV1().Pods("ns").Get(t.Context(), pod.Name, metav1.GetOptions{}); (err == nil) != hasConnected {
			t.Errorf("the worker has connected: %t. Reading its pod returns %v", hasConnected, err)
		}
	}
}
