package memberhealth

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A member's own response is the best evidence, because a linearizable read proves a quorum. A missing response proves less, because the
// user's network or credentials may be at fault. This file therefore counts a silent member as down only with further evidence.

// evaluateResponse evaluates a member by its response to --live or --endpoints. If the member could not be queried, other sources decide.
func (ev *Evaluator) evaluateResponse(m *tally.Member) tally.Vote {
	l := m.Live.Value
	// A saved 'etcdctl endpoint status' has no read. Having a leader counts instead, because a leader without a quorum steps down.
	l.Serves = l.Serves || ev.IsFollowingLeader(*m.Member)
	switch {
	case l.Denied:
		// Denied means that etcd's authentication has rejected the status request. The linearizable read needs no user, and still decides the
		// vote. Refused is also true for such a member, so this case must come before the case for Refused.
		return ev.evaluateDenied(m)
	case l.NoCredentials && !ev.NeedsAnswer && ev.Cluster.Unmanaged == "" && !ev.hasInvalidClientCertificate(l):
		// A workload's pods and statuses still allow a verdict. An invalid certificate is handled below, because the user must renew it.
		return ev.evaluateWithoutCredentials(m)
	case l.Serves && l.Err != "":
		// Only a voter responds to a linearizable read. The status request was not permitted, or timed out.
		m.SetHealth(tally.Healthy, "", "")
		ev.found.Add(finding.MemberNotAsked, finding.Notice, m.Name, "serves, but the member's status could not be read: "+l.Err,
			advice.Do("check again. If the error is about permissions, query etcd as a user with the role root"))
		return tally.VoteUp
	case l.Refused && l.Err != "":
		// Refused without Denied means that the member has rejected the client certificate in the TLS handshake. No read is possible then, so
		// nothing shows whether the member serves.
		m.SetHealth(tally.Unknown, "PermissionDenied", "access denied: "+l.Err)
		next := "pass the certificate of a user with the role root, using --cert and --key"
		if ev.hasInvalidClientCertificate(l) {
			next = "renew your client certificate"
		}
		ev.found.Add(finding.MemberNotAsked, finding.Warning, m.Name, "access denied, so the member's health is unknown: "+l.Err, advice.Do(next))
		return tally.VoteUnknown
	case l.NotAsked && ev.Cluster.Unmanaged == model.ByEndpoints:
		// NotAsked means that the query failed on the client's side, which proves nothing about the member.
		m.SetHealth(tally.Unknown, string(finding.MemberNotAsked), "could not be queried: "+l.Err)
		// The member list shows a learner or an unstarted member even without a response.
		list := ev.MemberList()
		isUnstarted := slices.ContainsFunc(list, func(e model.Listed) bool { return e.ID == m.ID.Value && e.Name == "" })
		isLearner := slices.ContainsFunc(list, func(e model.Listed) bool { return e.ID == m.ID.Value && e.Learner })
		next := advice.Do(fixQuery)
		switch {
		case l.Cure != "" && ev.IsFromEtcdFiles():
			next = advice.Do(l.Cure + ". The failed query does not show whether the member is healthy")
		case isUnstarted, isLearner:
			next = nil // The finding about the entry has the next step.
		}
		ev.found.Add(finding.MemberNotAsked, finding.Warning, m.Name, m.Message, next)
		if m.PodState.Source == model.SourceLog {
			ev.evaluateLog(m) // The log can be old, so it does not decide the vote.
		}
		if isLearner && !isUnstarted {
			return ev.reportLearner(m)
		}
		return tally.VoteUnknown
	case l.NotAsked:
		v := ev.evaluatePublished(m)
		if v == tally.VoteUp {
			// The user has requested the member's own response, so no other source can make the member healthy.
			m.SetHealth(tally.Unknown, string(finding.MemberNotAsked), "could not be queried: "+l.Err)
			v = tally.VoteUnknown
		} else if m.PodState.Value.Phase == "Pending" {
			return v // Nothing runs in the pod that could respond, and the finding about the pod says why.
		}
		next := advice.Do(cmp.Or(ev.Route.Message(l.Cure), fixQuery))
		if m.NoPod {
			next = nil // The query is not at fault, and another finding explains the missing pod.
		}
		ev.found.Add(finding.MemberNotAsked, finding.Warning, m.Name, "could not be queried: "+l.Err, next)
		return v
	case l.Err != "" && m.PodState.Value.Phase == "Pending":
		// Nothing runs in the pod that could respond or log. The kubelet knows why.
		return ev.evaluatePod(m)
	case l.Err != "" && ev.isHeldByAction(*m.Member):
		// etcd is stopped on purpose, and the agent's status leads to the advice that releases the member.
		return ev.evaluateFreshStatus(m)
	case l.Err != "":
		message := "does not respond: " + l.Err
		switch etcd := m.PodState.Value.Etcd; {
		case etcd.Name != "" && etcd.State != "Running":
			message += ". The container " + ev.DescribeContainer(etcd)
		case etcd.Restarts > 0 && !etcd.Since.IsZero():
			message += fmt.Sprintf(". The container started %s ago, and was restarted %s", phrase.Age(ev.Now, etcd.Since), plural.Of(etcd.Restarts, "time"))
		}
		if ev.mayAwaitQuorum(*m.Member) {
			message += ". After a start, etcd does not respond until there is a quorum"
		}
		m.SetHealth(tally.Unhealthy, "NotAnswering", message)
		next := advice.Do("read etcd's log", ev.advisor.Commands.ReadLogs(m.Pod, m.PodState.Value.Etcd.Name))
		if m.Address != "" {
			next = advice.Do("read etcd's log at " + m.Address)
		}
		ev.found.Add(finding.MemberNotServing, finding.Warning, m.Name, message, next)
		ev.found.SetBrief("does not respond")
		if started := m.PodState.Value.Etcd.Since; ev.mayAwaitQuorum(*m.Member) && !started.IsZero() && ev.Now.Sub(started) <= facts.StartGrace {
			return tally.VoteUnknown // The member may complete a quorum at any moment.
		}
		// The member is down if the kubelet says so, or if another member has responded over the same route and port. Otherwise the route
		// may be slow or broken, or the port may be wrong.
		if ev.isPodDown(*m.Member) || (l.Reached && ev.hasAnyResponded) {
			return tally.VoteDown
		}
		return tally.VoteUnknown
	case l.Learner:
		return ev.reportLearner(m)
	case l.Serves && slices.ContainsFunc(m.Alarms.Value, func(a string) bool { return a != "" }):
		// The member still votes. Package checks adds the finding about the alarm.
		m.SetHealth(tally.Unhealthy, v1alpha1.ReadyReasonAlarm, "raises alarm "+strings.Join(m.Alarms.Value, " and "))
		return tally.VoteUp
	case l.Serves:
		m.SetHealth(tally.Healthy, "", "")
		return tally.VoteUp
	default:
		reason, message := "NotServing", "responds, but a linearizable read fails: "+l.ServeErr
		// Saved output of etcdctl may not name the leader at all, so in files only the error proves that there is none.
		if l.Leader == "" && (!ev.IsFromEtcdFiles() || strings.Contains(l.ServeErr, "no leader")) {
			reason, message = "NoLeader", "has no leader, and cannot serve requests: "+l.ServeErr
		}
		m.SetHealth(tally.Unhealthy, reason, message)
		ev.found.Add(finding.MemberNotServing, finding.Warning, m.Name, message, advice.Do(fixReads))
		if reason == "NotServing" {
			ev.found.SetBrief(servesNoReads)
		}
		return tally.VoteDown
	}
}

