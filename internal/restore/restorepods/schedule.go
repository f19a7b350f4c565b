package restorepods

import (
	"context"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/snapshotjob"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// addScheduled adds the newest snapshot of the cluster's schedule, until the point of no return. If the task replaces an old cluster, the old
// cluster's schedule counts.
func (c *Client) addScheduled(ctx context.Context, r *objects, o *restore.Objects) (err error) {
	status, cluster := r.t.Status.Restore, r.cluster.Key
	if restore.IsTrue(r.t.Spec.Config.Restore.ScheduledClaim) {
		o.ScheduledClaim, err = snapshotjob.New(c.api).ReadClaim(ctx, cluster)
		return err
	}
	if status != nil && status.Made != nil {
		return nil
	}
	if status != nil && status.OldCluster != nil {
		cluster = model.Key{Kind: model.KindStatefulSet, Namespace: cluster.Namespace, Name: r.t.Spec.Config.Restore.OldCluster}
	}
	o.Scheduled, err = snapshotjob.New(c.api).ReadNewest(ctx, cluster, r.neighbours)
	return err
}
