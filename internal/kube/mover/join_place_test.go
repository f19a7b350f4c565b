package mover

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestPlaceLikeMember: the pod that binds the new volumes avoids the other members, and not the pod that is replaced.
func TestPlaceLikeMember(t *testing.T) {
	members := &metav1.LabelSelector{MatchLabels: map[string]string{"app": "main"}}
	set, pod := &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{Selector: members}}, &corev1.Pod{}
	set.Spec.Template.Spec.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{{TopologyKey: "rack", LabelSelector: members}}
	set.Spec.Template.Spec.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{
		RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{TopologyKey: corev1.LabelHostname, LabelSelector: members}},
	}}
	placeLikeMember(pod, set, "main-1", model.Place{})

	apart := pod.Spec.Affinity.PodAntiAffinity
	terms := apart.RequiredDuringSchedulingIgnoredDuringExecution
	for _, preferred := range apart.PreferredDuringSchedulingIgnoredDuringExecution {
		terms = append(terms, preferred.PodAffinityTerm)
	}
	if len(terms) != 4 || terms[3].TopologyKey != "rack" || len(members.MatchExpressions) > 0 {
		t.Fatalf("the terms are %+v, and the StatefulSet selects %v", terms, members)
	}
	for _, term := range terms {
		selector, err := metav1.LabelSelectorAsSelector(term.LabelSelector)
		if err != nil {
			t.Fatal(err)
		}
		for name, want := range map[string]bool{"main-0": true, "main-1": false} {
			if got := selector.Matches(labels.Set{"app": "main", appsv1.StatefulSetPodNameLabel: name}); got != want {
				t.Errorf("by %s it avoids %s: %t", term.TopologyKey, name, got)
			}
		}
	}
}

// TestSpreadStaysMandatory: the pod that binds the new volumes is counted in the member's place.
func TestSpreadStaysMandatory(t *testing.T) {
	members := &metav1.LabelSelector{MatchLabels: map[string]string{"app": "main"}}
	set, pod := &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{Selector: members, Replicas: new(int32(3))}}, &corev1.Pod{}
	set.Name, pod.Name, set.Spec.Template.Labels = "main", "worker", members.MatchLabels
	set.Spec.Template.Spec.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{{WhenUnsatisfiable: corev1.DoNotSchedule, LabelSelector: members}}
	placeLikeMember(pod, set, "main-1", model.Place{})
	all := pod.Spec.TopologySpreadConstraints
	if len(all) != 1 || all[0].WhenUnsatisfiable != corev1.DoNotSchedule {
		t.Fatalf("the constraints are %+v", all)
	}
	const key = appsv1.StatefulSetPodNameLabel
	if got := metav1.FormatLabelSelector(all[0].LabelSelector); got != key+" in (main-0,main-2,worker)" || labels.FormatLabels(pod.Labels) != key+"=worker" {
		t.Errorf("it counts %s, and has the labels %v", got, pod.Labels)
	}
}

func TestHelperRunsInDestination(t *testing.T) {
	set := &appsv1.StatefulSet{}
	pools := []corev1.NodeSelectorTerm{
		{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: "pool", Operator: corev1.NodeSelectorOpIn, Values: []string{"etcd"}}}},
		{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: "pool", Operator: corev1.NodeSelectorOpIn, Values: []string{"spare"}}}},
	}
	set.Spec.Template.Spec.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{
		RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: pools},
	}}
	for to, want := range map[model.Place]string{{}: "a-etcd b-etcd b-spare ", {Zone: "b"}: "b-etcd b-spare ", {Node: "b-spare"}: "b-spare "} {
		pod, got := &corev1.Pod{}, ""
		placeLikeMember(pod, set, "main-1", to)
		for _, name := range []string{"a-etcd", "b-etcd", "b-spare", "b-web"} {
			node := &corev1.Node{Name: name, Labels: map[string]string{corev1.LabelTopologyZone: name[:1], "pool": name[2:]}}
			if fits, _ := nodeaffinity.GetRequiredNodeAffinity(pod).Match(node); fits {
				got += name + " "
			}
		}
		if got != want {
			t.Errorf("%s: the pod fits %q, want %q", to, got, want)
		}
	}
}
