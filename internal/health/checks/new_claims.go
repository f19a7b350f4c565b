package checks

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A member on a new PVC has started without data. That is harmless if the member has copied the data from the others. If a quorum has
// started that way, the cluster may look healthy although the data is lost.

// checkNewClaims reports PVCs that are much younger than their cluster. The severity depends on whether other members or a backup had the
// data.
func (ck *Checker) checkNewClaims() {
	began := ck.CreationTime()
	if began.IsZero() {
		return
	}
	var young, old []string
	var created []time.Time
	oldServes, youngServes := false, false
	restored := map[string][]string{} // The keys are the names of tasks.
	for _, m := range ck.State.Members() {
		c, known := m.Claim.Get()
		// A pod that a scale-up has added has a young PVC without having lost anything.
		if !known || c.Created.IsZero() || ck.diagnoser.IsScaledOut(*m.Member) {
			continue
		}
		// A restore creates new PVCs on purpose, and these PVCs did not start empty.
		if c.RestoredBy != "" && ck.Now.Sub(ck.DataSince(c)) < facts.NewClaimReportedFor {
			restored[c.RestoredBy] = append(restored[c.RestoredBy], m.Name)
			continue
		}
		if ck.IsClaimYoung(c) && !ck.IsSurvivor(*m.Member) {
			young, created = append(young, m.Name), append(created, ck.DataSince(c))
			youngServes = youngServes || m.IsReady()
			continue
		}
		old, oldServes = append(old, m.Name), oldServes || m.IsReady()
	}
	for _, task := range phrase.SortedKeys(restored) {
		ck.found.Add(finding.ClaimYoung, finding.Notice, "", "the restore in EtcdMemberTask "+task+" has replaced the volumes of "+strings.Join(restored[task], ", "), advice.Do("compare the data with what clients expect. "+
			"The previous volumes are kept as archives", ck.advisor.Commands.Plugin("archive list", ck.Cluster.Key.Argument())))
	}
	if ck.Size() > 1 && ck.diagnoser.AreAllVolumesNew() && ck.diagnoser.IsQuorumDataLost() {
		return // No member has started, and QuorumLost reports the lost volumes.
	}
	if ck.reportEmptyMajority() || ck.reportBypassedMembers() || ck.reportRetainedMajority() {
		return
	}
	if len(young) == 0 {
		ck.reportLostVolumes()
		if !ck.reportOlderData() {
			ck.reportRecreatedClaims()
		}
		ck.reportEmptyStart()
		return
	}
	last := slices.MaxFunc(created, time.Time.Compare)
	message := fmt.Sprintf("%s created %s ago, but the cluster was created %s ago", describeClaims(young, "was", "were"), phrase.Age(ck.Now, last), phrase.Age(ck.Now, began))
	b, backups := ck.Cluster.Backups.Get()
	wanted := ck.Cluster.Wanted.Or(0)
	// The first five cases apply if some member may have kept the data. In the others, every PVC is new, and only a backup can help.
	switch copied := ck.WereReplacedOneByOne(created); {
	case !copied && len(old) > 0 && !oldServes && len(young) >= model.Quorum(wanted):
		// Members that start together without data can form a new cluster.
		kept := strings.Join(old, ", ")
		ck.found.Add(finding.ClaimYoung, finding.Warning, "", message+". The new volumes started without data, and "+kept+", which has older data, does not serve", keepOnlyCopy(old))
		ck.found.SetBrief("only " + kept + " has data that is older than " + phrase.Age(ck.Now, last))
		ck.found.Last().Rank = finding.RankUnexplained
	case oldServes && ck.wereAddedByDruid(young, old[0]):
		ck.reportCopiedData(young, message)
	case !copied && len(old) > 0 && len(young) >= model.Quorum(wanted) && !youngServes:
		kept := strings.Join(old, ", ")
		ck.found.Add(finding.ClaimYoung, finding.Warning, "", message+". Only "+kept+" can have kept the data", keepOnlyCopy(old))
		ck.found.SetBrief("only " + kept + " has data that is older than " + phrase.Age(ck.Now, last))
	case !copied && len(old) > 0 && len(young) >= model.Quorum(wanted):
		ck.reportLostMajority(message, young, old, last)
	case copied || len(old) > 0 || len(young) < wanted:
		// A member with data, or with a PVC of unknown age, was there to copy from.
		ck.reportCopiedData(young, message)
	case last.Sub(slices.MinFunc(created, time.Time.Compare)) > safety.CreatedTogether && youngServes && ck.Cluster.Set.Value.PodManagement == "Parallel":
		// The pods are created at once, so the PVCs were lost in several rounds.
		ck.found.Add(finding.ClaimYoung, finding.Warning, "", message+". The PVCs were replaced at different times, so a member may have kept a copy of the data",
			advice.Do("compare the data with what clients expect. If data is missing, stop the clients, and follow 'explain ClaimYoung'"))
		ck.found.SetBrief("all PVCs were replaced, the last " + phrase.Age(ck.Now, last) + " ago")
	case backups && !b.Full.Time.IsZero():
		// etcd-druid's sidecar can restore its backup automatically, so the loss may be small.
		ck.found.Add(finding.ClaimYoung, finding.Warning, "", message+". etcd started without data. If the last backup was restored, later writes are lost", advice.Do("compare the data with what clients expect, and "+
			"look for the old volume with this command. If data is missing, follow 'explain ClaimYoung'", remedy.ListReleasedVolumes()))
		ck.found.SetBrief("etcd started without data " + phrase.Age(ck.Now, last) + " ago")
	case !ck.Cluster.Schedule.Value.Last.IsZero() && remedy.LocateSnapshots(ck.Cluster.Schedule.Value) == "":
		// The CronJob now saves the empty cluster, and may delete the good snapshots. Their location is unknown, so no restore is offered.
		ck.found.Add(finding.ClaimYoung, finding.Critical, "", message+". etcd started without data. CronJob "+ck.Cluster.Schedule.Value.CronJob+" may have an older snapshot",
			advice.Do("stop the clients that write to the cluster. Suspend that CronJob so that the older snapshots are kept. Look for the old volume", remedy.ListReleasedVolumes()))
		ck.found.SetBrief("etcd started without data " + phrase.Age(ck.Now, last) + " ago")
	case !ck.Cluster.Schedule.Value.Last.IsZero():
		s := ck.Cluster.Schedule.Value
		ck.found.Add(finding.ClaimYoung, finding.Critical, "", message+". etcd started without data. The last snapshot is "+phrase.Age(ck.Now, s.Last)+" old",
			advice.Lead("stop the clients that write to the cluster. Do not delete anything. If the old volume is not among the Released PersistentVolumes, "+
				"restore the snapshot", ck.advisor.Restoration.Restore("--from "+remedy.LocateSnapshots(s))))
		ck.found.SetBrief("etcd started without data " + phrase.Age(ck.Now, last) + " ago")
	default:
		backup := "there is no backup"
		if ck.Cluster.Key.Kind != model.KindEtcd {
			backup = "no backup is known"
		}
		ck.found.Add(finding.ClaimYoung, finding.Critical, "", message+". etcd started without data, and "+backup+". The cluster no longer has the earlier data", advice.Do("stop the clients that write to the cluster. "+
			"Do not delete anything. Look for the old volume with this command, and then follow 'explain ClaimYoung'", remedy.ListReleasedVolumes()))
		ck.found.SetBrief("etcd started without data " + phrase.Age(ck.Now, last) + " ago (" + backup + ")")
	}
}

