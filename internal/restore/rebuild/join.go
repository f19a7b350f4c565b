package rebuild

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"go.etcd.io/bbolt"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Locate finds the files of the only member on the volumes below a directory. No file is locked, so the member may be running or corrupt.
func Locate(root string) (model.DataLayout, error) {
	paths, err := Find(root)
	if err != nil {
		return model.DataLayout{}, err
	}
	if len(segments(paths)) == 0 {
		return model.DataLayout{}, fmt.Errorf("there is a data directory %s, but no WAL on these volumes", paths.Data)
	}
	info, err := os.Stat(paths.WALDir())
	if err != nil {
		return model.DataLayout{}, err
	}
	found := layoutOf(root, paths)
	l := model.DataLayout{Data: found.Data, WAL: found.WAL}
	l.IDFile, l.OtherFiles = findScriptFiles(root, paths)
	if owner, ok := info.Sys().(*syscall.Stat_t); ok {
		l.UID, l.GID = int(owner.Uid), int(owner.Gid)
	}
	return l, nil
}

// PrepareJoin writes a WAL without entries to the new volumes below a directory. The WAL contains only the IDs of a learner and its
// cluster. If a WAL exists, etcd ignores --initial-cluster and --initial-cluster-state. etcd then waits until the leader connects, learns
// the leader's address from that connection, and receives all data.
//
// PrepareJoin also writes an empty database. Init containers treat a missing database as lost data, and would add the member again under
// another ID.
//
// Without a member ID, PrepareJoin does the same work but leaves no file. The call can be repeated, also with another ID, until a member
// has started on the volumes.
func PrepareJoin(root string, job model.JoinJob) error {
	metadata, err := logMetadata(job)
	if err != nil {
		return err
	}
	paths, err := joinPaths(root, job.Layout)
	if err != nil {
		return err
	}
	if err := checkUnused(root, paths); err != nil {
		return err
	}
	// Start scripts treat the directory "member" as a sign that data exists, and etcd expects mode 0700.
	for _, dir := range []string{filepath.Dir(databaseIn(paths.Data)), paths.WALDir()} {
		if err := makeOwnDir(dir, job.Layout); err != nil {
			return fmt.Errorf("making a directory on the new volume: %w", err)
		}
	}
	if err := writeEmptyDatabase(databaseIn(paths.Data), job); err != nil {
		return fmt.Errorf("writing an empty database to %s: %w", paths.Data, err)
	}
	if err := writeLog(paths.WALDir(), metadata, job); err != nil {
		return fmt.Errorf("writing a WAL to %s: %w", paths.WALDir(), err)
	}
	if job.MemberID == "" {
		return nil
	}
	return writeIDFile(root, job.Layout, job.MemberID)
}

func logMetadata(job model.JoinJob) ([]byte, error) {
	cluster, err := etcd.ParseID(job.ClusterID)
	if err != nil {
		return nil, fmt.Errorf("the cluster's ID: %w", err)
	}
	member, err := etcd.ParseID(cmp.Or(job.MemberID, job.ClusterID)) // any ID will do for a test
	if err != nil {
		return nil, fmt.Errorf("the member's ID: %w", err)
	}
	return proto.Marshal(&pb.Metadata{NodeID: new(uint64(member)), ClusterID: new(uint64(cluster))})
}

// joinPaths returns the directories of a layout. Each directory must be on a volume. Otherwise the member would not see the directory, and
// would start empty.
func joinPaths(root string, l model.DataLayout) (datadir.Paths, error) {
	for _, dir := range []string{l.Data, cmp.Or(l.WAL, l.Data)} {
		if err := checkOnVolume(root, dir); err != nil {
			return datadir.Paths{}, err
		}
	}
	p := datadir.Paths{Data: filepath.Join(root, l.Data)}
	if l.WAL != "" {
		p.WAL = filepath.Join(root, l.WAL)
	}
	return p, nil
}

