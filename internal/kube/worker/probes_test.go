package worker

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TestOnlyTheAgentStatesReadiness checks that a proxy, which accepts every connection, cannot make a worker ready.
func TestOnlyTheAgentStatesReadiness(t *testing.T) {
	pod := Builder{Members: &corev1.PodTemplateSpec{}, Etcd: &corev1.Container{Image: "etcd"}}.AgentPod(metav1.ObjectMeta{}, "copy", "agent")
	AddReadinessProbe(pod)
	if pod = withRequiredProbes(pod); pod.Spec.Containers[0].ReadinessProbe.HTTPGet == nil {
		t.Fatal("a proxy can answer the readiness probe")
	}
	for _, responds := range []bool{false, true} {
		running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "copy", State: running, Started: new(true), Ready: responds}}
		if got := StateOf(pod).Ready; got != responds {
			t.Errorf("the agent responds: %t, but the worker is ready: %t", responds, got)
		}
	}
}
