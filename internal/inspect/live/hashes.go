package live

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// hashes requests the hashes of a cluster's members at one revision that all of them have.
func (l *Querier) hashes(ctx context.Context, all []*query) {
	ctx, cancel := l.limited(ctx)
	defer cancel()
	hashAll(ctx, all)
}

// AskHashes adds hashes at one revision to the answers of a cluster's members.
func AskHashes(ctx context.Context, c *model.Cluster, connect func(context.Context, *model.Cluster, *model.Member) (*MemberClient, error)) error {
	var all []*query
	for i := range c.Members {
		client, err := connect(ctx, c, &c.Members[i])
		if err != nil {
			return err
		}
		defer client.Close()
		m := &query{Member: &c.Members[i], client: client.Client, live: c.Members[i].Live.Value}
		if m.status, err = client.Status(ctx); err != nil {
			return err
		}
		all = append(all, m)
	}
	hashAll(ctx, all)
	for _, m := range all {
		m.Live.Value = m.live
	}
	return nil
}

func hashAll(ctx context.Context, all []*query) {
	// A learner does not answer this.
	members := slices.DeleteFunc(slices.Clone(all), func(m *query) bool { return m.status == nil || m.status.Learner })
	if len(members) == 0 {
		return
	}
	revision := commonRevision(members)
	if hashAt(ctx, members, revision) {
		return
	}
	// There was a compaction in between, or it has not reached all members yet.
	var wg sync.WaitGroup
	for _, m := range members {
		wg.Go(func() {
			if s, err := m.client.Status(ctx); err == nil {
				m.status = s
			}
		})
	}
	wg.Wait()
	newer := commonRevision(members)
	if newer == revision {
		newer = 0 // before 3.6 the compacted revision can't be hashed by its number
	}
	hashAt(ctx, members, newer)
}

// hashAt requests hashes at a revision. settled says that a second attempt would not help.
func hashAt(ctx context.Context, members []*query, revision int64) (settled bool) {
	errs := make([]error, len(members))
	var wg sync.WaitGroup
	for i, m := range members {
		wg.Go(func() {
			m.live.Hash, m.live.HashErr = nil, ""
			h, err := m.client.HashKV(ctx, revision)
			if err == nil && h.MemberID != m.status.MemberID {
				err = fmt.Errorf("%s: %w by now, %s", m.live.Endpoint, etcd.ErrOtherMember, h.MemberID)
			}
			if err != nil {
				errs[i], m.live.HashErr = err, err.Error()
				return
			}
			m.live.Hash = &model.Hash{Hash: h.Hash, Revision: h.HashRevision, CompactRevision: h.CompactRevision}
		})
	}
	wg.Wait()
	compacted := map[int64]bool{}
	for _, m := range members {
		if m.live.Hash != nil {
			compacted[m.live.Hash.CompactRevision] = true
		}
	}
	return len(compacted) <= 1 && !slices.ContainsFunc(errs, etcd.IsCompacted) && !slices.ContainsFunc(errs, etcd.IsFutureRevision)
}

func commonRevision(members []*query) int64 {
	return slices.MinFunc(members, func(a, b *query) int { return cmp.Compare(a.status.Revision, b.status.Revision) }).status.Revision
}
