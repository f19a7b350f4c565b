package cli

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"mvdan.cc/sh/v3/syntax"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
)

func TestRouteHasNoSecret(t *testing.T) {
	f := invocation.NewFactory()
	if err := NewRootCommand(f).ParseFlags([]string{"--context=my seed", "--server=https://me:se/cret@api.example", "--token=secret"}); err != nil {
		t.Fatal(err)
	}
	if got, want := f.Route().Kubectl, " --context 'my seed' --server https://api.example --token TOKEN"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestRouteRepeatsImpersonation(t *testing.T) {
	f := invocation.NewFactory()
	if err := NewRootCommand(f).ParseFlags([]string{"--as=eve", "--as-uid=7", "--as-group=system:masters", "--as-group=on call"}); err != nil {
		t.Fatal(err)
	}
	const want = "kubectl --as eve --as-uid 7 --as-group system:masters --as-group 'on call' get pv"
	if got := f.Route().Message("kubectl get pv"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// unknownWord stands for what only the running program knows.
const unknownWord = "COMMAND"

// parseCommand reads one of our commands as a shell does, and then with the real subcommands and flags. Values may be placeholders.
func parseCommand(text string) error {
	var words []string
	script, err := syntax.NewParser().Parse(strings.NewReader(text), "")
	if err != nil {
		return err
	}
	call, ok := script.Stmts[0].Cmd.(*syntax.CallExpr)
	if !ok {
		return fmt.Errorf("a shell reads it as %T", script.Stmts[0].Cmd)
	}
	for _, w := range call.Args[2:] {
		words = append(words, text[w.Pos().Offset():w.End().Offset()])
	}
	cmd, args, err := NewRootCommand(invocation.NewFactory()).Find(words)
	if err != nil || (cmd.HasSubCommands() && slices.Index(args, unknownWord) == 0) {
		return err
	}
	cmd.InitDefaultHelpFlag()
	if err := cmd.Flags().ParseAll(args, func(*pflag.Flag, string) error { return nil }); err != nil || slices.Contains(args, "--help") {
		return err
	}
	return cmd.ValidateArgs(cmd.Flags().Args())
}

func TestWrongCommandsDoNotParse(t *testing.T) {
	for _, text := range []string{"docter", "rollout halt main", "doctor --life", "install --agent-image", "rollout pause|abort main"} {
		if parseCommand("kubectl etcdmember "+text) == nil {
			t.Errorf("%s: got no error, want one", text)
		}
	}
}

// TestPrintedCommandsParse takes the commands from doctor's answers to all cases, from all golden plans, and from the source.
func TestPrintedCommandsParse(t *testing.T) {
	texts := commandsInSource(t)
	cases, _ := filepath.Glob("testdata/cases/*")
	causes, _ := filepath.Glob("testdata/causes/*.yaml")
	for _, path := range append(cases, causes...) {
		texts = append(texts, here(t, "doctor", "-A", "-o", "wide", "--context", "staging", "-f", path).stdout)
	}
	plans, _ := filepath.Glob("../roll/testdata/plan/*")
	for _, path := range plans {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		texts = append(texts, string(text))
	}
	all, seen := strings.Join(texts, "\n"), map[string]bool{}
	for _, at := range advice.Find(all) {
		if text := all[at.Start:at.End]; !seen[text] && strings.HasPrefix(text, "kubectl etcdmember ") {
			seen[text] = true
			if err := parseCommand(text); err != nil {
				t.Errorf("%s: %v", text, err)
			}
		}
	}
	if t.Logf("%d different commands", len(seen)); len(seen) < 100 {
		t.Errorf("got %d commands, want at least 100", len(seen))
	}
}

// commandsInSource writes out each expression that begins with advice.Plugin.
func commandsInSource(t *testing.T) (texts []string) {
	t.Helper()
	visit := func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
			return err
		}
		source, err := os.ReadFile(path)
		if !bytes.Contains(source, []byte("advice.Plugin(")) {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, source, parser.SkipObjectResolution)
		ast.Inspect(file, func(n ast.Node) bool {
			words := wordsOf(n)
			if words != nil {
				texts = append(texts, strings.Join(words, " "))
			}
			return words == nil
		})
		return err
	}
	if err := filepath.WalkDir("..", visit); err != nil {
		t.Fatal(err)
	}
	return texts
}

func wordsOf(n ast.Node) []string {
	call, ok := n.(*ast.CallExpr)
	if !ok {
		return nil
	}
	method, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		return nil
	}
	words := wordsOf(method.X)
	switch name := method.Sel.Name; {
	case name == "Plugin":
		words = []string{"kubectl etcdmember"}
	case words == nil:
		return nil
	case name != "With" && name != "Flag":
		return append(words, map[string]string{"In": "-n ns", "For": "main -n ns", "ForTask": "task/t -n ns", "ToMembers": "--endpoints URL"}[name])
	}
	for _, arg := range call.Args {
		word := unknownWord
		if literal, ok := arg.(*ast.BasicLit); ok {
			word, _ = strconv.Unquote(literal.Value)
		}
		words = append(words, word)
	}
	return words
}
