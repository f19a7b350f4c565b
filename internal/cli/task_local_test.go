package cli

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
)

func TestLocalFlags(t *testing.T) {
	silent := " --member-timeout=50ms --endpoints=https://" + listen(t).Addr().String()
	const cron = "defrag --schedule=@daily --image=x"
	for args, want := range map[string]string{
		"defrag --free-space=8":            "use a size like 8Gi",
		"defrag --image=x":                 "only with --schedule",
		"defrag --schedule=@daily":         "needs --image",
		cron:                               "Set --free-space",
		cron + " --distribution=talos":     "invalid --distribution",
		cron + " --free-space=1Gi --key=k": "absolute path",
		"plan defrag -A":                   "not for a campaign",
		"move-leader cp-1":                 "name the new leader with --to",
		"remove-member":                    "name a member",
		"remove-member cp-1 --snapshot=-":  "must name a file",
		"remove-member cp-1":               "control-plane node: kubectl etcdmember remove-member cp-1 --endpoints https://127.0.0.1:2379\n",
		"roll-pods":                        "unknown flag: --endpoints",
	} {
		code, stdout, stderr := withoutKubernetes(t, invocation.NodePKI{Dir: t.TempDir()}, strings.Fields(args+silent)...)
		if code != invocation.ExitError || stdout != "" || !strings.Contains(stderr, want) {
			t.Errorf("%s: %d, %s%s\nwant %s", args, code, stdout, stderr, want)
		}
	}
}
