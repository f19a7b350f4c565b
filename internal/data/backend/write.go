package backend

import (
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"maps"
	"slices"

	"go.etcd.io/bbolt"
)

// Write copies the contents to an empty database, and reads the values from the original file. The "meta" bucket gets its index, term and
// compact revision from Facts.
func (c *Contents) Write(ctx context.Context, from io.ReaderAt, to *bbolt.DB) error {
	if err := to.Update(c.writeSmall); err != nil {
		return err
	}
	const batch = 8 << 20 // bbolt keeps a transaction in memory
	var buffer []byte
	for rest := c.Records; len(rest) > 0; {
		n, size := 0, 0
		for ; n < len(rest) && size < batch; n++ {
			size += rest[n].size
		}
		buffer = slices.Grow(buffer[:0], size)[:size]
		if err := cmp.Or(to.Update(func(tx *bbolt.Tx) error { return writeRecords(tx, rest[:n], from, buffer) }), ctx.Err()); err != nil {
			return err
		}
		rest = rest[n:]
	}
	return nil
}

func writeRecords(tx *bbolt.Tx, records []*Record, from io.ReaderAt, buffer []byte) error {
	keys := tx.Bucket([]byte(BucketKey))
	keys.FillPercent = 1
	for _, r := range records {
		value := buffer[:r.size]
		buffer = buffer[r.size:]
		if _, err := from.ReadAt(value, r.offset); err != nil {
			return err
		}
		if kv, _ := parseKeyValue(value); !r.Equal(newRecord(r.Revision, kv, 0, 0)) {
			return fmt.Errorf("revision %d has changed since it was checked. Stop etcd, or copy the directory to a healthy disk", r.Main)
		}
		if err := keys.Put(r.Bytes(), value); err != nil {
			return err
		}
	}
	return nil
}

func (c *Contents) writeSmall(tx *bbolt.Tx) error {
	meta := map[string][]byte{}
	maps.Copy(meta, c.Buckets[BucketMeta])
	meta[MetaIndex], meta[MetaTerm] = binary.BigEndian.AppendUint64(nil, c.ConsistentIndex), binary.BigEndian.AppendUint64(nil, c.ConsistentTerm)
	if c.CompactRevision > 0 {
		meta[MetaScheduled] = Revision{Main: c.CompactRevision}.Bytes()
	}
	buckets := map[string]map[string][]byte{BucketKey: nil, BucketMembers: nil, BucketRemoved: nil}
	maps.Copy(buckets, c.Buckets)
	buckets[BucketMeta] = meta
	for name, elements := range buckets {
		b, err := tx.CreateBucket([]byte(name))
		if err != nil {
			return err
		}
		for _, key := range slices.Sorted(maps.Keys(elements)) {
			if err := b.Put([]byte(key), elements[key]); err != nil {
				return err
			}
		}
	}
	return nil
}
