package rebuild

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// hashes returns checksums of the keys that exist at the database's revision and at some earlier, rounded revisions, because members rarely
// stop at the same revision. Unlike etcd's own hash, the checksums do not depend on the progress of a compaction.
func hashes(c *backend.Contents) (all []v1alpha1.RestoreHash) {
	var total uint64
	sums, done := map[string]uint64{}, 0
	for _, bits := range []int{62, 14, 10, 7, 4, 2, 0} {
		revision := max(c.Revision>>bits<<bits, c.CompactRevision)
		if revision < 1 || (len(all) > 0 && all[len(all)-1].Revision == revision) {
			continue
		}
		records := c.UpTo(revision)
		for _, r := range records[done:] {
			var sum uint64
			if !r.Tombstone && r.Key != "" {
				sum = backend.KeySum(r.Key, r.Main, r.Lease, r.Value)
			}
			total, sums[r.Key] = total-sums[r.Key]+sum, sum
		}
		all, done = append(all, v1alpha1.RestoreHash{Revision: revision, Hash: fmt.Sprintf("%x", total)}), len(records)
	}
	return all
}
