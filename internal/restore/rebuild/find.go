package rebuild

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
)

// maxDepth is how deep below the root directories are searched. A claim template, a subPath, a data directory and member/snap take five levels.
const maxDepth = 8

// errNoData says that no directory looks like a member's data.
var errNoData = errors.New("there is no data of an etcd member")

// errOnlyWAL means that the database's volume is gone or empty. The paths that are returned with this error locate the WAL.
var errOnlyWAL = errors.New("there is a WAL, but no data directory")

// Find returns the directories of the only member whose data is on the volumes mounted at roots. The log can be on another volume than the database.
func Find(roots ...string) (datadir.Paths, error) {
	var data, logs []string
	for _, root := range roots {
		err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
			if err != nil {
				if errors.Is(err, fs.ErrPermission) && entry != nil && entry.IsDir() && entry.Name() == "lost+found" {
					return fs.SkipDir
				}
				if errors.Is(err, fs.ErrNotExist) && path != root {
					return nil // The member's pod may be running, and has removed a temporary directory.
				}
				return err
			}
			if !entry.IsDir() {
				if strings.HasSuffix(entry.Name(), ".wal") && !slices.Contains(logs, filepath.Dir(path)) {
					logs = append(logs, filepath.Dir(path))
				}
				return nil
			}
			// Copies that were set aside are in directories whose names begin with a dot. etcd-druid's sidecar restores a backup into
			// DIR.part, and does so repeatedly if the backup is damaged.
			aside := path != root && (strings.HasPrefix(entry.Name(), ".") || strings.HasSuffix(entry.Name(), ".part"))
			if aside || depth(root, path) > maxDepth {
				return fs.SkipDir
			}
			if entry.Name() == "snap" && filepath.Base(filepath.Dir(path)) == "member" {
				data = append(data, filepath.Dir(filepath.Dir(path)))
			}
			return nil
		})
		if err != nil {
			return datadir.Paths{}, fmt.Errorf("searching data in %s: %w", root, err)
		}
	}
	switch {
	case len(data) == 0 && len(logs) == 1:
		return datadir.Paths{Data: roots[0], WAL: logs[0]}, fmt.Errorf("%s: %w", logs[0], errOnlyWAL)
	case len(data) == 0 && len(logs) > 1:
		return datadir.Paths{}, fmt.Errorf("there are several WALs, and no database: %s. Rename the directories that etcd does not use, so that their names "+
			"begin with a dot", strings.Join(logs, ", "))
	case len(data) == 0:
		return datadir.Paths{}, fmt.Errorf("%s: %w", strings.Join(roots, ", "), errNoData)
	case len(data) > 1:
		return datadir.Paths{}, fmt.Errorf("there is data of several members: %s. Choose the directory that has your data, which may not be the one in use. "+
			"Rename the others, so that their names begin with a dot", strings.Join(data, ", "))
	}
	p := datadir.Paths{Data: data[0]}
	if own := filepath.Join(p.Data, "member", "wal"); len(logs) == 1 && logs[0] != own {
		p.WAL = logs[0]
	} else if len(logs) > 1 {
		return datadir.Paths{}, fmt.Errorf("there are several WALs: %s. Rename the directories that etcd does not use, so that their names begin with a dot", strings.Join(logs, ", "))
	}
	return p, nil
}

func depth(root, path string) int {
	rel, err := filepath.Rel(root, path)
	if err != nil || rel == "." {
		return 0
	}
	return strings.Count(rel, string(filepath.Separator)) + 1
}
