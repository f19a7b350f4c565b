package quorum

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// In an outage, the user must choose between bringing members back, which loses nothing, and a restore, which can lose writes. This file
// writes the finding that guides that choice.

// Explain returns the finding about a quorum that is lost or unknown. It returns nil if there is nothing to report.
func (qc *Count) Explain() []finding.Finding {
	if !qc.IsScaledToZero() {
		qc.reportQuorum()
	}
	return qc.found.Take()
}

// reportQuorum reports a quorum that is lost or unknown.
func (qc *Count) reportQuorum() {
	switch {
	case len(qc.state.Members) == 0, qc.HasOnlyLogs() && qc.state.Quorum.State == tally.QuorumIsUnknown:
		// Nothing here could show a quorum, so "may be lost" would be a false alarm.
	case qc.UnknownReason.Code != "":
		qc.found.Add(qc.UnknownReason.Code, qc.UnknownReason.Severity, "", qc.UnknownReason.Message, qc.UnknownReason.Steps)
	case qc.IsNew && qc.state.Quorum.State == tally.QuorumIsLost:
		qc.found.Add(finding.QuorumLost, finding.Critical, "", qc.describeNeverFormed()+qc.describeLoss(), qc.adviseNeverFormed("fix what keeps the members from starting (see the "+
			"findings below). The members then form the cluster automatically"))
	case qc.ScaledDown != nil && qc.state.Quorum.State == tally.QuorumIsLost:
		qc.found.Add(finding.QuorumLost, finding.Critical, "", "quorum is lost: no member has been ready"+qc.DescribeDuration(qc.state.Members[0].PodState.Value.ReadySince), qc.ScaledDown.Steps)
	case qc.IsNew:
		qc.found.Add(finding.QuorumUnknown, finding.Critical, "", "the cluster may not have formed yet: no member has been ready since the cluster was created"+qc.DescribeAgo(qc.CreationTime()), qc.adviseNeverFormed("fix what keeps the members unready (see the findings below)"))
	case qc.state.Quorum.State == tally.QuorumIsLost:
		lost := "quorum is lost"
		if since := qc.LostSince(); !since.IsZero() {
			lost = "quorum has been lost" + qc.DescribeDuration(since)
		}
		restore := advice.Lead(". Restore only if the members that still have data are too few for a quorum", qc.advisor.Restoration.PlanRestore())
		next := advice.Lead("first bring the members back with their own data (see the other findings)", restore.Later()).That(advice.Waits)
		if qc.diagnoser.IsQuorumDataLost() {
			next = advice.Lead("too few members have usable data. Do not delete anything. Restore the cluster", qc.advisor.Restoration.RestoreSurvivors())
		} else if crashing := qc.diagnoser.SelectUnexplainedCrashes(); len(crashing) > 0 {
			next = advice.Lead("the quorum needs "+phrase.JoinNames(crashing)+", and damaged data can cause any crash. Do not delete anything. "+
				"Check the data, and restore only if the plan is not refused", qc.advisor.Restoration.PlanRestore())
		}
		switch compare := qc.advisor.Restoration.CompareBeforeStart(); {
		case qc.Size() > 1 && qc.diagnoser.AreAllVolumesNew():
			// No member has data left to restore from, so only a backup helps.
			next = qc.advisor.Restoration.RestoreBackup()
		case compare != nil:
			next = compare
		case qc.CanComeBack():
			next = advice.Do("keep all volumes, and bring the members back with their own data (see the findings below)").That(advice.Refers)
		case qc.Size() == 1 && qc.diagnoser.Diagnose(*qc.state.Members[0].Member).Weight() == diagnosis.WeightRootCause:
			next = next.That(advice.Refers) // The fix for the only member is also the fix for the cluster.
		}
		qc.found.Add(finding.QuorumLost, finding.Critical, "", fmt.Sprintf("%s: %d of %d voters healthy, %d needed", lost, qc.state.Quorum.Healthy, qc.state.Quorum.Voters, qc.state.Quorum.Needed), qc.advisor.Restoration.PreferRebuild(next))
		qc.found.SetBrief(lost)
	case qc.Electing > 0 && !qc.state.IsSplit:
		qc.found.Add(finding.NoLeaderKnown, finding.Critical, "", fmt.Sprintf("there is no leader now: %d of %d voters respond, and none of them reaches a leader", qc.Electing, qc.state.Quorum.Voters), advice.Do("check again in a few seconds, because the members "+
			"may be electing a leader. If there is still no leader, the members cannot reach each other at their peer URLs. In that case, check the network and the peer certificates"))
		qc.found.Last().Supersedes = []finding.Code{finding.NoLeaderKnown} // This finding says more than the earlier one.
	case qc.state.Quorum.State == tally.QuorumIsUnknown && !qc.state.IsSplit:
		if _, unproven := qc.IsOnlyUnproven(); unproven {
			return // NotProven says all that is known.
		}
		if nodes := qc.listSilentNodes(); len(nodes) > 0 {
			qc.found.Add(finding.QuorumUnknown, finding.Critical, "", fmt.Sprintf("quorum is lost unless members still run on %s (not reporting): %d of at most %d voters healthy, %d needed", strings.Join(nodes, " and "), qc.state.Quorum.Healthy, qc.state.Quorum.Voters, qc.state.Quorum.Needed),
				qc.advisor.Restoration.PreferRebuild(advice.Do("find out whether these machines are off. Do not restart any other member until then")))
			return
		}
		next := qc.advisor.Restoration.CompareBeforeStart()
		if next == nil {
			next = qc.askUnknown()
		}
		who := ""
		if len(qc.unknownMembers) > 0 {
			who = ": " + strings.Join(qc.unknownMembers, ", ")
		}
		qc.found.Add(finding.QuorumUnknown, finding.Critical, "", fmt.Sprintf("quorum may be lost: %d of at most %d voters healthy, %d needed, %d unknown%s", qc.state.Quorum.Healthy, qc.state.Quorum.Voters, qc.state.Quorum.Needed, qc.state.Quorum.Unknown, who), qc.advisor.Restoration.PreferRebuild(next))
	}
}

