package backend

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
)

// Scan reads all pages of a file, also the free ones. It calls visit with each run of records that are neighbours in a page, so visit sees many
// records several times. The function visit must not change a run. Scan returns the file as each root page shows it, beginning with the root that
// has applied the most entries.
func (r *Reader) Scan(b *boltfile.File, visit func(run []*Record)) (roots []*boltfile.File, err error) {
	if r.leaves == nil {
		r.leaves = map[uint64][]*Record{}
	}
	applied := map[*boltfile.File]uint64{}
	err = b.Scan(func(id uint64, p *boltfile.Page) {
		if p.Count > 0 && string(p.Key(0)) == bucketAlarm { // the first of etcd's buckets
			root := b.From(id)
			if applied[root] = readConsistentIndex(root); applied[root] > 0 {
				roots = append(roots, root)
			}
		}
		if p.Leaf {
			eachRun(r.scanLeaf(b, id, p), visit)
		}
	})
	slices.SortStableFunc(roots, func(a, b *boltfile.File) int { return cmp.Compare(applied[b], applied[a]) })
	return roots, err
}

// scanLeaf returns the record of each element, or nil for an element that is no record. It keeps an intact leaf for Read.
func (r *Reader) scanLeaf(b *boltfile.File, id uint64, p *boltfile.Page) []*Record {
	// The offset differs if the scan has inferred another page size.
	if known := r.leaves[id]; p.Count > 0 && len(known) >= p.Count && known[0].offset == p.Offset(0) {
		return known[:p.Count]
	}
	records, isIntact := make([]*Record, p.Count), !p.Overwritten
	for i := range records {
		value, isBucket := p.Value(i)
		revision, kv, err := parseElement(b, p.Key(i), value)
		if err == nil {
			records[i] = newRecord(revision, kv, p.Offset(i), len(value))
		}
		isIntact = isIntact && err == nil && !isBucket
		if isIntact && i > 0 {
			isIntact = records[i-1].Compare(revision) < 0
		}
	}
	if isIntact {
		r.leaves[id] = records
	}
	return records
}

// eachRun visits each series of records that have a key. A record may be nil.
func eachRun(records []*Record, visit func(run []*Record)) {
	start := 0
	for end := range len(records) + 1 {
		if end < len(records) && records[end] != nil && records[end].Key != "" {
			continue
		}
		if end > start {
			visit(records[start:end:end])
		}
		start = end + 1
	}
}

// readConsistentIndex reads only the consistent index. It returns 0 if the file has no consistent index.
func readConsistentIndex(b *boltfile.File) uint64 {
	f, w := newFacts(b), b.Walker()
	_ = w.Buckets(func(name, value []byte) error {
		if string(name) != BucketMeta {
			return nil
		}
		return w.Bucket(name, value, func(key, value []byte) error { return f.metaElement(b, string(key), value) })
	})
	return f.ConsistentIndex
}
