package mover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// placeLikeMember schedules a helper pod where the member's replacement pod may run, because the new volumes may be bound to that node or
// zone. The member's current pod is ignored, because that pod will be deleted. to is the place that the task names, if any.
func placeLikeMember(pod *corev1.Pod, set *appsv1.StatefulSet, member string, to model.Place) {
	others := func(selector *metav1.LabelSelector) *metav1.LabelSelector {
		if selector = selector.DeepCopy(); selector != nil {
			selector.MatchExpressions = append(selector.MatchExpressions, metav1.LabelSelectorRequirement{
				Key: appsv1.StatefulSetPodNameLabel, Operator: metav1.LabelSelectorOpNotIn, Values: []string{member},
			})
		}
		return selector
	}
	from := set.Spec.Template.Spec.DeepCopy()
	pod.Spec.Affinity = cmp.Or(from.Affinity, &corev1.Affinity{})
	worker.RequirePlace(pod, to)
	apart := cmp.Or(pod.Spec.Affinity.PodAntiAffinity, &corev1.PodAntiAffinity{})
	pod.Spec.Affinity.PodAntiAffinity = apart
	preferred := &apart.PreferredDuringSchedulingIgnoredDuringExecution
	// Add preferences, because by default the scheduler spreads only the StatefulSet's own pods.
	keys := []string{corev1.LabelHostname, corev1.LabelTopologyZone}
	for _, spread := range from.TopologySpreadConstraints {
		keys = append(keys, spread.TopologyKey)
		if spread.WhenUnsatisfiable == corev1.DoNotSchedule {
			spreadLikeMember(pod, set, member, spread)
		}
	}
	for _, key := range keys {
		term := corev1.PodAffinityTerm{TopologyKey: key, LabelSelector: set.Spec.Selector}
		*preferred = append(*preferred, corev1.WeightedPodAffinityTerm{Weight: 100, PodAffinityTerm: term})
	}
	for _, term := range worker.Terms(apart) {
		term.LabelSelector = others(term.LabelSelector)
	}
}

// spreadLikeMember adds a topology spread constraint that counts the helper pod instead of the member. The constraint selects pods by name,
// because a helper pod with the members' labels would receive client traffic.
func spreadLikeMember(pod *corev1.Pod, set *appsv1.StatefulSet, member string, spread corev1.TopologySpreadConstraint) {
	if worker.SelectsMembers(set, spread.LabelSelector) {
		metav1.SetMetaDataLabel(&pod.ObjectMeta, appsv1.StatefulSetPodNameLabel, pod.Name)
		names := append(slices.DeleteFunc(podNamesOf(set), func(name string) bool { return name == member }), pod.Name)
		spread.MatchLabelKeys, spread.LabelSelector = nil, &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
			{Key: appsv1.StatefulSetPodNameLabel, Operator: metav1.LabelSelectorOpIn, Values: names},
		}}
	}
	pod.Spec.TopologySpreadConstraints = append(pod.Spec.TopologySpreadConstraints, spread)
}

func podNamesOf(set *appsv1.StatefulSet) []string {
	first := int(ptr.Deref(set.Spec.Ordinals, appsv1.StatefulSetOrdinals{}).Start)
	return slices.Collect(model.PodNames(set.Name, first, int(ptr.Deref(set.Spec.Replicas, 1))))
}

// errAwaitsNode means that the scout of nodeFor has no node yet. The scout stays, so that an autoscaler adds a node.
var errAwaitsNode = errors.New("the pod that finds a node for the new volumes is not scheduled")

// nodeFor returns the node for which the volume of a temporary PVC is provisioned. If the StorageClass binds immediately, the node is the
// one that the scheduler chooses for scout, a pod without volumes. An empty result means that the first pod to mount the PVC determines the
// node.
func (c *Client) nodeFor(ctx context.Context, w worker.Builder, stand *corev1.PersistentVolumeClaim, scout *corev1.Pod) (string, error) {
	if there, err := c.api.FindClaim(ctx, stand.Namespace, stand.Name); err != nil || there != nil {
		return ptr.Deref(there, *stand).Annotations[volumes.AnnotationSelectedNode], err
	}
	class, err := c.volumes.ImmediateClassOf(ctx, stand)
	if err != nil {
		return "", fmt.Errorf("checking PVC %s/%s with a dry run: %w", stand.Namespace, stand.Name, err)
	}
	if class == nil {
		return "", nil
	}
	restrictToTopologies(scout.Spec.Affinity, class.AllowedTopologies)
	if err := c.workers.Create(ctx, w, scout); err != nil {
		return "", err
	}
	scheduled, err := kubeclient.Settle(ctx, func() (bool, error) {
		now, err := c.api.FindPod(ctx, scout.Namespace, scout.Name)
		scout = cmp.Or(now, scout)
		return scout.Spec.NodeName != "", err
	})
	if err == nil && !scheduled {
		return "", errAwaitsNode
	}
	return scout.Spec.NodeName, errors.Join(err, c.api.Core.Pods(scout.Namespace).Delete(ctx, scout.Name, metav1.DeleteOptions{GracePeriodSeconds: new(int64)}))
}

// restrictToTopologies restricts an affinity to the nodes that a StorageClass allows.
func restrictToTopologies(a *corev1.Affinity, allowed []corev1.TopologySelectorTerm) {
	if len(allowed) == 0 {
		return
	}
	a.NodeAffinity = cmp.Or(a.NodeAffinity, &corev1.NodeAffinity{})
	own := cmp.Or(a.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution, &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{}}})
	both := &corev1.NodeSelector{}
	for _, term := range own.NodeSelectorTerms {
		for _, topology := range allowed {
			with := *term.DeepCopy()
			for _, r := range topology.MatchLabelExpressions {
				with.MatchExpressions = append(with.MatchExpressions, corev1.NodeSelectorRequirement{Key: r.Key, Operator: corev1.NodeSelectorOpIn, Values: r.Values})
			}
			both.NodeSelectorTerms = append(both.NodeSelectorTerms, with)
		}
	}
	a.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution = both
}
