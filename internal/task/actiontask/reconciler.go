package actiontask

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action/answer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/actionresult"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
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
		policy: &policy{client: mgr.GetClient(), results: map[v1alpha1.MemberActionType]probeResult{}}, listMembers: listMembers,
	}
	toCluster := handler.TypedEnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []model.Key {
		if t, ok := o.(*v1alpha1.EtcdMemberTask); ok {
			return []model.Key{task.Key(t)}
		}
		if m, ok := o.(*v1alpha1.EtcdMember); ok && (needsReconcile(m) || hasUnrecordedRolls(m, nil)) {
			return []model.Key{action.ClusterOf(m)}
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

// needsReconcile reports whether a member has an open action, or lacks a record of the policy. It is false for etcd-druid's own EtcdMembers.
func needsReconcile(m *v1alpha1.EtcdMember) bool {
	return !m.IsForeign() && (!isRecordComplete(m) || action.AwaitsTask(m) || isWithdrawn(m))
}

// isWithdrawn reports whether status.action is about an unfinished action that was removed from the spec.
func isWithdrawn(m *v1alpha1.EtcdMember) bool {
	asked, last := m.Spec.Action, m.Status.Action
	if last == nil || !action.NeedsTask(last.Type) || last.State != v1alpha1.OutcomeInProgress {
		return false
	}
	return asked == nil || asked.ID != last.ID || asked.Type != last.Type
}

// pass is one reconciliation of a cluster's actions.
type pass struct {
	*reconciler
	cluster model.Key
	// members are all EtcdMembers of the cluster, with the changes of this pass.
	members []*v1alpha1.EtcdMember
	// tasks are the cluster's tasks. They are read from the cache once, so that a roll is recorded before its end lets another action start.
	tasks []v1alpha1.EtcdMemberTask
	// again is the delay until the next pass, or 0 if only an event causes one.
	again time.Duration
}

// Reconcile advances the actions of a cluster's members, oldest first. It creates at most one task.
func (r *reconciler) Reconcile(ctx context.Context, cluster model.Key) (reconcile.Result, error) {
	members, err := r.listMembers(ctx, r.cache, cluster)
	if err != nil {
		return reconcile.Result{}, err
	}
	p := &pass{reconciler: r, cluster: cluster}
	if p.tasks, err = p.listTasks(ctx, r.cache); err != nil {
		return reconcile.Result{}, err
	}
	for i := range members {
		p.members = append(p.members, &members[i])
	}
	var errs []error
	note := func(err error) {
		// The change that causes a conflict also causes the next reconcile.
		if err != nil && !apierrors.IsConflict(err) && !apierrors.IsNotFound(err) {
			errs = append(errs, err)
		}
	}
	var unprepared []*v1alpha1.EtcdMember
	for _, m := range p.members {
		if err := p.prepare(ctx, m); err != nil {
			note(err)
			unprepared = append(unprepared, m)
		}
		if needsReconcile(m) {
			p.again = probeInterval // Neither a new policy nor a deadline causes an event.
		}
	}
	for _, g := range groupsOf(p.members, time.Now()) {
		if !slices.ContainsFunc(g, func(m *v1alpha1.EtcdMember) bool { return slices.Contains(unprepared, m) }) {
			note(p.advance(ctx, g))
		}
	}
	if len(errs) > 0 {
		return reconcile.Result{}, errors.Join(errs...)
	}
	return reconcile.Result{RequeueAfter: p.again}, nil
}

// prepare records the finished rolls and the policy in a member's status, and ends the member's previous action.
func (p *pass) prepare(ctx context.Context, m *v1alpha1.EtcdMember) error {
	if err := p.recordRolls(ctx, m); err != nil {
		return err
	}
	if err := p.policy.record(ctx, m); err != nil || !isWithdrawn(m) {
		return err
	}
	return p.withdraw(ctx, m)
}

// withdraw ends an action that was removed from the spec. A task that has started continues, because to abort a task requires the task's verb.
func (p *pass) withdraw(ctx context.Context, m *v1alpha1.EtcdMember) error {
	last := m.Status.Action
	asked := &v1alpha1.MemberAction{ID: last.ID, Type: last.Type}
	t, err := p.getTask(ctx, m, asked.ID, last.Task)
	switch {
	case err != nil:
		return err
	case t == nil || canCancel(t):
		return p.cancel(ctx, m, asked, t, action.Failed(action.ReasonWithdrawn, "The action was removed before its task started."))
	case m.Spec.Action != nil && m.Spec.Action.ID != asked.ID:
		return nil // The status is needed for the answer to the new action.
	}
	return p.answers.WriteIfDifferent(ctx, m, asked, actionresult.Of(t, m.Name))
}

// advance follows the tasks of a group's members, and queues the members that have no task.
func (p *pass) advance(ctx context.Context, g group) error {
	var queued group
	for _, m := range g {
		needsTask, err := p.follow(ctx, m)
		if err != nil {
			return err // The other members must not start without this one.
		}
		if needsTask {
			queued = append(queued, m)
		}
	}
	if len(queued) == 0 {
		return nil
	}
	if failed := queued.findFailed(p.members); failed != nil {
		return p.publishAll(ctx, queued, otherMemberFailed(failed))
	}
	return p.enqueue(ctx, queued)
}

// follow publishes the progress of a member's task, or why the action cannot start. needsTask is true if there is neither to publish.
func (p *pass) follow(ctx context.Context, m *v1alpha1.EtcdMember) (needsTask bool, err error) {
	if !action.AwaitsTask(m) {
		return false, nil // This pass has cancelled the shared task.
	}
	asked := m.Spec.Action
	t, err := p.findTask(ctx, m)
	if err != nil {
		return false, err
	}
	late, isExpired := action.Expired(asked, time.Now())
	result, isRefused := refusal(m)
	earlier, hasRun := earlierResult(m)
	replaced, isOvertaken := overtaken(m, p.tasks, time.Now())
	switch last := m.Status.Action; {
	case t == nil && hasRun:
		result = earlier
	case t == nil && action.HasBegun(asked, last) && last.Task != "":
		result = action.Failed(v1alpha1.TaskReasonDeleted, "Task "+last.Task+" was deleted, so the result of the action is unknown.")
	case isExpired && (t == nil || canCancel(t)):
		return false, p.cancel(ctx, m, asked, t, late)
	case t != nil:
		result = actionresult.Of(t, m.Name)
	case isOvertaken:
		result = replaced
	case !isRefused:
		return true, nil
	}
	return false, p.answers.WriteIfDifferent(ctx, m, asked, result)
}

// enqueue creates the task of a group, or reports what the group waits for.
func (p *pass) enqueue(ctx context.Context, g group) error {
	asked, t := g[0].Spec.Action, newTask(g, time.Now())
	waitsFor, err := p.explainWait(ctx, g)
	if err != nil {
		return err
	}
	// A new action is probed even if it must wait, because an older policy could be replaced meanwhile.
	if waitsFor == "" || slices.ContainsFunc(g, func(m *v1alpha1.EtcdMember) bool { return !isAnswered(m) }) {
		if inForce, err := p.policy.probe(ctx, g[0], asked.Type); err != nil {
			return err
		} else if !inForce {
			return p.publishAll(ctx, g, notInstalled("admission policy "+policyName+" is missing or outdated"))
		}
	}
	queued := action.InProgress(action.ReasonQueued, cmp.Or(waitsFor, "The task is about to be created."))
	queued.Task = t.Name
	if waitsFor != "" {
		return p.publishAll(ctx, g, queued)
	}
	// These writes record the task's name first (safety rule 6), and fail if an action was removed meanwhile.
	for _, m := range g {
		if err := p.answers.WriteIfUnchanged(ctx, m, m.Spec.Action, queued); err != nil {
			return err
		}
	}
	switch err := p.client.Create(ctx, t, client.FieldOwner(v1alpha1.FieldManagerController)); {
	case apierrors.IsForbidden(err):
		return p.publishAll(ctx, g, notInstalled(fmt.Sprintf("the controller lacks a permission (%v)", err)))
	case apierrors.IsAlreadyExists(err):
		return p.publishAll(ctx, g, action.Failed(action.ReasonFailed, "Another task already has the name "+t.Name+", so "+requestAgain))
	case apierrors.IsInvalid(err):
		return p.publishAll(ctx, g, action.Failed(action.ReasonFailed, fmt.Sprintf("No task was created: %v", err)))
	case err != nil:
		return fmt.Errorf("creating task %s/%s for action %s of EtcdMember %s: %w", t.Namespace, t.Name, asked.ID, g[0].Name, err)
	}
	return p.publishAll(ctx, g, actionresult.Of(t, ""))
}

// explainWait says why the task of a group cannot be created now. It returns an empty string if the task can be created.
func (p *pass) explainWait(ctx context.Context, g group) (string, error) {
	// Gathering must not prolong an outage.
	if g.isGathering(p.members, time.Now()) && !slices.ContainsFunc(p.tasks, g.isAwaitedBy) {
		p.again = time.Second
		return "The action waits a few seconds for other members to request the same action.", nil
	}
	if why := explainWaitForTasks(g, p.tasks); why != "" {
		return why, nil
	}
	// The cache may lack a task that was just created, and the executor would reject a second task.
	tasks, err := p.listTasks(ctx, p.live)
	return explainWaitForTasks(g, tasks), err
}

func explainWaitForTasks(g group, tasks []v1alpha1.EtcdMemberTask) string {
	if other := task.Holder(slices.DeleteFunc(task.WithoutVerifications(tasks), g.isAwaitedBy)); other != nil {
		return "The action waits until task " + other.Name + " has ended."
	}
	if slices.ContainsFunc(g, func(m *v1alpha1.EtcdMember) bool { _, is := overtaken(m, tasks, time.Now()); return is }) {
		return "The controller is reading the task of a restore."
	}
	if slices.ContainsFunc(g, func(m *v1alpha1.EtcdMember) bool { return findCurrentTask(tasks, m) != nil }) {
		return "The controller is reading the action's task."
	}
	return ""
}

func (p *pass) listTasks(ctx context.Context, reader client.Reader) ([]v1alpha1.EtcdMemberTask, error) {
	tasks := &v1alpha1.EtcdMemberTaskList{}
	if err := reader.List(ctx, tasks, client.InNamespace(p.cluster.Namespace)); err != nil {
		return nil, fmt.Errorf("listing the EtcdMemberTasks in namespace %s: %w", p.cluster.Namespace, err)
	}
	return task.On(tasks.Items, p.cluster.Kind, p.cluster.Name), nil
}

// findTask returns the task of a member's current action, or nil if there is none.
func (p *pass) findTask(ctx context.Context, m *v1alpha1.EtcdMember) (*v1alpha1.EtcdMemberTask, error) {
	if last := m.Status.Action; isAnswered(m) {
		if t, err := p.getTask(ctx, m, last.ID, last.Task); t != nil || err != nil {
			return t, err
		}
	}
	return findCurrentTask(p.tasks, m), nil
}

// getTask returns the named task if it belongs to this action of the member. It returns nil if there is no such task.
func (p *pass) getTask(ctx context.Context, m *v1alpha1.EtcdMember, actionID, name string) (*v1alpha1.EtcdMemberTask, error) {
	if name == "" {
		return nil, nil
	}
	t, key := &v1alpha1.EtcdMemberTask{}, client.ObjectKey{Namespace: m.Namespace, Name: name}
	err := p.cache.Get(ctx, key, t)
	if apierrors.IsNotFound(err) {
		err = p.live.Get(ctx, key, t)
	}
	switch {
	case client.IgnoreNotFound(err) != nil:
		return nil, fmt.Errorf("reading EtcdMemberTask %s: %w", key, err)
	case err != nil || !actionresult.IsTaskOf(t, m, actionID):
		return nil, nil
	}
	return t, nil
}

// canCancel reports whether a task has not started. That includes a task that an earlier pass has deleted, because a conflict may have kept
// that pass from writing the action's result. A shared Archive is never cancelled, because the other actions have their own results.
func canCancel(t *v1alpha1.EtcdMemberTask) bool {
	if t.Spec.Config.Archive != nil && len(t.Spec.Members) > 1 {
		return false
	}
	return isWaitingToStart(t) || (t.Status.StartedAt == nil && t.Status.Reason == v1alpha1.TaskReasonDeleted)
}

// cancel fails an action that has not started, deletes its task, and fails the other actions of that task. t is nil if the action has no task.
func (p *pass) cancel(ctx context.Context, m *v1alpha1.EtcdMember, asked *v1alpha1.MemberAction, t *v1alpha1.EtcdMemberTask, result action.Result) error {
	if t == nil {
		return p.answers.WriteIfDifferent(ctx, m, asked, result)
	}
	// The precondition fails if the task has started meanwhile.
	if err := p.client.Delete(ctx, t, client.Preconditions{UID: &t.UID, ResourceVersion: &t.ResourceVersion}); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("deleting task %s/%s, which action %s no longer needs: %w", t.Namespace, t.Name, asked.ID, err)
	}
	if err := p.publishCancelled(ctx, m, asked, result); err != nil {
		return err
	}
	for _, other := range p.members {
		if action.AwaitsTask(other) && isAnswered(other) && other.Status.Action.Task == t.Name {
			if err := p.publishCancelled(ctx, other, other.Spec.Action, otherMemberFailed(m)); err != nil {
				return err
			}
		}
	}
	return nil
}

// publishCancelled writes the result of an action whose task this pass has deleted. It retries after a conflict, because a later pass could not
// tell that the task had never started.
func (p *pass) publishCancelled(ctx context.Context, m *v1alpha1.EtcdMember, asked *v1alpha1.MemberAction, result action.Result) error {
	return retry.RetryOnConflict(retry.DefaultRetry, func() error {
		err := p.answers.WriteIfDifferent(ctx, m, asked, result)
		fresh := &v1alpha1.EtcdMember{}
		if !apierrors.IsConflict(err) || p.live.Get(ctx, client.ObjectKeyFromObject(m), fresh) != nil {
			return err
		}
		if fresh.UID == m.UID && equality.Semantic.DeepEqual(fresh.Spec, m.Spec) && equality.Semantic.DeepEqual(fresh.Status.Action, m.Status.Action) {
			*m = *fresh
		}
		return err
	})
}

// publishAll writes the same result for the current action of each member.
func (p *pass) publishAll(ctx context.Context, members []*v1alpha1.EtcdMember, result action.Result) error {
	for _, m := range members {
		if err := p.answers.WriteIfDifferent(ctx, m, m.Spec.Action, result); err != nil {
			return err
		}
	}
	return nil
}
