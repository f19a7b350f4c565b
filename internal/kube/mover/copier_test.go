package mover

import (
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestCopierPriority: it may preempt other pods only while the member is down.
func TestCopierPriority(t *testing.T) {
	w := workersOf(t, &corev1.PodSpec{PriorityClassName: "high", Containers: []corev1.Container{{Name: "etcd"}}})
	for token, want := range map[string]string{"": "", "last": "high"} {
		if got := copierPod(w, "agent", &v1alpha1.EtcdMemberTask{}, "main-0", copyJob{token: token}).Spec.PriorityClassName; got != want {
			t.Errorf("with token %q the priority class is %q", token, got)
		}
	}
}

// TestLastPassLooksForDatabase: without a second mount, no earlier pod has seen it. A hibernated member may never have had one.
func TestLastPassLooksForDatabase(t *testing.T) {
	w := workersOf(t, &corev1.PodSpec{Containers: []corev1.Container{{Name: "etcd"}}})
	for node, want := range map[string]bool{"node1": true, "": false} {
		args := copierPod(w, "agent", &v1alpha1.EtcdMemberTask{}, "main-0", copyJob{token: "last", node: node}).Spec.Containers[0].Args
		if slices.Contains(args, "--crashed") != want {
			t.Errorf("on node %q the arguments are %v", node, args)
		}
	}
}
