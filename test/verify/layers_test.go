package verify

import (
	"slices"
	"strings"
)

// decider is a group of packages that make one kind of decision.
type decider struct {
	dir string
	// layers lists the packages below dir. A package may import only the packages that precede it.
	layers string
	// shared are the other packages of this module that every layer may import.
	shared []string
}

var deciders = []decider{
	{
		dir: "internal/roll",
		layers: `step view member decision state storage repair precondition workload cleanup procedure/archive procedure/defragmentation
			procedure/rejoin procedure/replacement procedure/upgrade procedure/copying procedure engine plan builder`,
		shared: []string{"internal/estimate", "internal/safety/memberchange", "internal/util/plural", "internal/safety", "pkg/apis", "pkg/model", "internal/api/task"},
	},
	{
		dir:    "internal/restore",
		layers: "datasource newcluster loss restart choice statement restorecheck decide",
		shared: []string{"internal/estimate", "internal/util/plural", "internal/restore", "internal/safety", "pkg/apis", "pkg/model", "internal/roll"},
	},
	{
		dir:    "internal/health",
		layers: "manual phrase tally facts diagnosis remedy finding memberhealth membership checks quorum revise verdict automatic drain",
		shared: []string{
			"internal/logs", "internal/util/plural", "internal/podspec/distribution", "internal/roll", "internal/safety",
			"pkg/apis", "pkg/model",
		},
	},
}

// The packages below internal/cli form layers too, but they do I/O.
const cliLayers = `collect invocation sharedflags printing reading following taskcmd rescuecmd reportcmd restorecmd backupcmd archivecmd actioncmd
	campaigncmd installcmd`

// importRules says what one package may import directly, and what the package must not link.
type importRules struct {
	allows    func(imported string) bool
	forbidden []string
}

// findImportRules returns the rules of a package, and reports whether the package is listed anywhere.
func findImportRules(name string) (rules importRules, isListed bool) {
	for _, d := range deciders {
		layers := strings.Fields(d.layers)
		if i := slices.Index(layers, strings.TrimPrefix(name, d.dir+"/")); i >= 0 {
			allows := func(imported string) bool {
				if layer, isSibling := strings.CutPrefix(imported, d.dir+"/"); isSibling {
					return slices.Contains(layers[:i], layer)
				}
				return matches(imported, d.shared)
			}
			return importRules{allows, []string{"k8s.io/client-go", "go.etcd.io/etcd/client"}}, true
		}
	}
	layers := strings.Fields(cliLayers)
	if i := slices.Index(layers, strings.TrimPrefix(name, "internal/cli/")); i > 0 {
		return importRules{allows: func(imported string) bool {
			if layer, isSibling := strings.CutPrefix(imported, "internal/cli/"); isSibling {
				return slices.Contains(layers[:i], layer)
			}
			return !matches(imported, []string{"internal/controller", "internal/agent"}) || imported == "internal/agent/quarantine"
		}}, true
	}
	allowed, isListed := mayImport[name]
	return importRules{func(imported string) bool { return matches(imported, allowed) }, mayNotDepend[name]}, isListed
}
