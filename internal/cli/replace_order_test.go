package cli

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
)

func TestOrderFlags(t *testing.T) {
	const order = "replace main --automatic-after=10m "
	for args, want := range map[string]string{
		"replace main --automatic-after=4m59s": "at least 5m",
		"replace main --automatic-after=":      "at least 5m",
		"replace main --automatic-after=never": "or none",
		"replace --automatic-after=10m":        "cluster",
		order + "main-1":                       "Name only the cluster",
		order + "--fenced":                     "--fenced can't be used with --automatic-after",
		order + "--allow-data-loss":            "--allow-data-loss can't be used",
		order + "--allow-downtime":             "--allow-downtime can't be used",
		order + "--plan=plan.yaml":             "--plan can't be used",
		"plan " + order:                        "--automatic-after",
	} {
		code, stdout, stderr := withoutKubernetes(t, invocation.NodePKI{Dir: t.TempDir()}, strings.Fields(args)...)
		if code != invocation.ExitError || stdout != "" || !strings.Contains(stderr, want) {
			t.Errorf("%s: %d, %s%s\nwant %s", args, code, stdout, stderr, want)
		}
	}
}
