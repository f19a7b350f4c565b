package volumecopy

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// requestInterval is part of the member's downtime.
	requestInterval = 10 * time.Millisecond
	reportInterval  = time.Second
	retryInterval   = 500 * time.Millisecond
	// A waiting copier pauses after each pass for at least minRest, and long enough to limit its average reads to waitingRate bytes per
	// second.
	minRest, waitingRate = 30 * time.Second, 4 << 20
	// farBehind is the growth of the source that ends a pause, for example after a defragmentation. backlogRate is the assumed rate for
	// copying data that has not been copied yet.
	farBehind, backlogRate = 128 << 20, 100 << 20
	// The copy is in sync after a pass that has written at most closeEnough bytes. The copy also counts as in sync after maxCatchUps
	// larger passes, because under heavy writes more passes do not help.
	closeEnough, maxCatchUps = 32 << 20, 3
)

// Options say how Run copies.
type Options struct {
	// BytesPerSecond limits all passes except the last. Zero means no limit.
	BytesPerSecond int64
	// Request returns the token of the request for the last pass, or an empty string if there is no request yet.
	Request func() string
	// Turn returns what the passes before the last one may read. If Turn is nil, they never wait.
	Turn func() model.ReadTurn
	// Report gets the progress when it has changed, one call at a time.
	Report func(model.CopyProgress)
	// Finish may change each target after the last pass, before the target is sealed. Finish may be nil.
	Finish func(target string) error
}

// Run repeats passes until the last pass is requested, and then runs the last pass. While the source is in use, Run reports the refusal and
// retries.
//
// If the targets are already sealed with the request's token, Run writes nothing, because the member may be running on them.
func (c *Copier) Run(ctx context.Context, o Options) (model.CopyResult, error) {
	if token := o.Request(); token != "" && !slices.ContainsFunc(c.volumes, func(v *volume) bool { return v.sealed != token }) {
		return model.CopyResult{Token: token}, nil
	}
	r := &reporter{copier: c, report: o.Report}
	c.turn = o.Turn
	ctx, cancel := context.WithCancelCause(ctx)
	var background sync.WaitGroup
	defer background.Wait()
	defer cancel(nil)
	background.Go(func() {
		if c.NeedsDatabase && c.waitUntilDatabaseVanishes(ctx, o.Request) {
			cancel(errNoData)
		}
	})
	background.Go(func() {
		for sleep.For(ctx, reportInterval) {
			r.update(func(*model.CopyProgress) {})
		}
	})
	for ctx.Err() == nil {
		token := o.Request()
		if token == "" {
			if err := c.follow(ctx, o, r); err != nil {
				return model.CopyResult{}, err
			}
			continue
		}
		result, err := c.LastPass(ctx)
		if err == nil {
			result.Token = token
			return result, c.seal(token, o.Finish)
		}
		if !errors.Is(err, ErrInUse) {
			return result, err
		}
		r.update(func(p *model.CopyProgress) { p.Refused = err.Error() })
		sleep.For(ctx, retryInterval)
	}
	return model.CopyResult{}, context.Cause(ctx)
}

// seal records in the targets that the last pass is complete.
func (c *Copier) seal(token string, finish func(string) error) (err error) {
	for _, v := range c.volumes {
		if finish != nil {
			err = finish(v.Target)
		}
		if err == nil {
			err = v.seal(token)
		}
		if err != nil {
			return fmt.Errorf("completing the copy of %s: %w", v.Source, err)
		}
	}
	return nil
}

// follow repeats passes until the last pass is requested. The request interrupts the current pass.
func (c *Copier) follow(ctx context.Context, o Options, r *reporter) error {
	ctx, cancel := context.WithCancel(ctx)
	var background sync.WaitGroup
	defer background.Wait()
	defer cancel()
	background.Go(func() {
		defer cancel()
		for o.Request() == "" && sleep.For(ctx, requestInterval) {
		}
	})
	// catchUps counts the passes since the copy has last fallen behind.
	for isFirst, catchUps := true, 0; ; isFirst = false {
		written, err := c.Pass(ctx, o.BytesPerSecond)
		if errors.Is(err, context.Canceled) {
			return nil
		}
		if err != nil {
			return err
		}
		// The first pass reads every file, and a pass that had to wait is partly outdated. Neither shows what the last pass takes.
		if isFirst || c.current.Load().gate.timeWaited() > 0 {
			catchUps = 0
			continue
		}
		if catchUps++; written > closeEnough && catchUps < maxCatchUps {
			continue
		}
		if err := c.rest(ctx, r); err != nil || ctx.Err() != nil {
			return err
		}
		if !c.hasDisk() {
			catchUps = 0
		}
	}
}

// currentTurn returns what the copier may read now.
func (c *Copier) currentTurn() model.ReadTurn {
	if c.turn == nil {
		return model.TurnDisk
	}
	return c.turn()
}

// hasDisk reports whether the copier may read from the disk now.
func (c *Copier) hasDisk() bool { return c.currentTurn() == model.TurnDisk }

// rest waits until another pass is worthwhile, and keeps the prediction current. The sizes and times of files decide only when a pass runs,
// never what is copied.
func (c *Copier) rest(ctx context.Context, r *reporter) error {
	p := c.current.Load()
	measured, until := p.pace.unpaced(), time.Now().Add(max(minRest, perSecond(waitingRate).timeFor(p.read.Load())))
	ctx, cancel := context.WithCancel(ctx)
	var reloading sync.WaitGroup
	defer reloading.Wait()
	defer cancel()
	reloading.Go(func() { c.reloadDatabases(ctx, p.sources) })
	for c.hasDisk() {
		sources, err := c.listSources()
		if err != nil {
			return err
		}
		backlog, changed := int64(0), false
		for i, source := range sources {
			withoutTemporary(source)
			backlog += source.growthSince(p.sources[i])
			changed = changed || source.firstDifference(p.sources[i], isUnchanged) != ""
		}
		expected := measured + perSecond(backlogRate).timeFor(backlog)
		r.update(func(to *model.CopyProgress) {
			to.InSync, to.Refused, to.LastPassMilliseconds = true, "", max(1, expected.Milliseconds())
		})
		due := backlog > farBehind || (changed && !time.Now().Before(until))
		if due || !sleep.For(ctx, reportInterval) {
			return nil
		}
	}
	return nil
}

// reporter reports changes of the progress.
type reporter struct {
	copier *Copier
	report func(model.CopyProgress)
	mu     sync.Mutex
	last   model.CopyProgress
}

func (r *reporter) update(change func(*model.CopyProgress)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	now := r.copier.Progress()
	now.InSync, now.Refused, now.LastPassMilliseconds = r.last.InSync, r.last.Refused, r.last.LastPassMilliseconds
	change(&now)
	// A copier that has to wait falls behind, and is in sync again only after another pass.
	if now.InSync = now.InSync && r.copier.hasDisk(); now != r.last {
		r.last = now
		r.report(now)
	}
}
