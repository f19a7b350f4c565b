package safety

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	helpers "k8s.io/component-helpers/resource"
	"k8s.io/utils/ptr"
)

// Requests returns what a pod requests from its node. A limit without a request counts as a request, because the API server fills that in only for
// pods, and not for pod templates.
func Requests(pod *corev1.Pod) corev1.ResourceList {
	pod = pod.DeepCopy()
	for _, containers := range [][]corev1.Container{pod.Spec.InitContainers, pod.Spec.Containers} {
		for i := range containers {
			requests := corev1.ResourceList{}
			maps.Copy(requests, containers[i].Resources.Limits)
			maps.Copy(requests, containers[i].Resources.Requests)
			containers[i].Resources.Requests = requests
		}
	}
	return helpers.PodRequests(pod, helpers.PodResourcesOptions{})
}

// RaisedRequests returns the requests of a replacement pod that exceed the requests of the old pod.
func RaisedRequests(next, old *corev1.Pod) corev1.ResourceList {
	raised, had := Requests(next), Requests(old)
	for name, amount := range raised {
		if amount.Cmp(had[name]) <= 0 {
			delete(raised, name)
		}
	}
	return raised
}

// Shortage says which request does not fit a node beside the pods that stay there. It returns an empty string if all requests fit.
func Shortage(requests corev1.ResourceList, node *corev1.Node, staying []corev1.Pod) string {
	for _, name := range slices.Sorted(maps.Keys(requests)) {
		allocatable, known := node.Status.Allocatable[name]
		free, amount := allocatable.DeepCopy(), requests[name]
		for i := range staying {
			free.Sub(Requests(&staying[i])[name])
		}
		if free.Sign() < 0 {
			free.Set(0)
		}
		if known && amount.Cmp(free) > 0 {
			left := free.String()
			if name == corev1.ResourceMemory || name == corev1.ResourceEphemeralStorage {
				left = Bytes(free.Value() >> 20 << 20) // Nodes report these in KiB.
			}
			return fmt.Sprintf("the replacement pod requests %s of %s, and node %s has at most %s available", amount.String(), name, node.Name, left)
		}
	}
	return ""
}

// StaysOnNode reports whether another pod keeps its share of a node when a pod with that priority needs the share. The scheduler preempts pods
// with a lower priority, and the pods of jobs and tasks end.
func StaysOnNode(other *corev1.Pod, priority int32) bool {
	hasEnded := other.DeletionTimestamp != nil || other.Status.Phase == corev1.PodSucceeded || other.Status.Phase == corev1.PodFailed
	willEnd := other.Spec.RestartPolicy == corev1.RestartPolicyNever || other.Spec.RestartPolicy == corev1.RestartPolicyOnFailure
	return !hasEnded && !willEnd && ptr.Deref(other.Spec.Priority, 0) >= priority
}

// MayBeAutoscaled reports whether an autoscaler may add nodes beside this one. An autoscaler can run outside the cluster, so this is assumed for
// every node of a cloud provider.
func MayBeAutoscaled(node *corev1.Node) bool {
	for _, keys := range []map[string]string{node.Labels, node.Annotations} {
		for key := range keys {
			if strings.HasPrefix(key, "karpenter.sh/") || strings.HasPrefix(key, "cluster-autoscaler.kubernetes.io/") {
				return true
			}
		}
	}
	provider, _, _ := strings.Cut(node.Spec.ProviderID, "://")
	return !slices.Contains([]string{"", "kind", "k3s", "rke2"}, provider)
}
