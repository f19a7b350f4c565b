// Package verify tests rules that hold for the whole repository: imports, documentation, the length of files and the linker's flags.
package verify

import (
	"encoding/json"
	"os/exec"
	"slices"
	"strings"
	"testing"
)

const module = "github.com/etcdmember/kubectl-etcdmember/"

// mayImport has the packages of this module that each package may import directly. Imports go from upper layers to lower ones, and
// cli, controller and agent do not import each other. A new package with imports fails the test until it has a line here.
var mayImport = map[string][]string{
	"cmd/etcdmember-agent":                   {"internal/agent"},
	"cmd/etcdmember-controller":              {"internal/controller"},
	"cmd/kubectl-etcdmember":                 {"internal/cli"},
	"config":                                 {},
	"config/crd":                             {},
	"config/monitoring":                      {}, // tests only
	"docs/findings":                          {},
	"docs/reference":                         {},
	"hack/chart":                             {"internal/install/installscope", "internal/install/manifests", "internal/version"},
	"hack/deploy":                            {"hack/image/images", "internal/install", "internal/kube/kubeapi", "internal/kube/kubeclient", "internal/util/plural"},
	"hack/docs":                              {"internal/agent", "internal/cli"},
	"hack/image":                             {"hack/image/images"},
	"hack/image/images":                      {"internal/version"},
	"hack/krew":                              {},
	"hack/mutants":                           {"test/tier"},
	"hack/runbooks":                          {},
	"hack/schema":                            {},
	"internal/advice":                        {"pkg/apis", "pkg/model"}, // every package may import it
	"internal/agent":                         {"internal/agent", "internal/agent/quarantine", "internal/data/datadir", "internal/etcd", "internal/member/action", "internal/member/compare", "internal/member/lifecycle", "internal/member/observe", "internal/safety", "internal/safety/memberchange", "internal/util/sleep", "internal/version", "pkg/apis", "pkg/model"},
	"internal/agent/etcdproc":                {"internal/data/datadir", "internal/etcd", "internal/podspec", "pkg/apis"},
	"internal/agent/helpercmd":               {"internal/agent/volumerecord", "internal/data/boltfile", "internal/data/bucket", "internal/data/disk", "internal/data/keyhash", "internal/data/location", "internal/data/snapshotreport", "internal/data/snapshots", "internal/data/transfer", "internal/data/volumecopy", "internal/etcd", "internal/helperpod", "internal/restore", "internal/restore/rebuild", "internal/util/sleep", "pkg/apis", "pkg/model"},
	"internal/agent/quarantine":              {"internal/data/disk"},
	"internal/agent/volumerecord":            {"internal/data/disk", "internal/etcd", "pkg/apis"},
	"internal/api/task":                      {"internal/safety", "pkg/apis", "pkg/model"},
	"internal/cli":                           {"docs/findings", "docs/reference", "internal/api/task", "internal/cli", "internal/screen", "internal/screen/printer", "internal/suggest", "internal/util/failure", "internal/version"},
	"internal/cli/collect":                   {"internal/health", "internal/inspect/report", "internal/inspect/source", "internal/screen/printer", "internal/version", "pkg/apis", "pkg/model"},
	"internal/controller":                    {"internal/api/task", "internal/controller", "internal/controller/core", "internal/data/snapshotreport", "internal/etcd", "internal/health", "internal/inspect/source", "internal/install/installscope", "internal/kube/bootstrap", "internal/kube/gather", "internal/kube/kubeclient", "internal/kube/snapshotjob", "internal/kube/volumes", "internal/member/action", "internal/member/compare", "internal/member/lifecycle", "internal/member/observe", "internal/safety", "internal/task/actiontask", "internal/task/executor", "internal/task/planner", "internal/task/reconciler", "internal/version", "pkg/apis", "pkg/model"},
	"internal/controller/core":               {"internal/etcd", "internal/inspect/access", "internal/inspect/live", "internal/install/installscope", "internal/kube/bootstrap", "internal/member/action", "internal/member/adopt", "internal/member/lifecycle", "internal/member/observe", "internal/safety/memberchange", "internal/util/sleep", "internal/version", "pkg/apis", "pkg/model"},
	"internal/data/backend":                  {"internal/data/boltfile", "internal/etcd"},
	"internal/data/boltfile":                 {},
	"internal/data/bucket":                   {"internal/data/location"},
	"internal/data/datadir":                  {"internal/data/backend", "internal/data/boltfile", "internal/data/keyhash", "internal/data/raftlog", "internal/etcd"},
	"internal/data/disk":                     {},
	"internal/data/keyhash":                  {"internal/data/backend", "internal/data/boltfile"},
	"internal/data/location":                 {},
	"internal/data/raftlog":                  {},
	"internal/data/rescue":                   {"internal/data/backend", "internal/data/boltfile", "internal/data/datadir", "internal/data/disk", "internal/data/raftlog", "internal/data/snapfile", "internal/data/transfer", "internal/etcd", "internal/safety", "internal/util/failure", "internal/util/plural"},
	"internal/data/snapfile":                 {"internal/data/datadir", "internal/data/disk"},
	"internal/data/snapshotreport":           {"pkg/model"},
	"internal/data/snapshots":                {"internal/data/bucket", "internal/data/datadir", "internal/data/disk", "internal/data/snapfile", "internal/data/snapshotreport", "internal/etcd", "internal/util/plural", "pkg/apis", "pkg/model"},
	"internal/data/snapshots/snapshotsource": {"internal/etcd", "internal/util/plural", "pkg/apis", "pkg/model"},
	"internal/data/transfer":                 {"internal/data/disk", "internal/util/sleep"},
	"internal/data/volumecopy":               {"internal/data/disk", "internal/util/sleep", "pkg/model"},
	"internal/estimate":                      {"pkg/apis", "pkg/model"},
	"internal/etcd":                          {"internal/podspec", "internal/util/promtext", "internal/util/textfile", "pkg/model"},
	"internal/health":                        {"internal/health", "pkg/apis", "pkg/model"},
	"internal/helperpod":                     {"internal/data/keyhash", "internal/util/sleep", "pkg/model"},
	"internal/inspect/access":                {"internal/etcd", "internal/podspec", "pkg/apis", "pkg/model"},
	"internal/inspect/dump":                  {"internal/inspect/etcdfiles", "internal/inspect/report", "internal/logs", "internal/util/plural", "internal/util/textfile"},
	"internal/inspect/etcdfiles":             {"internal/logs", "internal/podspec/distribution", "internal/util/plural", "pkg/apis", "pkg/model"},
	"internal/inspect/live":                  {"internal/etcd", "internal/kube/kubeapi", "internal/podspec", "internal/util/sleep", "pkg/apis", "pkg/model"},
	"internal/inspect/node":                  {"pkg/model"},
	"internal/inspect/report":                {"pkg/model"},
	"internal/inspect/source":                {"internal/data/backend", "internal/data/snapshotreport", "internal/estimate", "internal/etcd", "internal/inspect/access", "internal/inspect/dump", "internal/inspect/etcdfiles", "internal/inspect/report", "internal/kube/declarations", "internal/kube/kubeapi", "internal/logs", "internal/member/lifecycle", "internal/podspec", "internal/safety", "internal/util/plural", "pkg/apis", "pkg/model"},
	"internal/install":                       {"config/crd", "internal/install/installscope", "internal/install/manifests", "internal/kube/bootstrap", "internal/kube/kubeapi", "internal/member/adopt", "internal/task/taskclient", "internal/util/failure", "internal/util/plural", "pkg/apis", "pkg/model"},
	"internal/install/installscope":          {},
	"internal/install/manifests":             {"config", "internal/install/installscope"},
	"internal/kube/bootstrap":                {"internal/kube/kubeapi", "internal/util/plural", "pkg/apis", "pkg/model"},
	"internal/kube/budgets":                  {"internal/kube/kubeclient", "internal/kube/statefulset", "pkg/apis", "pkg/model"},
	"internal/kube/canary":                   {"internal/kube/kubeclient", "internal/kube/statefulset", "internal/kube/volumes", "internal/kube/worker", "pkg/apis", "pkg/model"},
	"internal/kube/declarations":             {"pkg/apis"},
	"internal/kube/druid":                    {"internal/kube/kubeclient", "internal/kube/statefulset", "pkg/apis", "pkg/model"},
	"internal/kube/gather":                   {"internal/api/task", "internal/etcd", "internal/kube/budgets", "internal/kube/canary", "internal/kube/druid", "internal/kube/kubeclient", "internal/kube/measure", "internal/kube/memberpods", "internal/kube/nextpod", "internal/kube/placement", "internal/kube/statefulset", "internal/kube/volumes", "internal/kube/worker", "internal/safety", "pkg/apis", "pkg/model"},
	"internal/kube/kubeapi":                  {"pkg/apis"},
	"internal/kube/kubeclient":               {"pkg/apis"},
	"internal/kube/measure":                  {"internal/data/keyhash", "internal/helperpod", "internal/kube/kubeclient", "internal/kube/statefulset", "internal/kube/volumes", "internal/kube/worker", "internal/podspec", "internal/util/sleep", "pkg/apis", "pkg/model"},
	"internal/kube/memberpods":               {"internal/etcd", "internal/kube/kubeclient", "internal/kube/statefulset", "internal/podspec", "pkg/apis", "pkg/model"},
	"internal/kube/mover":                    {"internal/api/task", "internal/etcd", "internal/kube/kubeclient", "internal/kube/memberpods", "internal/kube/statefulset", "internal/kube/volumes", "internal/kube/worker", "internal/roll/step", "internal/safety", "pkg/apis", "pkg/model"},
	"internal/kube/nextpod":                  {"internal/kube/kubeclient", "internal/kube/memberpods", "internal/kube/statefulset", "internal/kube/worker", "internal/podspec", "internal/safety", "pkg/apis", "pkg/model"},
	"internal/kube/placement":                {"internal/safety", "pkg/model"},
	"internal/kube/preflight":                {"internal/kube/budgets", "internal/kube/kubeclient", "internal/kube/memberpods", "internal/kube/volumes", "internal/kube/worker", "pkg/apis", "pkg/model"},
	"internal/kube/snapshotjob":              {"internal/data/location", "internal/data/snapshotreport", "internal/estimate", "internal/etcd", "internal/kube/kubeclient", "internal/kube/worker", "pkg/apis", "pkg/model"},
	"internal/kube/statefulset":              {"internal/etcd", "internal/kube/bootstrap", "internal/kube/declarations", "internal/kube/kubeclient", "internal/podspec", "internal/safety", "pkg/apis", "pkg/model"},
	"internal/kube/volumes":                  {"internal/kube/kubeclient", "internal/kube/statefulset", "internal/safety", "pkg/apis", "pkg/model"},
	"internal/kube/worker":                   {"internal/etcd", "internal/helperpod", "internal/kube/kubeclient", "internal/kube/statefulset", "internal/kube/volumes", "internal/logs", "internal/safety", "pkg/apis", "pkg/model"},
	"internal/logs":                          {"pkg/model"},
	"internal/member/action":                 {"internal/etcd", "internal/member/lifecycle", "internal/util/sleep", "pkg/apis", "pkg/model"},
	"internal/member/action/answer":          {"internal/member/action", "pkg/apis"},
	"internal/member/action/request":         {"internal/health", "internal/member/action", "internal/util/failure", "internal/util/plural", "pkg/apis", "pkg/model"},
	"internal/member/adopt":                  {"internal/etcd", "internal/kube/bootstrap", "internal/kube/kubeapi", "internal/util/failure", "internal/util/plural", "pkg/apis", "pkg/model"},
	"internal/member/compare":                {"internal/data/boltfile", "internal/data/keyhash", "internal/etcd", "internal/member/action", "internal/util/sleep", "pkg/apis", "pkg/model"},
	"internal/member/lifecycle":              {"pkg/apis", "pkg/model"},
	"internal/member/observe":                {"internal/logs", "internal/member/lifecycle", "internal/safety/history", "internal/util/promtext", "pkg/apis"},
	"internal/podspec":                       {"pkg/apis", "pkg/model"},
	"internal/podspec/distribution":          {"pkg/model"},
	"internal/restore":                       {"internal/roll", "internal/safety", "pkg/apis", "pkg/model"},
	"internal/restore/archivepod":            {"internal/kube/kubeclient", "internal/kube/statefulset", "internal/kube/volumes", "internal/kube/worker", "internal/restore", "internal/safety", "pkg/apis", "pkg/model"},
	"internal/restore/clone":                 {"internal/kube/kubeapi", "internal/kube/statefulset", "internal/member/adopt", "internal/restore/restorepods", "internal/util/failure", "pkg/apis", "pkg/model"},
	"internal/restore/rebuild":               {"internal/data/backend", "internal/data/boltfile", "internal/data/datadir", "internal/data/disk", "internal/data/raftlog", "internal/data/rescue", "internal/data/snapfile", "internal/data/snapshots", "internal/data/transfer", "internal/etcd", "internal/restore", "internal/safety", "internal/util/failure", "pkg/apis", "pkg/model"},
	"internal/restore/restorepods":           {"internal/data/transfer", "internal/etcd", "internal/kube/kubeclient", "internal/kube/memberpods", "internal/kube/nextpod", "internal/kube/placement", "internal/kube/snapshotjob", "internal/kube/statefulset", "internal/kube/volumes", "internal/kube/worker", "internal/restore", "internal/roll/step", "internal/safety", "pkg/apis", "pkg/model"},
	"internal/roll/internal/oracle":          {}, // it checks roll's decisions independently
	"internal/safety":                        {"internal/safety/history", "pkg/apis", "pkg/model"},
	"internal/safety/backups":                {"pkg/apis", "pkg/model"},
	"internal/safety/history":                {"pkg/apis", "pkg/model"},
	"internal/safety/memberchange":           {"pkg/model"},
	"internal/screen":                        {},
	"internal/screen/healthview":             {"internal/health", "internal/logs", "internal/screen", "internal/util/plural", "pkg/apis", "pkg/model"},
	"internal/screen/printer":                {"internal/api/task", "internal/health", "internal/roll", "internal/safety", "internal/screen", "internal/task/document", "internal/util/plural", "internal/util/textfile", "pkg/apis", "pkg/model"},
	"internal/screen/taskview":               {"internal/api/task", "internal/estimate", "internal/restore", "internal/roll", "internal/safety", "internal/screen", "internal/screen/printer", "internal/task/document", "internal/util/plural", "pkg/apis"},
	"internal/suggest":                       {"internal/podspec", "internal/util/failure", "internal/util/plural"},
	"internal/task/actionresult":             {"internal/api/task", "internal/member/action", "internal/roll", "pkg/apis"},
	"internal/task/actiontask":               {"internal/api/task", "internal/member/action", "internal/restore", "internal/task/actionresult", "pkg/apis", "pkg/model"},
	"internal/task/archives":                 {"internal/health", "internal/kube/kubeapi", "internal/safety", "internal/util/failure", "pkg/apis", "pkg/model"},
	"internal/task/campaign":                 {"internal/api/task", "internal/estimate", "internal/health", "internal/roll", "internal/safety", "internal/task/document", "internal/task/planner", "internal/util/failure", "internal/util/plural", "internal/util/sleep", "pkg/apis", "pkg/model"},
	"internal/task/document":                 {"internal/api/task", "internal/roll", "pkg/apis", "pkg/model"},
	"internal/task/executor":                 {"internal/api/task", "internal/data/backend", "internal/data/snapshotreport", "internal/estimate", "internal/etcd", "internal/inspect/live", "internal/inspect/source", "internal/kube", "internal/member/action", "internal/member/compare", "internal/restore", "internal/roll", "internal/safety", "internal/safety/memberchange", "internal/task/lock", "internal/task/removal", "internal/util/plural", "internal/util/sleep", "pkg/apis", "pkg/model"},
	"internal/task/local":                    {"internal/etcd", "internal/podspec/distribution", "internal/roll", "internal/safety", "internal/task", "internal/util/failure", "internal/util/plural", "internal/util/sleep", "pkg/apis", "pkg/model"},
	"internal/task/lock":                     {"pkg/apis"},
	"internal/task/planner":                  {"internal/api/task", "internal/estimate", "internal/health", "internal/kube/kubeapi", "internal/member/adopt", "internal/roll", "internal/safety", "internal/task/document", "internal/task/removal", "internal/task/repeat", "internal/util/failure", "internal/util/plural", "pkg/apis", "pkg/model"},
	"internal/task/reconciler":               {"internal/api/task", "internal/task/executor", "internal/task/lock", "internal/util/sleep", "pkg/apis"},
	"internal/task/removal":                  {"internal/api/task", "internal/roll", "internal/safety", "internal/safety/memberchange", "internal/util/plural", "pkg/apis", "pkg/model"},
	"internal/task/repeat":                   {"internal/api/task", "internal/member/action/request", "pkg/apis"},
	"internal/task/taskclient":               {"internal/api/task", "internal/kube/kubeapi", "internal/roll", "internal/util/failure", "pkg/apis"},
	"internal/util/failure":                  {},
	"internal/util/plural":                   {},
	"internal/util/promtext":                 {},
	"internal/util/sleep":                    {},
	"internal/util/textfile":                 {},
	"internal/version":                       {},
	"pkg/apis/druid/v1alpha1":                {},
	"pkg/controller":                         {"internal/controller", "pkg/etcd"},
	"pkg/controller/members":                 {"internal/controller/core"},
	"pkg/etcd":                               {"internal/etcd"},
	"pkg/health":                             {"internal/health", "pkg/model"},
	"pkg/model":                              {},
	"pkg/source":                             {"internal/inspect/source"},
	"pkg/task":                               {"internal/api/task", "pkg/apis", "pkg/model"},
}

