package datadir

import (
	"fmt"
	"hash/crc32"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
)

// hashDatabase is the hash of all revisions up to one, 0 for all, as etcd computes it (server/storage/mvcc/hash.go).
func hashDatabase(b *boltFile, rev int64) (hash uint32, compactRevision, hashRevision int64, err error) {
	d, err := backend.Skim(b.File)
	if err != nil {
		return 0, 0, 0, err
	}
	compacted := d.CompactRevision
	switch {
	case rev == 0:
		rev = d.Revision
	case rev < compacted:
		return 0, 0, 0, fmt.Errorf("revision %d of %s, compacted at %d: %w", rev, b.path, compacted, ErrCompacted)
	case rev > d.Revision:
		return 0, 0, 0, fmt.Errorf("revision %d of %s, which is at %d: %w", rev, b.path, d.Revision, ErrFutureRevision)
	}

	// Of compacted revisions only those count that are still current: etcd may have deleted the others already.
	current := map[string]backend.Revision{}
	var kv mvccpb.KeyValue
	err = b.eachKey(func(r backend.Revision, key, value []byte) error {
		if r.Main > rev {
			return nil
		}
		if err := proto.Unmarshal(value, &kv); err != nil {
			return b.Corrupt("revision %d.%d has an unreadable value", r.Main, r.Sub)
		}
		current[string(kv.GetKey())] = r
		return nil
	})
	if err != nil {
		return 0, 0, 0, err
	}
	keep := map[backend.Revision]struct{}{}
	for _, r := range current {
		if !r.Tombstone {
			keep[r] = struct{}{}
		}
	}
	clear(current)

	h := crc32.New(crc32.MakeTable(crc32.Castagnoli))
	_, _ = h.Write([]byte(backend.BucketKey))
	err = b.eachKey(func(r backend.Revision, key, value []byte) error {
		if r.Main > rev || (r.Main == compacted && r.Tombstone) {
			return nil
		}
		if _, kept := keep[r]; r.Main <= compacted && len(keep) > 0 && !kept {
			return nil
		}
		_, _ = h.Write(key)
		_, _ = h.Write(value)
		return nil
	})
	return h.Sum32(), compacted, rev, err
}

// eachKey visits the elements of bucket key.
func (b *boltFile) eachKey(visit func(r backend.Revision, key, value []byte) error) error {
	w := b.Walker()
	return w.Buckets(func(name, value []byte) error {
		if string(name) != backend.BucketKey {
			return nil
		}
		return w.Bucket(name, value, func(key, value []byte) error {
			r, ok := backend.ParseRevision(key)
			if !ok {
				return b.Corrupt("%x is not a revision", key)
			}
			return visit(r, key, value)
		})
	})
}
