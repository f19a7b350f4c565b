package source

import (
	"context"
	"slices"
	"strconv"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// logStartBytes is enough for a start script's output and etcd's first lines.
const logStartBytes = 32 << 10

// ReadStarts sets Member.StartedEmpty in the clusters whose pods have all been replaced recently. etcd says only in its first lines whether
// it has found data, and the end of a log soon lacks those lines. A cluster that has kept its data costs one request. A cluster with
// EtcdMembers costs none, because the published revisions show a loss. A log that cannot be read proves nothing.
func (c *Server) ReadStarts(ctx context.Context, clusters []model.Cluster, now time.Time) {
	ctx, cancel := context.WithTimeout(ctx, logsTimeout)
	defer cancel()
	isRuledOut := func(m model.Member) bool {
		p, claim := m.PodState.Value, m.Claim.Value
		isOnOlderClaim := !claim.Created.IsZero() && p.Created.Sub(claim.Created) > creationDelay
		return m.HasEtcdMember || !isOnOlderClaim || now.Sub(p.Created) >= model.EmptyStartWarnedFor
	}
	var g errgroup.Group
	g.SetLimit(parallelReads)
	for i := range clusters {
		if cluster := &clusters[i]; !slices.ContainsFunc(cluster.Members, isRuledOut) {
			g.Go(func() error { c.readStarts(ctx, cluster); return nil })
		}
	}
	_ = g.Wait() // no request returns an error
}

// readStarts stops at the first member that may have found data.
func (c *Server) readStarts(ctx context.Context, cluster *model.Cluster) {
	for i := range cluster.Members {
		m := &cluster.Members[i]
		text, err := c.client.Get().AbsPath("/"+apiCore).Namespace(cluster.Key.Namespace).Resource("pods").Name(m.Pod).SubResource("log").
			Param("container", m.PodState.Value.Etcd.Name).Param("limitBytes", strconv.Itoa(logStartBytes)).DoRaw(ctx)
		m.StartedEmpty = err == nil && slices.ContainsFunc(logs.Parse(string(text[:min(len(text), logStartBytes)])), func(e model.LogEntry) bool { return e.NoData })
		if !m.StartedEmpty {
			return
		}
	}
}
