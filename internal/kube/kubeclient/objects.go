package kubeclient

import corev1 "k8s.io/api/core/v1"

// PodFinished reports whether all containers of a pod have ended, and none will start again.
func PodFinished(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodFailed || pod.Status.Phase == corev1.PodSucceeded
}

// PodReady reports whether a pod's condition Ready is true.
func PodReady(pod *corev1.Pod) bool {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodReady {
			return c.Status == corev1.ConditionTrue
		}
	}
	return false
}

// AtMost lowers each amount to its bound, and omits resources that have no bound. It never adds a resource, because a ResourceQuota can
// only require resources that the members already specify.
func AtMost(list, bounds corev1.ResourceList) corev1.ResourceList {
	var to corev1.ResourceList
	for name, amount := range list {
		bound, ok := bounds[name]
		if !ok {
			continue
		}
		if amount.Cmp(bound) < 0 {
			bound = amount
		}
		if to == nil {
			to = corev1.ResourceList{}
		}
		to[name] = bound
	}
	return to
}
