package controller

import (
	"context"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// maxDefragDelay is the longest delay with which a scheduled defragmentation can still start, for example after a controller restart or
	// while the cluster is busy.
	maxDefragDelay = 10 * time.Minute
	// defragRetry is the interval between attempts to start a defragmentation that is due.
	defragRetry = 30 * time.Second
)

// defragScheduler creates the tasks that v1alpha1.AnnotationDefragSchedule asks for. It reads only the cache.
type defragScheduler struct {
	cache    client.Reader
	client   client.Client
	recorder events.EventRecorder
	now      func() time.Time
}

// SetupWithManager registers the reconciler.
func (r *defragScheduler) SetupWithManager(mgr manager.Manager) error {
	r.cache, r.client, r.recorder, r.now = mgr.GetCache(), mgr.GetClient(), mgr.GetEventRecorder("etcdmember-controller"), time.Now
	if err := core.AddIndexes(mgr); err != nil {
		return err
	}
	c, err := controller.NewTyped("defrag-schedules", mgr, controller.TypedOptions[model.Key]{Reconciler: r})
	if err == nil {
		err = c.Watch(source.TypedKind[client.Object](mgr.GetCache(), &appsv1.StatefulSet{}, core.ToSet, core.SpecChanged))
	}
	if err != nil {
		return fmt.Errorf("setting up the reconciler of scheduled defragmentations: %w", err)
	}
	return core.WatchEtcds(mgr, c)
}

// Reconcile creates a cluster's task if a defragmentation is due, and requeues for the next scheduled time.
func (r *defragScheduler) Reconcile(ctx context.Context, key model.Key) (reconcile.Result, error) {
	var workload client.Object = &appsv1.StatefulSet{}
	if key.Kind == model.KindEtcd {
		workload = core.NewEtcd()
	}
	if err := r.cache.Get(ctx, client.ObjectKey{Namespace: key.Namespace, Name: key.Name}, workload); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	text := workload.GetAnnotations()[v1alpha1.AnnotationDefragSchedule]
	if owner := metav1.GetControllerOf(workload); text == "" || (owner != nil && owner.Kind == core.EtcdKind.Kind) {
		return reconcile.Result{}, nil
	}
	policy, err := planner.ParseDefragPolicy(text)
	if err != nil {
		r.warn(workload, err)
		return reconcile.Result{}, nil // Do not retry until the annotation changes.
	}
	now := r.now()
	// Find the most recent scheduled time that has passed. ParseDefragPolicy has already validated the schedule.
	var due time.Time
	next, _ := planner.NextRun(policy.Schedule, now.Add(-maxDefragDelay))
	for ; !next.IsZero() && !next.After(now); next, _ = planner.NextRun(policy.Schedule, next) {
		due = next
	}
	again := next.Sub(now)
	if !due.IsZero() {
		again = min(again, defragRetry)
		if err := r.createScheduledTask(ctx, key, workload, policy, due); err != nil {
			r.warn(workload, err)
		}
	}
	return reconcile.Result{RequeueAfter: again}, nil
}

// createScheduledTask creates the task for a scheduled time, unless the task exists, the cluster is busy, or no member needs defragmentation.
func (r *defragScheduler) createScheduledTask(ctx context.Context, key model.Key, workload client.Object, policy planner.DefragPolicy, due time.Time) error {
	busy, err := core.UnfinishedTasks(ctx, r.cache, key)
	if err != nil || len(busy) > 0 {
		return err
	}
	members, err := core.MembersOf(ctx, r.cache, key)
	if err != nil {
		return err
	}
	c, err := modelOf(r.now(), key, members, workload)
	if err == nil && len(members) == 0 && c.Wanted.Or(0) > 0 {
		err = fmt.Errorf("the cluster has no EtcdMembers. Create them with '%s'", advice.Plugin("adopt").For(key))
	}
	if err != nil || len(members) == 0 {
		return err
	}
	t, err := policy.Task(c)
	if err != nil || t == nil {
		return err
	}
	task.SetName(t, due.Format(time.RFC3339))
	planner.SetNotAfter(t, r.now().Add(maxDefragDelay))
	if r.cache.Get(ctx, client.ObjectKeyFromObject(t), &v1alpha1.EtcdMemberTask{}) == nil {
		return nil
	}
	return client.IgnoreAlreadyExists(r.client.Create(ctx, t, client.FieldOwner(v1alpha1.FieldManagerController)))
}

func (r *defragScheduler) warn(workload client.Object, err error) {
	r.recorder.Eventf(workload, nil, corev1.EventTypeWarning, "NotDefragmented", "Schedule", "can't begin the scheduled defragmentation: %.900s", err.Error())
}
