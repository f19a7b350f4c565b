package verify

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// typePackages are the only packages below pkg that internal may import.
var typePackages = []string{"pkg/apis", "pkg/model"}

// TestDirection checks that internal imports only the types from pkg, and that the folders of internal form no circle.
func TestDirection(t *testing.T) {
	// reasons has, for each pair of folders, one import from the first folder into the second.
	reasons := map[string]map[string]string{}
	for _, p := range list(t) {
		name := strings.TrimPrefix(p.ImportPath, module)
		for _, imported := range p.Imports {
			rest, isOurs := strings.CutPrefix(imported, module)
			from, to := folderOf(name), folderOf(rest)
			switch {
			case !isOurs, matches(rest, typePackages):
			case matches(name, typePackages), from != "" && strings.HasPrefix(rest, "pkg/"):
				t.Errorf("%s must not import %s", name, rest)
			case from != "" && to != "" && from != to:
				if reasons[from] == nil {
					reasons[from] = map[string]string{}
				}
				reasons[from][to] = name + " imports " + rest
			}
		}
	}
	if len(reasons) < 10 {
		t.Fatalf("only %d folders import others: the rule would prove nothing", len(reasons))
	}
	if circle := findCircle(reasons); circle != nil {
		t.Errorf("the folders of internal import each other:\n%s", strings.Join(circle, "\n"))
	}
}

// folderOf returns the folder of internal that contains a package, or an empty string for other packages.
func folderOf(name string) string {
	if parts := strings.Split(name, "/"); parts[0] == "internal" {
		return parts[1]
	}
	return ""
}

// findCircle returns a chain of imports that returns to one of its folders, or nil if there is no such chain.
func findCircle(reasons map[string]map[string]string) []string {
	isFree := map[string]bool{}
	var visit func(folders, imports []string) []string
	visit = func(folders, imports []string) []string {
		last := folders[len(folders)-1]
		if first := slices.Index(folders, last); first < len(folders)-1 {
			return imports[first:]
		}
		for _, next := range slices.Sorted(maps.Keys(reasons[last])) {
			if isFree[next] {
				continue
			}
			if circle := visit(append(folders, next), append(imports, reasons[last][next])); circle != nil {
				return circle
			}
		}
		isFree[last] = true
		return nil
	}
	for _, folder := range slices.Sorted(maps.Keys(reasons)) {
		if circle := visit([]string{folder}, nil); circle != nil {
			return circle
		}
	}
	return nil
}

func TestFindCircle(t *testing.T) {
	reasons := map[string]map[string]string{"a": {"b": "ab"}, "b": {"c": "bc", "e": "be"}, "c": {"d": "cd"}, "d": {"e": "de"}}
	if got := findCircle(reasons); got != nil {
		t.Errorf("got the circle %v, want none", got)
	}
	reasons["d"]["b"] = "db"
	if got := fmt.Sprint(findCircle(reasons)); got != "[bc cd db]" {
		t.Errorf("got the circle %s, want [bc cd db]", got)
	}
}

// TestPublicPackagesHaveExamples checks that each package below pkg shows its purpose, and is listed in CONTRIBUTING.md.
func TestPublicPackagesHaveExamples(t *testing.T) {
	contributing := read(t, root+"/CONTRIBUTING.md")
	for _, p := range list(t) {
		name := strings.TrimPrefix(p.ImportPath, module)
		if !strings.HasPrefix(name, "pkg/") {
			continue
		}
		if example, _ := os.ReadFile(filepath.Join(root, name, "example_test.go")); !regexp.MustCompile(`(?m)^func Example`).Match(example) {
			t.Errorf("%s has no example in example_test.go", name)
		}
		if !strings.Contains(contributing, "("+name+"/example_test.go)") {
			t.Errorf("CONTRIBUTING.md does not link the example of %s", name)
		}
	}
}
