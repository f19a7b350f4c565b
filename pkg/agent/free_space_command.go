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
				result += " " + dataState(args[0], dir, os.Getenv("ETCDMEMBER_FIND_WAL"))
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

// dataState is the state of the database in dir on a volume, which must also have a WAL below wal, unless that is empty.
func dataState(volume, dir, wal string) string {
	if dir == "/" {
		wal = dir // the settings don't say where either is
	}
	state := databaseState(filepath.Join(volume, dir))
	if state != "in-use" || wal == "" {
		return state
	}
	state = "the claim has the database but not etcd's WAL, which may be lost with the pod"
	if wal != dir {
		state = "the claim has no WAL in " + wal + ", where the next pod would look: set the old wal-dir again"
	}
	_ = filepath.WalkDir(filepath.Join(volume, wal), func(path string, _ os.DirEntry, _ error) error { // a log that can't be read is not found
		if filepath.Ext(path) != ".wal" {
			return nil
		}
		state = "in-use"
		return filepath.SkipAll
	})
	return state
}
