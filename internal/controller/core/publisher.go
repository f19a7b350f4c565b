package core

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/recorder"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// PublisherReconciler reports lost agents. If a heartbeat has not changed for longer than Heartbeats.LostAfter, the reconciler sets the
// member's Ready condition to Unknown with reason PublisherLost. An agent that comes back overwrites the condition.
type PublisherReconciler struct {
	Heartbeats *Heartbeats

	cache  client.Reader
	client client.Client
	events recorder.EventRecorder
}

// SetupWithManager registers the reconciler.
func (r *PublisherReconciler) SetupWithManager(mgr manager.Manager) error {
	if err := AddIndexes(mgr); err != nil {
		return err
	}
	if err := ShareHeartbeats(mgr, &r.Heartbeats); err != nil {
		return err
	}
	r.cache, r.client, r.events = mgr.GetCache(), mgr.GetClient(), mgr.GetEventRecorder(v1alpha1.FieldManagerController)
	err := builder.ControllerManagedBy(mgr).Named("etcdmember-publisher").
		Watches(&v1alpha1.EtcdMember{}, &handler.EnqueueRequestForObject{}, builder.WithPredicates(predicate.Funcs{
			UpdateFunc: func(e event.UpdateEvent) bool {
				return ReadyReason(e.ObjectOld) != ReadyReason(e.ObjectNew) || PublishedBy(e.ObjectOld) != PublishedBy(e.ObjectNew)
			},
		})).
		WithOptions(controller.Options{MaxConcurrentReconciles: 4}).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the reconciler of publishers: %w", err)
	}
	return nil
}

func ReadyReason(o client.Object) string {
	if c := meta.FindStatusCondition(o.(*v1alpha1.EtcdMember).Status.Conditions, v1alpha1.ConditionReady); c != nil {
		return string(c.Status) + "/" + c.Reason
	}
	return ""
}

func PublishedBy(o client.Object) v1alpha1.PublisherType {
	if by := o.(*v1alpha1.EtcdMember).Status.PublishedBy; by != nil {
		return by.Type
	}
	return ""
}

// Reconcile checks one member's heartbeat.
func (r *PublisherReconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	m := &v1alpha1.EtcdMember{}
	if err := r.cache.Get(ctx, request.NamespacedName, m); err != nil || m.IsForeign() {
		if apierrors.IsNotFound(err) {
			r.Heartbeats.forgetMember(request.NamespacedName)
		}
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	ready := meta.FindStatusCondition(m.Status.Conditions, v1alpha1.ConditionReady)
	isLost := ready != nil && ready.Status == metav1.ConditionUnknown && ready.Reason == v1alpha1.ReadyReasonPublisherLost
	if !isLost && Manages(m, v1alpha1.FieldManagerController, "status") {
		// The agent has overwritten the condition, so release the fields that the controller still owns.
		return reconcile.Result{RequeueAfter: time.Second}, client.IgnoreNotFound(ApplyStatus(ctx, r.client, m, v1alpha1.FieldManagerController, nil, false))
	}
	if PublishedBy(m) != v1alpha1.PublisherAgent {
		return reconcile.Result{}, nil
	}
	is, again := r.Heartbeats.livenessOf(m)
	if is != Lost {
		return reconcile.Result{RequeueAfter: again + time.Second}, nil
	}
	if isLost {
		return reconcile.Result{}, nil // The agent's next publication triggers another reconciliation.
	}
	same, err := r.Heartbeats.isLeaseUnchanged(ctx, request.NamespacedName)
	if err != nil || !same {
		return reconcile.Result{RequeueAfter: ProbeEvery}, err
	}
	now := metav1.Now()
	condition := metav1.Condition{
		Type: v1alpha1.ConditionReady, Status: metav1.ConditionUnknown, Reason: v1alpha1.ReadyReasonPublisherLost, LastTransitionTime: now,
		Message: fmt.Sprintf("the member's agent has not renewed Lease %s for longer than %s, so the member's published status may be out of date", v1alpha1.HeartbeatLeaseName(m.Name), r.Heartbeats.LostAfter),
	}
	if ready != nil && ready.Status == condition.Status {
		condition.LastTransitionTime = ready.LastTransitionTime
	}
	if _, err := ApplyConditions(ctx, r.client, m, v1alpha1.FieldManagerController, []metav1.Condition{condition}); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	r.events.Eventf(m, nil, corev1.EventTypeWarning, v1alpha1.ReadyReasonPublisherLost, "Judge", "%s", condition.Message)
	return reconcile.Result{}, nil
}