const servesNoReads = "does not serve reads"

// fixQuery is the advice for a query that has failed on the client's side.
const fixQuery = "fix that error, and run this command again. The failed query does not show whether the member is healthy"

// fixReads is the advice for a member that responds, but cannot serve a linearizable read.
const fixReads = "the member needs a quorum to serve. Check that the other members run, and that this member reaches their peer URLs"

// reportLearner reports a member that is a learner, and so has no vote.
func (ev *Evaluator) reportLearner(m *tally.Member) tally.Vote {
	m.SetHealth(tally.Syncing, string(v1alpha1.SubStateLearner), "does not vote yet")
	ev.found.Add(finding.MemberNotVoting, finding.Warning, m.Name, "is a learner, which does not vote yet"+ev.describeProgress(*m.Member),
		ev.advisor.Membership.PromoteLearner(*m.Member))
	return tally.VoteNone
}

// mayAwaitQuorum reports whether a silent member may have started and be waiting for a quorum. That requires that the member was reached
// and is not ready, and that no member serves. A single member waits for nobody, and no quorum can form if too much data is lost.
func (ev *Evaluator) mayAwaitQuorum(m model.Member) bool {
	etcd := m.PodState.Value.Etcd
	mayRunUnready := !etcd.Ready && (etcd.Name == "" || etcd.State == "Running")
	mayAwaitQuorum := ev.Cluster.Wanted.Value != 1 && m.Live.Value.Reached && !ev.IsAnyServing
	return mayAwaitQuorum && mayRunUnready && !ev.diagnoser.IsQuorumDataLost()
}

// isPodDown reports whether the member's pod certainly runs no etcd, according to its kubelet.
func (ev *Evaluator) isPodDown(m model.Member) bool {
	p, known := m.PodState.Get()
	notRunning := facts.HasPodEnded(p) || p.Phase == "Pending"
	etcdUnready := p.Etcd.Name != "" && !p.Etcd.Ready && p.ContainersReady == "False"
	return m.NoPod || (known && (notRunning || etcdUnready))
}

// describeProgress says how many entries a learner has applied.
func (ev *Evaluator) describeProgress(m model.Member) string {
	applied, ok := m.RaftAppliedIndex.Get()
	last := ev.findLastIndex(m.ClusterID.Value)
	if !ok || last == 0 {
		return ""
	}
	text := fmt.Sprintf(": %d of %d entries applied", applied, last)
	if t := lastTransition(m); v1alpha1.MemberSubState(t.SubState) == v1alpha1.SubStateLearner && !t.Time.IsZero() {
		text += " in " + phrase.Age(ev.Now, t.Time)
	}
	return text
}

// hasInvalidClientCertificate reports whether the user's client certificate has expired or is not valid yet.
func (ev *Evaluator) hasInvalidClientCertificate(l model.Live) bool {
	return slices.ContainsFunc(l.Certificates, func(c model.Certificate) bool {
		return c.Use == model.ClientCertificate && (ev.Now.After(c.NotAfter) || ev.Now.Before(c.NotBefore))
	})
}
