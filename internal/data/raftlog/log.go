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

// Log is what can be read of a member's log. The entries' contents stay on the disk.
type Log struct {
	// Files are the segments. None: there is no log.
	Files []Segment
	// ClusterID and MemberID are 0 if no record of them is left.
	ClusterID, MemberID uint64
	// Commit is the highest entry that the log records as committed. It can be one that is lost.
	Commit uint64
	// Damage says where records can't be read. A last record that a crash has torn is no damage: it was never acknowledged.
	Damage []string
	// EndLost says that entries may have followed the last one.
	EndLost bool
	// Torn says that parts of one more write follow the last record. etcd discards them.
	Torn bool
	// DiskFull says that etcd has stopped because there was no room for the next file.
	DiskFull bool

	entries []entry // by rising index, with gaps
	// snapshots has the terms of the entries at which etcd has recorded one.
	snapshots map[uint64]uint64
}

// entry is where one is stored. before is the checksum of all records before it.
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

// Runs are all entries.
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

// Around returns the run that has an entry, or begins directly after it. Without one it is empty: First is after the entry, and Last is the entry.
func (l *Log) Around(index uint64) Run {
	for _, r := range l.Runs() {
		if r.First <= index+1 && index <= r.Last {
			return r
		}
	}
	return Run{index + 1, index}
}

// Last is the last entry that can be read. 0: none.
func (l *Log) Last() uint64 {
	if len(l.entries) == 0 {
		return 0
	}
	return l.entries[len(l.entries)-1].index
}

// Term is that of an entry. 0: unknown.
func (l *Log) Term(index uint64) uint64 {
	if i, found := l.find(index); found {
		return l.entries[i].term
	}
	return l.snapshots[index]
}

// Restored says that 'etcdutl snapshot restore' has begun the log, so that its first entry follows a database with keys. That records a snapshot in
// term 1, in which no cluster has a leader.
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

func follows(crc uint32, rec *walpb.Record) bool {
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
		if ParseFrame(frame, &rec) == 0 || !follows(at.before, &rec) || proto.Unmarshal(rec.GetData(), &e) != nil {
			return fmt.Errorf("entry %d in %s has changed while it was read: stop etcd, or copy the directory to a sound disk", at.index, path)
		}
		if err := visit(&e); err != nil {
			return err
		}
	}
	return nil
}
