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

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ConditionsReconciler writes a cluster's health to each EtcdMember, as the conditions ClusterReady and ClusterAllMembersReady.
// health.ClusterConditions derives the conditions from the members' published status and heartbeats. All members get the same conditions,
// so scripts can wait on any member.
type ConditionsReconciler struct {
	Heartbeats *core.Heartbeats
	// Metrics exports the state of the clusters. If Metrics is nil, nothing is exported.
	Metrics *Metrics

	cache      client.Reader
	client     client.Client
	livenessOf core.LivenessFunc

	// missing maps the key of a cluster with EtcdMembers to the time when the StatefulSet was first found to be missing.
	missing sync.Map
}

// recreationGracePeriod is how long a StatefulSet can be missing before the conditions change. The delay is needed because a roll of volumes
// deletes and recreates the StatefulSet.
const recreationGracePeriod = 15 * time.Second

// SetupWithManager registers the reconciler.
func (r *ConditionsReconciler) SetupWithManager(mgr manager.Manager) error {
	if err := core.AddIndexes(mgr); err != nil {
		return err
	}
	if err := core.ShareHeartbeats(mgr, &r.Heartbeats); err != nil {
		return err
	}
	r.cache, r.client, r.livenessOf = mgr.GetCache(), mgr.GetClient(), core.LivenessBy(r.Heartbeats)
	c, err := builder.TypedControllerManagedBy[model.Key](mgr).Named("etcdmember-conditions").
		Watches(&appsv1.StatefulSet{}, core.ToSet, builder.WithPredicates(core.SpecChanged)).
		Watches(&v1alpha1.EtcdMember{}, core.ToCluster, builder.WithPredicates(predicate.Funcs{UpdateFunc: needsConditionsUpdate})).
		WithOptions(controller.TypedOptions[model.Key]{MaxConcurrentReconciles: 4}).
		Build(r)
	if err != nil {
		return fmt.Errorf("setting up the reconciler of conditions: %w", err)
	}
	return core.WatchEtcds(mgr, c)
}

// needsConditionsUpdate reports whether a member has published anything that may change the conditions of its cluster.
func needsConditionsUpdate(e event.UpdateEvent) bool {
	a, b := e.ObjectOld.(*v1alpha1.EtcdMember), e.ObjectNew.(*v1alpha1.EtcdMember)
	otherIdentity := a.UID != b.UID || a.Status.ID != b.Status.ID || a.Status.ClusterID != b.Status.ClusterID
	otherPublisher := hasWithdrawnConditions(b) || core.PublishedBy(a) != core.PublishedBy(b)
	otherState := core.ReadyReason(a) != core.ReadyReason(b) || a.Status.State != b.Status.State || a.Status.SubState != b.Status.SubState
	same := equality.Semantic.DeepEqual
	otherData := !same(a.Status.LastRestoration, b.Status.LastRestoration) ||
		!same(a.Status.LastVerification, b.Status.LastVerification) || !slices.Equal(a.Status.OtherAlarms, b.Status.OtherAlarms)
	otherState = otherState || !slices.Equal(a.Status.Voters, b.Status.Voters)
	return otherIdentity || otherPublisher || otherState || otherData
}

// hasWithdrawnConditions reports whether an agent has withdrawn the cluster conditions because no controller was running.
func hasWithdrawnConditions(m *v1alpha1.EtcdMember) bool {
	return slices.ContainsFunc(m.Status.Conditions, func(c metav1.Condition) bool { return c.Reason == v1alpha1.ClusterReasonControllerLost })
}

// Reconcile writes the conditions of one cluster.
func (r *ConditionsReconciler) Reconcile(ctx context.Context, key model.Key) (reconcile.Result, error) {
	members, err := core.MembersOf(ctx, r.cache, key)
	if err != nil || len(members) == 0 {
		r.missing.Delete(key)
		if err == nil {
			r.Metrics.recordEmptyCluster(ctx, r.cache, key)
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
	} else if since, _ := r.missing.LoadOrStore(key, now); now.Sub(since.(time.Time)) < recreationGracePeriod {
		return reconcile.Result{RequeueAfter: recreationGracePeriod - now.Sub(since.(time.Time))}, nil
	}
	c, again, decided, err := r.clusterWithHeartbeats(now, key, spec, members)
	if err != nil {
		return reconcile.Result{}, err
	}
	r.Metrics.recordCluster(c, decided, now)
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

// clusterWithHeartbeats returns the cluster's model, including the state of the heartbeats, and the delay until the next reconciliation. decided is false
// until all heartbeats have been watched for long enough. Until then, the conditions are not changed.
func (r *ConditionsReconciler) clusterWithHeartbeats(now time.Time, key model.Key, spec *core.ClusterSpec, members []v1alpha1.EtcdMember) (c *model.Cluster, again time.Duration, decided bool, err error) {
	var objects []runtime.Object
	if spec != nil {
		objects = append(objects, spec.Object)
	}
	if c, err = modelOf(now, key, members, objects...); err != nil {
		return nil, 0, false, err
	}
	beats := map[string]model.Fact[time.Time]{}
	decided = true
	for i := range members {
		m := &members[i]
		if m.Status.PublishedBy == nil {
			continue // The member's status was never published.
		}
		is, next := r.livenessOf(m)
		switch is {
		case core.Undecided:
			decided = false
		case core.Alive:
			beats[m.Name] = model.Known(now, model.SourceHeartbeat, now) // Heartbeats considers the heartbeat current.
		case core.Lost:
			beats[m.Name] = model.Known(time.Time{}, model.SourceHeartbeat, time.Time{})
			next = r.Heartbeats.LostAfter // Poll, because a resumed heartbeat causes no event unless the status changes.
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
