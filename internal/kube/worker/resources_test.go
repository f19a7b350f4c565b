package worker

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestWithinRanges(t *testing.T) {
	list := func(cpu, memory string) corev1.ResourceList {
		return corev1.ResourceList{corev1.ResourceCPU: resource.MustParse(cpu), corev1.ResourceMemory: resource.MustParse(memory)}
	}
	for name, c := range map[string]struct {
		item                     corev1.LimitRangeItem
		limits                   corev1.ResourceList
		wantRequests, wantLimits corev1.ResourceList
	}{
		"minimum":            {corev1.LimitRangeItem{Min: list("50m", "64Mi")}, list("1", "16Mi"), list("50m", "64Mi"), list("1", "64Mi")},
		"ratio":              {corev1.LimitRangeItem{MaxLimitRequestRatio: list("3", "2")}, list("1", "1Gi"), list("334m", "512Mi"), list("1", "1Gi")},
		"ratio to a default": {corev1.LimitRangeItem{MaxLimitRequestRatio: list("2", "2"), Default: list("1", "1Gi")}, nil, list("500m", "512Mi"), nil},
	} {
		c.item.Type = corev1.LimitTypeContainer
		ranges := []corev1.LimitRange{{Spec: corev1.LimitRangeSpec{Limits: []corev1.LimitRangeItem{c.item}}}}
		got := raiseToLimitRanges(corev1.ResourceRequirements{Requests: list("10m", "16Mi"), Limits: c.limits}, ranges)
		if d := cmp.Diff(corev1.ResourceRequirements{Requests: c.wantRequests, Limits: c.wantLimits}, got); d != "" {
			t.Errorf("%s (-want +got):\n%s", name, d)
		}
	}
}

// TestEphemeralStorageCoversAgent checks the requests, because GKE Autopilot lowers the limits to the requests.
func TestEphemeralStorageCoversAgent(t *testing.T) {
	for _, etcd := range []string{"10Mi", "1Gi"} {
		storage := corev1.ResourceList{corev1.ResourceEphemeralStorage: resource.MustParse(etcd)}
		container := &corev1.Container{Image: "etcd", Resources: corev1.ResourceRequirements{Requests: storage, Limits: storage}}
		pod := Builder{Members: &corev1.PodTemplateSpec{}, Etcd: container}.AgentPod(metav1.ObjectMeta{}, "copy", "agent")
		for _, c := range append(pod.Spec.InitContainers, pod.Spec.Containers...) {
			request, limit := c.Resources.Requests.StorageEphemeral(), c.Resources.Limits.StorageEphemeral()
			if request.Value() < 64<<20 || request.Value() > 256<<20 || limit.Cmp(*request) < 0 {
				t.Errorf("if etcd has %s, container %s has the request %s and the limit %s", etcd, c.Name, request, limit)
			}
		}
	}
}
