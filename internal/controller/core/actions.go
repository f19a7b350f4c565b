package core

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/recorder"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action/answer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// answerAfter is how long the agent or another reconciler has to start an action before ActionAnswerer responds.
const answerAfter = 2 * time.Second

// ActionAnswerer responds to the actions that nothing has started, so that no client waits without knowing why. It carries out no action.
// It also records an Event for each action that finishes, because agents have no permission to create Events.
//
// It never fails an action that an agent may still receive. An agent adopts a published failure, so failing a Hold would let a fenced member start.
type ActionAnswerer struct {
	Heartbeats *Heartbeats
	// RunsActions is true if other reconcilers carry out the actions that need no agent. Otherwise those actions fail.
	RunsActions bool

	cache   client.Reader
	client  client.Client
	answers answer.Writer
}

// SetupWithManager registers the reconciler.
func (r *ActionAnswerer) SetupWithManager(mgr manager.Manager) error {
	r.cache, r.client, r.answers = mgr.GetCache(), mgr.GetClient(), answer.NewWriter(mgr)
	events := mgr.GetEventRecorder(v1alpha1.FieldManagerController)
	type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]
	enqueue := func(o client.Object, q queue) {
		if m := o.(*v1alpha1.EtcdMember); r.needsAnswer(m) || hasObsoleteAnswer(m) {
			q.AddAfter(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(m)}, answerAfter)
		}
	}
	err := builder.ControllerManagedBy(mgr).Named("etcdmember-action-answers").
		Watches(&v1alpha1.EtcdMember{}, handler.Funcs{
			CreateFunc: func(_ context.Context, e event.CreateEvent, q queue) { enqueue(e.Object, q) },
			UpdateFunc: func(_ context.Context, e event.UpdateEvent, q queue) {
				announceResult(events, e.ObjectOld.(*v1alpha1.EtcdMember), e.ObjectNew.(*v1alpha1.EtcdMember))
				enqueue(e.ObjectNew, q)
			},
		}).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the reconciler that answers waiting actions: %w", err)
	}
	return (&actionConditionReconciler{}).SetupWithManager(mgr)
}

// announceResult records an Event if an update of the EtcdMember shows that an action has finished.
func announceResult(events recorder.EventRecorder, before, m *v1alpha1.EtcdMember) {
	a, last := m.Status.Action, before.Status.Action
	if a == nil || a.State == v1alpha1.OutcomeInProgress || action.Finished(&v1alpha1.MemberAction{ID: a.ID}, last) {
		return
	}
	kind, reason, verb := corev1.EventTypeNormal, "ActionSucceeded", "succeeded"
	if a.State == v1alpha1.OutcomeFailed {
		kind, reason, verb = corev1.EventTypeWarning, "ActionFailed", "failed"
	}
	note := fmt.Sprintf("Action %s (%s) has %s%s", a.ID, a.Type, verb, advice.Prefixed(": ", a.Message))
	events.Eventf(m, nil, kind, reason, string(a.Type), "%s", Clip(note, MaxNote))
}

func (r *ActionAnswerer) needsAnswer(m *v1alpha1.EtcdMember) bool {
	if action.AwaitsTask(m) {
		return !r.RunsActions
	}
	return m.Spec.Action != nil && !action.HasBegun(m.Spec.Action, m.Status.Action)
}

// hasObsoleteAnswer reports whether the status says that an action waits, although the action was removed.
func hasObsoleteAnswer(m *v1alpha1.EtcdMember) bool {
	return m.Spec.Action == nil && action.IsWaiting(m.Status.Action) && !action.NeedsTask(m.Status.Action.Type)
}

// Reconcile responds to the action of one member.
func (r *ActionAnswerer) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	m := &v1alpha1.EtcdMember{}
	var result reconcile.Result
	err := r.cache.Get(ctx, request.NamespacedName, m)
	switch {
	case err != nil:
	case hasObsoleteAnswer(m):
		err = r.removeAnswer(ctx, m)
	case r.needsAnswer(m):
		err, result.RequeueAfter = r.answer(ctx, m), DefaultSamplingInterval // The agent might be removed later.
		if deadline := m.Spec.Action.NotAfter; deadline != nil && time.Until(deadline.Time) > 0 {
			result.RequeueAfter = min(result.RequeueAfter, time.Until(deadline.Time))
		}
	}
	if err != nil && !apierrors.IsConflict(err) { // The change that caused a conflict also causes the next reconcile.
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	return result, nil
}

func (r *ActionAnswerer) answer(ctx context.Context, m *v1alpha1.EtcdMember) error {
	asked, key := m.Spec.Action, KeyOf(m.Namespace, m.Spec.ClusterRef)
	isForAgent := !action.NeedsTask(asked.Type) && MayHaveAgent(ctx, r.cache, r.Heartbeats, m)
	var result action.Result
	switch {
	case isForAgent:
		result = action.InProgress(action.ReasonWaitingForAgent, fmt.Sprintf("The agent in pod %s has not started the action yet. If this persists, run %s.",
			m.Spec.PodName, advice.Plugin("doctor").For(key).Quoted()))
	case r.RunsActions:
		result = action.InProgress(action.ReasonQueued, "The controller is busy with the actions of other members.")
	case asked.Type == v1alpha1.MemberActionHold:
		result = action.Failed(action.ReasonNotSupported, "The action Hold needs an agent that starts etcd, and the member has no agent.")
	default:
		result = action.Failed(action.ReasonNotSupported, fmt.Sprintf("The controller only maintains EtcdMembers and runs no tasks or actions, so nothing can carry out %s. "+
			"Set up the full controller in the operator that embeds it, and request the action again with a new id.", asked.Type))
	}
	return r.answers.WriteIfDifferent(ctx, m, asked, result)
}

// removeAnswer removes status.action if it only says that the action waits.
func (r *ActionAnswerer) removeAnswer(ctx context.Context, m *v1alpha1.EtcdMember) error {
	if !action.IsWaiting(m.Status.Action) {
		return nil
	}
	return ApplyStatus(ctx, r.client, m, v1alpha1.FieldManagerActions, nil, true)
}
