package worker

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestMounted(t *testing.T) {
	for _, c := range []struct {
		name  string
		state corev1.ContainerState
		want  bool
	}{
		{"nothing told", corev1.ContainerState{}, false},
		{"creating", corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}}, false},
		{"initializing", corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "PodInitializing"}}, false},
		{"waiting for it is not told what", corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{}}, false},
		{"no image", corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ImagePullBackOff"}}, true},
		{"not started", corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "RunContainerError"}}, true},
		{"running", corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}, true},
		{"could not be started", corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Reason: "StartError"}}, true},
		{"lost", corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Reason: "ContainerStatusUnknown"}}, false},
	} {
		pod := &corev1.Pod{Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{State: c.state}}}}
		if got := Mounted(pod); got != c.want {
			t.Errorf("%s: %t", c.name, got)
		}
	}
	if Mounted(&corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodFailed, Reason: "OutOfcpu"}}) {
		t.Error("a pod that the kubelet has turned away counts as mounted")
	}
}

func TestLastWords(t *testing.T) {
	for log, want := range map[string]string{
		"time=\"2026-12-21T10:00:00Z\" level=info msg=\"Finding latest set of snapshot to recover from...\"\n" +
			"time=\"2026-12-21T10:00:01Z\" level=fatal msg=\"Failed to restore snapshot: expected \\\"a\\\"\" actor=restorer\n" +
			"time=\"2026-12-21T10:00:01Z\" level=info msg=done\n": `Failed to restore snapshot: expected "a"`,
		"exec: not found\n": "exec: not found",
		"":                  "",
	} {
		if got := LastWords(log); got != want {
			t.Errorf("%q: %q, want %q", log, got, want)
		}
	}
}

func TestLossOf(t *testing.T) {
	preempted := []corev1.PodCondition{{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue, Message: "preempting"}}
	for name, c := range map[string]struct {
		status   corev1.PodStatus
		deleting bool
		want     string
	}{
		"evicted by the kubelet": {corev1.PodStatus{Phase: corev1.PodFailed, Reason: "Evicted", Message: "too large. "}, false, "Evicted: too large."},
		"preempted":              {corev1.PodStatus{Conditions: preempted}, true, "preempting"},
		"a failed preemption":    {corev1.PodStatus{Conditions: preempted}, false, ""},
		"deleted":                {corev1.PodStatus{Phase: corev1.PodFailed}, true, ""},
		"the program has failed": {corev1.PodStatus{Phase: corev1.PodFailed}, false, ""},
	} {
		pod := &corev1.Pod{Spec: corev1.PodSpec{RestartPolicy: corev1.RestartPolicyNever}, Status: c.status}
		if c.deleting {
			pod.DeletionTimestamp = new(metav1.Now())
		}
		if got := LossOf(pod); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
