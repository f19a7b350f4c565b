package controller

import (
	"context"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/automatic"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// orderRetry is the time between two readings of a cluster whose member is overdue. A reading sends about 30 requests.
	orderRetry = time.Minute
	// orderStartsWithin is how long the proof of an automatic task is good for, if the task does not start.
	orderStartsWithin = 5 * time.Minute
)

// orderReconciler carries out v1alpha1.AnnotationReplaceAfter. It reads only the cache until a member is overdue. A single worker
// reconciles all clusters, so that two automatic tasks cannot begin at once.
type orderReconciler struct {
	querier core.MemberQuerier

	cache, server client.Reader
	client        client.Client
	recorder      events.EventRecorder
	now           func() time.Time
	// propose reads a cluster, and returns the task that is due. Without a task, the error says why, and may be nil.
	propose func(context.Context, model.Key) (*v1alpha1.EtcdMemberTask, error)
	// created is the last task that this reconciler has tried to create. The cache may not have that task yet.
	created client.ObjectKey
}

// SetupWithManager registers the reconciler.
func (r *orderReconciler) SetupWithManager(mgr manager.Manager) error {
	r.cache, r.server, r.client, r.now = mgr.GetCache(), mgr.GetAPIReader(), mgr.GetClient(), time.Now
	r.recorder = mgr.GetEventRecorder("etcdmember-controller")
	if err := core.AddIndexes(mgr); err != nil {
		return err
	}
	reader, err := newOrderReader(mgr.GetConfig(), r.querier)
	if err != nil {
		return err
	}
	r.propose = reader.propose
	readinessChanged := predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return !unreadySince(e.ObjectOld.(*v1alpha1.EtcdMember)).Equal(unreadySince(e.ObjectNew.(*v1alpha1.EtcdMember)))
	}}
	c, err := builder.TypedControllerManagedBy[model.Key](mgr).Named("standing-orders").
		Watches(&appsv1.StatefulSet{}, core.ToSet, builder.WithPredicates(core.SpecChanged)).
		Watches(&v1alpha1.EtcdMember{}, core.ToCluster, builder.WithPredicates(readinessChanged)).
		Watches(&v1alpha1.EtcdMemberTask{}, core.ToCluster, builder.WithPredicates(finishing())).
		Build(r)
	if err != nil {
		return fmt.Errorf("setting up the reconciler of standing orders: %w", err)
	}
	return core.WatchEtcds(mgr, c)
}

// unreadySince returns since when a member has not served. It returns the zero time if the member serves, or has no status.
func unreadySince(m *v1alpha1.EtcdMember) time.Time {
	if c := meta.FindStatusCondition(m.Status.Conditions, v1alpha1.ConditionReady); c != nil && c.Status != metav1.ConditionTrue {
		return c.LastTransitionTime.Time
	}
	return time.Time{}
}

// Reconcile records how a cluster's last automatic task has ended, and creates the next task if one is due.
func (r *orderReconciler) Reconcile(ctx context.Context, key model.Key) (reconcile.Result, error) {
	spec, err := core.ReadSpec(ctx, r.cache, key)
	if err != nil || spec == nil {
		return reconcile.Result{}, core.IgnoreNotUnderstood(err)
	}
	order := source.StandingOrder(spec.Object.GetAnnotations())
	if order == nil && spec.Object.GetAnnotations()[v1alpha1.AnnotationReplaceRecord] == "" {
		return reconcile.Result{}, nil
	}
	tasks := &v1alpha1.EtcdMemberTaskList{}
	if err := r.cache.List(ctx, tasks, core.InCluster(key)...); err != nil {
		return reconcile.Result{}, fmt.Errorf("listing the tasks of %s in namespace %s: %w", key.Resource(), key.Namespace, err)
	}
	if _, isOutdated := r.updatedRecord(spec.Object, tasks.Items); isOutdated {
		return reconcile.Result{RequeueAfter: orderRetry}, r.saveRecord(ctx, key)
	}
	isBusy := slices.ContainsFunc(tasks.Items, func(t v1alpha1.EtcdMemberTask) bool { return !t.Status.Phase.Finished() })
	if order == nil || automatic.ExplainStop(order) != "" || isBusy {
		return reconcile.Result{}, nil
	}
	members, err := core.MembersOf(ctx, r.cache, key)
	members = slices.DeleteFunc(members, func(m v1alpha1.EtcdMember) bool { return unreadySince(&m).IsZero() })
	if err != nil || len(members) != 1 {
		return reconcile.Result{}, err
	}
	if left := automatic.DueAt(order, unreadySince(&members[0])).Sub(r.now()); left > 0 {
		return reconcile.Result{RequeueAfter: left}, nil
	}
	if err := r.begin(ctx, key, spec.Object, tasks.Items); err != nil && ctx.Err() == nil {
		r.recorder.Eventf(spec.Object, nil, corev1.EventTypeWarning, "NotReplaced", "Replace",
			"%s is not replaced automatically: %.900s", members[0].Name, err.Error())
	}
	return reconcile.Result{RequeueAfter: orderRetry}, nil
}

