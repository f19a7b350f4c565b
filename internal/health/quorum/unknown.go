package quorum

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A cluster that is starting, or that the user could not read, has no healthy voters either. Reporting an outage could lead to a needless
// restore, so this file gives such situations their own explanation.

// detectUnknownReason sets UnknownReason if quorum is not proven, but "lost" or "may be lost" would mislead. For example, the cluster is
// starting, or no member was observed.
func (qc *Count) detectUnknownReason() {
	if qc.state.Quorum.State == tally.QuorumHeld || qc.state.IsSplit || qc.state.IsCorrupt || len(qc.state.Members) == 0 {
		return
	}
	all := func(is func(tally.Member) bool) bool {
		return !slices.ContainsFunc(qc.state.Members, func(m tally.Member) bool { return !is(m) })
	}
	d, implied := finding.Finding{Code: finding.QuorumUnknown, Severity: finding.Warning}, []finding.Code{finding.NoLeaderKnown}
	switch {
	case qc.Cluster.Unmanaged == "" && len(qc.SelectMembers(qc.HasNewPod)) > 0 && all(qc.isStarting) && !all(tally.Member.IsReady):
		// An empty Unmanaged means that the cluster has an Etcd resource or a StatefulSet. At least one new pod is required, because
		// isStarting also accepts members without a pod. If all members are ready, the start is over, and only the proof of a quorum is
		// missing.
		d.Brief, d.Message = "starting", "the cluster is starting: the pods are less than "+phrase.Duration(facts.FormingTime)+" old, and none has failed"
		qc.IsStarting = true
		d.Steps = advice.Do("do not change anything. Check again in a minute")
		if qc.Size() > 1 {
			implied = append(implied, finding.ClaimYoung) // That finding would mistake starting members for failing members.
		}
	case !qc.Cluster.Wanted.Known() && all(qc.isLeftOver):
		d.Code, d.Brief = finding.StatefulSetMissing, "no pods"
		d.Message = "there is no StatefulSet " + qc.Cluster.Key.Name + " and no pod: only the EtcdMembers are left"
		d.Steps = advice.Do("if the StatefulSet was deleted by mistake, keep the PVCs and create the StatefulSet again. " +
			"The controller deletes the EtcdMembers once the PVCs are gone")
		implied = append(implied, finding.MemberNotServing, finding.WantedMembersUnsure, finding.MemberNotAsked, finding.PodMissing)
	case qc.Cluster.PartlyRead && !qc.HasOnlyLogs():
		d.Brief, d.Message = "not checked", "quorum was not checked: part of the input could not be parsed, and that part may show members that serve"
	case all(func(m tally.Member) bool { return m.Live.Value.Learner }):
		d.Brief, d.Message = "not checked", "quorum was not checked: only a learner was queried, and a learner does not serve reads or the member list"
		d.Steps = advice.Do("add the URL of another member to --endpoints")
	case qc.state.Quorum.State == tally.QuorumIsLost:
		// The cases above can make a working cluster look lost. The cases below must not hide a proven loss.
		return
	case qc.HasOnlyLogs(), all(isUnobserved):
		d.Brief, d.Message = "not checked", "quorum was not checked: there is no response or status from any member, and no sign of an outage"
	case qc.Cluster.Unmanaged == model.ByEndpoints && all(tally.Member.IsSilent):
		d.Severity, d.Brief, d.Steps = finding.Critical, "nothing serves", qc.askUnknown()
		d.Message = "nothing serves at " + plural.Of(len(qc.state.Members), "endpoint") + ": quorum is lost, unless the URLs are wrong or the cluster has other members"
	default:
		return
	}
	d.Supersedes = implied
	qc.state.Quorum.State, qc.UnknownReason = tally.QuorumIsUnknown, d
}

