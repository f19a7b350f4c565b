package main

import (
	"errors"
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"io/fs"
	"path"
	"regexp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

var (
	testName = regexp.MustCompile(`^(Test|Fuzz|Example)($|\P{Ll})`)
	// ignoredDirectory matches build results, and the directories that the go command ignores.
	ignoredDirectory = regexp.MustCompile(`^(bin|dist)$|(^|/)(testdata|[._][^/]+)$`)
	// variation matches the code that makes a test behave differently in the soak.
	variation = regexp.MustCompile(`/test/seeds"|\btier\.(Bound|Soaking)\b`)
)

// readTests returns the tests of a module that compile on this system.
func readTests(module fs.FS) ([]test, error) {
	var tests []test
	varies := map[string]bool{}
	err := fs.WalkDir(module, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		if entry.IsDir() {
			if _, err := fs.Stat(module, path.Join(name, "go.mod")); err == nil || ignoredDirectory.MatchString(name) {
				return fs.SkipDir
			}
			return nil
		}
		if !strings.HasSuffix(name, "_test.go") {
			return nil
		}
		needsSoakTag := !compiles(module, name)
		if needsSoakTag && !compiles(module, name, "soak") {
			return nil
		}
		source, err := fs.ReadFile(module, name)
		if err != nil {
			return err
		}
		if variation.Match(source) {
			varies[path.Dir(name)] = true
		}
		found, err := parseTests(name, source, needsSoakTag)
		tests = append(tests, found...)
		return err
	})
	for i := range tests {
		tests[i].varies = varies[tests[i].dir]
	}
	return tests, err
}

// compiles reports whether the go command uses a file. A malformed file counts as used, so that its error is reported.
func compiles(module fs.FS, name string, tags ...string) bool {
	c := build.Default
	c.BuildTags, c.JoinPath = tags, path.Join
	c.OpenFile = func(name string) (io.ReadCloser, error) { return module.Open(name) }
	matches, err := c.MatchFile(path.Split(name))
	return matches || err != nil
}

func parseTests(name string, source []byte, needsSoakTag bool) ([]test, error) {
	file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	var tests []test
	for _, d := range file.Decls {
		f, ok := d.(*ast.FuncDecl)
		if !ok {
			continue
		}
		declared, err := declaredGroups(f, needsSoakTag)
		if err != nil {
			return nil, fmt.Errorf("%s: %s: %w", name, f.Name, err)
		}
		if isTest(f) {
			tests = append(tests, test{dir: path.Dir(name), name: f.Name.Name, declared: declared, needsSoakTag: needsSoakTag})
		}
	}
	return tests, nil
}

func isTest(f *ast.FuncDecl) bool {
	return f.Recv == nil && f.Name.Name != "TestMain" && testName.MatchString(f.Name.Name)
}

// declaredGroups returns the arguments of the function's tier.In. It refuses a declaration that could hide a test.
func declaredGroups(f *ast.FuncDecl, needsSoakTag bool) ([]tier.Group, error) {
	var groups []tier.Group
	for node := range ast.Preorder(f) {
		call, ok := node.(*ast.CallExpr)
		if !ok || types.ExprString(call.Fun) != "tier.In" {
			continue
		}
		if !isTest(f) || call.Pos() != f.Body.List[0].Pos() || len(call.Args) < 2 {
			return nil, errors.New("tier.In must be the first statement of a test, and must name a group")
		}
		for _, arg := range call.Args[1:] {
			group := tier.Group(strings.TrimPrefix(types.ExprString(arg), "tier."))
			if tier.Targets[group] == "" {
				return nil, fmt.Errorf("%s is not a group of package tier", group)
			}
			if needsSoakTag && !group.IsSoak() {
				return nil, fmt.Errorf("group %s does not compile files with the build tag soak", group)
			}
			groups = append(groups, group)
		}
	}
	return groups, nil
}
