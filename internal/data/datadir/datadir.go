package datadir

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/keyhash"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// Paths has the directories of a member's data.
type Paths struct {
	// Data is etcd's --data-dir.
	Data string
	// WAL is etcd's --wal-dir. An empty value means member/wal in Data.
	WAL string
}

func (p Paths) member() string   { return filepath.Join(p.Data, "member") }
func (p Paths) snap() string     { return filepath.Join(p.member(), "snap") }
func (p Paths) database() string { return filepath.Join(p.snap(), "db") }

// WALDir is the directory of the log: WAL, or else the default one below Data.
func (p Paths) WALDir() string {
	return cmp.Or(p.WAL, filepath.Join(p.member(), "wal"))
}

// receivedDatabase returns where etcd stores a received database until that file replaces the member's own database.
func (p Paths) receivedDatabase(index uint64) string {
	return filepath.Join(p.snap(), fmt.Sprintf("%016x.snap.db", index))
}

// Survey has the facts about a member that valid data contains.
type Survey struct {
	// ClusterID and MemberID identify the member that the log belongs to.
	ClusterID, MemberID etcd.ID
	// Term and LastIndex identify the WAL's last entry. The member with the higher term, or with the same term and the higher index, has
	// the newer WAL.
	Term, LastIndex uint64
	// Commit is the last entry that the log records as committed. Later ones may be committed, too.
	Commit uint64
	// SnapshotIndex is the newest snapshot of the log, 0 if there is none.
	SnapshotIndex uint64
	// ConsistentIndex and ConsistentTerm identify the last entry that the database has applied. They are 0 if there is none.
	ConsistentIndex, ConsistentTerm uint64
	// Unlogged counts the entries that the database has applied and that are missing from the WAL. In etcd 3.6 and later, a follower that
	// is killed can leave such entries. The member has not acknowledged them, and receives them again.
	Unlogged uint64
	// V2Request is the last WAL entry with a v2 API request that the next start reads, or 0 if there is none. etcd up to 3.5 writes such
	// entries. etcd 3.7 and later panics on them, unless 3.6 has written a snapshot after them.
	V2Request uint64
	// V2Keys says that keys were written with the v2 API. They are in the log and its snapshots, not in the database. Some may have been deleted since.
	V2Keys bool
	// Origin is a checksum of the WAL's first request, whose ID contains a time. Origin distinguishes clusters that were bootstrapped with
	// the same flags, and therefore have the same IDs. Origin is 0 if the WAL does not begin with entry 1, or has no committed request.
	Origin uint64
	// Terms lists the terms of the committed entries in the WAL, oldest first.
	Terms []Term
	// Alarms lists the alarms of all members, as stored in the database.
	Alarms []etcd.Alarm
	// Auth is a checksum of the users, the roles and the switch for authentication, which change without a revision.
	Auth string
	// Revision is the current revision of the key space.
	Revision int64
	// CompactRevision is the revision at which the key space is compacted, or will be compacted directly after the next start. It is -1 if
	// there was no compaction.
	CompactRevision int64
	// DBSize is the database size in bytes that etcd reports, which can differ from the file's size.
	DBSize int64
	// DBSizeInUse is the size without free pages, in bytes. It is 0 unless every page was checked, as Full does.
	DBSizeInUse int64
	// Members and Removed are the membership that is stored in the database, ordered by ID.
	Members []etcd.Member
	Removed []etcd.ID
	// TornTail says that the log's last record is torn, as after a crash. etcd repairs that.
	TornTail bool
	// OneMetaPage says that one of the database's two meta pages is invalid, as after a power failure. etcd uses the other one.
	OneMetaPage bool
	// Received is true if a database from the leader will replace the current one. The other fields then describe the received database.
	Received bool
}

// add sets the facts of the database.
func (s *Survey) add(d *backend.Facts) {
	s.ConsistentIndex, s.ConsistentTerm = d.ConsistentIndex, d.ConsistentTerm
	s.Revision, s.CompactRevision = d.Revision, d.CompactRevision
	s.DBSize, s.DBSizeInUse = d.DBSize, d.DBSizeInUse
	s.Members, s.Removed, s.Alarms, s.Auth = d.Members, d.Removed, d.Alarms, d.Auth()
}

