package budgets

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// CreateBudget creates a PodDisruptionBudget for the cluster's pods that allows one eviction at a time. The task owns the PDB.
func (c *Client) CreateBudget(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return c.CreateWith(ctx, cluster, t, kubeclient.CreateOptions())
}

// CreateWith is CreateBudget with options, such as a dry run.
func (c *Client) CreateWith(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, options metav1.CreateOptions) error {
	m, err := c.sets.SetOrManifest(ctx, cluster, t)
	if err != nil {
		return err
	}
	b := taskBudget(&m.Set, t)
	switch _, err := c.api.Policy.PodDisruptionBudgets(t.Namespace).Create(ctx, b, options); {
	case apierrors.IsForbidden(err):
		return fmt.Errorf("creating PodDisruptionBudget %s/%s: %w. If the controller lacks permission, run '%s', or create a PDB with maxUnavailable: 1 yourself", t.Namespace, b.Name, err, advice.Plugin("install"))
	case err != nil && !apierrors.IsAlreadyExists(err):
		return fmt.Errorf("creating PodDisruptionBudget %s/%s: %w", t.Namespace, b.Name, err)
	}
	return nil
}

func taskBudget(set *appsv1.StatefulSet, t *v1alpha1.EtcdMemberTask) *policyv1.PodDisruptionBudget {
	// Exclude the pods of Jobs, which may have the members' labels. A PDB with maxUnavailable that selects such a pod allows no eviction.
	selector := set.Spec.Selector.DeepCopy()
	selector.MatchExpressions = append(selector.MatchExpressions,
		metav1.LabelSelectorRequirement{Key: appsv1.StatefulSetPodNameLabel, Operator: metav1.LabelSelectorOpExists})
	return &policyv1.PodDisruptionBudget{
		ObjectMeta: kubeclient.TaskOwned(t, "budget"),
		Spec:       policyv1.PodDisruptionBudgetSpec{Selector: selector, MaxUnavailable: new(intstr.FromInt32(1))},
	}
}

// DeleteBudget deletes the task's PodDisruptionBudget, if there is one. It lists the PDBs first, so that a task without permission to
// change PDBs can still end.
func (c *Client) DeleteBudget(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	budgets := c.api.Policy.PodDisruptionBudgets(t.Namespace)
	list, err := budgets.List(ctx, metav1.ListOptions{})
	if err != nil {
		return fmt.Errorf("listing PodDisruptionBudgets in namespace %s: %w", t.Namespace, err)
	}
	for i := range list.Items {
		if b := &list.Items[i]; metav1.IsControlledBy(b, t) {
			err := budgets.Delete(ctx, b.Name, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &b.UID}})
			if err != nil && !apierrors.IsNotFound(err) {
				return fmt.Errorf("deleting PodDisruptionBudget %s/%s: %w", t.Namespace, b.Name, err)
			}
		}
	}
	return nil
}
