package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

// module makes the tiny module the working directory.
func module(t *testing.T) {
	t.Helper()
	archive, err := txtar.ParseFile(filepath.Join("testdata", "module.txtar"))
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := txtar.Write(archive, dir); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
}

// mutants runs the command with a table.
func mutants(t *testing.T, table string, args ...string) (string, error) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "mutants.yaml")
	if err := os.WriteFile(path, []byte(table), 0o600); err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	cmd := newCommand()
	cmd.SetOut(&out)
	cmd.SetArgs(append([]string{"--table=" + path}, args...))
	err := cmd.ExecuteContext(t.Context())
	return out.String(), err
}

// one is a table of one mutant of quorum.go.
func one(before, after string, tests ...string) string {
	return fmt.Sprintf("mutants: [{rule: 1, description: it is wrong, file: quorum/quorum.go, old: %q, new: %q, tests: [%s]}]", before, after, strings.Join(tests, ", "))
}

const (
	good  = "{package: ./quorum, run: TestHolds}"
	idle  = "{package: ./quorum, run: TestNothing}"
	other = "{package: ./user, run: TestUse}"
)

func TestMutants(t *testing.T) {
	const majority = "return healthy > n/2"
	tests := map[string]struct {
		table string
		args  []string
		// out is in what is printed, and err in the error. No err: none.
		out, err string
	}{
		"is killed by the innermost test":        {one(majority, "return healthy >= n/2", good), nil, "killed by TestHolds/half after", ""},
		"is killed by a test of another package": {one(majority, "return healthy > n/2+1 || n == 1", idle, other), nil, "killed by TestUse after", ""},
		"survives":                               {one(majority, "return healthy >= n/2", idle, other), nil, "NOT KILLED: all tests pass", "1 of 1 mutants were not killed by a test"},
		"does not compile":                       {one(majority, "return healthy", good), nil, "NOT KILLED: it does not compile:", "1 of 1 mutants"},
		"does not compile where it is imported":  {one(majority, "return healthy", other), nil, "NOT KILLED: it does not compile:", "1 of 1 mutants"},
		"fails before any test":                  {one(majority, "return healthy > n", other), nil, "fails, but no test does:", "1 of 1 mutants"},
		"does not end":                           {one("healthy--", "healthy++", good), []string{"--timeout=2s"}, "did not end within 2s", "1 of 1 mutants"},
		"an old text that is not there":          {one("return nothing", "return healthy", good), nil, "", `mutant "it is wrong": quorum/quorum.go does not have the text "return nothing"`},
		"an old text that is there twice":        {one("healthy > n", "healthy >= n", good), nil, "", `quorum/quorum.go has the text "healthy > n" more than once`},
		"nothing is changed":                     {one(majority, majority, good), nil, "", "it changes nothing"},
		"no tests are named":                     {one(majority, "return true"), nil, "", "no tests are named"},
		"tests that are not there":               {one(majority, "return true", "{package: ./quorum, run: TestElse}"), nil, "", "without any mutant: go test -run 'TestElse' ./quorum runs no test"},
		"tests that fail anyway":                 {one(majority, "return true", "{package: ./broken, run: .}"), nil, "", "without any mutant: go test -run '.' ./broken fails:"},
		"a package that is not there":            {one(majority, "return true", "{package: ./nowhere, run: .}"), nil, "", "./nowhere"},
		"another rule":                           {strings.Replace(one(majority, "return true", good), "rule: 1", "rule: 99", 1), nil, "", "there is no rule 99"},
		"a field that is not known":              {strings.Replace(one(majority, "return true", good), "rule", "ruel", 1), nil, "", "ruel"},
		"none":                                   {"mutants: []", nil, "", "there are no such mutants"},
		"none of that description":               {one(majority, "return true", good), []string{"--only=else"}, "", "there are no such mutants"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			module(t)
			out, err := mutants(t, test.table, append([]string{"--partial"}, test.args...)...)
			t.Log(out, err)
			if !strings.Contains(out, test.out) {
				t.Errorf("it prints %q: want %q in it", out, test.out)
			}
			if (err == nil) != (test.err == "") || err != nil && !strings.Contains(err.Error(), test.err) {
				t.Errorf("the error is %v: want %q in it", err, test.err)
			}
		})
	}
}

// TestEveryRule: each rule needs three mutants, all of which are tried.
func TestEveryRule(t *testing.T) {
	module(t)
	var table strings.Builder
	table.WriteString("mutants:\n")
	for rule := 1; rule <= rules; rule++ {
		for n := range 3 {
			fmt.Fprintf(&table, "- {rule: %d, description: %d of %d, file: quorum/quorum.go, old: return healthy > n/2, new: return healthy >= n/2, tests: [%s]}\n", rule, n, rule, good)
		}
	}
	out, err := mutants(t, table.String(), "--only=^. of (1|10)$")
	if err != nil || strings.Count(out, "killed by TestHolds/half after") != 6 || !strings.Contains(out, "all 6 mutants were killed") {
		t.Errorf("%s\n%v", out, err)
	}
	less := strings.Replace(table.String(), "- {rule: 7,", "- {rule: 8,", 1)
	if _, err := mutants(t, less); err == nil || !strings.HasSuffix(err.Error(), "mutants.yaml: rule 7 has 2 mutants: want 3 at least") {
		t.Errorf("with two mutants of rule 7: %v", err)
	}
	twice := strings.Replace(table.String(), "description: 1 of 4", "description: 0 of 4", 1)
	if _, err := mutants(t, twice); err == nil || !strings.Contains(err.Error(), "each needs a description of its own") {
		t.Errorf("with one description twice: %v", err)
	}
}

// The mutants run weekly. A change that outdates one should fail at once.
func TestTableFitsCode(t *testing.T) {
	t.Chdir("../..")
	table, err := readTable("hack/mutants/table/*.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if err := table.check(true); err != nil {
		t.Error(err)
	}
}
