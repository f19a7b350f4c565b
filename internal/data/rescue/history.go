package rescue

import (
	"cmp"
	"context"
	"encoding/binary"
	"fmt"

	"go.etcd.io/bbolt"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
)

// fit says whether a base and the log are one history. IDs, terms and indexes do not show that: a cluster that is bootstrapped again with the same
// flags has the same ones. So the values in the base are compared with the puts in the entries that it has applied.
type fit struct {
	// values is how many the base has, old versions included, and matched how many of them were found in the log, in their order.
	values, matched int
	// differs says how the two contradict each other. other: in so much that they are not one history.
	differs string
	other   bool
	// proven says that they share a write, or that neither has any.
	proven bool
}

// comparison walks back through the revisions of a base and through the log.
type comparison struct {
	*requests
	fit
	// first is where the log begins, and at the entry of the oldest revision that was matched so far, which is revision.
	first, at uint64
	revision  int64
	compacted int64
	// intactFrom is an entry after which no revision can have been compacted.
	intactFrom uint64
	// open counts the revisions since the last match that the log does not explain. They are older than the log, unless an older one is in it.
	open      int
	openText  string
	openWhole bool // one of them is not compacted
	wrong     int
	seen      map[uint64]bool
}

func (d *Data) compare(ctx context.Context, b *Base) (fit, error) {
	index := b.ConsistentIndex
	if term := d.Log.Term(index); term != 0 && b.ConsistentTerm != 0 && term != b.ConsistentTerm {
		return fit{other: true, differs: fmt.Sprintf("its entry %d is of term %d, and that in the log of term %d", index, b.ConsistentTerm, term)}, nil
	}
	c := &comparison{
		requests: d.requests, first: d.Log.Around(index).First, at: index + 1, intactFrom: index, compacted: b.CompactRevision, seen: map[uint64]bool{},
	}
	denies := c.denies || len(b.Alarms) > 0
	err := view(b.Path, func(tx *bbolt.Tx) error {
		denies = denies || get(tx, bucketAuth, keyAuth) != nil
		return c.walk(ctx, tx.Bucket([]byte(bucketKey)))
	})
	if err != nil {
		return fit{}, err
	}
	whole := c.first == 1 && d.fromBeginning()
	// An open revision that is not compacted is older than the log only if all entries before the last match have failed.
	if whole || (c.openWhole && len(between(c.dated, c.first, c.at-1)) > c.matched) {
		c.contradict()
	}
	if c.openWhole || c.compacted <= 0 {
		c.intactFrom = c.first - 1
	}
	if !denies {
		c.findAbsent(index)
	}
	c.other = c.wrong > 0 && c.wrong >= c.matched
	c.proven = c.matched > 0 || (whole && c.values == 0 && len(between(c.writes, 1, index)) == 0)
	if c.wrong > 1 {
		c.differs += ", and " + plural.Of(c.wrong-1, "more write") + " can't be matched"
	}
	return c.fit, nil
}

func (c *comparison) walk(ctx context.Context, keys *bbolt.Bucket) error {
	if keys == nil {
		return nil
	}
	cursor := keys.Cursor()
	for revision, kv := cursor.Last(); revision != nil; revision, kv = cursor.Prev() {
		// A deletion has no value to compare, and neither has what 'etcdutl snapshot restore --bump-revision' writes.
		if key, value := keyValue(kv); len(revision) == revisionSize && len(key) > 0 {
			c.match(int64(binary.BigEndian.Uint64(revision)), key, value)
		}
		if c.values%1024 == 0 && ctx.Err() != nil {
			return ctx.Err()
		}
	}
	return nil
}

// keyValue reads an mvccpb.KeyValue without copying it.
func keyValue(kv []byte) (key, value []byte) {
	const keyField, valueField = 1, 5
	for len(kv) > 0 {
		field, _, size := protowire.ConsumeField(kv)
		if size < 0 {
			return nil, nil
		}
		_, _, tag := protowire.ConsumeTag(kv)
		switch field {
		case keyField:
			key, _ = protowire.ConsumeBytes(kv[tag:])
		case valueField:
			value, _ = protowire.ConsumeBytes(kv[tag:])
		default:
		}
		kv = kv[size:]
	}
	return key, value
}

// match looks for the last entry that can have made a revision. That is never before the true one, so no older revision is deprived of its own.
func (c *comparison) match(revision int64, key, value []byte) {
	c.values++
	last := c.at - 1
	if revision == c.revision {
		last = c.at // a transaction
	}
	found := c.find(key, value, last)
	switch {
	case found == 0:
		if c.open++; c.open == 1 {
			c.openText = fmt.Sprintf("its value of key %.200q at revision %d is not one that the log has written", key, revision)
		}
		c.openWhole = c.openWhole || revision > c.compacted
	case c.open == 0 || len(between(c.dated, found, found)) > 0:
		c.contradict()
		c.matched, c.at, c.revision = c.matched+1, found, revision
		if revision > c.compacted {
			c.intactFrom = found
		}
	}
}

// find returns the last entry up to one that puts a value. 0: none.
func (c *comparison) find(key, value []byte, last uint64) uint64 {
	keyHash := c.keyHash(key)
	firstValue, put := c.keys[keyHash]
	if !put {
		return 0
	}
	lastOf := func(entries []uint64, last uint64) uint64 {
		if entries = between(entries, c.first, last); len(entries) > 0 {
			return entries[len(entries)-1]
		}
		return 0
	}
	hash := c.putHash(keyHash, value)
	if len(c.puts[hash]) > 0 {
		c.seen[hash] = true
		return max(lastOf(c.puts[hash], last), lastOf(c.puts[keyHash], last))
	}
	// A value from before the log can be kept only until the key gets another.
	if firstValue > 0 {
		last = min(last, firstValue)
	}
	return lastOf(c.puts[keyHash], last)
}

// contradict counts the open revisions as wrong.
func (c *comparison) contradict() {
	if c.open > 0 {
		c.wrong, c.differs = c.wrong+c.open, cmp.Or(c.differs, c.openText)
	}
	c.open, c.openWhole = 0, false
}

// findAbsent counts the puts up to an entry that the base must have, and has not.
func (c *comparison) findAbsent(last uint64) {
	for _, p := range c.plain {
		if p.index > c.intactFrom && p.index <= last && !c.seen[p.hash] {
			c.wrong, c.differs = c.wrong+1, cmp.Or(c.differs, fmt.Sprintf("it lacks the value that entry %d of the log has written", p.index))
		}
	}
}
