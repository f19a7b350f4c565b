// Package budgets reads the PodDisruptionBudgets of a cluster, and supplies one while a task runs.
package budgets

import (
	"context"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Client reads and supplies PodDisruptionBudgets.
type Client struct {
	api  *kubeclient.Clients
	sets *statefulset.Client
}

// New returns a Client.
func New(api *kubeclient.Clients) *Client {
	return &Client{api: api, sets: statefulset.New(api)}
}

// Read returns the PodDisruptionBudgets that select the StatefulSet's current or future pods. The result is unknown without permission to
// list PDBs, or if the pods are unknown.
func (c *Client) Read(ctx context.Context, cluster *model.Cluster, set *appsv1.StatefulSet, pods model.Fact[[]corev1.Pod]) (model.Fact[[]model.Budget], error) {
	unknown, namespace := model.Fact[[]model.Budget]{}, cluster.Key.Namespace
	list, err := c.api.Policy.PodDisruptionBudgets(namespace).List(ctx, metav1.ListOptions{})
	if apierrors.IsForbidden(err) {
		return unknown, nil
	}
	if err != nil {
		return unknown, fmt.Errorf("listing PodDisruptionBudgets in namespace %s: %w", namespace, err)
	}
	selector, err := metav1.LabelSelectorAsSelector(set.Spec.Selector)
	if err != nil {
		return unknown, fmt.Errorf("parsing the selector of StatefulSet %s/%s: %w", namespace, set.Name, err)
	}
	if !pods.Known() {
		return unknown, nil
	}
	// Pods can have more labels than the template, because the StatefulSet controller and other clients add labels.
	selected := []labels.Set{labels.Merge(set.Spec.Template.Labels, labels.Set{appsv1.StatefulSetPodNameLabel: set.Name + "-0"})}
	others := []*corev1.Pod{}
	for i := range pods.Value {
		if p := &pods.Value[i]; isPodOfSet(p, set, selector) {
			selected = append(selected, p.Labels)
		} else {
			others = append(others, p)
		}
	}
	replicas := int(ptr.Deref(set.Spec.Replicas, 1))
	var budgets []model.Budget
	for i := range list.Items {
		b := &list.Items[i]
		selector, err := metav1.LabelSelectorAsSelector(b.Spec.Selector)
		if err != nil {
			return unknown, fmt.Errorf("parsing the selector of PodDisruptionBudget %s/%s: %w", namespace, b.Name, err)
		}
		if !slices.ContainsFunc(selected, func(l labels.Set) bool { return selector.Matches(l) }) {
			continue
		}
		running, ended := "", 0
		for _, p := range others {
			switch {
			case !selector.Matches(labels.Set(p.Labels)):
			case kubeclient.PodFinished(p):
				ended++
			case p.Spec.RestartPolicy != corev1.RestartPolicyAlways: // A pod that always restarts never finishes.
				running = p.Name
			}
		}
		m, err := evaluateBudget(b, cluster.Wanted.Or(replicas), ended)
		if err != nil {
			return unknown, err
		}
		m.Other = running
		budgets = append(budgets, m)
	}
	return model.Known(budgets, model.SourceWorkload, time.Now()), nil
}

// isPodOfSet reports whether a pod belongs to the StatefulSet. Other pods may have the same labels, such as the pods of etcd-druid's compaction
// Jobs.
func isPodOfSet(p *corev1.Pod, set *appsv1.StatefulSet, selector labels.Selector) bool {
	if owner := metav1.GetControllerOf(p); owner != nil {
		return owner.Kind == "StatefulSet" && owner.Name == set.Name
	}
	return selector.Matches(labels.Set(p.Labels))
}

// evaluateBudget evaluates a PodDisruptionBudget for a number of pods. Like the disruption controller (kubernetes/pkg/controller/disruption), it
// rounds percentages up. That controller also counts finished pods, which cannot be evicted.
func evaluateBudget(b *policyv1.PodDisruptionBudget, wanted, finished int) (model.Budget, error) {
	m := model.Budget{Name: b.Name}
	if owner := metav1.GetControllerOf(b); owner != nil && owner.Kind == v1alpha1.EtcdMemberTaskKind.Kind {
		m.Task = string(owner.UID)
	}
	if b.Status.ObservedGeneration >= b.Generation {
		m.Allowed = int(b.Status.DisruptionsAllowed)
	}
	// If the PDB also selects other pods, all the evictions that the PDB allows may still hit this cluster.
	pods := max(wanted, int(b.Status.ExpectedPods)-finished)
	var err error
	switch {
	case b.Spec.MaxUnavailable != nil:
		m.Spare, err = intstr.GetScaledValueFromIntOrPercent(b.Spec.MaxUnavailable, pods, true)
	case b.Spec.MinAvailable != nil:
		var least int
		least, err = intstr.GetScaledValueFromIntOrPercent(b.Spec.MinAvailable, pods, true)
		m.Spare = pods - least
	default:
		m.Spare = pods
	}
	if err != nil {
		return m, fmt.Errorf("parsing PodDisruptionBudget %s/%s: %w", b.Namespace, b.Name, err)
	}
	m.Spare = min(max(m.Spare, 0), pods)
	return m, nil
}
