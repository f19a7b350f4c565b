package memberhealth

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The sources about a member can be missing, outdated or contradictory. Evaluate lets the most direct source decide whether the member
// serves, and then adds the cause of a failure.

// Evaluator evaluates the members of one cluster.
type Evaluator struct {
	*facts.Facts
	state     *tally.Cluster
	diagnoser *diagnosis.Diagnoser
	advisor   *remedy.Advisor
	found     finding.List
	// hasAnyResponded is true if a member has responded to a status request, even if only with a denial.
	hasAnyResponded bool
}

// NewEvaluator returns an Evaluator that records its conclusions in s.
func NewEvaluator(s *tally.Cluster, dg *diagnosis.Diagnoser, adv *remedy.Advisor) Evaluator {
	responded := dg.HasMember(func(m model.Member) bool { return m.Live.Known() && (m.Live.Value.Err == "" || m.Live.Value.Denied) })
	return Evaluator{Facts: dg.Facts, state: s, diagnoser: dg, advisor: adv, found: finding.NewList(adv.Filter), hasAnyResponded: responded}
}

// Evaluate returns the state of one member, and the findings that explain this state.
func (ev *Evaluator) Evaluate(observed *model.Member) (tally.Member, []finding.Finding) {
	m := tally.Member{Member: observed}
	switch {
	case m.SourceCluster:
		// During a migration, this cluster's members join another etcd cluster. That cluster's pods cannot be read from here.
		m.SetHealth(tally.NotJudged, reasonSourceCluster, "belongs to the source cluster, which this cluster has joined")
	case ev.Cluster.Unmanaged == model.NotInPods:
		m.Vote = ev.evaluateNode(&m)
	default:
		ev.evaluateBestSource(&m)
		ev.explainByLostNode(&m)
		ev.explainByDiagnosis(&m)
		ev.explainByRestoration(&m)
	}
	return m, ev.found.Take()
}

// evaluateBestSource decides whether a member serves. It uses the member's response, else the published status, else the pod and the Lease.
func (ev *Evaluator) evaluateBestSource(m *tally.Member) {
	switch v1alpha1.MemberSubState(m.SubState.Or("")) {
	case v1alpha1.SubStateLeader, v1alpha1.SubStateFollower, v1alpha1.SubStateLearner:
		m.Role = m.SubState.Value
	default: // The other substates are steps of the start, and not roles.
	}
	if m.Lease.Known() && m.Lease.Value.Before(m.PodState.Value.Etcd.Since) {
		// etcd has started since the Lease was renewed. On a new volume the member has a new ID, and the Lease keeps the old ID for up to a
		// minute.
		if m.ID.Source == model.SourceMemberLease {
			m.CorrectFacts().ID = model.Fact[string]{}
		}
		if m.ClusterID.Source == model.SourceMemberLease {
			m.CorrectFacts().ClusterID = model.Fact[string]{}
		}
	}
	if ev.isSpaceAlarmOutdated(*m.Member) {
		m.CorrectFacts().Alarms.Value = slices.DeleteFunc(slices.Clone(m.Alarms.Value), func(a string) bool { return a == "NOSPACE" })
	}
	if ev.IsFromEtcdFiles() && !m.Live.Known() {
		m.Vote = ev.evaluateLog(m)
		return
	}
	if m.Live.Known() {
		m.Basis = model.SourceLive
		m.Vote = ev.evaluateResponse(m)
		// The role is from an older source, and could contradict the roles that the other members have just reported.
		if m.Live.Value.NotAsked {
			m.Role = ""
		}
	} else {
		m.Vote = ev.evaluatePublished(m)
	}
}

// isSpaceAlarmOutdated reports whether a silent member has published the alarm NOSPACE, and the members that respond no longer list that alarm.
func (ev *Evaluator) isSpaceAlarmOutdated(m model.Member) bool {
	responds := func(o model.Member) bool { return o.Alarms.Source == model.SourceLive }
	listsAlarm := func(o model.Member) bool { return facts.RespondsWithAlarm(o, "NOSPACE") }
	return m.Live.Value.Err != "" && slices.Contains(m.Alarms.Value, "NOSPACE") && ev.HasMember(responds) && !ev.HasMember(listsAlarm)
}

// reportDown marks a member as unhealthy, adds a warning, and returns VoteDown.
func (ev *Evaluator) reportDown(code finding.Code, m *tally.Member, reason, message string, next advice.Steps) tally.Vote {
	m.SetHealth(tally.Unhealthy, reason, message)
	ev.found.Add(code, finding.Warning, m.Name, message, next)
	return tally.VoteDown
}

// reportUnknown marks a member's health as unknown, adds a warning, and returns VoteUnknown.
func (ev *Evaluator) reportUnknown(code finding.Code, m *tally.Member, reason, message string, next advice.Steps) tally.Vote {
	m.SetHealth(tally.Unknown, reason, message)
	ev.found.Add(code, finding.Warning, m.Name, message, next)
	return tally.VoteUnknown
}

// reasonSourceCluster is the reason of a member of the cluster that this one has joined.
const reasonSourceCluster = "SourceCluster"
