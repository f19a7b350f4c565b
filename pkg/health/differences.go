package health

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// recordedDifferences reports the differences that earlier comparisons have proven. A comparison by --hash is newer, and takes their place.
func (j *databaseJudge) recordedDifferences() {
	if j.report.Wanted.Or(1) == 0 {
		return
	}
	hashed := j.others(model.Member{}, func(m model.Member) bool { return m.Live.Value.Hash != nil })
	var disputed []string
	var dispute *model.Comparison
	for i := range j.report.Members {
		m := &j.report.Members[i].Member
		c := j.report.LastComparison(m)
		isComparedNow := m.Live.Value.Hash != nil && j.report.HashesCompared && len(hashed) > 1
		switch {
		case c == nil, isComparedNow:
		case c.Result == model.ComparisonDiffers:
			j.reportDifferingMember(*m, c)
		case c.Result == model.ComparisonDisputed:
			disputed, dispute = append(disputed, m.Name), c
		}
	}
	if dispute != nil {
		j.reportDispute(disputed, dispute)
	}
}

func (j *databaseJudge) reportDifferingMember(m model.Member, c *model.Comparison) {
	j.corruptFound = true
	j.markDiffering(m.Name)
	const keep = "copy the data of every member; most likely the majority's data is right. Then replace this member while the others hold quorum"
	j.find(HashesDiffer, Critical, m.Name, "has other data than the majority: "+j.describeComparison(c), j.replaceDiffering(keep, m))
}

// reportDispute reports members that have different data, where no majority shows which data is right.
func (j *databaseJudge) reportDispute(names []string, c *model.Comparison) {
	subject := "the members have different data, and no majority shows whether the data of " + plural.Enumerate(names) + " is right"
	next := advice.Do("copy the data of every member, and do not replace any member until you know which data is right").Then(j.advisor.compareMembers())
	empty := j.report.EmptyMajority()
	if i := slices.IndexFunc(names, func(name string) bool { return slices.Contains(empty.Older, name) }); i >= 0 {
		subject = "the data of " + names[i] + " differs from that of a majority that started empty"
		next = j.recovery.keepDataOf(*j.report.Member(names[i]), empty.Empty)
	}
	j.corruptFound = true
	j.find(HashesDiffer, Critical, "", subject+": "+j.describeComparison(c), next)
}

func (j *databaseJudge) describeComparison(c *model.Comparison) string {
	return fmt.Sprintf("task %s compared the hashes at revision %d%s", c.Task, c.Revision, j.ago(c.At))
}

// markDiffering shows in a member's row that its data differs. A member that is down keeps that reason.
func (j *databaseJudge) markDiffering(name string) {
	for i := range j.report.Members {
		if m := &j.report.Members[i]; m.Name == name && m.Health == MemberHealthy {
			m.set(MemberUnhealthy, string(HashesDiffer), "has other data than the majority")
		}
	}
}
