package controller

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A difference can end without a replacement, for example when the key is written again and compacted. So the controller repeats a comparison that
// has found a difference. Each comparison transfers all databases, so the pause doubles from shortestPause to longestPause.
const (
	shortestPause = time.Minute
	longestPause  = 6 * time.Hour
)

// repeatComparison compares the data again if that is due, and publishes the result if all members are equal.
func (r *resultsReconciler) repeatComparison(
	ctx context.Context, key model.Key, members []v1alpha1.EtcdMember, tasks []v1alpha1.EtcdMemberTask, comparisons map[string]*v1alpha1.Comparison,
) (reconcile.Result, error) {
	var found time.Time
	for _, c := range comparisons {
		if c.Result != v1alpha1.ComparisonEqual && c.ComparedAt.After(found) {
			found = c.ComparedAt.Time
		}
	}
	// The end of a task triggers another reconciliation.
	if found.IsZero() || slices.ContainsFunc(tasks, func(t v1alpha1.EtcdMemberTask) bool { return !t.Status.Phase.Finished() }) {
		r.repeatedAt.Delete(key)
		return reconcile.Result{}, nil
	}
	last := found
	if at, ok := r.repeatedAt.Load(key); ok && at.(time.Time).After(found) {
		last = at.(time.Time)
	}
	if left := time.Until(last.Add(min(max(last.Sub(found), shortestPause), longestPause))); left > 0 {
		return reconcile.Result{RequeueAfter: left}, nil
	}
	equal, err := r.proveEqual(ctx, key, members)
	r.repeatedAt.Store(key, time.Now())
	if err != nil {
		log.FromContext(ctx).Info("Could not confirm that the members have the same data again", "namespace", key.Namespace, "cluster", key.Argument(), "reason", err.Error())
		return reconcile.Result{RequeueAfter: shortestPause}, nil
	}
	return reconcile.Result{}, r.publish(ctx, members, tasks, equal)
}

// proveEqual compares the data of all members, and returns their results. It returns an error unless all members have the same data.
func (r *resultsReconciler) proveEqual(ctx context.Context, key model.Key, members []v1alpha1.EtcdMember) (map[string]*v1alpha1.Comparison, error) {
	spec, err := core.ReadSpec(ctx, r.cache, key)
	if err != nil || !spec.HasMembers() {
		return nil, errors.Join(errors.New("the cluster has no running members"), err)
	}
	c, err := modelOf(time.Now(), key, members, spec.Object)
	if err != nil {
		return nil, err
	}
	if err := r.querier.Ask(ctx, []*model.Cluster{c}); err != nil {
		return nil, err
	}
	var clients []*etcd.Client
	for i := range c.Members {
		m := &c.Members[i]
		if !m.Live.Value.Serves {
			return nil, fmt.Errorf("%s does not serve", m.Name)
		}
		member, err := r.querier.Client(ctx, c, m)
		if err != nil {
			return nil, err
		}
		defer member.Close()
		clients = append(clients, member.Client)
	}
	return equalResults(c.Members, compare.Hashes(ctx, clients, compare.Options{NeedsAll: true, Space: compare.SpaceOf(c, time.Now())}), time.Now())
}

// equalResults returns the result Equal for each member. It returns an error unless all members have the same hash.
func equalResults(members []model.Member, hashes []compare.Result, now time.Time) (map[string]*v1alpha1.Comparison, error) {
	results := map[string]*v1alpha1.Comparison{}
	for i, h := range hashes {
		switch m := members[i]; {
		case h.Err != nil:
			return nil, fmt.Errorf("hashing the data of %s: %w", m.Name, h.Err)
		case h.Hash.MemberID.String() != m.ID.Value:
			return nil, fmt.Errorf("another member has responded in place of %s", m.Name)
		case h.Hash.Hash != hashes[0].Hash.Hash:
			return nil, fmt.Errorf("%s and %s have different data", members[0].Name, m.Name)
		default:
			results[m.Name] = &v1alpha1.Comparison{
				Result: v1alpha1.ComparisonEqual, ComparedAt: new(metav1.NewTime(now)), Revision: h.Hash.HashRevision, MemberID: v1alpha1.EtcdID(m.ID.Value),
			}
		}
	}
	return results, nil
}
