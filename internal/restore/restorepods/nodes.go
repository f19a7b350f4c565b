package restorepods

import (
	"cmp"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A new volume is usually provisioned on the node or in the zone of the first pod that mounts the volume. That pod is a worker, so the workers
// decide where the members can later run. This file applies the members' scheduling rules to the workers, and finds old volumes that are tied to a
// lost node.

// selectMakers returns a selector for the task's Makers. In scheduling rules, these workers take the place of the members.
func (r *objects) selectMakers() *metav1.LabelSelector {
	return &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
		{Key: v1alpha1.LabelRestoreOf, Operator: metav1.LabelSelectorOpIn, Values: []string{string(r.t.UID)}},
		{Key: v1alpha1.LabelRestoreRole, Operator: metav1.LabelSelectorOpIn, Values: []string{roleSource, roleTarget}},
	}}
}

// affinity returns the members' node affinity and pod anti-affinity for a worker. For the pod affinity, see requirePodAffinity.
func (r *objects) affinity(role string) *corev1.Affinity {
	from := r.set.Set.Spec.Template.Spec.Affinity.DeepCopy()
	if from == nil {
		return nil
	}
	from.PodAffinity = nil
	if apart := from.PodAntiAffinity; apart != nil && role == roleSurvey { // A worker that only reads must be able to run beside a Maker.
		avoidsMembers := func(term corev1.PodAffinityTerm) bool { return worker.SelectsMembers(&r.set.Set, term.LabelSelector) }
		apart.RequiredDuringSchedulingIgnoredDuringExecution = slices.DeleteFunc(apart.RequiredDuringSchedulingIgnoredDuringExecution, avoidsMembers)
	}
	for _, term := range worker.Terms(from.PodAntiAffinity) {
		// Workers must avoid each other instead of the members. Otherwise, no worker could run on a node that still has a member's pod.
		if worker.SelectsMembers(&r.set.Set, term.LabelSelector) {
			// The label keys are erased with the old selector, because they refine that selector by labels of the members' pods.
			term.LabelSelector, term.MatchLabelKeys, term.MismatchLabelKeys = r.selectMakers(), nil, nil
		}
	}
	return from
}

// spreadConstraints returns constraints that spread the new volumes as the members must be spread. A member whose volume is in the wrong zone could
// never start.
func (r *objects) spreadConstraints() []corev1.TopologySpreadConstraint {
	all := slices.Clone(r.set.Set.Spec.Template.Spec.TopologySpreadConstraints)
	for i := range all {
		if worker.SelectsMembers(&r.set.Set, all[i].LabelSelector) {
			all[i].LabelSelector, all[i].MatchLabelKeys = r.selectMakers(), nil
		}
	}
	return all
}

// These are the weights of the scheduling preferences for a new volume. A separate node matters more than the former node.
const (
	separateNodeWeight = 100
	formerNodeWeight   = 25
)

// preferSeparateNodes asks the scheduler to run a pod beside its member's current pod, and apart from the pods of the other new volumes. The first
// pod that mounts a new volume decides where the volume is created. The scheduler spreads the pods of a StatefulSet by default, but not these pods.
//
// These are only preferences, because a restore must also work after a node was lost. They name pods instead of nodes, because some autoscalers
// and policies reject node names in an affinity.
func (r *objects) preferSeparateNodes(pod *corev1.Pod, member string) {
	byNode := func(weight int32, pods *metav1.LabelSelector) corev1.WeightedPodAffinityTerm {
		return corev1.WeightedPodAffinityTerm{Weight: weight, PodAffinityTerm: corev1.PodAffinityTerm{LabelSelector: pods, TopologyKey: corev1.LabelHostname}}
	}
	affinity := cmp.Or(pod.Spec.Affinity, &corev1.Affinity{})
	pod.Spec.Affinity = affinity
	memberPod := &metav1.LabelSelector{MatchLabels: map[string]string{appsv1.StatefulSetPodNameLabel: r.podName(member)}}
	affinity.PodAffinity = cmp.Or(affinity.PodAffinity, &corev1.PodAffinity{})
	affinity.PodAffinity.PreferredDuringSchedulingIgnoredDuringExecution = []corev1.WeightedPodAffinityTerm{byNode(formerNodeWeight, memberPod)}
	if r.mustRunBesideOtherPods() {
		return // A member might not be able to run on a separate node.
	}
	apart := cmp.Or(affinity.PodAntiAffinity, &corev1.PodAntiAffinity{})
	affinity.PodAntiAffinity = apart
	apart.PreferredDuringSchedulingIgnoredDuringExecution = append(apart.PreferredDuringSchedulingIgnoredDuringExecution,
		byNode(separateNodeWeight, r.selectMakers()))
}

