package actiontask

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action/answer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// ListMembers returns copies of a cluster's EtcdMembers from a cache, in natural order.
type ListMembers func(ctx context.Context, cache client.Reader, cluster model.Key) ([]v1alpha1.EtcdMember, error)

// reconciler answers the actions of one cluster at a time. It decides from the cache, so each write to an EtcdMember carries a resource version.
type reconciler struct {
	cache, live client.Reader
	client      client.Client
	answers     answer.Writer
	policy      *policy
	listMembers ListMembers
}

// Setup registers the reconciler with a manager.
func Setup(mgr manager.Manager, listMembers ListMembers) error {
	r := &reconciler{
		cache: mgr.GetCache(), live: mgr.GetAPIReader(), client: mgr.GetClient(), answers: answer.NewWriter(mgr),
		policy: &policy{client: mgr.GetClient()}, listMembers: listMembers,
	}
	toCluster := handler.TypedEnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []model.Key {
		if t, ok := o.(*v1alpha1.EtcdMemberTask); ok {
			return []model.Key{task.Key(t)}
		}
		if m, ok := o.(*v1alpha1.EtcdMember); ok && (m.Status.ActionPolicy == nil || hasOpenAction(m)) {
			return []model.Key{clusterOf(m)}
		}
		return nil
	})
	err := builder.TypedControllerManagedBy[model.Key](mgr).Named("etcdmember-action-tasks").
		Watches(&v1alpha1.EtcdMember{}, toCluster).
		Watches(&v1alpha1.EtcdMemberTask{}, toCluster).
		WithOptions(controller.TypedOptions[model.Key]{MaxConcurrentReconciles: 4}).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the reconciler that creates tasks for actions: %w", err)
	}
	return nil
}

func hasOpenAction(m *v1alpha1.EtcdMember) bool { return action.AwaitsTask(m) || isWithdrawn(m) }

// isWithdrawn reports whether status.action is about an unfinished action that was removed from the spec.
func isWithdrawn(m *v1alpha1.EtcdMember) bool {
	asked, last := m.Spec.Action, m.Status.Action
	if last == nil || !action.NeedsTask(last.Type) || last.State != v1alpha1.OutcomeInProgress {
		return false
	}
	return asked == nil || asked.ID != last.ID || asked.Type != last.Type
}

// Reconcile advances the actions of a cluster's members, oldest first. It creates at most one task.
func (r *reconciler) Reconcile(ctx context.Context, cluster model.Key) (reconcile.Result, error) {
	members, err := r.listMembers(ctx, r.cache, cluster)
	if err != nil {
		return reconcile.Result{}, err
	}
	now := time.Now()
	slices.SortStableFunc(members, func(a, b v1alpha1.EtcdMember) int { return queuedAt(&a, now).Compare(queuedAt(&b, now)) })
	var result reconcile.Result
	var errs []error
	for i := range members {
		m := &members[i]
		// The change that causes a conflict also causes the next reconcile.
		err := r.reconcileMember(ctx, m)
		if err != nil && !apierrors.IsConflict(err) && !apierrors.IsNotFound(err) {
			errs = append(errs, err)
		}
		if m.Status.ActionPolicy == nil || hasOpenAction(m) {
			result.RequeueAfter = probeInterval // Neither a new policy nor a deadline causes an event.
		}
	}
	if len(errs) > 0 {
		return reconcile.Result{}, errors.Join(errs...)
	}
	return result, nil
}

// queuedAt returns when a member's action was first answered, or now if it was not answered yet.
func queuedAt(m *v1alpha1.EtcdMember, now time.Time) time.Time {
	if last := m.Status.Action; last != nil && last.State == v1alpha1.OutcomeInProgress && last.StartedAt != nil {
		return last.StartedAt.Time
	}
	return now
}

func (r *reconciler) reconcileMember(ctx context.Context, m *v1alpha1.EtcdMember) error {
	if m.Status.ActionPolicy == nil {
		if err := r.policy.record(ctx, m); err != nil {
			return err
		}
	}
	if isWithdrawn(m) {
		if err := r.withdraw(ctx, m); err != nil || isWithdrawn(m) {
			return err // A new action waits until the task of the withdrawn action has ended.
		}
	}
	if !action.AwaitsTask(m) {
		return nil
	}
	return r.advance(ctx, m)
}

// withdraw ends an action that was removed from the spec. A task that has started continues, because to abort a task requires the task's verb.
func (r *reconciler) withdraw(ctx context.Context, m *v1alpha1.EtcdMember) error {
	last := m.Status.Action
	asked := &v1alpha1.MemberAction{ID: last.ID, Type: last.Type}
	t, err := r.findTask(ctx, m, asked.ID, last.Task)
	if err != nil {
		return err
	}
	if t != nil && !isWaitingToStart(t) {
		return r.publish(ctx, m, asked, resultOf(t))
	}
	return r.cancel(ctx, m, asked, t, action.Failed(action.ReasonWithdrawn, "The action was removed before its task started."))
}

