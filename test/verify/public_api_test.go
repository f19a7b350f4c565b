package verify

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestPublicAPI runs the check of 'make verify' on a small module.
func TestPublicAPI(t *testing.T) {
	tier.In(t, tier.Local)
	m := newSmallModule(t)
	m.write("pkg/a/a.go", "package a\n\nfunc F(t T) {}\n\ntype T struct{ Field int }\n\nfunc (T) Method() {}\n")
	m.write("pkg/a/internal/b/b.go", "package b\n\nfunc Gone() {}\n")
	m.write("pkg/model/model.go", "package model\n\nimport \"example.org/m/internal/d\"\n\ntype D = d.D\n")
	m.write("internal/d/d.go", "package d\n\ntype D struct{ Field int }\n")
	m.must("git", "add", "go.mod", "pkg", "internal")
	m.must("git", "-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "-q", "-m", "base")
	base := m.must("git", "rev-parse", "HEAD")
	m.write("pkg/a/internal/b/b.go", "package b\n")
	// A package that is offered to others may grow, and the package behind an alias may move.
	m.write("pkg/model/model.go", "package model\n\nimport \"example.org/m/internal/group/d\"\n\ntype D = d.D\n\nfunc Added() {}\n")
	m.write("internal/group/d/d.go", "package d\n\ntype D struct{ Field int }\n")

	for _, c := range []struct {
		name, a, moved, allowed, want string
	}{
		{name: "a field added", a: "func F(t T) {}\n\ntype T struct{ Field, Added int }\n\nfunc (T) Method() {}\n"},
		{name: "a function added", a: "func F(t T) {}\n\nfunc Added() {}\n\ntype T struct{ Field int }\n\nfunc (T) Method() {}\n", want: "pkg/a.Added: added"},
		{name: "a method added", a: "func F(t T) {}\n\ntype T struct{ Field int }\n\nfunc (T) Method() {}\n\nfunc (*T) Added() {}\n", want: "pkg/a.T.Added: added"},
		{name: "a function removed", a: "type T struct{ Field int }\n\nfunc (T) Method() {}\n", want: "pkg/a.F: removed"},
		{name: "an accepted change", a: "type T struct{ Field int }\n\nfunc (T) Method() {}\n", allowed: "pkg/a.F: removed  # it never worked\n"},
		{name: "an accepted change without a reason", a: "type T struct{ Field int }\n\nfunc (T) Method() {}\n", allowed: "pkg/a.F: removed\n", want: "remove this line"},
		{name: "a stale exception", a: "func F(t T) {}\n\ntype T struct{ Field int }\n\nfunc (T) Method() {}\n", allowed: "pkg/a.F: removed  # it never worked\n", want: "remove this line"},
		{name: "a type moved", a: "import \"example.org/m/internal/c\"\n\ntype T = c.T\n\nfunc F(t T) {}\n", moved: "type T struct{ Field int }\n\nfunc (T) Method() {}\n"},
		{name: "a type moved and renamed", a: "import \"example.org/m/internal/c\"\n\ntype T = c.U\n\nfunc F(t T) {}\n", moved: "type U struct{ Field int }\n\nfunc (U) Method() {}\n"},
		{name: "a type renamed and changed", a: "import \"example.org/m/internal/c\"\n\ntype T = c.U\n\nfunc F(t T) {}\n", moved: "type U struct{}\n\nfunc (U) Method() {}\n", want: "pkg/a.T.Field: removed"},
		{name: "a type moved and changed", a: "import \"example.org/m/internal/c\"\n\ntype T = c.T\n\nfunc F(t T) {}\n", moved: "type T struct{ Field int }\n", want: "pkg/a.T.Method: removed"},
	} {
		t.Run(c.name, func(t *testing.T) {
			m.write("pkg/a/a.go", "package a\n\n"+c.a)
			m.write("internal/c/c.go", "package c\n\n"+c.moved)
			m.write("hack/public-api-allowed.txt", "# accepted\n"+c.allowed)
			out, err := m.run("bin/apidiff", base)
			if c.want == "" && (err != nil || out != "") || c.want != "" && (err == nil || !strings.Contains(out, c.want)) || strings.Contains(out, "Gone") {
				t.Errorf("error %v, output\n%s\nwant %q", err, out, c.want)
			}
		})
	}

	m.write("internal/group/d/d.go", "package d\n\ntype D struct{}\n")
	if out, err := m.run("bin/apidiff", base); err == nil || !strings.Contains(out, "D.Field: removed") {
		t.Errorf("with a field removed behind a moved alias: error %v, output\n%s", err, out)
	}
	if out, err := m.run("bin/apidiff", strings.Repeat("0", 40)); err == nil || !strings.Contains(out, "git fetch --unshallow") {
		t.Errorf("in a clone without the commit: error %v, output\n%s", err, out)
	}
}

// smallModule is a Go module in a repository of its own, with apidiff built into its bin.
type smallModule struct {
	*testing.T
	dir string
}

func newSmallModule(t *testing.T) smallModule {
	t.Helper()
	m := smallModule{T: t, dir: t.TempDir()}
	tool, err := filepath.Abs(root + "/hack/tools/apidiff")
	if err != nil {
		t.Fatal(err)
	}
	m.must("go", "build", "-C", tool, "-o", filepath.Join(m.dir, "bin/apidiff"), ".")
	m.write("go.mod", "module example.org/m\n\ngo 1.26\n")
	m.must("git", "init", "-q")
	return m
}

func (m smallModule) write(name, text string) {
	m.Helper()
	path := filepath.Join(m.dir, name)
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		m.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		m.Fatal(err)
	}
}

func (m smallModule) run(name string, args ...string) (string, error) {
	cmd := exec.Command(name, args...)
	cmd.Dir = m.dir
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func (m smallModule) must(name string, args ...string) string {
	m.Helper()
	out, err := m.run(name, args...)
	if err != nil {
		m.Fatalf("%s %s: %v\n%s", name, strings.Join(args, " "), err, out)
	}
	return strings.TrimSpace(out)
}
