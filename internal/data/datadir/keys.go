package datadir

import (
	"context"
	"fmt"
	"hash/maphash"

	"go.etcd.io/bbolt"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
)

// CountKeys counts the existing keys in a database file or a snapshot. Check the pages first, because CountKeys trusts them.
func CountKeys(ctx context.Context, file string) (n int64, err error) {
	err = backend.View(file, func(tx *bbolt.Tx) error {
		bucket := tx.Bucket([]byte(backend.BucketKey))
		if bucket == nil {
			return nil
		}
		// From the end, the first version of a key is the current one. Hashes take less memory than keys.
		seed, seen := maphash.MakeSeed(), map[uint64]struct{}{}
		cursor := bucket.Cursor()
		for revision, value := cursor.Last(); revision != nil; revision, value = cursor.Prev() {
			if len(value) == 0 {
				continue // Written by "etcdutl snapshot restore --bump-revision".
			}
			// The key is the first field. Decoding the value too would read the whole database.
			field, _, size := protowire.ConsumeTag(value)
			key, read := protowire.ConsumeBytes(value[max(0, size):])
			if field != 1 || read < 0 {
				return fmt.Errorf("revision %x is unreadable", revision)
			}
			hash := maphash.Bytes(seed, key)
			if _, newer := seen[hash]; newer {
				continue
			}
			seen[hash] = struct{}{}
			if len(revision) == backend.RevisionSize {
				n++
			}
			if len(seen)%1024 == 0 && ctx.Err() != nil {
				return ctx.Err()
			}
		}
		return nil
	})
	if err != nil {
		return 0, fmt.Errorf("counting the keys: %w", err)
	}
	return n, nil
}
