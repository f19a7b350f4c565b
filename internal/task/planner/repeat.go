package planner

import (
	"context"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/repeat"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Repeats reports whether a request asks for the same work as a stored task. The cluster may be in any state that the task causes, so Build
// could fail.
func (p Planner) Repeats(ctx context.Context, c *model.Cluster, r Request, stored *v1alpha1.EtcdMemberTask) bool {
	var selected []v1alpha1.TaskMember
	for _, m := range c.Members {
		isHibernated := c.Wanted.Value == 0 && (m.Claim.Known() || m.UID != "")
		isDesired := c.IsDesired(m.Pod) || !c.Wanted.Known() || isHibernated
		if isDesired && r.selects(m) {
			selected = append(selected, v1alpha1.TaskMember{Name: m.Name, UID: pendingUID})
		}
	}
	requested, err := r.newTask(c, selected)
	if err != nil || slices.ContainsFunc(r.Members, func(name string) bool { return c.Member(name) == nil }) {
		return false
	}
	// The task changes what the filter looks at, so the filter applies only to the members that the task has not reached.
	var reached, waiting []v1alpha1.TaskMember
	for _, m := range selected {
		if phase := stored.Status.RecordOf(m.Name).Phase; phase == "" || phase == v1alpha1.TaskMemberPending {
			waiting = append(waiting, m)
		} else {
			reached = append(reached, m)
		}
	}
	requested.Spec.Members = waiting
	due, err := p.filter(ctx, c, requested, r.Filter)
	requested.Spec.Members = slices.Concat(due, reached)
	requested.Spec.Config.RollVolumes = withPins(requested.Spec.Config.RollVolumes, stored.Spec.Config.RollVolumes, c)
	return err == nil && repeat.IsSameTask(requested, stored)
}

// withPins returns a requested roll with the values that the plan of the stored roll may have pinned. See simulate. Either roll may be nil.
func withPins(roll, stored *v1alpha1.RollVolumes, c *model.Cluster) *v1alpha1.RollVolumes {
	if roll == nil || stored == nil {
		return roll
	}
	roll = roll.DeepCopy()
	if roll.Method == "" && stored.Method == v1alpha1.RollByCopy {
		roll.Method = stored.Method
	}
	isDefaultSize := func(size int64) bool { return size == c.Etcd.Value.StorageCapacity || size == c.ClaimIntent.Size }
	if roll.Size == nil && stored.Size != nil && c.Etcd.Known() && isDefaultSize(stored.Size.Value()) {
		roll.Size = stored.Size
	}
	return roll
}
