package history

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The survey describes a member's data either from its files or from the running member's status. The choice of the source, the count of a quorum
// and the stated loss must interpret that record in the same way, so they share these definitions.

// IsUsable reports whether the data counts toward a quorum, and may be restored without being named by the user.
func IsUsable(d *v1alpha1.RestoreData) bool {
	return (d.State == v1alpha1.RestoreDataSound || d.State == v1alpha1.RestoreDataInUse) && !isTrue(d.Superseded)
}

// IsReadable reports whether the data can be restored without recovery.
func IsReadable(d *v1alpha1.RestoreData) bool { return IsUsable(d) || isTrue(d.Alarmed) }

// IsRecoverable reports whether the data is corrupt, but can be restored in whole or in part without a snapshot. Examples are a database without its
// WAL, and a WAL that goes back to the first write.
func IsRecoverable(d *v1alpha1.RestoreData) bool { return d != nil && d.Recovery.Suffices() }

// IsEmpty reports whether a member bootstraps a cluster when it starts, or has bootstrapped and never had a leader. Pass nil for a member without a
// PVC.
func IsEmpty(d *v1alpha1.RestoreData) bool {
	if d == nil || d.State == v1alpha1.RestoreDataLost {
		return true
	}
	// etcd bootstraps if it finds no WAL. A bootstrapped member stays at term 1 and revision 1 until the first election.
	withoutWAL := d.State == v1alpha1.RestoreDataCorrupt && d.WrittenAt == nil && !isTrue(d.Alarmed)
	return withoutWAL || (IsUsable(d) && d.Term == 1 && d.Revision == 1)
}

// HasNoWrites reports whether a member has certainly never accepted a write. Such a member may have had a leader, and may have the users and roles
// that a chart creates at each installation, because those requests make no revision.
func HasNoWrites(d *v1alpha1.RestoreData) bool {
	// A running member does not report the end of its WAL. DataPath shows that a worker has read the WAL.
	isWALKnown := !IsFromLiveStatus(d) || d.DataPath != "" || d.Term == 1
	return IsUsable(d) && MaxRevision(d) == 1 && isWALKnown && !isTrue(d.V2Keys)
}

// MayBeVoter reports whether the data can belong to one of the voters. It compares IDs, because a member that was replaced while it was down has the
// name of its successor. It returns true if an ID is unknown.
func MayBeVoter(d *v1alpha1.RestoreData, voters []v1alpha1.RestoreVoter) bool {
	return d.MemberID == "" || len(voters) == 0 || slices.ContainsFunc(voters, func(v v1alpha1.RestoreVoter) bool { return v.ID == "" || v.ID == d.MemberID })
}

// IsFromLiveStatus reports whether the numbers come from a running member's status. The term is then the current term, and the index is the commit
// index. Neither describes the end of the log.
//
// Despite its name, the function also returns true for other data of which no WAL was read, such as a database that has lost its WAL.
func IsFromLiveStatus(d *v1alpha1.RestoreData) bool {
	return d.State != v1alpha1.RestoreDataSound && d.WrittenAt == nil
}

// isComparable reports whether the index and the revision can be compared with those of other members. A running learner is excluded, because a
// learner may be following a leader although the learner does not serve.
func isComparable(d *v1alpha1.RestoreData) bool {
	return d.Index > 0 && !isTrue(d.Alarmed) && !(IsFromLiveStatus(d) && isTrue(d.Learner))
}

// AppliedIndex returns the index of the last entry that the database has applied.
func AppliedIndex(d *v1alpha1.RestoreData) int64 { return d.Index - d.Unapplied }

// MaxRevision returns the highest revision that the data can reach when the rest of its WAL is applied.
func MaxRevision(d *v1alpha1.RestoreData) int64 {
	if d.Term == 1 { // A cluster has no leader in term 1, so the entries only list the members.
		return d.Revision
	}
	return d.Revision + d.Unapplied
}

// Select returns the members' data that passes a test.
func Select(data []v1alpha1.RestoreData, passes func(*v1alpha1.RestoreData) bool) (all History) {
	for i := range data {
		if passes(&data[i]) {
			all = append(all, &data[i])
		}
	}
	return all
}

// DataOf returns the surveyed data of a member, or nil if none is recorded.
func DataOf(all []v1alpha1.RestoreData, member string) *v1alpha1.RestoreData {
	i := slices.IndexFunc(all, func(d v1alpha1.RestoreData) bool { return d.Member == member })
	if i < 0 {
		return nil
	}
	return &all[i]
}

func isTrue(b *bool) bool { return b != nil && *b }

// MaxKnownIDs is how many member IDs surveyed data lists. A list of that length may be incomplete.
const MaxKnownIDs = 48
