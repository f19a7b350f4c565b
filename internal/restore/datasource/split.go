package datasource

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Members that lose their volumes can bootstrap a second cluster, which then accepts writes. Two histories cannot be merged, so a restore
// keeps only one. This file tells the user which histories are left out, and whether they contain writes.

// OtherHistories returns the histories of a split cluster that are not restored. It returns nil if the cluster is not split.
func OtherHistories(v *restore.View) []history.History {
	if IsExternal(v) {
		return history.OtherSides(v.Data, nil)
	}
	return history.OtherSides(v.Data, MemberData(v))
}

// NeedsSide reports whether the cluster is split, and the user has yet to choose a side by naming a member or an archive. A snapshot or a backup
// replaces all sides, but only if no side serves, or in a return.
func NeedsSide(v *restore.View) bool {
	if !history.IsSplit(v.Data) || v.Request.Member != "" || v.Request.Source == v1alpha1.RestoreFromArchive {
		return false
	}
	return v.Request.Source == v1alpha1.RestoreFromSurvivor || (v.HasAnyServed() && !v.IsReturn())
}

// MayHaveWrites reports whether clients may have written to a history. A cluster without writes has revision 1. If clients write to a serving
// history before its members stop, the second survey finds those writes.
func MayHaveWrites(h history.History) bool {
	return slices.ContainsFunc(h, func(d *v1alpha1.RestoreData) bool { return history.MaxRevision(d) != 1 || restore.IsTrue(d.V2Keys) })
}

// DescribeHistory names the members of a history, its revision, and the time of its last write.
func DescribeHistory(v *restore.View, h history.History) string {
	var names []string
	var revision int64
	serving := false
	for _, d := range h {
		names, revision, serving = append(names, d.Member), max(revision, d.Revision), serving || v.HasServed(d.Member)
	}
	slices.SortFunc(names, model.CompareNatural)
	facts := fmt.Sprintf("revision %d", revision)
	switch {
	case serving:
		facts += ", still accepting writes"
	case h[0].WrittenAt != nil:
		facts += ", last written " + restore.FormatTime(h[0].WrittenAt.Time)
	}
	return strings.Join(names, ", ") + " (" + facts + ")"
}