// Sanity checks the data after a clean exit. The check covers the whole WAL, the first pages of the database, and whether both match. If
// the database shows signs of an unclean exit, the whole database is checked, as in Full.
//
// The duration normally depends on the size of the WAL, and not on the database. etcd keeps five segments of 64 MB, and reads them all at
// startup. The errors are ErrNoData, ErrLocked, *CorruptError, *ReadError, and the context's error.
func Sanity(ctx context.Context, p Paths) (*Survey, error) {
	return (&checker{ctx: ctx, open: openFile, paths: p}).check(false)
}

// Full is like Sanity, but also checks every page of the database and every revision of every key. The errors are the same as for Sanity.
func Full(ctx context.Context, p Paths) (*Survey, error) {
	return (&checker{ctx: ctx, open: openFile, paths: p}).check(true)
}

// Peek is like Full, for data that a running etcd has locked. Peek is meant for an etcd without quorum, which applies nothing and may not
// respond to clients. An error proves nothing, because the data may have changed during the read.
func Peek(ctx context.Context, p Paths) (*Survey, error) {
	return (&checker{ctx: ctx, open: openFile, paths: p, unlocked: true}).check(true)
}

// Glance is like Peek, but checks only what Sanity checks. It reads few pages, and so does not compete with an etcd that serves.
func Glance(ctx context.Context, p Paths) (*Survey, error) {
	return (&checker{ctx: ctx, open: openFile, paths: p, unlocked: true}).check(false)
}

// CheckFile checks every page of a database file and every revision of its keys, without changing the file. The file may be a snapshot,
// whose checksum proves only that the file equals what the member read from its disk. The fields that describe the WAL are zero. The errors
// are the same as for Full.
func CheckFile(ctx context.Context, path string) (*Survey, error) {
	b, err := (&checker{ctx: ctx, open: openFile}).openDatabase(path)
	if err != nil {
		return nil, err
	}
	if b == nil {
		return nil, fmt.Errorf("%s: %w", path, ErrNoData)
	}
	defer b.file.Close()
	db, err := backend.Check(b.File)
	if err != nil {
		return nil, err
	}
	s := &Survey{OneMetaPage: b.OneMeta}
	s.add(db)
	return s, nil
}

// Hash returns what HashKV would return on a running member with this database. The hash covers all revisions up to the given revision, and
// revision 0 means the newest. The compact revision is -1 if the database was never compacted. Hash reads member/snap/db, even if a
// received database will replace that file or the WAL has further entries.
//
// The hashes of two members are comparable if their revisions and their compact revisions are equal. The exception is a running member that
// has compacted at exactly that revision since starting. Such a member returns the hash from that compaction.
//
// Hash returns the same errors as Full, and also keyhash.ErrCompacted and keyhash.ErrFutureRevision.
func Hash(ctx context.Context, p Paths, revision int64) (hash uint32, compactRevision, hashRevision int64, err error) {
	c := &checker{ctx: ctx, open: openFile, paths: p}
	b, err := c.openDatabase(p.database())
	if err != nil {
		return 0, 0, 0, err
	}
	if b == nil {
		return 0, 0, 0, fmt.Errorf("%s: %w", p.Data, ErrNoData)
	}
	defer b.file.Close()
	result, err := keyhash.OfFile(b.File, revision)
	return result.Hash, result.CompactRevision, result.Revision, err
}

// checker checks one data directory once.
type checker struct {
	ctx   context.Context
	open  opener
	paths Paths
	// unlocked is true if files are read even though etcd has locked them.
	unlocked bool
}

// openDatabase opens and locks a database. It returns nil if there is none.
func (c *checker) openDatabase(path string) (*boltFile, error) {
	f, err := c.openIfExists(path)
	if f == nil || err != nil {
		return nil, err
	}
	if err := c.lockDatabase(f, path); err != nil {
		_ = f.Close()
		return nil, err
	}
	b, err := openBolt(c.ctx, f, path)
	if err != nil {
		_ = f.Close()
		return nil, err
	}
	return b, nil
}
