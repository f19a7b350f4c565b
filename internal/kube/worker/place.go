package worker

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
)

// Place is the zone or the node in which to create and mount a volume. The zero value means any node.
type Place struct{ Zone, Node string }

func (p Place) String() string {
	switch {
	case p.Zone != "":
		return "zone " + p.Zone
	case p.Node != "":
		return "node " + p.Node
	default:
		return "any node"
	}
}

// restrict restricts a pod's node selector terms to the place.
func (p Place) restrict(terms []corev1.NodeSelectorTerm) []corev1.NodeSelectorTerm {
	if p == (Place{}) {
		return terms
	}
	if len(terms) == 0 {
		terms = []corev1.NodeSelectorTerm{{}}
	}
	for i := range terms { // Terms are ORed, so restrict each one.
		if p.Zone != "" {
			terms[i].MatchExpressions = append(terms[i].MatchExpressions, corev1.NodeSelectorRequirement{
				Key: corev1.LabelTopologyZone, Operator: corev1.NodeSelectorOpIn, Values: []string{p.Zone}})
		} else {
			terms[i].MatchFields = append(terms[i].MatchFields, corev1.NodeSelectorRequirement{
				Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpIn, Values: []string{p.Node}})
		}
	}
	return terms
}

// RunOn pins a pod to a node, even if the node is cordoned. It does nothing if node is empty.
func RunOn(pod *corev1.Pod, node string) {
	if node == "" {
		return
	}
	pod.Spec.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{
		RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: Place{Node: node}.restrict(nil)},
	}}
	pod.Spec.Tolerations = append(slices.Clone(pod.Spec.Tolerations), corev1.Toleration{Key: corev1.TaintNodeUnschedulable, Operator: corev1.TolerationOpExists})
}

// placementChoices returns the forms of a worker to try, in order. GKE Autopilot denies the hostname label in node affinities, so the last form
// selects the node by its name. Autopilot also treats safe-to-evict as a request for an extended run time, which Spot pods cannot have, and
// which moves a pod to other nodes. So only the first form has that annotation.
func (c *Client) placementChoices(ctx context.Context, pod *corev1.Pod) []*corev1.Pod {
	preferred, byName := pod.DeepCopy(), pod.DeepCopy()
	c.preferHostname(ctx, preferred)
	byLabel := preferred.DeepCopy()
	delete(byLabel.Annotations, annotationSafeToEvict)
	delete(byName.Annotations, annotationSafeToEvict)
	return []*corev1.Pod{preferred, byLabel, byName}
}

// preferHostname makes a worker select its node by the hostname label, if that label equals the node's name. Karpenter rejects matchFields.
func (c *Client) preferHostname(ctx context.Context, pod *corev1.Pod) {
	affinity := ptr.Deref(ptr.Deref(pod.Spec.Affinity, corev1.Affinity{}).NodeAffinity, corev1.NodeAffinity{})
	terms := ptr.Deref(affinity.RequiredDuringSchedulingIgnoredDuringExecution, corev1.NodeSelector{}).NodeSelectorTerms
	for i := range terms {
		term := &terms[i]
		if len(term.MatchFields) != 1 || len(term.MatchFields[0].Values) != 1 {
			continue
		}
		by := term.MatchFields[0]
		if node, err := c.api.Core.Nodes().Get(ctx, by.Values[0], metav1.GetOptions{}); err == nil && node.Labels[corev1.LabelHostname] == node.Name {
			by.Key = corev1.LabelHostname
			term.MatchExpressions, term.MatchFields = append(term.MatchExpressions, by), nil
		}
	}
}
