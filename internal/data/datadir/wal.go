package datadir

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
)

// run is a sequence of entries in one segment with one term.
type run struct {
	segment        int
	from, to, term uint64
}

// position identifies an entry of the log.
type position struct{ index, term uint64 }

// walSnapshot is a record of a snapshot, from which the log can be read.
type walSnapshot struct {
	position
	segment int
}

// walScan has the facts from the log.
type walScan struct {
	dir      string
	segments []raftlog.Segment
	metadata *etcdserverpb.Metadata
	state    raftpb.HardState
	rawState []byte
	// snapshots in the order of the log.
	snapshots []walSnapshot
	// runs of entries in the order of the log.
	runs []run
	// v2 are the entries that etcd since 3.7 can't apply.
	v2 []uint64
	// v2Write is the last entry that writes a key of the v2 API. v2KeysInSnapshot is true if the snapshot that etcd starts from has such
	// keys.
	v2Write          uint64
	v2KeysInSnapshot bool
	origin           origin
	// torn says that the last record is incomplete.
	torn bool
	// lastSize is the size of the last segment's file. lastEnd is the offset in that file at which the WAL ends.
	lastSize, lastEnd int64
}

func (s *walScan) corrupt(path, format string, args ...any) error {
	return &CorruptError{PartWAL, path, fmt.Sprintf(format, args...)}
}

// scanWAL reads the whole log, as etcd does before it starts (wal.ValidSnapshotEntries).
func (c *checker) scanWAL(dir string, segments []raftlog.Segment) (*walScan, error) {
	s := &walScan{dir: dir, segments: segments}
	var raw []byte // metadata
	crc := uint32(0)
	for i, seg := range segments {
		if i > 0 && segments[i-1].Seq+1 != seg.Seq {
			return nil, s.corrupt(dir, "a segment is missing between %s and %s", filepath.Base(segments[i-1].Path), filepath.Base(seg.Path))
		}
		var err error
		if crc, err = c.scanSegment(s, i, crc, &raw); err != nil {
			return nil, err
		}
	}
	if s.metadata == nil {
		return nil, s.corrupt(dir, "the WAL has no record of its member")
	}
	if err := proto.Unmarshal(s.rawState, &s.state); err != nil {
		return nil, s.corrupt(dir, "the Raft state is unreadable: %v", err)
	}
	return s, nil
}

// scanSegment reads one file of the WAL. It continues the rolling checksum of the earlier files, and returns the new checksum.
func (c *checker) scanSegment(s *walScan, i int, crc uint32, metadata *[]byte) (uint32, error) {
	path, last := s.segments[i].Path, i == len(s.segments)-1
	f, err := c.open(path)
	if err != nil {
		return 0, &ReadError{path, err}
	}
	defer f.Close()
	if err := c.lock(path, func() error { return raftlog.Locked(f.Fd()) }); err != nil {
		return 0, err
	}
	info, err := f.Stat()
	if err != nil {
		return 0, &ReadError{path, err}
	}
	reader := &contextReader{ctx: c.ctx, file: f, info: info}
	decoder := wal.NewDecoder(reader)
	decoder.UpdateCRC(crc)
	var rec walpb.Record
	for err = decoder.Decode(&rec); err == nil; err = decoder.Decode(&rec) {
		if rec.GetType() == wal.CrcType {
			// A checksum of 0 means that nothing was read before, because older segments have been removed.
			if have := decoder.LastCRC(); have != 0 && rec.Validate(have) != nil {
				return 0, s.corrupt(path, "the segment's checksum does not continue the checksum of the previous segment")
			}
			decoder.UpdateCRC(rec.GetCrc())
			continue
		}
		if err := s.record(i, &rec, metadata); err != nil {
			return 0, s.corrupt(path, "at byte %d: %v", decoder.LastOffset(), err)
		}
	}
	switch {
	case c.ctx.Err() != nil:
		return 0, fmt.Errorf("reading %s: %w", path, c.ctx.Err())
	case reader.err != nil:
		return 0, &ReadError{path, reader.err}
	case errors.Is(err, io.EOF):
	case errors.Is(err, io.ErrUnexpectedEOF) && last:
		s.torn = true
	default:
		return 0, s.corrupt(path, "after byte %d: %v", decoder.LastOffset(), err)
	}
	if last {
		s.lastSize, s.lastEnd = info.Size(), decoder.LastOffset()
		lost, err := hasLostRecords(c.ctx, f, decoder.LastOffset(), s.lastSize)
		switch {
		case c.ctx.Err() != nil:
			return 0, fmt.Errorf("reading %s: %w", path, c.ctx.Err())
		case err != nil:
			return 0, &ReadError{path, err}
		case lost:
			return 0, s.corrupt(path, "after byte %d records are missing, but later ones exist", decoder.LastOffset())
		}
	}
	return decoder.LastCRC(), nil
}

