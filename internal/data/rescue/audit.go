package rescue

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
)

// audit looks for writes that are missing from a database. The WAL contains requests, but not their results. So the audit goes backwards
// through the entries that the database has applied, and evaluates each entry against the keys as they were at that time.
type audit struct {
	*requests
	keys *keyspace
	// first is the entry with which the run begins.
	first  uint64
	denial denial
	visits int

	// possible contains the revisions that the cluster may have had after the next entry to visit. Each revision maps to the number of
	// later writes that must have been denied. There can be several revisions, because a repeated request succeeds only once. The map is
	// nil when the revisions are no longer followed.
	possible map[int64]int
	// guessing is true if the real revision may have been dropped from possible.
	guessing bool

	// changed contains the keys that a visited entry may have brought to their final state, and deleted contains the deleted ranges.
	// expired is true if a lease was revoked whose keys may be older than the run. All other keys already had their final state, which is
	// known even for compacted revisions.
	changed map[string]bool
	deleted map[keyRange]bool
	expired bool

	// misfit is the last entry that does not match the revisions, or 0 if all entries match. below is the revision that the audit had
	// reached there.
	misfit uint64
	below  int64
	// unapplied is the first entry whose write the last revision lacks, and undeleted has the keys that such entries delete.
	unapplied uint64
	undeleted map[string]bool
	// unwritten has the keys that may lack a put of a visited entry.
	unwritten map[string]bool
	// excused counts the missing writes that etcd may have denied. gaveUp is the entry at which the audit became too ambiguous to continue.
	excused int
	gaveUp  uint64
}

// Limits that keep an audit's time linear.
const maxPossibleRevisions, maxRanges = 16, 256

func (d *Data) audit(ctx context.Context, keys *keyspace) (*audit, error) {
	a := &audit{
		requests: d.requests, keys: keys, first: d.Log.Around(keys.ConsistentIndex).First, denial: newDenial(keys.Contents, d.requests),
		possible: map[int64]int{keys.Revision: 0}, changed: map[string]bool{}, deleted: map[keyRange]bool{}, undeleted: map[string]bool{},
		unwritten: map[string]bool{},
	}
	return a, d.Log.Backward(ctx, a.first, keys.ConsistentIndex, func(e *raftpb.Entry) error {
		if index := e.GetIndex(); len(between(a.writes, index, index)) > 0 {
			r := requestOf(e)
			a.followRevisions(index, r)
			a.followKeys(index, r)
		}
		return nil
	})
}

// followRevisions steps back over an entry. The entry has either created the following revision, or changed nothing.
func (a *audit) followRevisions(index uint64, r *pb.InternalRaftRequest) {
	oldest := max(1, a.keys.CompactRevision)
	if _, reached := a.possible[oldest]; a.possible == nil || (reached && index < a.compactions[oldest]) {
		a.possible = nil
		return
	}
	before, revisions := map[int64]int{}, slices.Sorted(maps.Keys(a.possible))
	allow := func(revision int64, denied int) {
		if known, is := before[revision]; !is || denied < known {
			before[revision] = denied
		}
	}
	for _, revision := range revisions {
		denied, records := a.possible[revision], a.keys.Of(revision)
		if revision > oldest && a.effectOf(r, index, revision-1, nil).canProduce(records) {
			allow(revision-1, denied)
			// No earlier entry can have created this revision, unless that entry is older than the run and nothing was written since.
			if slices.ContainsFunc(records, func(r *backend.Record) bool { return a.writerOf(r) == index }) {
				a.guessing = len(between(a.dated, a.first, index-1)) < maxPossibleRevisions
				break
			}
		}
		if !a.effectOf(r, index, revision, nil).writes() {
			allow(revision, denied)
		} else if a.denial.isPossible(index, r.GetHeader()) {
			allow(revision, denied+1)
		}
		if len(before) >= maxPossibleRevisions {
			a.guessing = true
			break
		}
	}
	switch a.possible = nil; {
	case len(before) > 0:
		a.possible, a.excused = before, slices.Min(slices.Collect(maps.Values(before)))
	case a.guessing:
		a.gaveUp = index
	default:
		a.misfit, a.below = index, revisions[0]
	}
}

// followKeys steps back over an entry. The entry cannot have written a key that was last changed before the entry.
func (a *audit) followKeys(index uint64, r *pb.InternalRaftRequest) {
	operations(r, func(p *pb.PutRequest) {
		switch key := string(p.GetKey()); {
		case a.changed[key]:
		case canPutProduce(p, a.last(key)):
			a.changed[key] = true
		case a.last(key) == nil && (a.isNeverDeleted(key) || (hasLease(a.keys.Contents, p.GetLease()) && !a.mayBeInDeletedRange(key))):
			a.unwritten[key] = true
		}
	}, func(d *pb.DeleteRangeRequest) {
		if r := (keyRange{string(d.GetKey()), string(d.GetRangeEnd())}); r.end != "" {
			a.deleted[r] = true
		} else if a.last(r.key) == nil {
			a.changed[r.key] = true
		}
	})
	if revoke := r.GetLeaseRevoke(); revoke != nil {
		_, granted := a.leaseEvent(revoke.GetID(), a.first, index-1)
		a.expired = a.expired || !granted
	}
	if e := a.effectOf(r, index, a.keys.Revision, a.isUnchanged); e.writes() && !a.denial.isPossible(index, r.GetHeader()) {
		a.unapplied = index
		for key, put := range e.changes {
			a.undeleted[key] = a.undeleted[key] || put == nil
			a.unwritten[key] = true
		}
	}
}

func (a *audit) last(key string) *backend.Record { return a.keys.at(key, a.keys.Revision) }

func (a *audit) isUnchanged(key string) bool {
	if a.last(key) != nil {
		return !a.changed[key]
	}
	return !a.expired && a.isNeverDeleted(key)
}

// isNeverDeleted reports whether no visited entry can have deleted a missing key, provided that the key had no lease before.
func (a *audit) isNeverDeleted(key string) bool {
	return !a.changed[key] && !a.leased[a.keyHash(key)] && !a.mayBeInDeletedRange(key)
}

func (a *audit) mayBeInDeletedRange(key string) bool {
	if len(a.deleted) > maxRanges {
		return true
	}
	for r := range a.deleted {
		if r.has(key) {
			return true
		}
	}
	return false
}

// affectedKeys returns, in order, the keys that may be missing or old. It leaves out the keys that the WAL has deleted.
func (a *audit) affectedKeys() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(a.unwritten)), func(key string) bool { return a.undeleted[key] })
}

// flaw describes what the database lacks. It returns an empty string if nothing is known to be missing.
func (a *audit) flaw() string {
	if own := a.keys.flaw(); own != "" {
		return own
	}
	if index := cmp.Or(a.misfit, a.unapplied); index > 0 {
		return fmt.Sprintf("an unknown number of writes is missing, including entry %d of the WAL", index)
	}
	return a.leaseFlaw()
}
