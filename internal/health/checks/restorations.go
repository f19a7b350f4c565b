package checks

import (
	"cmp"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A member can start again on older data without anybody noticing, for example when etcd-druid's sidecar restores a backup. The cluster
// then looks healthy, but the latest writes may be lost. These checks tell the user.

const (
	// A restoration that may have lost writes is a warning during lossWarned. A restoration is a notice during restorationNoticed.
	lossWarned         = 24 * time.Hour
	restorationNoticed = 7 * 24 * time.Hour

	// etcd-druid's backup sidecar restores with etcd's default name and peer URL, from which etcd derives these IDs.
	restoredID        = "8e9e05c52164694d"
	restoredClusterID = "cdf818194e3a8c32"
)

// checkRestorations reports data that was replaced without a person's request. ClaimYoung reports what a task has restored.
func (ck *Checker) checkRestorations() {
	for _, m := range ck.State.Members() {
		r := m.Restoration
		if l := m.EarlierLoss; l != nil && l.Reason != v1alpha1.ReasonRestoredByTask && ck.Now.Sub(l.Start) <= restorationNoticed {
			r = l // A rejoin copies the data that is left, and does not bring lost writes back.
		}
		// No restoration was published. The member's IDs can still reveal one.
		if r == nil {
			ck.checkSidecarRestoration(*m.Member)
			continue
		}
		if r.Status != string(v1alpha1.OutcomeSucceeded) || r.Start.IsZero() || ck.Now.Sub(r.Start) > restorationNoticed {
			continue
		}
		switch when := phrase.Age(ck.Now, r.Start) + " ago"; {
		case m.Claim.Value.RestoredBy != "" && m.Claim.Value.Created.After(r.Start): // A task has replaced that data since.
		case r.WritesMayBeLost && r.Reason != v1alpha1.ReasonRestoredByTask:
			ck.reportLostWrites(*m.Member, ck.Now.Sub(r.Start) < lossWarned, "the member's data was replaced "+when+": "+cmp.Or(r.Message, "writes may be lost"), when)
			// A restoration without a type used neither a snapshot nor the leader. A proven loss is then critical.
			if f := ck.found.Last(); f.Severity == finding.Warning && r.Type == "" && advice.WritesLost(r) {
				f.Severity, f.Brief = finding.Critical, "has lost data: the data was replaced "+when
			}
		case r.Reason == v1alpha1.RestorationReasonDataCorrupt:
			ck.found.Add(finding.DataRestored, finding.Notice, m.Name, "the member's data was corrupt "+when+". The member has since copied the leader's data, "+
				"so no write is lost",
				advice.Do("if that happens again, check the member's volume and node. See what was found", ck.advisor.Commands.Plugin("timeline", m.Name)))
		}
	}
}

// checkLostRevisions reports a current leader that is below a revision which a member has published. The controller
// applies the same rule, but only with its next sample.
func (ck *Checker) checkLostRevisions() {
	leader := ck.Cluster.Member(ck.State.Leader())
	if leader == nil || !isCurrentLeader(*leader) || ck.State.IsSplit() {
		return
	}
	holder, peak := ck.findPublishedPeak()
	// A revision that any member still has is not lost.
	isKept := ck.HasMember(func(m model.Member) bool {
		return m.Revision.Source == model.SourceLive && m.Revision.Value >= peak.Value
	})
	if isKept {
		return
	}
	message := fmt.Sprintf("has lost data: the member leads the cluster at revision %d, but %s had revision %d%s",
		leader.Revision.Value, holder, peak.Value, ck.DescribeAgo(peak.Time))
	ck.reportLostWrites(*leader, true, message, "")
	ck.found.Last().Severity, ck.found.Last().Brief = finding.Critical, ""
}

// isCurrentLeader reports whether a member has just responded as a serving leader that has applied its log. No member can
// then have had a later revision.
func isCurrentLeader(m model.Member) bool {
	hasApplied := m.RaftAppliedIndex.Source == model.SourceLive && m.RaftAppliedIndex.Value >= m.RaftIndex.Value
	return hasApplied && m.Live.Value.Serves && m.Live.Value.Leader == m.ID.Value
}

// findPublishedPeak returns the highest revision that a member has published since the data was last restored. The loss
// of an earlier revision is already recorded with the restoration. The revision is 0 if none was published.
func (ck *Checker) findPublishedPeak() (holder string, peak model.Fact[int64]) {
	var restored time.Time
	for _, m := range ck.Cluster.Members {
		if r := m.Restoration; r != nil && r.Type != string(v1alpha1.RestorationFromLeader) {
			restored = facts.Later(restored, r.End)
		}
	}
	for _, m := range ck.Cluster.Members {
		published := []model.Fact[int64]{m.HighestRevision}
		if m.Ready.Value.Status == "True" { // A member that is down publishes its last revision again with a new time.
			published = append(published, m.PublishedRevision)
		}
		for _, p := range published {
			if p.Value > peak.Value && p.Time.After(restored) {
				holder, peak = m.Name, p
			}
		}
	}
	return holder, peak
}

// checkSidecarRestoration reports a member that has the IDs which the backup sidecar gives to restored data. The IDs are permanent, so they
// do not show when the data was restored.
func (ck *Checker) checkSidecarRestoration(m model.Member) {
	if ck.Cluster.Key.Kind != model.KindEtcd || m.ID.Value != restoredID || m.ClusterID.Value != restoredClusterID {
		return
	}
	if ck.earlier.HasFinding(func(f finding.Finding) bool { return f.Code == finding.ClaimYoung && f.Severity != finding.Notice }) {
		return // ClaimYoung says more about the same loss.
	}
	pod, began := m.PodState.Value, ck.CreationTime()
	// The data was restored between the creation of the PVC and the last start of etcd.
	earliest, started := facts.Later(began, ck.DataSince(m.Claim.Value)), cmp.Or(pod.Etcd.Since, pod.Created)
	if began.IsZero() || started.IsZero() || ck.Now.Sub(started) > restorationNoticed {
		return
	}
	const restored, lost = "was restored from a backup by the sidecar, as the member ID shows, ", ". Writes after the last snapshot may be lost"
	when := "between " + phrase.Age(ck.Now, earliest) + " ago and etcd's last start " + phrase.Age(ck.Now, started) + " ago"
	if started.Sub(earliest) < time.Minute {
		when = phrase.Age(ck.Now, started) + " ago"
	}
	// A cluster that is new starts from a backup on purpose, as after a migration.
	anew := pod.Etcd.Restarts == 0 && pod.Created.Sub(began) < time.Minute
	ck.reportLostWrites(m, !anew && ck.Now.Sub(earliest) < lossWarned, restored+when+lost, when)
}

func (ck *Checker) reportLostWrites(m model.Member, recent bool, message, when string) {
	next := advice.Do("restart etcd's clients, which may have cached lost data and may miss changes. Compare the data with what the clients expect")
	if ck.Cluster.Key.Kind == model.KindEtcd {
		next = next.Do("Find out why the data was replaced", ck.advisor.Commands.ReadLogs(m.Pod, "backup-restore"))
	} else {
		next = next.Then(ck.advisor.Restoration.RecoverEarlierData())
	}
	if !recent {
		ck.found.Add(finding.DataRestored, finding.Notice, m.Name, message, advice.Do("compare the data with what clients expect, unless you have already done so"))
		return
	}
	// An older member may have the only copy of the earlier data, even while that member follows the others. Protecting that copy
	// comes before all other advice.
	for _, other := range ck.State.Members() {
		if keep := ck.advisor.OriginalData.KeepOnlyCopy(*other.Member); keep != nil {
			next = keep
		} else if ck.mayHaveLostWrites(other, m) {
			next = ck.advisor.OriginalData.CompareBeforeRepair(*other.Member)
		}
	}
	ck.found.Add(finding.DataRestored, finding.Warning, m.Name, message, next)
	ck.found.SetBrief("may have lost writes: the data was replaced " + when)
}

// mayHaveLostWrites reports whether a member that is down still has the volume on which it had a later revision than a serving member has.
func (ck *Checker) mayHaveLostWrites(down tally.Member, serving model.Member) bool {
	hasOwnData := down.Claim.Value.Phase == "Bound" && !down.HasServedBeforeClaim() && !ck.Cluster.HasLateClaim(down.Member)
	revision := max(down.Revision.Value, down.HighestRevision.Value)
	return !down.IsReady() && hasOwnData && serving.Revision.Known() && revision > serving.Revision.Value
}
