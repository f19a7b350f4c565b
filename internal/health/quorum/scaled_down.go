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
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A user who scales a StatefulSet from three replicas to one loses quorum, because etcd still expects two votes. This file recognizes that
// mistake, so that the advice is to scale up again instead of restoring.

// detectScaleDown sets ScaledDown if the remaining replicas of a StatefulSet that have data are no quorum of the earlier members. Scaling
// down removes pods, but leaves their members in etcd's member list.
func (qc *Count) detectScaleDown() {
	n := qc.Cluster.Wanted.Or(0)
	left := slices.DeleteFunc(slices.Clone(qc.state.Members), isScaledAway)
	setAtSize := qc.Cluster.Key.Kind == model.KindStatefulSet && n != 0 && len(left) == n
	isExplained := qc.IsNew || (qc.UnknownReason.Code != "" && !qc.IsStarting)
	if !setAtSize || qc.state.Quorum.State == tally.QuorumHeld || isExplained || qc.state.IsSplit {
		return
	}
	had, kept := qc.countEarlierReplicas(n)
	left = slices.DeleteFunc(left, func(m tally.Member) bool { return qc.diagnoser.IsDataGone(*m.Member) })
	needed := model.Quorum(had)
	scalingHelps := len(left) > 0 && len(left) < needed && len(left)+kept >= needed
	// The PVCs also remain after a correct scale-down. Blame the scaling only if every member with data has run, and is unready without
	// another cause.
	if !scalingHelps || slices.ContainsFunc(left, func(m tally.Member) bool {
		d := qc.diagnoser.Diagnose(*m.Member)
		otherCause := m.IsExplained || (d.Weight() >= diagnosis.WeightFatal && !d.Has(diagnosis.Symptom))
		return m.IsReady() || otherCause || !facts.HasRun(m.PodState.Value.Etcd) || m.NoPod
	}) {
		return
	}
	// A member is also unready while it restarts after a correct scale-down. Only proof tells the two cases apart.
	isProven := len(left) < model.Quorum(qc.countProvenMembers(left, had))
	if !isProven && (qc.IsStarting || slices.ContainsFunc(left, qc.hasJustRestarted)) {
		return
	}
	if qc.IsStarting { // The start cannot succeed without the stopped members.
		qc.IsStarting, qc.UnknownReason, qc.state.Quorum.State = false, finding.Finding{}, tally.QuorumIsLost
	}
	scaleBack := advice.Do("do not delete any PVC. A cluster can shrink only if each member is removed first (etcdctl member remove). "+
		"Scale up to bring the other members back", qc.advisor.Commands.Scale(had))
	evidence := fmt.Sprintf("has PVCs of %d members. Unless the stopped members were removed from the member list,", had)
	if qc.CountListedReplicas() == had {
		evidence = fmt.Sprintf("the member list has %d members, of which", had)
	}
	qc.ScaledDown = &finding.Finding{
		Code: finding.MembersMissing, Severity: finding.Warning, Steps: scaleBack, Rank: finding.RankObserved, Brief: fmt.Sprintf("scaled down from %d members", had),
		Message: fmt.Sprintf("the StatefulSet was scaled down to %d, but %s %d are needed for a quorum", n, evidence, needed),
	}
	// An unready pod proves the loss only if its probe needs a quorum.
	if !slices.ContainsFunc(left, func(m tally.Member) bool { return m.Vote == tally.VoteUnknown && !m.PodState.Value.ReadsWhenReady }) {
		qc.state.Quorum.State = tally.QuorumIsLost
	}
}

// countProvenMembers returns how many of the earlier replicas are known to be members still. The member list shows that, and so does a
// remaining member that keeps trying to reach a stopped pod. etcd does not try to reach a member that was removed.
func (qc *Count) countProvenMembers(left []tally.Member, had int) int {
	sought := map[string]bool{}
	for _, m := range left {
		entries := facts.FindLog(*m.Member, m.PodState.Value.Etcd.Name, false)
		if end, _ := logs.End(entries); end == logs.Working {
			continue // The member has found a leader without the stopped pods.
		}
		for _, e := range logs.MissedPeers(entries) {
			host, _, _ := strings.Cut(e.Peer.Address, ":")
			pod, _, _ := strings.Cut(host, ".")
			sought[pod] = true
		}
	}
	wanted := qc.Cluster.Wanted.Or(0)
	proven := wanted
	for i := wanted; i < had; i++ {
		if sought[qc.PodAt(i)] {
			proven++
		}
	}
	if qc.MemberList() == nil && qc.Cluster.SavedList == nil {
		return proven // A published list may be older than a removal.
	}
	return max(proven, qc.CountListedReplicas())
}

// hasJustRestarted reports whether a member has only recently become unready, and its etcd has been stopped or started in that time.
func (qc *Count) hasJustRestarted(m tally.Member) bool {
	p := m.PodState.Value
	isRecent := func(t time.Time) bool { return !qc.FreshnessUnknown && qc.Now.Sub(t) < facts.FormingTime }
	return isRecent(p.ReadySince) && (p.Etcd.State != "Running" || isRecent(p.Etcd.Since) || !p.Deleting.IsZero())
}

// isScaledAway reports whether a member is no longer desired, and its pod is gone or terminating. The member's EtcdMember outlives the pod.
func isScaledAway(m tally.Member) bool {
	return m.IsSurplus && (m.NoPod || m.Reason == string(finding.MemberWithoutPod) || !m.PodState.Value.Deleting.IsZero())
}

// countEarlierReplicas returns the size before a scale-down to n replicas, and how many of the stopped members still have a PVC. The member
// list decides the size. The PVCs decide only if the list names no stopped pod, because a PVC can be deleted, or be left from an older,
// correct scale-down.
func (qc *Count) countEarlierReplicas(n int) (had, kept int) {
	var claims []model.Claim
	for _, m := range qc.state.Members {
		if isScaledAway(m) && m.Claim.Known() {
			claims = append(claims, m.Claim.Value)
		}
	}
	had = qc.CountListedReplicas()
	if claims == nil || had > n {
		claims = append(claims, qc.Cluster.LooseClaims...)
	}
	hasClaim := func(i int) bool {
		return slices.ContainsFunc(claims, func(c model.Claim) bool {
			return c.Deleting.IsZero() && strings.HasSuffix(c.Name, fmt.Sprintf("-%d", qc.Cluster.FirstOrdinal+i))
		})
	}
	if had == n {
		for hasClaim(had) {
			had++
		}
		if list := qc.MemberList(); len(list) > 0 {
			had = min(had, len(list))
		}
	}
	for i := n; i < had; i++ {
		if hasClaim(i) {
			kept++
		}
	}
	return had, kept
}
