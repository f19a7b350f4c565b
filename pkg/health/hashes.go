package health

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// hashPoint says what a hash covers. Hashes are comparable only at the same point, and then between all versions of etcd.
type hashPoint struct{ revision, compacted int64 }

// hashes reports the members whose keys differ, and the members whose keys were to be compared but were not.
func (j *databaseJudge) hashes() {
	groups := map[hashPoint]map[uint32][]string{}
	compactions := map[int64]bool{}
	for _, m := range j.report.Members {
		h := m.Live.Value.Hash
		if h == nil {
			j.reportMissingHash(m.Member)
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
		severity := Notice
		if len(compactions) > 1 {
			severity = Warning // A member with other data may reject a compaction.
		}
		j.find(HashesNotCompared, severity, "", "hashes can't be compared: members were hashed at different revisions, or compacted at different ones", advice.Do("run it again in a minute"))
	}
	points := slices.SortedFunc(maps.Keys(groups), func(a, b hashPoint) int {
		return cmp.Or(cmp.Compare(a.revision, b.revision), cmp.Compare(a.compacted, b.compacted))
	})
	for _, p := range points {
		if by := groups[p]; len(by) > 1 {
			j.reportDifference(p, by)
		}
	}
	j.report.HashesCompared = len(groups) == 1
}

// reportMissingHash says why a member has no hash, if a hash was requested.
func (j *databaseJudge) reportMissingHash(m model.Member) {
	switch l := m.Live.Value; {
	case l.HashErr == "":
	case l.Damaged:
		j.corruptFound = true
		j.find(DataCorrupt, Critical, m.Name, l.HashErr, j.replaceDiffering("save a snapshot of each other member, and then replace this member while the others hold quorum", m))
	case l.Serves, l.Denied:
		j.find(HashesNotCompared, Warning, m.Name, "the keys were not compared: "+l.HashErr, nil)
	default:
		// Another finding says why the member does not serve, and that cause should lead the report.
		j.find(HashesNotCompared, Notice, m.Name, "the keys were not compared: "+l.HashErr, nil)
	}
}

// reportDifference names the members that differ from the majority. Two against one is a hint, but one against one is not.
func (j *databaseJudge) reportDifference(p hashPoint, by map[uint32][]string) {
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
	const keep = "copy the data of every member, and replace none until you know which data is right"
	subject, next := "members hold different data", advice.Do(keep+"; no majority agrees")
	if 2*len(majority) > len(all) {
		differing := j.others(model.Member{}, func(m model.Member) bool { return slices.Contains(all, m.Name) && !slices.Contains(majority, m.Name) })
		var names []string
		for _, m := range differing {
			names = append(names, m.Name)
		}
		subject = "the data of " + plural.Enumerate(names) + " differs from the majority's"
		next = j.replaceDiffering(keep+"; most likely it is the majority's. Then replace the members that differ, one at a time, while the others hold quorum", differing[0])
		// A difference proves that the empty members did not get the older data, however long ago they started.
		empty := j.report.EmptyMajority()
		if i := slices.IndexFunc(differing, func(m model.Member) bool { return slices.Contains(empty.Older, m.Name) }); i >= 0 {
			subject = "the data of " + plural.Enumerate(names) + " differs from that of a majority that started empty"
			next = j.recovery.keepDataOf(differing[i], empty.Empty)
		} else {
			for _, name := range names {
				j.markDiffering(name)
			}
		}
	}
	j.corruptFound = true
	j.find(HashesDiffer, Critical, "", fmt.Sprintf("%s at revision %d, %s: %s", subject, p.revision, compacted, strings.Join(parts, "; ")), next)
}

// replaceDiffering returns the steps that give a running member the data of the others, after an introduction.
func (j *databaseJudge) replaceDiffering(introduction string, m model.Member) advice.Steps {
	if j.onHosts() {
		return advice.Lead(introduction, j.advisor.hosts().Rejoin(j.advisor.host(m)))
	}
	return advice.Lead(introduction, j.advisor.replace(m))
}
