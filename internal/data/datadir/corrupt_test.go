package datadir

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
)

// TestCorrupt harms a copy of a typical member in each of the ways that a volume can.
func TestCorrupt(t *testing.T) {
	sound := typical(t).close()
	branches, leaves := pagesOf(t, sound.database(), backend.BucketKey)
	if len(branches) < 1 || len(leaves) < 10 {
		t.Fatalf("too small a tree: branches %v, leaves %v", branches, leaves)
	}
	pageSize := os.Getpagesize()
	middle := leaves[len(leaves)/2]
	database := func(change func(b []byte) []byte) func(t *testing.T, p Paths) {
		return func(t *testing.T, p Paths) { edit(t, p.database(), change) }
	}
	flip := func(offsets ...int) func(t *testing.T, p Paths) {
		return database(func(b []byte) []byte {
			for _, o := range offsets {
				b[o] ^= 0x5a
			}
			return b
		})
	}
	segment := func(i int, change func(b []byte, end int) []byte) func(t *testing.T, p Paths) {
		return func(t *testing.T, p Paths) {
			files := logFiles(t, p)
			path := files[(i+len(files))%len(files)]
			at := end(t, path)
			edit(t, path, func(b []byte) []byte { return change(b, at) })
		}
	}
	type test struct {
		harm func(t *testing.T, p Paths)
		// What Full and Sanity call corrupt: Sanity does not see all.
		full, sanity string
	}
	tests := map[string]test{
		"nothing":                   {func(*testing.T, Paths) {}, "", ""},
		"both meta pages":           {flip(pageHeaderSize+20, pageSize+pageHeaderSize+20), PartDatabase, PartDatabase},
		"magic of both meta pages":  {flip(pageHeaderSize, pageSize+pageHeaderSize), PartDatabase, PartDatabase},
		"ID of a branch":            {flip(branches[0] * pageSize), PartDatabase, PartDatabase},
		"flags of a branch":         {flip(branches[0]*pageSize + 8), PartDatabase, PartDatabase},
		"count of a branch":         {flip(branches[0]*pageSize + 11), PartDatabase, PartDatabase},
		"overflow of a branch":      {flip(branches[0]*pageSize + 12), PartDatabase, PartDatabase},
		"child of a branch":         {flip(branches[0]*pageSize + pageHeaderSize + 5*elementSize + 8), PartDatabase, ""},
		"ID of a leaf":              {flip(middle * pageSize), PartDatabase, ""},
		"flags of a leaf":           {flip(middle*pageSize + 8), PartDatabase, ""},
		"count of a leaf":           {flip(middle*pageSize + 11), PartDatabase, ""},
		"overflow of a leaf":        {flip(middle*pageSize + 12), PartDatabase, ""},
		"position of an element":    {flip(middle*pageSize + pageHeaderSize + 6), PartDatabase, ""},
		"size of a key":             {flip(middle*pageSize + pageHeaderSize + 8), PartDatabase, ""},
		"size of a value":           {flip(middle*pageSize + pageHeaderSize + 14), PartDatabase, ""},
		"a leaf of zeros":           {database(func(b []byte) []byte { clear(b[middle*pageSize : (middle+1)*pageSize]); return b }), PartDatabase, ""},
		"a leaf in another's place": {database(func(b []byte) []byte { copy(b[middle*pageSize:(middle+1)*pageSize], b[leaves[1]*pageSize:]); return b }), PartDatabase, ""},
		"half a database":           {database(func(b []byte) []byte { return b[:len(b)/2] }), PartDatabase, PartDatabase},
		"one page of a database":    {database(func(b []byte) []byte { return b[:pageSize] }), PartDatabase, PartDatabase},
		"half a page":               {database(func(b []byte) []byte { return b[:pageSize/2] }), PartDatabase, PartDatabase},
		"an empty database":         {database(func(b []byte) []byte { return nil }), PartDatabase, PartDatabase},
		"no database":               {func(t *testing.T, p Paths) { must(t, os.Remove(p.database())) }, PartDatabase, PartDatabase},
		"garbage": {database(func(b []byte) []byte {
			_, _ = rand.NewChaCha8([32]byte{1}).Read(b)
			return b
		}), PartDatabase, PartDatabase},
		"a database of zeros": {database(func(b []byte) []byte { clear(b); return b }), PartDatabase, PartDatabase},

		"no log": {func(t *testing.T, p Paths) { must(t, os.RemoveAll(p.WALDir())) }, PartWAL, PartWAL},
		"a segment missing in the middle": {func(t *testing.T, p Paths) {
			files := logFiles(t, p)
			must(t, os.Remove(files[len(files)/2]))
		}, PartWAL, PartWAL},
		"the last segment missing": {func(t *testing.T, p Paths) {
			files := logFiles(t, p)
			must(t, os.Remove(files[len(files)-1]))
		}, PartWAL, PartWAL},
		"old segments missing, but not what is needed": {func(t *testing.T, p Paths) { must(t, os.Remove(logFiles(t, p)[0])) }, "", ""},
		"only the last segment": {func(t *testing.T, p Paths) {
			files := logFiles(t, p)
			for _, f := range files[:len(files)-1] {
				must(t, os.Remove(f))
			}
		}, PartWAL, PartWAL},
		"zeros in the middle of the log":   {segment(1, func(b []byte, end int) []byte { clear(b[end/2 : end/2+512]); return b }), PartWAL, PartWAL},
		"zeros in the middle of its end":   {segment(-1, func(b []byte, end int) []byte { clear(b[end/2 : end/2+512]); return b }), PartWAL, PartWAL},
		"a page of zeros in its end":       {segment(-1, func(b []byte, end int) []byte { clear(b[4096:8192]); return b }), PartWAL, PartWAL},
		"a flipped byte in the middle":     {segment(1, func(b []byte, end int) []byte { b[end/2+40] ^= 1; return b }), PartWAL, PartWAL},
		"a flipped byte in its end":        {segment(-1, func(b []byte, end int) []byte { b[end/2+40] ^= 1; return b }), PartWAL, PartWAL},
		"the first length is wrong":        {segment(-1, func(b []byte, end int) []byte { b[2] ^= 1; return b }), PartWAL, PartWAL},
		"a segment of garbage":             {segment(1, func(b []byte, end int) []byte { _, _ = rand.NewChaCha8([32]byte{2}).Read(b); return b }), PartWAL, PartWAL},
		"an empty segment at the end":      {segment(-1, func(b []byte, end int) []byte { return nil }), PartWAL, PartWAL},
		"a segment in the middle, cut":     {segment(1, func(b []byte, end int) []byte { return b[:end-8] }), PartWAL, PartWAL},
		"a cut below the consistent index": {segment(-1, func(b []byte, end int) []byte { return b[:end/2] }), PartWAL, PartWAL},
		"half a record cut off":            {segment(-1, func(b []byte, end int) []byte { return b[:end-24] }), "", ""},
		"zeros after a sector":             {func(t *testing.T, p Paths) { tear(t, p) }, "", ""},
		"a segment of another member": {segment(-1, func(b []byte, end int) []byte {
			at := bytes.Index(b, []byte{0x08, 0xa1, 0x01})
			b[at+1]++
			return b
		}), PartWAL, PartWAL},
		"files that are none of the log": {func(t *testing.T, p Paths) {
			for _, path := range []string{"wal/0.tmp", "wal/1.tmp", "wal/0000000000000000-0000000000000000.wal.broken", "snap/tmp123", "snap/db.tmp.123", "snap/00000000000003e8.snap.db"} {
				must(t, os.WriteFile(filepath.Join(p.member(), path), []byte("half a fi"), 0o600))
			}
		}, "", ""},
		"the snapshots' files, which 3.7 does not need": {func(t *testing.T, p Paths) { removeSnaps(t, p) }, "", ""},
	}
	for page := range 2 {
		// The other one says what was true a transaction before, and nothing else was written then.
		tests[fmt.Sprintf("meta page %d", page)] = test{flip(page*pageSize + pageHeaderSize + 20), "", ""}
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			p := copyOf(t, sound)
			test.harm(t, p)
			s, err := Full(t.Context(), p)
			if got := part(t, err); got != test.full {
				t.Errorf("Full: %v", err)
			}
			if err == nil && strings.HasPrefix(name, "meta page") != s.OneMetaPage {
				t.Errorf("%+v", s)
			}
			if _, err = Sanity(t.Context(), p); part(t, err) != test.sanity {
				t.Errorf("Sanity: %v", err)
			}
		})
	}

	t.Run("a flipped byte of a value is seen by the hash", func(t *testing.T) {
		p := copyOf(t, sound)
		want, _, _, err := Hash(t.Context(), p, 0)
		must(t, err)
		b, err := os.ReadFile(p.database())
		must(t, err)
		// The last bytes of a leaf are in its last value.
		f, err := os.Open(p.database())
		must(t, err)
		defer f.Close()
		open, err := openBolt(t.Context(), f, p.database())
		must(t, err)
		var buf []byte
		leaf, err := open.ReadPage(uint64(middle), &buf)
		must(t, err)
		value, _ := leaf.Value(leaf.Count - 1)
		b[int(leaf.Offset(leaf.Count-1))+len(value)-50] ^= 1
		must(t, os.WriteFile(p.database(), b, 0o600))
		_, err = Full(t.Context(), p)
		must(t, err)
		got, _, _, err := Hash(t.Context(), p, 0)
		must(t, err)
		if got == want {
			t.Error("the hash is the same")
		}
	})
}

func removeSnaps(t *testing.T, p Paths) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(p.snap(), "*.snap"))
	must(t, err)
	if len(files) == 0 {
		t.Fatal("there are no files of snapshots")
	}
	for _, f := range files {
		must(t, os.Remove(f))
	}
}

// The sizes in bbolt's pages.
const pageHeaderSize, elementSize = 16, 16
