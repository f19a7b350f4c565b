package health

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// claimAges tells from the ages of claims and pods since when members have their data.
type claimAges struct {
	*facts
}

const (
	// claimYounger is how much younger than its cluster a claim must be to count as replaced: at a bootstrap all are created within minutes.
	claimYounger = time.Hour
	// createdTogether is the longest time between the PVCs of pods that were deleted together.
	createdTogether = 10 * time.Second
	// claimYoung is how long a replaced claim is reported.
	claimYoung = 7 * 24 * time.Hour
)

// youngClaims reports claims that are much younger than their cluster: these members have started without data. They copy it from the
// others, if there are others.
func (j *volumeJudge) youngClaims() {
	began := j.began()
	if began.IsZero() {
		return
	}
	var young, old []string
	var created []time.Time
	oldServes := false
	restored := map[string][]string{} // by task
	for _, m := range j.report.Members {
		c, known := m.Claim.Get()
		if !known || c.Created.IsZero() || j.diagnoser.scaledOut(m.Member) {
			continue
		}
		if c.RestoredBy != "" && j.Now.Sub(j.ages.dataSince(c)) < claimYoung {
			restored[c.RestoredBy] = append(restored[c.RestoredBy], m.Name)
			continue
		}
		if j.ages.isYoung(c) {
			young, created = append(young, m.Name), append(created, j.ages.dataSince(c))
			continue
		}
		old, oldServes = append(old, m.Name), oldServes || m.ready()
	}
	for _, task := range sortedKeys(restored) {
		j.find(ClaimYoung, Notice, "", "EtcdMemberTask "+task+" has restored the data of "+strings.Join(restored[task], ", "), advice.Do("compare it with what clients expect; the volumes from before are kept", j.plugin("archive list", j.report.Key.Argument())))
	}
	if j.size() > 1 && j.diagnoser.areAllVolumesNew() && j.diagnoser.isQuorumDataLost() {
		return // No member has started, and QuorumLost reports the lost volumes.
	}
	if j.reportEmptyMajority() {
		return
	}
	if len(young) == 0 {
		j.lostVolumes()
		return
	}
	last := slices.MaxFunc(created, time.Time.Compare)
	message := fmt.Sprintf("the claim of %s was created %s ago, and the cluster %s ago", strings.Join(young, ", "), age(j.Now, last), age(j.Now, began))
	b, backups := j.report.Backups.Get()
	wanted := j.report.Wanted.Or(0)
	switch copied := j.ages.oneByOne(created); {
	case !copied && len(old) > 0 && !oldServes && len(young) >= model.Quorum(wanted):
		// Members that start together without data can form a new cluster.
		kept := strings.Join(old, ", ")
		j.find(ClaimYoung, Warning, "", message+": it started without data, and "+kept+", which has older data, does not serve", advice.Do("keep claim and volume of "+kept+": they may hold the only copy. Compare the data that is served with what clients expect"))
		j.brief("only " + kept + " has data from before " + age(j.Now, last) + " ago")
		j.last().rank = failsSilently
	case !copied && len(old) > 0 && len(young) >= model.Quorum(wanted):
		kept := strings.Join(old, ", ")
		j.find(ClaimYoung, Warning, "", message+": a quorum started without data at the same time, and only "+kept+" can have kept it", advice.Do("compare the data with what clients expect: writes that "+kept+" had not received are lost"))
		j.brief("a quorum started without data " + age(j.Now, last) + " ago")
	case copied || len(old) > 0 || len(young) < wanted:
		j.copiedData(young, message)
	case backups && !b.Full.Time.IsZero():
		j.find(ClaimYoung, Warning, "", message+": it started without data. If it has restored the last backup, later writes are lost", advice.Do("compare its data with what clients expect, and look for the old volume", releasedVolumes()))
		j.brief("started without its data " + age(j.Now, last) + " ago")
	case !j.report.Schedule.Value.Last.IsZero() && savedAt(j.report.Schedule.Value) == "":
		j.find(ClaimYoung, Critical, "", message+": it started without data. CronJob "+j.report.Schedule.Value.CronJob+" may have an older snapshot",
			advice.Do("stop what writes to it, suspend that CronJob so that its snapshots stay, and look for the old volume", releasedVolumes()))
		j.brief("started without its data " + age(j.Now, last) + " ago")
	case !j.report.Schedule.Value.Last.IsZero():
		s := j.report.Schedule.Value
		j.find(ClaimYoung, Critical, "", message+": it started without data. The last snapshot is "+age(j.Now, s.Last)+" old",
			advice.Lead("stop what writes to it, and delete nothing. If its old volume is not among the Released ones, restore the snapshot", j.restore("plan restore", "--from "+savedAt(s))))
		j.brief("started without its data " + age(j.Now, last) + " ago")
	default:
		backup := "there is no backup"
		if j.report.Key.Kind != model.KindEtcd {
			backup = "no backup is known"
		}
		j.find(ClaimYoung, Critical, "", message+": it started without data, and "+backup+": what it held before is gone", advice.Do("stop what writes to it, delete nothing, and look for the old volume", releasedVolumes()))
		j.brief("started without its data " + age(j.Now, last) + " ago (" + backup + ")")
	}
}