// wereAddedByDruid reports whether members with young PVCs come from a scale-out. A member that loses its volume keeps its EtcdMember, but a
// new member gets an EtcdMember shortly before its first PVC.
func (ck *Checker) wereAddedByDruid(young []string, older string) bool {
	first := ck.Cluster.Member(older)
	return ck.Cluster.Key.Kind == model.KindEtcd && first.HasEtcdMember && !ck.HasMember(func(m model.Member) bool {
		isNew := m.Created.Sub(first.Created) > facts.SettlingTime && m.Claim.Value.Created.Sub(m.Created).Abs() < facts.SettlingTime
		return slices.Contains(young, m.Name) && (!m.HasEtcdMember || !isNew || m.HasServedBeforeClaim())
	})
}

// reportEmptyMajority reports a quorum that serves although it has started empty, and returns whether there is one. A read from these members does
// not show that they have caught up, because they may serve other data than the older members have.
func (ck *Checker) reportEmptyMajority() bool {
	majority := ck.RecentEmptyMajority()
	var created []time.Time
	for _, m := range ck.State.Members() {
		if slices.Contains(majority.Empty, m.Name) && m.IsReady() {
			created = append(created, m.Claim.Value.Created)
		}
	}
	if len(created) < model.Quorum(ck.Size()) {
		return false
	}
	older := *ck.Cluster.Member(majority.Older[0])
	message := plural.Enumerate(majority.Empty) + " started without data on new PVCs" + ck.DescribeAgo(majority.Since) + ", and are a quorum: the original data may exist only on " + plural.Enumerate(majority.Older)
	isCorrupt := ck.State.IsSplit() || ck.State.IsCorrupt()
	isTroubled, isRecent := isCorrupt || ck.IsAnyMemberDown(), ck.Now.Sub(majority.Since) < facts.EmptyStartWarnedFor
	switch {
	case ck.State.IsSplit():
		ck.found.Add(finding.ClaimYoung, finding.Warning, "", message, nil) // ClusterSplit has the advice.
	case !isCorrupt && ck.Cluster.HasEqualData():
		hasNewVolume := func(name string) bool { return !ck.Cluster.Member(name).Claim.Value.MayHaveBroughtData() }
		// Equal data can still lack the writes that the old volumes have.
		if ck.reportRetainedMajority() || !slices.ContainsFunc(majority.Empty, hasNewVolume) {
			return true
		}
		ck.found.Add(finding.ClaimYoung, finding.Notice, "", plural.Enumerate(majority.Empty)+" started without data on new PVCs"+ck.DescribeAgo(majority.Since)+", and all members have the same data now",
			advice.Do("check that clients find their keys, because the empty members may have overwritten the data of "+plural.Enumerate(majority.Older)))
	case !isTroubled && (ck.WereReplacedOneByOne(created) || !isRecent):
		// Volumes that were copied by hand look the same, and such a cluster is healthy.
		if ck.reportRetainedMajority() {
			return true
		}
		ck.found.Add(finding.ClaimYoung, finding.Notice, "", message, advice.Lead("unless you have copied these volumes yourself, compare the data before you replace any member", ck.advisor.Connection.RunOnMembers("doctor", "--hash")))
	default:
		ck.found.Add(finding.ClaimYoung, finding.Warning, "", message, ck.advisor.OriginalData.KeepPossibleOriginal(older, majority.Empty))
	}
	ck.found.SetBrief("a quorum started without data" + ck.DescribeAgo(majority.Since))
	return true
}

