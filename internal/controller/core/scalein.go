package core

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// scaleIn removes the members that a StatefulSet no longer requests from etcd's membership, and then deletes their EtcdMembers. Members are
// removed one at a time, starting with the highest ordinal. A member whose EtcdMember is managed by another controller is not changed.
func (r *MembersReconciler) scaleIn(ctx context.Context, spec *ClusterSpec, surplus []v1alpha1.EtcdMember, tasks []v1alpha1.EtcdMemberTask) (reconcile.Result, error) {
	var ours []v1alpha1.EtcdMember
	for _, m := range surplus {
		if m.Labels[v1alpha1.LabelManagedBy] == v1alpha1.ManagedBy {
			ours = append(ours, m)
		} else if err := r.delete(ctx, spec.Object, &m, tasks, "its replica is gone"); err != nil { // This only records an Event.
			return reconcile.Result{}, err
		}
	}
	for _, target := range slices.Backward(ours) {
		why, err := r.removeFromMembership(ctx, spec, &target, surplus, tasks)
		switch {
		case err != nil:
			return reconcile.Result{}, err
		case why != nil:
			return r.reportStall(ctx, spec, &target, why)
		case target.DeletionTimestamp.IsZero() && !slices.Contains(target.Finalizers, v1alpha1.FinalizerTask):
			return reconcile.Result{RequeueAfter: time.Second}, r.delete(ctx, spec.Object, &target, tasks, "the member was scaled in, and is not in etcd's membership")
		}
		// A finalizer blocks the deletion of this EtcdMember. Continue with the other surplus members, which still count towards quorum.
	}
	return reconcile.Result{}, nil // Removing a finalizer triggers another reconciliation.
}

// reportStall sets a condition that explains why a scaled-in member is still in etcd's membership.
func (r *MembersReconciler) reportStall(ctx context.Context, spec *ClusterSpec, target *v1alpha1.EtcdMember, why *stall) (reconcile.Result, error) {
	condition := metav1.Condition{Type: v1alpha1.ConditionStalled, Status: metav1.ConditionTrue, Reason: why.reason, Message: why.message}
	if why.isTransient {
		condition.Type = v1alpha1.ConditionReconciling
	}
	changed, err := ApplyConditions(ctx, r.client, target, v1alpha1.FieldManagerMembers, []metav1.Condition{condition})
	if changed && err == nil && !why.isTransient {
		r.events.Eventf(target, spec.Object, corev1.EventTypeWarning, why.reason, "RemoveMember", "%s", Clip(why.message, MaxNote))
	}
	return reconcile.Result{RequeueAfter: podPollInterval}, client.IgnoreNotFound(err)
}

// removeFromMembership removes one member, or returns the reason for waiting. The result is nil once the member is no longer in the member
// list.
func (r *MembersReconciler) removeFromMembership(ctx context.Context, spec *ClusterSpec, target *v1alpha1.EtcdMember, surplus []v1alpha1.EtcdMember, tasks []v1alpha1.EtcdMemberTask) (*stall, error) {
	if len(tasks) > 0 {
		return &stall{reason: reasonTaskUnfinished, isTransient: true, message: fmt.Sprintf("scaled in, but still in etcd's membership until EtcdMemberTask %s has finished", tasks[0].Name)}, nil
	}
	switch there, err := r.hasPod(ctx, target.Namespace, target.Spec.PodName); {
	case err != nil:
		return nil, err
	case there:
		return &stall{reason: reasonPodRemains, isTransient: true, message: "scaled in, but still in etcd's membership until its pod is gone"}, nil
	}
	cluster, err := r.queryDesiredMembers(ctx, spec, surplus)
	if err != nil {
		return nil, err
	}
	id, why := removableID(cluster, spec, target, surplus)
	if why != nil || id == "" {
		return why, nil
	}
	// Check again, because the cache may have been stale, and querying the members took time.
	now, err := ReadSpec(ctx, r.live, spec.Key)
	if err != nil {
		return nil, err
	}
	pod, err := r.hasPod(ctx, target.Namespace, target.Spec.PodName)
	if err != nil {
		return nil, err
	}
	unfinished, err := r.unfinishedTasks(ctx, r.live, spec.Key, client.InNamespace(spec.Key.Namespace))
	if err != nil {
		return nil, err
	}
	if !spec.Same(now) || pod || len(unfinished) > 0 {
		return &stall{reason: reasonScalingIn, isTransient: true, message: "scaled in, but the StatefulSet, a pod or a task has changed, so the controller " +
			"repeats the checks before removing the member"}, nil
	}
	if err := r.remove(ctx, cluster, id); err != nil {
		return &stall{reason: reasonMembershipDiffers, message: fmt.Sprintf("scaled in, but removing the member from etcd's membership failed: %v", err)}, nil
	}
	log.FromContext(ctx).Info("Removed a member that was scaled in from etcd's membership", "namespace", target.Namespace, "member", target.Name, "id", id)
	r.events.Eventf(spec.Object, target, corev1.EventTypeNormal, reasonMemberRemoved, "RemoveMember", "Removed member %s (%s), which was scaled in, from etcd's membership", target.Name, id)
	return &stall{reason: reasonScalingIn, isTransient: true, message: "scaled in, and removed from etcd's membership"}, nil
}

// queryDesiredMembers queries the desired members. The returned cluster also contains the surplus members, marked as having no pod.
func (r *MembersReconciler) queryDesiredMembers(ctx context.Context, spec *ClusterSpec, surplus []v1alpha1.EtcdMember) (*model.Cluster, error) {
	members, err := MembersOf(ctx, r.cache, spec.Key)
	if err != nil {
		return nil, err
	}
	c := clusterToQuery(spec, members, nil)
	for i := range c.Members {
		m := &c.Members[i]
		m.NoPod = slices.ContainsFunc(surplus, func(s v1alpha1.EtcdMember) bool { return s.Name == m.Name })
	}
	return c, r.Asker.Ask(ctx, []*model.Cluster{c})
}

// remove removes a member through the leader, or another member that serves.
func (r *MembersReconciler) remove(ctx context.Context, c *model.Cluster, id string) error {
	var via *model.Member
	for i := range c.Members {
		m := &c.Members[i]
		if m.Live.Value.Serves && (via == nil || m.Live.Value.Leader == m.ID.Value) {
			via = m
		}
	}
	if via == nil {
		return fmt.Errorf("no member serves")
	}
	client, err := r.Asker.Client(ctx, c, via)
	if err != nil {
		return err
	}
	defer client.Close()
	parsed, err := etcd.ParseID(id)
	if err != nil {
		return err
	}
	if err := client.RemoveMember(ctx, parsed); err != nil && !etcd.IsMemberNotFound(err) {
		return err
	}
	return nil
}
