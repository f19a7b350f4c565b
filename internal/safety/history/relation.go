package history

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A reinstalled cluster has the names and the IDs of its predecessor, and counts its revisions from 1 again. A restore adds Bump to the
// revision. A higher revision is therefore newer only within one history, and one history needs evidence (safety rule 21). An equal
// cluster ID is no evidence, because etcdutl derives the ID from the peer URLs and the token.

// Relation says how one copy of data relates to another copy.
type Relation int

const (
	// Unknown means that nothing shows whether the copies have one history, or which copy is newer.
	Unknown Relation = iota
	// Older means that the other copy has every write of this copy, and may have more.
	Older
	// Equal means that both copies have the same writes.
	Equal
	// Newer is the opposite of Older.
	Newer
	// Other means that the copies belong to different histories, so that each copy may have writes that the other copy lacks.
	Other
)

// IsRanked reports whether the copies are known to have one history, and an order.
func (r Relation) IsRanked() bool { return r != Unknown && r != Other }

// Copy is what is known about a member's volume, a running member, an archive, a snapshot or a backup. Index is 0 for a copy without a log.
// In the state Unknown, Revision is a lower bound.
type Copy struct {
	*v1alpha1.RestoreData
	// Line is equal for copies that a task's record links to one history. It is empty if only the data can tell.
	Line string
}

// Of returns the copy that surveyed data is.
func Of(d *v1alpha1.RestoreData) Copy { return Copy{RestoreData: d} }

// Compare returns the relation of a to b. Times play no part.
func Compare(a, b Copy) Relation {
	// Data without writes is the beginning of every history.
	if !isBlank(a) && !isBlank(b) {
		if kinship := findKinship(a, b); kinship != Equal {
			return kinship
		}
	}
	// The log of data without writes may belong to another cluster, and says nothing about writes that are only in the other copy's WAL.
	if relation := rank(a, b); relation != Equal || isBlank(a) == isBlank(b) {
		return relation
	}
	return Unknown
}

// IsAhead reports whether a would be newer than b if both copies had one history.
func IsAhead(a, b Copy) bool { return rank(a, b) == Newer }

// Contains reports whether a is proven to have every write of b. Changes of users and leases make no revision, so among copies with equal
// revisions, the log decides.
func Contains(a, b Copy) bool {
	relation := Compare(a, b)
	order, _ := orderLogs(a, b)
	return relation == Newer || (relation == Equal && order >= 0)
}

func isBlank(c Copy) bool { return MaxRevision(c.RestoreData) == 1 && !isUnread(c) }

func isUnread(c Copy) bool { return c.State == v1alpha1.RestoreDataUnknown }

// findKinship returns Equal for one history, and otherwise Other or Unknown.
func findKinship(a, b Copy) Relation {
	both := History{a.RestoreData, b.RestoreData}
	switch {
	case Contradicts(both, both[0], both[1]), Contradicts(both, both[1], both[0]):
		return Other
	case a.Line != "" && a.Line == b.Line, compareEntries(a.RestoreData, b.RestoreData) == Equal:
		return Equal
	// The survey of an earlier release has recorded only the first request, which does not rule out a later fork.
	case a.Origin != "" && a.Origin == b.Origin && a.Entries+b.Entries == "":
		return Equal
	// A database lists every member that its cluster has had. Equal hashes would only show that both clusters were restored from one source.
	case haveNoCommonMember(a, b):
		return Other
	}
	switch revision, isEqual := compareChecksums(a, b); {
	case revision <= 1:
		return Unknown
	case isEqual && revision >= min(a.Revision, b.Revision):
		return Equal
	case isEqual:
		return Unknown // The copies have a common ancestor. A rollback may have forked the history afterwards.
	case a.Index > 0 && b.Index > 0:
		return Unknown // The logs do not contradict each other, so a value may only have changed on a disk.
	}
	return Other
}

func haveNoCommonMember(a, b Copy) bool {
	isComplete := func(c Copy) bool { return len(c.KnownIDs) > 0 && len(c.KnownIDs) < MaxKnownIDs }
	return isComplete(a) && isComplete(b) && !slices.ContainsFunc(a.KnownIDs, func(id v1alpha1.EtcdID) bool { return slices.Contains(b.KnownIDs, id) })
}

// compareChecksums compares the keys at the last revision for which both copies have a hash or a checkpoint. The revision is 0 if there is none.
func compareChecksums(a, b Copy) (revision int64, isEqual bool) {
	revision, isEqual = compareLast(a.Hashes, b.Hashes)
	if checked, agree := compareLast(parseCheckpoints(a.Checkpoints), parseCheckpoints(b.Checkpoints)); checked > revision {
		return checked, agree
	}
	return revision, isEqual
}

// rank orders two copies of one history.
func rank(a, b Copy) Relation {
	aHasAll := !isUnread(b) && b.Revision > 0 && a.Revision >= MaxRevision(b.RestoreData)
	bHasAll := !isUnread(a) && a.Revision > 0 && b.Revision >= MaxRevision(a.RestoreData)
	order, isKnown := orderLogs(a, b)
	switch {
	case aHasAll && a.Revision > MaxRevision(b.RestoreData):
		return Newer
	case bHasAll && b.Revision > MaxRevision(a.RestoreData):
		return Older
	case aHasAll && bHasAll:
		return Equal
	// The revisions overlap, because a copy has unapplied entries. A longer log without further writes is not newer.
	case !isKnown:
		return Unknown
	case order > 0 && !bHasAll:
		return Newer
	case order < 0 && !aHasAll:
		return Older
	}
	return Equal
}

// orderLogs returns a positive number if the log of a is the later one.
func orderLogs(a, b Copy) (order int, isKnown bool) {
	// A running member reports its commit index. Only the volume shows where the log ends.
	hasLog := func(c Copy) bool { return c.Index > 0 && (!IsFromLiveStatus(c.RestoreData) || c.DataPath != "") }
	switch {
	case !hasLog(a) || !hasLog(b):
		return 0, false
	case IsFromLiveStatus(a.RestoreData) || IsFromLiveStatus(b.RestoreData):
		return cmp.Compare(a.Index, b.Index), true // Failed elections may have raised the term.
	}
	return CompareLogs(a.RestoreData, b.RestoreData), true
}
