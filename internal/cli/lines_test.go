package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// firstLine is the line about a cluster that status and doctor begin with.
var firstLine = regexp.MustCompile(`(?m)^\S+( -n \S+)?: (Healthy|Degraded|Unhealthy|Unknown|Hibernated)\. .*$`)

// TestFirstLines: in whatever state a cluster is, its first line fits a terminal, also with its namespace.
func TestFirstLines(t *testing.T) {
	const most = 120
	lines := 0
	check := func(t *testing.T, from, text string) {
		t.Helper()
		for _, line := range firstLine.FindAllString(text, -1) {
			if lines++; len(line) > most {
				t.Errorf("%s: %d bytes: %s", from, len(line), line)
			}
		}
	}
	for _, pattern := range []string{objectsOf("*"), "testdata/causes/*.yaml"} {
		dumps, err := filepath.Glob(pattern)
		if err != nil || len(dumps) == 0 {
			t.Fatalf("there is no dump %s: %v", pattern, err)
		}
		for _, dump := range dumps {
			check(t, dump, here(t, "status", "-A", "-f", dump).stdout)
		}
	}
	for _, pattern := range []string{"testdata/*/*.golden", "testdata/*/*/*.golden", "testdata/script/*.txtar"} {
		files, err := filepath.Glob(pattern)
		if err != nil || len(files) == 0 {
			t.Fatalf("there is no file %s: %v", pattern, err)
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			check(t, file, string(text))
		}
	}
	if lines < 200 {
		t.Errorf("only %d lines were found: the rule would prove nothing", lines)
	}
}
