package checks

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These checks report members whose data differs, by the hashes of --hash or by the comparison that a task has recorded.

// hashPoint says what a hash covers. Hashes are comparable only at the same point, and then between all versions of etcd.
type hashPoint struct{ revision, compacted int64 }

// checkHashes reports the members whose keys differ, and the members whose keys were to be compared but were not.
func (ck *Checker) checkHashes() {
	groups := map[hashPoint]map[uint32][]string{}
	compactions := map[int64]bool{}
	for _, m := range ck.State.Members() {
		h := m.Live.Value.Hash
		if h == nil {
			ck.reportMissingHash(*m.Member)
			continue
		}
		p := hashPoint{h.Revision, h.CompactRevision}
		compactions[p.compacted] = true
		if groups[p] == nil {
			groups[p] = map[uint32][]string{}
		}
		groups[p][h.Hash] = append(groups[p][h.Hash], m.Name)
	}
	if len(groups) > 1 {
		// The hashes of --hash are always comparable, but those from other sources need not be.
		severity := finding.Notice
		if len(compactions) > 1 {
			severity = finding.Warning // A member with other data may reject a compaction.
		}
		ck.found.Add(finding.HashesNotCompared, severity, "", "hashes cannot be compared: the members were hashed or compacted at different revisions", advice.Do("run the command again in a minute"))
	}
	points := slices.SortedFunc(maps.Keys(groups), func(a, b hashPoint) int {
		return cmp.Or(cmp.Compare(a.revision, b.revision), cmp.Compare(a.compacted, b.compacted))
	})
	for _, p := range points {
		if by := groups[p]; len(by) > 1 {
			ck.reportDifference(p, by)
		}
	}
	ck.effects.HashesCompared = len(groups) == 1
}

// reportMissingHash says why a member has no hash, if a hash was requested.
func (ck *Checker) reportMissingHash(m model.Member) {
	switch l := m.Live.Value; {
	case l.HashErr == "":
		// There is neither a hash nor an error, so no hash was requested from this member.
	case l.Damaged:
		ck.effects.IsCorrupt = true
		ck.found.Add(finding.DataCorrupt, finding.Critical, m.Name, l.HashErr, ck.advisor.Replacement.ReplaceDiffering("save a snapshot of every other member",
			"Then replace this member while the other members have quorum", m))
	case l.Cure != "" && (l.Serves || l.Denied):
		ck.found.Add(finding.HashesNotCompared, finding.Warning, m.Name, "the keys were not compared: "+l.HashErr,
			advice.Do("this does not mean that the data differs. To compare the keys, "+l.Cure))
	case l.Serves, l.Denied:
		// The user requested a comparison, so the cluster must not be called Healthy while this member's data is unchecked.
		ck.found.Add(finding.HashesNotCompared, finding.Warning, m.Name, "the keys were not compared: "+l.HashErr,
			advice.Do("this does not mean that the data differs. Resolve that error, and run this command again"))
	default:
		// Another finding says why the member does not serve, and that cause should lead the report.
		ck.found.Add(finding.HashesNotCompared, finding.Notice, m.Name, "the keys were not compared: "+l.HashErr,
			advice.Do("this does not mean that the data differs. Resolve that error, and run this command again"))
	}
}

// reportDifference names the members that differ from the majority. Two against one is a hint, but one against one is not.
func (ck *Checker) reportDifference(p hashPoint, by map[uint32][]string) {
	var parts, majority, all []string
	for hash, names := range by {
		parts, all = append(parts, fmt.Sprintf("%s: %x", strings.Join(names, ", "), hash)), append(all, names...)
		if len(names) > len(majority) {
			majority = names
		}
	}
	slices.Sort(parts)
	compacted := "never compacted"
	if p.compacted > 0 {
		compacted = fmt.Sprint("compacted at ", p.compacted)
	}
	const keep = "copy the data of every member. Do not replace any member until you know which data is right"
	subject, next := "the members have different data", advice.Do(keep+". No majority has the same data")
	if isMajority := 2*len(majority) > len(all); !isMajority {
		next = ck.advisor.Restoration.PreferIntactMember(all, next)
	} else if ck.Cluster.IsDisputedMajority(majority) {
		next = advice.Do(keep + ". The majority is no evidence, because one of its members may have received the leader's data during a task")
	} else {
		differing := ck.SelectMembers(func(m model.Member) bool { return slices.Contains(all, m.Name) && !slices.Contains(majority, m.Name) })
		var names []string
		for _, m := range differing {
			names = append(names, m.Name)
		}
		subject = "the data of " + plural.Enumerate(names) + " differs from the majority's"
		next = ck.advisor.Replacement.ReplaceDiffering(keep, "The majority's data is most likely right. Then replace the members that differ, one at a time, while the "+
			"other members have quorum", differing[0])
		// A difference proves that the empty members did not get the older data, however long ago they started.
		// The majority is then not the reference, and replacing the differing member would discard the original data.
		empty := ck.Cluster.EmptyMajority()
		if i := slices.IndexFunc(differing, func(m model.Member) bool { return slices.Contains(empty.Older, m.Name) }); i >= 0 {
			subject = "the data of " + plural.Enumerate(names) + " differs from the data of a majority that started empty"
			next = ck.advisor.OriginalData.KeepDataOf(differing[i], empty.Empty)
		} else {
			for _, name := range names {
				ck.markDiffering(name)
			}
		}
	}
	ck.effects.IsCorrupt = true
	ck.found.Add(finding.HashesDiffer, finding.Critical, "", fmt.Sprintf("%s at revision %d, %s: %s", subject, p.revision, compacted, strings.Join(parts, "; ")), next)
}

