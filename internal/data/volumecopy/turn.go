package volumecopy

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	turnInterval = 50 * time.Millisecond
	// diskAllowance is how much a reader with model.TurnCache may read from the disk. Even a busy database has some pages that are not cached.
	diskAllowance = 4 << 20
)

// gate makes a reader wait for its turn. A nil gate never waits.
type gate struct {
	turn func() model.ReadTurn
	// allowance is how many more bytes may be read from the disk with model.TurnCache.
	allowance int64
	// waited is the time spent waiting so far.
	waited atomic.Int64
}

// pass counts the bytes that were just read from the disk, and waits until the reader may continue.
func (g *gate) pass(ctx context.Context, fromDisk int64) {
	if g == nil {
		return
	}
	for g.allowance -= fromDisk; ctx.Err() == nil; {
		if turn := g.turn(); turn == model.TurnDisk || (turn == model.TurnCache && g.allowance > 0) {
			return
		}
		began := time.Now()
		sleep.For(ctx, turnInterval)
		g.waited.Add(int64(time.Since(began)))
	}
}

func (g *gate) timeWaited() time.Duration {
	if g == nil {
		return 0
	}
	return time.Duration(g.waited.Load())
}
