package restore

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// History is the data of members whose logs continue each other, the best first. Members that lost their volumes and bootstrapped again have a
// history of their own, often under the same cluster ID and member IDs.
type History []*v1alpha1.RestoreData

// Histories groups the readable data. The history with the highest revision is the first: terms and indexes compare only within one.
func Histories(data []v1alpha1.RestoreData) []History {
	var all History
	for i := range data {
		if readable(&data[i]) {
			all = append(all, &data[i])
		}
	}
	slices.SortStableFunc(all, func(a, b *v1alpha1.RestoreData) int { return cmp.Compare(last(b), last(a)) })
	var histories []History
	for _, d := range all {
		apart := func(o *v1alpha1.RestoreData) bool { return contradicts(all, d, o) || contradicts(all, o, d) }
		if i := slices.IndexFunc(histories, func(h History) bool { return !slices.ContainsFunc(h, apart) }); i >= 0 {
			histories[i] = append(histories[i], d)
		} else {
			histories = append(histories, History{d})
		}
	}
	for _, h := range histories {
		slices.SortFunc(h, func(a, b *v1alpha1.RestoreData) int {
			return cmp.Or(compareData(b, a), model.CompareNatural(a.Member, b.Member))
		})
	}
	return histories
}

// contradicts says that raft can't have led to a in the cluster that has written b.
func contradicts(all History, a, b *v1alpha1.RestoreData) bool {
	switch {
	case differ(a.ClusterID, b.ClusterID), differ(a.Origin, b.Origin), overwrote(a, b):
		return true
	case isTrue(a.Served) && isTrue(b.Served):
		return !votes(b, a.Voters) // --force-new-cluster keeps the IDs and the log
	case !steady(a) || !steady(b):
		return false
	case applied(a) >= applied(b):
		return a.Revision < b.Revision || model.Outruns(a.Revision-b.Revision, applied(a)-applied(b))
	case !lacks(a, b):
		return false
	case a.Term > b.Term:
		return true // the leader of a later term has every committed entry
	}
	// A log that no longer has its beginning can't be compared with a new one. But a quorum must have what it has applied.
	voters := slices.DeleteFunc(slices.Clone(all), func(o *v1alpha1.RestoreData) bool {
		young := isTrue(o.Served) || (o.Origin != "" && b.Origin == "")
		return !young || !lacks(o, b) || differ(o.ClusterID, b.ClusterID) || !votes(o, b.Voters)
	})
	return len(b.Voters) > 0 && len(voters) >= model.Quorum(len(b.Voters))
}

// overwrote says that a leader of a later term has written a's log where b has committed entries. Members that have lost their data can elect one that lags.
func overwrote(a, b *v1alpha1.RestoreData) bool {
	return slices.ContainsFunc(a.Terms, func(later v1alpha1.RestoreTerm) bool {
		return slices.ContainsFunc(b.Terms, func(t v1alpha1.RestoreTerm) bool { return later.Term > t.Term && later.First <= t.Last })
	})
}

func differ[T ~string](a, b T) bool { return a != "" && b != "" && a != b }

// applied is the last entry that the database has.
func applied(d *v1alpha1.RestoreData) int64 { return d.Index - d.Unapplied }

// answered says that the numbers are a running member's answer: its current term and its commit index, not the end of its log.
func answered(d *v1alpha1.RestoreData) bool {
	return d.State != v1alpha1.RestoreDataSound && d.WrittenAt == nil
}

// steady says that index and revision can be compared with those of others. A running learner follows a leader, although it does not serve.
func steady(d *v1alpha1.RestoreData) bool {
	return d.Index > 0 && !isTrue(d.Alarmed) && !(answered(d) && isTrue(d.Learner))
}

// lacks says that the log of a ends before an entry that b has applied.
func lacks(a, b *v1alpha1.RestoreData) bool {
	return a.Index > 0 && a.Index < applied(b) && (!answered(a) || isTrue(a.Served))
}

