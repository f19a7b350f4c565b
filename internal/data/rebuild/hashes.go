package rebuild

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// hashes are checksums of the keys that exist at the database's revision, and at some round ones before it, since members rarely stop at the same.
// Unlike etcd's own hash, they do not depend on how far a compaction has come.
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
				sum = backend.Sum(fmt.Appendln(nil, r.Key, r.Main, r.Lease, r.Value))
			}
			total, sums[r.Key] = total-sums[r.Key]+sum, sum
		}
		all, done = append(all, v1alpha1.RestoreHash{Revision: revision, Hash: fmt.Sprintf("%x", total)}), len(records)
	}
	return all
}
