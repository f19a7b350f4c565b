package rebuild

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestCopyLeavesLeftovers(t *testing.T) {
	from, to := t.TempDir(), t.TempDir()
	data := []string{"0-0.wal", "1-2.snap", "2.snap.db", "db"}
	for _, name := range slices.Concat(data, []string{"0.tmp", "db.tmp.123", "tmp123", "0-0.wal.broken"}) {
		if err := os.WriteFile(filepath.Join(from, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := copyFiles(t.Context(), from, to); err != nil {
		t.Fatal(err)
	}
	if got, _ := fs.Glob(os.DirFS(to), "*"); !slices.Equal(got, data) {
		t.Errorf("copied %q, want %q", got, data)
	}
}