// begin creates the task for an overdue member, if the cluster shows a proof. earlier are the cluster's finished tasks.
func (r *orderReconciler) begin(ctx context.Context, key model.Key, workload client.Object, earlier []v1alpha1.EtcdMemberTask) error {
	if isBusy, err := r.isAnyOrderAtWork(ctx); err != nil || isBusy {
		return err
	}
	t, err := r.propose(ctx, key)
	if t == nil {
		return err
	}
	planner.SetNotAfter(t, r.now().Add(orderStartsWithin))
	r.created = client.ObjectKeyFromObject(t)
	if err := r.client.Create(ctx, t, client.FieldOwner(v1alpha1.FieldManagerController)); err != nil {
		return client.IgnoreAlreadyExists(err)
	}
	member := t.Spec.Members[0].Name
	r.recorder.Eventf(workload, t, corev1.EventTypeWarning, "AutomaticReplacement", "Replace",
		"task/%s replaces %s, because %s", t.Name, member, safety.DescribeCause(task.AutomaticOf(t).Cause, member))
	// Otherwise, a lasting cause would leave hundreds of rejected tasks. A task that stays expires in a week.
	for i := range earlier {
		if old := &earlier[i]; task.AutomaticOf(old) != nil && old.Status.Phase == v1alpha1.TaskRejected {
			_ = r.client.Delete(ctx, old, client.Preconditions{UID: &old.UID})
		}
	}
	// The new task causes another reconciliation, which repeats a failed attempt to record the task.
	_ = r.saveRecord(ctx, key)
	return nil
}

// isAnyOrderAtWork reports whether an automatic task of any cluster is making progress.
func (r *orderReconciler) isAnyOrderAtWork(ctx context.Context) (bool, error) {
	tasks := &v1alpha1.EtcdMemberTaskList{}
	if err := r.cache.List(ctx, tasks, client.UnsafeDisableDeepCopy); err != nil {
		return false, fmt.Errorf("listing EtcdMemberTasks: %w", err)
	}
	if slices.ContainsFunc(tasks.Items, func(t v1alpha1.EtcdMemberTask) bool { return planner.BlocksOtherOrders(&t) }) {
		return true, nil
	}
	last := &v1alpha1.EtcdMemberTask{}
	if r.created.Name != "" {
		if err := r.server.Get(ctx, r.created, last); client.IgnoreNotFound(err) != nil {
			return false, fmt.Errorf("reading EtcdMemberTask %s: %w", r.created, err)
		}
	}
	return planner.BlocksOtherOrders(last), nil
}

// updatedRecord returns the record that a workload should have, and whether the workload has another one.
func (r *orderReconciler) updatedRecord(workload client.Object, tasks []v1alpha1.EtcdMemberTask) (_ model.OrderRecord, isOutdated bool) {
	stored := safety.ParseOrderRecord(workload.GetAnnotations()[v1alpha1.AnnotationReplaceRecord])
	updated := planner.UpdateOrderRecord(stored, tasks, r.now())
	return updated, safety.FormatOrderRecord(updated) != safety.FormatOrderRecord(stored)
}

// saveRecord updates the record from the API server's objects, because a task that the cache lacks would count as deleted.
func (r *orderReconciler) saveRecord(ctx context.Context, key model.Key) error {
	spec, err := core.ReadSpec(ctx, r.server, key)
	if err != nil || spec == nil {
		return err
	}
	tasks := &v1alpha1.EtcdMemberTaskList{}
	if err := r.server.List(ctx, tasks, client.InNamespace(key.Namespace)); err != nil {
		return fmt.Errorf("listing the tasks in namespace %s: %w", key.Namespace, err)
	}
	own := slices.DeleteFunc(tasks.Items, func(t v1alpha1.EtcdMemberTask) bool { return task.Key(&t) != key })
	record, isOutdated := r.updatedRecord(spec.Object, own)
	if !isOutdated {
		return nil
	}
	workload, before := spec.Object, spec.Object.DeepCopyObject().(client.Object)
	annotations := labels.Merge(workload.GetAnnotations(), labels.Set{v1alpha1.AnnotationReplaceRecord: safety.FormatOrderRecord(record)})
	workload.SetAnnotations(annotations)
	patch := client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})
	if err := r.client.Patch(ctx, workload, patch, client.FieldOwner(v1alpha1.FieldManagerController)); err != nil {
		return fmt.Errorf("setting annotation %s of %s in namespace %s: %w", v1alpha1.AnnotationReplaceRecord, key.Resource(), key.Namespace, err)
	}
	if record.Stopped != "" {
		r.recorder.Eventf(workload, nil, corev1.EventTypeWarning, "AutomaticReplacementStopped", "Replace",
			"the standing order has stopped, because %s. Fix the cause, and give the order again", record.Stopped)
	}
	return nil
}
