package gather

import (
	"context"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/nextpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/placement"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// readRestarts reads the facts that decide whether each member can come back after a stop. The result is keyed by pod name. Once a task has
// begun, nodes are read only for the member in progress.
func (c *Client) readRestarts(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, set *appsv1.StatefulSet, pods []corev1.Pod) (map[string]model.Restart, error) {
	typ, _ := task.TypeOf(t.Spec.Config)
	if !slices.Contains([]task.Type{task.RollPods, task.RollVolumes, task.Replace, task.Upgrade}, typ) {
		return nil, nil
	}
	var names []string
	for i := range cluster.Members {
		if m := &cluster.Members[i]; m.PodState.Known() {
			names = append(names, m.Pod)
		}
	}
	if len(names) == 0 {
		return map[string]model.Restart{}, nil
	}
	places, err := c.sets.ReadDataPlaces(ctx, set, pods, names)
	if err != nil {
		return nil, err
	}
	all, reader := map[string]model.Restart{}, placement.Reader{Core: c.api.Core, Set: set, Pods: pods}
	reader.NewTopologies = c.allowedTopologies(ctx, cluster, t)
	for i := range cluster.Members {
		m := &cluster.Members[i]
		facts := reader.Addresses(m.Pod)
		// A pod without a node is only read before the task begins, to find out whether and where the member has to move.
		needsNode := m.PodState.Value.Node != "" || (m.PodState.Known() && t.Status.StartedAt == nil)
		if fresh, concerned := newVolumesOf(t, m.Name); concerned && needsNode {
			if facts, err = reader.Read(ctx, m.Pod, presentVolumes(m), fresh); err != nil {
				return nil, err
			}
		}
		facts.Data = places[m.Pod]
		if at := slices.IndexFunc(pods, func(p corev1.Pod) bool { return p.Name == m.Pod }); at >= 0 {
			facts.ReadyTakes = nextpod.ReadyTakes(set, &pods[at])
		}
		all[m.Pod] = facts
	}
	return all, nil
}

func presentVolumes(m *model.Member) (volumes []string) {
	for _, claim := range append([]model.Claim{m.Claim.Value}, m.OtherClaims...) {
		if claim.Volume != "" {
			volumes = append(volumes, claim.Volume)
		}
	}
	return volumes
}

// newVolumesOf returns the volumes that a task has created for a member, and whether the member's stop is being planned or is in progress.
func newVolumesOf(t *v1alpha1.EtcdMemberTask, member string) (volumes []string, concerned bool) {
	for _, m := range t.Status.Members {
		if m.Name != member || m.Phase != v1alpha1.TaskMemberInProgress || m.VotingSince != nil {
			continue
		}
		for _, claim := range m.Claims {
			if claim.NewVolume != "" {
				volumes = append(volumes, claim.NewVolume)
			}
		}
		return volumes, true
	}
	return nil, t.Status.StartedAt == nil && slices.ContainsFunc(t.Spec.Members, func(m v1alpha1.TaskMember) bool { return m.Name == member })
}

// mayNeedDataSearch reports whether a helper pod may have to search for a database. That is the case for a single member, and if the location
// of a database is unknown.
func mayNeedDataSearch(all map[string]model.Restart) bool {
	return len(all) == 1 || slices.ContainsFunc(slices.Collect(maps.Values(all)), func(r model.Restart) bool { return r.Data.Unknown != "" })
}
