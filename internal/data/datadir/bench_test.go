package datadir

import (
	"os"
	"path/filepath"
	"testing"

	"go.etcd.io/etcd/server/v3/storage/wal"
)

// BenchmarkCheck checks a member with a database of 200 MiB and a log of three full segments, from the page cache.
func BenchmarkCheck(b *testing.B) {
	wal.SegmentSizeBytes = 64 * 1000 * 1000
	defer func() { wal.SegmentSizeBytes = segmentSize }()
	m := newMember(b, Paths{Data: filepath.Join(b.TempDir(), "data")}, 3)
	m.version("3.7.0")
	m.wal.SetUnsafeNoFsync()
	m.valueSize = 1000
	m.apply(190000)
	p := m.close()
	info, err := os.Stat(p.database())
	must(b, err)
	b.Logf("a database of %d MiB, %d segments", info.Size()>>20, len(logFiles(b, p)))
	for name, check := range map[string]func() error{
		"Sanity": func() error { _, err := Sanity(b.Context(), p); return err },
		"Full":   func() error { _, err := Full(b.Context(), p); return err },
		"Hash":   func() error { _, _, _, err := Hash(b.Context(), p, 0); return err },
	} {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				must(b, check())
			}
		})
	}
}
