package rescue

import (
	"encoding/binary"
	"errors"
	"slices"

	"go.etcd.io/bbolt"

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

// get returns a copy of a value, or nil if the key does not exist.
func get(tx *bbolt.Tx, bucket, key string) []byte {
	if b := tx.Bucket([]byte(bucket)); b != nil {
		return slices.Clone(b.Get([]byte(key)))
	}
	return nil
}

// put sets a value. A nil value deletes the key.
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

// applied returns the last WAL entry that a database has applied.
func applied(tx *bbolt.Tx) uint64 {
	if value := get(tx, backend.BucketMeta, backend.MetaIndex); len(value) == 8 {
		return binary.BigEndian.Uint64(value)
	}
	return 0
}

func setApplied(tx *bbolt.Tx, index, term uint64) error {
	return errors.Join(put(tx, backend.BucketMeta, backend.MetaIndex, binary.BigEndian.AppendUint64(nil, index)), put(tx, backend.BucketMeta, backend.MetaTerm, binary.BigEndian.AppendUint64(nil, term)))
}
