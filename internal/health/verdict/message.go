package verdict

import (
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The message explains the verdict in documents such as JSON, where width does not matter. The message also names weak evidence, so that
// readers do not mistake ready pods for members that were queried.

// writeMessage returns Report.Message, which has the voters, the quorum, the leader and up to three causes.
func (sm *summarizer) writeMessage(causes []finding.Finding) string {
	// The first part ends with words such as "quorum 2", which the cases below continue.
	parts := []string{sm.describeVoters()}
	ready, unproven := sm.count.IsOnlyUnproven()
	switch {
	case sm.count.UnknownReason.Brief != "":
		parts[0] += ": " + sm.count.UnknownReason.Brief
	case unproven:
		parts[0] = fmt.Sprintf("%d of %d pods ready, which does not prove that etcd serves", ready, max(ready, sm.State.Quorum().Voters))
	case sm.State.IsSplit():
		parts = nil // The voters of two clusters do not add up.
	case sm.count.IsNew:
		parts[0] += " has never been reached"
	case sm.State.Quorum().State == tally.QuorumIsLost:
		if since := sm.count.LostSince(); since.IsZero() {
			parts[0] += " is lost"
		} else {
			parts[0] += " has been lost" + sm.DescribeDuration(since)
		}
	case sm.count.Electing > 0:
		parts[0] += ", no leader now"
	case sm.State.Quorum().State == tally.QuorumIsUnknown:
		parts[0] += " may be lost"
	}
	if len(parts) > 0 && (sm.Cluster.Unmanaged == model.StaticPods || sm.Cluster.Unmanaged == model.OwnPods || sm.Cluster.Unmanaged == model.NotInPods) {
		parts[0] = string(sm.Cluster.Unmanaged) + ": " + parts[0]
	}
	if sm.State.Leader() != "" && !sm.State.IsSplit() {
		parts[0] += ", leader " + sm.State.Leader()
	}
	if e, known := sm.Cluster.Etcd.Get(); known {
		if c, scales := e.Scaling(); scales {
			parts = append(parts, sm.DescribeScaling(c))
		}
	}
	if note := sm.describeMissingAccess(); note != "" {
		parts = append(parts, note)
	}
	if sm.verdict == Unknown && sm.HasOnlyStatus() {
		parts = append(parts, mayLackMembers)
	}
	if len(sm.Cluster.External) > 0 {
		parts = append(parts, sm.describeExternal())
	}
	said := groupCauses(causes, func(f finding.Finding) string { return describeCause(f, fullCauses) })
	const most = 3
	for _, c := range said[:min(most, len(said))] {
		parts = append(parts, c.describe(sm.State.Len()))
	}
	if more := len(said) - most; more > 0 {
		parts = append(parts, "and "+plural.Of(more, "more finding"))
	}
	return strings.Join(parts, "; ")
}

// describeVoters counts the voters for the summary.
func (sm *summarizer) describeVoters() string {
	q, by := sm.State.Quorum(), ""
	rests := func(on model.Source) bool {
		return sm.State.HasMember(func(m tally.Member) bool { return m.Basis == on && m.Vote == tally.VoteUp })
	}
	switch { // These sources verify neither roles nor replication.
	case rests(model.SourcePod):
		by = " by pods and Leases"
		if sm.Cluster.Key.Kind != model.KindEtcd {
			by = " by pods"
		}
	case rests(model.SourceMemberLease):
		by = " by Leases"
	}
	how := "healthy"
	if q.Healthy > 0 && sm.describeVoterHealth() == respond {
		how = respond
	}
	if sm.isListDenied() {
		text := fmt.Sprintf("%d of %d endpoints %s, quorum", q.Healthy, q.Voters, how)
		if q.State == tally.QuorumHeld {
			text += " holds"
		}
		return text
	}
	sources := sm.CountSourceMembers()
	if sources == 0 {
		return fmt.Sprintf("%d of %d voters %s%s, quorum %d", q.Healthy, q.Voters, how, by, q.Needed)
	}
	return fmt.Sprintf("%d of %d own voters %s%s, %d more in the source cluster, quorum %d", q.Healthy, q.Voters-sources, how, by, sources, q.Needed)
}

// describeExternal says where externally managed members run.
func (sm *summarizer) describeExternal() string {
	return "externally managed at " + strings.Join(sm.Cluster.External, ", ")
}

// describeMissingAccess says that the verdict rests on less than the user has requested. It returns an empty string if no access was
// missing.
func (sm *summarizer) describeMissingAccess() string {
	switch {
	case sm.FailedQuery != nil && sm.verdict == Unknown:
		return notQueried
	case sm.isListDenied():
		return "etcd denies access, so the member list is unknown"
	case sm.State.HasMember(func(m tally.Member) bool { return m.Live.Value.Denied && !m.Live.Value.LoginUnanswered }):
		// A login that got no response is not a denial of access.
		return "etcd denies access"
	case sm.Cluster.Unmanaged == "" && sm.State.HasMember(func(m tally.Member) bool { return m.Live.Value.NoCredentials }):
		return notQueried + ", because there is no client certificate"
	case sm.State.HasMember(func(m tally.Member) bool { return m.Basis == model.SourcePod && facts.IsObserverDenied(*m.Member) }):
		return "the controller has no access to etcd"
	}
	return ""
}

// isListDenied reports whether only the given endpoints are known, since etcd has denied the member list. There can be more voters.
func (sm *summarizer) isListDenied() bool {
	return sm.Cluster.Unmanaged == model.ByEndpoints && !sm.State.IsMemberListKnown() && sm.State.HasMember(func(m tally.Member) bool { return m.Live.Value.Denied })
}

const mayLackMembers = "the endpoint status omits members that are down"

// respond is the word for voters that serve reads, but are not all healthy.
const respond = "respond"

// describeVoterHealth returns the word for the voters that count for the quorum. The word is "ready" if only a pod or a node shows that,
// which does not prove that a member has caught up. The word is "respond" if a voter is unhealthy, data is corrupt, or an alarm stops all
// writes. Otherwise the word is "healthy".
func (sm *summarizer) describeVoterHealth() string {
	how := "healthy"
	for _, m := range sm.State.Members() {
		switch {
		case m.Vote != tally.VoteUp:
		case m.Health != tally.Healthy:
			return respond
		case m.Basis == model.SourcePod, m.Basis == model.SourceNode:
			how = "ready"
		}
	}
	if sm.State.IsCorrupt() || sm.HasNoSpaceAlarm() {
		return respond
	}
	return how
}
