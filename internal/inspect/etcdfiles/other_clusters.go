package etcdfiles

import (
	"errors"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// One text can have the logs of several clusters, such as the services of a compose file. A member of another cluster has no copy of the data, and
// must not count as a peer.

// skipOtherClusters returns the logs of one cluster. That is the cluster of the members that are already known, or else of the first failing member.
func skipOtherClusters(c *model.Cluster, all []writer) (kept []writer) {
	var own []writer
	for _, m := range c.Members {
		own = append(own, writer{ID: m.ID.Value, ClusterID: m.ClusterID.Value, Name: m.Name})
	}
	if len(own) == 0 && len(all) > 0 {
		own = []writer{all[max(0, slices.IndexFunc(all, writer.fails))]}
	}
	for _, w := range all {
		isRelated := func(o writer) bool { return o.mentions(w) || w.mentions(o) }
		if slices.ContainsFunc(own, isRelated) || !slices.ContainsFunc(own, w.isInOtherCluster) {
			kept = append(kept, w)
			continue
		}
		why := "skipped the log of " + w.name() + ", which belongs to another cluster. Pass that log alone" + logs.WorstLine(w.Entries)
		c.Problems = append(c.Problems, model.Problem{Subject: w.File, Err: errors.New(why)})
	}
	return kept
}

func (w writer) fails() bool {
	state, _ := logs.End(w.Entries)
	return w.IsEtcd && (state == logs.Ended || state == logs.Leaderless)
}

// isInOtherCluster reports whether two members are known to be in different clusters. A member with damaged data exits before logging the cluster ID.
func (w writer) isInOtherCluster(o writer) bool {
	if w.ClusterID != "" && o.ClusterID != "" {
		return w.ClusterID != o.ClusterID
	}
	state, _ := logs.End(w.Entries)
	servesAlone := state == logs.Working && len(w.Voters) == 1
	return servesAlone && o.fails() && w.Name != "" && o.Name != ""
}

// mentions reports whether the log names a member as the writer or as a peer. Such a member has split off if the cluster IDs differ.
func (w writer) mentions(o writer) bool {
	isSame := w.Name == o.Name && w.Name != "" && w.Name != "default"
	return isSame || slices.Contains(w.Founders, o.Name) || slices.Contains(w.Voters, o.ID) || slices.Contains(w.Peers, o.ID)
}
