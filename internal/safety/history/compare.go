package history

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A restore should start from the newest log. As in a raft election, the log with the later term is newer, and the index decides within a
// term.

// CompareLogs orders the data of one history by the last log entry. The result is positive if a is newer.
func CompareLogs(a, b *v1alpha1.RestoreData) int {
	// The term is reliable only if it was read from a WAL. A running member reports its current term, which failed elections raise without adding an
	// entry. A database without its WAL may have no term. IsFromLiveStatus is true in both cases. Comparing such terms could prefer a lagging member, so
	// the revisions are compared first. A revision decides only if the other member cannot reach that revision with its unapplied entries.
	byRevision := isComparable(a) && isComparable(b) && (IsFromLiveStatus(a) || IsFromLiveStatus(b))
	switch {
	case byRevision && a.Revision > MaxRevision(b):
		return 1
	case byRevision && b.Revision > MaxRevision(a):
		return -1
	}
	return cmp.Or(cmp.Compare(a.Term, b.Term), cmp.Compare(a.Index, b.Index))
}

// compareAsSource returns a positive number if a is a better source than b. It prefers data without an alarm, then the newer log, and then a voter's
// data.
func compareAsSource(a, b *v1alpha1.RestoreData) int {
	penalty := map[bool]int{true: 1}
	preferUnset := func(x, y *bool) int { return penalty[isTrue(y)] - penalty[isTrue(x)] }
	return cmp.Or(preferUnset(a.Alarmed, b.Alarmed), CompareLogs(a, b), preferUnset(a.Removed, b.Removed), preferUnset(a.Learner, b.Learner))
}

// IsSurpassed reports whether another member has later log entries than d.
func IsSurpassed(data []v1alpha1.RestoreData, d *v1alpha1.RestoreData) bool {
	return slices.ContainsFunc(data, func(o v1alpha1.RestoreData) bool { return !isTrue(o.Superseded) && CompareLogs(&o, d) > 0 })
}

// CompareHashes compares two members' hashes at the last revision for which both have a hash. The returned revision is 0 if there is no such revision.
func CompareHashes(a, b *v1alpha1.RestoreData) (revision int64, equal bool) {
	return compareLast(a.Hashes, b.Hashes)
}

func compareLast(a, b []v1alpha1.RestoreHash) (revision int64, equal bool) {
	for _, h := range slices.Backward(a) {
		if slices.ContainsFunc(b, func(o v1alpha1.RestoreHash) bool { return o.Revision == h.Revision }) {
			return h.Revision, slices.Contains(b, h)
		}
	}
	return 0, false
}

// IsContinued reports whether a finished restore lets prune consider a member's old volume (safety.RulePruneOnlyReplaced). The result gives no
// permission to a restore. Only members' logs can be compared, so the result is false after a restore from an external source.
func IsContinued(r *v1alpha1.TaskRestore, member string) bool {
	source, d := DataOf(r.Data, r.Source), DataOf(r.Data, member)
	isIntact := func(d *v1alpha1.RestoreData) bool { return d != nil && d.State == v1alpha1.RestoreDataSound }
	// A restore does not copy the keys of the v2 API, so the old volume has their only copy.
	if isTrue(r.FromBackup) || !isIntact(source) || !isIntact(d) || isTrue(d.V2Keys) {
		return false
	}
	oneHistory := slices.ContainsFunc(Group(r.Data), func(h History) bool { return slices.Contains(h, source) && slices.Contains(h, d) })
	return oneHistory && CompareLogs(d, source) <= 0 && d.Revision <= MaxRevision(source)
}
