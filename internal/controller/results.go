package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshotreport"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/snapshotjob"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/observe"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// resultsReconciler publishes on each EtcdMember what tasks have established about the member, so that the facts outlive the tasks. These are
// status.lastComparison, and for a member with an agent the restoration by a task and the reason for a defragmentation.
// The observer publishes these two for other members. status.lastVerification outlives status.action in the same way.
type resultsReconciler struct {
	querier core.MemberQuerier
	cache   client.Reader
	client  client.Client
	jobs    *snapshotjob.Client

	// repeatedAt is when the comparison of a cluster with a difference was last repeated, by the cluster's key.
	repeatedAt sync.Map
}

// SetupWithManager registers the reconciler.
func (r *resultsReconciler) SetupWithManager(mgr manager.Manager) error {
	r.cache, r.client = mgr.GetCache(), mgr.GetClient()
	api, err := kubeclient.New(mgr.GetConfig())
	if err != nil {
		return err
	}
	r.jobs = snapshotjob.New(api)
	err = builder.TypedControllerManagedBy[model.Key](mgr).Named("etcdmember-results").
		Watches(&v1alpha1.EtcdMember{}, core.ToCluster, builder.WithPredicates(predicate.Funcs{UpdateFunc: hasOtherData})).
		Watches(&v1alpha1.EtcdMemberTask{}, core.ToCluster, builder.WithPredicates(predicate.Funcs{UpdateFunc: hasNewResult})).
		WithOptions(controller.TypedOptions[model.Key]{MaxConcurrentReconciles: 8}).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the reconciler of the results of tasks: %w", err)
	}
	return nil
}

func hasOtherData(e event.UpdateEvent) bool {
	a, b := &e.ObjectOld.(*v1alpha1.EtcdMember).Status, &e.ObjectNew.(*v1alpha1.EtcdMember).Status
	same := equality.Semantic.DeepEqual
	if !same(a.LastDefragmentation, b.LastDefragmentation) || !same(lifecycle.LastVerification(b), b.LastVerification) {
		return true
	}
	return a.ID != b.ID || a.ClusterID != b.ClusterID || !same(a.LastRestoration, b.LastRestoration) || !same(a.LastComparison, b.LastComparison)
}

func hasNewResult(e event.UpdateEvent) bool {
	a, b := e.ObjectOld.(*v1alpha1.EtcdMemberTask), e.ObjectNew.(*v1alpha1.EtcdMemberTask)
	return a.Status.Phase.Finished() != b.Status.Phase.Finished() || !equality.Semantic.DeepEqual(onlyComparisons(a).Status, onlyComparisons(b).Status)
}

// onlyComparisons returns a task without anything but its comparisons that have member IDs. The comparisons of earlier releases are not published,
// because they do not say whether the majority started empty.
func onlyComparisons(t *v1alpha1.EtcdMemberTask) *v1alpha1.EtcdMemberTask {
	only := &v1alpha1.EtcdMemberTask{Namespace: t.Namespace, Name: t.Name, Spec: v1alpha1.EtcdMemberTaskSpec{ClusterRef: t.Spec.ClusterRef}}
	if e := t.Status.Evidence; e != nil && (e.ComparedBefore != nil || e.ComparedAtEnd != nil) {
		only.Status.Evidence = &v1alpha1.TaskEvidence{ComparedBefore: e.ComparedBefore, ComparedAtEnd: e.ComparedAtEnd}
	}
	return only
}

// Reconcile publishes the results for the members of one cluster.
func (r *resultsReconciler) Reconcile(ctx context.Context, key model.Key) (reconcile.Result, error) {
	members, err := core.MembersOf(ctx, r.cache, key)
	if err != nil {
		return reconcile.Result{}, err
	}
	tasks := &v1alpha1.EtcdMemberTaskList{}
	if err := r.cache.List(ctx, tasks, append(core.InCluster(key), client.UnsafeDisableDeepCopy)...); err != nil {
		return reconcile.Result{}, fmt.Errorf("listing the EtcdMemberTasks of %s in namespace %s: %w", key.Resource(), key.Namespace, err)
	}
	comparisons, err := lastComparisons(key, members, tasks.Items)
	if err != nil {
		return reconcile.Result{}, err
	}
	if err := r.publish(ctx, members, tasks.Items, comparisons); err != nil {
		return reconcile.Result{}, err
	}
	// A CronJob that cannot be changed must not keep the comparison from being repeated.
	notPassed := r.passDifferences(ctx, key, members, comparisons)
	result, err := r.repeatComparison(ctx, key, members, tasks.Items, comparisons)
	if err = errors.Join(notPassed, err); err != nil {
		return reconcile.Result{}, err
	}
	return result, nil
}

