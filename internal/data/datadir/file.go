package datadir

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"syscall"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
)

// file is an open file. Tests have an implementation that fails.
type file interface {
	io.ReaderAt
	io.ReadCloser
	Stat() (fs.FileInfo, error)
	Fd() uintptr
}

// opener opens files for reading.
type opener func(path string) (file, error)

func openFile(path string) (file, error) { return os.Open(path) }

// Locking is retried, because a killed process keeps its locks until the kernel has cleaned the process up.
const (
	lockTimeout = time.Second
	lockRetry   = 20 * time.Millisecond
)

// openIfExists opens a file, or returns nil if there is none.
func (c *checker) openIfExists(path string) (file, error) {
	f, err := c.open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, &ReadError{path, err}
	}
	return f, nil
}

// lock calls try until the lock is free, for lockTimeout at most.
func (c *checker) lock(path string, try func() error) error {
	if c.unlocked {
		return nil
	}
	for deadline := time.Now().Add(lockTimeout); ; {
		err := try()
		switch {
		case err == nil:
			return nil
		case errors.Is(err, syscall.EINTR):
			continue
		case !errors.Is(err, syscall.EWOULDBLOCK):
			return &ReadError{path, fmt.Errorf("locking: %w", err)}
		case time.Now().After(deadline):
			return fmt.Errorf("%s: %w", path, ErrLocked)
		}
		select {
		case <-c.ctx.Done():
			return fmt.Errorf("waiting for the lock of %s: %w", path, c.ctx.Err())
		case <-time.After(lockRetry):
		}
	}
}

// lockDatabase takes bbolt's lock, shared with other readers. Closing the file releases it.
func (c *checker) lockDatabase(f file, path string) error {
	return c.lock(path, func() error { return lockShared(f.Fd()) })
}

// names has the names of a directory's entries. A missing directory has none.
func names(dir string) ([]string, error) {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, &ReadError{dir, err}
	}
	var all []string
	for _, e := range entries {
		all = append(all, e.Name())
	}
	return all, nil
}

// contextReader reads a file until the context ends. It keeps the error, which etcd's decoder may hide.
type contextReader struct {
	ctx  context.Context
	file file
	info fs.FileInfo
	err  error
}

func (r *contextReader) Read(p []byte) (int, error) {
	if err := r.ctx.Err(); err != nil {
		r.err = err
		return 0, err
	}
	n, err := r.file.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		r.err = err
	}
	return n, err
}

// FileInfo implements fileutil.FileReader.
func (r *contextReader) FileInfo() (fs.FileInfo, error) { return r.info, nil }

// isZero says that there are only zeros, as in parts of a file that were never synced.
func isZero(b []byte) bool {
	for len(b) > len(zeros) {
		if !bytes.Equal(b[:len(zeros)], zeros[:]) {
			return false
		}
		b = b[len(zeros):]
	}
	return bytes.Equal(b, zeros[:len(b)])
}

var zeros [4096]byte

// boltFile is a database that is open for reading.
type boltFile struct {
	*boltfile.File
	file file
	path string
}

func openBolt(ctx context.Context, f file, path string) (*boltFile, error) {
	info, err := f.Stat()
	if err != nil {
		return nil, &ReadError{path, err}
	}
	b := &boltFile{file: f, path: path}
	b.File, err = boltfile.Open(ctx, b, info.Size(), func(detail string) error { return &CorruptError{PartDatabase, path, detail} })
	return b, err
}

// ReadAt marks the errors that prove nothing about the data.
func (b *boltFile) ReadAt(p []byte, offset int64) (int, error) {
	n, err := b.file.ReadAt(p, offset)
	if err != nil && !errors.Is(err, io.EOF) {
		err = &ReadError{b.path, err}
	}
	return n, err
}
