// Package helpercmd implements the agent's commands for the short-lived pods of tasks and snapshots. Package helperpod defines how those pods
// talk to the controller. Stored CronJobs and running tasks depend on the arguments.
package helpercmd

import "github.com/spf13/cobra"

// Commands returns all commands.
func Commands() []*cobra.Command {
	return []*cobra.Command{
		newInstallCommand(), newRestoreCommand(), newSnapshotCommand(), newBackupCommand(), newCopyCommand(), newJoinCommand(), newFreeSpaceCommand(), newHashCommand(),
	}
}
