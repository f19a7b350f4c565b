package rebuild

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// hashes returns checksums of the keys that exist at the database's revision and at some earlier, rounded revisions, because members rarely
// stop at the same revision. It also returns the checkpoints, which reach further back, and the checkpoints at the ends of other copies. Unlike
// etcd's own hash, the checksums do not depend on the progress of a compaction.
func hashes(c *backend.Contents, ends []int64) (recent []v1alpha1.RestoreHash, sums restore.Checksums) {
	var revisions []int64
	for _, bits := range []int{62, 14, 10, 7, 4, 2, 0} {
		if revision := max(c.Revision>>bits<<bits, c.CompactRevision); revision >= 1 {
			revisions = append(revisions, revision)
		}
	}
	round := history.CheckpointRevisions(c.CompactRevision, c.Revision)
	ends = slices.DeleteFunc(slices.Clone(ends), func(end int64) bool { return end < max(c.CompactRevision, 2) || end > c.Revision })
	totals := sumKeys(c, slices.Concat(revisions, ends, round))
	for _, revision := range slices.Compact(revisions) {
		recent = append(recent, v1alpha1.RestoreHash{Revision: revision, Hash: fmt.Sprintf("%x", totals[revision].all)})
	}
	checkpoint := func(revision int64) uint32 { return totals[revision].withoutLeases }
	return recent, restore.Checksums{
		Checkpoints: history.FormatCheckpoints(round, checkpoint), EndCheckpoints: history.FormatCheckpoints(ends, checkpoint),
		Compacted: max(0, c.CompactRevision), Auth: c.Auth(),
	}
}

// keySum is the checksum of one key, or the sum of many. A checkpoint ignores the leases, because etcd-druid's delta snapshots lose them.
type keySum struct {
	all           uint64
	withoutLeases uint32
}

// sumKeys returns the checksum of the keys at each revision. It passes over the records once.
func sumKeys(c *backend.Contents, revisions []int64) map[int64]keySum {
	var total keySum
	sums, totals, done := map[string]keySum{}, map[int64]keySum{}, 0
	for _, revision := range slices.Sorted(slices.Values(revisions)) {
		records := c.UpTo(revision)
		for _, r := range records[done:] {
			var sum keySum
			if !r.Tombstone && r.Key != "" {
				sum.all = backend.KeySum(r.Key, r.Main, r.Lease, r.Value)
				if sum.withoutLeases = uint32(sum.all); r.Lease != 0 {
					sum.withoutLeases = uint32(backend.KeySum(r.Key, r.Main, 0, r.Value))
				}
			}
			before := sums[r.Key]
			total = keySum{total.all - before.all + sum.all, total.withoutLeases - before.withoutLeases + sum.withoutLeases}
			sums[r.Key] = sum
		}
		totals[revision], done = total, len(records)
	}
	return totals
}

// checksumsOf returns the checksums of a database whose pages were checked. ends lists further revisions.
func checksumsOf(ctx context.Context, database string, ends []int64) (sums restore.Checksums, err error) {
	f, err := os.Open(database)
	if err != nil {
		return sums, fmt.Errorf("hashing the keys: %w", err)
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return sums, fmt.Errorf("hashing the keys: %w", err)
	}
	b, err := boltfile.Open(ctx, f, info.Size(), errors.New)
	if err != nil {
		return sums, fmt.Errorf("hashing the keys: %w", err)
	}
	contents := new(backend.Reader).Read(b)
	if err := errors.Join(ctx.Err(), contents.Damage); err != nil {
		return sums, fmt.Errorf("hashing the keys: %w", err)
	}
	_, sums = hashes(contents, ends)
	return sums, nil
}