// reportBypassedMembers reports the members that may have later writes than the serving quorum, and returns whether there are any.
func (ck *Checker) reportBypassedMembers() bool {
	bypass := ck.FindBypass()
	if len(bypass.Down) == 0 {
		return false
	}
	message := fmt.Sprintf("%s started without data%s, while %s could not vote",
		plural.Enumerate(bypass.Empty), ck.DescribeAgo(bypass.Since), plural.Enumerate(bypass.Down))
	ck.found.Add(finding.ClaimYoung, finding.Warning, "", message, ck.advisor.OriginalData.CompareBeforeRepair(*ck.Cluster.Member(bypass.Down[0])))
	return true
}

// reportLostVolumes reports members that served before their PVCs existed. This also finds a replaced PVC in a young cluster.
func (ck *Checker) reportLostVolumes() {
	var lost, ready, kept []string
	var created []time.Time
	startedOver := 0
	for _, m := range ck.State.Members() {
		c := m.Claim.Value
		if r := m.Restoration; r != nil && r.WritesMayBeLost {
			startedOver++
			continue // The data did not come from other members, as DataRestored says.
		}
		if !m.HasServedBeforeClaim() || c.FilledBy+c.RestoredBy != "" || ck.Now.Sub(c.Created) >= facts.NewClaimReportedFor {
			kept = append(kept, m.Name)
			continue
		}
		if lost, created = append(lost, m.Name), append(created, c.Created); m.IsReady() {
			ready = append(ready, m.Name)
		}
	}
	const one, several = "has replaced an earlier PVC", "have replaced earlier PVCs"
	switch {
	// The message says that the data comes from other members, so one member must be left. A running task replaces PVCs on purpose.
	case len(ready) == 0, len(ready)+startedOver >= ck.Size(), len(ck.Cluster.MemberTasks) > 0:
	case len(lost) >= model.Quorum(ck.Size()) && len(kept) > 0 && !ck.WereReplacedOneByOne(created):
		ck.reportLostMajority(describeClaims(lost, one, several), lost, kept, slices.MaxFunc(created, time.Time.Compare))
	default:
		ck.reportCopiedData(ready, describeClaims(ready, one, several))
	}
}

