package verify

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestNoBlockingHash enforces safety rule 25. A member serves no client while it scans its database for HashKV or Hash, so no program may send these
// requests, and no page may recommend them.
func TestNoBlockingHash(t *testing.T) {
	blocking := regexp.MustCompile(`\.HashKV\b|pb\.Hash(KV)?Request|etcdctl[^\n]* endpoint hashkv|InitialCorruptCheck=true`)
	// The first file keeps the call for other programs. The second file is the page that warns of it.
	allowed := map[string]bool{"internal/etcd/calls.go": true, "docs/reference/compare-data.md": true}
	root := filepath.Join("..", "..")
	files := 0
	for _, dir := range []string{"cmd", "config/samples", "docs", "internal", "pkg"} {
		err := filepath.WalkDir(filepath.Join(root, dir), func(path string, entry os.DirEntry, err error) error {
			name, _ := filepath.Rel(root, path)
			if err != nil || entry.IsDir() || allowed[filepath.ToSlash(name)] || strings.HasSuffix(name, "_test.go") || strings.Contains(name, "testdata") {
				return err
			}
			content, err := os.ReadFile(path)
			if files++; blocking.Match(content) {
				t.Errorf("%s has %q, which blocks a running member: use internal/member/compare", name, blocking.Find(content))
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if files == 0 {
		t.Error("no files were checked")
	}
}
