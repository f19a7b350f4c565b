package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

const dir = "../../docs/runbooks"

// headings are the parts of each page, in this order.
var headings = []string{"What you see", "What to do", "Did it work?", "If not"}

// maxText is how many lines a page may have without its examples: one screen.
const maxText = 50

var (
	consoleBlock = regexp.MustCompile("(?m)^```console\n(?:.*\n)*?```$")
	commandLine  = regexp.MustCompile(`(?m)^\$ .*$`)
)

func TestPages(t *testing.T) {
	sources, err := filepath.Glob(dir + "/*.txtar")
	if err != nil || len(sources) < 4 {
		t.Fatalf("there are %d runbooks: %v", len(sources), err)
	}
	index, err := os.ReadFile(dir + "/README.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, source := range sources {
		text, err := page(source)
		if err != nil {
			t.Fatal(err)
		}
		name := strings.TrimSuffix(filepath.Base(source), ".txtar") + ".md"
		if !strings.Contains(string(index), "]("+name+")") {
			t.Errorf("README.md does not list %s", name)
		}
		wantSymptom(t, source, text)
		var got []string
		for _, h := range regexp.MustCompile(`(?m)^## (.*)$`).FindAllStringSubmatch(text, -1) {
			got = append(got, h[1])
		}
		if strings.Join(got, "|") != strings.Join(headings, "|") {
			t.Errorf("%s has the parts %q: want %q", name, got, headings)
		}
		prose := consoleBlock.ReplaceAllString(text, "")
		// The test on the lab compares the shell blocks of such a page with the steps that doctor prints, and takes those steps.
		if script, _ := os.ReadFile(source); strings.Contains(string(script), "\nshows-steps\n") {
			prose = regexp.MustCompile("(?s)\n```sh\n.*?```\n").ReplaceAllString(prose, "")
		}
		if n := strings.Count(prose, "\n"); n > maxText {
			t.Errorf("%s has %d lines beside its examples: want %d at most", name, n, maxText)
		}
		if strings.Contains(prose, "```") {
			t.Errorf("%s has an example that is not followed: use ```console without indentation", name)
		}
	}
}

// wantSymptom checks that the first part of a page shows its symptom as a command's output. The test on the lab checks that it is really printed.
func wantSymptom(t *testing.T, source, page string) {
	t.Helper()
	archive, err := txtar.ParseFile(source)
	if err != nil {
		t.Fatal(err)
	}
	var symptom string
	for _, f := range archive.Files {
		if f.Name == "symptom" {
			symptom = strings.TrimSpace(string(f.Data))
		}
	}
	first, _, _ := strings.Cut(page, "\n## "+headings[1])
	output := commandLine.ReplaceAllString(strings.Join(consoleBlock.FindAllString(first, -1), "\n"), "")
	if symptom == "" || strings.Contains(symptom, "…") || !strings.Contains(output, symptom) {
		t.Errorf("%s has the symptom %q: want a file symptom with words of the output below %q:\n%s", source, symptom, headings[0], output)
	}
}

// TestReadmeJob: the README's job for CI is the one that a runbook runs, apart from the size.
func TestReadmeJob(t *testing.T) {
	commands := func(file, prefix string) (all string) {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, found := range regexp.MustCompile(`(?m)^`+prefix+`(kubectl .*\n)`).FindAllStringSubmatch(string(text), -1) {
			all += found[1]
		}
		return regexp.MustCompile(`--size \S+`).ReplaceAllString(all, "--size SIZE")
	}
	got, want := commands("../../README.md", " +- "), commands("../../docs/runbooks/bigger-volumes.md", "")
	if got == "" || got != want {
		t.Errorf("the README's job runs:\n%swant the runbook's script:\n%s", got, want)
	}
}

func TestWithoutPage(t *testing.T) {
	source := filepath.Join(t.TempDir(), "broken.txtar")
	if err := os.WriteFile(source, []byte("# nothing\n-- other --\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := page(source); err == nil || !strings.Contains(err.Error(), "has no file page") {
		t.Errorf("%v", err)
	}
	if _, err := page(source + ".gone"); err == nil {
		t.Error("a missing file has a page")
	}
}