// together says that two members have served as one cluster.
func together(a, b *v1alpha1.RestoreData) bool {
	served := isTrue(a.Served) && isTrue(b.Served)
	sameCluster := a.ClusterID != "" && a.ClusterID == b.ClusterID && !differ(a.Origin, b.Origin)
	return served && sameCluster && votes(a, b.Voters) && votes(b, a.Voters)
}

// compareLogs orders the data of one history by its last entry.
func compareLogs(a, b *v1alpha1.RestoreData) int {
	// A running member reports its current term, which elections raise without an entry. A database without its WAL may know no term.
	byRevision := steady(a) && steady(b) && (answered(a) || answered(b))
	switch {
	case byRevision && a.Revision > last(b):
		return 1
	case byRevision && b.Revision > last(a):
		return -1
	}
	return cmp.Or(cmp.Compare(a.Term, b.Term), cmp.Compare(a.Index, b.Index))
}

// compareData orders the data of one history, the best last: without an alarm, with the later entries, and of equal logs that of a voter.
func compareData(a, b *v1alpha1.RestoreData) int {
	unless := func(x, y *bool) int {
		switch {
		case isTrue(x) == isTrue(y):
			return 0
		case isTrue(x):
			return -1
		}
		return 1
	}
	return cmp.Or(unless(a.Alarmed, b.Alarmed), compareLogs(a, b), unless(a.Removed, b.Removed), unless(a.Learner, b.Learner))
}

// MarkAlarms notes on the members' data which alarms are raised for it. known has the alarms that each member knows of, by its name. A member
// may have stopped before it learned of its own.
func MarkAlarms(data []v1alpha1.RestoreData, known map[string][]model.Alarm) {
	for i := range data {
		d := &data[i]
		var raised []string
		for j := range data {
			if by := &data[j]; i == j || (by.ClusterID == d.ClusterID && applied(by) > applied(d)) {
				for _, a := range known[by.Member] {
					if a.MemberID == string(d.MemberID) || (a.MemberID == "" && i == j) { // without an ID etcd could not tell which member is corrupt
						raised = append(raised, a.Type)
					}
				}
			}
		}
		switch {
		case !usable(d) || len(raised) == 0:
		case slices.Contains(raised, "CORRUPT"):
			d.State, d.Alarmed = v1alpha1.RestoreDataCorrupt, new(true)
			d.Message = "alarm CORRUPT is raised, so keys may be wrong or missing: it is restored only with --from member=" + d.Member
		case d.Message == "":
			d.Message = "alarm " + raised[0] + " is raised"
		default:
			d.Message += "; alarm " + raised[0] + " is raised"
		}
	}
}

// MarkSuperseded notes which data an earlier restore to fewer members has left behind, unless a person has named it. It would count as the other side
// of a split.
func MarkSuperseded(data []v1alpha1.RestoreData, named string) {
	for i := range data {
		d := &data[i]
		if d.Member != named && slices.ContainsFunc(data, func(by v1alpha1.RestoreData) bool { return supersedes(&by, d) }) {
			d.Superseded, d.Alarmed, d.Recovery, d.Message = new(true), nil, "", "it is left from before an earlier restore"
		}
	}
}

// supersedes says that one member's data is restored, and that the cluster of the other can't have accepted a write since.
func supersedes(restored, old *v1alpha1.RestoreData) bool {
	lists := func(member string) bool {
		return slices.ContainsFunc(restored.Voters, func(v v1alpha1.RestoreVoter) bool { return v.Name == member })
	}
	leftBehind := slices.DeleteFunc(slices.Clone(old.Voters), func(v v1alpha1.RestoreVoter) bool { return lists(v.Name) })
	if isTrue(old.Served) || len(old.Voters) == 0 || len(leftBehind) >= model.Quorum(len(old.Voters)) {
		return false
	}
	return restored.ClusterID != old.ClusterID && restoredBetween(last(old), restored.Revision) && lists(restored.Member) && !lists(old.Member)
}
