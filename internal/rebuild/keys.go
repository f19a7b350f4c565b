package rebuild

import (
	"context"
	"fmt"
	"hash/maphash"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// CountKeys counts the keys in a member's database, without deleted ones.
func CountKeys(ctx context.Context, root string, layout restore.Layout) (n int64, err error) {
	file := databaseIn(pathsOf(root, layout).Data)
	err = view(file, func(tx *bbolt.Tx) error {
		bucket := tx.Bucket([]byte("key"))
		if bucket == nil {
			return nil
		}
		// From the end, the first version of a key is the current one. Hashes take less memory than keys.
		seed, seen, kv := maphash.MakeSeed(), map[uint64]struct{}{}, mvccpb.KeyValue{}
		cursor := bucket.Cursor()
		for revision, value := cursor.Last(); revision != nil; revision, value = cursor.Prev() {
			if len(value) == 0 {
				continue // "etcdutl snapshot restore --bump-revision" writes one
			}
			if err := proto.Unmarshal(value, &kv); err != nil {
				return fmt.Errorf("revision %x is unreadable: %w", revision, err)
			}
			hash := maphash.Bytes(seed, kv.GetKey())
			if _, newer := seen[hash]; newer {
				continue
			}
			seen[hash] = struct{}{}
			if len(revision) == revisionSize {
				n++
			}
			if len(seen)%1024 == 0 && ctx.Err() != nil {
				return ctx.Err()
			}
		}
		return nil
	})
	if err != nil {
		return 0, fmt.Errorf("counting the keys in %s: %w", file, err)
	}
	return n, nil
}
