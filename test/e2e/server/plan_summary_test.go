package server

import (
	"os"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// onTerminal runs the plugin with a terminal for its output, and returns what that shows.
func (s *apiServer) onTerminal(t *testing.T, args ...string) string {
	t.Helper()
	return e2e.Shown(t, func(terminal *os.File) {
		f := invocation.NewFactory()
		f.Out, f.ErrOut = terminal, terminal
		cli.Main(t.Context(), f, append(args, "--kubeconfig", s.Kubeconfig))
	})
}

// testPlanSummary: a terminal gets a summary, and the steps with -o wide. The admin of a namespace, who may not read StorageClasses, gets them too.
func testPlanSummary(t *testing.T, s *apiServer) {
	roll := []string{"roll-volumes", "main", "-n", "one", "--size=2Gi", "--method=copy"}
	plan := append([]string{"plan"}, roll...)
	steps := s.plugin(t, plan...).Stdout
	for _, args := range [][]string{plan, append(roll, "--dry-run=client")} {
		shown := s.onTerminal(t, args...)
		for _, want := range []string{"size 1Gi -> 2Gi\n", "  Method:     copy, since the cluster is hibernated", "  Order:      main-0, main-1, main-2\n",
			"  Duration:   about ", "  Kept:       the old volumes", "set storage: 2Gi\n", "-o wide shows the "} {
			if !strings.Contains(shown, want) || strings.Count(shown, "\n") > 12 {
				t.Errorf("%v: more than a dozen lines, or no %q:\n%s", args, want, shown)
			}
		}
		if wide := s.onTerminal(t, append(args, "-o", "wide")...); !strings.HasPrefix(wide, steps) || !strings.Contains(steps, "SwitchVolumes") {
			t.Errorf("%v -o wide:\n%s\npiped:\n%s", args, wide, steps)
		}
	}
	s.namespaceAdmin(t, "one")
	s.plugin(t, append(plan, asAdmin)...).Contains(t, 0, "SwitchVolumes", "\nChange: ", "\nDuration: about ", "\nAfterwards: ", "you lack permission to read StorageClasses")
}
