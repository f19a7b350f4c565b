package worker

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
)

func TestOldAgentImage(t *testing.T) {
	for name, c := range map[string]struct {
		declared             string
		isChecked, isRefused bool
	}{
		"this release":      {helperpod.Declaration, true, false},
		"a later release":   {"helper version 31", true, false},
		"1fa3607a":          {"helper version 2", true, false},
		"fed60324":          {"the agent responds to HTTP probes", true, true},
		"719ede07":          {"", true, true},
		"719ede07 in a Job": {"", false, false},
	} {
		// An image that has both etcd and the agent is checked too.
		for _, image := range []string{"etcd", "agent"} {
			pod := Builder{Members: &corev1.PodTemplateSpec{}, Etcd: &corev1.Container{Image: image}}.AgentPod(metav1.ObjectMeta{}, "copy", "agent")
			if c.isChecked {
				RequireAgentVersion(pod)
			}
			for _, init := range pod.Spec.InitContainers {
				ended := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: c.declared}}
				pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: init.Name, Image: init.Image, State: ended}}
			}
			got := StateOf(pod).CannotStart
			if namesUpgrade := strings.Contains(got, "image agent is too old") && strings.Contains(got, "--agent-image"); namesUpgrade != c.isRefused {
				t.Errorf("%s, with etcd in image %s: got %q", name, image, got)
			}
		}
	}
}
