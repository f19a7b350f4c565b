package installcmd

import (
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/install"
)

func NewCRDCommand(f *invocation.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "crd",
		Short: "Install, compare, print and uninstall the CustomResourceDefinitions",
		Long: `Manage the CustomResourceDefinitions of EtcdMember and EtcdMemberTask, which are built into the plugin.

A CustomResourceDefinition with the same name from another project is never overwritten or deleted.`,
		Example: `  # Show whether the installed CRDs are up to date, and upgrade them
  kubectl etcdmember crd diff
  kubectl etcdmember crd install`,
		Args: sharedflags.KnownCommand,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(newCRDPrintCommand(f), newCRDInstallCommand(f), newCRDUninstallCommand(f), newCRDDiffCommand(f))
	return cmd
}

// completeCRDs completes the names of CustomResourceDefinitions.
func completeCRDs(_ *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
	all, err := install.BuiltinCRDs(nil)
	if err != nil {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return slices.DeleteFunc(install.CRDPlurals(all), func(n string) bool { return slices.Contains(args, n) }), cobra.ShellCompDirectiveNoFileComp
}

// addCRDWaitFlags adds --wait and --timeout. --timeout=0 without --wait means "do not wait", because scripts for earlier releases rely on
// that.
func addCRDWaitFlags(cmd *cobra.Command, wait *bool, timeout *time.Duration, limit time.Duration, until string) {
	cmd.Flags().BoolVar(wait, "wait", true, "Wait until "+until+".")
	cmd.Flags().DurationVar(timeout, "timeout", limit, "How long to wait. Zero means no limit if --wait is also given.")
	cmd.PreRun = func(cmd *cobra.Command, _ []string) {
		if *timeout == 0 && !cmd.Flags().Changed("wait") {
			*wait = false
			cmd.PrintErrln("warning: --timeout=0 alone is deprecated, and does not wait: use --wait=false, or --wait --timeout=0 to wait without a limit")
		}
	}
}
