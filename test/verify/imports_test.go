// Package verify tests rules that hold for the whole repository: imports, documentation, the length of files and the public API.
package verify

import (
	"encoding/json"
	"os/exec"
	"strings"
	"testing"
)

const module = "github.com/etcdmember/kubectl-etcdmember/"

// mayImport has the packages of this module that each package may import directly. Imports go from upper layers to lower ones, and
// cli, controller and agent do not import each other. A new package fails the test until it has a line here.
var mayImport = map[string][]string{
	"pkg/version":               {},
	"pkg/apis/druid/v1alpha1":   {},
	"docs/findings":             {},
	"config":                    {},
	"config/crd":                {},
	"config/monitoring":         {}, // tests only
	"pkg/model":                 {},
	"internal/membership":       {"pkg/model"},
	"pkg/health":                {"pkg/apis", "pkg/model", "internal/logs", "internal/plural"},
	"pkg/roll":                  {"pkg/apis", "pkg/model", "pkg/task", "internal/membership", "internal/layout"},
	"pkg/roll/internal/oracle":  {}, // it checks roll's decisions independently
	"pkg/task":                  {"pkg/apis", "pkg/model"},
	"internal/bootstrap":        {"pkg/apis", "pkg/model", "internal/plural"},
	"internal/failure":          {},
	"internal/lifecycle":        {"pkg/apis"},
	"internal/observe":          {"pkg/apis", "internal/lifecycle"},
	"internal/action":           {"pkg/apis", "pkg/etcd", "internal/lifecycle"},
	"internal/kubeapi":          {},
	"internal/campaign":         {"pkg/apis", "pkg/model", "pkg/health", "pkg/roll", "pkg/task", "internal/document", "internal/failure", "internal/planner", "internal/plural"},
	"internal/document":         {"pkg/apis", "pkg/model", "pkg/roll", "pkg/task"},
	"internal/planner":          {"pkg/apis", "pkg/model", "pkg/health", "pkg/roll", "pkg/task", "internal/document", "internal/failure", "internal/kubeapi", "internal/plural"},
	"internal/taskclient":       {"pkg/apis", "pkg/roll", "pkg/task", "internal/kubeapi"},
	"internal/adopt":            {"pkg/apis", "pkg/model", "internal/bootstrap", "internal/failure", "internal/kubeapi", "internal/plural"},
	"internal/archives":         {"pkg/apis", "pkg/model", "pkg/health", "internal/failure", "internal/kubeapi"},
	"internal/clone":            {"pkg/apis", "pkg/model", "pkg/workload", "internal/adopt", "internal/failure", "internal/kubeapi"},
	"internal/install":          {"config/crd", "pkg/apis", "internal/bootstrap", "internal/failure", "internal/kubeapi", "internal/manifests", "internal/plural", "internal/taskclient"},
	"internal/manifests":        {"config"},
	"internal/layout":           {"pkg/apis", "pkg/model"},
	"internal/launch":           {"pkg/apis", "pkg/model", "pkg/etcd"},
	"internal/logs":             {"pkg/model"},
	"internal/plural":           {},
	"internal/disk":             {},
	"internal/transfer":         {"internal/disk"},
	"internal/restore":          {"pkg/apis", "pkg/model", "pkg/roll", "internal/plural", "internal/layout"},
	"internal/executor":         {"pkg/apis", "pkg/model", "pkg/roll", "pkg/task", "pkg/etcd", "pkg/source", "pkg/workload", "internal/restore", "internal/live", "internal/membership"},
	"internal/rebuild":          {"internal/disk", "pkg/model", "pkg/etcd", "pkg/datadir", "internal/restore", "internal/snapshots", "internal/transfer"},
	"internal/volumecopy":       {"internal/disk", "pkg/model"},
	"internal/snapshots":        {"internal/disk", "pkg/etcd", "pkg/datadir"},
	"internal/snapshotsource":   {"pkg/etcd", "pkg/model", "pkg/apis"},
	"pkg/founding":              {"pkg/apis", "pkg/model", "internal/bootstrap"},
	"pkg/etcd":                  {},
	"pkg/datadir":               {"pkg/etcd"},
	"internal/dump":             {"internal/report", "internal/logs", "internal/plural"},
	"internal/report":           {"pkg/model"},
	"internal/restclient":       {},
	"internal/live":             {"pkg/apis", "pkg/model", "pkg/etcd", "internal/restclient"},
	"pkg/source":                {"pkg/apis", "pkg/model", "pkg/etcd", "internal/logs", "internal/dump", "internal/report", "internal/plural", "internal/live", "internal/restclient"},
	"pkg/workload":              {"pkg/apis", "pkg/model", "pkg/etcd", "internal/bootstrap", "internal/restore", "internal/transfer", "internal/launch"},
	"pkg/archive":               {"internal/disk", "pkg/apis", "pkg/model", "pkg/etcd"},
	"pkg/printer":               {"pkg/apis", "pkg/model", "pkg/health", "pkg/roll", "pkg/task", "internal/plural", "internal/document", "internal/restore"},
	"pkg/cli":                   {"docs/findings", "pkg/apis", "pkg/model", "pkg/health", "pkg/roll", "pkg/task", "pkg/etcd", "pkg/source", "pkg/workload", "pkg/archive", "internal/manifests", "internal/report", "internal/transfer", "pkg/printer", "pkg/version", "internal/plural", "internal/live", "internal/failure", "internal/kubeapi", "internal/planner", "internal/taskclient", "internal/adopt", "internal/archives", "internal/clone", "internal/snapshotsource", "internal/install", "internal/disk", "internal/campaign", "internal/document", "internal/dump"},
	"pkg/controller":            {"internal/action", "internal/lifecycle", "internal/observe", "pkg/apis", "pkg/model", "pkg/health", "pkg/roll", "pkg/task", "pkg/etcd", "pkg/source", "pkg/workload", "pkg/archive", "internal/bootstrap", "internal/executor", "pkg/version", "internal/membership", "internal/live", "internal/adopt", "internal/planner"},
	"pkg/agent":                 {"internal/action", "internal/lifecycle", "internal/disk", "pkg/agent/internal", "internal/rebuild", "internal/restore", "internal/snapshots", "internal/transfer", "internal/volumecopy", "pkg/apis", "pkg/model", "pkg/etcd", "pkg/datadir", "pkg/archive", "pkg/version", "internal/membership"},
	"cmd/kubectl-etcdmember":    {"pkg/cli"},
	"hack/docs":                 {"pkg/cli"},
	"hack/runbooks":             {},
	"hack/schema":               {},
	"hack/chart":                {"internal/manifests", "pkg/version"},
	"hack/image":                {"hack/image/images"},
	"hack/image/images":         {},
	"hack/krew":                 {},
	"hack/mutants":              {},
	"cmd/etcdmember-agent":      {"pkg/agent", "pkg/version"},
	"cmd/etcdmember-controller": {"pkg/controller", "pkg/version"},

	"pkg/agent/internal/etcdproc": {"pkg/apis", "pkg/etcd", "pkg/datadir"},
}

