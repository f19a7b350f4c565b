package raftlog

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// ErrLocked says that etcd writes to the log.
var ErrLocked = errors.New("a running etcd has locked the file")

const (
	// sector is the smallest unit that a disk writes at once.
	sector = 512
	// maxDamageReports is the maximum number of damaged places that are listed.
	maxDamageReports = 5
)

// reader has the state between two records.
type reader struct {
	Log
	names []string
	// crc is the rolling checksum, which goes on from file to file.
	crc uint32
	// hole is true if records were lost since the last entry.
	hole bool
	// final is the last entry that is known to be committed with the content that was read. A lost record may have replaced later entries.
	final uint64
	data  []byte
	// checked is true if etcd's own reader has accepted the WAL.
	checked bool
	// ignoresLock is true if a running etcd may be appending to the WAL.
	ignoresLock bool
}

// Read reads the WAL in a directory. Neither damage nor a missing directory causes an error.
func Read(ctx context.Context, dir string) (*Log, error) { return new(reader).read(ctx, dir) }

// ReadChecked reads a WAL that etcd can start with. Like etcd, ReadChecked stops after the last complete record.
func ReadChecked(ctx context.Context, dir string) (*Log, error) {
	return (&reader{checked: true}).read(ctx, dir)
}

// Peek is ReadChecked for the WAL of a running etcd.
func Peek(ctx context.Context, dir string) (*Log, error) {
	return (&reader{checked: true, ignoresLock: true}).read(ctx, dir)
}

func (r *reader) read(ctx context.Context, dir string) (*Log, error) {
	files, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("reading the WAL: %w", err)
	}
	r.snapshots = map[uint64]uint64{}
	for _, f := range files {
		r.names = append(r.names, f.Name())
	}
	r.Files = Segments(dir, r.names)
	for i, s := range r.Files {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if err := r.load(s.Path); err != nil {
			return nil, fmt.Errorf("reading the WAL's file %s: %w", s.Path, err)
		}
		if i > 0 && r.Files[i-1].Seq+1 != s.Seq {
			r.damage("a file is missing before %s", filepath.Base(s.Path))
		}
		r.segment(ctx, i)
	}
	if r.EndLost = r.hole || len(r.Files) == 0; r.EndLost {
		r.dropFrom(r.final + 1)
	}
	return new(r.Log), ctx.Err()
}

func (r *reader) load(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	if !r.ignoresLock && errors.Is(Locked(f.Fd()), syscall.EWOULDBLOCK) {
		return ErrLocked
	}
	info, err := f.Stat()
	if err != nil {
		return err
	}
	if int64(cap(r.data)) < info.Size() {
		r.data = make([]byte, info.Size()+info.Size()/16) // segments differ a little in size
	}
	r.data = r.data[:info.Size()]
	_, err = io.ReadFull(f, r.data)
	return err
}

func (r *reader) damage(format string, args ...any) {
	// Do not report damage that only results from the preceding damage.
	if !r.hole && len(r.Damage) < maxDamageReports {
		r.Damage = append(r.Damage, fmt.Sprintf(format, args...))
	}
	r.hole = true
}

// segment reads the loaded file.
func (r *reader) segment(ctx context.Context, file int) {
	name, last := filepath.Base(r.Files[file].Path), file == len(r.Files)-1
	used := len(r.data)
	for zeros := make([]byte, sector); used >= sector && bytes.Equal(r.data[used-sector:used], zeros); {
		used -= sector
	}
	used = len(bytes.TrimRight(r.data[:used], "\x00"))
	at := 0
	for at < used {
		size := r.record(file, at)
		if size > 0 {
			at += size
			continue
		}
		if r.checked {
			break
		}
		if last && !r.hole && r.isUnwritten(at) {
			if synced, _ := HasSyncedRecords(ctx, r.data[at:min(len(r.data), used+sector)]); !synced && !r.hasLaterBatch(at, used) {
				r.Torn = true
				break
			}
		}
		r.damage("%s is damaged at byte %d", name, at)
		at = r.resume(at, used)
	}
	switch {
	case r.checked:
	case at == 0:
		r.damage("%s has no records", name)
	case last && r.Files[file].Shortened(int64(len(r.data)), int64(at), r.names):
		r.damage("the end of the WAL is cut off after byte %d of %s", at, name)
	case last:
		r.DiskFull = int64(at) >= wal.SegmentSizeBytes
	}
}

// isUnwritten reports whether etcd treats an offset as the end of the WAL. That is the case if the record there has no length, or has a
// sector of only zeros.
func (r *reader) isUnwritten(at int) bool {
	zero := func(from, to int) bool { return len(bytes.TrimLeft(r.data[from:min(to, len(r.data))], "\x00")) == 0 }
	_, size := frameLength(r.data[at:])
	if size == 0 || size > uint64(len(r.data)-at) {
		return zero(at, at+FrameSize)
	}
	for from, end := at+FrameSize, at+int(size); from < end; from = (from/sector + 1) * sector {
		if zero(from, min(end, (from/sector+1)*sector)) {
			return true
		}
	}
	return false
}

