package health

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Members that start together without data can form a second, empty cluster, and serve. The member that fails then has the only copy of the data, whatever
// its log says, and the usual cure would give it the data of the empty cluster.

// otherCluster finds a message about a peer of another cluster. Its age does not matter: such messages end when that peer stops.
func otherCluster(members []model.Member) (of, text string) {
	for _, m := range members {
		for _, log := range m.Logs {
			for _, e := range log.Entries {
				if strings.Contains(e.Text, "cluster ID mismatch") {
					return m.Name, e.Text
				}
			}
		}
	}
	return "", ""
}

// isInOtherCluster reports whether two members have responded with different cluster IDs, or whether m serves without listing the other member.
func isInOtherCluster(m, other model.Member) bool {
	if m.ClusterID.Source != model.SourceLive || other.ClusterID.Source != model.SourceLive {
		return false
	}
	isAlone := m.Live.Value.Serves && len(m.Live.Value.List) == 1 && len(other.Live.Value.List) > 1
	return m.ClusterID.Value != other.ClusterID.Value || isAlone
}

// keepOnlyCopy returns the advice that takes the place of new data for a member that may have the only copy. It returns nil for other members.
func (rv *recovery) keepOnlyCopy(m model.Member) advice.Steps {
	var younger []string
	for _, o := range rv.ages.newcomers(m) {
		younger = append(younger, o.Name)
	}
	if majority := rv.ages.recentEmptyMajority(); slices.Contains(majority.Older, m.Name) && !m.Claim.Value.NoNode && rv.servesWithout(m) {
		younger = majority.Empty
	}
	if len(younger) == 0 {
		return nil
	}
	return rv.keepDataOf(m, younger)
}

// keepDataOf returns the steps that keep the data of a member while younger members may serve an empty cluster.
func (rv *recovery) keepDataOf(m model.Member, younger []string) advice.Steps {
	keep := advice.Do("do not delete anything, and stop the clients: " + plural.Enumerate(younger) + " may serve a new, empty cluster while " + m.Name + " has the real data")
	var save advice.Steps
	if m.PodState.Value.Etcd.Ready || hasAnswered(m) {
		save = advice.Do("save the data of "+m.Name+" now, before the other members overwrite it", rv.advisor.saveSnapshot(m))
	}
	restorable := rv.hasWorkload() && !rv.report.NoSet && !rv.anyMember(offClaim)
	if !restorable || rv.diagnoser.diagnose(m).name == "DataDamaged" {
		return keep.Then(save).Then(rv.advisor.compareMembers())
	}
	restore := rv.task(rv.afterActiveTasks(), "restore", "--from "+advice.Quote("member="+m.Name)+" --allow-data-loss")
	if m.PodState.Value.Etcd.Ready { // Only the files show that the members have different histories, and restore reads no member that serves.
		save = save.Do("stop all members. First check that the StatefulSet's persistentVolumeClaimRetentionPolicy.whenScaled is not Delete. Then " + rv.scaleToZero())
	}
	return keep.Then(procedure(save.Do("compare their data, which changes nothing", rv.onCluster("plan restore", "")).
		Then(advice.Lead("if "+m.Name+" has the real data, restore that data. What the other members have written stays only on their retained volumes", restore))))
}

// protectOriginalData has the last word on advice that discards a member's data. The checks that give such advice see only one member, and assume
// that the other members have the same history.
func (j *membershipJudge) protectOriginalData() {
	for i, f := range j.report.Findings {
		m := j.report.Member(f.Subject)
		if m == nil || !f.steps().Has(advice.DiscardsData) || j.recovery.diagnoser.dataGone(*m) {
			continue
		}
		keep := j.recovery.keepOnlyCopy(*m)
		if keep == nil && j.splitFound && !j.recovery.isNewerThanServingQuorum(*m) {
			keep = j.recovery.replaceLoneMember().Or(advice.Do("do not replace " + m.Name + " until you know which cluster has the real data"))
		}
		if keep != nil {
			j.report.Findings[i].Steps = new(j.possible(keep))
		}
	}
}

// keepLaterWrites is the advice for a member without a leader that is ahead of all that serve, and so has writes which they have lost. Nil: it is not.
func (rv *recovery) keepLaterWrites(m model.Member) advice.Steps {
	serving := rv.others(m, func(o model.Member) bool { return o.Live.Value.Serves && o.Revision.Source == model.SourceLive })
	cutOff := m.Revision.Source == model.SourceLive && m.Live.Value.Leader == ""
	if !cutOff || len(serving) == 0 || slices.ContainsFunc(serving, func(o model.Member) bool { return o.Revision.Value >= m.Revision.Value }) {
		return nil
	}
	return advice.Do("it has a later revision than the members that serve, so neither connect nor replace it: stop the clients, save its data, "+
		"and restore the side that you need", rv.advisor.saveSnapshot(m))
}

