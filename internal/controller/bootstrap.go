package controller

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/recorder"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Reasons of BootstrapReconciler's Events.
const (
	reasonBootstrapPermitted = "FoundingPermitted"
	reasonBootstrapRefused   = "FoundingRefused"
	reasonClusterIDRecorded  = "ClusterIDRecorded"
)

// BootstrapReconciler issues bootstrap permits to the members of a new StatefulSet that has v1alpha1.AnnotationBootstrap. Permits are
// issued only once, and only if there is no evidence that a cluster with that name exists or has existed. The reconciler also writes the
// new cluster's ID into the bootstrap record, including records that the plugin created.
type BootstrapReconciler struct {
	cache   client.Reader
	live    client.Reader
	dynamic dynamic.Interface
	events  recorder.EventRecorder

	// recorded holds the UIDs of the bootstrap records that are known to contain a cluster ID. A recorded ID never changes.
	recorded sync.Map
}

// SetupWithManager registers the reconciler.
func (r *BootstrapReconciler) SetupWithManager(mgr manager.Manager) error {
	if err := core.AddIndexes(mgr); err != nil {
		return err
	}
	r.cache, r.live, r.events = mgr.GetCache(), mgr.GetAPIReader(), mgr.GetEventRecorder(v1alpha1.FieldManagerController)
	var err error
	if r.dynamic, err = dynamic.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient()); err != nil {
		return fmt.Errorf("making a client: %w", err)
	}
	err = builder.TypedControllerManagedBy[model.Key](mgr).Named("etcdmember-founding"). // This name appears in metrics.
												Watches(&appsv1.StatefulSet{}, core.ToSet, builder.WithPredicates(core.SpecChanged)).
												Watches(&v1alpha1.EtcdMember{}, core.ToCluster, builder.WithPredicates(predicate.Funcs{
			UpdateFunc: func(e event.UpdateEvent) bool {
				a, b := e.ObjectOld.(*v1alpha1.EtcdMember), e.ObjectNew.(*v1alpha1.EtcdMember)
				return a.UID != b.UID || a.Status.ClusterID != b.Status.ClusterID || (a.Spec.Bootstrap == nil) != (b.Spec.Bootstrap == nil)
			},
		})).
		Watches(newRecordMeta(), recordToCluster, builder.WithPredicates(predicate.AnnotationChangedPredicate{}), builder.OnlyMetadata).
		WithOptions(controller.TypedOptions[model.Key]{MaxConcurrentReconciles: 2}).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the reconciler of bootstraps: %w", err)
	}
	return nil
}

// recordToCluster maps a bootstrap record to its cluster.
var recordToCluster = handler.TypedEnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []model.Key {
	prefix := v1alpha1.BootstrapRecordName(v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindStatefulSet})
	name, ok := strings.CutPrefix(o.GetName(), prefix)
	if !ok || o.GetLabels()[v1alpha1.LabelComponent] != v1alpha1.ComponentBootstrapRecord {
		return nil
	}
	return []model.Key{{Namespace: o.GetNamespace(), Kind: model.KindStatefulSet, Name: name}}
})

// Reconcile bootstraps one cluster, or records its ID.
func (r *BootstrapReconciler) Reconcile(ctx context.Context, key model.Key) (reconcile.Result, error) {
	if key.Kind != model.KindStatefulSet {
		return reconcile.Result{}, nil // etcd-druid bootstraps its clusters itself
	}
	record := newRecordMeta()
	err := r.cache.Get(ctx, types.NamespacedName{Namespace: key.Namespace, Name: bootstrap.RecordName(key)}, record)
	switch {
	case apierrors.IsNotFound(err):
		record = nil
	case err != nil:
		return reconcile.Result{}, fmt.Errorf("reading the metadata of ConfigMap %s/%s: %w", key.Namespace, bootstrap.RecordName(key), err)
	}
	complete := record != nil && record.Annotations[v1alpha1.AnnotationComplete] != ""
	if complete {
		if err := r.recordClusterID(ctx, key, record.UID); err != nil {
			return reconcile.Result{}, err
		}
	}
	spec, err := core.ReadSpec(ctx, r.cache, key)
	if err != nil || spec == nil || !isBootstrapRequested(spec) {
		return reconcile.Result{}, client.IgnoreNotFound(core.IgnoreNotUnderstood(err))
	}
	members, err := core.MembersOf(ctx, r.cache, key)
	if err != nil {
		return reconcile.Result{}, err
	}
	c := bootstrap.Cluster{Key: key}
	if complete {
		if isLeftOver(spec, record, members) {
			r.reportRefusal(ctx, spec, fmt.Errorf("ConfigMap %s in namespace %s is older than %s and records a former cluster of that name, so no bootstrap permit was given. %s",
				record.Name, key.Namespace, key.Resource(), c.HowToOverrule()))
		}
		return reconcile.Result{}, nil
	}
	there := map[string]bool{}
	for _, m := range members {
		if m.DeletionTimestamp.IsZero() {
			there[m.Name] = true
		}
	}
	for _, m := range spec.Members() {
		c.Members = append(c.Members, m.Name)
		if !there[m.Name] {
			return reconcile.Result{}, nil // Creating the EtcdMember triggers another reconciliation.
		}
	}
	err = r.bootstrap(ctx, spec, c)
	if bootstrap.IsRefused(err) {
		r.reportRefusal(ctx, spec, err)
		return reconcile.Result{}, nil // Do not retry until something changes.
	}
	return reconcile.Result{}, err
}

