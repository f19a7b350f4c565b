package rebuild

import (
	"encoding/binary"
	"fmt"
	"path/filepath"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
)

// revisionSize is the length of a revision in the database. A deletion is one byte longer.
const revisionSize = 8 + 1 + 8

// databaseIn is the database file of a data directory.
func databaseIn(data string) string { return filepath.Join(data, "member", "snap", "db") }

// valueOf reads one key of a bucket. It returns nil if the key does not exist.
func valueOf(file, bucket, key string) (value []byte, err error) {
	err = backend.View(file, func(tx *bbolt.Tx) error {
		if b := tx.Bucket([]byte(bucket)); b != nil {
			value = slices.Clone(b.Get([]byte(key)))
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("looking up %s: %w", key, err)
	}
	return value, nil
}

// revisionOf is the last revision in a database.
func revisionOf(file string) (last int64, err error) {
	err = backend.View(file, func(tx *bbolt.Tx) error {
		if bucket := tx.Bucket([]byte("key")); bucket != nil {
			if key, _ := bucket.Cursor().Last(); len(key) >= revisionSize {
				last = int64(binary.BigEndian.Uint64(key))
			}
		}
		return nil
	})
	if err != nil {
		return 0, fmt.Errorf("reading the revision of the snapshot: %w", err)
	}
	return last, nil
}

// copyOutline copies everything that etcdutl reads or changes. The last revision of the "key" bucket is added to the target, and all other
// buckets are replaced.
func copyOutline(from, to string) error {
	err := backend.View(from, func(in *bbolt.Tx) error {
		return backend.Update(to, backend.Synced, func(out *bbolt.Tx) error {
			return in.ForEach(func(name []byte, source *bbolt.Bucket) error {
				keys := string(name) == "key"
				if !keys && out.Bucket(name) != nil {
					if err := out.DeleteBucket(name); err != nil {
						return err
					}
				}
				bucket, err := out.CreateBucketIfNotExists(name)
				if err != nil {
					return err
				}
				if !keys {
					return source.ForEach(bucket.Put)
				}
				if revision, value := source.Cursor().Last(); revision != nil {
					return bucket.Put(revision, value)
				}
				return nil
			})
		})
	})
	if err != nil {
		return fmt.Errorf("copying membership and revision from %s to %s: %w", from, to, err)
	}
	return nil
}
