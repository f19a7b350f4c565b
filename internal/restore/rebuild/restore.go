package rebuild

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/rescue"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Member is a member of the new cluster.
type Member struct {
	Name string
	// PeerURLs are the URLs that the member advertises.
	PeerURLs []string
}

// Target is where the data of a new member goes.
type Target struct {
	datadir.Paths
	Member
	// Members lists all members of the new cluster.
	Members []Member
	// Token distinguishes the new cluster from all others, and must not have been used before.
	Token string
	// BootstrapToken is the token from which the member IDs are derived. If it is empty, Token is used.
	BootstrapToken string
	// Etcdutl is the program of the member's own minor version.
	Etcdutl string
	// Published is the highest revision that clients or backups can have seen. Zero means the snapshot's revision.
	Published int64
}

// Database is a copy of a member's database, on the new volume.
type Database struct {
	File string
	// Of is the member that wrote the database, or 0 if that member is unknown.
	Of etcd.ID
	// Unalarmed is true if that member is known to have had no CORRUPT alarm.
	Unalarmed bool
	// Bare is true if the database was given as a snapshot, but had no checksum.
	Bare bool
	// Snapshot has the name and the time of a snapshot on a PVC, and Choice describes that snapshot. Both are zero for other sources.
	Snapshot string
	Choice   *v1alpha1.RestoreSnapshot
}

// stagingDir is the subdirectory of the data directory in which the data is built, so that only complete data appears in the final place.
const stagingDir = ".restoring"

// Restore creates the data of the first member of a new cluster. The database is modified and moved.
func Restore(ctx context.Context, from Database, t Target) error {
	last, err := revisionOf(from.File)
	if err != nil {
		return err
	}
	if err := disarmOthers(from); err != nil {
		return err
	}
	staging, err := t.stage(ctx, from.File, fmt.Sprintf("--bump-revision=%d", restore.Bump+max(0, t.Published-last)), "--mark-compacted")
	if err == nil {
		err = copyOutline(databaseIn(staging), from.File)
	}
	if err != nil {
		return err
	}
	return t.place(staging, from.File)
}

// Replicate creates the data of another member from a copy of the first member's database, and moves that copy. New members differ only in
// their WALs.
func Replicate(ctx context.Context, database string, t Target) error {
	staging, err := t.stage(ctx, database)
	if err != nil {
		return err
	}
	return t.place(staging, database)
}

// stage runs etcdutl on the outline of a database to create the member's data, and returns the staging directory. On the full database,
// etcdutl would write a complete copy just to change a few entries.
func (t *Target) stage(ctx context.Context, database string, flags ...string) (string, error) {
	staging := filepath.Join(t.Data, stagingDir)
	if err := os.RemoveAll(staging); err != nil {
		return "", fmt.Errorf("deleting what an interrupted restore has left: %w", err)
	}
	if err := os.MkdirAll(t.Data, 0o700); err != nil {
		return "", fmt.Errorf("making the data directory: %w", err)
	}
	outline := database + ".outline"
	defer os.Remove(outline)
	if err := copyOutline(database, outline); err != nil {
		return "", err
	}
	output := &rescue.Tail{}
	command := exec.CommandContext(ctx, t.Etcdutl, append([]string{
		"snapshot", "restore", outline, "--skip-hash-check", "--data-dir=" + staging, "--name=" + t.Name,
		"--initial-cluster-token=" + cmp.Or(t.BootstrapToken, t.Token),
		"--initial-advertise-peer-urls=" + strings.Join(t.PeerURLs, ","), "--initial-cluster=" + initialCluster(t.Members),
	}, flags...)...)
	command.Stdout, command.Stderr = output, output
	if err := command.Run(); err != nil {
		return "", fmt.Errorf("restoring the snapshot with %s: %w: %s", t.Etcdutl, err, output.Last())
	}
	if t.BootstrapToken != "" {
		if err := renewClusterID(filepath.Join(staging, "member", "wal"), t.Token); err != nil {
			return "", fmt.Errorf("giving the restored data a new cluster ID: %w", err)
		}
	}
	return staging, addNames(staging, t.Members)
}

// place moves the staged data and the database to where etcd expects them. The database is placed last, because etcd has no data until
// then.
func (t *Target) place(staging, database string) error {
	member := filepath.Join(staging, "member")
	err := os.Rename(database, databaseIn(staging))
	if err == nil && t.WAL != "" {
		err = moveLog(filepath.Join(member, "wal"), t.WAL)
	}
	to := filepath.Join(t.Data, "member")
	if err == nil {
		err = errors.Join(syncAll(staging), os.RemoveAll(to))
	}
	if err == nil {
		err = os.Rename(member, to)
	}
	if err == nil {
		err = errors.Join(os.RemoveAll(staging), syncAll(t.Data))
	}
	if err != nil {
		return fmt.Errorf("placing the restored data: %w", err)
	}
	return nil
}

// moveLog moves a WAL to another volume. The target directory may be the root of that volume.
func moveLog(from, to string) error {
	old, err := filepath.Glob(filepath.Join(to, "*.wal"))
	for _, file := range old {
		err = errors.Join(err, os.Remove(file))
	}
	if err == nil {
		err = copyFiles(context.Background(), from, to)
	}
	return errors.Join(err, syncAll(to), os.RemoveAll(from))
}

// syncAll writes all files below a directory to the disk.
func syncAll(root string) error {
	return filepath.WalkDir(root, func(path string, entry os.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && entry.Name() == "lost+found" { // only root may read it
			return filepath.SkipDir
		}
		return disk.Sync(path)
	})
}

func initialCluster(members []Member) string {
	var all []string
	for _, m := range members {
		for _, u := range m.PeerURLs {
			all = append(all, m.Name+"="+u)
		}
	}
	return strings.Join(all, ",")
}
