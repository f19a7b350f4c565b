package backend

import (
	"bytes"
	"cmp"
	"fmt"
	"hash/crc32"
	"math"
	"slices"
	"sort"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
)

// Record is one version of a key, or its deletion. The value stays in the file.
type Record struct {
	Revision
	// Key is empty in the record that "etcdutl snapshot restore --bump-revision" writes.
	Key                     string
	Created, Version, Lease int64
	// Value is the Sum of the value.
	Value uint64

	offset int64
	size   int
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// Sum returns a checksum that is the same on every machine. Processors compute two 32-bit CRCs faster than one 64-bit CRC.
func Sum(value []byte) uint64 {
	return uint64(crc32.Checksum(value, castagnoli))<<32 | uint64(crc32.ChecksumIEEE(value))
}

// KeySum returns the share of one key in the hash of a restore's survey. The argument value is the Sum of the key's value.
func KeySum(key string, revision, lease int64, value uint64) uint64 {
	return Sum(fmt.Appendln(nil, key, revision, lease, value))
}

func newRecord(r Revision, kv keyValue, offset int64, size int) *Record {
	return &Record{Revision: r, Key: string(kv.key), Created: kv.created, Version: kv.version, Lease: kv.lease, Value: Sum(kv.value), offset: offset, size: size}
}

// Equal compares two records, which may come from different files. Either record may be nil.
func (r *Record) Equal(o *Record) bool {
	if r == nil || o == nil {
		return r == o
	}
	moved := *r
	moved.offset, moved.size = o.offset, o.size
	return moved == *o
}

// Span is an inclusive range of revisions.
type Span struct{ First, Last int64 }

// Contents is the readable part of one commit of a database.
type Contents struct {
	Facts
	// Records contains the elements of the "key" bucket, in order. Buckets contains all other buckets.
	Records []*Record
	Buckets map[string]map[string][]byte
	// Damage is the first read error. Holes lists the revisions that are unreadable. Incomplete lists the other buckets that have
	// unreadable parts.
	Damage     error
	Holes      []Span
	Incomplete []string
	// Freelist says what is wrong with the list of free pages, which holds no data.
	Freelist error
}

// Reader reads several commits of one file, and scans that file. The commits share nearly all their pages, so Reader decodes each leaf only once.
type Reader struct{ leaves map[uint64][]*Record }

// Read reads one commit, and continues after damaged pages. The caller must check whether the file's context has ended.
func (r *Reader) Read(b *boltfile.File) *Contents {
	c, w := &Contents{Facts: *newFacts(b), Buckets: map[string]map[string][]byte{}}, b.Walker()
	lose := func(bucket string, from, to []byte, err error) {
		if c.Damage = cmp.Or(c.Damage, err); bucket == BucketKey {
			c.addHole(spanOf(from, to))
		} else if !slices.Contains(c.Incomplete, bucket) {
			c.Incomplete = append(c.Incomplete, bucket)
		}
	}
	hasKeys := false
	err := w.Buckets(func(bucket, value []byte) error {
		name := string(bucket)
		w.Skip = func(from, to []byte, err error) { lose(name, from, to, err) }
		defer func() { w.Skip, w.Known = nil, nil }()
		read := c.readSmall
		if name == BucketKey {
			hasKeys, read = true, func(w *boltfile.Walker, _ string, value []byte) error { return r.readKeys(c, w, value) }
		}
		if err := read(w, name, value); err != nil {
			w.Skip(nil, nil, err)
		}
		return nil
	})
	if err != nil {
		if lose(BucketMeta, nil, nil, err); !hasKeys {
			lose(BucketKey, nil, nil, err)
		}
	}
	c.Freelist = w.Freelist()
	c.SetRecords(c.Records)
	return c
}

// addHole records an unreadable span, and merges spans that are adjacent or overlap.
func (c *Contents) addHole(s Span) {
	for n := len(c.Holes); n > 0 && c.Holes[n-1].Last >= s.First-1; n-- {
		s, c.Holes = Span{min(s.First, c.Holes[n-1].First), max(s.Last, c.Holes[n-1].Last)}, c.Holes[:n-1]
	}
	c.Holes = append(c.Holes, s)
}

// spanOf returns the revisions between two keys of the "key" bucket. The upper bound is exclusive. A nil key means that there is no bound.
func spanOf(from, to []byte) Span {
	s := Span{1, math.MaxInt64}
	if r, ok := ParseRevision(from); ok {
		s.First = r.Main
	}
	if r, ok := ParseRevision(to); ok {
		s.Last = max(s.First, r.Main-1+min(r.Sub, 1))
	}
	return s
}

func (c *Contents) readSmall(w *boltfile.Walker, name string, value []byte) error {
	c.Buckets[name] = map[string][]byte{}
	return w.Bucket([]byte(name), value, func(key, value []byte) error {
		err := c.element(w.File, name, key, value)
		if err == nil {
			c.Buckets[name][string(key)] = bytes.Clone(value)
		}
		return err
	})
}

func (r *Reader) readKeys(c *Contents, w *boltfile.Walker, value []byte) error {
	w.Known = func(page uint64, from, to []byte) bool {
		known := r.leaves[page]
		if len(known) == 0 || !bytes.Equal(known[0].Bytes(), from) || bytes.Compare(known[len(known)-1].Bytes(), to) >= 0 {
			return false
		}
		if last := known[len(known)-1]; !w.MarkUpTo(page, last.offset+int64(last.size)) {
			return false // Reading the page reports the damage.
		}
		c.Records = append(c.Records, known...)
		return true
	}
	leaves, damaged := map[uint64][]*Record{}, []uint64{0} // an inline page has no number
	var keys keyChecker
	err := w.Bucket([]byte(BucketKey), value, func(key, value []byte) error {
		kv, err := keys.element(w.File, key, value)
		if err != nil {
			damaged = append(damaged, w.Leaf)
			w.Skip(key, key, err)
			return nil
		}
		record := newRecord(keys.last, kv, w.Offset, len(value))
		c.Records, leaves[w.Leaf] = append(c.Records, record), append(leaves[w.Leaf], record)
		return nil
	})
	for _, page := range damaged {
		delete(leaves, page)
	}
	if len(leaves) > len(r.leaves) {
		r.leaves = leaves
	}
	return err
}

// SetRecords replaces the records, and updates the revision to match.
func (c *Contents) SetRecords(records []*Record) {
	if c.Records, c.Revision = records, max(1, c.CompactRevision); len(records) > 0 {
		c.Revision = max(c.Revision, records[len(records)-1].Main)
	}
}

// UpTo returns the records up to a revision.
func (c *Contents) UpTo(revision int64) []*Record {
	return slices.Clip(c.Records[:sort.Search(len(c.Records), func(i int) bool { return c.Records[i].Main > revision })])
}

// Of returns the records of one revision.
func (c *Contents) Of(revision int64) []*Record { return c.UpTo(revision)[len(c.UpTo(revision-1)):] }

// Find returns a record, or nil.
func (c *Contents) Find(r Revision) *Record {
	if i, found := slices.BinarySearchFunc(c.Records, r, (*Record).Compare); found {
		return c.Records[i]
	}
	return nil
}
