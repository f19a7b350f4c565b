package volumecopy

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"runtime"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

var (
	// ErrInUse means that the last pass was refused, because something still uses the source.
	ErrInUse = errors.New("the old volume is in use")
	// ErrNoRoom says that a target is too small.
	ErrNoRoom = errors.New("the new volume is too small")

	errNotEmpty = errors.New("the new volume is not empty")
	errDiffers  = errors.New("the copy differs")
	errNoData   = errors.New("etcd's database is on none of the member's volumes, so stopping the member's pod could lose all data. " +
		"Save a snapshot, and check etcd's data directory and its mount")
	errDataGone = errors.New("the member has stopped, and etcd's database is on none of its volumes. The database was deleted, or was stored elsewhere. " +
		"Check etcd's data directory and its mount. Then replace the member, or restore a snapshot if the cluster has no other member")
)

// Failure is the result of a copier that ends with an error.
func Failure(err error) model.CopyResult {
	noRoom := errors.Is(err, ErrNoRoom)
	wrongContent := errors.Is(err, errNotEmpty) || errors.Is(err, errDiffers) || errors.Is(err, errNoData) || errors.Is(err, errDataGone)
	denied := errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EROFS)
	final := noRoom || wrongContent || denied
	return model.CopyResult{Err: err.Error(), Final: final, NoRoom: noRoom}
}

// Copier copies volumes. Its passes must not overlap.
type Copier struct {
	// NeedsDatabase makes the copy fail if no source has a database, so that the member is neither stopped nor released onto an empty copy.
	NeedsDatabase bool

	volumes []*volume
	current atomic.Pointer[pass]
	sample  diskSample
	// turn is Options.Turn.
	turn func() model.ReadTurn
}

// pass is one walk over all volumes.
type pass struct {
	number  int
	workers int
	// pace and gate are nil in the last pass.
	pace    *pacer
	gate    *gate
	sources []tree
	total   int64
	began   time.Time
	// done includes the files that were skipped.
	done, read, written atomic.Int64
}

// count records a chunk, and waits as long as the pace requires.
func (p *pass) count(ctx context.Context, w work) error {
	p.done.Add(w.read)
	p.read.Add(w.read)
	p.written.Add(w.written)
	if p.pace != nil {
		p.pace.pause(ctx, w)
	}
	p.gate.pass(ctx, w.disk.bytes)
	return ctx.Err()
}

// Open prepares a copy. Each target must be empty, or have been written by a copier with the same ID.
func Open(id string, pairs []Pair) (*Copier, error) {
	c := &Copier{}
	c.current.Store(&pass{})
	for _, p := range pairs {
		v, err := openVolume(p, id)
		if err != nil {
			return nil, errors.Join(fmt.Errorf("preparing the copy of %s: %w", p.Source, err), c.Close())
		}
		c.volumes = append(c.volumes, v)
	}
	return c, nil
}

// Close unlocks the targets.
func (c *Copier) Close() (err error) {
	for _, v := range c.volumes {
		err = errors.Join(err, v.mark.Close())
	}
	return err
}

// Progress returns the progress of the current or latest pass. It may be called at any time.
func (c *Copier) Progress() model.CopyProgress {
	p := c.current.Load()
	progress := model.CopyProgress{Pass: p.number, Done: p.done.Load(), Total: p.total}
	if progress.Done < progress.Total {
		progress.ElapsedMilliseconds = (time.Since(p.began) - p.gate.timeWaited()).Milliseconds()
	}
	return progress
}

// Pass brings the copy close to a source that is in use, and returns the number of bytes written. Pass uses one core. If bytesPerSecond is
// 0, the rate is unlimited.
func (c *Copier) Pass(ctx context.Context, bytesPerSecond int64) (written int64, err error) {
	p := &pass{workers: 1, pace: newPacer(bytesPerSecond, nil)}
	isFirst := c.current.Load().number == 0
	if !isFirst {
		p.pace.sample = &c.sample
	}
	if c.turn != nil {
		// The later passes are repeated until the member stops, so they are of no use before the member's turn.
		p.gate = &gate{turn: c.turn}
		if isFirst {
			p.gate.allowance = diskAllowance
		}
		if p.gate.pass(ctx, 0); ctx.Err() != nil {
			return 0, ctx.Err()
		}
		p.gate.waited.Store(0)
		p.pace = newPacer(bytesPerSecond, p.pace.sample)
	}
	sources, err := c.listSources()
	if err != nil {
		return 0, err
	}
	for _, source := range sources {
		withoutTemporary(source)
	}
	err = c.update(ctx, p, sources)
	return p.written.Load(), err
}

// LastPass makes the copy exact and durable, at full speed. It returns ErrInUse if etcd is running on a source, or if a file changes during
// the pass.
func (c *Copier) LastPass(ctx context.Context) (model.CopyResult, error) {
	began, p := time.Now(), &pass{workers: runtime.GOMAXPROCS(0)}
	sources, err := c.listSources()
	if err != nil {
		return model.CopyResult{}, err
	}
	var locks []*os.File
	defer func() {
		for _, l := range locks {
			_ = l.Close() // The file was only read.
		}
	}()
	for i, v := range c.volumes {
		more, err := v.lockDatabases(sources[i])
		if locks = append(locks, more...); err != nil {
			return model.CopyResult{}, err
		}
	}
	if c.NeedsDatabase && len(locks) == 0 {
		return model.CopyResult{}, errDataGone
	}
	if err := c.update(ctx, p, sources); err != nil {
		return model.CopyResult{}, err
	}
	for i, v := range c.volumes {
		if err := v.complete(sources[i]); err != nil {
			return model.CopyResult{}, fmt.Errorf("completing the copy of %s: %w", v.Source, v.explain(err, sources[i]))
		}
	}
	return model.CopyResult{Total: p.total, Read: p.read.Load(), Written: p.written.Load(), Milliseconds: time.Since(began).Milliseconds()}, nil
}

func (c *Copier) listSources() ([]tree, error) {
	var sources []tree
	for _, v := range c.volumes {
		source, err := list(v.Source, false)
		if err != nil {
			return nil, fmt.Errorf("listing the files in %s: %w", v.Source, err)
		}
		sources = append(sources, source)
	}
	return sources, nil
}

func (c *Copier) update(ctx context.Context, p *pass, sources []tree) error {
	p.number, p.sources, p.began = c.current.Load().number+1, sources, time.Now()
	for _, source := range sources {
		p.total += source.size()
	}
	c.current.Store(p)
	for i, v := range c.volumes {
		if err := v.update(ctx, p, sources[i]); err != nil {
			return fmt.Errorf("copying %s: %w", v.Source, v.explain(err, sources[i]))
		}
	}
	p.done.Store(p.total) // files may have vanished
	return nil
}