// saveNewest comes before members are connected again, if one has lost its data and still votes: it can elect one that lags (rule 11). Nil: none has.
func (rv *recovery) saveNewest() advice.Steps {
	empty := rv.others(model.Member{}, func(m model.Member) bool { return rv.ages.isEmpty(m) && !rv.hasKeeper(m) })
	kept := rv.others(model.Member{}, func(m model.Member) bool { return !rv.ages.isEmpty(m) })
	if len(empty) == 0 || len(kept) < 2 || rv.provenWithout(model.Member{}) {
		return nil
	}
	risk := names(empty) + " has lost its data, and could elect a member that lacks the last writes: "
	if slices.ContainsFunc(kept, func(m model.Member) bool { return m.Revision.Source != model.SourceLive }) {
		return advice.Do(risk + "connect the members with data to each other first")
	}
	newest := slices.MaxFunc(kept, func(a, b model.Member) int { return cmp.Compare(a.Revision.Value, b.Revision.Value) })
	return advice.Do(risk+"save the newest data, and connect "+newest.Name+" before the others", rv.advisor.saveSnapshot(newest))
}

// secondCluster reports members with newer volumes that serve, if a log shows that a member which fails belongs to another cluster.
func (j *membershipJudge) secondCluster() {
	for _, m := range j.report.Members {
		if j.splitFound || !m.PodState.Known() || m.PodState.Value.Etcd.Ready || m.ClusterID.Known() {
			continue
		}
		younger := j.ages.newcomers(m.Member)
		if of, text := otherCluster(append(younger, m.Member)); text != "" && len(younger) > 0 {
			j.splitFound = true
			j.find(ClusterSplit, Critical, "", names(younger)+" have formed a second cluster on newer volumes, and the old data is on "+m.Name+": the log of "+of+" says: "+text, j.recovery.keepOnlyCopy(m.Member))
			j.brief(names(younger) + " have formed a second cluster")
		}
	}
}

// isNewerThanServingQuorum reports whether a quorum of other members serves one cluster, and has older data than the member.
func (rv *recovery) isNewerThanServingQuorum(m model.Member) bool {
	older := rv.others(m, func(o model.Member) bool { return rv.proves(o) && rv.ages.hasNewerData(m, o) })
	isOneCluster := !slices.ContainsFunc(older, func(o model.Member) bool { return isInOtherCluster(o, older[0]) || isInOtherCluster(older[0], o) })
	return len(older) >= model.Quorum(rv.size()) && isOneCluster && len(rv.report.EmptyMajority().Empty) == 0
}

// replaceLoneMember returns the advice for a member that has started a cluster of its own on a new PVC, while a quorum serves the older data.
// It returns nil for any other split.
func (rv *recovery) replaceLoneMember() advice.Steps {
	lone := rv.others(model.Member{}, func(m model.Member) bool {
		if !rv.isNewerThanServingQuorum(m) {
			return false
		}
		if !m.ClusterID.Known() {
			return rv.ages.isYoung(m.Claim.Value) && !rv.unwell() // Only the logs show the split, and they do not say which member is alone.
		}
		apart := rv.others(m, func(o model.Member) bool {
			return isInOtherCluster(m, o) || (o.ClusterID.Known() && o.ClusterID.Value != m.ClusterID.Value)
		})
		return len(apart) >= model.Quorum(rv.size())
	})
	if len(lone) != 1 || !rv.hasWorkload() {
		return nil
	}
	m := lone[0]
	save := advice.Do("stop the clients, and save what they have written to "+m.Name+", which cannot be merged", rv.advisor.saveSnapshot(m))
	situation := m.Name + " has begun a cluster of its own on a new PVC, and the other members have a quorum with the older data"
	if rv.replaceRefused(m) == "" && !runsHook(m) {
		return advice.Lead(situation, procedure(save.Then(advice.Lead("replace only "+m.Name, rv.advisor.replace(m)))))
	}
	byHand := rv.advisor.rejoinPod(m).That(advice.DiscardsData)
	if !rv.advisor.saveAny().IsZero() {
		byHand = byHand[1:] // That step would save any member's data.
	}
	return advice.Lead(situation+". Replace only that member, and run etcdctl through "+rv.others(m, rv.proves)[0].Name, procedure(save).Then(byHand))
}
