package worker

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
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
