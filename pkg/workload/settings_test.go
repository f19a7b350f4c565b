package workload

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
)

func TestInitialMembers(t *testing.T) {
	for want, words := range map[int][]string{
		0: {"etcd"}, 1: {"etcd", "--initial-cluster=a-0=http://a-0:2380"}, 2: {"etcd", "--initial-cluster", "a-0=http://x:1,a-0=http://y:1,a-1=http://z:1"},
	} {
		set := &appsv1.StatefulSet{}
		set.Spec.Template.Spec.Containers = []corev1.Container{{Name: "etcd", Command: words}}
		if got := InitialMembers(set); got != want {
			t.Errorf("%v: %d, want %d", words, got, want)
		}
	}
}
