package member

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

// etcd's database file shrinks only through defragmentation, which blocks the member and needs space for a second copy. These functions weigh
// the gain against that cost.

// IsNearQuota reports whether a database of the given size is so close to the member's quota that the next writes would raise NOSPACE again.
// The margin is a tenth of the quota, and at most 100 MiB.
func IsNearQuota(m *view.Member, size int64) bool {
	return m.Quota > 0 && size > m.Quota-min(100<<20, m.Quota/10)
}

// MinimumGain is the least number of free bytes that justifies a defragmentation. Smaller amounts appear with each commit, and pages are never full,
// so a lower limit would ask for defragmentation again and again.
const MinimumGain = 4 << 20

// IsWorthDefragmenting reports whether at least the fraction minimumFree of a database is free, and at least MinimumGain bytes.
func IsWorthDefragmenting(size, inUse int64, minimumFree float64) bool {
	free := size - inUse
	return size > 0 && free >= MinimumGain && float64(free) >= minimumFree*float64(size)
}

// SpaceToDefragment returns the free space that defragmentation needs. That is a copy of the data in use, and a tenth more for concurrent writes.
func SpaceToDefragment(inUse int64) int64 { return inUse + inUse/10 + 1<<20 }

// EstimateDefragmentation returns how long the member may need to defragment its database on a busy node.
func EstimateDefragmentation(m *view.Member) time.Duration {
	return estimate.SlowDefragmentation(m.DBInUse, m.MemoryLimit).Truncate(time.Second)
}
