package verify

import (
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
)

// helpFields have a command's help, which is for no cluster in particular.
var helpFields = []string{"Long", "long", "Example", "example", "PlanSample"}

// assembled matches the pieces of a command that is put together by hand.
var assembled = regexp.MustCompile(`kubectl (etcdmember )?(%|$)|etcd[cu]tl [a-z]+ [a-z]+ %`)

// TestCommandsAreValues keeps commands out of literals, where they would lack quoting, the namespace or the user's context.
func TestCommandsAreValues(t *testing.T) {
	// The one has the renderer, and the other the help of a report.
	exempt := []string{"internal/advice", "internal/cli/collect/readme.go"}
	for _, path := range files(t, ".go") {
		name := strings.TrimPrefix(path, root+"/")
		if matches(name, []string{"cmd", "internal", "pkg"}) && !strings.HasSuffix(name, "_test.go") && !matches(name, exempt) {
			for _, at := range spelledCommands(t, name, read(t, path)) {
				t.Errorf("%s: a literal has a command: build it with internal/advice", at)
			}
		}
	}
}

func TestSpelledCommandsAreFound(t *testing.T) {
	for source, want := range map[string]int{
		`"then: kubectl delete pod " + name`:           1,
		`"kubectl etcdmember " + verb`:                 1,
		`f("see 'kubectl etcdmember %s'", verb)`:       1,
		`f("etcdctl member remove %s", id)`:            1,
		`"the table that kubectl prints"`:              0,
		`Command{Example: "kubectl etcdmember adopt"}`: 0,
	} {
		if got := spelledCommands(t, "x.go", "package x; var _ = "+source); len(got) != want {
			t.Errorf("%s: got %d commands, want %d", source, len(got), want)
		}
	}
}

func spelledCommands(t *testing.T, name string, source any) (all []token.Position) {
	t.Helper()
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, name, source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.KeyValueExpr:
			return !isHelp(n.Key)
		case *ast.AssignStmt:
			return !isHelp(n.Lhs[0])
		case *ast.ValueSpec:
			return !isHelp(n.Names[0])
		case *ast.BasicLit:
			if text, _ := strconv.Unquote(n.Value); len(advice.Find(text)) > 0 || assembled.MatchString(text) {
				all = append(all, positions.Position(n.Pos()))
			}
		}
		return true
	})
	return all
}

func isHelp(e ast.Expr) bool {
	if field, ok := e.(*ast.SelectorExpr); ok {
		e = field.Sel
	}
	name, ok := e.(*ast.Ident)
	return ok && (slices.Contains(helpFields, name.Name) || strings.HasSuffix(name.Name, "Help"))
}
