package executor

import (
	"context"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// recordFences records the IP addresses of pods on unreachable nodes. After these pods are deleted, no DNS name resolves to their members.
func (e *restoreEngine) recordFences() {
	data := e.restoreStatus().Data
	for _, m := range e.view.All() {
		if d := restore.DataOf(data, m.Name); d != nil && m.Pod.Lost && m.Pod.Address != "" {
			d.FencedAddress = m.Pod.Address
		}
	}
}

func (h *clusterActuator) unfenced(ctx context.Context, c *model.Cluster, data []v1alpha1.RestoreData) (names []string, err error) {
	fenced := &model.Cluster{Key: c.Key, Access: c.Access}
	var ours []string
	for _, d := range data {
		if d.FencedAddress != "" {
			fenced.Members = append(fenced.Members, model.Member{Name: d.Member, Address: d.FencedAddress})
		}
		if d.ClusterID != "" {
			ours = append(ours, string(d.ClusterID))
		}
	}
	if len(fenced.Members) == 0 {
		return nil, nil
	}
	if err := h.byAddress.Ask(ctx, []*model.Cluster{fenced}); err != nil {
		return nil, err
	}
	for i := range fenced.Members {
		// The address may have been reused for another cluster's pod, so no password is sent. An etcd that refuses to report its cluster ID
		// is assumed to belong to this cluster.
		id := fenced.Members[i].ClusterID.Value
		deniesID := id == "" && fenced.Members[i].Live.Value.Denied
		mayBeOurs := id != "" && (len(ours) == 0 || slices.Contains(ours, id))
		if deniesID || mayBeOurs {
			names = append(names, fenced.Members[i].Name)
		}
	}
	return names, nil
}
