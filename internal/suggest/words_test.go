package suggest_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/suggest"
)

// TestTablesNameRealCommands fails if a command or a flag is renamed, and the tables of this package are not.
func TestTablesNameRealCommands(t *testing.T) {
	root := cli.NewRootCommand(invocation.NewFactory())
	for _, phrase := range suggest.Phrases() {
		guide := suggest.Guide{Line: suggest.Parse(root, strings.Fields(phrase+" main"))}
		answer := suggest.Format(guide.ForError(suggest.Usage(errors.New("unknown command"))))
		if answer == "" || strings.Contains(answer, "--help") && !strings.Contains(answer, "plan --help") {
			t.Errorf("%s: got %q, want a command", phrase, answer)
		}
	}
	for _, flag := range suggest.Flags() {
		if !hasFlag(root, flag) {
			t.Errorf("no command has the flag --%s", flag)
		}
	}
}

func hasFlag(cmd *cobra.Command, name string) bool {
	for _, sub := range cmd.Commands() {
		if sub.Flag(name) != nil || hasFlag(sub, name) {
			return true
		}
	}
	return false
}
