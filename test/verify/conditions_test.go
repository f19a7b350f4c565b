package verify

import (
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"
	"testing"
)

// maxTerms is how many terms of a condition a reviewer can check by eye.
const maxTerms = 4

// TestConditionsAreReadable covers the product. The oracle stays as it is, so that it proves that a change keeps all decisions.
func TestConditionsAreReadable(t *testing.T) {
	positions := token.NewFileSet()
	for _, path := range files(t, ".go") {
		name := strings.TrimPrefix(path, root+"/")
		product := matches(name, []string{"cmd", "internal", "pkg"}) && !strings.HasSuffix(name, "_test.go")
		if !product || strings.HasPrefix(name, "internal/roll/internal/oracle/") {
			continue
		}
		file, err := parser.ParseFile(positions, name, read(t, path), parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range conditionsIn(file) {
			if c.terms > maxTerms {
				t.Errorf("%s: the condition has %d terms, and %d is the limit: give its parts names", positions.Position(c.at), c.terms, maxTerms)
			}
			if c.mixed {
				t.Errorf("%s: the condition mixes && and ||: give its parts names, or add parentheses", positions.Position(c.at))
			}
		}
	}
}

func TestConditionsAreMeasured(t *testing.T) {
	for source, want := range map[string][]condition{
		"a == b+c":                   nil,
		"a && b < c && !d":           {{1, 3, false}},
		"a || (b && c)":              {{1, 3, false}},
		"a || b && c":                {{1, 3, true}},
		"a && b || c":                {{1, 3, true}},
		"a && !(b || c && d) && e":   {{1, 5, true}},
		"a && f(b || c || d)":        {{1, 2, false}, {8, 3, false}},
		"func() { _ = a || b && c }": {{14, 3, true}},
	} {
		e, err := parser.ParseExpr(source)
		if err != nil {
			t.Fatal(err)
		}
		if got := conditionsIn(e); !slices.Equal(got, want) {
			t.Errorf("%s: got %+v, want %+v", source, got, want)
		}
	}
}

// condition is a whole expression of && and ||, with its groups and negations. A call's arguments are conditions of their own.
type condition struct {
	at    token.Pos
	terms int
	mixed bool // && meets || without parentheses
}

func conditionsIn(node ast.Node) []condition {
	var all []condition
	counted := map[ast.Node]bool{}
	for n := range ast.Preorder(node) {
		if b, ok := n.(*ast.BinaryExpr); ok && isLogical(b.Op) && !counted[b] {
			c := condition{at: b.Pos()}
			c.add(b, b.Op, counted)
			all = append(all, c)
		}
	}
	return all
}

// add counts an operand of the operator parent.
func (c *condition) add(e ast.Expr, parent token.Token, counted map[ast.Node]bool) {
	counted[e] = true
	switch e := e.(type) {
	case *ast.ParenExpr:
		c.add(e.X, token.LPAREN, counted)
	case *ast.UnaryExpr:
		c.add(e.X, e.Op, counted)
	case *ast.BinaryExpr:
		if !isLogical(e.Op) {
			c.terms++
			return
		}
		c.mixed = c.mixed || (isLogical(parent) && parent != e.Op)
		c.add(e.X, e.Op, counted)
		c.add(e.Y, e.Op, counted)
	default:
		c.terms++
	}
}

func isLogical(op token.Token) bool { return op == token.LAND || op == token.LOR }
