package worker

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// RequirePlace adds the place to the required node affinity of a pod, which must have an affinity.
func RequirePlace(pod *corev1.Pod, p model.Place) {
	if p == (model.Place{}) {
		return
	}
	nodes := cmp.Or(pod.Spec.Affinity.NodeAffinity, &corev1.NodeAffinity{})
	own := ptr.Deref(nodes.RequiredDuringSchedulingIgnoredDuringExecution, corev1.NodeSelector{})
	nodes.RequiredDuringSchedulingIgnoredDuringExecution = &corev1.NodeSelector{NodeSelectorTerms: restrict(own.NodeSelectorTerms, p)}
	pod.Spec.Affinity.NodeAffinity = nodes
}

// restrict restricts a pod's node selector terms to the place.
func restrict(terms []corev1.NodeSelectorTerm, p model.Place) []corev1.NodeSelectorTerm {
	if p == (model.Place{}) {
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
		RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: restrict(nil, model.Place{Node: node})},
	}}
	pod.Spec.Tolerations = append(slices.Clone(pod.Spec.Tolerations), corev1.Toleration{Key: corev1.TaintNodeUnschedulable, Operator: corev1.TolerationOpExists})
}

// RunOnFormerNode is like RunOn, for a pod that only reads old volumes. The members' pod template may no longer select or tolerate the node.
func (c *Client) RunOnFormerNode(ctx context.Context, pod *corev1.Pod, name string) {
	RunOn(pod, name)
	node, err := c.api.Core.Nodes().Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return // The scheduler reports a node that does not fit.
	}
	maps.DeleteFunc(pod.Spec.NodeSelector, func(key, value string) bool { return node.Labels[key] != value })
	for _, taint := range node.Spec.Taints {
		isUnhealthy := strings.HasPrefix(taint.Key, "node.kubernetes.io/")
		if !isUnhealthy && !scheduling.TolerationsTolerateTaint(logr.Discard(), pod.Spec.Tolerations, &taint, true) {
			pod.Spec.Tolerations = append(pod.Spec.Tolerations, corev1.Toleration{Key: taint.Key, Value: taint.Value, Effect: taint.Effect})
		}
	}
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
