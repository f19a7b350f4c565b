package verify

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// maxLines is how long a source file may be. Split a longer one by subject; under 400 lines is the aim.
const maxLines = 600

// TestFilesAreShort: each source file, tests included, can be read in one sitting. Generated files do not count.
func TestFilesAreShort(t *testing.T) {
	generated := regexp.MustCompile(`(?m)^// Code generated .* DO NOT EDIT\.$`)
	for _, path := range files(t, ".go", ".sh") {
		text := read(t, path)
		if generated.MatchString(text) {
			continue
		}
		if lines := strings.Count(text, "\n"); lines > maxLines {
			t.Errorf("%s has %d lines, and %d is the limit: split it", path, lines, maxLines)
		}
	}
}

// TestNamedDocumentsExist: a comment or page that refers to a document names one of this repository, or gives its URL.
func TestNamedDocumentsExist(t *testing.T) {
	document := regexp.MustCompile(`[^\s"'` + "`" + `()<>\[\]]*[\w-]\.md\b|§ ?\d|\bDESIGN\b`)
	pages := map[string]bool{}
	for _, path := range files(t, ".md") {
		pages[filepath.Base(path)] = true
	}
	for _, path := range files(t, ".go", ".sh", ".md", ".yaml", ".yml", ".mk", "Makefile") {
		for i, line := range strings.Split(read(t, path), "\n") {
			for _, name := range document.FindAllString(line, -1) {
				elsewhere := strings.Contains(name, "://") || strings.Contains(name, "%")
				if !elsewhere && !pages[name] && !exists(filepath.Join(filepath.Dir(path), name)) && !exists(filepath.Join(root, name)) {
					t.Errorf("%s:%d refers to %q, which is not in this repository: give the fact itself", path, i+1, name)
				}
			}
		}
	}
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// files are the repository's files whose names end in one of the suffixes.
func files(t *testing.T, suffixes ...string) []string {
	t.Helper()
	var all []string
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && (d.Name() == ".git" || path == root+"/bin" || path == root+"/dist") {
			return filepath.SkipDir
		}
		for _, suffix := range suffixes {
			if !d.IsDir() && strings.HasSuffix(path, suffix) {
				all = append(all, path)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if len(all) < 50 {
		t.Fatalf("only %d files were found: the test would prove nothing", len(all))
	}
	return all
}
