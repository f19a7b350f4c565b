package core

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// conditionsRemover removes the conditions ClusterReady and ClusterAllMembersReady that the full controller has left on an EtcdMember. Nothing
// updates them any more, so they would stay True after the cluster has lost quorum.
type conditionsRemover struct {
	cache  client.Reader
	client client.Client
}

// SetupWithManager registers the reconciler.
func (r *conditionsRemover) SetupWithManager(mgr manager.Manager) error {
	r.cache, r.client = mgr.GetCache(), mgr.GetClient()
	hasConditions := predicate.NewPredicateFuncs(func(o client.Object) bool {
		return Manages(o.(*v1alpha1.EtcdMember), v1alpha1.FieldManagerConditions, "status")
	})
	err := builder.ControllerManagedBy(mgr).Named("etcdmember-stale-conditions").For(&v1alpha1.EtcdMember{}, builder.WithPredicates(hasConditions)).Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the removal of stale conditions: %w", err)
	}
	return nil
}

// Reconcile removes the conditions from one EtcdMember.
func (r *conditionsRemover) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	m := &v1alpha1.EtcdMember{}
	err := r.cache.Get(ctx, request.NamespacedName, m)
	if err == nil {
		_, err = ApplyConditions(ctx, r.client, m, v1alpha1.FieldManagerConditions, nil)
	}
	return reconcile.Result{}, client.IgnoreNotFound(err)
}
