package health

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/manual"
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

// keepOnlyCopy is the advice instead of new data for a member that may have the only copy. Nil: it has not.
func (rv *recovery) keepOnlyCopy(m model.Member) advice.Steps {
	younger := rv.ages.newcomers(m)
	if len(younger) == 0 {
		return nil
	}
	keep := advice.Do("delete nothing, and stop the clients: " + names(younger) + " may serve a new, empty cluster while " + m.Name + " has the real data")
	restorable := rv.hasWorkload() && !rv.report.NoSet && !rv.anyMember(offClaim)
	if !restorable || rv.diagnoser.diagnose(m).name == "DataDamaged" {
		return keep.Then(rv.advisor.compareMembers())
	}
	restore := rv.task(rv.afterTasks(), "restore", "--from "+advice.Quote("member="+m.Name)+" --allow-data-loss")
	return keep.Then(procedure(advice.Do("compare their data, which changes nothing", rv.onCluster("plan restore", "")).
		Then(advice.Lead("if it has the real data, restore that; what the others have written stays only on their retained volumes", restore))))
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

// secondCluster reports members with newer volumes that serve, and have logged that a member which fails belongs to another cluster.
func (j *membershipJudge) secondCluster() {
	for _, m := range j.report.Members {
		if j.splitFound || !m.PodState.Known() || m.PodState.Value.Etcd.Ready || m.ClusterID.Known() {
			continue
		}
		younger := j.ages.newcomers(m.Member)
		if of, text := otherCluster(younger); text != "" {
			j.splitFound = true
			j.find(ClusterSplit, Critical, "", names(younger)+" have formed a second cluster on newer volumes, and the old data is on "+m.Name+": the log of "+of+" says: "+text, j.recovery.keepOnlyCopy(m.Member))
			j.brief(names(younger) + " have formed a second cluster")
		}
	}
}

// stranger is the advice for a split in which one member serves on a new claim, and the others are a quorum on their old ones. Nil: it is not so.
func (rv *recovery) stranger() advice.Steps {
	young := rv.others(model.Member{}, func(m model.Member) bool { return rv.ages.isYoung(m.Claim.Value) })
	if len(young) != 1 || !rv.hasWorkload() || rv.unwell() || rv.size() < 3 {
		return nil
	}
	m := young[0]
	old := rv.others(m, rv.proves)
	if len(old) < model.Quorum(rv.size()) {
		return nil
	}
	steps := rv.advisor.rejoinPod(m).That(advice.DiscardsData) // no task acts on a split cluster
	steps[0] = manual.Do("Stop the clients, and save what they have written to it, which can't be merged:", rv.advisor.saveSnapshot(m))
	return advice.Lead(m.Name+" has begun a cluster of its own on a new claim. Replace only that member, and run etcdctl through "+old[0].Name, steps)
}