// mayNotDepend has the packages that must not be linked in, not even through others.
var mayNotDepend = map[string][]string{
	// The plugin starts fast and stays small. Of etcd's server it has only the formats of the log.
	"cmd/kubectl-etcdmember": {"sigs.k8s.io/controller-runtime", "go.etcd.io/etcd/server/v3/storage/backend", "go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp"},
	"internal/task/executor": {"sigs.k8s.io/controller-runtime"},
	// Other operators import this package because it is small.
	"pkg/controller/members": {
		module + "internal/task", module + "internal/api/task", module + "internal/roll", module + "internal/restore", module + "internal/data",
		module + "internal/inspect/source", module + "internal/health", module + "internal/inspect/dump", module + "internal/inspect/etcdfiles", module + "internal/inspect/report",
		"go.etcd.io/bbolt", "go.etcd.io/etcd/server", "github.com/spf13/cobra", "github.com/minio", "github.com/aws",
	},
	// Health checks and decisions do no I/O.
	"pkg/model":         {"net/http", "k8s.io/client-go", "go.etcd.io/etcd/client"},
	"internal/health":   {"k8s.io/client-go", "go.etcd.io/etcd/client"},
	"internal/safety":   {"k8s.io/client-go", "go.etcd.io/etcd/client"},
	"internal/api/task": {"k8s.io/client-go", "go.etcd.io/etcd/client"},

	"internal/estimate":            {"k8s.io/client-go", "go.etcd.io/etcd/client"},
	"internal/task/removal":        {"k8s.io/client-go", "go.etcd.io/etcd/client"},
	"internal/safety/memberchange": {"net/http", "k8s.io/client-go", "go.etcd.io/etcd/client"},
}

// readsFields has the packages that must not import regexp. They decide by fields, and never by the text of our own messages.
var readsFields = []string{"internal/screen/healthview", "internal/screen/taskview"}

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
		rules, known := findImportRules(name)
		if !known && len(p.Imports) > 0 {
			t.Errorf("%s is new: add the package to mayImport or to deciders", name)
		}
		for _, imported := range p.Imports {
			if rest, ours := strings.CutPrefix(imported, module); ours && rest != "internal/advice" && !rules.allows(rest) {
				t.Errorf("%s must not import %s", name, rest)
			}
		}
		if matches(name, readsFields) && slices.Contains(p.Imports, "regexp") {
			t.Errorf("%s must not import regexp: add a field for what the screen needs to know", name)
		}
		for _, dep := range p.Deps {
			if matches(dep, rules.forbidden) {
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