// advance follows the task of a member's action, or creates that task if the cluster has no other.
func (r *reconciler) advance(ctx context.Context, m *v1alpha1.EtcdMember) error {
	asked, wanted := m.Spec.Action, newTask(m, time.Now())
	name, wasCreated := wanted.Name, false
	if last := m.Status.Action; last != nil && last.ID == asked.ID && last.Task != "" {
		name, wasCreated = last.Task, last.Reason != action.ReasonQueued
	}
	t, err := r.findTask(ctx, m, asked.ID, name)
	if err != nil {
		return err
	}
	if t == nil && wasCreated {
		return r.publish(ctx, m, asked, action.Failed(v1alpha1.TaskReasonDeleted, "Task "+name+" was deleted, so the result of the action is unknown."))
	}
	if late, isExpired := action.Expired(asked, time.Now()); isExpired && (t == nil || isWaitingToStart(t)) {
		return r.cancel(ctx, m, asked, t, late)
	}
	if t != nil {
		return r.publish(ctx, m, asked, resultOf(t))
	}
	if result, isRefused := refusal(m); isRefused {
		return r.publish(ctx, m, asked, result)
	}
	return r.enqueue(ctx, m, wanted)
}

// enqueue creates the task of a member's action, or reports which other task the action waits for.
func (r *reconciler) enqueue(ctx context.Context, m *v1alpha1.EtcdMember, t *v1alpha1.EtcdMemberTask) error {
	asked := m.Spec.Action
	queued := action.InProgress(action.ReasonQueued, "The task is about to be created.")
	queued.Task = t.Name
	// The cache may lack a task that was just created, and the executor would reject a second task.
	for _, reader := range []client.Reader{r.cache, r.live} {
		tasks := &v1alpha1.EtcdMemberTaskList{}
		if err := reader.List(ctx, tasks, client.InNamespace(m.Namespace)); err != nil {
			return fmt.Errorf("listing the EtcdMemberTasks in namespace %s: %w", m.Namespace, err)
		}
		if other := task.Holder(task.On(tasks.Items, clusterOf(m).Kind, clusterOf(m).Name)); other != nil {
			queued.Message = "The action waits until task " + other.Name + " has ended."
			return r.publish(ctx, m, asked, queued)
		}
	}
	if inForce, err := r.policy.probe(ctx, m); err != nil {
		return err
	} else if !inForce {
		return r.publish(ctx, m, asked, notInstalled("admission policy "+policyName+" is missing or outdated"))
	}
	// This write records the task's name first (safety rule 6), and fails if the action was removed meanwhile.
	if err := r.answers.WriteIfUnchanged(ctx, m, asked, queued); err != nil {
		return err
	}
	switch err := r.client.Create(ctx, t, client.FieldOwner(v1alpha1.FieldManagerController)); {
	case apierrors.IsForbidden(err):
		return r.publish(ctx, m, asked, notInstalled(fmt.Sprintf("the controller lacks a permission (%v)", err)))
	case apierrors.IsAlreadyExists(err):
		return r.publish(ctx, m, asked, action.Failed(action.ReasonFailed, "Another task already has the name "+t.Name+", so "+requestAgain))
	case err != nil:
		return fmt.Errorf("creating task %s/%s for action %s of EtcdMember %s: %w", t.Namespace, t.Name, asked.ID, m.Name, err)
	}
	return r.publish(ctx, m, asked, resultOf(t))
}

// findTask returns the named task if it belongs to this action of the member. It returns nil if there is no such task.
func (r *reconciler) findTask(ctx context.Context, m *v1alpha1.EtcdMember, actionID, name string) (*v1alpha1.EtcdMemberTask, error) {
	if name == "" {
		return nil, nil
	}
	t, key := &v1alpha1.EtcdMemberTask{}, client.ObjectKey{Namespace: m.Namespace, Name: name}
	err := r.cache.Get(ctx, key, t)
	if apierrors.IsNotFound(err) {
		err = r.live.Get(ctx, key, t)
	}
	switch {
	case client.IgnoreNotFound(err) != nil:
		return nil, fmt.Errorf("reading EtcdMemberTask %s: %w", key, err)
	case err != nil || !isTaskOf(t, m, actionID):
		return nil, nil
	}
	return t, nil
}

func isWaitingToStart(t *v1alpha1.EtcdMemberTask) bool {
	return t.Status.StartedAt == nil && !t.Status.Phase.Finished()
}

// cancel fails an action that has not started, and deletes its task. t is nil if the action has no task.
func (r *reconciler) cancel(ctx context.Context, m *v1alpha1.EtcdMember, asked *v1alpha1.MemberAction, t *v1alpha1.EtcdMemberTask, result action.Result) error {
	if t != nil {
		// The precondition fails if the task has started meanwhile.
		if err := r.client.Delete(ctx, t, client.Preconditions{UID: &t.UID, ResourceVersion: &t.ResourceVersion}); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("deleting task %s/%s, which action %s no longer needs: %w", t.Namespace, t.Name, asked.ID, err)
		}
	}
	return r.publish(ctx, m, asked, result)
}

// publish writes the result of an action, unless status.action already has that result.
func (r *reconciler) publish(ctx context.Context, m *v1alpha1.EtcdMember, asked *v1alpha1.MemberAction, result action.Result) error {
	last, next := m.Status.Action, result.Status(asked, m.Status.Action, time.Now())
	if equality.Semantic.DeepEqual(last, next) {
		return nil
	}
	return r.answers.WriteIfUnchanged(ctx, m, asked, result)
}
