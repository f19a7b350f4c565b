package compare

import (
	"context"
	"sync"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
)

// pause is how long a stream is not read after its member has fallen behind.
const pause = 2 * watchInterval

// pacer slows down the stream of a member that is slow to apply writes. Sending a snapshot takes processor time and disk bandwidth from the member.
// A member that compacts with a cold page cache has none to spare, and a leader that is a second behind rejects the lease renewals of its followers.
type pacer struct {
	mu sync.Mutex
	// committed is the raft index in the previous status.
	committed uint64
	resumesAt time.Time
}

// observe starts a pause if the member has not applied what it had committed at its previous status. The stream is read for at least one
// watchInterval between two pauses, so that the comparison of a member that is always behind still ends.
func (p *pacer) observe(status *etcd.Status, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if status.RaftAppliedIndex < p.committed && !now.Before(p.resumesAt.Add(watchInterval)) {
		p.resumesAt = now.Add(pause)
	}
	p.committed = status.RaftIndex
}

// wait returns when the current pause or the context has ended.
func (p *pacer) wait(ctx context.Context) {
	p.mu.Lock()
	left := time.Until(p.resumesAt)
	p.mu.Unlock()
	if left > 0 {
		sleep.For(ctx, left)
	}
}
