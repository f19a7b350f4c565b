package sharedflags

import (
	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
)

// AddDryRunFlag adds --dry-run with the same values as kubectl's.
func AddDryRunFlag(cmd *cobra.Command, d *kubeapi.DryRun) {
	cmd.Flags().Var(d, "dry-run",
		"`MODE` must be none, client or server. With client, only print what would be sent. "+
			"With server, the API server validates the request without saving anything.")
	MustComplete(cmd, "dry-run", cobra.FixedCompletions([]cobra.Completion{"none", "client", "server"}, cobra.ShellCompDirectiveNoFileComp))
}
