package safety

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A move changes no template, so only the node affinity of the new volumes keeps the member's pod in the requested place.

// Supply says where a StorageClass has volumes. A node must be able to mount one of the volumes.
type Supply struct {
	Class   string
	Volumes []*corev1.PersistentVolume
}

// IsInPlace reports whether a node is the place, or is in the zone of the place.
func IsInPlace(node *corev1.Node, to model.Place) bool {
	return node.Name == to.Node || (to.Zone != "" && node.Labels[corev1.LabelTopologyZone] == to.Zone)
}

// NodesIn returns the nodes in a place that fit the pod and its volumes, and that each StorageClass supplies. If no node fits, the second
// result says why, and what to do.
func (p NextPod) NodesIn(to model.Place, all []corev1.Node, supplies []Supply) (fit []*corev1.Node, why string) {
	const named = 3
	var obstacles []string
	for i := range all {
		node := &all[i]
		if !IsInPlace(node, to) {
			continue
		}
		lacking := slices.IndexFunc(supplies, func(s Supply) bool { return !s.reaches(node) })
		switch obstacle := p.explainUnschedulable(node, all); {
		case obstacle != "":
			obstacles = append(obstacles, "node "+node.Name+" "+obstacle)
		case lacking >= 0:
			obstacles = append(obstacles, "StorageClass "+supplies[lacking].Class+" has no volumes for node "+node.Name)
		case !p.canMountVolumes(node):
			obstacles = append(obstacles, "node "+node.Name+" cannot mount the new volumes")
		default:
			fit = append(fit, node)
		}
	}
	switch {
	case len(fit) > 0:
		return fit, ""
	case len(obstacles) == 0:
		return nil, explainEmptyPlace(to, all)
	case len(obstacles) > named:
		obstacles = append(obstacles[:named], fmt.Sprintf("%d more nodes do not fit", len(obstacles)-named))
	}
	return nil, strings.Join(obstacles, "; ") + ". Fix that, or choose another place"
}

func (s Supply) reaches(node *corev1.Node) bool {
	return slices.ContainsFunc(s.Volumes, func(v *corev1.PersistentVolume) bool {
		return NextPod{Volumes: []*corev1.PersistentVolume{v}}.canMountVolumes(node)
	})
}

func explainEmptyPlace(to model.Place, all []corev1.Node) string {
	if to.Node != "" {
		return "there is no such node. Choose one that " + advice.Kubectl("get nodes").Quoted() + " lists"
	}
	zones := map[string]bool{}
	for i := range all {
		if zone := all[i].Labels[corev1.LabelTopologyZone]; zone != "" {
			zones[zone] = true
		}
	}
	if len(zones) == 0 {
		return "no node has the label " + corev1.LabelTopologyZone + ". Use --to-node instead"
	}
	return "no node is in that zone. Add a node there, or choose one of " + strings.Join(slices.Sorted(maps.Keys(zones)), ", ")
}

// IsKeptIn reports whether the pod's volumes keep the pod in a place. node is a node in that place that can mount the volumes.
func (p NextPod) IsKeptIn(to model.Place, node *corev1.Node, all []corev1.Node) bool {
	for i := range all {
		if !IsInPlace(&all[i], to) && p.canMountVolumes(&all[i]) {
			return false
		}
	}
	// A zonal volume does not keep the pod on the only node of a zone, because another node can join that zone.
	return to.Node == "" || p.PinnedTo(node)
}
