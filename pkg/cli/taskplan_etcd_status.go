package cli

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/printer"
)

const (
	// etcdStatusLag is how long etcd-druid may take to list a member whose pod has become ready. The member's sidecar renews its Lease every 10 seconds,
	// and etcd-druid updates the status every 15 seconds.
	etcdStatusLag = time.Minute
	// etcdStatusInterval is the time between two reads of the cluster while a command waits for that status.
	etcdStatusInterval = 2 * time.Second
)

// isEtcdStatusLagging reports whether a plan is refused only because etcd-druid has not yet listed members that have just started.
func (o *taskOptions) isEtcdStatusLagging(c *model.Cluster, p printer.TaskPlan) bool {
	return !o.hasAwaitedEtcdStatus && p.End.Reason == v1alpha1.TaskReasonStatusMembersShort && mayListMembersSoon(c, o.serverNow())
}

// mayListMembersSoon reports whether the status of an Etcd lacks members, and a pod became ready so recently that the status may still be catching up.
func mayListMembersSoon(c *model.Cluster, now time.Time) bool {
	hasJustStarted := func(m model.Member) bool {
		return m.PodState.Value.Ready == "True" && now.Sub(m.PodState.Value.ReadySince) < etcdStatusLag
	}
	return c.Etcd.Value.StatusMembers < c.Wanted.Value && slices.ContainsFunc(c.Members, hasJustStarted)
}

// planAfterEtcdStatus waits briefly until the status of the Etcd lists all members, and then plans again.
func (o *taskOptions) planAfterEtcdStatus(ctx context.Context) (printer.TaskPlan, error) {
	o.hasAwaitedEtcdStatus = true
	o.printMessage(o.ErrOut, "waiting for etcd-druid to list the members that have just started")
	err := wait.PollUntilContextTimeout(ctx, etcdStatusInterval, etcdStatusLag, false, func(context.Context) (bool, error) {
		c, err := o.cluster(ctx)
		return err == nil && !mayListMembersSoon(c, o.serverNow()), err
	})
	if err != nil && !wait.Interrupted(err) {
		return printer.TaskPlan{}, err
	}
	return o.plan(ctx)
}