// isStarting reports whether a member's state is normal for a cluster that is starting. If that is true for all members, the advice to wait
// replaces even "quorum is lost". A sign that waiting will not help therefore makes the result false.
func (qc *Count) isStarting(m tally.Member) bool {
	p, hasPod := m.PodState.Get()
	grows := qc.IsScaling(model.ScalingOut) || (qc.Cluster.Set.Known() && qc.Cluster.Set.Value.Replicas < qc.Size())
	// A missing pod is normal only for a member that is still to be added. A role in the Lease shows that the member has run before.
	if !hasPod {
		return grows && !m.LeaseRole.Known()
	}
	if m.IsReady() {
		// Members become ready at different times, so a ready new pod is part of the start. A ready old pod shows that the cluster was running
		// already.
		return qc.HasNewPod(*m.Member)
	}
	// When etcd-druid grows a cluster, the members after the first join on new PVCs. Such a PVC is no sign of lost data.
	joins := qc.Cluster.Key.Kind == model.KindEtcd && qc.Size() > 1 && !m.ID.Known() && m.Name != qc.state.Members[0].Name
	// With these reasons, the agent keeps etcd stopped until somebody acts, so waiting does not help.
	waitsFor := []string{v1alpha1.ReasonHeld, v1alpha1.ReasonNoPermit, v1alpha1.ReasonVolumeMismatch}
	switch {
	case !qc.HasNewPod(*m.Member), !p.Deleting.IsZero(), facts.HasPodEnded(p), qc.DescribeLostNode(*m.Member) != "":
		// The pod has had enough time to start, or cannot complete its start.
		return false
	case facts.HasExited(p.Etcd), facts.HasExited(p.Init), facts.HasExited(p.Other), p.Stuck() != "", qc.diagnoser.Diagnose(*m.Member).Weight() >= diagnosis.WeightFatal:
		// The finding says that no pod has failed, so even one exit rules out a normal start.
		return false
	case m.IsExplained && (!qc.IsNew || m.Claim.Value.Phase != "Pending"), slices.Contains(waitsFor, m.Reason), facts.HasRestorationFailed(*m.Member):
		// A known blocker rules out a normal start, except that a new cluster's volumes take time to provision.
		return false
	case qc.diagnoser.IsDataGone(*m.Member), qc.IsClaimYoung(m.Claim.Value) && !joins && !facts.WasClaimUsedBefore(*m.Member):
		// A new pod that has lost its data is a failure, which "starting" would hide.
		return false
	}
	if p.Etcd.Ready {
		// The container is ready, but the member is not. That normally means that the member has served and then failed. The exception is a
		// published status that lags behind and still says Initializing. A live response cannot lag behind.
		return !m.Live.Known() && m.State.Value == string(v1alpha1.StateInitializing)
	}
	// For an unready pod, ReadySince is when the pod became unready. If that was after etcd had started, the pod was ready in between, so the
	// member is failing instead of starting.
	return p.Etcd.State != "Running" || !p.ReadySince.After(p.Etcd.Since)
}

// isLeftOver reports whether a member is only the EtcdMember of a deleted StatefulSet. In files only the controller's message shows that.
func (qc *Count) isLeftOver(m tally.Member) bool {
	deleted := (qc.Cluster.NoSet && m.NoPod) || advice.NoPodsRequested(*m.Member)
	return qc.Cluster.Key.Kind == model.KindStatefulSet && len(qc.Cluster.MemberTasks) == 0 && !m.PodState.Known() && deleted
}

// isUnobserved reports whether a member is unknown only because it was not read or queried.
func isUnobserved(m tally.Member) bool {
	notAsked := m.Live.Value.NotAsked && m.Reason == tally.ReasonNotProven
	if m.Live.Value.NotAsked && m.Vote == tally.VoteNone {
		return true // Only the member list shows this learner.
	}
	return m.Vote == tally.VoteUnknown && (notAsked || slices.Contains([]finding.Code{finding.PodUnread, finding.MembersMissing, finding.MemberNotAsked}, finding.Code(m.Reason)))
}
