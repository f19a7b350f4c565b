package rescue

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"slices"

	"go.etcd.io/bbolt"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
)

// fit says whether a base and the log are one history. IDs, terms and indexes do not show that: a cluster that is bootstrapped again with the same
// flags has the same ones. So the values in the base are compared with the puts in the entries that it has applied.
type fit struct {
	// values is how many the base has, old versions included, and matched how many of them were found in the log, in their order.
	// confirmed is how many of the others the snapshot has, too.
	values, matched, confirmed int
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
	// first is where the run of entries begins, and at the entry of the oldest revision that was matched so far, which is revision.
	first, at uint64
	revision  int64
	compacted int64
	// earlier are the runs before a gap, and crossed says that first is of one of those.
	earlier []raftlog.Run
	crossed bool
	// mayDeny says that authentication or an alarm can have denied any request, and ofSnapshot that the base is one.
	mayDeny, ofSnapshot bool
	// intactFrom is an entry after which no revision can have been compacted.
	intactFrom uint64
	// open counts the revisions since the last match that the run does not explain. They are older than it, unless an older one is in it.
	open      int
	openText  string
	openWhole bool // one of them is not compacted
	// related says that the snapshot is of the base's history from here back: it fits the log, or has a later revision in common with the base.
	related bool
	wrong   int
	seen    map[uint64]bool
}

// compare holds a base against the log. A snapshot that does not contradict that, if there is one, stands in for the entries that the log no longer has.
func (d *Data) compare(ctx context.Context, b, snapshot *Base) (fit, error) {
	index := b.ConsistentIndex
	if term := d.Log.Term(index); term != 0 && b.ConsistentTerm != 0 && term != b.ConsistentTerm {
		return fit{other: true, differs: fmt.Sprintf("its entry %d is of term %d, and that in the log of term %d", index, b.ConsistentTerm, term)}, nil
	}
	first := d.Log.Around(index).First
	c := &comparison{
		requests: d.requests, first: first, at: index + 1, revision: b.Revision + 1, intactFrom: index, compacted: b.CompactRevision,
		earlier: slices.DeleteFunc(d.Log.Runs(), func(r raftlog.Run) bool { return r.Last >= first }), seen: map[uint64]bool{}, ofSnapshot: b.Kind == Snapshot,
	}
	err := view(b.Path, func(tx *bbolt.Tx) error {
		c.mayDeny = c.denies || len(b.Alarms) > 0 || get(tx, bucketAuth, keyAuth) != nil
		if snapshot == nil {
			return c.walk(ctx, tx.Bucket([]byte(bucketKey)), nil)
		}
		c.related = snapshot.fit.proven
		return view(snapshot.Path, func(saved *bbolt.Tx) error {
			return c.walk(ctx, tx.Bucket([]byte(bucketKey)), saved.Bucket([]byte(bucketKey)))
		})
	})
	if err != nil {
		return fit{}, err
	}
	whole := first == 1 && d.fromBeginning()
	c.endRun(whole)
	if !c.mayDeny {
		// Not before a gap, which may hide that authentication or an alarm was turned off.
		c.findAbsent(max(c.intactFrom+1, first), index)
	}
	c.other = c.wrong > 0 && c.wrong >= c.matched+c.confirmed
	c.proven = c.matched > 0 || (whole && c.values == 0 && len(between(c.writes, 1, index)) == 0)
	if c.wrong > 1 {
		c.differs += ", and " + plural.Of(c.wrong-1, "more write") + " can't be matched"
	}
	return c.fit, nil
}

// walk visits the revisions of a base. saved has those of the snapshot; nil: there is none.
func (c *comparison) walk(ctx context.Context, keys, saved *bbolt.Bucket) error {
	if keys == nil {
		return nil
	}
	cursor := keys.Cursor()
	for id, kv := cursor.Last(); id != nil; id, kv = cursor.Prev() {
		// A deletion has no value to compare, and neither has what 'etcdutl snapshot restore --bump-revision' writes.
		key, value := keyValue(kv)
		if len(id) != revisionSize || len(key) == 0 {
			continue
		}
		if c.values++; c.values%1024 == 0 && ctx.Err() != nil {
			return ctx.Err()
		}
		var original []byte
		if saved != nil {
			original = saved.Get(id)
		}
		same := bytes.Equal(original, kv)
		c.related = c.related || same
		switch revision := int64(binary.BigEndian.Uint64(id)); {
		case c.related && original != nil && !same:
			c.wrong, c.differs = c.wrong+1, cmp.Or(c.differs, fmt.Sprintf("its value of key %.200q at revision %d is not the snapshot's", key, revision))
		case !c.match(revision, key, value) && same:
			c.confirmed++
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
func (c *comparison) match(revision int64, key, value []byte) bool {
	c.crossGaps(revision)
	last := c.at - 1
	if revision == c.revision {
		last = c.at // a transaction
	}
	known := len(c.seen)
	found := c.find(key, value, last)
	// After a gap, the entry may be that of a later revision with the same value, which was taken for one of the gap.
	witness := len(between(c.dated, found, found)) > 0 && (!c.crossed || len(c.seen) > known)
	switch {
	case found == 0:
		if c.open++; c.open == 1 {
			c.openText = fmt.Sprintf("its value of key %.200q at revision %d is not one that the log has written", key, revision)
		}
		c.openWhole = c.openWhole || revision > c.compacted
		return false
	case c.open > 0 && !witness:
		return false
	}
	c.contradict()
	c.matched, c.at, c.revision = c.matched+1, found, revision
	if revision > c.compacted {
		c.intactFrom = found
	}
	return true
}

// crossGaps goes on to an earlier run once a revision is too old for the gap after that: each entry makes one at most.
func (c *comparison) crossGaps(revision int64) {
	latest := int64(c.at) - (c.revision - revision)
	for n := len(c.earlier); n > 0 && latest <= int64(c.earlier[n-1].Last); n-- {
		c.endRun(false)
		c.first, c.at, c.revision = c.earlier[n-1].First, uint64(max(latest, 0)), revision
		c.earlier, c.crossed = c.earlier[:n-1], true
	}
}

// endRun judges the revisions that are still open. whole: nothing is older than the run.
func (c *comparison) endRun(whole bool) {
	// One that is not compacted is older than the run only if all entries before the last match have failed, or were taken for a gap's.
	// A snapshot without any match may follow only denied requests, and is not used anyway without the user's word.
	unproven := c.ofSnapshot && c.matched == 0 && c.mayDeny
	skipped := !c.crossed && !unproven && len(between(c.dated, c.first, c.at-1)) > c.matched
	if whole || (c.openWhole && skipped) {
		c.contradict()
	}
	if c.openWhole || c.compacted <= 0 {
		c.intactFrom = c.first - 1
	}
	c.open, c.openWhole = 0, false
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
	// A value from before the run can be kept only until the key gets another. One that it got in an earlier run may have been replaced in the gap.
	if firstValue >= c.first {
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

// findAbsent counts the puts among some entries that the base must have, and has not.
func (c *comparison) findAbsent(first, last uint64) {
	for _, p := range c.plain {
		if p.index >= first && p.index <= last && !c.seen[p.hash] {
			c.wrong, c.differs = c.wrong+1, cmp.Or(c.differs, fmt.Sprintf("it lacks the value that entry %d of the log has written", p.index))
		}
	}
}
