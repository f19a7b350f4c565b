package rebuild

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/rescue"
)

// Source names a stopped member's data, and the program that applies its WAL.
type Source struct {
	datadir.Paths
	// Etcd is the etcd program of the member's own minor version.
	Etcd string
	// Work is a directory for a copy of the data. Existing contents are deleted.
	Work string
	// Draft is an earlier copy of the database on the volume of Work. It may be empty, or name a file that does not exist.
	Draft string
}

// Replay builds a database in the work directory from intact data. The database has every write in the WAL, including writes that the
// member does not know to be committed. These are needed because a write is acknowledged as soon as a quorum has logged it, and each member
// learns of the commit only later.
func Replay(ctx context.Context, s Source) (Database, error) {
	found, err := datadir.Sanity(ctx, s.Paths)
	if err != nil {
		return Database{}, fmt.Errorf("reading the data to restore: %w", err)
	}
	if err := errors.Join(os.RemoveAll(s.Work), os.MkdirAll(s.Work, 0o700)); err != nil {
		return Database{}, fmt.Errorf("emptying the directory for the copy: %w", err)
	}
	r := &rescue.Replay{Database: databaseIn(s.Data), After: found.ConsistentIndex, Etcd: s.Etcd, Work: s.Work, Draft: s.Draft}
	if found.Received {
		r.Database = filepath.Join(filepath.Dir(r.Database), fmt.Sprintf("%016x.snap.db", found.SnapshotIndex))
	}
	// The database of a member that was removed has all entries up to the removal.
	if found.LastIndex > r.After && !slices.Contains(found.Removed, found.MemberID) {
		if r.Log, err = raftlog.ReadChecked(ctx, s.WALDir()); err != nil {
			return Database{}, err
		}
		if r.Last = r.Log.Around(r.After).Last; r.Last < found.LastIndex {
			return Database{}, fmt.Errorf("the WAL in %s ends with entry %d, and can be applied only up to %d", s.WALDir(), found.LastIndex, r.Last)
		}
	}
	file, err := r.Run(ctx)
	return Database{File: file, Of: found.MemberID}, err
}
