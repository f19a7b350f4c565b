package volumecopy

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// requestInterval is part of the member's downtime.
	requestInterval = 10 * time.Millisecond
	reportInterval  = time.Second
	retryInterval   = 500 * time.Millisecond
	// A copier that waits rests for at least minRest after a pass, and so long that it reads waitingRate bytes a second on average.
	minRest, waitingRate = 30 * time.Second, 4 << 20
	// farBehind is the growth of the source that ends a rest, as after a defragmentation. Until it is copied, it is expected to take backlogRate.
	farBehind, backlogRate = 128 << 20, 100 << 20
	// The copy is in sync after a pass that has written at most closeEnough, or after maxPasses: under heavy writes it gets no closer.
	closeEnough, maxPasses = 32 << 20, 4
)

// Options say how Run copies.
type Options struct {
	// BytesPerSecond limits all passes but the last. 0: no limit.
	BytesPerSecond int64
	// Request returns the token of the request for the last pass; empty: there is none yet.
	Request func() string
	// Report gets the progress when it has changed, one call at a time.
	Report func(model.CopyProgress)
	// Finish may change each target after the last pass, before that counts as complete.
	Finish func(target string) error
}

// Run repeats passes until the last one is requested, and makes that. While the source is in use it reports the refusal, and tries again.
//
// If the targets are sealed with the token of the request, it writes nothing: the member may run on them by now.
func (c *Copier) Run(ctx context.Context, o Options) (model.CopyResult, error) {
	if token := o.Request(); token != "" && !slices.ContainsFunc(c.volumes, func(v *volume) bool { return v.sealed != token }) {
		return model.CopyResult{Token: token}, nil
	}
	r := &reporter{copier: c, report: o.Report}
	ctx, cancel := context.WithCancelCause(ctx)
	var background sync.WaitGroup
	defer background.Wait()
	defer cancel(nil)
	background.Go(func() {
		if c.NeedsDatabase && c.databaseVanishes(ctx, o.Request) {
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

// follow repeats passes until there is a request, which interrupts the current one.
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
	for passes := 1; ; passes++ {
		written, err := c.Pass(ctx, o.BytesPerSecond)
		if errors.Is(err, context.Canceled) {
			return nil
		}
		if err != nil {
			return err
		}
		// The first pass reads every file, so it does not show what the last one takes.
		if passes == 1 || (written > closeEnough && passes < maxPasses) {
			continue
		}
		if err := c.rest(ctx, r); err != nil || ctx.Err() != nil {
			return err
		}
	}
}

// rest waits until another pass is worth its reads, and keeps the prediction current. Sizes and times of files decide only that, never what is copied.
func (c *Copier) rest(ctx context.Context, r *reporter) error {
	p := c.current.Load()
	measured, until := p.pace.unpaced(), time.Now().Add(max(minRest, perSecond(waitingRate).timeFor(p.read.Load())))
	for {
		sources, err := c.listSources()
		if err != nil {
			return err
		}
		backlog, changed := int64(0), false
		for i, source := range sources {
			withoutTemporary(source)
			backlog += source.growthSince(p.sources[i])
			changed = changed || source.differs(p.sources[i], unchanged) != ""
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
	if change(&now); now != r.last {
		r.last = now
		r.report(now)
	}
}
