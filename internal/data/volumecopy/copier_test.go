package volumecopy

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"go.etcd.io/bbolt"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newPair(t testing.TB) Pair { return Pair{t.TempDir(), t.TempDir()} }

func open(t testing.TB, pairs ...Pair) *Copier {
	t.Helper()
	c, err := Open("test", pairs)
	must(t, err)
	t.Cleanup(func() { _ = c.Close() })
	return c
}

func random(seed uint64, n int) []byte {
	data := make([]byte, n)
	_, _ = rand.NewChaCha8(sha256.Sum256(fmt.Append(nil, seed))).Read(data)
	return data
}

func write(t testing.TB, root, name string, data []byte) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Dir(filepath.Join(root, name)), 0o700))
	must(t, os.WriteFile(filepath.Join(root, name), data, 0o600))
}

func writeAt(path string, data []byte, offset int64) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|syscall.O_NOFOLLOW, 0o600)
	if err != nil {
		return err
	}
	_, err = f.WriteAt(data, offset)
	return errors.Join(err, f.Close())
}

// describe reads a tree without the code under test.
func describe(t testing.TB, root string) map[string]string {
	t.Helper()
	all := map[string]string{}
	must(t, fs.WalkDir(os.DirFS(root), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || name == "." || name == markPrefix+"test" {
			return err
		}
		path := filepath.Join(root, name)
		info, err := d.Info()
		if err != nil {
			return err
		}
		all[name] = fmt.Sprint(info.Mode(), info.ModTime().UnixNano())
		switch {
		case d.Type() == fs.ModeSymlink:
			all[name], err = os.Readlink(path)
		case !d.IsDir():
			var data []byte
			data, err = os.ReadFile(path)
			all[name] += fmt.Sprintf(" %d %x", len(data), sha256.Sum256(data))
		}
		return err
	}))
	return all
}

func finish(t testing.TB, c *Copier) model.CopyResult {
	t.Helper()
	result, err := c.LastPass(t.Context())
	must(t, err)
	for _, v := range c.volumes {
		if d := cmp.Diff(describe(t, v.Source), describe(t, v.Target)); d != "" {
			t.Fatalf("-source +target:\n%s", d)
		}
	}
	return result
}

// mutate makes one change. Names are few, so that they change their types. Changes that are impossible in the present tree fail, which does not matter.
func mutate(r *rand.Rand, root string) {
	pick := func() string {
		names := []string{"a", "a.b", "db", "db.tmp.1", "0.wal", "1.wal", "-"}
		return filepath.Join(root, []string{"", "", "a", "a/a"}[r.IntN(4)], names[r.IntN(len(names))])
	}
	size := func() int {
		return []int{r.IntN(100), blockSize * r.IntN(4), r.IntN(3 * blockSize), r.IntN(3 * chunkSize)}[r.IntN(4)]
	}
	switch path := pick(); r.IntN(12) {
	case 0:
		_ = os.RemoveAll(path)
	case 1:
		_ = os.Rename(path, pick())
	case 2:
		_ = os.MkdirAll(path, 0o750)
	case 3:
		_ = os.Symlink(fmt.Sprint("/nowhere/", r.IntN(3)), path)
	case 4, 5:
		_ = os.Truncate(path, int64(size()))
	case 6:
		_ = os.Chmod(path, []fs.FileMode{0o700, 0o750, 0o777}[r.IntN(3)])
	case 7:
		_ = writeAt(path, make([]byte, size()), int64(size()))
	default:
		_ = writeAt(path, random(r.Uint64(), size()), int64(size()))
	}
}

// endsAfter is a context that ends when it has been asked a number of times, which interrupts a pass at a place that the seed decides.
type endsAfter struct {
	context.Context
	cancel func()
	left   atomic.Int64
}

func (c *endsAfter) Done() <-chan struct{} {
	if c.left.Add(-1) < 0 {
		c.cancel()
	}
	return c.Context.Done()
}

// TestCopyIsExact: whatever happens between and during passes, and to the copier, the last pass leaves an exact copy.
func TestCopyIsExact(t *testing.T) {
	for seed := range seeds.Range(t, 16) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r, pairs := rand.New(rand.NewPCG(seed, 0)), []Pair{newPair(t), newPair(t)}
			change := func() {
				for range r.IntN(40) {
					mutate(r, pairs[r.IntN(2)].Source)
				}
			}
			c := open(t, pairs...)
			for range 8 {
				change()
				switch r.IntN(5) {
				case 0:
					must(t, c.Close())
					c = open(t, pairs...)
				case 1:
					finish(t, c) // the member may run on its old volume again
				case 2:
					ctx := &endsAfter{}
					ctx.Context, ctx.cancel = context.WithCancel(t.Context())
					ctx.left.Store(r.Int64N(8))
					if _, err := c.Pass(ctx, 0); !errors.Is(err, context.Canceled) {
						must(t, err)
					}
					ctx.cancel()
				default:
					var writer sync.WaitGroup
					writer.Go(change)
					_, err := c.Pass(t.Context(), 0)
					writer.Wait()
					must(t, err)
				}
			}
			change()
			finish(t, c)
		})
	}
}

