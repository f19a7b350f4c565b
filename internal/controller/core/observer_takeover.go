package core

import (
	"context"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// When the agent is removed from a StatefulSet, the observer takes over publishing the members' status.

func isAgentLost(m client.Object) bool {
	return ReadyReason(m) == "Unknown/"+v1alpha1.ReadyReasonPublisherLost
}

// HasAgent reports whether a member has or had an agent.
func HasAgent(h *Heartbeats, m *v1alpha1.EtcdMember) bool {
	return PublishedBy(m) == v1alpha1.PublisherAgent || h.hasEverRenewed(client.ObjectKeyFromObject(m))
}

// AgentRemoved reports whether a member's agent has stopped publishing and is no longer in the pod template.
func AgentRemoved(ctx context.Context, cache client.Reader, key model.Key, m *v1alpha1.EtcdMember) bool {
	if key.Kind != model.KindStatefulSet || (!isAgentLost(m) && PublishedBy(m) != v1alpha1.PublisherObserver) {
		return false
	}
	set := &appsv1.StatefulSet{}
	if err := cache.Get(ctx, client.ObjectKey{Namespace: key.Namespace, Name: key.Name}, set); err != nil {
		return PublishedBy(m) == v1alpha1.PublisherObserver // Keep the current publisher while a task recreates the StatefulSet.
	}
	return !HasAgentIn(set)
}

// MayHaveAgent reports whether a member has an agent that will handle its action, or may get one.
func MayHaveAgent(ctx context.Context, cache client.Reader, h *Heartbeats, m *v1alpha1.EtcdMember) bool {
	key := KeyOf(m.Namespace, m.Spec.ClusterRef)
	if HasAgent(h, m) {
		return !AgentRemoved(ctx, cache, key, m)
	}
	set := &appsv1.StatefulSet{}
	if key.Kind != model.KindStatefulSet || (cache.Get(ctx, client.ObjectKey{Namespace: key.Namespace, Name: key.Name}, set) == nil && !HasAgentIn(set)) {
		return false
	}
	// The template, or a StatefulSet that does not exist yet, may contain an agent. That agent must receive a Hold that was requested before the
	// agent started. So treat the agent as absent only if etcd has been running without an agent.
	seen := m.Status.Observation
	return seen == nil || seen.EtcdStartedAt == nil || seen.AnsweredAt == nil || time.Since(seen.EtcdStartedAt.Time) <= h.LostAfter
}

// dropAgentStatus removes the fields that only an agent updates, such as the free space, after the observer has taken over. The used
// bootstrap permit must remain. The status of an action must remain too, or the action would be carried out again.
func (r *ObserverReconciler) dropAgentStatus(ctx context.Context, sample *reading) error {
	m := sample.object
	if PublishedBy(m) != v1alpha1.PublisherObserver {
		sample.read.agentDropped = false
		return nil
	}
	if sample.read.agentDropped || !Manages(m, v1alpha1.FieldManagerAgent, "status") {
		return nil
	}
	kept, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&v1alpha1.EtcdMemberStatus{BootstrapPermitUsed: m.Status.BootstrapPermitUsed, Action: m.Status.Action})
	if err != nil {
		return fmt.Errorf("encoding the status of EtcdMember %s/%s: %w", m.Namespace, m.Name, err)
	}
	if len(kept) == 0 {
		kept = nil
	}
	if err := ApplyStatus(ctx, r.client, m, v1alpha1.FieldManagerAgent, kept, true); err == nil {
		sample.read.agentDropped = true
		r.updateSample(client.ObjectKeyFromObject(m), func(s *memberSample) { s.read.agentDropped = true })
	} else if !apierrors.IsConflict(err) {
		return client.IgnoreNotFound(err)
	}
	return nil
}