// hasLaterBatch reports whether a state and an entry follow an offset, and that entry is later than the expected next entry. If so, the
// expected entry was in a batch that etcd had synced.
func (r *reader) hasLaterBatch(from, used int) bool {
	next := r.Last() + 1
	for index := range r.snapshots {
		next = max(next, index+1)
	}
	var state, rec walpb.Record
	var e raftpb.Entry
	for at := from; at < used; at += FrameSize {
		size := ParseFrame(r.data[at:], &state)
		chained := size > 0 && state.GetType() == wal.StateType && ParseFrame(r.data[at+size:], &rec) > 0 && hasValidChecksum(state.GetCrc(), &rec)
		if chained && rec.GetType() == wal.EntryType && proto.Unmarshal(rec.GetData(), &e) == nil && e.GetIndex() > next {
			return true
		}
	}
	return false
}

// resume finds the next record that can be trusted. Each checksum continues the previous record's checksum. So two consecutive records are
// needed, and the first of them is lost.
func (r *reader) resume(from, used int) int {
	var first, second walpb.Record
	for at := from; at < used; at += FrameSize {
		size := ParseFrame(r.data[at:], &first)
		if size > 0 && ParseFrame(r.data[at+size:], &second) > 0 && len(second.GetData()) > 0 && hasValidChecksum(first.GetCrc(), &second) {
			r.crc = first.GetCrc()
			return at + size
		}
	}
	return used
}

// record reads the record at an offset. It returns the record's size, or 0 if the record is damaged.
func (r *reader) record(file, at int) int {
	var rec walpb.Record
	size := ParseFrame(r.data[at:], &rec)
	if size > 0 && at == 0 && rec.GetType() == wal.CrcType {
		if file > 0 && rec.GetCrc() != r.crc {
			r.damage("%s does not continue the previous file", filepath.Base(r.Files[file].Path))
		}
		r.crc = rec.GetCrc()
		return size
	}
	if size == 0 || !hasValidChecksum(r.crc, &rec) || !r.applyRecord(&rec, entry{file: file, offset: at, size: size, before: r.crc}) {
		return 0
	}
	r.crc = rec.GetCrc()
	return size
}

// applyRecord applies a record to the reader's state. It returns false if etcd cannot have written the record at this position.
func (r *reader) applyRecord(rec *walpb.Record, place entry) bool {
	switch rec.GetType() {
	case wal.MetadataType:
		var m etcdserverpb.Metadata
		if proto.Unmarshal(rec.GetData(), &m) != nil {
			return false
		}
		if r.MemberID != 0 && (m.GetNodeID() != r.MemberID || m.GetClusterID() != r.ClusterID) {
			r.entries, r.final, r.Commit = nil, 0, 0 // The earlier files belong to another member.
			clear(r.snapshots)
		}
		r.ClusterID, r.MemberID = m.GetClusterID(), m.GetNodeID()
		return true
	case wal.StateType:
		var s raftpb.HardState
		if proto.Unmarshal(rec.GetData(), &s) != nil {
			return false
		}
		r.Commit = max(r.Commit, s.GetCommit())
		if !r.hole && s.GetCommit() <= r.Last() {
			r.final = max(r.final, s.GetCommit())
		}
		return true
	case wal.SnapshotType:
		var s walpb.Snapshot
		if proto.Unmarshal(rec.GetData(), &s) != nil {
			return false
		}
		if i, found := r.find(s.GetIndex()); found && r.entries[i].term != s.GetTerm() {
			r.dropFrom(r.final + 1) // the leader's snapshot replaces what this member had
		}
		r.snapshots[s.GetIndex()] = s.GetTerm()
		return true
	case wal.EntryType:
		var e raftpb.Entry
		if proto.Unmarshal(rec.GetData(), &e) != nil || e.GetIndex() <= r.final {
			return false
		}
		place.index, place.term = e.GetIndex(), e.GetTerm()
		r.add(place)
		return true
	}
	return false
}

// add appends an entry, which replaces all entries with the same or a higher index.
func (r *reader) add(e entry) {
	r.dropFrom(e.index)
	// After a hole, only an equal term proves that the earlier entries were not replaced, because they then come from the same leader.
	if (r.hole || r.Last()+1 != e.index) && r.Term(r.Last()) != e.term {
		r.dropFrom(r.final + 1)
	}
	r.entries, r.hole = append(r.entries, e), false
}

func (r *reader) dropFrom(index uint64) {
	if index <= r.Last() {
		i, _ := r.find(index)
		r.entries = r.entries[:i]
	}
}
