package installcmd

import (
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/install"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
)

func newCRDDiffCommand(f *invocation.Factory) *cobra.Command {
	return &cobra.Command{
		Use:   "diff [NAME...]",
		Short: "Show what 'crd install' would change",
		Long: `Show what 'crd install' would change in the cluster, as a unified diff. A CustomResourceDefinition that is not installed is shown
as added. The command does not change anything.

Exit codes:
  0  There are no differences.
  1  There are differences.
  2  An error occurred.`,
		Example: `  # Check whether the cluster is up to date
  kubectl etcdmember crd diff && echo up to date`,
		ValidArgsFunction: completeCRDs,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			crds := &install.CRDInstaller{Report: printing.NewCommandResults(f)}
			if crds.CRDs, err = install.BuiltinCRDs(args); err != nil {
				return err
			}
			if crds.Client, err = f.Dynamic(); err != nil {
				return err
			}
			return printDiff(cmd.Context(), f.Out, crds.Diff)
		},
	}
}

// printDiff prints a diff. If the diff is not empty, the returned error has the exit code ExitFindings.
func printDiff(ctx context.Context, w io.Writer, diff func(context.Context) (string, error)) error {
	text, err := diff(ctx)
	if err != nil || text == "" {
		return err
	}
	if _, err := fmt.Fprint(screen.Raw(w), screen.SanitizeMultiline(text)); err != nil {
		return err
	}
	return invocation.ExitWith(invocation.ExitFindings, nil)
}
