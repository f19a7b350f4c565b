package canary

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TestCanaryLeaving: a canary counts as leaving when all of its claims and pods are being deleted.
func TestCanaryLeaving(t *testing.T) {
	now := metav1.Now()
	gone := metav1.ObjectMeta{Name: "x", DeletionTimestamp: &now}
	claims := []corev1.PersistentVolumeClaim{{ObjectMeta: gone}}
	pods := []corev1.Pod{{ObjectMeta: gone, Spec: corev1.PodSpec{NodeName: "n"}}}
	if got := describeTerminating(claims, pods); got != "pod x on node n, PVC x" {
		t.Errorf("it says %q", got)
	}
	pods[0].DeletionTimestamp = nil
	if got := describeTerminating(claims, pods); got != "" {
		t.Errorf("it says %q, and a pod is there", got)
	}
}
