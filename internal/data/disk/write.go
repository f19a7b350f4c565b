package disk

import (
	"bufio"
	"context"
	"errors"
	"io"
	"os"
)

const (
	// blockSize is the size of one write. TLS delivers only 16 KiB at a time.
	blockSize = 1 << 20
	// writebackSize is the number of bytes after which writeback starts. Smaller files, such as WAL segments, may be deleted before they
	// reach the disk.
	writebackSize = 64 << 20
	// PacedSyncSize is how much is written between two syncs while etcd is running. If the volumes share a disk or a link, etcd's syncs
	// queue behind these syncs.
	PacedSyncSize = 2 << 20
)

type pacedKey struct{}

// WithPace returns a context in which Write and Update sync after every PacedSyncSize bytes.
func WithPace(ctx context.Context) context.Context { return context.WithValue(ctx, pacedKey{}, true) }

// Write writes a large file, and fails when the context ends. Writeback runs in the background, so that little work is left for Sync. The
// caller must still call Sync.
func Write(ctx context.Context, path string, from io.Reader) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(copyInBlocks(&writer{ctx: ctx, file: f}, from), f.Close())
}

func copyInBlocks(to io.Writer, from io.Reader) error {
	buffer := bufio.NewWriterSize(to, blockSize)
	if _, err := buffer.ReadFrom(from); err != nil {
		return err
	}
	return buffer.Flush()
}

type writer struct {
	ctx   context.Context
	file  *os.File
	dirty int
}

func (w *writer) Write(p []byte) (int, error) {
	if err := w.ctx.Err(); err != nil {
		return 0, err
	}
	n, err := w.file.Write(p)
	switch w.dirty += n; {
	case w.dirty >= PacedSyncSize && w.ctx.Value(pacedKey{}) != nil:
		err, w.dirty = errors.Join(err, w.file.Sync()), 0
	case w.dirty >= writebackSize:
		startWriteback(w.file)
		w.dirty = 0
	}
	return n, err
}
