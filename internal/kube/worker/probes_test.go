package worker

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/helperprobe"
)

// TestOnlyTheAgentStatesReadiness checks that an open port counts only for an agent that has no other signal.
func TestOnlyTheAgentStatesReadiness(t *testing.T) {
	for name, c := range map[string]struct {
		declared              string
		isOpen, responds      bool
		change                func(*corev1.Pod)
		wantReady, wantStated bool
	}{
		"a proxy accepts connections": {declared: helperprobe.Supported, isOpen: true},
		"the agent responds":          {declared: helperprobe.Supported, isOpen: true, responds: true, wantReady: true, wantStated: true},
		"an older agent works":        {},
		"an older agent listens":      {isOpen: true, wantReady: true},
		"an older agent terminates":   {isOpen: true, change: func(p *corev1.Pod) { p.DeletionTimestamp = new(metav1.Now()) }},
		"a pod of an earlier release": {responds: true, change: func(p *corev1.Pod) { p.Spec.Containers[0].StartupProbe = nil }, wantReady: true},
	} {
		// An image that has both etcd and the agent needs the declaration too.
		for _, image := range []string{"etcd", "agent"} {
			w := Builder{Members: &corev1.PodTemplateSpec{}, Etcd: &corev1.Container{Image: image}}
			pod := w.AgentPod(metav1.ObjectMeta{}, "copy", "agent")
			AddReadinessProbe(pod, 2380)
			if pod.Spec.Containers[0].ReadinessProbe.HTTPGet == nil {
				t.Fatal("a proxy can answer the readiness probe")
			}
			installed := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: c.declared}}
			pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: pod.Spec.InitContainers[0].Name, State: installed}}
			pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "copy", Started: &c.isOpen, Ready: c.responds}}
			if c.change != nil {
				c.change(pod)
			}
			if s := StateOf(pod); s.Ready != c.wantReady || s.Stated != c.wantStated {
				t.Errorf("%s, with image %s: ready is %t, and stated is %t", name, image, s.Ready, s.Stated)
			}
		}
	}
}
