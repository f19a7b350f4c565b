package restorepods

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// addHolders adds the pods and finalizers that would block the deletion of the members' PVCs. Pods in their grace period and workers of
// restores are ignored.
// Those pods go away without the user's help. Kubernetes also removes its own PVC protection finalizer automatically.
func (r *objects) addHolders(members []restore.Member) {
	pods := slices.DeleteFunc(slices.Clone(r.neighbours), func(p corev1.Pod) bool {
		inGracePeriod := p.DeletionTimestamp != nil && time.Now().Before(p.DeletionTimestamp.Time)
		return p.Labels[v1alpha1.LabelComponent] == v1alpha1.ComponentRestore || inGracePeriod
	})
	for _, m := range members {
		for i := range m.Claims {
			claim := &m.Claims[i]
			claim.Holder = worker.OtherUsers(map[string]string{claim.Name: r.podName(m.Name)}, pods)[claim.Name]
			if now := r.claim(claim.Name); now != nil && claim.Holder == "" {
				if k := slices.IndexFunc(now.Finalizers, func(f string) bool { return f != volumes.ClaimProtection }); k >= 0 {
					claim.Holder = "finalizer " + now.Finalizers[k]
				}
			}
		}
	}
}
