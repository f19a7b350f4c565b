package raftlog

import (
	"cmp"
	"context"
	"fmt"
	"hash/crc32"
	"os"
	"slices"

	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// Log is the readable part of a member's WAL. The contents of the entries stay on the disk.
type Log struct {
	// Files lists the segments. It is empty if there is no WAL.
	Files []Segment
	// ClusterID and MemberID are 0 if no record of them is left.
	ClusterID, MemberID uint64
	// Commit is the highest index that the WAL records as committed. The entry itself may be lost.
	Commit uint64
	// Damage lists the places where records are unreadable. A last record that a crash has torn does not count, because that record was
	// never acknowledged.
	Damage []string
	// EndLost says that entries may have followed the last one.
	EndLost bool
	// Torn says that parts of one more write follow the last record. etcd discards them.
	Torn bool
	// DiskFull is true if etcd stopped because there was no free space for the next segment.
	DiskFull bool

	entries []entry // Sorted by index. There may be gaps.
	// snapshots maps the index of each snapshot that etcd has recorded to its term.
	snapshots map[uint64]uint64
}

// entry is the position of a Raft entry in the files. The field before is the checksum of all preceding records.
type entry struct {
	index, term  uint64
	file, offset int
	size         int
	before       uint32
}

// Run is a sequence of entries without a gap.
type Run struct {
	First uint64 `json:"first"`
	Last  uint64 `json:"last"`
}

// Runs returns all entries, grouped into runs.
func (l *Log) Runs() []Run {
	var runs []Run
	for _, e := range l.entries {
		if n := len(runs); n > 0 && runs[n-1].Last+1 == e.index {
			runs[n-1].Last++
		} else {
			runs = append(runs, Run{e.index, e.index})
		}
	}
	return runs
}

// Around returns the run that contains an index or begins directly after the index. If there is no such run, the result is the empty run
// from index+1 to index.
func (l *Log) Around(index uint64) Run {
	for _, r := range l.Runs() {
		if r.First <= index+1 && index <= r.Last {
			return r
		}
	}
	return Run{index + 1, index}
}

// Last returns the index of the last readable entry, or 0 if there is none.
func (l *Log) Last() uint64 {
	if len(l.entries) == 0 {
		return 0
	}
	return l.entries[len(l.entries)-1].index
}

// Term returns the term of an entry, or 0 if the term is unknown.
func (l *Log) Term(index uint64) uint64 {
	if i, found := l.find(index); found {
		return l.entries[i].term
	}
	return l.snapshots[index]
}

// TermBegin returns the index of the first readable entry that has the same term as an entry.
func (l *Log) TermBegin(index uint64) uint64 {
	i, found := l.find(index)
	if !found {
		return index
	}
	for i > 0 && l.entries[i-1].term == l.entries[i].term {
		i--
	}
	return l.entries[i].index
}

// Restored reports whether 'etcdutl snapshot restore' created the WAL, so that the first entry follows a database that already has keys. A
// restore records a snapshot in term 1, in which no cluster has a leader.
func (l *Log) Restored() bool {
	for index, term := range l.snapshots {
		if index > 0 && term == 1 {
			return true
		}
	}
	return false
}

// find returns the position of an entry, or of the next one.
func (l *Log) find(index uint64) (int, bool) {
	return slices.BinarySearchFunc(l.entries, index, func(e entry, index uint64) int { return cmp.Compare(e.index, index) })
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func hasValidChecksum(crc uint32, rec *walpb.Record) bool {
	return crc32.Update(crc, castagnoli, rec.GetData()) == rec.GetCrc()
}

// Each reads the entries from first to last again, in order.
func (l *Log) Each(ctx context.Context, first, last uint64, visit func(*raftpb.Entry) error) error {
	return l.each(ctx, l.between(first, last), visit)
}

// Backward is Each from last to first.
func (l *Log) Backward(ctx context.Context, first, last uint64, visit func(*raftpb.Entry) error) error {
	entries := slices.Clone(l.between(first, last))
	slices.Reverse(entries)
	return l.each(ctx, entries, visit)
}

func (l *Log) between(first, last uint64) []entry {
	from, _ := l.find(first)
	to, _ := l.find(min(last, l.Last()) + 1)
	return l.entries[from:max(from, to)]
}

func (l *Log) each(ctx context.Context, rest []entry, visit func(*raftpb.Entry) error) error {
	for len(rest) > 0 {
		n := 1
		for n < len(rest) && rest[n].file == rest[0].file {
			n++
		}
		if err := eachIn(ctx, l.Files[rest[0].file].Path, rest[:n], visit); err != nil {
			return err
		}
		rest = rest[n:]
	}
	return nil
}

func eachIn(ctx context.Context, path string, entries []entry, visit func(*raftpb.Entry) error) error {
	f, err := os.Open(path)
	if err != nil {
		return fmt.Errorf("reading the WAL: %w", err)
	}
	defer f.Close()
	var frame []byte
	for _, at := range entries {
		if err := ctx.Err(); err != nil {
			return err
		}
		frame = slices.Grow(frame[:0], at.size)[:at.size]
		if _, err := f.ReadAt(frame, int64(at.offset)); err != nil {
			return fmt.Errorf("reading entry %d in %s: %w", at.index, path, err)
		}
		var rec walpb.Record
		var e raftpb.Entry
		if ParseFrame(frame, &rec) == 0 || !hasValidChecksum(at.before, &rec) || proto.Unmarshal(rec.GetData(), &e) != nil {
			return fmt.Errorf("entry %d in %s has changed while it was read. Stop etcd, or copy the directory to a healthy disk", at.index, path)
		}
		if err := visit(&e); err != nil {
			return err
		}
	}
	return nil
}