// reportEmptyMajority reports a quorum that serves although it has started empty, and returns whether there is one. A read from these members does
// not show that they have caught up, because they may serve other data than the older members have.
func (j *volumeJudge) reportEmptyMajority() bool {
	majority := j.ages.recentEmptyMajority()
	var created []time.Time
	for _, m := range j.report.Members {
		if slices.Contains(majority.Empty, m.Name) && m.ready() {
			created = append(created, m.Claim.Value.Created)
		}
	}
	if len(created) < model.Quorum(j.size()) {
		return false
	}
	older := *j.report.Member(majority.Older[0])
	message := plural.Enumerate(majority.Empty) + " started without data on new PVCs" + j.ago(majority.Since) + ", and are a quorum: the original data may exist only on " + plural.Enumerate(majority.Older)
	switch isTroubled := j.splitFound || j.corruptFound || j.advisor.someDown(); {
	case j.splitFound:
		j.find(ClaimYoung, Warning, "", message, nil) // ClusterSplit has the advice.
	case j.report.HashesCompared && !isTroubled:
		j.find(ClaimYoung, Notice, "", plural.Enumerate(majority.Empty)+" started without data on new PVCs"+j.ago(majority.Since)+", and all members have the same data now",
			advice.Do("check that clients find their keys, because the empty members may have overwritten the data of "+plural.Enumerate(majority.Older)))
	case j.ages.oneByOne(created) && !isTroubled:
		// Volumes that were copied by hand look the same, and such a cluster is healthy.
		j.find(ClaimYoung, Notice, "", message, advice.Lead("unless you have copied these volumes yourself, compare the data before you replace any member", j.connect("doctor", "--hash")))
	default:
		j.find(ClaimYoung, Warning, "", message, j.recovery.keepDataOf(older, majority.Empty))
	}
	j.brief("a quorum started without data" + j.ago(majority.Since))
	return true
}

// recentEmptyMajority returns the quorum that has started empty, as long as new PVCs are reported. After that, its data is what clients rely on.
func (ca *claimAges) recentEmptyMajority() model.EmptyMajority {
	if majority := ca.report.EmptyMajority(); ca.Now.Sub(majority.Since) < claimYoung {
		return majority
	}
	return model.EmptyMajority{}
}

// lostVolumes reports members that have served before their claims existed. That also shows a new claim in a cluster that is young itself.
func (j *volumeJudge) lostVolumes() {
	var lost []string
	for _, m := range j.report.Members {
		c := m.Claim.Value
		if m.HasServedBeforeClaim() && m.ready() && c.FilledBy+c.RestoredBy == "" && j.Now.Sub(c.Created) < claimYoung {
			lost = append(lost, m.Name)
		}
	}
	if len(lost) > 0 && len(lost) < j.size() && len(j.report.MemberTasks) == 0 {
		j.copiedData(lost, "the claim of "+strings.Join(lost, ", ")+" has replaced the one that it first served from")
	}
}

// isYoung reports whether a claim has lately replaced another. Where all pods are created at once and none is ready, a minute's difference shows that.
func (ca *claimAges) isYoung(c model.Claim) bool {
	younger := claimYounger
	if ca.report.Set.Value.PodManagement == "Parallel" && !slices.ContainsFunc(ca.report.Members, MemberReport.ready) {
		younger = time.Minute
	}
	since := ca.dataSince(c)
	return !ca.began().IsZero() && since.Sub(ca.began()) > younger && ca.Now.Sub(since) < claimYoung
}

// dataSince is when the data on a claim began (safety rule 17). A claim that a task has filled is as old as the one that it continues.
func (ca *claimAges) dataSince(c model.Claim) time.Time {
	switch {
	case c.FilledBy == "":
		return c.Created
	case c.DataSince.IsZero():
		return ca.began()
	}
	return c.DataSince
}

