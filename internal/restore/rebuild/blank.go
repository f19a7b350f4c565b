package rebuild

import (
	"errors"
	"io/fs"
	"path/filepath"
	"regexp"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// maxMarkerSize is the size of the largest file that counts as a marker. Agents, sidecars and start scripts leave such files on an empty volume.
const maxMarkerSize = 4 << 10

// dataFileName matches the names of databases, WAL segments and snapshots. A compressed snapshot can be as small as a marker.
var dataFileName = regexp.MustCompile(`(?i)^db\b|\.(db|wal|snap|gz|tgz|zst|xz|zip)\b|snapshot|backup`)

// isBlank reports whether the volumes below root can be deleted without any loss (safety rule 17). It is stricter than found.Empty, which ignores
// everything that etcd would not start from, such as quarantined data and saved snapshots.
func isBlank(root string, found *restore.Found) bool {
	// A member that has never had a leader has never stored a write.
	neverHadLeader := found.Sound && found.Term == 1 && found.Revision == 1 && !found.V2Keys
	if !found.Empty && !neverHadLeader {
		return false
	}
	blank := true
	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrPermission) && entry != nil && entry.IsDir() && entry.Name() == "lost+found" {
			return fs.SkipDir
		}
		if err != nil || !entry.Type().IsRegular() || isSurveyed(root, found.Layout, path) {
			return err
		}
		info, err := entry.Info()
		if err == nil && (info.Size() > maxMarkerSize || dataFileName.MatchString(entry.Name())) {
			blank = false
			return fs.SkipAll
		}
		return err
	})
	return blank && err == nil
}

// isSurveyed reports whether a file is the member's own database or a part of its WAL. The survey has already checked their contents.
func isSurveyed(root string, layout restore.Layout, path string) bool {
	if layout == (restore.Layout{}) {
		return false
	}
	paths, extension := pathsOf(root, layout), filepath.Ext(path)
	return path == databaseIn(paths.Data) || (filepath.Dir(path) == paths.WALDir() && (extension == ".wal" || extension == ".tmp"))
}
