package controller

import (
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestConditionsOfMissingSet: a roll of volumes creates the StatefulSet again, which must not change the conditions.
func TestConditionsOfMissingSet(t *testing.T) {
	m := v1alpha1.EtcdMember{Namespace: "n", Name: "main-0"}
	m.Spec.ClusterRef = v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindStatefulSet, Name: "main"}
	key, writes := core.KeyOf(m.Namespace, m.Spec.ClusterRef), &countsStatus{}
	r := &ConditionsReconciler{cache: withMembers{members: []v1alpha1.EtcdMember{m}}, client: writes}
	result, err := r.Reconcile(t.Context(), key)
	if err != nil || writes.writer.n != 0 || result.RequeueAfter <= 0 {
		t.Errorf("just gone: %d writes, %+v, %v", writes.writer.n, result, err)
	}
	r.missing.Store(key, time.Now().Add(-recreationGracePeriod))
	if _, err := r.Reconcile(t.Context(), key); err != nil || writes.writer.n != 1 {
		t.Errorf("gone for long: %d writes, %v", writes.writer.n, err)
	}
	r.cache = withMembers{oneSet{set: keptStatefulSet(1)}, []v1alpha1.EtcdMember{m}}
	if _, err := r.Reconcile(t.Context(), key); err != nil {
		t.Error(err)
	}
	if _, still := r.missing.Load(key); still {
		t.Error("it is there again, and counts as missing")
	}
}

// TestConditionsLookAgain: a heartbeat that returns causes no event, so a cluster with a lost heartbeat is evaluated again.
func TestConditionsLookAgain(t *testing.T) {
	m := v1alpha1.EtcdMember{Namespace: "n", Name: "main-0"}
	m.Spec.ClusterRef = v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindStatefulSet, Name: "main"}
	m.Status.PublishedBy = &v1alpha1.Publisher{Type: v1alpha1.PublisherAgent}
	r := &ConditionsReconciler{Heartbeats: &core.Heartbeats{LostAfter: time.Minute}, livenessOf: always(core.Lost)}
	_, again, decided, err := r.clusterWithHeartbeats(time.Now(), core.KeyOf(m.Namespace, m.Spec.ClusterRef), nil, []v1alpha1.EtcdMember{m})
	if err != nil || !decided || again < time.Minute {
		t.Errorf("decided %v, again in %s, %v", decided, again, err)
	}
}
