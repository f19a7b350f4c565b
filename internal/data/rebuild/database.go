package rebuild

import (
	"encoding/binary"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"go.etcd.io/bbolt"
)

// revisionSize is the length of a revision in the database. That of a deletion has one byte more.
const revisionSize = 8 + 1 + 8

// databaseIn is the database file of a data directory.
func databaseIn(data string) string { return filepath.Join(data, "member", "snap", "db") }

func view(file string, read func(*bbolt.Tx) error) error {
	db, err := bbolt.Open(file, 0, &bbolt.Options{ReadOnly: true, Timeout: time.Second})
	if err != nil {
		return err
	}
	return errors.Join(db.View(read), db.Close())
}

func update(file string, change func(*bbolt.Tx) error) error {
	db, err := bbolt.Open(file, 0o600, &bbolt.Options{NoFreelistSync: true, Timeout: time.Second})
	if err != nil {
		return err
	}
	return errors.Join(db.Update(change), db.Close())
}

// valueOf reads one key of a bucket. Nil: there is none.
func valueOf(file, bucket, key string) (value []byte, err error) {
	err = view(file, func(tx *bbolt.Tx) error {
		if b := tx.Bucket([]byte(bucket)); b != nil {
			value = slices.Clone(b.Get([]byte(key)))
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("reading %s in %s: %w", key, file, err)
	}
	return value, nil
}

// revisionOf is the last revision in a database.
func revisionOf(file string) (last int64, err error) {
	err = view(file, func(tx *bbolt.Tx) error {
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

// copyOutline copies all that etcdutl reads or changes: the last revision of the keys, which is added, and all other buckets, which are replaced.
func copyOutline(from, to string) error {
	err := view(from, func(in *bbolt.Tx) error {
		return update(to, func(out *bbolt.Tx) error {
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