// FindUnknown begins the advice for a quorum that depends on unknown members.
const FindUnknown = "find out whether the unknown members serve"

// askUnknown returns the advice for a quorum that depends on unknown members. It also sets IsUnexplained if the advice is only to query these
// members. Package revise replaces that advice for static pods, because --live needs the API server, which may be down with etcd. Advice that
// names a fix must not be replaced, so IsUnexplained stays false for such advice.
func (qc *Count) askUnknown() advice.Steps {
	if qc.Cluster.Unmanaged == model.NotInPods {
		return advice.Do("do not restart any server until you know whether the unknown members serve")
	}
	// Another query says nothing new about a member that hangs, or that is unready and has a known cause or has ignored a query.
	needsQuery := func(m model.Member) bool {
		isDown := !m.PodState.Value.Etcd.Ready && (qc.diagnoser.Diagnose(m).Name != "" || facts.HasIgnoredQuery(m))
		return !isDown && !qc.diagnoser.MayHang(m)
	}
	unknown := qc.SelectMembers(func(m model.Member) bool { return slices.Contains(qc.unknownMembers, m.Name) })
	if len(unknown) > 0 && !slices.ContainsFunc(unknown, needsQuery) {
		return advice.Do("keep all volumes, and fix what keeps the members unready (see the findings below)").That(advice.Refers).Then(remedy.AskLive("Add --live to query the members"))
	}
	qc.IsUnexplained = true
	how := qc.advisor.Filter.KeepPossible(remedy.AskLive("Add --live to query the members")).
		Or(advice.Do("To do so, run 'etcdctl endpoint health' against each of them. Do not restart any member until you know"))
	return advice.Do(FindUnknown).Then(how)
}

