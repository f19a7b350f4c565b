package source

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// database makes a database with two versions of each key, one that was deleted, and free pages.
func database(t *testing.T, keys int) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "db")
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{NoFreelistSync: true, NoSync: true})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	revision := uint64(1)
	put := func(b *bbolt.Bucket, key string, size int, deleted bool) error {
		revision++
		name := binary.BigEndian.AppendUint64(append(binary.BigEndian.AppendUint64(nil, revision), '_'), 0)
		if deleted {
			name = append(name, 't')
		}
		value, err := proto.Marshal(&mvccpb.KeyValue{Key: []byte(key), Value: make([]byte, size), ModRevision: int64(revision)})
		if err != nil {
			return err
		}
		return b.Put(name, value)
	}
	if err := db.Update(func(tx *bbolt.Tx) error {
		b, err := tx.CreateBucket([]byte("key"))
		if err != nil {
			return err
		}
		gone, err := tx.CreateBucket([]byte("gone"))
		if err != nil {
			return err
		}
		errs := []error{gone.Put([]byte("x"), make([]byte, 100_000)), put(b, "/registry/events/ns/deleted", 5000, false), put(b, "/registry/events/ns/deleted", 0, true)}
		for _, size := range []int{900, 75} {
			for i := range keys {
				errs = append(errs, put(b, fmt.Sprintf("/registry/pods/ns/%07d", i), size, false))
			}
		}
		return errors.Join(errs...)
	}); err != nil {
		t.Fatal(err)
	}
	if err := db.Update(func(tx *bbolt.Tx) error { return tx.DeleteBucket([]byte("gone")) }); err != nil {
		t.Fatal(err)
	}
	return path
}

// TestFileUsage: only current versions count, and the file stays as it is.
func TestFileUsage(t *testing.T) {
	path := database(t, 2000)
	before, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	u, err := FileUsage(t.Context(), path, 0, nothing)
	if err != nil || sums(u) != "/registry/pods/ 2000 200000" || u.Revision != 4003 || u.Total != 2000 {
		t.Fatalf("got %+v, %v", u, err)
	}
	if u.DBSize <= 0 || u.DBSize > int64(len(before)) || u.DBSizeInUse > u.DBSize-100_000 || u.DBSizeInUse < 2000*975 {
		t.Errorf("the database has %d bytes, %d in use; the file has %d", u.DBSize, u.DBSizeInUse, len(before))
	}
	if after, err := os.ReadFile(path); err != nil || !bytes.Equal(before, after) {
		t.Errorf("the file was changed: %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	if u, err := FileUsage(ctx, path, 0, func(*model.Usage) { cancel() }); !errors.Is(err, context.Canceled) || u.Keys == 0 || u.Keys == 2000 {
		t.Errorf("interrupted: %+v, %v", u, err)
	}
}

// TestFileUsageRefuses: what is no complete database of etcd is refused by name, and never ends the program.
func TestFileUsageRefuses(t *testing.T) {
	sound := database(t, 2000)
	content, err := os.ReadFile(sound)
	if err != nil {
		t.Fatal(err)
	}
	write := func(name string, b []byte) string {
		path := filepath.Join(t.TempDir(), name)
		if err := os.WriteFile(path, b, 0o400); err != nil {
			t.Fatal(err)
		}
		return path
	}
	foreign := filepath.Join(t.TempDir(), "foreign")
	db, err := bbolt.Open(foreign, 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	locked, err := bbolt.Open(database(t, 1), 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer locked.Close()
	var zipped bytes.Buffer
	z := gzip.NewWriter(&zipped)
	if _, err := z.Write(content); err != nil {
		t.Fatal(err)
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	damaged := bytes.Clone(content)
	for i := 3 * os.Getpagesize(); i < len(damaged); i++ {
		damaged[i] = 0xff
	}
	sum := sha256.Sum256(content)
	snapshot := append(bytes.Clone(content), sum[:]...)
	if u, err := FileUsage(t.Context(), write("snapshot", snapshot), 0, nothing); err != nil || u.Keys != 2000 {
		t.Errorf("a sound snapshot: %+v, %v", u, err)
	}
	changed := bytes.Clone(snapshot)
	changed[len(content)-1]++ // in a free page, which nobody reads
	for _, tc := range []struct{ path, want string }{
		{write("changed", changed), "the snapshot is incomplete: its checksum does not match"},
		{write("cut", snapshot[:len(snapshot)-1]), "the final checksum is incomplete"},
		{write("longer", append(bytes.Clone(content), '\n')), "or is followed by other data"},
		{filepath.Join(t.TempDir(), "none"), "no such file"},
		{t.TempDir(), "is a directory. Name the database file, which is member/snap/db"},
		{os.DevNull, "is not a regular file"},
		{write("empty", nil), "is empty"},
		{write("text", []byte("kind: List")), "is not a database of etcd"},
		{write("long", bytes.Repeat([]byte("text\n"), 10_000)), "is not a database of etcd"},
		{write("backup.gz", zipped.Bytes()), "is compressed: decompress it first, with gunzip"},
		{write("half", content[:len(content)/2]), "is truncated: it has"},
		{write("start", content[:3*os.Getpagesize()]), "is truncated: it has"},
		{write("damaged", damaged), "is damaged"},
		{foreign, "is not an etcd database"},
		{locked.Path(), "is in use by a running etcd"},
	} {
		u, err := FileUsage(t.Context(), tc.path, 0, nothing)
		if err == nil || !strings.Contains(err.Error(), tc.want) || !strings.Contains(err.Error(), tc.path) || u != nil {
			t.Errorf("%s: got %+v, %v; want %q", tc.path, u, err, tc.want)
		}
	}
}

func nothing(*model.Usage) {}

func sums(u *model.Usage) string {
	prefixes, _ := u.Prefixes()
	var parts []string
	for _, p := range prefixes {
		parts = append(parts, fmt.Sprintf("%s %d %d", p.Prefix, p.Keys, p.Bytes))
	}
	return strings.Join(parts, ", ")
}