// record reads a record of segment i.
func (s *walScan) record(i int, rec *walpb.Record, metadata *[]byte) error {
	switch rec.GetType() {
	case wal.MetadataType:
		if *metadata != nil && !bytes.Equal(*metadata, rec.GetData()) {
			return errors.New("the record belongs to another member than the records before")
		}
		*metadata = bytes.Clone(rec.GetData())
		s.metadata = &etcdserverpb.Metadata{}
		return proto.Unmarshal(rec.GetData(), s.metadata)
	case wal.StateType:
		s.rawState = rec.GetData() // Only the last state counts.
	case wal.SnapshotType:
		var snapshot walpb.Snapshot
		if err := proto.Unmarshal(rec.GetData(), &snapshot); err != nil {
			return err
		}
		s.snapshots = append(s.snapshots, walSnapshot{position{snapshot.GetIndex(), snapshot.GetTerm()}, i})
	case wal.EntryType:
		var e raftpb.Entry
		if err := proto.Unmarshal(rec.GetData(), &e); err != nil {
			return err
		}
		s.noteV2(&e)
		s.origin.note(&e)
		if n := len(s.runs); n > 0 {
			if r := &s.runs[n-1]; r.segment == i && r.term == e.GetTerm() && r.to+1 == e.GetIndex() {
				r.to++
				return nil
			}
		}
		s.runs = append(s.runs, run{i, e.GetIndex(), e.GetIndex(), e.GetTerm()})
	default:
		return fmt.Errorf("unknown record type %d", rec.GetType())
	}
	return nil
}

// valid has the snapshots up to the last committed entry. Newer ones were not completed.
func (s *walScan) valid() []walSnapshot {
	return slices.DeleteFunc(slices.Clone(s.snapshots), func(w walSnapshot) bool { return w.index > s.state.GetCommit() })
}

// newest returns the last valid snapshot, from which etcd 3.7 and later starts. The zero value means that etcd starts from the beginning of
// the WAL.
func (s *walScan) newest() position {
	if valid := s.valid(); len(valid) > 0 {
		return valid[len(valid)-1].position
	}
	return position{}
}

// replay checks the log from a snapshot on, as etcd reads it (wal.ReadAll), and returns the last entry.
func (s *walScan) replay(from position) (position, error) {
	first := -1
	for i, seg := range s.segments {
		if seg.Index <= from.index {
			first = i
		}
	}
	if first < 0 {
		return position{}, s.corrupt(s.dir, "the oldest segment starts with entry %d, but etcd must read the WAL from %d on", s.segments[0].Index, from.index+1)
	}
	for _, w := range s.snapshots {
		if w.segment >= first && w.index == from.index && w.term != from.term {
			return position{}, s.corrupt(s.dir, "the WAL has snapshots at entry %d with terms %d and %d", from.index, from.term, w.term)
		}
	}
	last := from
	for _, r := range s.runs {
		switch {
		case r.segment < first || r.to <= from.index:
		// Uncommitted entries may be replaced by others.
		case max(r.from, from.index+1) > last.index+1:
			return position{}, s.corrupt(s.segments[r.segment].Path, "entry %d follows %d", r.from, last.index)
		default:
			last = position{r.to, r.term}
		}
	}
	if commit := s.state.GetCommit(); commit > last.index {
		return position{}, s.corrupt(s.dir, "the WAL ends with entry %d, but entry %d is committed, so the end of the WAL is lost", last.index, commit)
	}
	return last, nil
}

// isShortened says that the end of the log was removed.
func (s *walScan) isShortened(names []string) bool {
	return s.segments[len(s.segments)-1].Shortened(s.lastSize, s.lastEnd, names)
}

// maxUnlogged is the number of entries that a crash can leave applied but not logged. etcd applies committed entries while writing them to
// the WAL. A batch has at most 1 MiB (raft.Config.MaxCommittedSizePerReady), or is one larger entry. The size of the missing entries is
// unknown, so the smallest size is assumed. The term, index, type, and a request with its ID take more than 16 bytes. The agent has a
// tighter limit, which is its last published index.
const maxUnlogged = 1<<20/16 + 1

// hasLostRecords says whether synced records are missing at the offset where the log seems to end. A crash may leave parts of the last batch, which was
// not synced. etcd itself would treat the offset as the log's end, and overwrite what follows.
func hasLostRecords(ctx context.Context, f file, offset, size int64) (bool, error) {
	const block = 1 << 20
	buf := make([]byte, block)
	for ; offset < size; offset += block {
		if err := ctx.Err(); err != nil {
			return false, err
		}
		n, err := f.ReadAt(buf[:min(block, size-offset)], offset)
		if err != nil && !errors.Is(err, io.EOF) {
			return false, err
		}
		if !isZero(buf[:n]) {
			rest := make([]byte, size-offset)
			if n, err = f.ReadAt(rest, offset); err != nil && !errors.Is(err, io.EOF) {
				return false, err
			}
			return raftlog.HasSyncedRecords(ctx, rest[:n])
		}
	}
	return false, nil
}
