package health

import (
	"cmp"
	"slices"
)

// rank says how near a finding is to the cause of the trouble.
type rank int

const (
	// unrelated: it is about no member that is down. That includes the complaints of members that serve.
	unrelated rank = iota
	// consequence: a member runs, and does not serve. Most such members only miss the others.
	consequence
	// failsSilently: a member does not run or vote, and nothing says why.
	failsSilently
	// inOwnLog: a member that is down says why.
	inOwnLog
	// isObserved: a node, a claim, a volume or a certificate shows why.
	isObserved
	// byTask: a task has stopped it.
	byTask
)

// observations are the findings that explain by themselves why their member is down.
var observations = []Code{NodeLost, ClaimMissing, DataVolumeReadOnly, VolumeMismatch}

// sort puts the worst finding first, and among equally bad ones the cause before its consequences.
func (j *verdictJudge) sort() {
	for i, f := range j.report.Findings {
		j.report.Findings[i].rank = cmp.Or(f.rank, j.rank(f))
	}
	slices.SortStableFunc(j.report.Findings, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(a.Severity.rank(), b.Severity.rank()), cmp.Compare(leads(b.Code), leads(a.Code)), cmp.Compare(b.rank, a.rank), cmp.Compare(b.took, a.took))
	})
}

func (j *verdictJudge) rank(f Finding) rank {
	i := slices.IndexFunc(j.report.Members, func(m MemberReport) bool { return m.Name == f.Subject })
	if i < 0 || j.report.Members[i].ready() || f.Severity == Notice {
		return unrelated
	}
	m, dg := &j.report.Members[i], j.voters.diagnoser
	d := dg.diagnose(m.Member)
	// A volume that is nearly full explains less than a fatal error does.
	full := f.Code == DataVolumeFull && d.weight() < 5
	stranded := m.Claim.Value.NoNode && m.unscheduled()
	switch namesCause := f.cause != "" || slices.Contains(explained, f.Code); {
	case slices.Contains(observations, f.Code), full, namesCause && (m.explained || d.is(inObjects) || stranded):
		return isObserved
	case namesCause && d.weight() >= 5:
		return inOwnLog
	case m.NoPod && j.createdBefore(m.Member) != "":
		return consequence
	case dg.stands(m.Member), f.Code == MemberNotStarted, f.Code == MemberNotVoting, m.Reason == string(PublisherGone), givesNoAnswer(*m) && !d.aboutPeers():
		return failsSilently
	}
	return consequence
}

// leads orders findings of equal severity: first those that decide the verdict, then an alarm, which stops the writes of all members.
func leads(c Code) int {
	switch c {
	case ClusterSplit, DuplicateMemberID:
		return 4
	case DataCorrupt:
		return 3
	case QuorumLost, QuorumUnknown:
		return 2
	case AlarmRaised, AlarmOfRemovedMember:
		return 1
	default:
		return 0
	}
}
