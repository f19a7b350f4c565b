package live

import (
	"context"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Hasher hashes the keys of members at one revision, and calls result once for each client. progress may be nil.
type Hasher func(ctx context.Context, clients []*etcd.Client, progress func(read, total int64), result func(i int, hash *etcd.Hash, isDamaged bool, err error))

type hashesKey struct{}

// WithHashes returns a context that overrides Options.Hash.
func WithHashes(ctx context.Context, wanted bool) context.Context {
	return context.WithValue(ctx, hashesKey{}, wanted)
}

func (l *Querier) wantsHashes(ctx context.Context) bool {
	if wanted, isSet := ctx.Value(hashesKey{}).(bool); isSet {
		return wanted
	}
	return l.o.Hash
}

// hashes adds hashes at one revision to the responses of a cluster's voters. Learners are left out, because they may lag far behind.
func (l *Querier) hashes(ctx context.Context, cluster model.Key, all []*query) {
	hasher := l.o.Hasher
	if hasher == nil && l.o.HasherFor != nil {
		queried := &model.Cluster{Key: cluster}
		for _, m := range all {
			queried.Members = append(queried.Members, *m.Member)
		}
		hasher = l.o.HasherFor(queried)
	}
	var voters []*query
	for _, m := range all {
		switch {
		case m.SourceCluster:
		case m.status == nil:
			m.live.HashErr = "the member has not reported its status"
		case hasher == nil:
			m.live.HashErr = "this program cannot hash keys"
		case !m.status.Learner:
			voters = append(voters, m)
		}
	}
	clients := make([]*etcd.Client, len(voters))
	for i, m := range voters {
		clients[i] = m.client
	}
	var progress func(read, total int64)
	if report := l.o.HashProgress; report != nil {
		progress = func(read, total int64) { report(cluster, read, total) }
	}
	if hasher == nil {
		return
	}
	hasher(ctx, clients, progress, func(i int, hash *etcd.Hash, isDamaged bool, err error) {
		switch m := voters[i]; {
		case err != nil:
			m.live.HashErr, m.live.Damaged, m.isHashDenied = err.Error(), isDamaged, etcd.IsPermissionDenied(err)
		case hash.MemberID != m.status.MemberID:
			m.live.HashErr = fmt.Sprintf("%s: %v by now, %s", m.live.Endpoint, etcd.ErrOtherMember, hash.MemberID)
		default:
			m.live.Hash = &model.Hash{Hash: hash.Hash, Revision: hash.HashRevision, CompactRevision: hash.CompactRevision}
		}
	})
}
