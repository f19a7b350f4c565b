package controller

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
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

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/controller/internal/core"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ConditionsReconciler writes the health of a cluster to each of its EtcdMembers, as conditions ClusterReady and
// ClusterAllMembersReady. It derives them from what the members publish and from their heartbeats, see health.ClusterConditions.
// They are the same on all members, so that scripts can wait on any of them.
type ConditionsReconciler struct {
	Heartbeats *Heartbeats
	// Metrics exports the clusters. Nil: they are not exported.
	Metrics *Metrics

	cache      client.Reader
	client     client.Client
	livenessOf core.LivenessFunc

	// missing is when the StatefulSet of a cluster that has members was first found missing, by its key.
	missing sync.Map
}

// madeAnewWithin is how long a StatefulSet may be missing before the conditions change: a roll of volumes deletes it and creates
// it again.
const madeAnewWithin = 15 * time.Second

// SetupWithManager registers it.
func (r *ConditionsReconciler) SetupWithManager(mgr manager.Manager) error {
	if err := core.AddIndexes(mgr); err != nil {
		return err
	}
	r.cache, r.client, r.livenessOf = mgr.GetCache(), mgr.GetClient(), core.LivenessBy(r.Heartbeats)
	c, err := builder.TypedControllerManagedBy[model.Key](mgr).Named("etcdmember-conditions").
		Watches(&appsv1.StatefulSet{}, core.ToSet, builder.WithPredicates(core.SpecChanged)).
		Watches(&v1alpha1.EtcdMember{}, core.ToCluster, builder.WithPredicates(predicate.Funcs{UpdateFunc: clusterMatters})).
		WithOptions(controller.TypedOptions[model.Key]{MaxConcurrentReconciles: 4}).
		Build(r)
	if err != nil {
		return fmt.Errorf("setting up the reconciler of conditions: %w", err)
	}
	return core.WatchEtcds(mgr, c)
}

// clusterMatters reports whether a member has published anything that may change the conditions of its cluster.
func clusterMatters(e event.UpdateEvent) bool {
	a, b := e.ObjectOld.(*v1alpha1.EtcdMember), e.ObjectNew.(*v1alpha1.EtcdMember)
	otherIdentity := a.UID != b.UID || a.Status.ID != b.Status.ID || a.Status.ClusterID != b.Status.ClusterID
	otherPublisher := withdrawn(b) || core.PublishedBy(a) != core.PublishedBy(b)
	otherState := core.ReadyReason(a) != core.ReadyReason(b) || a.Status.State != b.Status.State || a.Status.SubState != b.Status.SubState
	return otherIdentity || otherPublisher || otherState || !equality.Semantic.DeepEqual(a.Status.LastRestoration, b.Status.LastRestoration)
}

// withdrawn reports whether an agent has withdrawn the conditions, because no controller was there.
func withdrawn(m *v1alpha1.EtcdMember) bool {
	return slices.ContainsFunc(m.Status.Conditions, func(c metav1.Condition) bool { return c.Reason == v1alpha1.ClusterReasonControllerLost })
}

// Reconcile writes the conditions of one cluster.
func (r *ConditionsReconciler) Reconcile(ctx context.Context, key model.Key) (reconcile.Result, error) {
	members, err := core.MembersOf(ctx, r.cache, key)
	if err != nil || len(members) == 0 {
		r.missing.Delete(key)
		if err == nil {
			r.Metrics.withoutMembers(ctx, r.cache, key)
		}
		return reconcile.Result{}, err
	}
	spec, err := core.ReadSpec(ctx, r.cache, key)
	if err := core.IgnoreNotUnderstood(err); err != nil {
		return reconcile.Result{}, err
	}
	if err != nil {
		spec = nil // The desired number of members is unknown.
	}
	now := time.Now()
	if spec != nil || err != nil || key.Kind != model.KindStatefulSet {
		r.missing.Delete(key)
	} else if since, _ := r.missing.LoadOrStore(key, now); now.Sub(since.(time.Time)) < madeAnewWithin {
		return reconcile.Result{RequeueAfter: madeAnewWithin - now.Sub(since.(time.Time))}, nil
	}
	c, again, decided, err := r.judged(now, key, spec, members)
	if err != nil {
		return reconcile.Result{}, err
	}
	r.Metrics.judged(c, decided, now)
	if !decided {
		return reconcile.Result{RequeueAfter: again}, nil
	}
	conditions := health.ClusterConditions(*c, now)
	for i := range members {
		if _, err := core.ApplyConditions(ctx, r.client, &members[i], v1alpha1.FieldManagerConditions, conditions); client.IgnoreNotFound(err) != nil {
			return reconcile.Result{}, err
		}
	}
	return reconcile.Result{RequeueAfter: again}, nil
}

// judged is a cluster with the state of its members' heartbeats, and when to reconcile again. decided is false until all
// heartbeats were watched for long enough: until then the conditions stay as they are.
func (r *ConditionsReconciler) judged(now time.Time, key model.Key, spec *core.ClusterSpec, members []v1alpha1.EtcdMember) (c *model.Cluster, again time.Duration, decided bool, err error) {
	var objects []runtime.Object
	if spec != nil {
		objects = append(objects, spec.Object)
	}
	for i := range members {
		objects = append(objects, &members[i])
	}
	if c, err = modelOf(now, key, objects...); err != nil {
		return nil, 0, false, err
	}
	beats := map[string]model.Fact[time.Time]{}
	decided = true
	for i := range members {
		m := &members[i]
		if m.Status.PublishedBy == nil {
			continue // Its status was never published.
		}
		is, next := r.livenessOf(m)
		switch is {
		case core.Undecided:
			decided = false
		case core.Alive:
			beats[m.Name] = model.Known(now, model.SourceHeartbeat, now) // fresh, as Heartbeats has judged
		case core.Lost:
			beats[m.Name] = model.Known(time.Time{}, model.SourceHeartbeat, time.Time{})
			next = r.Heartbeats.LostAfter // A heartbeat that returns causes no event if the status has not changed.
		}
		if next += 2 * time.Second; again == 0 || next < again {
			again = next
		}
	}
	for i := range c.Members {
		m := &c.Members[i]
		m.Heartbeat, m.NoHeartbeat = beats[m.Name], false
	}
	if !decided {
		again = min(again, core.ProbeEvery)
	}
	return c, again, decided, nil
}
