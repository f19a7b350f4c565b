package worker

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
)

// SelectsMembers reports whether the selector of a placement rule matches the members' pods.
func SelectsMembers(set *appsv1.StatefulSet, s *metav1.LabelSelector) bool {
	selector, err := metav1.LabelSelectorAsSelector(s)
	return err == nil && selector.Matches(labels.Set(set.Spec.Template.Labels))
}

// Terms returns the required and the preferred terms of an anti-affinity, so that a worker can take a member's place in them.
func Terms(a *corev1.PodAntiAffinity) (terms []*corev1.PodAffinityTerm) {
	if a == nil {
		return nil
	}
	for i := range a.RequiredDuringSchedulingIgnoredDuringExecution {
		terms = append(terms, &a.RequiredDuringSchedulingIgnoredDuringExecution[i])
	}
	for i := range a.PreferredDuringSchedulingIgnoredDuringExecution {
		terms = append(terms, &a.PreferredDuringSchedulingIgnoredDuringExecution[i].PodAffinityTerm)
	}
	return terms
}
