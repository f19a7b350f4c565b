package core

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/client-go/dynamic"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/recorder"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// podPollInterval is the polling interval for pods and for etcd's membership, which are not watched.
	podPollInterval = 5 * time.Second
	// claimPollInterval is the polling interval for the PVCs of a deleted StatefulSet, which can remain for years.
	claimPollInterval = 5 * time.Minute
)

// Reasons of Events and of the conditions Reconciling and Stalled that MembersReconciler writes.
const (
	reasonMemberCreated     = "MemberCreated"
	reasonMemberDeleted     = "MemberDeleted"
	reasonMemberRemoved     = "MemberRemoved"
	reasonNotOurs           = "NotOurs"
	reasonCantCreate        = "CantCreate"
	reasonNotUnderstood     = "NotUnderstood"
	reasonTaskUnfinished    = "TaskUnfinished"
	reasonPodRemains        = "PodRemains"
	reasonScalingIn         = "ScalingIn"
	reasonCantAsk           = "MembersNotAsked"
	reasonNotHealthy        = "MembersNotHealthy"
	reasonMembershipDiffers = "MembershipDiffers"
	reasonMembershipChanges = "MembershipChanges"
	reasonNoQuorum          = "NoQuorum"
)

// MembersReconciler maintains one EtcdMember and one heartbeat Lease for each replica of every Etcd, and of every StatefulSet with the
// label v1alpha1.LabelCluster. The objects are created as soon as the workload exists. They are deleted when the workload is scaled in or
// deleted, unless a task needs them.
//
// After a StatefulSet is scaled in, the reconciler first removes the members from etcd's membership, one at a time, if that is safe. The
// reconciler does not change objects that other programs have created.
type MembersReconciler struct {
	// Asker queries the members before one is removed from the membership. If Asker is nil, TCP is used.
	Asker MemberQuerier

	cache   client.Reader
	live    client.Reader
	client  client.Client
	dynamic dynamic.Interface
	events  recorder.EventRecorder
	// noTasks is true if EtcdMemberTasks are not read. See Options.WithTasks.
	noTasks bool
}

// SetupWithManager registers the reconciler.
func (r *MembersReconciler) SetupWithManager(mgr manager.Manager) error {
	if err := AddIndexes(mgr); err != nil {
		return err
	}
	if err := defaultQuerier(mgr.GetConfig(), &r.Asker); err != nil {
		return err
	}
	r.cache, r.live, r.client, r.events = mgr.GetCache(), mgr.GetAPIReader(), mgr.GetClient(), mgr.GetEventRecorder(v1alpha1.FieldManagerController)
	var err error
	if r.dynamic, err = dynamic.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient()); err != nil {
		return fmt.Errorf("making a client: %w", err)
	}
	b := builder.TypedControllerManagedBy[model.Key](mgr).Named("etcdmembers").
		Watches(&appsv1.StatefulSet{}, ToSet, builder.WithPredicates(SpecChanged)).
		Watches(&v1alpha1.EtcdMember{}, ToCluster,
			builder.WithPredicates(predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool { return needsReconcile(e.ObjectOld, e.ObjectNew) }})).
		Watches(&coordinationv1.Lease{}, r.toClusterOfLease(), builder.WithPredicates(leaseGone)).
		WithOptions(controller.TypedOptions[model.Key]{MaxConcurrentReconciles: 4})
	if !r.noTasks {
		b = b.Watches(&v1alpha1.EtcdMemberTask{}, ToCluster, builder.WithPredicates(predicate.Funcs{UpdateFunc: hasPhaseChanged}))
	}
	c, err := b.Build(r)
	if err != nil {
		return fmt.Errorf("setting up the reconciler of EtcdMembers: %w", err)
	}
	return WatchEtcds(mgr, c)
}

// needsReconcile reports whether an update of an EtcdMember needs a reconciliation. Routine status publications do not.
func needsReconcile(before, after client.Object) bool {
	a, b := before.(*v1alpha1.EtcdMember), after.(*v1alpha1.EtcdMember)
	edited := a.Generation != b.Generation || !maps.Equal(a.Labels, b.Labels) || !maps.Equal(a.Annotations, b.Annotations)
	deletionChanged := !slices.Equal(a.Finalizers, b.Finalizers) || a.DeletionTimestamp.IsZero() != b.DeletionTimestamp.IsZero()
	membershipChanged := isVoter(a) != isVoter(b) || a.Status.ClusterID != b.Status.ClusterID
	return edited || deletionChanged || !equality.Semantic.DeepEqual(a.OwnerReferences, b.OwnerReferences) || membershipChanged
}

// errChanged means that an object has changed since it was read.
var errChanged = errors.New("the object has changed since it was read")

// Reconcile creates, corrects and deletes the EtcdMembers of one cluster.
func (r *MembersReconciler) Reconcile(ctx context.Context, key model.Key) (reconcile.Result, error) {
	result, err := r.reconcile(ctx, key)
	if errors.Is(err, errChanged) {
		return reconcile.Result{RequeueAfter: time.Second}, nil
	}
	return result, err
}

func (r *MembersReconciler) reconcile(ctx context.Context, key model.Key) (reconcile.Result, error) {
	spec, err := ReadSpec(ctx, r.cache, key)
	switch {
	case IsNoKind(err):
		return reconcile.Result{}, nil // When the kind Etcd is installed, all Etcds are reconciled.
	case isInvalidSpec(err):
		if spec != nil {
			r.events.Eventf(spec.Object, nil, corev1.EventTypeWarning, reasonNotUnderstood, "Reconcile", "%s", Clip(err.Error(), MaxNote))
		}
		return reconcile.Result{}, reconcile.TerminalError(err)
	case err != nil:
		return reconcile.Result{}, err
	}
	members, err := MembersOf(ctx, r.cache, key)
	if err != nil {
		return reconcile.Result{}, err
	}
	if spec == nil {
		return r.deleteOrphanedMembers(ctx, key, members)
	}
	if !spec.Kept || !spec.Object.GetDeletionTimestamp().IsZero() {
		return reconcile.Result{}, nil // During a deletion, wait until the workload is gone.
	}
	desired := map[string]bool{}
	var errs []error
	for _, m := range spec.Members() {
		desired[m.Name] = true
		errs = append(errs, r.ensure(ctx, spec, m, members))
	}
	if err := errors.Join(errs...); err != nil {
		return reconcile.Result{}, err
	}
	surplus := slices.DeleteFunc(members, func(m v1alpha1.EtcdMember) bool { return desired[m.Name] })
	if len(surplus) == 0 {
		return reconcile.Result{}, nil
	}
	return r.prune(ctx, spec, surplus)
}
