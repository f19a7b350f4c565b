package upgrade

import (
	"slices"
	"strconv"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// A member that runs 3.6 can still have log entries from 3.5, which wrote member attributes and the cluster version as v2 requests. etcd 3.6
// converts those requests, but 3.7 panics on them at every start. A member replays only the entries after its last raft snapshot, and a quiet
// cluster may not have taken a snapshot since 3.5. The upgrade therefore adds harmless entries until each member takes one.

// needsSnapshot reports whether the members' logs may contain requests that the new version cannot read. etcd 3.5 writes such requests, and etcd 3.7
// panics on them.
func needsSnapshot(i *view.Image, members []view.Member) bool {
	return safety.Minor(i.Version) == "3.7" && slices.ContainsFunc(members, func(m view.Member) bool { return safety.Minor(m.Version) == "3.6" })
}

// defaultSnapshotCount is etcd's --snapshot-count since 3.6.
const defaultSnapshotCount = 10000

// countEntriesForSnapshot returns how many log entries make each member write a snapshot to disk.
func countEntriesForSnapshot(snapshotCount string) int {
	n, err := strconv.Atoi(snapshotCount)
	if err != nil || n < 0 {
		n = defaultSnapshotCount
	}
	return n + 100 // A member checks the count after each batch of entries, not after each entry.
}
