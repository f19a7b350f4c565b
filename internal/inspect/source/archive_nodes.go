package source

import (
	"context"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// findNodes checks that the nodes of archived local volumes still exist. If the node is gone, the volume's data may be lost.
func (c *Server) findNodes(ctx context.Context, s *Set, volumes []volumeObject, all []model.Archive) error {
	places, byLabel := map[string]place{}, map[string]place{}
	for i := range volumes {
		at := volumes[i].place()
		name := volumes[i].Metadata.Name.Value
		if !at.isNode() || !slices.ContainsFunc(all, func(a model.Archive) bool { return !a.Snapshot && a.Name == name && a.State == model.ArchiveKept }) {
			continue
		}
		places[name] = at
		byLabel[at.label] = place{at.label, append(byLabel[at.label].values, at.values...)}
	}
	var nodes []nodeObject
	unread := false
	for _, at := range byLabel {
		err := collect(s, c.list(ctx, apiCore, "", "nodes", at.selector()), &nodes)
		if isNoResponse(err) {
			return fmt.Errorf("can't list Nodes: %w", err)
		}
		unread = unread || err != nil
	}
	for i := range all {
		a := &all[i]
		at, local := places[a.Name]
		if !local || a.Snapshot || slices.ContainsFunc(nodes, func(n nodeObject) bool { return n.Metadata.Labels.Value[at.label] == at.values[0] }) {
			continue
		}
		a.State, a.Message = model.ArchiveUnknown, fmt.Sprintf("the volume is on a disk of node %s, which no longer exists", at.values[0])
		if unread {
			a.Message = fmt.Sprintf("the volume is on a disk of node %s, and Nodes cannot be listed", at.values[0])
		}
	}
	return nil
}
