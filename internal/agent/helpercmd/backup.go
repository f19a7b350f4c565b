package helpercmd

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
)

// newBackupCommand returns the commands that run in the pods of "kubectl etcdmember backup list|verify --from pvc/NAME".
func newBackupCommand() *cobra.Command {
	root := &cobra.Command{Use: "backup", Short: "Read the snapshots in a directory, and print them as one line of JSON", Hidden: true}
	from := root.PersistentFlags().String("from", "", "a snapshot, or a directory with snapshots")
	cluster := root.PersistentFlags().String("cluster", "", "name of the cluster, which is the prefix of the file names")
	run := func(c *cobra.Command, _ []string) error {
		if _, err := os.Stat(*from); err != nil && filepath.Ext(*from) != ".db" {
			return fmt.Errorf("looking for the directory: %w", err)
		}
		selection, err := snapshots.AtPath(*from, *cluster)
		if err != nil {
			return err
		}
		found, err := selection.Read(c.Context(), c.Name() == "verify")
		if err != nil {
			return err
		}
		return json.NewEncoder(c.OutOrStdout()).Encode(found)
	}
	root.AddCommand(
		&cobra.Command{Use: "list", Short: "List the snapshots", Args: cobra.NoArgs, RunE: run},
		&cobra.Command{Use: "verify", Short: "Check the newest snapshot", Args: cobra.NoArgs, RunE: run},
	)
	return root
}