// checkRecordedComparisons reports the differences that earlier comparisons have proven. A comparison by --hash is newer, and takes
// precedence.
func (ck *Checker) checkRecordedComparisons() {
	// A hibernated cluster serves no data, and has no quorum for the replacement that the finding advises.
	if ck.Cluster.Wanted.Or(1) == 0 {
		return
	}
	hashed := ck.SelectMembers(func(m model.Member) bool { return m.Live.Value.Hash != nil })
	var disputed []string
	var dispute *model.Comparison
	for _, m := range ck.State.Members() {
		c := ck.Cluster.LastComparison(m.Member)
		// HashesCompared is also true if only one member has returned a hash. A single hash cannot overrule a recorded difference.
		isComparedNow := m.Live.Value.Hash != nil && ck.State.HashesCompared() && len(hashed) > 1
		switch {
		case c == nil, isComparedNow:
			// Either no comparison is recorded, or checkHashes has the newer result.
		case c.Result == model.ComparisonDiffers:
			ck.reportDifferingMember(*m.Member, c)
		case c.Result == model.ComparisonDisputed:
			disputed, dispute = append(disputed, m.Name), c
		}
	}
	if dispute != nil {
		ck.reportDispute(disputed, dispute)
	}
}

func (ck *Checker) reportDifferingMember(m model.Member, c *model.Comparison) {
	ck.effects.IsCorrupt = true
	ck.markDiffering(m.Name)
	next := ck.advisor.Replacement.ReplaceDiffering("copy the data of every member",
		"The majority's data is most likely right. Then replace this member while the other members have quorum", m)
	ck.found.Add(finding.HashesDiffer, finding.Critical, m.Name, "has different data than the majority: "+ck.describeComparison(c), next)
}

// reportDispute reports members that have different data, where no majority shows which data is right.
func (ck *Checker) reportDispute(names []string, c *model.Comparison) {
	subject := "the members have different data, and no majority shows whether the data of " + plural.Enumerate(names) + " is right"
	next := advice.Do("copy the data of every member, and do not replace any member until you know which data is right").Then(ck.advisor.Connection.CompareMembers())
	next = ck.advisor.Restoration.PreferIntactMember(names, next)
	empty := ck.Cluster.EmptyMajority()
	if i := slices.IndexFunc(names, func(name string) bool { return slices.Contains(empty.Older, name) }); i >= 0 {
		subject = "the data of " + names[i] + " differs from the data of a majority that started empty"
		next = ck.advisor.OriginalData.KeepDataOf(*ck.Cluster.Member(names[i]), empty.Empty)
	}
	ck.effects.IsCorrupt = true
	ck.found.Add(finding.HashesDiffer, finding.Critical, "", subject+": "+ck.describeComparison(c), next)
}

func (ck *Checker) describeComparison(c *model.Comparison) string {
	return fmt.Sprintf("task %s compared the hashes at revision %d%s", c.Task, c.Revision, ck.DescribeAgo(c.At))
}

// markDiffering marks a healthy member as unhealthy because its data differs. A member that is down keeps its current reason.
func (ck *Checker) markDiffering(name string) {
	for _, m := range ck.State.Members() {
		if m.Name == name && m.Health == tally.Healthy {
			ck.markUnhealthy(m, string(finding.HashesDiffer), "has different data than the majority")
		}
	}
}
