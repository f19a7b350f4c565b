package disk

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
)

// Update is like Write, but begins at an offset, keeps the rest of the file, and writes only the blocks that differ.
func Update(ctx context.Context, path string, offset int64, from io.Reader) error {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	if _, err = f.Seek(offset, io.SeekStart); err == nil {
		err = copyInBlocks(&updater{ctx: ctx, file: f, offset: offset, present: make([]byte, blockSize)}, from)
	}
	return errors.Join(err, f.Close())
}

// updater skips a block that the file already has.
type updater struct {
	writer
	offset  int64
	present []byte
}

func (u *updater) Write(p []byte) (int, error) {
	// A block that cannot be read is written.
	n, _ := u.file.ReadAt(u.present[:min(len(p), blockSize)], u.offset)
	u.offset += int64(len(p))
	if !bytes.Equal(u.present[:n], p) {
		return u.writer.Write(p)
	}
	_, err := u.file.Seek(u.offset, io.SeekStart)
	return len(p), errors.Join(err, u.ctx.Err())
}
