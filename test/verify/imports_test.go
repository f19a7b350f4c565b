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
	"internal/version":                       {"internal/version/publisher"},
	"pkg/apis/druid/v1alpha1":                {},
	"docs/reference":                         {},
	"docs/findings":                          {},
	"config":                                 {},
	"config/crd":                             {},
	"config/monitoring":                      {}, // tests only
	"pkg/model":                              {},
	"internal/safety/membership":             {"pkg/model"},
	"internal/health":                        {"internal/health", "pkg/apis", "pkg/model"},
	"internal/podspec/distribution":          {"pkg/model"},
	"internal/roll/internal/oracle":          {}, // it checks roll's decisions independently
	"internal/api/task":                      {"pkg/apis", "pkg/model"},
	"internal/kube/bootstrap":                {"internal/kube/kubeapi", "pkg/apis", "pkg/model", "internal/util/plural"},
	"internal/safety":                        {"internal/safety/history", "pkg/apis", "pkg/model"},
	"internal/safety/history":                {"pkg/apis", "pkg/model"},
	"internal/kube/placement":                {"internal/safety", "pkg/model"},
	"internal/restore/archivepod":            {"internal/kube/volumes", "internal/safety", "internal/kube/kubeclient", "internal/kube/statefulset", "internal/kube/worker", "internal/restore", "pkg/apis", "pkg/model"},
	"internal/kube/budgets":                  {"internal/kube/kubeclient", "internal/kube/statefulset", "pkg/apis", "pkg/model"},
	"internal/kube/canary":                   {"internal/kube/kubeclient", "internal/kube/statefulset", "internal/kube/volumes", "internal/kube/worker", "pkg/apis", "pkg/model"},
	"internal/kube/druid":                    {"internal/kube/kubeclient", "internal/kube/statefulset", "pkg/apis", "pkg/model"},
	"internal/kube/facts":                    {"internal/etcd", "internal/kube/budgets", "internal/kube/canary", "internal/kube/druid", "internal/kube/kubeclient", "internal/kube/measure", "internal/kube/memberpods", "internal/kube/nextpod", "internal/kube/placement", "internal/kube/statefulset", "internal/kube/volumes", "internal/kube/worker", "internal/safety", "pkg/apis", "pkg/model", "internal/api/task"},
	"internal/kube/kubeclient":               {"pkg/apis"},
	"internal/kube/measure":                  {"internal/data/keyhash", "internal/util/sleep", "internal/data/volumereport", "internal/kube/kubeclient", "internal/kube/statefulset", "internal/kube/volumes", "internal/kube/worker", "internal/podspec", "pkg/apis", "pkg/model"},
	"internal/kube/memberpods":               {"internal/podspec", "internal/kube/kubeclient", "internal/kube/statefulset", "pkg/apis", "internal/etcd", "pkg/model"},
	"internal/kube/mover":                    {"internal/roll/step", "internal/etcd", "internal/kube/kubeclient", "internal/kube/memberpods", "internal/kube/statefulset", "internal/kube/volumes", "internal/kube/worker", "internal/safety", "pkg/apis", "pkg/model"},
	"internal/kube/nextpod":                  {"internal/kube/kubeclient", "internal/kube/memberpods", "internal/kube/statefulset", "internal/kube/worker", "internal/podspec", "internal/safety", "pkg/apis", "pkg/model"},
	"internal/kube/preflight":                {"internal/kube/budgets", "internal/kube/kubeclient", "internal/kube/memberpods", "internal/kube/volumes", "internal/kube/worker", "pkg/apis", "pkg/model"},
	"internal/kube/service":                  {},
	"internal/kube/snapshotjob":              {"internal/data/snapshotreport", "internal/util/cronspec", "internal/data/location", "internal/kube/kubeclient", "internal/kube/worker", "pkg/apis", "internal/etcd", "pkg/model"},
	"internal/kube/statefulset":              {"internal/kube/declarations", "internal/kube/kubeclient", "internal/kube/bootstrap", "internal/podspec", "internal/safety", "pkg/apis", "internal/etcd", "pkg/model"},
	"internal/kube/volumes":                  {"internal/kube/kubeclient", "internal/kube/statefulset", "internal/safety", "pkg/apis", "pkg/model"},
	"internal/kube/worker":                   {"internal/util/helperprobe", "internal/kube/volumes", "internal/etcd", "internal/logs", "internal/kube/kubeclient", "internal/kube/statefulset", "internal/safety", "pkg/apis", "pkg/model"},
	"internal/restore/restorepods":           {"internal/roll/step", "internal/kube/snapshotjob", "internal/etcd", "internal/data/transfer", "internal/kube/kubeclient", "internal/kube/memberpods", "internal/kube/nextpod", "internal/kube/placement", "internal/kube/statefulset", "internal/kube/volumes", "internal/kube/worker", "internal/restore", "internal/safety", "pkg/apis", "pkg/model"},
	"internal/advice":                        {"pkg/apis", "pkg/model"}, // every package may import it
	"internal/screen":                        {},
	"internal/screen/healthview":             {"internal/screen", "internal/logs", "internal/util/plural", "pkg/apis", "internal/health", "pkg/model"},
	"internal/screen/taskview":               {"internal/screen", "internal/estimate", "internal/member/action", "internal/restore", "internal/roll", "internal/safety", "internal/task/document", "internal/util/plural", "pkg/apis", "internal/screen/printer", "internal/api/task"},
	"internal/suggest":                       {"internal/util/failure", "internal/util/plural", "internal/util/podname"},
	"internal/estimate":                      {"pkg/apis", "pkg/model"},
	"internal/util/failure":                  {},
	"internal/member/lifecycle":              {"pkg/apis", "pkg/model"},
	"internal/member/observe":                {"internal/safety/history", "internal/logs", "pkg/apis", "internal/member/lifecycle", "internal/util/promtext"},
	"internal/member/action":                 {"pkg/apis", "internal/etcd", "pkg/model", "internal/member/lifecycle"},
	"internal/screen/actiontable":            {"internal/screen", "internal/util/plural", "pkg/apis", "internal/screen/printer"},
	"internal/member/action/actionclient":    {"internal/kube/kubeapi", "internal/util/failure", "pkg/apis"},
	"internal/member/action/request":         {"internal/member/action", "internal/util/failure", "internal/util/plural", "pkg/apis", "internal/health", "pkg/model"},
	"internal/member/action/answer":          {"internal/member/action", "pkg/apis"},
	"internal/member/action/verify":          {"internal/member/action", "internal/member/compare", "pkg/apis", "internal/etcd"},
	"internal/task/actionresult":             {"internal/member/action", "pkg/apis", "internal/roll", "internal/api/task"},
	"internal/task/actiontask":               {"internal/restore", "internal/task/repair", "internal/task/actionresult", "internal/member/action", "pkg/apis", "pkg/model", "internal/roll", "internal/api/task"},
	"internal/kube/kubeapi":                  {"pkg/apis"},
	"internal/kube/declarations":             {"pkg/apis"},
	"internal/task/campaign":                 {"internal/estimate", "internal/util/sleep", "internal/safety", "pkg/apis", "pkg/model", "internal/health", "internal/roll", "internal/api/task", "internal/task/document", "internal/util/failure", "internal/task/planner", "internal/util/plural"},
	"internal/task/document":                 {"internal/safety", "pkg/apis", "pkg/model", "internal/roll", "internal/api/task"},
	"internal/task/planner":                  {"internal/task/repeat", "internal/util/cronspec", "internal/estimate", "internal/member/adopt", "internal/safety", "internal/task/removal", "internal/task/repair", "pkg/apis", "pkg/model", "internal/health", "internal/roll", "internal/api/task", "internal/task/document", "internal/util/failure", "internal/kube/kubeapi", "internal/util/plural"},
	"internal/task/taskclient":               {"internal/util/failure", "pkg/apis", "internal/roll", "internal/api/task", "internal/kube/kubeapi"},
	"internal/member/adopt":                  {"pkg/apis", "pkg/model", "internal/kube/bootstrap", "internal/util/failure", "internal/kube/kubeapi", "internal/util/plural", "internal/etcd"},
	"internal/task/archives":                 {"internal/safety", "pkg/apis", "pkg/model", "internal/health", "internal/util/failure", "internal/kube/kubeapi"},
	"internal/restore/clone":                 {"pkg/apis", "pkg/model", "internal/member/adopt", "internal/util/failure", "internal/kube/kubeapi", "internal/kube/statefulset", "internal/restore/restorepods"},
	"internal/install":                       {"config/crd", "internal/member/adopt", "pkg/apis", "pkg/model", "internal/kube/bootstrap", "internal/util/failure", "internal/kube/kubeapi", "internal/install/embedded", "internal/kube/limit", "internal/install/manifests", "internal/util/plural", "internal/task/taskclient"},
	"internal/install/embedded":              {},
	"internal/kube/limit":                    {},
	"internal/kube/permitted":                {},
	"internal/task/bindinghold":              {"internal/kube/limit", "pkg/apis"},
	"internal/install/manifests":             {"config", "internal/kube/limit"},
	"internal/version/publisher":             {},
	"internal/podspec":                       {"pkg/apis", "pkg/model"},
	"internal/logs":                          {"pkg/model"},
	"internal/util/cronspec":                 {},
	"internal/util/helperprobe":              {},
	"internal/util/sleep":                    {},
	"internal/util/promtext":                 {},
	"internal/util/textfile":                 {},
	"internal/util/plural":                   {},
	"internal/util/podname":                  {},
	"internal/data/disk":                     {},
	"internal/data/snapshotreport":           {"pkg/model"},
	"internal/data/volumereport":             {"internal/data/keyhash", "pkg/model"},
	"internal/data/transfer":                 {"internal/data/disk"},
	"internal/restore":                       {"internal/estimate", "internal/safety", "pkg/apis", "pkg/model", "internal/roll", "internal/util/plural"},
	"internal/task/removal":                  {"internal/safety", "pkg/apis", "pkg/model", "internal/roll", "internal/api/task", "internal/safety/membership", "internal/util/plural"},
	"internal/task/local":                    {"internal/safety", "pkg/apis", "pkg/model", "internal/roll", "internal/etcd", "internal/task", "internal/util/failure", "internal/util/plural", "internal/podspec/distribution"},
	"internal/task/repair":                   {"internal/safety", "pkg/apis", "pkg/model", "internal/api/task"},
	"internal/task/lock":                     {"pkg/apis"},
	"internal/task/reconciler":               {"internal/util/sleep", "pkg/apis", "internal/api/task", "internal/task/executor", "internal/task/lock"},
	"internal/task/executor":                 {"internal/member/action", "internal/data/backend", "internal/util/sleep", "internal/member/compare", "internal/util/plural", "internal/estimate", "internal/task/removal", "internal/task/repair", "internal/task/lock", "internal/kube", "internal/safety", "pkg/apis", "pkg/model", "internal/roll", "internal/api/task", "internal/etcd", "internal/inspect/source", "internal/restore", "internal/inspect/live", "internal/safety/membership"},
	"internal/restore/rebuild":               {"internal/safety", "internal/data/boltfile", "internal/data/backend", "internal/data/snapfile", "internal/data/raftlog", "internal/data/rescue", "internal/util/failure", "pkg/apis", "internal/data/disk", "pkg/model", "internal/etcd", "internal/data/datadir", "internal/restore", "internal/data/snapshots", "internal/data/transfer"},
	"internal/data/snapfile":                 {"internal/data/disk", "internal/data/datadir"},
	"internal/data/boltfile":                 {},
	"internal/data/backend":                  {"internal/data/boltfile", "internal/etcd"},
	"internal/data/keyhash":                  {"internal/data/backend", "internal/data/boltfile"},
	"internal/member/compare":                {"pkg/model", "internal/data/boltfile", "internal/data/keyhash", "internal/util/sleep", "internal/etcd"},
	"internal/data/raftlog":                  {},
	"internal/data/rescue":                   {"internal/safety", "internal/data/backend", "internal/data/boltfile", "internal/data/snapfile", "internal/data/disk", "internal/data/raftlog", "internal/data/transfer", "internal/util/failure", "internal/util/plural", "internal/data/datadir", "internal/etcd"},
	"internal/data/volumecopy":               {"internal/util/sleep", "internal/data/disk", "pkg/model"},
	"internal/data/location":                 {},
	"internal/data/bucket":                   {"internal/data/location"},
	"internal/data/snapshots":                {"internal/data/snapshotreport", "pkg/model", "internal/data/bucket", "internal/data/snapfile", "internal/util/plural", "pkg/apis", "internal/data/disk", "internal/etcd", "internal/data/datadir"},
	"internal/data/snapshots/snapshotsource": {"internal/util/plural", "internal/etcd", "pkg/model", "pkg/apis"},
	"internal/etcd":                          {"internal/podspec", "internal/util/promtext", "internal/util/textfile"},
	"internal/data/datadir":                  {"internal/data/keyhash", "internal/data/backend", "internal/data/boltfile", "internal/data/raftlog", "internal/etcd"},
	"internal/inspect/dump":                  {"internal/inspect/etcdfiles", "internal/inspect/report", "internal/logs", "internal/util/plural", "internal/util/textfile"},
	"internal/inspect/etcdfiles":             {"internal/logs", "internal/util/plural", "internal/podspec/distribution", "pkg/apis", "pkg/model"},
	"internal/inspect/access":                {"internal/podspec", "pkg/apis", "internal/etcd", "pkg/model"},
	"internal/member/holder":                 {"internal/etcd"},
	"internal/inspect/node":                  {"pkg/model"},
	"internal/inspect/report":                {"pkg/model"},
	"internal/cli/collect":                   {"internal/inspect/report", "pkg/apis", "internal/health", "pkg/model", "internal/screen/printer", "internal/inspect/source", "internal/version"},
	"internal/inspect/live":                  {"internal/podspec", "pkg/apis", "pkg/model", "internal/etcd", "internal/kube/kubeapi"},
	"internal/inspect/source":                {"internal/data/snapshotreport", "internal/util/podname", "internal/util/cronspec", "internal/kube/declarations", "internal/data/backend", "internal/safety", "pkg/apis", "pkg/model", "internal/etcd", "internal/logs", "internal/inspect/etcdfiles", "internal/inspect/dump", "internal/inspect/report", "internal/util/plural", "internal/inspect/live", "internal/kube/kubeapi", "internal/podspec", "internal/inspect/access", "internal/member/compare", "internal/member/holder", "internal/member/lifecycle"},
	"internal/agent/quarantine":              {"internal/data/disk", "pkg/apis", "pkg/model", "internal/etcd"},
	"internal/screen/printer":                {"internal/screen", "internal/safety", "internal/estimate", "pkg/apis", "pkg/model", "internal/health", "internal/roll", "internal/api/task", "internal/util/plural", "internal/task/document", "internal/restore", "internal/util/textfile"},
	"internal/cli":                           {"internal/cli/collect", "internal/kube/limit", "internal/task/repair", "internal/task/repeat", "internal/data/snapshotreport", "internal/util/podname", "internal/screen", "internal/task/actionresult", "internal/util/cronspec", "internal/safety", "internal/kube/druid", "internal/kube/volumes", "internal/restore", "internal/util/sleep", "internal/estimate", "internal/data/rescue", "internal/inspect/node", "internal/task/local", "internal/task/removal", "internal/podspec/distribution", "docs/reference", "docs/findings", "internal/health/manual", "pkg/apis", "pkg/model", "internal/health", "internal/roll", "internal/api/task", "internal/etcd", "internal/inspect/source", "internal/agent/quarantine", "internal/install/manifests", "internal/inspect/report", "internal/data/transfer", "internal/screen/printer", "internal/version", "internal/util/plural", "internal/inspect/live", "internal/util/failure", "internal/kube/kubeapi", "internal/task/planner", "internal/task/taskclient", "internal/member/adopt", "internal/task/archives", "internal/restore/clone", "internal/data/snapshots", "internal/install", "internal/data/disk", "internal/task/campaign", "internal/task/document", "internal/inspect/dump", "internal/util/textfile", "internal/restore/archivepod", "internal/kube/facts", "internal/kube/kubeclient", "internal/kube/snapshotjob", "internal/kube/worker", "internal/kube/service", "internal/data/location", "internal/data/bucket", "internal/member/compare", "internal/member/action", "internal/suggest"},
	"internal/controller":                    {"internal/data/snapshotreport", "internal/kube/permitted", "internal/task/bindinghold", "internal/member/compare", "internal/member/lifecycle", "internal/member/observe", "internal/controller/core", "internal/install/embedded", "internal/task/actiontask", "internal/task/reconciler", "internal/member/action", "pkg/apis", "pkg/model", "internal/health", "internal/roll", "internal/api/task", "internal/etcd", "internal/inspect/source", "internal/agent/quarantine", "internal/kube/bootstrap", "internal/task/executor", "internal/version", "internal/task/planner", "internal/kube/kubeclient", "internal/kube/snapshotjob"},
	"internal/controller/members":            {"internal/install/embedded", "pkg/apis", "internal/controller/core", "internal/etcd"},
	"internal/controller/core":               {"internal/inspect/access", "internal/inspect/live", "internal/install/embedded", "internal/member/action", "internal/member/adopt", "internal/kube/bootstrap", "internal/member/holder", "internal/member/lifecycle", "internal/safety/membership", "internal/member/observe", "pkg/apis", "internal/etcd", "pkg/model", "internal/version"},
	"internal/agent":                         {"internal/data/snapshotreport", "internal/data/boltfile", "internal/data/keyhash", "internal/util/helperprobe", "internal/safety", "internal/member/observe", "internal/data/volumereport", "internal/member/compare", "internal/util/sleep", "internal/member/action", "internal/member/lifecycle", "internal/data/disk", "internal/agent", "internal/restore/rebuild", "internal/restore", "internal/data/snapshots", "internal/data/bucket", "internal/data/location", "internal/data/transfer", "internal/data/volumecopy", "pkg/apis", "pkg/model", "internal/etcd", "internal/data/datadir", "internal/agent/quarantine", "internal/version", "internal/safety/membership"},
	"internal/task/repeat":                   {"internal/member/action/request", "internal/api/task", "pkg/apis", "pkg/model"},
	"pkg/controller":                         {"internal/controller", "pkg/etcd"},
	"pkg/controller/members":                 {"internal/controller/members"},
	"pkg/etcd":                               {"internal/etcd"},
	"pkg/health":                             {"internal/health", "pkg/model"},
	"pkg/source":                             {"internal/inspect/source"},
	"pkg/task":                               {"internal/api/task", "pkg/apis", "pkg/model"},
	"cmd/kubectl-etcdmember":                 {"internal/cli"},
	"hack/deploy":                            {"hack/image/images", "internal/install", "internal/kube/kubeapi", "internal/kube/kubeclient"},
	"hack/docs":                              {"internal/agent", "internal/cli"},
	"hack/runbooks":                          {},
	"hack/schema":                            {},
	"hack/chart":                             {"internal/kube/limit", "internal/install/manifests", "internal/version"},
	"hack/image":                             {"hack/image/images"},
	"hack/image/images":                      {"internal/version/publisher", "internal/version"},
	"hack/krew":                              {},
	"hack/mutants":                           {"test/tier"},
	"cmd/etcdmember-agent":                   {"internal/agent", "internal/version"},
	"cmd/etcdmember-controller":              {"internal/controller", "internal/version"},

	"internal/agent/etcdproc": {"pkg/apis", "internal/etcd", "internal/data/datadir", "internal/podspec"},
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

	"internal/estimate":          {"k8s.io/client-go", "go.etcd.io/etcd/client"},
	"internal/task/removal":      {"k8s.io/client-go", "go.etcd.io/etcd/client"},
	"internal/safety/membership": {"net/http", "k8s.io/client-go", "go.etcd.io/etcd/client"},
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
