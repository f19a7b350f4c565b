package backend

import (
	"bytes"
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
)

// A free leaf can be well-formed although bbolt has used one of its overflow pages again.
func TestScanSkipsOverwrittenValues(t *testing.T) {
	const pageSize = 4096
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
		if _, err := Scan(pages, func(run []*Record) { records += len(run) }); err != nil {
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
