package rescue

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"time"

	"go.etcd.io/bbolt"
	"golang.org/x/mod/semver"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
)

// More buckets and keys of the database (etcd's server/storage/schema/bucket.go).
const (
	bucketAuth    = "auth"
	bucketUsers   = "authUsers"
	bucketCluster = "cluster"

	keyConfState    = "confState"
	keyVersion      = "clusterVersion"
	keyAuth         = "authEnabled"
	keyAuthRevision = "authRevision"
)

// openDatabase opens one whose pages were checked, unless only its lock is wanted: bbolt trusts them. A copy is synced when it is complete.
func openDatabase(path string, readOnly bool) (*bbolt.DB, error) {
	return bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: readOnly, Timeout: time.Second, NoFreelistSync: true, NoSync: true, NoGrowSync: true})
}

func view(path string, read func(*bbolt.Tx) error) error {
	db, err := openDatabase(path, true)
	if err == nil {
		err = errors.Join(db.View(read), db.Close())
	}
	if err != nil {
		return fmt.Errorf("reading %s: %w", path, err)
	}
	return nil
}

func update(path string, change func(*bbolt.Tx) error) error {
	db, err := openDatabase(path, false)
	if err == nil {
		err = errors.Join(db.Update(change), db.Close())
	}
	if err != nil {
		return fmt.Errorf("changing the copy %s: %w", path, err)
	}
	return nil
}

// get returns a copy of a value. Nil: there is none.
func get(tx *bbolt.Tx, bucket, key string) []byte {
	if b := tx.Bucket([]byte(bucket)); b != nil {
		return slices.Clone(b.Get([]byte(key)))
	}
	return nil
}

// put sets a value, or deletes it if that is nil.
func put(tx *bbolt.Tx, bucket, key string, value []byte) error {
	b, err := tx.CreateBucketIfNotExists([]byte(bucket))
	switch {
	case err != nil:
		return err
	case value == nil:
		return b.Delete([]byte(key))
	}
	return b.Put([]byte(key), value)
}

// applied is the last entry of the log that a database has.
func applied(tx *bbolt.Tx) uint64 {
	if value := get(tx, backend.BucketMeta, backend.MetaIndex); len(value) == 8 {
		return binary.BigEndian.Uint64(value)
	}
	return 0
}

func setApplied(tx *bbolt.Tx, index, term uint64) error {
	return errors.Join(put(tx, backend.BucketMeta, backend.MetaIndex, binary.BigEndian.AppendUint64(nil, index)), put(tx, backend.BucketMeta, backend.MetaTerm, binary.BigEndian.AppendUint64(nil, term)))
}

// minor is MAJOR.MINOR of a version. Empty: it is none.
func minor(version string) string {
	if v := semver.MajorMinor("v" + version); v != "" {
		return v[1:]
	}
	return ""
}
