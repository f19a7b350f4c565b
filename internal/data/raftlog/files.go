// Package raftlog reads etcd's write-ahead log, also where etcd's own reader gives up: it goes on after damage, and returns only entries whose
// checksums hold and that no later leader has replaced. It never changes the files.
package raftlog

import (
	"context"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"google.golang.org/protobuf/proto"
)

// Suffix is that of the log's files.
const Suffix = ".wal"

// Segment is a file of the log. Its name has a sequence number, and the index of its first entry.
type Segment struct {
	Path       string
	Seq, Index uint64
}

// Segments returns the log's files among the names in its directory, in order. etcd ignores other names, such as 0.tmp and 1.tmp, which it prepares
// for later, and *.wal.broken, which it leaves after a repair.
func Segments(dir string, names []string) []Segment {
	var all []Segment
	for _, name := range names {
		s := Segment{Path: filepath.Join(dir, name)}
		if _, err := fmt.Sscanf(name, "%016x-%016x"+Suffix, &s.Seq, &s.Index); err == nil && strings.HasSuffix(name, Suffix) {
			all = append(all, s)
		}
	}
	slices.SortFunc(all, func(a, b Segment) int { return strings.Compare(a.Path, b.Path) })
	return all
}

// Shortened says that the end of a log was removed, by its last segment's size and the offset where the records end in it. etcd creates each file with
// its full size, and truncates it only for a repair, which leaves a copy named *.broken. And when a segment is full, etcd creates the next one before
// it applies more entries.
func (s Segment) Shortened(size, end int64, names []string) bool {
	repaired := slices.Contains(names, filepath.Base(s.Path)+".broken")
	return (size < wal.SegmentSizeBytes && !repaired) || (end >= wal.SegmentSizeBytes && !s.noRoomForNext(names))
}

// noRoomForNext says that etcd could not allocate the file that it prepares as the next segment. It exits when it needs that.
func (s Segment) noRoomForNext(names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		info, err := os.Stat(filepath.Join(filepath.Dir(s.Path), name))
		return filepath.Ext(name) == ".tmp" && err == nil && info.Size() < wal.SegmentSizeBytes
	})
}

// FrameSize is the size of the length field before each record. Records start at multiples of it.
const FrameSize = 8

// frameLength returns the size of the record that a length field announces, and that of the field, the record and its padding. Zeros: it is none.
func frameLength(data []byte) (record, all uint64) {
	if len(data) < FrameSize {
		return 0, 0
	}
	length := binary.LittleEndian.Uint64(data)
	size := length &^ (0xff << 56)
	padding := (FrameSize - size%FrameSize) % FrameSize
	mark := uint64(0)
	if padding > 0 {
		mark = 0x80 | padding
	}
	if size == 0 || length>>56 != mark {
		return 0, 0
	}
	return size, FrameSize + size + padding
}

// ParseFrame reads a length field and its record, and returns the size of both; 0 if there is no record. It does not verify the checksum.
func ParseFrame(data []byte, rec *walpb.Record) int {
	size, all := frameLength(data)
	if size == 0 || all > uint64(len(data)) {
		return 0
	}
	if err := proto.Unmarshal(data[FrameSize:FrameSize+size], rec); err != nil || rec.GetType() < wal.MetadataType || rec.GetType() > wal.SnapshotType {
		return 0
	}
	return int(all)
}

// HasSyncedRecords searches a chain of records with an entry, a state and an entry. etcd syncs a batch of entries and a state before it
// writes another entry, so all that is before such a chain was on the disk.
func HasSyncedRecords(ctx context.Context, data []byte) (bool, error) {
	var rec walpb.Record
	for start := 0; start < len(data); start += FrameSize {
		if start%(1<<20) == 0 && ctx.Err() != nil {
			return false, ctx.Err()
		}
		// The first record's checksum can't be verified, but it verifies the records that follow.
		size := ParseFrame(data[start:], &rec)
		if size == 0 {
			continue
		}
		wanted := []int64{wal.EntryType, wal.StateType, wal.EntryType}
		crc, next, proven := rec.GetCrc(), start+size, false
		for ; ; next += size {
			if size = ParseFrame(data[next:], &rec); size == 0 || rec.GetType() == wal.CrcType {
				break
			}
			crc = crc32.Update(crc, castagnoli, rec.GetData())
			if crc != rec.GetCrc() {
				break
			}
			proven = true
			if rec.GetType() == wanted[0] {
				if wanted = wanted[1:]; len(wanted) == 0 {
					return true, nil
				}
			}
		}
		if proven {
			start = next - FrameSize // A chain that starts within this one ends at the same place.
		}
	}
	return false, nil
}
