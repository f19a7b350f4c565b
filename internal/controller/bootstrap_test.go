package controller

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestIsLeftOver: only a StatefulSet whose name had another cluster is told that it gets no permit.
func TestIsLeftOver(t *testing.T) {
	now := time.Now()
	set := keptStatefulSet(1)
	set.CreationTimestamp = metav1.NewTime(now)
	spec := readSet(t, set)
	record := func(age time.Duration) metav1.Object {
		return &metav1.ObjectMeta{CreationTimestamp: metav1.NewTime(now.Add(-age))}
	}
	empty, member := []v1alpha1.EtcdMember{{}}, []v1alpha1.EtcdMember{{}, {Status: v1alpha1.EtcdMemberStatus{ClusterID: "c"}}}
	if !isLeftOver(spec, record(time.Hour), empty) {
		t.Error("it is not told that there has been another")
	}
	if isLeftOver(spec, record(-time.Second), empty) {
		t.Error("it is told so of its own bootstrap")
	}
	if isLeftOver(spec, record(time.Hour), member) {
		t.Error("it was made anew around its members, and is told so")
	}
}

func TestMajority(t *testing.T) {
	initial := []string{"a", "b", "c"}
	for _, c := range []struct {
		ids  map[string]v1alpha1.EtcdID
		want v1alpha1.EtcdID
	}{
		{map[string]v1alpha1.EtcdID{"a": "1"}, ""},
		{map[string]v1alpha1.EtcdID{"a": "1", "b": "2"}, ""},
		{map[string]v1alpha1.EtcdID{"a": "1", "b": "1"}, "1"},
		{map[string]v1alpha1.EtcdID{"a": "2", "b": "1", "c": "1"}, "1"},
		{map[string]v1alpha1.EtcdID{"a": "1", "d": "1", "e": "1"}, ""},
	} {
		if got := majorityClusterID(initial, c.ids); got != c.want {
			t.Errorf("%v: %q, want %q", c.ids, got, c.want)
		}
	}
}
