package helpercmd

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	bolt "go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/keyhash"
	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// onWrite calls a function for each line of a log.
type onWrite func()

func (f onWrite) Write(line []byte) (int, error) { f(); return len(line), nil }

// TestHashFileInUse hashes a file that is rewritten after its snapshot was opened, and compares the result with the snapshot's hash.
func TestHashFileInUse(t *testing.T) {
	const revision = 200
	check := func(errs ...error) {
		t.Helper()
		if err := errors.Join(errs...); err != nil {
			t.Fatal(err)
		}
	}
	volume, requestFile := t.TempDir(), filepath.Join(t.TempDir(), "request")
	path := filepath.Join(volume, "db")
	db, err := bolt.Open(path, 0o600, &bolt.Options{NoSync: true, InitialMmapSize: 64 << 20})
	check(err)
	defer db.Close()
	rewrite := func(value string) {
		check(db.Update(func(tx *bolt.Tx) error {
			_, err := tx.CreateBucketIfNotExists([]byte(backend.BucketMeta))
			keys, keysErr := tx.CreateBucketIfNotExists([]byte(backend.BucketKey))
			check(err, keysErr)
			for r := int64(2); r <= revision; r++ {
				kv, err := proto.Marshal(&mvccpb.KeyValue{Key: []byte("key"), Value: bytes.Repeat([]byte(value), 500), ModRevision: r})
				check(err, keys.Put(backend.Revision{Main: r}.Bytes(), kv))
			}
			return nil
		}))
	}
	rewrite("a")
	tx, err := db.Begin(false)
	check(err)
	defer func() { _ = tx.Rollback() }()
	var snapshot bytes.Buffer
	_, err = tx.WriteTo(&snapshot)
	request, requestErr := json.Marshal(helperpod.HashRequest{Revision: revision, Head: snapshot.Bytes()[:boltfile.HeadSize], Turn: model.TurnDisk})
	want, hashErr := keyhash.OfStream(t.Context(), &snapshot, revision)
	check(err, requestErr, hashErr, os.WriteFile(requestFile, request, 0o600))
	for _, value := range []string{"b", "c", "d"} {
		rewrite(value)
	}
	hash := func(log io.Writer) (*keyhash.Result, error) {
		lines, stop := helperpod.NewLog(t.Context(), log)
		defer stop()
		return (&fileHasher{inbox: helperpod.Inbox(requestFile), log: lines}).hash(t.Context(), volume)
	}

	if got, err := hash(io.Discard); err != nil || *got != want {
		t.Errorf("got %+v (%v), want the snapshot's %+v", got, err, want)
	}
	replace := onWrite(func() { check(os.WriteFile(path+".new", nil, 0o600), os.Rename(path+".new", path)) })
	if _, err := hash(replace); err == nil || !strings.Contains(err.Error(), "was replaced") {
		t.Errorf("got %v for a file that was replaced", err)
	}
	if _, err := hash(io.Discard); err == nil || !strings.Contains(err.Error(), "no etcd has locked") {
		t.Errorf("got %v for a file that is not in use", err)
	}
}