// passDifferences keeps the cluster's scheduled snapshots away from wrong data. A cluster without any comparison costs no request, because its
// CronJob can name only members that are gone. That is not true after a restore, which can keep the IDs.
func (r *resultsReconciler) passDifferences(
	ctx context.Context, key model.Key, members []v1alpha1.EtcdMember, comparisons map[string]*v1alpha1.Comparison,
) error {
	isRestored := func(m v1alpha1.EtcdMember) bool {
		return m.Status.LastRestoration != nil && m.Status.LastRestoration.Reason == v1alpha1.ReasonRestoredByTask
	}
	if len(comparisons) == 0 && !slices.ContainsFunc(members, isRestored) {
		return nil
	}
	differences := snapshotreport.Differences{}
	for _, m := range members {
		if c := comparisons[m.Name]; c != nil {
			differences.Add(string(cmp.Or(c.MemberID, m.Status.ID)), model.ComparisonResult(c.Result))
		}
	}
	return r.jobs.PassDifferences(ctx, key, differences)
}

// lastComparisons returns status.lastComparison for each member that has one, by the member's name.
func lastComparisons(key model.Key, members []v1alpha1.EtcdMember, tasks []v1alpha1.EtcdMemberTask) (map[string]*v1alpha1.Comparison, error) {
	var objects []runtime.Object
	for i := range tasks {
		if only := onlyComparisons(&tasks[i]); only.Status.Evidence != nil {
			objects = append(objects, only)
		}
	}
	all := map[string]*v1alpha1.Comparison{}
	if len(objects) == 0 && !slices.ContainsFunc(members, func(m v1alpha1.EtcdMember) bool { return m.Status.LastComparison != nil }) {
		return all, nil
	}
	cluster, err := modelOf(time.Now(), key, members, objects...)
	if err != nil {
		return nil, err
	}
	for i := range cluster.Members {
		if c := cluster.LastComparison(&cluster.Members[i]); c != nil {
			all[cluster.Members[i].Name] = &v1alpha1.Comparison{
				Result: v1alpha1.ComparisonResult(c.Result), ComparedAt: new(metav1.NewTime(c.At)), Revision: c.Revision, MemberID: v1alpha1.EtcdID(c.MemberID), Task: c.Task,
			}
		}
	}
	return all, nil
}

// publish writes the results of those members whose status lacks them.
func (r *resultsReconciler) publish(ctx context.Context, members []v1alpha1.EtcdMember, tasks []v1alpha1.EtcdMemberTask, comparisons map[string]*v1alpha1.Comparison) error {
	for i := range members {
		m := &members[i]
		want := v1alpha1.EtcdMemberStatus{LastComparison: comparisons[m.Name], LastVerification: lifecycle.LastVerification(&m.Status)}
		if core.PublishedBy(m) == v1alpha1.PublisherAgent {
			want.LastRestoration = observe.RestorationByTask(tasks, m)
			if reason := observe.DefragmentationReason(tasks, m.Name, m.Status.LastDefragmentation); reason != "" {
				want.LastDefragmentation = &v1alpha1.Defragmentation{Reason: reason}
			}
		}
		if !needsResults(m, &want) {
			continue
		}
		status, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&want)
		if err != nil {
			return fmt.Errorf("encoding the status of EtcdMember %s/%s: %w", m.Namespace, m.Name, err)
		}
		if len(status) == 0 {
			status = nil
		}
		if err := core.ApplyStatus(ctx, r.client, m, v1alpha1.FieldManagerResults, status, false); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	return nil
}

// needsResults reports whether a member's status differs from the results.
func needsResults(m *v1alpha1.EtcdMember, want *v1alpha1.EtcdMemberStatus) bool {
	has := m.Status.LastRestoration
	same := equality.Semantic.DeepEqual
	if !same(want.LastComparison, m.Status.LastComparison) || !same(want.LastVerification, m.Status.LastVerification) {
		return true
	}
	if d := m.Status.LastDefragmentation; d != nil && core.PublishedBy(m) == v1alpha1.PublisherAgent {
		if hasReason := d.Reason == v1alpha1.DefragmentationReasonTask; hasReason != (want.LastDefragmentation != nil) {
			return true
		}
	}
	if want.LastRestoration != nil {
		return !same(want.LastRestoration, has)
	}
	// An agent's later restoration replaces only the fields that the agent sets. The fields about the loss must be released.
	hasStaleLoss := has != nil && has.Reason != v1alpha1.ReasonRestoredByTask && has.WritesMayBeLost != nil
	return hasStaleLoss && core.Manages(m, v1alpha1.FieldManagerResults, "status")
}
