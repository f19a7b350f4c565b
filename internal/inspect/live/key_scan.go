package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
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

// EachKey calls visit for each key that the member had at a revision. No quorum is needed. See etcd.IsCompacted.
func (c *MemberClient) EachKey(ctx context.Context, revision int64, visit func(*mvccpb.KeyValue)) error {
	s := newKeyScan(c.Client, revision, func(page *etcd.KeyPage) {
		for _, kv := range page.Records {
			visit(kv)
		}
	})
	return s.run(ctx, func() {})
}

// keyScan is the state of one scan of all keys.
type keyScan struct {
	client *etcd.Client
	add    func(*etcd.KeyPage)
	window window
	// revision is the revision at which all pages are read. If the value is 0, the next page is read at the newest revision and sets this
	// field.
	revision int64
	limit    int64
}

func newKeyScan(client *etcd.Client, revision int64, add func(*etcd.KeyPage)) *keyScan {
	return &keyScan{client: client, add: add, window: window{from: etcd.NoEnd, end: etcd.NoEnd}, revision: revision, limit: firstKeys}
}

// run reads the remaining pages, and calls progress between pages. After an error, another call continues with the page that has failed.
func (s *keyScan) run(ctx context.Context, progress func()) error {
	for {
		began := time.Now()
		more, size, err := s.page(ctx)
		if err != nil || !more {
			return err
		}
		progress()
		// Pause as long as the page took, so that a busy member gets longer pauses.
		rest := max(time.Since(began), time.Duration(size)*time.Second/bytesPerSecond)
		if !sleep.For(ctx, rest) {
			return ctx.Err()
		}
	}
}

// page reads the next page. more is false after the last one, and size is the number of bytes that were read.
func (s *keyScan) page(ctx context.Context) (more bool, size int, err error) {
	page, err := s.client.KeySizes(ctx, etcd.KeyRange{From: s.window.from, End: s.window.end, Revision: s.revision, Limit: s.limit}, pageTimeout)
	switch {
	case ctx.Err() != nil:
		return false, 0, ctx.Err()
	case etcd.IsTooLarge(err) && s.limit > 1:
		s.limit = max(s.limit/8, 1)
		return true, 0, nil
	case etcd.IsPermissionDenied(err) && !errors.As(err, new(*etcd.LoginError)):
		return false, 0, fmt.Errorf("%w: the user needs role root, or permission to read all keys: etcdctl role grant-permission ROLE read '' --prefix", err)
	case err != nil:
		return false, 0, err
	}
	s.revision = cmp.Or(s.revision, page.Revision)
	s.add(page)
	largest := 1
	for _, k := range page.Keys {
		size += len(k.Key) + k.Value
		largest = max(largest, len(k.Key)+k.Value)
	}
	// Assume that the next keys are as large as the largest key in this page. The limit grows again if small keys follow.
	s.limit = min(max(pageBytes/int64(largest), 1), 2*s.limit, maxPageKeys)
	return s.window.next(page), size, nil
}