func TestDatabaseDeletedBeforeLastPass(t *testing.T) {
	p := newPair(t)
	write(t, p.Source, "snap/db", random(1, blockSize))
	c := open(t, p)
	c.NeedsDatabase = true
	_, err := c.Pass(t.Context(), 0)
	must(t, err)
	must(t, os.Remove(filepath.Join(p.Source, "snap/db")))
	if _, err := c.LastPass(t.Context()); !errors.Is(err, errDataGone) || !Failure(err).Final {
		t.Errorf("the last pass ends with %v", err)
	}
}

func TestDatabaseDeletedWhileMemberRuns(t *testing.T) {
	p := newPair(t)
	write(t, p.Source, "snap/db", random(1, blockSize))
	c := open(t, p)
	c.NeedsDatabase = true
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	_, err := c.Run(ctx, Options{Request: func() string { return "" }, Report: func(progress model.CopyProgress) {
		if progress.InSync {
			_ = os.Remove(filepath.Join(p.Source, "snap/db")) // it is reported more than once
		}
	}})
	if !errors.Is(err, errNoData) {
		t.Errorf("the copy ends with %v", err)
	}
}

// TestLastPassDoesLittle: it skips finished segments unless they were touched, and writes only changed blocks, also after a restart.
func TestLastPassDoesLittle(t *testing.T) {
	const mib = 1 << 20
	p := newPair(t)
	for i, name := range []string{"wal/0.wal", "wal/1.wal", "wal/2.wal", "snap/db"} {
		write(t, p.Source, name, random(uint64(i), mib))
	}
	c := open(t, p)
	_, err := c.Pass(t.Context(), 0)
	must(t, err)
	must(t, writeAt(filepath.Join(p.Source, "snap/db"), []byte("changed"), 5*blockSize))
	if got := finish(t, c); got.Total != 4*mib || got.Read != 2*mib || got.Written != blockSize {
		t.Errorf("%+v", got)
	}
	must(t, writeAt(filepath.Join(p.Source, "wal/0.wal"), []byte("repaired"), 0))
	if got := finish(t, c); got.Read != 3*mib || got.Written != blockSize {
		t.Errorf("with a changed segment: %+v", got)
	}
	must(t, c.Close())
	must(t, writeAt(filepath.Join(p.Target, "wal/1.wal"), []byte("torn"), 0))
	if got := finish(t, open(t, p)); got.Read != 4*mib || got.Written != blockSize {
		t.Errorf("after a restart: %+v", got)
	}
}

// TestHoles: zeros take no room, also where there was data before; lost+found is left alone in both volumes.
func TestHoles(t *testing.T) {
	p := newPair(t)
	write(t, p.Source, "db", random(1, 1<<20))
	write(t, p.Source, "lost+found/old", nil)
	write(t, p.Target, "lost+found/new", nil)
	c := open(t, p)
	_, err := c.Pass(t.Context(), 0)
	must(t, err)
	write(t, p.Source, "db", append(make([]byte, 2<<20), 1))
	_, err = c.LastPass(t.Context())
	must(t, err)
	target, err := list(p.Target, false)
	must(t, err)
	if target.size() != 2<<20+1 || target.allocated() > 64<<10 {
		t.Errorf("%d bytes take %d", target.size(), target.allocated())
	}
	if left, _ := filepath.Glob(filepath.Join(p.Target, "lost+found/*")); len(left) != 1 || filepath.Base(left[0]) != "new" {
		t.Errorf("lost+found has %v", left)
	}
}

// TestRun: a request is refused while the database is open, and carried out afterwards.
func TestRun(t *testing.T) {
	p := newPair(t)
	db, err := bbolt.Open(filepath.Join(p.Source, "db"), 0o600, nil)
	must(t, err)
	var requested atomic.Bool
	refused := ""
	result, err := open(t, p).Run(t.Context(), Options{
		BytesPerSecond: 1 << 20,
		Request:        func() string { return map[bool]string{true: "uid"}[requested.Load()] },
		Report: func(p model.CopyProgress) {
			requested.Store(p.InSync)
			if p.Refused != "" && refused == "" {
				refused = p.Refused
				if err := errors.Join(db.Update(func(tx *bbolt.Tx) error { _, err := tx.CreateBucket([]byte("late")); return err }), db.Close()); err != nil {
					t.Error(err)
				}
			}
		},
	})
	if err != nil || result.Token != "uid" || result.Written == 0 || !strings.Contains(refused, "an etcd has locked "+p.Source+"/db") {
		t.Fatalf("%+v, %v; refused: %q", result, err, refused)
	}
	if d := cmp.Diff(describe(t, p.Source), describe(t, p.Target)); d != "" {
		t.Error(d)
	}
}

