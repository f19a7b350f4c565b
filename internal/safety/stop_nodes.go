package safety

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// NextPod contains a member's replacement pod, and the objects that limit where the pod can be scheduled. Shortage checks the pod's
// resource requests separately.
type NextPod struct {
	Pod     *corev1.Pod
	Volumes []*corev1.PersistentVolume
	// Others lists the pods in the namespace that keep running.
	Others []corev1.Pod
}

// Nodes returns the names of the nodes that fit the pod. If no node fits, the second result says why, and what to do.
func (p NextPod) Nodes(all []corev1.Node) (fit []string, why string) {
	const named = 3
	var obstacles []string
	for i := range all {
		node := &all[i]
		if !p.canMountVolumes(node) {
			continue
		}
		if o := p.explainUnschedulable(node, all); o != "" {
			obstacles = append(obstacles, "node "+node.Name+" "+o)
		} else {
			fit = append(fit, node.Name)
		}
	}
	switch {
	case len(fit) > 0:
		return fit, ""
	case len(obstacles) == 0:
		return nil, "no node can mount the member's volumes. Add a node that has access to the volumes"
	case len(obstacles) > named:
		obstacles = append(obstacles[:named], fmt.Sprintf("%d more do not fit", len(obstacles)-named))
	}
	return nil, "of the nodes that can mount the member's volumes, " + strings.Join(obstacles, "; ") + ". Fix one of these nodes, or add a suitable node"
}

// DependsOnOthers reports whether other pods can keep the pod from being scheduled to a node.
func (p NextPod) DependsOnOthers() bool {
	return len(p.antiAffinity()) > 0 || slices.ContainsFunc(p.Pod.Spec.TopologySpreadConstraints, isMandatory)
}

// PinnedTo reports whether one of the pod's volumes is a local disk of the node.
func (p NextPod) PinnedTo(node *corev1.Node) bool {
	twin := node.DeepCopy()
	twin.Name += "-twin"
	maps.DeleteFunc(twin.Labels, func(key, value string) bool { return key == corev1.LabelHostname || value == node.Name })
	return p.canMountVolumes(node) && !p.canMountVolumes(twin)
}

func (p NextPod) canMountVolumes(node *corev1.Node) bool {
	return !slices.ContainsFunc(p.Volumes, func(v *corev1.PersistentVolume) bool {
		if v.Spec.NodeAffinity == nil || v.Spec.NodeAffinity.Required == nil {
			return false
		}
		reaches, _ := scheduling.MatchNodeSelectorTerms(node, v.Spec.NodeAffinity.Required) // The scheduler also treats an invalid term as no match.
		return !reaches
	})
}

// explainUnschedulable says why the pod cannot be scheduled to a node. The text follows the node's name, and is empty if the node fits.
func (p NextPod) explainUnschedulable(node *corev1.Node, all []corev1.Node) string {
	switch taint := p.findUntoleratedTaint(node); {
	case !p.isNodeSelected(node):
		return "does not match the pod template's node selector or affinity"
	case taint == corev1.TaintNodeUnschedulable:
		return "is cordoned (" + advice.Kubectl("uncordon", node.Name).String() + ")"
	case taint != "":
		return "has the taint " + taint
	}
	for _, term := range p.antiAffinity() {
		if domain, ok := node.Labels[term.TopologyKey]; ok && p.countPodsByDomain(all, term.TopologyKey, term.LabelSelector, term.MatchLabelKeys)[domain] > 0 {
			return "is excluded by the pod template's anti-affinity over " + term.TopologyKey
		}
	}
	for _, c := range p.Pod.Spec.TopologySpreadConstraints {
		if isMandatory(c) && !p.isWithinSkew(c, node, all) {
			return "is excluded by the pod template's spread over " + c.TopologyKey
		}
	}
	return ""
}

func (p NextPod) isNodeSelected(node *corev1.Node) bool {
	matches, _ := nodeaffinity.GetRequiredNodeAffinity(p.Pod).Match(node)
	return matches
}