func checkOnVolume(root, dir string) error {
	volume, _, _ := strings.Cut(filepath.Clean(dir), "/")
	if _, err := os.Stat(filepath.Join(root, volume)); err != nil || !filepath.IsLocal(dir) || volume == "." {
		return fmt.Errorf("directory %q is on none of the volumes below %s", dir, root)
	}
	return nil
}

// checkUnused fails if a member has written to these directories. A volume that was provisioned by hand can have old data.
func checkUnused(root string, p datadir.Paths) error {
	used := fmt.Errorf("the new volumes already contain data of a member, in %s. Delete that data from the new volumes, or provide empty volumes", strings.TrimPrefix(p.Data, root+"/"))
	if _, err := os.Lstat(databaseIn(p.Data)); !errors.Is(err, fs.ErrNotExist) && !isEmptyDatabase(databaseIn(p.Data)) {
		return cmp.Or(err, used)
	}
	if len(segments(p)) == 0 {
		return nil
	}
	log, err := wal.OpenForRead(zap.NewNop(), p.WALDir(), &walpb.Snapshot{})
	if err != nil {
		return errors.Join(used, err)
	}
	defer log.Close()
	if _, state, entries, err := log.ReadAll(); err != nil || len(entries) > 0 || state.GetTerm() > 0 {
		return errors.Join(used, err)
	}
	return nil
}

// isEmptyDatabase reports whether a database has no bucket. etcd creates some as soon as it starts.
func isEmptyDatabase(file string) (empty bool) {
	err := backend.View(file, func(tx *bbolt.Tx) error {
		first, _ := tx.Cursor().First()
		empty = first == nil
		return nil
	})
	return err == nil && empty
}

// writeEmptyDatabase writes to a temporary name first, so that a retry does not mistake a partial file for data.
func writeEmptyDatabase(file string, job model.JoinJob) error {
	staged := file + ".tmp"
	if err := os.RemoveAll(staged); err != nil {
		return err
	}
	db, err := bbolt.Open(staged, 0o600, nil)
	if err == nil {
		err = errors.Join(db.Close(), chownToEtcd(staged, job.Layout))
	}
	if err == nil && job.MemberID != "" {
		err = os.Rename(staged, file)
	}
	return errors.Join(err, os.RemoveAll(staged), disk.Sync(filepath.Dir(file)))
}

// makeOwnDir makes a directory and its missing parents for etcd's user, so that they survive a power failure.
func makeOwnDir(dir string, l model.DataLayout) error {
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	parent := filepath.Dir(dir)
	if err := makeOwnDir(parent, l); err != nil {
		return err
	}
	if err := os.Mkdir(dir, 0o700); err != nil {
		return err
	}
	return errors.Join(chownToEtcd(dir, l), disk.Sync(dir), disk.Sync(parent))
}

// chownToEtcd makes etcd's user the owner of a file. Only root can do so. A process that is not root already runs as etcd's user.
func chownToEtcd(path string, l model.DataLayout) error {
	if os.Geteuid() != 0 {
		return nil
	}
	return os.Chown(path, l.UID, l.GID)
}

// writeLog creates the WAL in a subdirectory, and then moves its only file up. This is needed because wal.Create replaces the whole
// directory, which may be a mount point.
func writeLog(dir string, metadata []byte, job model.JoinJob) error {
	work := filepath.Join(dir, workDir)
	if err := os.RemoveAll(work); err != nil {
		return err
	}
	staged := filepath.Join(work, "wal")
	log, err := wal.Create(zap.NewNop(), staged, metadata)
	if err == nil {
		err = log.Close()
	}
	for _, file := range segments(datadir.Paths{WAL: staged}) {
		if err == nil {
			err = chownToEtcd(file, job.Layout)
		}
		if err == nil && job.MemberID != "" {
			err = os.Rename(file, filepath.Join(dir, filepath.Base(file)))
		}
	}
	return errors.Join(err, os.RemoveAll(work), disk.Sync(dir))
}
