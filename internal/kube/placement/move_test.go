package placement

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func volumeFor(key string, values ...string) *corev1.PersistentVolume {
	v := VolumeIn([]corev1.TopologySelectorTerm{{MatchLabelExpressions: []corev1.TopologySelectorLabelRequirement{{Key: key, Values: values}}}})
	v.Name = "new"
	return v
}

// TestReadMove moves main-0. The members run on the nodes a1, b1 and c1, and the first letter of a node is its zone.
func TestReadMove(t *testing.T) {
	const host, zone = corev1.LabelHostname, corev1.LabelTopologyZone
	node, inZone := func(name string) model.Place { return model.Place{Node: name} }, func(name string) model.Place { return model.Place{Zone: name} }
	free := model.Move{Node: "d1", OnNode: 1, MostOnNode: 1, Zone: "d", InZone: 1}
	besideB := model.Move{Node: "b2", OnNode: 1, MostOnNode: 1, Zone: "b", InZone: 2}
	for name, c := range map[string]struct {
		to model.Place
		// volume is the new volume. If it is nil, the task is being planned. supply is the only volume that the StorageClass has.
		volume, supply *corev1.PersistentVolume
		template       corev1.PodSpec
		isDenied       bool
		// want is not compared if unfit is set.
		want  model.Move
		unfit string
	}{
		"a free node":               {to: node("d1"), want: free},
		"the node of a member":      {to: node("b1"), want: model.Move{Node: "b1", OnNode: 2, MostOnNode: 1, Zone: "b", InZone: 2}},
		"a zone with a free node":   {to: inZone("b"), want: besideB},
		"its own node":              {to: node("a1"), want: model.Move{Arrived: true, Node: "a1", OnNode: 1, MostOnNode: 1}},
		"its own zone":              {to: inZone("a"), want: model.Move{Arrived: true, Node: "a1", OnNode: 1, MostOnNode: 1}},
		"another node in its zone":  {to: node("a2"), want: model.Move{Node: "a2", OnNode: 1, MostOnNode: 1}},
		"no such node":              {to: node("x"), unfit: "there is no such node"},
		"no such zone":              {to: inZone("x"), unfit: "choose one of a, b, c, d, e"},
		"a cordoned node":           {to: inZone("e"), unfit: "node e1 is cordoned"},
		"a node selector":           {to: node("d1"), template: corev1.PodSpec{NodeSelector: map[string]string{zone: "a"}}, unfit: "node selector"},
		"a node that is too small":  {to: node("d1"), template: requesting("9Gi", ""), unfit: "Move other pods away"},
		"a class without that zone": {to: node("d1"), supply: volumeFor(zone, "a"), unfit: "StorageClass slow has no volumes for node d1"},
		"a class with that zone":    {to: node("d1"), supply: volumeFor(zone, "d"), want: free},

		"a local volume for a node":        {to: node("d1"), volume: volumeFor(host, "d1"), want: free},
		"a local volume for a zone":        {to: inZone("b"), volume: volumeFor(host, "b2"), want: besideB},
		"a zonal volume for a zone":        {to: inZone("b"), volume: volumeFor(zone, "b"), want: besideB},
		"a local volume beside a member":   {to: inZone("b"), volume: volumeFor(host, "b1"), want: model.Move{Node: "b1", OnNode: 2, MostOnNode: 1, Zone: "b", InZone: 2}},
		"a zonal volume for a node":        {to: node("b2"), volume: volumeFor(zone, "b"), unfit: "Use --to-zone b instead"},
		"the only node of a zone":          {to: node("d1"), volume: volumeFor(zone, "d"), unfit: "Use --to-zone d instead"},
		"a zonal volume in its own zone":   {to: node("a2"), volume: volumeFor(zone, "a"), unfit: "Use a StorageClass"},
		"a regional volume":                {to: inZone("b"), volume: volumeFor(zone, "b", "c"), unfit: "would not keep the pod there"},
		"a volume without a node affinity": {to: node("d1"), volume: &corev1.PersistentVolume{Name: "new"}, unfit: "would not keep the pod there"},
		"a volume in another zone":         {to: inZone("d"), volume: volumeFor(zone, "a"), unfit: "node d1 cannot mount the new volumes"},

		"no permission for a node":   {to: node("b1"), isDenied: true, want: model.Move{Unread: true, Node: "b1", OnNode: 2, MostOnNode: 1}},
		"no permission for its node": {to: node("a1"), isDenied: true, want: model.Move{Unread: true, Arrived: true, Node: "a1", OnNode: 1, MostOnNode: 1}},
		"no permission for its zone": {to: inZone("a"), isDenied: true, want: model.Move{Unread: true}},
	} {
		var objects []runtime.Object
		for _, name := range strings.Fields("a1 a2 b1 b2 c1 d1 e1") {
			objects = append(objects, &corev1.Node{
				Name: name, Labels: map[string]string{host: name, zone: name[:1]},
				Spec: corev1.NodeSpec{Unschedulable: name == "e1"}, Status: corev1.NodeStatus{Allocatable: memory("8Gi")},
			})
		}
		move := Move{Pod: "main-0", To: c.to, IsPlanned: c.volume == nil}
		if c.volume != nil {
			objects, move.NewVolumes = append(objects, c.volume), []string{c.volume.Name}
		}
		if c.supply != nil {
			move.Supplies = []safety.Supply{{Class: "slow", Volumes: []*corev1.PersistentVolume{c.supply}}}
		}
		api := fake.NewClientset(objects...)
		api.PrependReactor("*", "nodes", func(clienttesting.Action) (bool, runtime.Object, error) {
			return c.isDenied, nil, apierrors.NewForbidden(corev1.Resource("nodes"), "", nil)
		})
		r := Reader{Core: api.CoreV1(), Set: &appsv1.StatefulSet{UID: "set", Status: appsv1.StatefulSetStatus{UpdateRevision: "new"}}}
		r.Set.Spec.Template.Spec = c.template
		owners := []metav1.OwnerReference{{UID: "set", Controller: new(true)}}
		for pod, node := range map[string]string{"main-0": "a1", "main-1": "b1", "main-2": "c1"} {
			r.Pods = append(r.Pods, corev1.Pod{Name: pod, OwnerReferences: owners, Spec: corev1.PodSpec{NodeName: node}})
		}
		r.Pods = append(r.Pods, corev1.Pod{Name: "web", Spec: corev1.PodSpec{NodeName: "d1"}})
		got, err := r.ReadMove(t.Context(), move)
		if err != nil || !strings.Contains(got.Unfit, c.unfit) || (c.unfit == "" && got != c.want) {
			t.Errorf("%s: got %+v, %v", name, got, err)
		}
	}
}
