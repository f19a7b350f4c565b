package volumecopy

import (
	"context"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestGate(t *testing.T) {
	for _, c := range []struct {
		turn     model.ReadTurn
		fromDisk int64
		waits    bool
	}{
		{model.TurnDisk, 1 << 30, false}, {model.TurnCache, 0, false}, {model.TurnCache, diskAllowance, true}, {model.TurnNone, 0, true}, {"", 0, true},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			g := &gate{turn: func() model.ReadTurn { return c.turn }, allowance: diskAllowance}
			if g.pass(ctx, c.fromDisk); (g.timeWaited() == time.Minute) != c.waits {
				t.Errorf("with turn %q and %d bytes from the disk, the reader has waited for %s", c.turn, c.fromDisk, g.timeWaited())
			}
		})
	}
}

// startCopier runs a copier until the test ends, without a last pass. The caller changes the copier's turn through the result.
func startCopier(t *testing.T, p Pair, first model.ReadTurn, report func(model.CopyProgress)) *atomic.Value {
	t.Helper()
	var turn atomic.Value
	turn.Store(first)
	c := open(t, p)
	go func() {
		_, _ = c.Run(t.Context(), Options{
			Request: func() string { return "" }, Turn: func() model.ReadTurn { return turn.Load().(model.ReadTurn) }, Report: report,
		})
	}()
	return &turn
}

// TestCopierIsInSyncOnlyAtItsTurn checks that a copier which has waited makes another pass before its member may be stopped.
func TestCopierIsInSyncOnlyAtItsTurn(t *testing.T) {
	p := newPair(t)
	write(t, p.Source, "db", []byte("first"))
	synctest.Test(t, func(t *testing.T) {
		var isInSync atomic.Bool
		turn := startCopier(t, p, model.TurnNone, func(p model.CopyProgress) { isInSync.Store(p.InSync) })
		for _, step := range []struct {
			turn           model.ReadTurn
			source, target string
			isInSync       bool
		}{
			{model.TurnNone, "first", "", false},
			{model.TurnCache, "first", "first", false},
			{model.TurnCache, "second", "first", false},
			{model.TurnDisk, "second", "second", true},
			{model.TurnNone, "third", "second", false},
			{model.TurnDisk, "third", "third", true},
		} {
			write(t, p.Source, "db", []byte(step.source))
			turn.Store(step.turn)
			time.Sleep(5 * time.Second)
			synctest.Wait()
			if got, err := os.ReadFile(filepath.Join(p.Target, "db")); string(got) != step.target || isInSync.Load() != step.isInSync {
				t.Errorf("after %+v, the target has %q, and in sync is %t (%v)", step, got, isInSync.Load(), err)
			}
		}
	})
}
