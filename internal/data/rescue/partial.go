package rescue

import (
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
)

// addReadable adds a base with the records that the last commits still lead to. The earlier commit fills the holes of the later one.
func (d *Data) addReadable(ctx context.Context, commits []*Base) error {
	own := d.Bases[0]
	commits = slices.DeleteFunc(slices.Clone(commits), func(b *Base) bool { return b.ConsistentIndex == 0 })
	if len(commits) == 0 || own.flawless() || own.fit.wrong > 0 || own.fit.other {
		return nil // there is no more to read than the database gives as it is
	}
	last := commits[0]
	records := slices.Clone(last.Records)
	for _, previous := range commits[1:] {
		for _, hole := range last.Holes {
			records = append(records, previous.UpTo(hole.Last)[len(previous.UpTo(hole.First-1)):]...)
		}
	}
	b, err := d.piece(ctx, ReadablePages, last, records)
	if b == nil {
		return err
	}
	if len(last.Holes) > 0 {
		b.losses = slices.Insert(b.losses, 0, "the pages with "+spansText(last.Holes)+" can't be read: keys that were last written then may be missing or old, "+
			"and deleted ones may return")
	} else if last.fit.differs != "" {
		b.losses = slices.Insert(b.losses, 0, "the database has lost writes: "+last.fit.differs)
	}
	d.Bases, own.replaced = append(d.Bases, b), true
	return nil
}

// addSalvaged adds a base with the records of all pages. The other buckets are those of the commit that has applied most.
func (d *Data) addSalvaged(ctx context.Context, commits []*Base, scanned []*backend.Record) error {
	last := d.Bases[0].derive(Salvaged, &backend.Contents{Incomplete: []string{backend.BucketMeta}})
	for _, b := range commits {
		if b.ConsistentIndex > last.ConsistentIndex {
			last = b
		}
	}
	b, err := d.piece(ctx, Salvaged, last, slices.Concat(last.Records, scanned))
	if b != nil {
		b.losses = slices.Insert(b.losses, 0, "the keys are also taken from free pages: deleted keys may return, and others may be missing, old or altered")
		d.Bases = append(d.Bases, b)
	}
	return err
}

// piece makes a base of records in any order, and of the other buckets of a commit. Nil: there is no key.
func (d *Data) piece(ctx context.Context, m Method, commit *Base, records []*backend.Record) (*Base, error) {
	c := withRecords(commit.Contents, d.distinct(records))
	applied := d.lastWriter(c)
	for revision, index := range d.requests.compactions {
		if revision <= c.Revision && index <= applied { // the commit may be older than the records
			c.CompactRevision = max(c.CompactRevision, revision)
		}
	}
	c = d.align(c)
	a, err := d.audit(ctx, newKeyspace(c))
	if err != nil {
		return nil, err
	}
	var losses []string
	if missing := gaps(c); len(missing) > 0 {
		losses = append(losses, "the writes of "+spansText(missing)+" are missing")
	}
	deleted := func(r *backend.Record) bool {
		event, logged := d.requests.leaseEvent(r.Lease, 0, c.ConsistentIndex)
		revokedEarlier := len(d.requests.leases[r.Lease]) == 0 && len(commit.Incomplete) == 0 && !hasLease(c, r.Lease)
		// A key in a page that is in use outweighs the bucket of the leases, which may be stale.
		revoked := (logged && !event.granted) || (revokedEarlier && commit.Find(r.Revision) == nil)
		return a.undeleted[r.Key] || (r.Lease != 0 && revoked)
	}
	// A history with gaps must not be served, so the base is compacted.
	c.CompactRevision = c.Revision
	if c.SetRecords(slices.DeleteFunc(a.keys.current(), deleted)); len(c.Records) == 0 {
		return nil, nil
	}
	if n := d.setLeases(newKeyspace(c)); n > 0 {
		losses = append(losses, fmt.Sprintf("the TTL of %s is lost, and set to %d seconds", plural.Of(n, "lease"), unknownTTL))
	}
	first, last := min(c.ConsistentIndex, commit.ConsistentIndex)+1, max(c.ConsistentIndex, commit.ConsistentIndex)
	unchanged := d.Log.Around(last).First <= first && len(between(d.requests.settings, first, last)) == 0
	if len(commit.Incomplete) > 0 || !unchanged {
		losses = append(losses, "leases, members, users and roles may be missing or old, and authentication may be off")
	}
	b := commit.derive(m, c)
	b.State, b.losses = Sound, append(losses, "transactions in the WAL that depend on what is lost have another result")
	b.DBSize = max(b.DBSize, d.Bases[0].size)
	return b, nil
}

// lastWriter is the last entry that is known to have made one of the records.
func (d *Data) lastWriter(c *backend.Contents) uint64 {
	for _, r := range slices.Backward(c.Records) {
		if writer := d.requests.writerOf(r); writer > 0 {
			return writer
		}
	}
	return 0
}

// align finds the entry after which the WAL continues pieced records. That is before their first gap, if the WAL can make all later ones again.
func (d *Data) align(c *backend.Contents) *backend.Contents {
	all := d.cut(c, c.Revision, math.MaxUint64)
	if all == nil || d.Log.Around(all.ConsistentIndex).Last < c.ConsistentIndex {
		return c
	}
	if missing := gaps(all); len(missing) > 0 {
		before := d.cut(all, missing[0].First-1, all.ConsistentIndex)
		if before != nil && d.Log.Around(before.ConsistentIndex).Last >= all.ConsistentIndex && !lacksKeyOf(newKeyspace(before), all.Records) {
			return before
		}
	}
	return all
}

// distinct sorts records, and chooses one of each revision: the first, unless the WAL tells more. A value can be overwritten in a free page, and an
// etcd that has started without some revisions has given their numbers to later writes.
func (d *Data) distinct(records []*backend.Record) (all []*backend.Record) {
	slices.SortStableFunc(records, func(a, b *backend.Record) int { return a.Compare(b.Revision) })
	for _, r := range records {
		if len(all) == 0 || all[len(all)-1].Compare(r.Revision) != 0 {
			all = append(all, r)
			continue
		}
		chosen := &all[len(all)-1]
		writer, other := d.requests.writerOf(r), d.requests.writerOf(*chosen)
		better := writer < other
		if r.Key == (*chosen).Key && min(writer, other) == 0 {
			better = writer > 0
		}
		if better {
			*chosen = r
		}
	}
	return all
}