// mayNotDepend has the packages that must not be linked in, not even through others.
var mayNotDepend = map[string][]string{
	// The plugin starts fast and stays small.
	"cmd/kubectl-etcdmember": {"sigs.k8s.io/controller-runtime", "go.etcd.io/etcd/server"},
	// Health checks and decisions do no I/O.
	"pkg/model":  {"net/http", "k8s.io/client-go", "go.etcd.io/etcd/client"},
	"pkg/health": {"k8s.io/client-go", "go.etcd.io/etcd/client"},
	"pkg/roll":   {"k8s.io/client-go", "go.etcd.io/etcd/client"},
	"pkg/task":   {"k8s.io/client-go", "go.etcd.io/etcd/client"},

	"internal/membership": {"net/http", "k8s.io/client-go", "go.etcd.io/etcd/client"},
}

type listed struct {
	ImportPath    string
	Imports, Deps []string
}

func TestImports(t *testing.T) {
	for _, p := range list(t) {
		name := strings.TrimPrefix(p.ImportPath, module)
		if strings.HasPrefix(name, "test/") {
			continue
		}
		allowed, known := mayImport[name]
		if !known {
			t.Errorf("%s is new: add a line to mayImport in this test", name)
		}
		for _, imported := range p.Imports {
			if rest, ours := strings.CutPrefix(imported, module); ours && !matches(rest, allowed) {
				t.Errorf("%s must not import %s", name, rest)
			}
		}
		for _, dep := range p.Deps {
			if matches(dep, mayNotDepend[name]) {
				t.Errorf("%s must not depend on %s", name, dep)
			}
		}
	}
}

// matches reports whether a path is one of the prefixes or below one.
func matches(path string, prefixes []string) bool {
	for _, p := range prefixes {
		if path == p || strings.HasPrefix(path, p+"/") {
			return true
		}
	}
	return false
}

func list(t *testing.T) []listed {
	t.Helper()
	cmd := exec.Command("go", "list", "-json=ImportPath,Imports,Deps", module+"...")
	cmd.Dir = "../.."
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("can't list the module's packages: %v", err)
	}
	var ps []listed
	for d := json.NewDecoder(strings.NewReader(string(out))); d.More(); {
		var p listed
		if err := d.Decode(&p); err != nil {
			t.Fatal(err)
		}
		ps = append(ps, p)
	}
	if len(ps) < 10 {
		t.Fatalf("only %d packages were found: the rule would prove nothing", len(ps))
	}
	return ps
}
