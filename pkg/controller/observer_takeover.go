package controller

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// When the agent is removed from a StatefulSet, the observer publishes for its members again.

func agentLost(m client.Object) bool {
	return readyReason(m) == "Unknown/"+v1alpha1.ReadyReasonPublisherLost
}

// agentRemoved reports whether a member's former agent no longer publishes, and its pod template has none.
func (r *ObserverReconciler) agentRemoved(ctx context.Context, key model.Key, m *v1alpha1.EtcdMember) bool {
	if key.Kind != model.KindStatefulSet || !agentLost(m) && publishedBy(m) != v1alpha1.PublisherObserver {
		return false
	}
	set := &appsv1.StatefulSet{}
	if err := r.cache.Get(ctx, client.ObjectKey{Namespace: key.Namespace, Name: key.Name}, set); err != nil {
		return publishedBy(m) == v1alpha1.PublisherObserver // it stays as it is while a task recreates the StatefulSet
	}
	return !hasAgentIn(set)
}

// dropAgentStatus removes what only an agent would update, such as the volume, once the observer has taken over. A used permit must stay.
func (r *ObserverReconciler) dropAgentStatus(ctx context.Context, m *v1alpha1.EtcdMember) error {
	left := m.Status.Volume != nil || len(m.Status.Transitions) > 0
	if !left || publishedBy(m) != v1alpha1.PublisherObserver || !manages(m, v1alpha1.FieldManagerAgent, "status") {
		return nil
	}
	var kept map[string]any
	if permit := m.Status.BootstrapPermitUsed; permit != "" {
		kept = map[string]any{"bootstrapPermitUsed": string(permit)}
	}
	if err := applyStatus(ctx, r.client, m, v1alpha1.FieldManagerAgent, kept, true); !apierrors.IsConflict(err) {
		return client.IgnoreNotFound(err)
	}
	return nil
}
