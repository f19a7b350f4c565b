package boltfile

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
	bolt "go.etcd.io/bbolt"

	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// TestBolt: every database that bbolt writes is sound, and read as bbolt reads it.
func TestBolt(t *testing.T) {
	for seed := range seeds.Range(t, 12) {
		r := rand.New(rand.NewPCG(seed, 0))
		path := filepath.Join(t.TempDir(), "db")
		options := &bolt.Options{NoSync: true, NoFreelistSync: seed%2 == 0, PageSize: []int{0, 1 << 10, 16 << 10}[seed%3]}
		db, err := bolt.Open(path, 0o600, options)
		must(t, err)
		for range 30 {
			must(t, db.Update(func(tx *bolt.Tx) error {
				for range 40 {
					b, err := tx.CreateBucketIfNotExists([]byte(fmt.Sprintf("bucket-%d", r.IntN(6))))
					must(t, err)
					key := []byte(fmt.Sprintf("%06d", r.IntN(3000)))
					if r.IntN(100) == 0 { // as a compaction, which empties and merges pages
						for k, _ := b.Cursor().Seek(key); k != nil && r.IntN(60) > 0; k, _ = b.Cursor().Seek(key) {
							must(t, b.Delete(k))
						}
					}
					if r.IntN(3) == 0 {
						must(t, b.Delete(key))
						continue
					}
					size := r.IntN(300)
					if r.IntN(50) == 0 {
						size = r.IntN(50000)
					}
					must(t, b.Put(key, make([]byte, size)))
				}
				return nil
			}))
		}
		want := map[string]int{}
		inUse := 0
		must(t, db.View(func(tx *bolt.Tx) error {
			return tx.ForEach(func(name []byte, b *bolt.Bucket) error {
				stats := b.Stats()
				inUse += stats.BranchPageN + stats.BranchOverflowN + stats.LeafPageN + stats.LeafOverflowN
				return b.ForEach(func(k, v []byte) error { want[string(name)+"/"+string(k)] = len(v); return nil })
			})
		}))
		must(t, db.Close())

		f, err := os.Open(path)
		must(t, err)
		info, err := f.Stat()
		must(t, err)
		b, err := Open(t.Context(), f, info.Size(), errors.New)
		must(t, err)
		got := map[string]int{}
		w := b.Walker()
		must(t, w.Buckets(func(name, value []byte) error {
			last := ""
			must(t, w.Bucket(name, value, func(k, v []byte) error {
				last = string(k)
				before := make([]byte, len(k))
				if _, err := f.ReadAt(before, w.Offset-int64(len(k))); err != nil || string(before) != last {
					t.Errorf("seed %d: got %q before the value's offset (%v), want its key %q", seed, before, err, k)
				}
				got[string(name)+"/"+last] = len(v)
				return nil
			}))
			if key, err := b.Walker().LastKey(name, value); err != nil || string(key) != last {
				t.Errorf("seed %d: the last key of %s is %q, not %q (%v)", seed, name, last, key, err)
			}
			return nil
		}))
		must(t, w.Freelist())
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("seed %d: (-bbolt +here):\n%s", seed, diff)
		}
		if w.visited < uint64(inUse) {
			t.Errorf("seed %d: %d pages visited, bbolt counts %d", seed, w.visited, inUse)
		}
		if got := Headless(t.Context(), f, info.Size(), errors.New).meta.pageSize; got != b.meta.pageSize {
			t.Errorf("seed %d: without meta pages, got pages of %d bytes, want %d", seed, got, b.meta.pageSize)
		}
		must(t, f.Close())
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
