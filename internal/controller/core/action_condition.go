package core

import (
	"context"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// fieldManagerActionCondition owns the condition ActionFinished. Applying the condition as v1alpha1.FieldManagerActions would remove
// status.action.
const fieldManagerActionCondition = "etcdmember-controller-action-condition"

// actionConditionReconciler maintains the condition ActionFinished. The agent and several reconcilers write status.action, so the condition
// is derived from the stored object. It therefore never reports a result before status.action has that result.
type actionConditionReconciler struct {
	cache  client.Reader
	client client.Client
}

// SetupWithManager registers the reconciler.
func (r *actionConditionReconciler) SetupWithManager(mgr manager.Manager) error {
	r.cache, r.client = mgr.GetCache(), mgr.GetClient()
	hasAction := predicate.NewPredicateFuncs(func(o client.Object) bool {
		m := o.(*v1alpha1.EtcdMember)
		hasCondition := meta.FindStatusCondition(m.Status.Conditions, v1alpha1.ConditionActionFinished) != nil
		return !m.IsForeign() && (m.Spec.Action != nil || hasCondition)
	})
	err := builder.ControllerManagedBy(mgr).Named("etcdmember-action-condition").
		For(&v1alpha1.EtcdMember{}, builder.WithPredicates(hasAction)).
		WithOptions(controller.Options{MaxConcurrentReconciles: 4}).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the reconciler of condition %s: %w", v1alpha1.ConditionActionFinished, err)
	}
	return nil
}

// Reconcile updates the condition of one member.
func (r *actionConditionReconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	m := &v1alpha1.EtcdMember{}
	err := r.cache.Get(ctx, request.NamespacedName, m)
	if err == nil {
		_, err = ApplyConditions(ctx, r.client, m, fieldManagerActionCondition, actionConditions(m))
	}
	return reconcile.Result{}, client.IgnoreNotFound(err)
}

// actionConditions returns the condition ActionFinished, or nil if no action is requested. kubectl wait ignores a condition whose
// observedGeneration is older than the spec, so the result of an earlier action cannot end the wait.
func actionConditions(m *v1alpha1.EtcdMember) []metav1.Condition {
	asked := m.Spec.Action
	if asked == nil {
		return nil
	}
	c := metav1.Condition{
		Type: v1alpha1.ConditionActionFinished, ObservedGeneration: m.Generation, Status: metav1.ConditionFalse,
		Reason: string(v1alpha1.OutcomeInProgress), Message: fmt.Sprintf("Action %s (%s) has not finished.", asked.ID, asked.Type),
	}
	if action.Finished(asked, m.Status.Action) {
		c.Status, c.Reason = metav1.ConditionTrue, string(m.Status.Action.State)
		c.Message = fmt.Sprintf("Action %s (%s) has %s.", asked.ID, asked.Type, strings.ToLower(c.Reason))
	}
	return []metav1.Condition{c}
}
