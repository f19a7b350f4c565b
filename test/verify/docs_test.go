package verify

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

const root = "../.."

// TestLinks: each relative link in the documentation leads to a file, and to a heading in it.
func TestLinks(t *testing.T) {
	link := regexp.MustCompile(`\]\(([^)\s]+)\)`)
	checked := 0
	for _, page := range files(t, ".md") {
		for _, found := range link.FindAllStringSubmatch(read(t, page), -1) {
			target, heading, _ := strings.Cut(found[1], "#")
			if strings.Contains(target, "://") {
				continue
			}
			checked++
			to := page
			if target != "" {
				to = filepath.Join(filepath.Dir(page), target)
			}
			if _, err := os.Stat(to); err != nil {
				t.Errorf("%s links to %s, which does not exist", page, found[1])
			} else if heading != "" && !slices.Contains(headings(read(t, to)), heading) {
				t.Errorf("%s links to %s, and there is no such heading", page, found[1])
			}
		}
	}
	if checked < 100 {
		t.Fatalf("only %d links were found: the test would prove nothing", checked)
	}
}

// TestIndex: the manual's index has each page, apart from those in folders with an index of their own.
func TestIndex(t *testing.T) {
	index := read(t, root+"/docs/README.md")
	for _, path := range files(t, ".md") {
		page, inManual := strings.CutPrefix(path, root+"/docs/")
		if !inManual || slices.Contains([]string{".", "findings", "reference/commands", "runbooks"}, filepath.Dir(page)) {
			continue
		}
		if !strings.Contains(index, "]("+page+")") {
			t.Errorf("docs/README.md does not list %s", page)
		}
	}
}

// TestHelpLinks checks that the help of each command links to a page of the manual. Only the root command may link to the index.
func TestHelpLinks(t *testing.T) {
	link := regexp.MustCompile(`\nDocumentation:\n  https://github.com/etcdmember/kubectl-etcdmember/blob/main/(docs/[^#\s]+)#?(\S*)\n`)
	var check func(cmd *cobra.Command)
	check = func(cmd *cobra.Command) {
		var help strings.Builder
		cmd.SetOut(&help)
		if err := cmd.Help(); err != nil {
			t.Fatal(err)
		}
		switch found := link.FindStringSubmatch(help.String()); {
		case found == nil || cmd.HasParent() && found[1] == "docs/README.md":
			t.Errorf("the help of '%s' links to no page: add the command to manualPages", cmd.CommandPath())
		case !exists(root + "/" + found[1]):
			t.Errorf("the help of '%s' links to %s, which is not a page", cmd.CommandPath(), found[1])
		case found[2] != "" && !slices.Contains(headings(read(t, root+"/"+found[1])), found[2]):
			t.Errorf("the help of '%s' links to the heading %s, which %s does not have", cmd.CommandPath(), found[2], found[1])
		}
		for _, sub := range cmd.Commands() {
			if sub.IsAvailableCommand() {
				check(sub)
			}
		}
	}
	check(newPlugin())
}

// TestExitCodesOfAllCommands checks that the manual says for each command what exit code 0 proves.
func TestExitCodesOfAllCommands(t *testing.T) {
	page := read(t, root+"/docs/reference/exit-codes.md")
	_, table, _ := strings.Cut(page, "\n## What 0 proves\n")
	table, _, _ = strings.Cut(table, "\n## ")
	isListed := func(name string) bool { return regexp.MustCompile("(?m)^\\|[^|]*`" + name + "`").MatchString(table) }
	for _, cmd := range newPlugin().Commands() {
		name := cmd.Name()
		if cmd.IsAvailableCommand() && !cmd.HasSubCommands() && !isListed(name) {
			t.Errorf("exit-codes.md has no row for %s", name)
		}
		hasOneMeaning := slices.Contains([]string{"plan", "act", "completion"}, name) && isListed(name)
		for _, sub := range cmd.Commands() {
			if sub.IsAvailableCommand() && !hasOneMeaning && !isListed(name+" "+sub.Name()) {
				t.Errorf("exit-codes.md has no row for %s %s", name, sub.Name())
			}
		}
	}
}

// TestGuideCommands checks that the plugin accepts the commands and flags in the examples of the guide and the README.
func TestGuideCommands(t *testing.T) {
	_, guide, _ := strings.Cut(read(t, root+"/docs/README.md"), "\n## Guide\n")
	guide, _, _ = strings.Cut(guide, "\n## ")
	text := read(t, root+"/README.md")
	for _, link := range regexp.MustCompile(`\]\((.+?)\)`).FindAllStringSubmatch(guide, -1) {
		text += read(t, root+"/docs/"+link[1])
	}
	commands := regexp.MustCompile("(?m)(?:^[ $]*|[Rr]un `|with `)kubectl (etcdmember [^#`\n]+)").FindAllStringSubmatch(text, -1)
	if len(commands) < 40 {
		t.Fatalf("only %d commands were found: the test would prove nothing", len(commands))
	}
	for _, command := range commands {
		accepts(t, words(command[1]))
	}
}

// TestTaskReasonsAreDocumented: docs/reference/task-reasons.md says what to do about each reason of a task.
func TestTaskReasonsAreDocumented(t *testing.T) {
	page := read(t, root+"/docs/reference/task-reasons.md")
	file, err := parser.ParseFile(token.NewFileSet(), root+"/pkg/apis/druid/v1alpha1/task_reasons.go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	reasons := 0
	ast.Inspect(file, func(n ast.Node) bool {
		literal, ok := n.(*ast.BasicLit)
		if !ok {
			return true
		}
		reason, err := strconv.Unquote(literal.Value)
		if err != nil {
			t.Fatal(err)
		}
		reasons++
		if !regexp.MustCompile(`\b` + reason + `\b`).MatchString(page) {
			t.Errorf("docs/reference/task-reasons.md does not have %s", reason)
		}
		return true
	})
	if reasons < 60 {
		t.Fatalf("only %d reasons were found: the test would prove nothing", reasons)
	}
}

// headings are what the headings of a page can be linked by.
func headings(text string) []string {
	var all []string
	for _, h := range regexp.MustCompile(`(?m)^#+ (.+)$`).FindAllStringSubmatch(text, -1) {
		slug := strings.ReplaceAll(strings.ToLower(h[1]), " ", "-")
		all = append(all, regexp.MustCompile(`[^\w-]`).ReplaceAllString(slug, ""))
	}
	return all
}

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
