package restorepods

import (
	"context"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/nextpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A restore deletes every member's pod and PVCs. If an admission policy, a quota or a missing Secret then blocked the replacements, the cluster
// would stay down. This file tries the replacements with dry runs while the task can still be refused. Package precondition evaluates the results.

// tryNextPods tries the pods and PVCs that the members get after the restore (safety.RuleTryReplacementPod).
func (c *Client) tryNextPods(ctx context.Context, r *objects, o *restore.Objects) (err error) {
	if st := r.t.Status.Restore; st != nil && st.Replicas != nil {
		return nil // The members are already stopped.
	}
	trial := &nextpod.Trial{API: c.api, Set: r.set, Pods: r.pods, Task: r.t.UID, PodsComeAndGo: r.t.Status.StartedAt != nil}
	try := trial.Pod
	if r.cluster.Key.Kind == model.KindEtcd && r.cluster.Wanted.Or(1) == 0 {
		try = trial.Settings // The cluster stays hibernated, and etcd-druid renews the template before a pod starts.
	}
	for i := range o.Members {
		m := &o.Members[i]
		if m.Restart.Next, err = try(ctx, m.PodName); err != nil {
			return err
		}
		m.Restart.Next.Unchecked = append(m.Restart.Next.Unchecked, safety.UncheckedRequests(m.Restart)...)
		for _, own := range m.Claims {
			standIn := r.claim(volumes.RestoreStandIn(r.t, own.Name))
			// The member's next PVC names the new volume, so that PVC can be tried only after the volume is provisioned.
			if standIn == nil || standIn.Spec.VolumeName == "" {
				continue
			}
			if err := trial.Claim(ctx, m.Restart.Next, own.Name, r.origin(m.Name, own.Name), standIn); err != nil {
				return err
			}
		}
	}
	return nil
}
