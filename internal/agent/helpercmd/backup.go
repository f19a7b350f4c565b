package helpercmd

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
)

// newBackupCommand returns the commands that run in the pods of "kubectl etcdmember backup list|verify --from pvc/NAME".
func newBackupCommand() *cobra.Command {
	root := &cobra.Command{Use: "backup", Short: "Read the snapshots in a directory, and print them as one line of JSON", Hidden: true}
	from := root.PersistentFlags().String("from", "", "a snapshot, or a directory with snapshots")
	cluster := root.PersistentFlags().String("cluster", "", "name of the cluster, which is the prefix of the file names")
	before := root.PersistentFlags().Time("before", time.Time{}, []string{time.RFC3339}, "choose among the snapshots before this time")
	run := func(c *cobra.Command, _ []string) error {
		// A verification reports a missing directory as a missing snapshot, because a schedule creates the directory in its first run.
		isList := c.Name() == "list"
		if _, err := os.Stat(*from); err != nil && isList && filepath.Ext(*from) != ".db" {
			return fmt.Errorf("looking for the directory: %w", err)
		}
		selection, err := snapshots.AtPath(*from, *cluster)
		if err != nil {
			return err
		}
		found := make([]snapshots.Snapshot, 1)
		if isList {
			found, err = selection.List(c.Context())
		} else {
			found[0], _, err = selection.Before(*before).Verify(c.Context())
		}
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
