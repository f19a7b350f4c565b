package backend

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

const pageSize = 4096

// A free leaf can be well-formed although bbolt has used one of its overflow pages again.
func TestScanSkipsOverwrittenValues(t *testing.T) {
	path := filepath.Join(t.TempDir(), "db")
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{PageSize: pageSize, NoSync: true})
	if err != nil {
		t.Fatal(err)
	}
	err = db.Update(func(tx *bbolt.Tx) error {
		keys, err := tx.CreateBucket([]byte(BucketKey))
		for revision, value := range map[int64][]byte{2: []byte("small"), 3: bytes.Repeat([]byte("v"), 3*pageSize)} {
			kv, invalid := proto.Marshal(&mvccpb.KeyValue{Key: []byte("key"), ModRevision: revision, Value: value})
			err = errors.Join(err, invalid, keys.Put(Revision{Main: revision}.Bytes(), kv))
		}
		return err
	})
	file, readErr := os.ReadFile(path)
	if err := errors.Join(err, readErr, db.Close()); err != nil {
		t.Fatal(err)
	}
	count := func() (records int) {
		pages := boltfile.Headless(t.Context(), bytes.NewReader(file), int64(len(file)), errors.New)
		if _, err := new(Reader).Scan(pages, func(run []*Record) { records += len(run) }); err != nil {
			t.Fatal(err)
		}
		return records
	}
	if got := count(); got != 2 {
		t.Fatalf("got %d records, want 2", got)
	}
	overflow := bytes.Index(file, []byte("small"))/pageSize + 1
	binary.NativeEndian.PutUint64(file[overflow*pageSize:], uint64(overflow))
	if got := count(); got != 1 {
		t.Errorf("got %d records after the overflow page was used again, want 1", got)
	}
}

// TestScanAndReadShareLeaves damages databases at random. A Reader that reuses leaves must give the same results as a new Reader.
func TestScanAndReadShareLeaves(t *testing.T) {
	for seed := range seeds.Range(t, 10) {
		random := rand.New(rand.NewPCG(seed, 0))
		intact := writeRandomDatabase(t, random)
		for range 60 {
			file := damageAtRandom(bytes.Clone(intact), random)
			read := func(r *Reader) string {
				pages, err := boltfile.Open(t.Context(), bytes.NewReader(file), int64(len(file)), errors.New)
				if err != nil {
					t.Fatal(err)
				}
				c := r.Read(pages)
				return fmt.Sprintln(c.Damage != nil, c.Holes, c.Incomplete) + formatRecords(c.Records)
			}
			scan := func(r *Reader) (runs []string) {
				pages := boltfile.Headless(t.Context(), bytes.NewReader(file), int64(len(file)), errors.New)
				if _, err := r.Scan(pages, func(run []*Record) { runs = append(runs, formatRecords(run)) }); err != nil {
					t.Fatal(err)
				}
				return runs
			}
			var readsFirst, scansFirst Reader
			wantContents, wantRuns := read(&readsFirst), scan(&scansFirst)
			if diff := cmp.Diff(wantContents, read(&scansFirst)) + cmp.Diff(wantRuns, scan(&readsFirst)); diff != "" {
				t.Fatalf("seed %d: -new Reader +used Reader:\n%s", seed, diff)
			}
		}
	}
}

func formatRecords(records []*Record) (text string) {
	for _, r := range records {
		text += fmt.Sprintln(*r)
	}
	return text
}

// writeRandomDatabase returns a file that has overflow pages and free pages.
func writeRandomDatabase(t *testing.T, random *rand.Rand) []byte {
	path := filepath.Join(t.TempDir(), "db")
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{PageSize: pageSize, NoSync: true, NoFreelistSync: true})
	if err != nil {
		t.Fatal(err)
	}
	var size int64
	for revision := int64(2); revision < 60 && err == nil; revision++ {
		err = db.Update(func(tx *bbolt.Tx) error {
			keys, err := tx.CreateBucketIfNotExists([]byte(BucketKey))
			value := bytes.Repeat([]byte("v"), random.IntN([]int{500, 3 * pageSize}[random.IntN(2)]))
			kv, invalid := proto.Marshal(&mvccpb.KeyValue{Key: fmt.Append(nil, random.IntN(20)), ModRevision: revision, Value: value})
			size = tx.Size()
			return errors.Join(err, invalid, keys.Put(Revision{Main: revision}.Bytes(), kv), keys.Delete(Revision{Main: random.Int64N(4 * revision)}.Bytes()))
		})
	}
	file, readErr := os.ReadFile(path)
	if err := errors.Join(err, readErr, db.Close()); err != nil {
		t.Fatal(err)
	}
	return file[:min(int64(len(file)), size+16*pageSize)]
}

// damageAtRandom changes one page behind the meta pages.
func damageAtRandom(file []byte, random *rand.Rand) []byte {
	drawPage := func() (id int, page []byte) {
		id = 2 + random.IntN(len(file)/pageSize-2)
		return id, file[id*pageSize:][:pageSize]
	}
	const countAt, overflowAt, headerSize, elementSize, valueSizeAt, bucketFlag = 10, 12, 16, 16, 12, 1
	switch id, page := drawPage(); random.IntN(5) {
	case 0:
		clear(page)
	case 1: // The header and the table of elements come first.
		page[random.IntN(100)] ^= 1 << random.IntN(8)
	case 2:
		_, other := drawPage()
		copy(page, other)
		binary.NativeEndian.PutUint64(page, uint64(id))
	case 3:
		page[headerSize] ^= bucketFlag
	case 4: // The page's last value grows into the next page.
		if count := int(binary.NativeEndian.Uint16(page[countAt:])); count > 0 && count < 100 {
			grow := func(field []byte, by uint32) {
				binary.NativeEndian.PutUint32(field, binary.NativeEndian.Uint32(field)+by)
			}
			grow(page[overflowAt:], 1)
			grow(page[headerSize+(count-1)*elementSize+valueSizeAt:], pageSize)
		}
	}
	return file
}
