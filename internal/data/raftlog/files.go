// Package raftlog reads etcd's write-ahead log (WAL), and never changes the files. Unlike etcd's own reader, the package continues after
// damage. It returns only entries that have valid checksums and that no later leader has replaced.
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

// Suffix is the file name extension of WAL segments.
const Suffix = ".wal"

// Segment is a file of the log. Its name has a sequence number, and the index of its first entry.
type Segment struct {
	Path       string
	Seq, Index uint64
}

// Segments selects the WAL segments from a directory's file names, in order. etcd ignores other names, such as the preallocated 0.tmp and
// 1.tmp, and the *.wal.broken files that a repair leaves.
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

// Shortened reports whether the end of a WAL was removed. The arguments are the size of the last segment, and the offset at which its
// records end.
//
// etcd creates each segment at full size, and truncates a segment only for a repair, which leaves a copy named *.broken. When a segment is
// full, etcd creates the next segment before applying more entries. If etcd stopped directly after the write that filled the segment, the
// result is true although nothing was removed.
func (s Segment) Shortened(size, end int64, names []string) bool {
	repaired := slices.Contains(names, filepath.Base(s.Path)+".broken")
	return (size < wal.SegmentSizeBytes && !repaired) || (end >= wal.SegmentSizeBytes && !s.hasFailedPreallocation(names))
}

// hasFailedPreallocation reports whether etcd failed to preallocate the next segment. etcd exits when that segment is needed.
func (s Segment) hasFailedPreallocation(names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		info, err := os.Stat(filepath.Join(filepath.Dir(s.Path), name))
		return filepath.Ext(name) == ".tmp" && err == nil && info.Size() < wal.SegmentSizeBytes
	})
}

// FrameSize is the size of the length field before each record. Records start at multiples of FrameSize.
const FrameSize = 8

// frameLength decodes a length field. It returns the size of the record, and the total size of the field, the record and the padding. Both
// are 0 if the field is invalid.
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

// ParseFrame reads a length field and its record, and returns their total size, or 0 if there is no record. The checksum is not verified.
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

// HasSyncedRecords searches for a chain of records with an entry, a state and another entry. etcd syncs a batch of entries and a state
// before writing the next entry. So everything before such a chain had reached the disk.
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