// copiedData reports members that get their data from the others. Only a linearizable read shows that one has caught up; pod and Lease do not.
// The message says so, since the advice is left out for files.
func (j *volumeJudge) copiedData(young []string, message string) {
	unverified := slices.ContainsFunc(j.report.Members, func(m MemberReport) bool {
		published := m.Basis == model.SourceAgent || m.Basis == model.SourceObserver
		publishedOnClaim := published && m.Published.Value.After(m.Claim.Value.Created)
		read := m.Basis == model.SourceLive || publishedOnClaim
		return slices.Contains(young, m.Name) && (!read || m.Health != MemberHealthy)
	})
	switch message += ": it started without data"; {
	case j.corruptFound, slices.ContainsFunc(j.report.Findings, func(f Finding) bool { return f.Code == ClusterSplit }): // it may serve other data
		j.find(ClaimYoung, Notice, "", message, nil)
	case unverified:
		j.find(ClaimYoung, Notice, "", message+", and whether it has caught up with the others is not verified", askLive("check with --live that it has caught up"))
	default:
		j.find(ClaimYoung, Notice, "", message+", and has caught up with the others", nil)
	}
}

// oneByOne reports whether claims were replaced one after the other, as a roll of volumes does: each member could then copy the data. Claims
// that were deleted together are created together, unless the StatefulSet creates its pods in order.
func (ca *claimAges) oneByOne(created []time.Time) bool {
	created = slices.SortedFunc(slices.Values(created), time.Time.Compare)
	for i := 1; i < len(created); i++ {
		if created[i].Sub(created[i-1]) < createdTogether {
			return false
		}
	}
	return len(created) > 1 && ca.report.Set.Value.PodManagement != "OrderedReady"
}

func claimTimes(ms []MemberReport) []time.Time {
	var ts []time.Time
	for _, m := range ms {
		ts = append(ts, m.Claim.Value.Created, m.Claim.Value.DataSince)
	}
	return ts
}

// born is when a member's data began. Zero: unknown.
func (ca *claimAges) born(m model.Member) time.Time {
	if m.PodState.Value.EmptyDir {
		return m.PodState.Value.Created
	}
	return ca.dataSince(m.Claim.Value)
}

// hasNewerData reports whether the data of m is known to have begun after the data of the other member.
func (ca *claimAges) hasNewerData(m, other model.Member) bool {
	return !ca.born(other).IsZero() && ca.born(m).Sub(ca.born(other)) > createdTogether
}

// newcomers are the other members that are ready, if all of them may have started without this member's data.
func (ca *claimAges) newcomers(m model.Member) []model.Member {
	ready := ca.others(m, func(o model.Member) bool { return o.PodState.Value.Etcd.Ready })
	if len(ready) == 0 || ca.born(m).IsZero() || m.Claim.Value.NoNode {
		return nil
	}
	var created []time.Time
	for _, o := range ready {
		if !ca.hasNewerData(o, m) || o.Claim.Value.RestoredBy != "" {
			return nil
		}
		created = append(created, ca.born(o))
	}
	lately := !slices.ContainsFunc(created, func(t time.Time) bool { return t.Sub(ca.born(m)) <= claimYounger || ca.Now.Sub(t) > claimYoung })
	_, text := otherCluster(append(ready, m))
	hasOtherID := slices.ContainsFunc(ready, func(o model.Member) bool { return isInOtherCluster(o, m) })
	if clustersDiffer := text != "" || hasOtherID; clustersDiffer || (lately && !ca.oneByOne(created)) {
		return ready
	}
	return nil
}

// usedBefore reports whether the member's claim is from before its pod, or was filled by a task.
func usedBefore(m model.Member) bool {
	c := m.Claim.Value
	return c.FilledBy+c.RestoredBy != "" || m.PodState.Value.Created.Sub(c.Created) > time.Minute
}

// isEmpty reports whether a member has got a new claim with its pod, and has not served on it.
func (ca *claimAges) isEmpty(m model.Member) bool {
	p, c := m.PodState.Value, m.Claim.Value
	served := seemsReady(m) || beenReady(p) || hasAnswered(m) || m.Lease.Value.Sub(c.Created) > SkewTolerated
	isNew := ca.isYoung(c) || m.HasServedBeforeClaim() || ca.report.HasLateClaim(&m)
	return m.PodState.Known() && isNew && !usedBefore(m) && !served
}