// reportRefusal reports why a cluster is not bootstrapped.
func (r *BootstrapReconciler) reportRefusal(ctx context.Context, spec *core.ClusterSpec, why error) {
	r.events.Eventf(spec.Set, nil, corev1.EventTypeWarning, reasonBootstrapRefused, "Bootstrap", "%s", core.Clip(why.Error(), core.MaxNote))
	log.FromContext(ctx).Info("Not bootstrapping a cluster", "cluster", spec.Key.Resource(), "namespace", spec.Key.Namespace, "because", why.Error())
}

// isLeftOver reports whether a bootstrap record belongs to an earlier StatefulSet with the same name. That is the case if the record is
// older than the current StatefulSet, and no member reports a cluster ID.
func isLeftOver(spec *core.ClusterSpec, record metav1.Object, members []v1alpha1.EtcdMember) bool {
	made, recorded := spec.Set.CreationTimestamp, record.GetCreationTimestamp()
	return recorded.Before(&made) && !slices.ContainsFunc(members, func(m v1alpha1.EtcdMember) bool { return m.Status.ClusterID != "" })
}

// isBootstrapRequested reports whether a StatefulSet requests the bootstrap of its cluster.
func isBootstrapRequested(spec *core.ClusterSpec) bool {
	sizeFits := spec.Replicas > 0 && spec.Replicas <= v1alpha1.MaxInitialMembers
	return spec.Kept && spec.Object.GetDeletionTimestamp().IsZero() && spec.Set.Annotations[v1alpha1.AnnotationBootstrap] == "true" && sizeFits
}

// bootstrap bootstraps a cluster, or resumes an interrupted bootstrap. All decisions are based on uncached reads.
func (r *BootstrapReconciler) bootstrap(ctx context.Context, cached *core.ClusterSpec, c bootstrap.Cluster) error {
	spec, err := core.ReadSpec(ctx, r.live, c.Key)
	if err != nil {
		return err
	}
	requested := spec != nil && isBootstrapRequested(spec)
	if !requested || spec.Set.UID != cached.Set.UID || spec.Replicas != cached.Replicas || spec.Start != cached.Start {
		return nil // The cache is stale. The next update triggers another reconciliation.
	}
	p := &bootstrap.Procedure{Cluster: c, Writer: bootstrap.Writer{Client: r.dynamic, FieldManager: v1alpha1.FieldManagerController}, Unattended: true}
	if err := p.ReadRecord(ctx); err != nil {
		return err
	}
	if p.Record != nil && bootstrap.IsComplete(p.Record) && bootstrap.IsRecord(p.Record, c.Key) {
		return nil // The requested bootstrap is already complete.
	}
	if err := givePermits(ctx, p, spec.Set); err != nil {
		_, failed := p.RecordExisting(ctx, err, time.Now())
		return cmp.Or(failed, err)
	}
	r.events.Eventf(spec.Set, nil, corev1.EventTypeNormal, reasonBootstrapPermitted, "Bootstrap", "Permitted %s to bootstrap a cluster once. "+
		"The permit is recorded in ConfigMap %s", strings.Join(c.Members, ", "), p.Record.GetName())
	return nil
}

func givePermits(ctx context.Context, p *bootstrap.Procedure, set *appsv1.StatefulSet) error {
	if err := p.Check(ctx, set); err != nil {
		return err
	}
	if _, err := p.CreateRecord(ctx, time.Now()); err != nil {
		return err
	}
	_, err := p.GivePermits(ctx, nil)
	return err
}

// recordClusterID writes the cluster ID into the bootstrap record as soon as a majority of the initial members publishes the same ID.
func (r *BootstrapReconciler) recordClusterID(ctx context.Context, key model.Key, uid types.UID) error {
	if _, known := r.recorded.Load(uid); known {
		return nil
	}
	members, err := core.MembersOf(ctx, r.cache, key)
	if err != nil {
		return err
	}
	ids := map[string]v1alpha1.EtcdID{}
	for _, m := range members {
		if m.Status.ClusterID != "" {
			ids[m.Name] = m.Status.ClusterID
		}
	}
	if len(ids) == 0 {
		return nil
	}
	writer := bootstrap.Writer{Client: r.dynamic, FieldManager: v1alpha1.FieldManagerController}
	record, err := writer.Get(ctx, bootstrap.Cluster{Key: key})
	if err != nil || record == nil || !bootstrap.IsRecord(record, key) {
		return err
	}
	data := bootstrap.Data(record)
	if data[v1alpha1.BootstrapKeyClusterID] == "" {
		initial := slices.Sorted(maps.Keys(ids)) // Use all members if the record lists none.
		if names := data[v1alpha1.BootstrapKeyMembers]; names != "" {
			initial = strings.Split(names, ",")
		}
		id := majorityClusterID(initial, ids)
		if id == "" {
			return nil
		}
		if record, err = writer.RecordClusterID(ctx, record, id); err != nil {
			return err
		}
		log.FromContext(ctx).Info("Recorded the ID of a cluster", "cluster", key.Resource(), "namespace", key.Namespace, "id", id)
		if spec, err := core.ReadSpec(ctx, r.cache, key); err == nil && spec != nil {
			r.events.Eventf(spec.Object, nil, corev1.EventTypeNormal, reasonClusterIDRecorded, "Record", "Recorded the new cluster's ID in ConfigMap %s: %s", record.GetName(), id)
		}
	}
	r.recorded.Store(record.GetUID(), true)
	return nil
}

// majorityClusterID returns the cluster ID that more than half of the members publish, or an empty ID if there is none.
func majorityClusterID(members []string, ids map[string]v1alpha1.EtcdID) v1alpha1.EtcdID {
	count := map[v1alpha1.EtcdID]int{}
	for _, m := range members {
		if id := ids[m]; id != "" {
			if count[id]++; count[id] >= model.Quorum(len(members)) {
				return id
			}
		}
	}
	return ""
}
