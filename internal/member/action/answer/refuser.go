package answer

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TaskRefuser fails the actions that need a task. A controller that runs no tasks registers it, so that no client waits for such an action.
type TaskRefuser struct {
	cache   client.Reader
	answers Writer
}

// SetupWithManager registers the reconciler.
func (r *TaskRefuser) SetupWithManager(mgr manager.Manager) error {
	r.cache, r.answers = mgr.GetCache(), NewWriter(mgr)
	awaitsTask := predicate.NewPredicateFuncs(func(o client.Object) bool { return action.AwaitsTask(o.(*v1alpha1.EtcdMember)) })
	err := builder.ControllerManagedBy(mgr).Named("etcdmember-action-refusals").For(&v1alpha1.EtcdMember{}, builder.WithPredicates(awaitsTask)).Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the reconciler that refuses actions: %w", err)
	}
	return nil
}

// Reconcile fails the action of one member.
func (r *TaskRefuser) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	m := &v1alpha1.EtcdMember{}
	if err := r.cache.Get(ctx, request.NamespacedName, m); err != nil || !action.AwaitsTask(m) {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	message := fmt.Sprintf("The action %s needs an EtcdMemberTask, but the controller only maintains EtcdMembers and runs no tasks. "+
		"Set up the full controller in the operator that embeds it, and request the action again with a new id.", m.Spec.Action.Type)
	err := r.answers.WriteIfUnchanged(ctx, m, m.Spec.Action, action.Failed(action.ReasonNotSupported, message))
	if apierrors.IsConflict(err) {
		return reconcile.Result{}, nil // The change that caused the conflict also causes the next reconcile.
	}
	return reconcile.Result{}, client.IgnoreNotFound(err)
}
