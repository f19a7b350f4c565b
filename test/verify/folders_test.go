package verify

import (
	"path"
	"strings"
	"testing"
)

// TestFolders checks that each page is in one of five folders, and that no page's name repeats or extends the name of another page.
func TestFolders(t *testing.T) {
	var pages []string
	for _, file := range files(t, ".md") {
		page, inManual := strings.CutPrefix(file, root+"/docs/")
		if !inManual || path.Base(page) == "README.md" {
			continue
		}
		switch path.Dir(page) {
		case "findings", "reference/commands": // These pages have the names of codes and commands.
		case "guide", "runbooks", "reference", "contribute":
			pages = append(pages, page)
		default:
			t.Errorf("docs/%s is not in guide, runbooks, findings, reference or contribute", page)
		}
	}
	name := func(page string) string { return strings.NewReplacer("-", "", ".md", "").Replace(path.Base(page)) }
	for _, a := range pages {
		for _, b := range pages {
			if a != b && strings.HasPrefix(name(a), name(b)) {
				t.Errorf("docs/%s and docs/%s have nearly the same name", a, b)
			}
		}
	}
}