// TestSeal: a copier that starts again after its last pass leaves the target alone, unless it has another request, or something has written since.
func TestSeal(t *testing.T) {
	p := newPair(t)
	write(t, p.Source, "db", []byte("old"))
	run := func(token string) string {
		c := open(t, p)
		defer c.Close()
		result, err := c.Run(t.Context(), Options{Request: func() string { return token }, Report: func(model.CopyProgress) {}})
		data, readErr := os.ReadFile(filepath.Join(p.Target, "db"))
		if err := errors.Join(err, readErr); err != nil || result.Token != token {
			t.Fatalf("%+v, %v", result, err)
		}
		return string(data)
	}
	run("first")
	write(t, p.Target, "db", []byte("the member's"))
	if got := run("first"); got != "the member's" {
		t.Errorf("with the same token: %q", got)
	}
	if got := run("2nd"); got != "old" {
		t.Errorf("with another token: %q", got)
	}
	c := open(t, p)
	_, err := c.Pass(t.Context(), 0)
	must(t, errors.Join(err, c.Close()))
	write(t, p.Source, "db", []byte("new"))
	if got := run("2nd"); got != "new" {
		t.Errorf("after another pass: %q", got)
	}
}

func TestChecks(t *testing.T) {
	t.Run("a source that changes during the last pass", func(t *testing.T) {
		p := newPair(t)
		write(t, p.Source, "exit_code", []byte("1"))
		c := open(t, p)
		finish(t, c)
		listed, err := list(p.Source, false)
		must(t, err)
		write(t, p.Source, "exit_code", []byte("terminated"))
		if err := c.volumes[0].complete(listed); !errors.Is(err, ErrInUse) {
			t.Error(err)
		}
	})
	t.Run("a target that returns other data", func(t *testing.T) {
		dir := t.TempDir()
		write(t, dir, "db", bytes.Repeat([]byte{2}, blockSize))
		target, err := os.Open(filepath.Join(dir, "db"))
		must(t, err)
		defer target.Close()
		f := &file{size: blockSize, sums: []uint64{sum(bytes.Repeat([]byte{1}, blockSize))}, unchecked: []extent{{0, blockSize}}}
		if err := f.check(target, newPacer(0, nil)); !errors.Is(err, errDiffers) {
			t.Error(err)
		}
	})
	t.Run("a target with other data", func(t *testing.T) {
		p := newPair(t)
		write(t, p.Target, "member/snap/db", nil)
		if _, err := Open("test", []Pair{p}); !errors.Is(err, errNotEmpty) || !Failure(err).Final {
			t.Error(err)
		}
	})
	t.Run("a second copier", func(t *testing.T) {
		p := newPair(t)
		open(t, p)
		if _, err := Open("test", []Pair{p}); err == nil || Failure(err).Final {
			t.Error(err)
		}
	})
	t.Run("a target that is too small", func(t *testing.T) {
		c := open(t, newPair(t))
		v, source := c.volumes[0], tree{".": {mode: fs.ModeDir}, "db": {allocated: 1 << 60}}
		got := Failure(c.update(t.Context(), &pass{workers: 1}, []tree{source}))
		if !got.Final || !got.NoRoom || !regexp.MustCompile(`takes 1099511627776 MiB, and `+regexp.QuoteMeta(v.Target)+` has space for only \d+ MiB`).MatchString(got.Err) {
			t.Errorf("%+v", got)
		}
	})
}

// BenchmarkLastPass has a database of 2 GiB in the kernel's cache, of which 2,000 scattered pages have changed, and 256 MiB of finished segments.
func BenchmarkLastPass(b *testing.B) {
	const size, part = 2 << 30, 64 << 20
	p, data := newPair(b), random(1, part)
	db := filepath.Join(p.Source, "db")
	for offset := int64(0); offset < size; offset += part {
		must(b, writeAt(db, data, offset))
	}
	for i := range 5 {
		write(b, p.Source, fmt.Sprintf("%d.wal", i), data)
	}
	c, r := open(b, p), rand.New(rand.NewPCG(1, 1))
	_, err := c.Pass(b.Context(), 0)
	must(b, err)
	b.SetBytes(size)
	for b.Loop() {
		b.StopTimer()
		for range 2000 {
			must(b, writeAt(db, fmt.Append(nil, r.Uint64()), r.Int64N(size/blockSize)*blockSize))
		}
		b.StartTimer()
		_, err := c.LastPass(b.Context())
		must(b, err)
	}
}
