package datasource

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Without a quorum, etcd cannot provide an agreed member list, and each volume has the list from the time when its member stopped. The newest
// of these lists determines the size of the cluster, and whose data counts toward a quorum.

// NewestMemberList returns the newest data that contains a member list, or nil. If a member's data is restored, the other sides of a split are
// ignored.
func NewestMemberList(v *restore.View) (newest *v1alpha1.RestoreData) {
	var otherSide history.History
	if !IsExternal(v) {
		otherSide = slices.Concat(OtherHistories(v)...)
	}
	for i := range v.Data {
		switch d := &v.Data[i]; {
		case len(d.Voters) == 0, restore.IsTrue(d.Superseded), slices.Contains(otherSide, d):
		// Revisions decide if their ranges do not overlap, and otherwise the logs decide. With equal logs, the member that has applied more entries
		// may have applied a later change of the members.
		case newest == nil, d.Revision > history.MaxRevision(newest):
			newest = d
		case newest.Revision <= history.MaxRevision(d) && cmp.Or(history.CompareLogs(d, newest), cmp.Compare(history.AppliedIndex(d), history.AppliedIndex(newest))) > 0:
			newest = d
		}
	}
	return newest
}
