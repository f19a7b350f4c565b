package nextpod

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	helpers "k8s.io/component-helpers/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

var one = resource.MustParse("1")

// PodUsage returns a pod's quota usage, under each resource name that a quota may use.
func PodUsage(pod *corev1.Pod) corev1.ResourceList {
	usage := corev1.ResourceList{corev1.ResourcePods: one, "count/pods": one}
	for name, amount := range helpers.PodRequests(pod, helpers.PodResourcesOptions{}) {
		usage[name], usage["requests."+name] = amount, amount
	}
	for name, amount := range helpers.PodLimits(pod, helpers.PodResourcesOptions{}) {
		usage["limits."+name] = amount
	}
	return usage
}

// claimUsage returns a PVC's quota usage. It returns nil if claim is nil.
func claimUsage(claim *corev1.PersistentVolumeClaim) corev1.ResourceList {
	if claim == nil {
		return nil
	}
	return safety.ClaimUsage(safety.KindOf(claim))
}
