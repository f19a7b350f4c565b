package verify

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// TestMembersPackageIsSmall measures what docs/reference/embedding.md states. Run it with -v to see the figures. TestImports checks which
// packages must not be linked.
func TestMembersPackageIsSmall(t *testing.T) {
	const limit = 31_000
	linkedLines(t, "pkg/controller")
	if lines := linkedLines(t, "pkg/controller/members"); lines > limit || lines == 0 {
		t.Errorf("pkg/controller/members links %d lines of this module, and the limit is %d: move the new code to internal/controller", lines, limit)
	}
}

// linkedLines counts all lines of the Go files, without tests, of a package and of the packages of this module that it depends on.
func linkedLines(t *testing.T, name string) int {
	t.Helper()
	cmd := exec.Command("go", "list", "-deps", "-f", `{{if and .Module .Module.Main}}{{range .GoFiles}}{{$.Dir}}/{{.}}{{"\t"}}{{end}}{{end}}`, module+name)
	cmd.Dir = root
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("cannot list the dependencies of %s: %v", name, err)
	}
	lines, packages := 0, 0
	for paths := range strings.Lines(string(out)) {
		packages++
		for path := range strings.SplitSeq(strings.TrimSpace(paths), "\t") {
			lines += strings.Count(read(t, path), "\n")
		}
	}
	t.Logf("%s links %d lines in %d packages", name, lines, packages)
	return lines
}

// TestEmbeddingExample checks that the first example of embedding.md is code that test/embed compiles and runs.
func TestEmbeddingExample(t *testing.T) {
	example := regexp.MustCompile("(?s)```go\n(.*?)```").FindStringSubmatch(read(t, root+"/docs/reference/embedding.md"))
	if example == nil {
		t.Fatal("embedding.md has no example in Go")
	}
	withoutIndentation := func(code string) string { return strings.Join(strings.Fields(code), " ") }
	if !strings.Contains(withoutIndentation(read(t, root+"/test/embed/minimal/operator.go")), withoutIndentation(example[1])) {
		t.Errorf("test/embed/minimal/operator.go does not contain the example of embedding.md:\n%s", example[1])
	}
}
