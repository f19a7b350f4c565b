package verify

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestSharedLibraries wants the modules that import client-go to build it from the same versions as the project does. If one
// version differs, the go command compiles k8s.io/api and client-go again, which adds minutes to a run with an empty cache.
func TestSharedLibraries(t *testing.T) {
	tier.In(t, tier.Local)
	want := clientModules(t, ".")
	if len(want) < 10 {
		t.Fatalf("client-go is built from %q: the rule would prove nothing", want)
	}
	for _, dir := range []string{"hack/tools/helm", "test/lab/bin/coredns", "test/lab/bin/k8s"} {
		got := clientModules(t, dir)
		for _, m := range want {
			if !slices.Contains(got, m) {
				t.Errorf("%s/go.mod does not build client-go with %s, as go.mod does: require one version in both", dir, m)
			}
		}
	}
}

// clientModules are the modules, with their versions, from which the module in dir builds client-go's clients.
func clientModules(t *testing.T, dir string) []string {
	t.Helper()
	read(t, filepath.Join(root, dir, "go.mod")) // the cache of test results knows only the files that the test itself reads
	cmd := exec.CommandContext(t.Context(), "go", "list", "-deps", "-f", "{{with .Module}}{{.}}{{end}}", "k8s.io/client-go/kubernetes/scheme", "k8s.io/client-go/rest")
	cmd.Dir = filepath.Join(root, dir)
	var problem strings.Builder
	cmd.Stderr = &problem
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("listing what client-go imports in %s: %v\n%s", dir, err, &problem)
	}
	return slices.Compact(slices.Sorted(strings.SplitSeq(strings.TrimSpace(string(out)), "\n")))
}
