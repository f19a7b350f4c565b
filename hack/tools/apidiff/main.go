// Command apidiff reports what programs that import the packages below pkg/ would lose: incompatible changes since
// any release, or since the given commits. It also reports new exports of the packages that are public only for compatibility.
// It runs in the root of the repository.
//
// The comparison is golang.org/x/exp/apidiff's. That takes a type for another one when it has moved to another package,
// even where the old name is an alias of it, as it should be. Such types are followed here, and compared where they are now.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

// releases are the commits whose API is kept.
var releases = []string{
	"c3d4576c23626b41e72eec0678348cb9aeba8401",
	"5b79494de06b679207c7c20e039e1cfcb6372f35",
	"d202f5880b4c8aec3a28f990646f1676cee6e4c2",
	"881a7769c16e590077d1315dcdd0903719f488a6",
	"98bd03a5ac00f3b66c4dccef0264ae13d3932130",
	"a0b4603b44f281e9809bbadf61af69d26f581bba",
	"e880fbf26a25382b1b27fb7391a3ce2ed74c4dc0",
	"719ede0703c2686ffb91085c089193320c08bed8",
	"c44d5a54c6bd6179b833668ee2e2995fa6f18b34",
	"fed6032437119b800d6cf61f41ed9f7592aadb9c",
}

// allowedFile has the accepted changes, one a line: what is printed here, "  # " and the reason.
const allowedFile = "hack/public-api-allowed.txt"

func main() {
	bases := releases
	if len(os.Args) > 1 {
		bases = os.Args[1:]
	}
	problems, err := check(bases)
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(2)
	}
	if len(problems) > 0 {
		fmt.Println(strings.Join(problems, "\n"))
		os.Exit(1)
	}
}

// check returns what is wrong with the public API, or with the list of accepted changes.
func check(bases []string) ([]string, error) {
	now, err := load(".", nil, "./pkg/...")
	if err != nil {
		return nil, err
	}
	var changes []string
	for _, base := range bases {
		before, err := loadCommit(base)
		if err != nil {
			return nil, err
		}
		since, err := compare(before, now)
		if err != nil {
			return nil, err
		}
		changes = append(changes, since...)
		if base == bases[len(bases)-1] {
			changes = append(changes, additions(before, now)...)
		}
	}
	slices.Sort(changes)
	changes = slices.Compact(changes)
	text, err := os.ReadFile(allowedFile)
	if err != nil {
		return nil, fmt.Errorf("reading the accepted changes: %w", err)
	}
	var problems []string
	for line := range strings.Lines(string(text)) {
		change, _, reasoned := strings.Cut(strings.TrimSpace(line), "  # ")
		if change == "" || strings.HasPrefix(change, "#") {
			continue
		}
		if i := slices.Index(changes, change); i >= 0 && reasoned {
			changes = slices.Delete(changes, i, i+1)
		} else {
			problems = append(problems, fmt.Sprintf("%s: remove this line, which accepts nothing or has no reason: %s", allowedFile, change))
		}
	}
	if len(changes) > 0 {
		problems = append(problems, changes...)
		problems = append(problems,
			"What is changed or removed breaks programs that import it: keep the old name as an alias or a thin wrapper, marked '// Deprecated: use X.'.",
			"What is added belongs in internal/: its package is public only for compatibility.",
			"If that is impossible, add the change and its reason to "+allowedFile+".")
	}
	return problems, nil
}

// loadCommit loads the public packages as they were at a commit.
func loadCommit(commit string) (map[string]*types.Package, error) {
	if err := exec.Command("git", "cat-file", "-e", commit+"^{commit}").Run(); err != nil {
		return nil, fmt.Errorf("commit %s, whose public API is the reference, is not in this clone: run 'git fetch --unshallow'", commit)
	}
	dir, err := os.MkdirTemp("", "apidiff-")
	if err != nil {
		return nil, fmt.Errorf("checking out %s: %w", commit, err)
	}
	defer os.RemoveAll(dir)
	archive, err := exec.Command("git", "archive", commit).Output()
	if err != nil {
		return nil, fmt.Errorf("checking out %s: %w", commit, err)
	}
	tar := exec.Command("tar", "-x", "-C", dir)
	tar.Stdin = bytes.NewReader(archive)
	if out, err := tar.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("checking out %s: %w: %s", commit, err, out)
	}
	// With today's versions the libraries are already compiled. The commit's own are needed only if it does not build with those.
	if modfile, err := filepath.Abs("go.mod"); err == nil {
		if all, err := load(dir, []string{"-modfile=" + modfile}, "./pkg/..."); err == nil {
			return all, nil
		}
	}
	return load(dir, nil, "./pkg/...")
}

// load returns what packages export, by import path. It comes from the build cache where nothing has changed.
func load(dir string, flags []string, patterns ...string) (map[string]*types.Package, error) {
	loaded, err := packages.Load(&packages.Config{Mode: packages.NeedName | packages.NeedTypes, Dir: dir, BuildFlags: flags}, patterns...)
	if err != nil {
		return nil, fmt.Errorf("loading %s: %w", strings.Join(patterns, " "), err)
	}
	var problems []error
	for p := range packages.Postorder(loaded) {
		for _, problem := range p.Errors {
			problems = append(problems, problem)
		}
	}
	if len(problems) > 0 {
		return nil, fmt.Errorf("loading %s: they can't be compiled: %w", strings.Join(patterns, " "), errors.Join(problems...))
	}
	all := map[string]*types.Package{}
	for _, p := range loaded {
		all[p.PkgPath] = p.Types
	}
	return all, nil
}

// compare returns the incompatible changes of public packages.
func compare(before, now map[string]*types.Package) ([]string, error) {
	var changes []string
	var moved moves
	for path, old := range before {
		if isInternal(path) {
			continue
		}
		if now[path] == nil {
			changes = append(changes, short(path)+": removed")
			continue
		}
		moved = append(moved, movedTypes(old, now[path])...)
	}
	for path, old := range before {
		if !isInternal(path) && now[path] != nil {
			changes = append(changes, moved.incompatible(old, now[path])...)
		}
	}
	if len(moved) > 0 {
		var homes []string
		for _, m := range moved {
			homes = append(homes, m.home)
		}
		found, err := load(".", nil, homes...)
		if err != nil {
			return nil, err
		}
		// A type that was also renamed is compared under its old name. Add all old names first, because the types refer to each other.
		for _, m := range moved {
			home := found[m.home]
			home.Scope().Insert(types.NewTypeName(token.NoPos, home, m.name, home.Scope().Lookup(m.newName).Type()))
		}
		for _, m := range moved {
			about := regexp.MustCompile(`^` + regexp.QuoteMeta(short(m.old.Path())) + `\.\(?\*?` + m.name + `\b`)
			for _, change := range moved.incompatible(m.old, found[m.home]) {
				if about.MatchString(change) {
					changes = append(changes, change)
				}
			}
		}
	}
	return changes, nil
}

// short is a package's path in the repository.
func short(path string) string {
	return path[strings.LastIndex(path, "/pkg/")+1:]
}

func isInternal(path string) bool {
	return slices.Contains(strings.Split(path, "/"), "internal")
}
