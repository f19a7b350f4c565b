package loss

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A restore tells the user that nothing is lost only if that is proven, because a lost volume may have had writes of which no trace is left.
// etcd acknowledges a write after a quorum has stored the write. With 3 voters, any 2 complete WALs therefore contain all acknowledged writes,
// but 1 may not.

// IsProvenComplete reports whether the source has every acknowledged write. That is proven if every possible quorum includes a voter whose WAL was
// read to the end. Each acknowledged write is then in one of those WALs, and therefore in the newest WAL. A final archive stands for its member.
func IsProvenComplete(v *restore.View) bool {
	data, source := v.Data, ""
	isFinal := func(a *v1alpha1.RestoreArchive) bool {
		isSameVoter := func(d v1alpha1.RestoreData) bool { return d.MemberID == a.Data.MemberID && !history.IsEmpty(&d) }
		isWhole := a.Data.State == v1alpha1.RestoreDataSound || a.Data.Recovery == v1alpha1.RecoveryWhole
		return restore.IsTrue(a.Final) && isWhole && !slices.ContainsFunc(data, isSameVoter)
	}
	switch a := datasource.RequestedArchive(v); {
	case !datasource.IsExternal(v):
		if source = datasource.MemberData(v).Member; coversEveryQuorum(data, source, v.Published) {
			return true
		}
	case a != nil && isFinal(a):
		data, source = withMember(data, a.Data, "archive "+a.Name)
	default:
		return false
	}
	for i := range v.Archives {
		if a := &v.Archives[i]; isFinal(a) && !history.HasNoWrites(&a.Data) {
			data, _ = withMember(data, a.Data, "archive "+a.Name)
		}
	}
	return coversEveryQuorum(data, source, v.Published)
}

func coversEveryQuorum(data []v1alpha1.RestoreData, member string, published int64) bool {
	source := restore.DataOf(data, member)
	// The proof needs the source's WAL and voters. Any sign of later writes or of different data also invalidates the proof.
	if len(source.Voters) == 0 || published > history.MaxRevision(source) || history.IsSurpassed(data, source) {
		return false
	}
	if IsDisputed(data, source) || ListUncompared(data, source) != nil {
		return false
	}
	read := 0
	for _, d := range history.ListVoters(data, source, source) {
		if d.State == v1alpha1.RestoreDataSound || d.Recovery == v1alpha1.RecoveryWhole {
			read++
		}
	}
	// The WALs overlap every quorum if the unread voters are too few to form one. If the voters may have changed, a full majority is required.
	// etcd adds or removes one voter at a time, and a majority from before such a change overlaps every quorum after that change.
	quorum := model.Quorum(len(source.Voters))
	if source.Unapplied > 0 { // An unapplied entry may change the voters.
		return read >= quorum
	}
	return read > len(source.Voters)-quorum
}

// ListUncompared returns the voters whose data could not be compared with the source. Equal terms do not prove one history, so such a voter may
// have writes of its own.
func ListUncompared(data []v1alpha1.RestoreData, source *v1alpha1.RestoreData) (names []string) {
	for i := range data {
		d := &data[i]
		isFormerVoter := restore.IsTrue(d.Removed) || restore.IsTrue(d.Superseded)
		isVoter := !isFormerVoter && !restore.IsTrue(d.Learner) && history.MayBeVoter(d, source.Voters)
		hasData := d.State == v1alpha1.RestoreDataUnknown || d.Recovery != "" || (history.IsReadable(d) && !history.HasNoWrites(d))
		if _, agree := history.CompareContents(d, source); d != source && isVoter && hasData && !agree {
			names = append(names, d.Member)
		}
	}
	return names
}
