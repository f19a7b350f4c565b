package agent

import (
	"os"
	"path/filepath"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/volumecopy"
)

// newFreeSpaceCommand returns the command that runs in the pods that measure a member's volume.
func newFreeSpaceCommand() *cobra.Command {
	return &cobra.Command{
		Use:    "free-space DIR",
		Short:  "Report the free bytes of a directory's file system as the container's result; the controller starts these pods",
		Hidden: true,
		Args:   cobra.ExactArgs(1),
		RunE: func(_ *cobra.Command, args []string) error {
			fs, err := statFileSystem(args[0])
			if err != nil {
				return err
			}
			result := strconv.FormatInt(fs.available, 10)
			// Only on request, because earlier controllers expect a number.
			if dir := os.Getenv("ETCDMEMBER_FIND_DATABASE"); dir != "" {
				result += " " + dataState(args[0], dir)
			}
			return os.WriteFile(resultFile, []byte(result), 0o600)
		},
	}
}

// databaseState is "in-use" if an etcd has locked a database below dir, "unused" if none has, and else why that is unknown.
func databaseState(dir string) string {
	switch inUse, err := volumecopy.DatabaseInUse(dir); {
	case err != nil:
		return "looking for etcd's database: " + err.Error()
	case inUse:
		return "in-use"
	}
	return "unused"
}

// dataState is the state of the database in dir on a volume. If dir is the root, the settings don't say where etcd's log is, so that must be there too.
func dataState(volume, dir string) string {
	state := databaseState(filepath.Join(volume, dir))
	if state != "in-use" || dir != "/" {
		return state
	}
	state = "the claim has the database but not etcd's WAL, which may be lost with the pod"
	_ = filepath.WalkDir(volume, func(path string, _ os.DirEntry, _ error) error { // a log that can't be read is not found
		if filepath.Ext(path) != ".wal" {
			return nil
		}
		state = "in-use"
		return filepath.SkipAll
	})
	return state
}
