// Package sharedflags defines the arguments and flags that several families of commands have, such as CLUSTER, --dry-run and --s3-endpoint.
package sharedflags

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/suggest"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
)

// MustComplete sets the completion of a flag's value. It panics if the command has no such flag, which is a bug.
func MustComplete(cmd *cobra.Command, flag string, fn cobra.CompletionFunc) {
	if err := cmd.RegisterFlagCompletionFunc(flag, fn); err != nil {
		panic(err)
	}
}

// KeptDataHelp tells the three commands apart that deal with copies of the data.
const KeptDataHelp = `Use 'snapshot' to take a backup. Use 'backup' to list and verify the backups that exist. Use 'archive'
to list and delete the old volumes that tasks have kept.`

// KnownCommand rejects arguments of a command that has only subcommands.
func KnownCommand(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	return fmt.Errorf("unknown command %q for %q", args[0], cmd.CommandPath())
}

// ExactlyOne returns the check for a command with one argument. what describes that argument.
func ExactlyOne(noun failure.Noun, what string) cobra.PositionalArgs {
	return func(_ *cobra.Command, args []string) error {
		switch len(args) {
		case 0:
			return failure.Missingf(noun, "name exactly one %s", what)
		case 1:
			return nil
		}
		return fmt.Errorf("name exactly one %s, not %d", what, len(args))
	}
}

var ErrNoCluster = failure.Missingf(failure.Cluster, "name a cluster")

const FindBrokenMember = "To see which member is broken, and the command that repairs it:"

// ErrNoMember is for the commands that repair one member.
var ErrNoMember = suggest.With(errors.New("name a member"), func(l suggest.Line) []suggest.Hint {
	return []suggest.Hint{l.To("doctor").Hint(FindBrokenMember)}
})
