package placement

import (
	"errors"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"
)

func memory(amount string) corev1.ResourceList {
	return corev1.ResourceList{corev1.ResourceMemory: resource.MustParse(amount)}
}

func requesting(amount, node string) corev1.PodSpec {
	return corev1.PodSpec{NodeName: node, Containers: []corev1.Container{{Resources: corev1.ResourceRequirements{Requests: memory(amount)}}}}
}

// nodeWorld has a member with 4Gi and a pod of another namespace with 2Gi on node a. Node a has 8Gi, and node b has 5Gi.
type nodeWorld struct {
	set            appsv1.StatefulSet
	member, other  corev1.Pod
	a, b           corev1.Node
	volume         corev1.PersistentVolume
	forbiddenLists string
}

func TestRequests(t *testing.T) {
	local := func(w *nodeWorld) {
		w.volume.Spec.NodeAffinity = &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{
			MatchExpressions: []corev1.NodeSelectorRequirement{{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{"a"}}},
		}}}}
	}
	cloud := func(w *nodeWorld) { w.b.Spec.ProviderID = "aws:///eu-west-1a/i-1" }
	for name, c := range map[string]struct {
		requests         string
		change           func(*nodeWorld)
		failure, skipped string
	}{
		"the old pod's share is free": {requests: "6Gi"},
		"another pod is in the way":   {requests: "7Gi", failure: "requests 7Gi of memory, and node a has at most 6Gi"},
		"no node is that large":       {requests: "512Gi", failure: "requests 512Gi of memory"},
		"a limit is a request": {"1Gi", func(w *nodeWorld) {
			w.set.Spec.Template.Spec.Containers[0].Resources = corev1.ResourceRequirements{Limits: memory("512Gi")}
		}, "requests 512Gi of memory", ""},
		"unchanged on a full node":   {"4Gi", func(w *nodeWorld) { w.other.Spec = requesting("8Gi", "a") }, "", ""},
		"the other pod is preempted": {"7Gi", func(w *nodeWorld) { w.member.Spec.Priority = new(int32(1)) }, "", ""},
		"the other pod is a job's":   {"7Gi", func(w *nodeWorld) { w.other.Spec.RestartPolicy = corev1.RestartPolicyNever }, "", ""},
		"another node fits":          {"7Gi", func(w *nodeWorld) { w.b.Status.Allocatable = memory("7Gi") }, "", ""},
		"the only other node is full": {"4Gi", func(w *nodeWorld) {
			w.a.Spec.Unschedulable, w.other.Spec.NodeName = true, "b"
		}, "node b has at most 3Gi", ""},
		"a cloud may autoscale":        {"512Gi", cloud, "", "an autoscaler may add one"},
		"Karpenter":                    {"512Gi", func(w *nodeWorld) { w.a.Labels["karpenter.sh/nodepool"] = "x" }, "", "an autoscaler may add one"},
		"kind does not autoscale":      {"512Gi", func(w *nodeWorld) { w.a.Spec.ProviderID = "kind://docker/kind/a" }, "No other node fits", ""},
		"a local volume in a cloud":    {"512Gi", func(w *nodeWorld) { local(w); cloud(w) }, "bound to that node", ""},
		"a VerticalPodAutoscaler":      {"512Gi", func(w *nodeWorld) { w.member.Annotations = map[string]string{annotationVPA: "etcd"} }, "", "VerticalPodAutoscaler"},
		"no permission for nodes":      {"512Gi", func(w *nodeWorld) { w.forbiddenLists = "nodes" }, "", "permission to list other nodes"},
		"no permission for other pods": {"7Gi", func(w *nodeWorld) { w.forbiddenLists = "pods" }, "", "pods of other namespaces"},
	} {
		w := &nodeWorld{
			set:    appsv1.StatefulSet{Status: appsv1.StatefulSetStatus{UpdateRevision: "newer"}},
			member: corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "main-0", UID: "member"}, Spec: requesting("4Gi", "a")},
			other:  corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "other", Name: "other", UID: "other"}, Spec: requesting("2Gi", "a")},
			a: corev1.Node{
				ObjectMeta: metav1.ObjectMeta{Name: "a", Labels: map[string]string{corev1.LabelHostname: "a"}}, Status: corev1.NodeStatus{Allocatable: memory("8Gi")},
			},
			b:      corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "b"}, Status: corev1.NodeStatus{Allocatable: memory("5Gi")}},
			volume: corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: "pv"}},
		}
		w.set.Spec.Template.Spec = requesting(c.requests, "")
		if c.change != nil {
			c.change(w)
		}
		api := fake.NewClientset(&w.member, &w.other, &w.a, &w.b, &w.volume)
		api.PrependReactor("list", w.forbiddenLists, func(clienttesting.Action) (bool, runtime.Object, error) {
			return true, nil, apierrors.NewForbidden(corev1.Resource(w.forbiddenLists), "", errors.New("not allowed"))
		})
		r := Reader{Core: api.CoreV1(), Set: &w.set, Pods: []corev1.Pod{w.member}}
		got, err := r.Read(t.Context(), "main-0", []string{"pv"}, nil)
		matches := func(text, want string) bool { return strings.Contains(text, want) && (text == "") == (want == "") }
		skipMatters := c.failure == "" // A refusal comes first.
		if err != nil || !matches(got.NoNodeForOld, c.failure) || (skipMatters && !matches(got.RequestsUnchecked, c.skipped)) {
			t.Errorf("%s: got the failure %q and the skip %q (%v), want %q and %q", name, got.NoNodeForOld, got.RequestsUnchecked, err, c.failure, c.skipped)
		}
	}
}