// CanComeBack reports whether enough members for a quorum run, or are down only for known causes that leave the data intact. Advice must
// not suggest a restore then.
func (qc *Count) CanComeBack() bool {
	// explained counts the members that a known fix brings back, and sound counts those that run. Unless one member is explained, the
	// outage has no known fix. Members whose data is lost, new or out of reach count as neither.
	explained, sound := 0, 0
	for _, m := range qc.state.Members {
		d := qc.diagnoser.Diagnose(*m.Member)
		// A symptom does not show the real cause, which may still be the data. After a failed restoration, the member has no data to return
		// with.
		notRestored := d.Name == diagnosis.RestoreFails || d.Name == diagnosis.DeltaMismatch || d.Name == diagnosis.RestoreTooLarge
		sparesData := d.Name != "" && !d.Has(diagnosis.Unusable|diagnosis.Symptom) && !strings.HasPrefix(d.Name, "Volume") && !notRestored
		// If enough members run and cannot reach each other, only the network is broken.
		hasRunningQuorum := !qc.HasMember(qc.diagnoser.IsStopped) || qc.diagnoser.SelectCutOffQuorum() != nil
		cutOff := d.IsAboutPeers() && qc.HasWorkload() && qc.Size() > 1 && hasRunningQuorum
		// Other volume errors may have damaged the data, but a full volume only needs more space.
		known := m.IsExplained || sparesData || cutOff || d.Name == diagnosis.VolumeFull
		switch {
		case qc.diagnoser.HasNoData(*m.Member):
			// The empty cases come first, so that a member without its data is not counted merely because it runs or has a known fix.
		case qc.diagnoser.IsDataGone(*m.Member), qc.DescribeLostNode(*m.Member) != "", qc.IsClaimYoung(m.Claim.Value) && qc.Cluster.Key.Kind != model.KindEtcd, !m.Claim.Value.Deleting.IsZero():
			// The data may not return. A lost node may stay away, a young PVC has replaced the original PVC, and a terminating PVC ends with
			// its pod.
		case qc.IsClaimYoung(m.Claim.Value) && qc.Size() > 1, m.Claim.Value.Phase == "Pending":
			// A young PVC is acceptable only for a single member of etcd-druid, whose sidecar restores the backup. In a larger cluster, an
			// empty member needs a quorum to rejoin. A Pending PVC has no volume, and so no data.
		case known, qc.diagnoser.IsRestarting(*m.Member), facts.HasPodEnded(m.PodState.Value), m.NoPod && m.Claim.Known() && qc.FindAwaitedPredecessor(*m.Member) != "":
			// A pod that has ended only needs to be recreated. Under OrderedReady, a missing pod returns to its PVC once the earlier pod is
			// ready.
			explained++
		case m.NoPod && m.Claim.Known() && qc.Cluster.HasOperator():
			explained++ // The member only needs a new pod on its PVC.
		case m.PodState.Value.Etcd.State == "Running":
			sound++
		}
	}
	return explained > 0 && explained+sound >= qc.state.Quorum.Needed
}

// IsOnlyUnproven returns the number of ready members. It also reports whether these members would be a quorum, which is unknown only
// because a ready pod proves nothing.
func (qc *Count) IsOnlyUnproven() (ready int, only bool) {
	q := qc.state.Quorum
	for _, m := range qc.state.Members {
		if m.Vote == tally.VoteUnknown && m.Reason == tally.ReasonNotProven {
			ready++
		}
	}
	return ready + q.Healthy, q.State == tally.QuorumIsUnknown && !qc.state.IsSplit && ready > 0 && ready+q.Healthy >= q.Needed
}

// LostSince returns when the member went down whose failure cost the quorum. It returns zero if that is unknown.
func (qc *Count) LostSince() time.Time {
	var since []time.Time
	for _, m := range qc.state.Members {
		p := m.PodState.Value
		switch {
		case m.Vote == tally.VoteUp || m.Vote == tally.VoteNone:
		case p.Ready != "False" || p.ReadySince.IsZero():
			// This voter may have failed at any time, so the order of the failures is unknown.
			return time.Time{}
		default:
			// The pod is unready, so ReadySince is when the pod became unready.
			since = append(since, p.ReadySince)
		}
	}
	slices.SortFunc(since, time.Time.Compare)
	// The cluster tolerates spare failures, so the next failure is the one that cost the quorum.
	if spare := qc.state.Quorum.Voters - qc.state.Quorum.Needed; spare >= 0 && spare < len(since) {
		return since[spare]
	}
	return time.Time{}
}

// listSilentNodes returns the nodes that do not report, if there can be no quorum without the members on these nodes. Otherwise it returns
// nil.
func (qc *Count) listSilentNodes() []string {
	var nodes []string
	members := 0
	for _, m := range qc.state.Members {
		if m.Vote == tally.VoteUnknown && m.Reason == string(finding.NodeLost) {
			members++
			if node := m.PodState.Value.Node; !slices.Contains(nodes, node) {
				nodes = append(nodes, node)
			}
		}
	}
	if q := qc.state.Quorum; qc.state.MayHaveMoreVoters || q.Healthy+q.Unknown-members >= q.Needed {
		return nil
	}
	return nodes
}