// requirePodAffinity gives the members' required pod affinity to a worker of the trial, because that worker decides where a new volume is created.
// If no node fits, the restore is refused before the stop. Later workers follow their volumes, and must not wait for other pods while the members
// are down.
func (r *objects) requirePodAffinity(pod *corev1.Pod) {
	if !r.mustRunBesideOtherPods() {
		return
	}
	terms := slices.Clone(r.set.Set.Spec.Template.Spec.Affinity.PodAffinity.RequiredDuringSchedulingIgnoredDuringExecution)
	for i := range terms {
		if term := &terms[i]; worker.SelectsMembers(&r.set.Set, term.LabelSelector) {
			term.LabelSelector, term.MatchLabelKeys, term.MismatchLabelKeys = r.selectMakers(), nil, nil
		}
	}
	pod.Spec.Affinity.PodAffinity = &corev1.PodAffinity{RequiredDuringSchedulingIgnoredDuringExecution: terms}
}

// mustRunBesideOtherPods reports whether the members have a required pod affinity.
func (r *objects) mustRunBesideOtherPods() bool {
	affinity := r.set.Set.Spec.Template.Spec.Affinity
	return affinity != nil && affinity.PodAffinity != nil && len(affinity.PodAffinity.RequiredDuringSchedulingIgnoredDuringExecution) > 0
}

// dataNode returns the node on which a member's data was surveyed, or is being surveyed. It returns an empty string if that node is unknown.
func (r *objects) dataNode(member string) string {
	surveyed := ptr.Deref(r.t.Status.Restore, v1alpha1.TaskRestore{}).Data
	if d := restore.DataOf(surveyed, member); d != nil {
		return d.Node
	}
	if m := r.member(member); len(surveyed) == 0 && !m.Pod.Lost {
		return cmp.Or(m.Reader.Node, m.Pod.Node)
	}
	return ""
}

// diskNode returns the only node that can use a member's volume. It returns an empty string if the volume is not known to be local.
func (r *objects) diskNode(member string) string {
	if i := slices.IndexFunc(r.cluster.Members, func(m model.Member) bool { return m.Name == member }); i >= 0 {
		return r.cluster.Members[i].Claim.Value.Node
	}
	return ""
}

// findLostDiskNode returns the node of a member's local volume if that node is unreachable, and reports whether the node is certainly out of
// service.
func (r *objects) findLostDiskNode(member string) (node string, fenced bool) {
	node = r.diskNode(member)
	// A volume names its node by a label, which may differ from the node's name. A node that was not found therefore proves nothing.
	if lost, fenced := r.isNodeLost(node); lost && r.nodes[node] != nil {
		return node, fenced
	}
	return "", false
}

// explainUnreadable says why no worker can currently mount a member's volumes, so that the task does not wait for a worker.
func (r *objects) explainUnreadable(m *restore.Member) string {
	if node, _ := r.findLostDiskNode(m.Name); node != "" {
		return fmt.Sprintf("the volume is on node %s, which is unreachable", node)
	}
	return ""
}
