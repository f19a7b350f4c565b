package cli

import (
	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
)

// addDryRunFlag adds --dry-run with the same values as kubectl's.
func addDryRunFlag(cmd *cobra.Command, d *kubeapi.DryRun) {
	cmd.Flags().Var(d, "dry-run",
		"`MODE` must be none, client or server. With client, only print what would be sent. "+
			"With server, the API server validates the request without saving anything.")
	mustComplete(cmd, "dry-run", cobra.FixedCompletions([]cobra.Completion{"none", "client", "server"}, cobra.ShellCompDirectiveNoFileComp))
}
