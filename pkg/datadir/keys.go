package datadir

import (
	"context"
	"fmt"
	"hash/maphash"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"
)

// CountKeys counts the keys in a database file or a snapshot, without deleted ones. Errors are those of Full.
func CountKeys(ctx context.Context, path string) (int64, error) {
	b, err := (&checker{ctx: ctx, open: openFile}).openDatabase(path)
	if err != nil {
		return 0, err
	}
	if b == nil {
		return 0, fmt.Errorf("%s: %w", path, ErrNoData)
	}
	defer b.file.Close()
	seed, keys := maphash.MakeSeed(), map[uint64]struct{}{} // hashes take less memory than keys
	var kv mvccpb.KeyValue
	err = b.eachKey(func(r revision, _, value []byte) error {
		if err := proto.Unmarshal(value, &kv); err != nil {
			return b.corrupt("revision %d.%d has an unreadable value", r.main, r.sub)
		}
		if hash := maphash.Bytes(seed, kv.GetKey()); r.tombstone {
			delete(keys, hash)
		} else if len(value) > 0 {
			keys[hash] = struct{}{}
		}
		return nil
	})
	return int64(len(keys)), err
}