// findUntoleratedTaint returns the key of a taint that keeps the pod off the node, or an empty string.
func (p NextPod) findUntoleratedTaint(node *corev1.Node) string {
	taints := node.Spec.Taints
	if node.Spec.Unschedulable { // A cordoned node gets its taint a moment later.
		taints = append(slices.Clone(taints), corev1.Taint{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule})
	}
	forbids := func(t *corev1.Taint) bool { return t.Effect != corev1.TaintEffectPreferNoSchedule }
	taint, _ := scheduling.FindMatchingUntoleratedTaint(logr.Discard(), taints, p.Pod.Spec.Tolerations, forbids, true)
	return taint.Key
}

// antiAffinity returns the required anti-affinity terms that concern the pod's own namespace.
func (p NextPod) antiAffinity() []corev1.PodAffinityTerm {
	a := p.Pod.Spec.Affinity
	if a == nil || a.PodAntiAffinity == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(a.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution), func(t corev1.PodAffinityTerm) bool {
		ownNamespace := slices.Contains(t.Namespaces, p.Pod.Namespace) || (len(t.Namespaces) == 0 && t.NamespaceSelector == nil)
		return !ownNamespace || len(t.MismatchLabelKeys) > 0
	})
}

func isMandatory(c corev1.TopologySpreadConstraint) bool {
	return c.WhenUnsatisfiable == corev1.DoNotSchedule
}

// isWithinSkew reports whether the constraint's maximum skew holds with the pod on the node.
func (p NextPod) isWithinSkew(c corev1.TopologySpreadConstraint, node *corev1.Node, all []corev1.Node) bool {
	byAffinity := ptr.Deref(c.NodeAffinityPolicy, corev1.NodeInclusionPolicyHonor) == corev1.NodeInclusionPolicyHonor
	byTaints := ptr.Deref(c.NodeTaintsPolicy, corev1.NodeInclusionPolicyIgnore) == corev1.NodeInclusionPolicyHonor
	eligible := slices.DeleteFunc(slices.Clone(all), func(n corev1.Node) bool {
		return (byAffinity && !p.isNodeSelected(&n)) || (byTaints && p.findUntoleratedTaint(&n) != "")
	})
	domain, labelled := node.Labels[c.TopologyKey]
	if !labelled {
		return false
	}
	counts, least := p.countPodsByDomain(eligible, c.TopologyKey, c.LabelSelector, c.MatchLabelKeys), 0
	if len(counts) >= int(ptr.Deref(c.MinDomains, 1)) {
		least = slices.Min(slices.Collect(maps.Values(counts)))
	}
	if p.isPodSelected(p.Pod, c.LabelSelector, nil) {
		counts[domain]++
	}
	return counts[domain]-least <= int(c.MaxSkew)
}

// countPodsByDomain returns the number of selected other pods in each domain of these nodes.
func (p NextPod) countPodsByDomain(nodes []corev1.Node, key string, selector *metav1.LabelSelector, sameLabels []string) map[string]int {
	onNode, counts := map[string]int{}, map[string]int{}
	for i := range p.Others {
		if o := &p.Others[i]; p.isPodSelected(o, selector, sameLabels) {
			onNode[o.Spec.NodeName]++
		}
	}
	for i := range nodes {
		if domain, ok := nodes[i].Labels[key]; ok {
			counts[domain] += onNode[nodes[i].Name]
		}
	}
	return counts
}

func (p NextPod) isPodSelected(o *corev1.Pod, selector *metav1.LabelSelector, sameLabels []string) bool {
	s, err := metav1.LabelSelectorAsSelector(selector)
	differs := func(key string) bool { own, has := p.Pod.Labels[key]; return has && o.Labels[key] != own }
	return err == nil && s.Matches(labels.Set(o.Labels)) && !slices.ContainsFunc(sameLabels, differs)
}

// NodeState returns the part of a node's state that affects the node's pods.
func NodeState(node *corev1.Node) model.Node {
	state := model.Node{OutOfService: slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == corev1.TaintNodeOutOfService })}
	for _, c := range node.Status.Conditions {
		if c.Type == corev1.NodeReady {
			state.Ready, state.Since = string(c.Status), c.LastTransitionTime.Time
		}
	}
	return state
}

// NodeLost reports whether a node is unreachable, and whether the node is certainly out of service. Pass nil for a node that was deleted.
func NodeLost(node *corev1.Node) (lost, fenced bool) {
	if node == nil {
		return true, true
	}
	state := NodeState(node)
	return state.OutOfService || state.Ready == string(corev1.ConditionUnknown), state.OutOfService
}
