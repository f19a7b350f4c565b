package volumecopy

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestPacer reads 1 GB from simulated disks, on a fake clock: etcd keeps half of each, and the prediction is the time at full speed.
func TestPacer(t *testing.T) {
	const size = 1e9
	for name, disk := range map[string]struct{ burst, limit int64 }{
		"slow":               {20e6, 20e6},
		"fast":               {1e9, 1e9},
		"fast up to a limit": {1e9, 125e6},
	} {
		synctest.Test(t, func(t *testing.T) {
			p, free := newPacer(100<<20, &diskSample{}), time.Now()
			for read := 0; read < size; read += chunkSize {
				took := max(perSecond(disk.burst).timeFor(chunkSize), time.Until(free))
				time.Sleep(took)
				free = time.Now().Add(perSecond(disk.limit).timeFor(chunkSize))
				p.pause(t.Context(), work{read: chunkSize, disk: transfer{chunkSize, took}})
			}
			want := perSecond(disk.limit).timeFor(size)
			if got := p.unpaced(); (got - want).Abs() > want/20 {
				t.Errorf("%s: it predicts %s, want %s", name, got, want)
			}
			if took := time.Since(p.began); took < 2*want-sampleFor {
				t.Errorf("%s: the pass took %s, of which the disk was busy for %s", name, took, want)
			}
		})
	}
}

// TestRest, on a fake clock: a copier that waits reads nothing while nothing changes, seldom otherwise, and expects to write what is new.
func TestRest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPair(t)
		write(t, p.Source, "db", random(1, 1<<20))
		c := open(t, p)
		var reported atomic.Pointer[model.CopyProgress]
		go func() {
			o := Options{Request: func() string { return "" }, Report: func(p model.CopyProgress) { reported.Store(&p) }}
			if _, err := c.Run(t.Context(), o); !errors.Is(err, context.Canceled) {
				t.Error(err)
			}
		}()
		want := func(what string, after time.Duration, pass int, milliseconds int64) {
			t.Helper()
			time.Sleep(after)
			synctest.Wait()
			if got := reported.Load(); !got.InSync || got.Pass != pass || got.LastPassMilliseconds != milliseconds {
				t.Errorf("%s: %+v, want pass %d and %d ms", what, got, pass, milliseconds)
			}
		}
		db := filepath.Join(p.Source, "db")
		want("unchanged", 4*minRest, 2, 1)
		must(t, os.Truncate(db, 2<<20))
		want("changed after a long rest", time.Second, 3, 1)
		must(t, os.Truncate(db, 12<<20))
		want("changed again", minRest/2, 3, 100)
		want("rested", minRest/2, 4, 1)
		must(t, os.Truncate(db, 13<<20+farBehind))
		want("far behind", time.Second, 5, 1)
	})
}

func TestGrowth(t *testing.T) {
	file := func(inode uint64, size int64) entry { return entry{inode: inode, size: size} }
	before := tree{"defragmented": file(1, 5000), "grown": file(2, 100), "shrunk": file(3, 100), "gone": file(4, 7)}
	now := tree{"defragmented": file(5, 1000), "grown": file(2, 300), "shrunk": file(3, 1), "1.wal": file(6, 30), "0.tmp": file(7, 4)}
	if got := now.growthSince(before); got != 1230 {
		t.Errorf("%d bytes, want 1230", got)
	}
}
