package rebuild

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/datadir"
)

// copyData copies a member's data to a directory, as etcd's --data-dir there. It leaves out what etcd only prepares, and our own files.
func copyData(ctx context.Context, from datadir.Paths, to string) error {
	member := filepath.Join(to, "member")
	if err := copyFiles(ctx, filepath.Join(from.Data, "member", "snap"), filepath.Join(member, "snap")); err != nil {
		return err
	}
	log := from.WAL
	if log == "" {
		log = filepath.Join(from.Data, "member", "wal")
	}
	return copyFiles(ctx, log, filepath.Join(member, "wal"))
}

// copyFiles copies the files of a directory, without its directories.
func copyFiles(ctx context.Context, from, to string) error {
	if err := os.MkdirAll(to, 0o700); err != nil {
		return fmt.Errorf("copying %s: %w", from, err)
	}
	files, err := os.ReadDir(from)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("copying %s: %w", from, err)
	}
	for _, f := range files {
		if f.Type().IsRegular() && !strings.HasSuffix(f.Name(), ".tmp") {
			if err := copyFile(ctx, filepath.Join(from, f.Name()), filepath.Join(to, f.Name())); err != nil {
				return err
			}
		}
	}
	return nil
}

func copyFile(ctx context.Context, from, to string) error {
	in, err := os.Open(from)
	if err != nil {
		return fmt.Errorf("copying %s: %w", from, err)
	}
	defer in.Close()
	out, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return fmt.Errorf("copying %s: %w", from, err)
	}
	// In parts, to end with the context. From file to file the kernel copies by itself.
	for err == nil {
		if err = ctx.Err(); err == nil {
			_, err = io.CopyN(out, in, 64<<20)
		}
	}
	if errors.Is(err, io.EOF) {
		err = nil
	}
	if err = errors.Join(err, out.Close()); err != nil {
		return fmt.Errorf("copying %s: %w", from, err)
	}
	return nil
}