// reportLostMajority reports a cluster that serves although a quorum has lost its volumes. A write needs only a quorum, so the latest writes may
// have been only on those volumes.
func (ck *Checker) reportLostMajority(message string, lost, kept []string, last time.Time) {
	message += ". A quorum started without data at the same time, and only " + strings.Join(kept, ", ") + " can have kept the data"
	ck.found.Add(finding.ClaimYoung, finding.Warning, "", message, ck.advisor.Restoration.RecoverLaterWrites(lost, kept))
	ck.found.SetBrief("a quorum started without data " + phrase.Age(ck.Now, last) + " ago")
}

// describeClaims names the members' PVCs, followed by the predicate for one PVC or for several PVCs.
func describeClaims(members []string, one, several string) string {
	if len(members) == 1 {
		return "the PVC of " + members[0] + " " + one
	}
	return "the PVCs of " + strings.Join(members, ", ") + " " + several
}

// reportCopiedData reports members that get their data from the others. Only a linearizable read shows that a member has caught up. The
// message says whether that was verified.
func (ck *Checker) reportCopiedData(young []string, message string) {
	unverified := ck.State.HasMember(func(m tally.Member) bool {
		published := m.Basis == model.SourceAgent || m.Basis == model.SourceObserver
		// A status from before the PVC was created describes the old volume.
		publishedOnClaim := published && m.Published.Value.After(m.Claim.Value.Created)
		read := m.Basis == model.SourceLive || publishedOnClaim
		return slices.Contains(young, m.Name) && (!read || m.Health != tally.Healthy)
	})
	switch message += ". On the new PVC, etcd started without data"; {
	case ck.State.IsCorrupt(), ck.earlier.HasFinding(func(f finding.Finding) bool { return f.Code == finding.ClusterSplit }): // The member may serve other data.
		ck.found.Add(finding.ClaimYoung, finding.Notice, "", message, nil)
	case unverified:
		next := ck.advisor.Filter.KeepPossible(remedy.AskLive("check with --live that the member has caught up")).
			Or(advice.Do("run 'etcdctl endpoint health' against each member with a new PVC. If the check passes, no action is needed. " +
				"Do not restart any other member until then"))
		ck.found.Add(finding.ClaimYoung, finding.Notice, "", message+". Whether etcd has caught up with the other members is not verified", next)
	default:
		ck.found.Add(finding.ClaimYoung, finding.Notice, "", message+", and has caught up with the others",
			advice.Do("no action is needed"))
	}
}

// keepOnlyCopy returns the advice for the members that alone have old data.
func keepOnlyCopy(members []string) advice.Steps {
	return advice.Do("keep the PVC and the volume of "+strings.Join(members, ", ")+", which may hold the only copy").That(advice.Prohibits, members...)
}
