package live

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These constants throttle the scan of all keys, so that the member's other clients are hardly affected.
const (
	// pageBytes is the target size of a page. Some pages are larger, because the sizes of the next keys are unknown.
	pageBytes = 1 << 20
	// maxPageKeys is the maximum number of keys in a page, and equals kubectl's page size. firstKeys is the number of keys in the first page.
	maxPageKeys, firstKeys = 500, 16
	// bytesPerSecond is the maximum read rate.
	bytesPerSecond = 32 << 20
	// pageTimeout is the timeout for one page, and allows for 16 MiB over a slow connection.
	pageTimeout = 30 * time.Second
)

// Usage reads all keys of the member page by page, and adds up their sizes. No quorum is needed. progress is called between pages. If a
// request fails or the context ends, Usage returns the partial result together with the error.
func (c *MemberClient) Usage(ctx context.Context, depth int, progress func(*model.Usage)) (*model.Usage, error) {
	r := newUsageReading(c.Client, depth)
	for {
		began := time.Now()
		more, size, err := r.page(ctx)
		if err != nil || !more {
			return r.usage, err
		}
		progress(r.usage)
		// Pause as long as the page took, so that a busy member gets longer pauses.
		rest := max(time.Since(began), time.Duration(size)*time.Second/bytesPerSecond)
		select {
		case <-ctx.Done():
			return r.usage, ctx.Err()
		case <-time.After(rest):
		}
	}
}

// usageReading is the state of one scan of all keys.
type usageReading struct {
	client *etcd.Client
	usage  *model.Usage
	window window
	// revision is the revision at which all pages are read. If the value is 0, the next page is read at the newest revision and sets this
	// field.
	revision int64
	limit    int64
}

func newUsageReading(client *etcd.Client, depth int) *usageReading {
	return &usageReading{client: client, usage: &model.Usage{Depth: depth}, window: window{from: etcd.NoEnd, end: etcd.NoEnd}, limit: firstKeys}
}

// page reads the next page. more is false after the last one, and size is the number of bytes that were read.
func (r *usageReading) page(ctx context.Context) (more bool, size int, err error) {
	page, err := r.client.KeySizes(ctx, etcd.KeyRange{From: r.window.from, End: r.window.end, Revision: r.revision, Limit: r.limit}, pageTimeout)
	switch {
	case ctx.Err() != nil:
		return false, 0, ctx.Err()
	case etcd.IsCompacted(err) && r.revision != 0:
		r.revision = 0 // the keys before this page stay counted as they were
		return true, 0, nil
	case etcd.IsTooLarge(err) && r.limit > 1:
		r.limit = max(r.limit/8, 1)
		return true, 0, nil
	case etcd.IsPermissionDenied(err) && !errors.As(err, new(*etcd.LoginError)):
		return false, 0, fmt.Errorf("%w: the user needs role root, or permission to read all keys: etcdctl role grant-permission ROLE read '' --prefix", err)
	case err != nil:
		return false, 0, err
	}
	u := r.usage
	if u.Revision == 0 {
		u.Revision, u.Total = page.Revision, page.Count
	}
	if r.revision == 0 {
		r.revision, u.LastRevision = page.Revision, page.Revision
	}
	largest := 1
	for _, k := range page.Keys {
		u.Add(k.Key, k.Value)
		size += len(k.Key) + k.Value
		largest = max(largest, len(k.Key)+k.Value)
	}
	// Assume that the next keys are as large as the largest key in this page. The limit grows again if small keys follow.
	r.limit = min(max(pageBytes/int64(largest), 1), 2*r.limit, maxPageKeys)
	return r.window.next(page), size, nil
}

// Client returns a client for sending other requests to a member that Cluster returned. The caller must close the client.
func (e *Endpoints) Client(member *model.Member) (*MemberClient, error) {
	m := &query{Member: member, isBoundToIDs: true, live: model.Live{Endpoint: member.Live.Value.Endpoint}}
	if _, err := e.connect(m, nil); err != nil {
		return nil, fmt.Errorf("cannot query member %s: %w", member.Name, err)
	}
	return &MemberClient{Client: m.client, member: m}, nil
}
