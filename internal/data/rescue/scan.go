package rescue

import (
	"math"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
)

// scannedRuns has the records of all leaf pages in a file, whether a commit leads to them or not. Each run has neighbouring records of one page.
//
// etcd removes records only when it compacts. So a record after the last compaction is valid wherever it is found. An older record may be in a
// free page, and may belong to a key that was deleted, because the compaction has also removed the record of the deletion.
type scannedRuns [][]*backend.Record

// hasMetaBucket reports whether the commit shows which entry it has applied, and how far it was compacted.
func (b *Base) hasMetaBucket() bool {
	return b.ConsistentIndex > 0 && !slices.Contains(b.Incomplete, backend.BucketMeta)
}

// compactionLimit returns the highest revision up to which a compaction may have removed records from the file.
func (d *Data) compactionLimit(commit *Base) int64 {
	if !commit.hasMetaBucket() {
		return math.MaxInt64
	}
	limit := commit.CompactRevision
	for revision := range d.requests.compactions { // The commit may be older than other pages of the file.
		limit = max(limit, revision)
	}
	return limit
}

func isInSpans(spans []backend.Span, revision int64) bool {
	_, found := slices.BinarySearchFunc(spans, revision, func(s backend.Span, revision int64) int {
		switch {
		case s.Last < revision:
			return -1
		case s.First > revision:
			return 1
		}
		return 0
	})
	return found
}

func compareRecords(a, b *backend.Record) int { return a.Compare(b.Revision) }

// safeRecords returns, in order, the records that a commit lacks and that no compaction can have removed, and the deletions in its holes.
func (s scannedRuns) safeRecords(commit *Base, compacted int64) (safe []*backend.Record) {
	// If etcd has started without some revisions, it has given their numbers to other writes. The two histories must not be mixed.
	fork := int64(math.MaxInt64)
	for _, run := range s {
		for _, r := range run {
			switch readable := commit.Find(r.Revision); {
			case readable == nil && (r.Main > compacted || (r.Tombstone && isInSpans(commit.Holes, r.Main))):
				safe = append(safe, r)
			case readable != nil && readable.Key != r.Key && r.Main > compacted:
				fork = min(fork, r.Main)
			}
		}
	}
	slices.SortStableFunc(safe, compareRecords)
	return slices.DeleteFunc(safe, func(r *backend.Record) bool { return r.Main >= fork })
}

// salvageableRecords returns all records except those that a compaction is known to have removed. It keeps every deletion.
func (s scannedRuns) salvageableRecords(commit *Base, compacted int64) []*backend.Record {
	records := slices.Concat(s...)
	slices.SortStableFunc(records, compareRecords)
	isSkipped, isOnlyInHoles := s.findSkipped(records), isDamagedOnlyInHoles(commit, records, compacted)
	// A compaction that removes a version of a key also removes all earlier versions.
	removedUpTo := map[string]int64{}
	for i, r := range records {
		isOutsideHoles := isOnlyInHoles && !isInSpans(commit.Holes, r.Main)
		if r.Main <= compacted && (isSkipped[i] || isOutsideHoles) && commit.Find(r.Revision) == nil {
			removedUpTo[r.Key] = r.Main
		}
	}
	return slices.DeleteFunc(records, func(r *backend.Record) bool { return !r.Tombstone && r.Main <= removedUpTo[r.Key] })
}

// findSkipped reports for each of the sorted records whether a page has an earlier and a later record side by side. That page was written after
// the record was removed.
func (s scannedRuns) findSkipped(sorted []*backend.Record) []bool {
	// skippedUntil has, for the first record of each skipped range, the position after that range.
	skippedUntil := make([]int, len(sorted)+1)
	for _, run := range s {
		for i := 1; i < len(run); i++ {
			next := backend.Revision{Main: run[i-1].Main, Sub: run[i-1].Sub + 1}
			from, _ := slices.BinarySearchFunc(sorted, next, (*backend.Record).Compare)
			to, _ := slices.BinarySearchFunc(sorted, run[i].Revision, (*backend.Record).Compare)
			skippedUntil[from] = max(skippedUntil[from], to)
		}
	}
	isSkipped, until := make([]bool, len(sorted)), 0
	for i := range sorted {
		until = max(until, skippedUntil[i])
		isSkipped[i] = i < until
	}
	return isSkipped
}

// isDamagedOnlyInHoles reports whether the commit seems to be complete outside of its holes. A stale page hides records without leaving a hole,
// and a hole at the end hides the signs of a stale page.
func isDamagedOnlyInHoles(commit *Base, scanned []*backend.Record, compacted int64) bool {
	holes := commit.Holes
	if len(holes) == 0 || holes[len(holes)-1].Last == math.MaxInt64 || !commit.hasMetaBucket() {
		return false
	}
	return !slices.ContainsFunc(scanned, func(r *backend.Record) bool {
		return r.Main > compacted && !isInSpans(holes, r.Main) && commit.Find(r.Revision) == nil
	})
}
