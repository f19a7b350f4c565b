package rebuild

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// hashes returns checksums of the keys that exist at the database's revision and at some earlier, rounded revisions, because members rarely
// stop at the same revision. It also returns the checkpoints, which reach further back. Unlike etcd's own hash, the checksums do not depend
// on the progress of a compaction.
func hashes(c *backend.Contents, ends ...int64) (recent []v1alpha1.RestoreHash, checkpoints string) {
	var revisions []int64
	for _, bits := range []int{62, 14, 10, 7, 4, 2, 0} {
		if revision := max(c.Revision>>bits<<bits, c.CompactRevision); revision >= 1 {
			revisions = append(revisions, revision)
		}
	}
	totals := sumKeys(c, slices.Concat(revisions, ends, history.CheckpointRevisions(c.CompactRevision, c.Revision)))
	for _, revision := range slices.Compact(revisions) {
		recent = append(recent, v1alpha1.RestoreHash{Revision: revision, Hash: fmt.Sprintf("%x", totals[revision])})
	}
	return recent, history.FormatCheckpoints(c.CompactRevision, c.Revision, func(revision int64) uint32 { return uint32(totals[revision]) }, ends...)
}

// sumKeys returns the checksum of the keys at each revision. It passes over the records once.
func sumKeys(c *backend.Contents, revisions []int64) map[int64]uint64 {
	var total uint64
	sums, totals, done := map[string]uint64{}, map[int64]uint64{}, 0
	for _, revision := range slices.Sorted(slices.Values(revisions)) {
		records := c.UpTo(revision)
		for _, r := range records[done:] {
			var sum uint64
			if !r.Tombstone && r.Key != "" {
				sum = backend.KeySum(r.Key, r.Main, r.Lease, r.Value)
			}
			total, sums[r.Key] = total-sums[r.Key]+sum, sum
		}
		totals[revision], done = total, len(records)
	}
	return totals
}

// checkpointsOf returns the checkpoints of a database whose pages were checked. ends lists further revisions.
func checkpointsOf(ctx context.Context, database string, ends []int64) (string, error) {
	f, err := os.Open(database)
	if err != nil {
		return "", fmt.Errorf("hashing the keys: %w", err)
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return "", fmt.Errorf("hashing the keys: %w", err)
	}
	b, err := boltfile.Open(ctx, f, info.Size(), errors.New)
	if err != nil {
		return "", fmt.Errorf("hashing the keys: %w", err)
	}
	contents := new(backend.Reader).Read(b)
	if err := errors.Join(ctx.Err(), contents.Damage); err != nil {
		return "", fmt.Errorf("hashing the keys: %w", err)
	}
	_, checkpoints := hashes(contents, ends...)
	return checkpoints, nil
}
