package placement

import (
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Three members run on the first three nodes.
func TestNeighbours(t *testing.T) {
	for name, c := range map[string]struct {
		cordoned []bool
		want     int
	}{
		"its own node fits":        {[]bool{false, false, false}, 0},
		"only the others' fit":     {[]bool{true, false, false}, 1},
		"a free node fits":         {[]bool{true, false, false, false}, 0},
		"a free node does not fit": {[]bool{true, false, false, true}, 1},
	} {
		r := Reader{Set: &appsv1.StatefulSet{UID: "set"}}
		owners := []metav1.OwnerReference{{UID: "set", Controller: new(true)}}
		for i, cordoned := range c.cordoned {
			meta := metav1.ObjectMeta{Name: fmt.Sprint(i), OwnerReferences: owners}
			r.nodes = append(r.nodes, corev1.Node{ObjectMeta: meta, Spec: corev1.NodeSpec{Unschedulable: cordoned}})
			if i < 3 {
				r.Pods = append(r.Pods, corev1.Pod{ObjectMeta: meta, Spec: corev1.PodSpec{NodeName: meta.Name}})
			}
		}
		fit, _, err := r.fittingNodes(t.Context(), r.replacementPod(&r.Pods[0]), &r.nodes[0])
		if got := r.neighbours(&r.Pods[0], fit); got != c.want || err != nil {
			t.Errorf("%s: got %d neighbours (%v), want %d", name, got, err, c.want)
		}
	}
}

func TestNodeInClass(t *testing.T) {
	for zone, want := range map[string]bool{"used": true, "free": false} {
		labels := map[string]string{"app": "etcd"}
		apart := corev1.PodAffinityTerm{TopologyKey: "zone", LabelSelector: &metav1.LabelSelector{MatchLabels: labels}}
		r := Reader{Set: &appsv1.StatefulSet{}, NewTopologies: []corev1.TopologySelectorTerm{
			{MatchLabelExpressions: []corev1.TopologySelectorLabelRequirement{{Key: "zone", Values: []string{zone}}}},
		}}
		r.Set.Spec.Template.Spec.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{
			RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{apart},
		}}
		for _, name := range []string{"used", "free"} {
			r.nodes = append(r.nodes, corev1.Node{Name: name, Labels: map[string]string{"zone": name}})
		}
		r.Pods = []corev1.Pod{{Name: "main-1", Labels: labels, Spec: corev1.PodSpec{NodeName: "used"}}}
		if got, err := r.Read(t.Context(), "main-0", nil, nil); err != nil || got.NoNodeInClass != want || got.NoNodeForNew != "" {
			t.Errorf("a class in zone %s gives %+v, %v", zone, got, err)
		}
	}
}
