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

// NextPod is a member's next pod, and what limits its choice of a node. Its requests are checked separately, by Shortage.
type NextPod struct {
	Pod     *corev1.Pod
	Volumes []*corev1.PersistentVolume
	// Others are the pods of its namespace that go on running.
	Others []corev1.Pod
}

// Nodes returns the names of the nodes that fit. If none does, it says why, and what to do.
func (p NextPod) Nodes(all []corev1.Node) (fit []string, why string) {
	const named = 3
	var obstacles []string
	for i := range all {
		node := &all[i]
		if !p.reachesVolumes(node) {
			continue
		}
		if o := p.obstacle(node, all); o != "" {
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

// DependsOnOthers reports whether other pods can keep it from a node.
func (p NextPod) DependsOnOthers() bool {
	return len(p.antiAffinity()) > 0 || slices.ContainsFunc(p.Pod.Spec.TopologySpreadConstraints, mandatory)
}

// PinnedTo reports whether one of its volumes is a disk of that node.
func (p NextPod) PinnedTo(node *corev1.Node) bool {
	twin := node.DeepCopy()
	twin.Name += "-twin"
	maps.DeleteFunc(twin.Labels, func(key, value string) bool { return key == corev1.LabelHostname || value == node.Name })
	return p.reachesVolumes(node) && !p.reachesVolumes(twin)
}

func (p NextPod) reachesVolumes(node *corev1.Node) bool {
	return !slices.ContainsFunc(p.Volumes, func(v *corev1.PersistentVolume) bool {
		if v.Spec.NodeAffinity == nil || v.Spec.NodeAffinity.Required == nil {
			return false
		}
		reaches, _ := scheduling.MatchNodeSelectorTerms(node, v.Spec.NodeAffinity.Required) // the scheduler takes an invalid term as no match, too
		return !reaches
	})
}

// obstacle says why the pod is not scheduled to a node, to be read after the node's name. Empty: it can be.
func (p NextPod) obstacle(node *corev1.Node, all []corev1.Node) string {
	switch taint := p.untolerated(node); {
	case !p.selects(node):
		return "does not match the pod template's node selector or affinity"
	case taint == corev1.TaintNodeUnschedulable:
		return "is cordoned (" + advice.Kubectl("uncordon", node.Name).String() + ")"
	case taint != "":
		return "has the taint " + taint
	}
	for _, term := range p.antiAffinity() {
		if domain, ok := node.Labels[term.TopologyKey]; ok && p.count(all, term.TopologyKey, term.LabelSelector, term.MatchLabelKeys)[domain] > 0 {
			return "is excluded by the pod template's anti-affinity over " + term.TopologyKey
		}
	}
	for _, c := range p.Pod.Spec.TopologySpreadConstraints {
		if mandatory(c) && !p.spreads(c, node, all) {
			return "is excluded by the pod template's spread over " + c.TopologyKey
		}
	}
	return ""
}

func (p NextPod) selects(node *corev1.Node) bool {
	matches, _ := nodeaffinity.GetRequiredNodeAffinity(p.Pod).Match(node)
	return matches
}

// untolerated is the key of a taint that keeps the pod off the node. Empty: there is none.
func (p NextPod) untolerated(node *corev1.Node) string {
	taints := node.Spec.Taints
	if node.Spec.Unschedulable { // its taint follows a moment later
		taints = append(slices.Clone(taints), corev1.Taint{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule})
	}
	forbids := func(t *corev1.Taint) bool { return t.Effect != corev1.TaintEffectPreferNoSchedule }
	taint, _ := scheduling.FindMatchingUntoleratedTaint(logr.Discard(), taints, p.Pod.Spec.Tolerations, forbids, true)
	return taint.Key
}

// antiAffinity are the required terms that concern the pod's own namespace.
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

func mandatory(c corev1.TopologySpreadConstraint) bool {
	return c.WhenUnsatisfiable == corev1.DoNotSchedule
}

// spreads reports whether the pod on that node keeps within the constraint's skew.
func (p NextPod) spreads(c corev1.TopologySpreadConstraint, node *corev1.Node, all []corev1.Node) bool {
	byAffinity := ptr.Deref(c.NodeAffinityPolicy, corev1.NodeInclusionPolicyHonor) == corev1.NodeInclusionPolicyHonor
	byTaints := ptr.Deref(c.NodeTaintsPolicy, corev1.NodeInclusionPolicyIgnore) == corev1.NodeInclusionPolicyHonor
	eligible := slices.DeleteFunc(slices.Clone(all), func(n corev1.Node) bool {
		return (byAffinity && !p.selects(&n)) || (byTaints && p.untolerated(&n) != "")
	})
	domain, labelled := node.Labels[c.TopologyKey]
	if !labelled {
		return false
	}
	counts, least := p.count(eligible, c.TopologyKey, c.LabelSelector, c.MatchLabelKeys), 0
	if len(counts) >= int(ptr.Deref(c.MinDomains, 1)) {
		least = slices.Min(slices.Collect(maps.Values(counts)))
	}
	if p.matches(p.Pod, c.LabelSelector, nil) {
		counts[domain]++
	}
	return counts[domain]-least <= int(c.MaxSkew)
}

// count returns the number of selected other pods in each domain of these nodes.
func (p NextPod) count(nodes []corev1.Node, key string, selector *metav1.LabelSelector, sameLabels []string) map[string]int {
	onNode, counts := map[string]int{}, map[string]int{}
	for i := range p.Others {
		if o := &p.Others[i]; p.matches(o, selector, sameLabels) {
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

func (p NextPod) matches(o *corev1.Pod, selector *metav1.LabelSelector, sameLabels []string) bool {
	s, err := metav1.LabelSelectorAsSelector(selector)
	differs := func(key string) bool { own, has := p.Pod.Labels[key]; return has && o.Labels[key] != own }
	return err == nil && s.Matches(labels.Set(o.Labels)) && !slices.ContainsFunc(sameLabels, differs)
}

// NodeState is the state of a node, as far as it concerns its pods.
func NodeState(node *corev1.Node) model.Node {
	state := model.Node{OutOfService: slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == corev1.TaintNodeOutOfService })}
	for _, c := range node.Status.Conditions {
		if c.Type == corev1.NodeReady {
			state.Ready, state.Since = string(c.Status), c.LastTransitionTime.Time
		}
	}
	return state
}

// NodeLost says whether a node can't be reached, and whether it is out of service for certain. Nil is a node that was removed.
func NodeLost(node *corev1.Node) (lost, fenced bool) {
	if node == nil {
		return true, true
	}
	state := NodeState(node)
	return state.OutOfService || state.Ready == string(corev1.ConditionUnknown), state.OutOfService
}
