package datadir

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"go.etcd.io/etcd/server/v3/etcdserver/api/snap"
	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

func (c *checker) check(full bool) (*Survey, error) {
	contents, err := c.look()
	if err != nil {
		return nil, err
	}
	if contents != Present {
		return nil, fmt.Errorf("%s: %w", c.paths.Data, ErrNoData)
	}
	names, err := names(c.paths.WALDir())
	if err != nil {
		return nil, err
	}
	segments := raftlog.Segments(c.paths.WALDir(), names)
	if len(segments) == 0 {
		return nil, &CorruptError{PartWAL, c.paths.WALDir(), "there is a member's data, but no WAL"}
	}

	path := c.paths.database()
	b, err := c.openDatabase(path)
	if err != nil {
		return nil, c.emptyDatabase(err)
	}
	if b == nil {
		return nil, &CorruptError{PartDatabase, path, "the file is missing, but there is a WAL"}
	}
	defer b.file.Close()
	db, log, err := c.readBoth(b, full, segments)
	if err != nil {
		return nil, err
	}
	s := &Survey{OneMetaPage: b.OneMeta}

	start := log.newest()
	if db.Before37() {
		if start, err = c.newestFile(log); err != nil {
			return nil, err
		}
	}
	if db.ConsistentIndex == 0 && start.index == 0 {
		// etcd creates such a database in place of a lost one. That database has no version, and the WAL of a restored cluster lacks the
		// restored keys.
		start = log.newest()
	}
	last, err := log.replay(start)
	if err != nil {
		return nil, err
	}
	if db.ConsistentIndex < start.index {
		if db, err = c.received(start.index, db.ConsistentIndex, full); err != nil {
			return nil, err
		}
		s.Received = true
	}
	if s.Unlogged, err = unlogged(log, db, last, names); err != nil {
		return nil, err
	}

	s.ClusterID, s.MemberID = etcd.ID(log.metadata.GetClusterID()), etcd.ID(log.metadata.GetNodeID())
	s.Term, s.LastIndex = last.term, last.index
	s.Commit = log.state.GetCommit()
	s.SnapshotIndex, s.TornTail, s.Terms = start.index, log.torn, log.committedTerms()
	s.V2Request = log.v2After(log.newest()) // etcd since 3.7 starts there
	s.V2Keys = log.v2KeysInSnapshot || log.v2Write > start.index
	if log.origin.index <= max(s.Commit, db.ConsistentIndex) {
		s.Origin = log.origin.sum
	}
	s.add(db)
	return s, nil
}

// readBoth reads the database and the WAL in parallel. An error in the database takes precedence.
func (c *checker) readBoth(b *boltFile, full bool, segments []raftlog.Segment) (db *backend.Facts, log *walScan, err error) {
	var scan errgroup.Group
	scan.Go(func() (err error) {
		log, err = c.scanWAL(c.paths.WALDir(), segments)
		return err
	})
	db, err = checkPages(b, full)
	err = cmp.Or(err, scan.Wait())
	return db, log, err
}

// emptyDatabase returns a clearer error if the database is an empty file.
func (c *checker) emptyDatabase(err error) error {
	if info, statErr := os.Stat(c.paths.database()); statErr == nil && info.Size() == 0 {
		return &CorruptError{PartDatabase, c.paths.database(), "the file is empty, but there is a WAL"}
	}
	return err
}

// checkPages checks every page, or only the first ones if nothing indicates an unclean exit.
func checkPages(b *boltFile, full bool) (*backend.Facts, error) {
	if full || b.OneMeta || b.Shorter() {
		return backend.Check(b.File)
	}
	return backend.Skim(b.File)
}

// received checks the database that the member has received from the leader. That database replaces the member's own at the next start,
// because the member's own database is older than the snapshot that etcd starts from.
func (c *checker) received(snapshot, applied uint64, full bool) (*backend.Facts, error) {
	path := c.paths.receivedDatabase(snapshot)
	b, err := c.openDatabase(path)
	if err != nil {
		return nil, err
	}
	if b == nil {
		return nil, &CorruptError{PartDatabase, c.paths.database(), fmt.Sprintf("the database has applied entry %d, the WAL starts after %d, and %s is "+
			"missing, which would replace the database",
			applied, snapshot, filepath.Base(path))}
	}
	defer b.file.Close()
	db, err := checkPages(b, full)
	if err == nil && db.ConsistentIndex < snapshot {
		err = &CorruptError{PartDatabase, path, fmt.Sprintf("the database has applied entry %d, expected %d", db.ConsistentIndex, snapshot)}
	}
	return db, err
}

// newestFile is the snapshot that etcd before 3.7 starts from: the newest valid one in the log that has a file.
func (c *checker) newestFile(log *walScan) (position, error) {
	all, err := names(c.paths.snap())
	if err != nil {
		return position{}, err
	}
	valid := log.valid()
	slices.Reverse(valid)
	var broken error
	for _, w := range valid {
		name := fmt.Sprintf("%016x-%016x.snap", w.term, w.index)
		if w.index == 0 || !slices.Contains(all, name) {
			continue
		}
		path := filepath.Join(c.paths.snap(), name)
		s, err := snap.Read(zap.NewNop(), path)
		if pathErr := (*os.PathError)(nil); errors.As(err, &pathErr) {
			return position{}, &ReadError{path, pathErr.Err}
		}
		if err == nil && s.GetMetadata().GetIndex() == w.index && s.GetMetadata().GetTerm() == w.term {
			log.v2KeysInSnapshot = hasV2Keys(s.GetData())
			return w.position, nil
		}
		if broken == nil {
			broken = &CorruptError{PartSnapshot, path, fmt.Sprintf("etcd can start neither from this snapshot nor from an older one: %v", err)}
		}
	}
	// Without a snapshot, etcd starts from the log's beginning, if that still exists.
	if _, err := log.replay(position{}); err != nil && broken != nil {
		return position{}, broken
	} else if err != nil && log.newest().index > 0 {
		return position{}, &CorruptError{PartSnapshot, c.paths.snap(), fmt.Sprintf("the WAL starts after %d, and the file of that snapshot is missing", log.newest().index)}
	}
	return position{}, nil
}

// unlogged counts the entries that the database has applied and that are missing from the WAL. It fails if there are more than a crash can
// explain.
func unlogged(log *walScan, db *backend.Facts, last position, names []string) (uint64, error) {
	if db.ConsistentIndex <= last.index {
		return 0, nil
	}
	n := db.ConsistentIndex - last.index
	voters := 0
	self := false
	for _, m := range db.Members {
		if !m.Learner {
			voters++
			self = self || uint64(m.ID) == log.metadata.GetNodeID()
		}
	}
	// The only voter is the leader, and a leader applies entries after its log has them, except the first one, which adds the member itself.
	alone := voters == 1 && self && (last.index > 0 || db.ConsistentIndex > 1)
	if alone || n > maxUnlogged || log.isShortened(names) {
		return 0, log.corrupt(log.dir, "the WAL ends with entry %d, but the database has applied %d, so the end of the WAL is lost", last.index, db.ConsistentIndex)
	}
	return n, nil
}
