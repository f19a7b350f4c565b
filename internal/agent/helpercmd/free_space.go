package helpercmd

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/volumecopy"
	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
)

// newFreeSpaceCommand returns the command that runs in the pods that measure a member's volume.
func newFreeSpaceCommand() *cobra.Command {
	return &cobra.Command{
		Use:    "free-space DIR",
		Short:  "Report the free bytes of a directory's file system as the container's result; the controller starts these pods",
		Hidden: true,
		Args:   cobra.ExactArgs(1),
		RunE: func(_ *cobra.Command, args []string) error {
			free, err := disk.FreeSpace(args[0])
			if err != nil {
				return err
			}
			result := helperpod.VolumeReport{Free: free}
			if dir := os.Getenv(helperpod.EnvFindDatabase); dir != "" {
				wal := os.Getenv(helperpod.EnvFindWAL)
				result.Database, result.FilesMissing = dataState(args[0], dir, wal), filesMissing(args[0], dir, wal)
			}
			return helperpod.WriteResult(helperpod.ResultFile, result)
		},
	}
}

// databaseState is "in-use" if an etcd has locked a database below dir, "unused" if none has, and else why that is unknown.
func databaseState(dir string) string {
	switch inUse, err := volumecopy.DatabaseInUse(dir); {
	case err != nil:
		return "looking for etcd's database: " + err.Error()
	case inUse:
		return helperpod.DatabaseInUse
	}
	return helperpod.DatabaseUnused
}

// dataState is the state of the database in dir on a volume, which must also have a WAL below wal, unless that is empty.
func dataState(volume, dir, wal string) string {
	if dir == "/" {
		wal = dir // the settings don't say where either is
	}
	state := databaseState(filepath.Join(volume, dir))
	if state != helperpod.DatabaseInUse || wal == "" {
		return state
	}
	state = "the PVC has the database but not etcd's WAL, which may be lost with the pod"
	if wal != dir {
		state = "the PVC has no WAL in " + wal + ", where the replacement pod would look. Set the old wal-dir again"
	}
	_ = filepath.WalkDir(filepath.Join(volume, wal), func(path string, _ os.DirEntry, _ error) error { // a log that can't be read is not found
		if filepath.Ext(path) != ".wal" {
			return nil
		}
		state = helperpod.DatabaseInUse
		return filepath.SkipAll
	})
	return state
}

// filesMissing reports whether a volume certainly has no database below dir, or no WAL below wal, unless that is empty. It needs no locks,
// which pods can't see everywhere. A link or an unreadable directory may hide the files.
func filesMissing(volume, dir, wal string) bool {
	below := func(path, dir string) bool { return strings.HasPrefix(path, filepath.Join(volume, dir)+"/") }
	hasDatabase, hasWAL, hidden := false, wal == "", false
	_ = filepath.WalkDir(volume, func(path string, e os.DirEntry, err error) error { // errors count as hidden
		switch {
		case err != nil, e.Type() == os.ModeSymlink:
			hidden = true
		case e.IsDir() && e.Name() == "lost+found":
			return filepath.SkipDir
		case e.Name() == "db" && !e.IsDir():
			hasDatabase = hasDatabase || below(path, dir)
		case filepath.Ext(path) == ".wal":
			hasWAL = hasWAL || below(path, wal)
		}
		return nil
	})
	return !hidden && (!hasDatabase || !hasWAL)
}
