package rescue

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
)

// fit says whether a base and the log are one history. IDs, terms and indexes do not show that: a cluster that is bootstrapped again with the same
// flags has the same ones. So the values in the base are compared with the puts in the entries that it has applied.
type fit struct {
	// values is how many the base has, old versions included, and matched how many of them were found in the log, in their order.
	// confirmed is how many of the others the snapshot has, too, and wrong how many contradict either.
	values, matched, confirmed, wrong int
	// altered is the first revision whose value the log contradicts. 0: none.
	altered int64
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
	// open counts the revisions since the last match that the run does not explain. They are older than it, unless an older one is in it.
	open      int
	openText  string
	openFirst int64
	openWhole bool // one of them is not compacted
	// related says that the snapshot is of the base's history from here back: it fits the log, or has a later revision in common with the base.
	related bool
	seen    map[uint64]bool
}

// compare holds a base against the log. A snapshot that does not contradict that, if there is one, stands in for the entries that the log no longer has.
func (d *Data) compare(b, snapshot *Base) fit {
	index := b.ConsistentIndex
	if term := d.Log.Term(index); term != 0 && b.ConsistentTerm != 0 && term != b.ConsistentTerm {
		return fit{other: true, differs: fmt.Sprintf("its entry %d is of term %d, and that in the WAL of term %d", index, b.ConsistentTerm, term)}
	}
	first := d.Log.Around(index).First
	c := &comparison{
		requests: d.requests, first: first, at: index + 1, revision: b.Revision + 1, compacted: b.CompactRevision,
		earlier: slices.DeleteFunc(d.Log.Runs(), func(r raftlog.Run) bool { return r.Last >= first }), seen: map[uint64]bool{}, ofSnapshot: b.Kind == Snapshot,
	}
	c.mayDeny = len(c.switches) > 0 || len(b.Alarms) > 0 || b.Buckets[bucketAuth][keyAuth] != nil
	saved := &backend.Contents{}
	if snapshot != nil {
		c.related, saved = snapshot.fit.proven, snapshot.Contents
	}
	c.walk(b.Records, saved)
	whole := first == 1 && d.fromBeginning()
	c.endRun(whole)
	c.other = c.wrong > 0 && c.wrong >= c.matched+c.confirmed
	c.proven = c.matched > 0 || (whole && c.values == 0 && len(between(c.writes, 1, index)) == 0)
	if c.wrong > 1 {
		c.differs += ", and " + plural.Of(c.wrong-1, "more write") + " can't be matched"
	}
	return c.fit
}

// walk visits the records of a base. saved has those of the snapshot.
func (c *comparison) walk(records []*backend.Record, saved *backend.Contents) {
	for _, r := range slices.Backward(records) {
		// A deletion has no value to compare, and neither has what 'etcdutl snapshot restore --bump-revision' writes.
		if r.Tombstone || r.Key == "" {
			continue
		}
		c.values++
		original := saved.Find(r.Revision)
		same := r.Equal(original)
		c.related = c.related || same
		switch {
		case c.related && original != nil && !same:
			c.wrong, c.differs = c.wrong+1, cmp.Or(c.differs, fmt.Sprintf("its value of key %.200q at revision %d is not the snapshot's", r.Key, r.Main))
		case !c.match(r.Main, r.Key, r.Value) && same:
			c.confirmed++
		}
	}
}

// match looks for the last entry that can have made a revision. That is never before the true one, so no older revision is deprived of its own.
func (c *comparison) match(revision int64, key string, value uint64) bool {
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
			c.openText = fmt.Sprintf("its value of key %.200q at revision %d is not one that the WAL has written", key, revision)
		}
		c.openFirst, c.openWhole = revision, c.openWhole || revision > c.compacted
		return false
	case c.open > 0 && !witness:
		return false
	}
	c.contradict()
	c.matched, c.at, c.revision = c.matched+1, found, revision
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
	c.open, c.openWhole = 0, false
}

// find returns the last entry up to one that puts a value. 0: none.
func (c *comparison) find(key string, value, last uint64) uint64 {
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
		c.wrong, c.altered, c.differs = c.wrong+c.open, c.openFirst, cmp.Or(c.differs, c.openText)
	}
	c.open, c.openWhole = 0, false
}
