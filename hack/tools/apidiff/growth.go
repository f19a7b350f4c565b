package main

import (
	"go/token"
	"go/types"
	"slices"
	"strings"
)

// offered are the folders below pkg/ that CONTRIBUTING.md offers to other programs. The others are public only for compatibility.
var offered = []string{"apis", "controller", "etcd", "health", "model", "source"}

// additions returns what the packages that are public only for compatibility export beyond a release.
func additions(release, now map[string]*types.Package) []string {
	var added []string
	for path, p := range now {
		if isInternal(path) || slices.Contains(offered, strings.Split(short(path), "/")[1]) {
			continue
		}
		released := exports(release[path])
		for _, name := range exports(p) {
			if !slices.Contains(released, name) {
				added = append(added, short(path)+"."+name+": added")
			}
		}
	}
	return added
}

// exports lists the exported names of a package, and the methods of its types. That includes internal types that an alias makes public.
// Fields do not count, because a view grows with the facts that decisions need.
func exports(p *types.Package) []string {
	if p == nil {
		return nil
	}
	var names []string
	for _, name := range p.Scope().Names() {
		if !token.IsExported(name) {
			continue
		}
		names = append(names, name)
		if t := declaration(p, name); t != nil && (t.Pkg() == p || isInternal(t.Pkg().Path())) {
			for method := range types.NewMethodSet(types.NewPointer(t.Type())).Methods() {
				if method.Obj().Exported() {
					names = append(names, name+"."+method.Obj().Name())
				}
			}
		}
	}
	return names
}
