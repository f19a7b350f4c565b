package helpercmd

import "github.com/spf13/cobra"

func newRoot() *cobra.Command {
	root := &cobra.Command{SilenceErrors: true, SilenceUsage: true}
	root.AddCommand(Commands()...)
	return root
}
