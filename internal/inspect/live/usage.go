package live

import (
	"context"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Usage reads all keys of the member page by page, and adds up their sizes. No quorum is needed. progress is called between pages. If a
// request fails or the context ends, Usage returns the partial result together with the error.
func (c *MemberClient) Usage(ctx context.Context, depth int, progress func(*model.Usage)) (*model.Usage, error) {
	u := &model.Usage{Depth: depth}
	s := newUsageScan(c.Client, u)
	for {
		err := s.run(ctx, func() { progress(u) })
		if !etcd.IsCompacted(err) || s.revision == 0 {
			return u, err
		}
		s.revision = 0 // The keys before this page stay counted as they were.
	}
}

// newUsageScan returns a scan of the newest revision that adds each key to u.
func newUsageScan(client *etcd.Client, u *model.Usage) (s *keyScan) {
	s = newKeyScan(client, 0, func(page *etcd.KeyPage) {
		if u.Revision == 0 {
			u.Revision, u.Total = page.Revision, page.Count
		}
		u.LastRevision = s.revision
		for _, k := range page.Keys {
			u.Add(k.Key, k.Value)
		}
	})
	return s
}

// Client returns a client for sending other requests to a member that Cluster returned. The caller must close the client.
func (e *Endpoints) Client(member *model.Member) (*MemberClient, error) {
	m := &query{Member: member, isBoundToIDs: true, live: model.Live{Endpoint: member.Live.Value.Endpoint}}
	if _, err := e.connect(m, nil); err != nil {
		return nil, fmt.Errorf("cannot query member %s: %w", member.Name, err)
	}
	return &MemberClient{Client: m.client, member: m}, nil
}
