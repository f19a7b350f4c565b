package rebuild

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
)

// isData reports whether etcd reads a file at startup. A failed defragmentation or transfer leaves other files, which are as large as the
// database.
func isData(name string) bool {
	return name == "db" || strings.HasSuffix(name, ".snap") || strings.HasSuffix(name, ".snap.db") || strings.HasSuffix(name, ".wal")
}

// copyFiles copies etcd's data in a directory.
func copyFiles(ctx context.Context, from, to string) error {
	if err := os.MkdirAll(to, 0o700); err != nil {
		return fmt.Errorf("copying %s: %w", from, err)
	}
	files, err := os.ReadDir(from)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("copying %s: %w", from, err)
	}
	for _, f := range files {
		if f.Type().IsRegular() && isData(f.Name()) {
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
	if err := disk.Write(ctx, to, in); err != nil {
		return fmt.Errorf("copying %s: %w", from, err)
	}
	return nil
}
