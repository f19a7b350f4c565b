package datadir

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"testing"
)

// failing is a file whose nth read fails.
type failing struct {
	file
	left *atomic.Int64
	err  error
}

func (f *failing) fail() bool { return f.left.Add(-1) == 0 }

func (f *failing) ReadAt(p []byte, off int64) (int, error) {
	if f.fail() {
		return 0, f.err
	}
	return f.file.ReadAt(p, off)
}

func (f *failing) Read(p []byte) (int, error) {
	if f.fail() {
		return 0, f.err
	}
	return f.file.Read(p)
}

// TestUnreadable lets each single read fail: an error of the disk, or a missing permission, is never taken for bad data.
func TestUnreadable(t *testing.T) {
	m := newMember(t, Paths{Data: filepath.Join(t.TempDir(), "data")}, 3)
	m.version("3.6.0")
	m.apply(200)
	m.snapshot()
	m.apply(100)
	m.receive(100)
	p := m.close()
	reads := 0
	for n := 1; ; n++ {
		var left atomic.Int64
		left.Store(int64(n))
		open := func(path string) (file, error) {
			f, err := os.Open(path)
			if err != nil {
				return nil, err
			}
			return &failing{f, &left, &os.PathError{Op: "read", Path: path, Err: syscall.EIO}}, nil
		}
		_, err := (&checker{ctx: t.Context(), open: open, paths: p}).check(true)
		if left.Load() > 0 {
			must(t, err)
			break
		}
		reads++
		var unread *ReadError
		if !errors.As(err, &unread) || !errors.Is(err, syscall.EIO) || unread.Path == "" {
			t.Fatalf("read %d: %v", n, err)
		}
	}
	if reads < 50 {
		t.Errorf("only %d reads were tried", reads)
	}
	opens := 0
	for n := 1; ; n++ {
		var left atomic.Int64
		left.Store(int64(n))
		open := func(path string) (file, error) {
			if left.Add(-1) == 0 {
				return nil, &os.PathError{Op: "open", Path: path, Err: syscall.EACCES}
			}
			return os.Open(path)
		}
		_, err := (&checker{ctx: t.Context(), open: open, paths: p}).check(true)
		if left.Load() > 0 {
			must(t, err)
			break
		}
		opens++
		if !errors.Is(err, os.ErrPermission) || errors.As(err, new(*CorruptError)) {
			t.Fatalf("open %d: %v", n, err)
		}
	}
	if opens < 5 {
		t.Errorf("only %d opens were tried", opens)
	}
}

// endingContext ends after it was asked some times.
type endingContext struct {
	context.Context
	left atomic.Int64
}

func (c *endingContext) Err() error {
	if c.left.Add(-1) <= 0 {
		return context.Canceled
	}
	return nil
}

// TestCancelled ends the context at each point where it is looked at.
func TestCancelled(t *testing.T) {
	m := newMember(t, Paths{Data: filepath.Join(t.TempDir(), "data")}, 3)
	m.apply(400)
	p := m.close()
	asked := 0
	for n := 1; ; n++ {
		ctx := &endingContext{Context: t.Context()}
		ctx.left.Store(int64(n))
		_, err := Full(ctx, p)
		if ctx.left.Load() > 0 {
			must(t, err)
			break
		}
		asked++
		if !errors.Is(err, context.Canceled) || errors.As(err, new(*CorruptError)) {
			t.Fatalf("at %d: %v", n, err)
		}
	}
	if asked < 50 {
		t.Errorf("only %d times", asked)
	}
}
