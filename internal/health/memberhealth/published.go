package memberhealth

import (
	"cmp"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The agent or the controller publishes each member's status, so that users need no access to etcd. That status stays Ready if the
// publisher dies. This file therefore trusts a status only while the heartbeat is current and the pod does not contradict the status.

// evaluatePublished evaluates a member by the status of its EtcdMember. If that status is missing or outdated, the pod and the Lease
// decide.
func (ev *Evaluator) evaluatePublished(m *tally.Member) tally.Vote {
	isFresh, why, message := ev.checkFreshness(*m.Member)
	podRead, leaseRead := m.PodState.Known() || m.NoPod, m.Lease.Known() || m.NoLease
	// seen is true if there is any source besides the published status.
	seen := m.Address != "" || podRead || leaseRead || m.EtcdStatus.Known()
	podKnowsMore := func() bool {
		return facts.IsObserverDenied(*m.Member) || (facts.IsObserverBlind(*m.Member) && ev.isPodConclusive(*m))
	}
	switch {
	case isFresh && ev.HasEndedSincePublished(*m.Member):
		// The status was published before the pod or its etcd ended.
		m.Basis = model.SourcePod
		v := ev.evaluatePod(m)
		if container := m.PodState.Value.Etcd.State; v == tally.VoteDown && m.Ready.Value.Status == "True" && (container == "Waiting" || container == "Terminated") {
			// The vote stays down only if etcd has exited after the controller published Ready. The kubelet's report is then known to be
			// newer.
			if m.Published.Source != model.SourceObserver || !m.PodState.Value.Etcd.Last.Time.After(m.Published.Value) {
				v = tally.VoteUnknown // The kubelet and the publisher contradict each other, and either report may be newer.
			}
		}
		return v
	case isFresh && m.PodState.Known() && podKnowsMore():
		// The controller cannot query the member. That is a problem of access, and must not count as a failure of the member.
		return ev.evaluateUnobserved(m)
	case isFresh && !m.PodState.Value.Deleting.IsZero():
		m.Basis = m.Published.Source
		v := ev.evaluateFreshStatus(m)
		if v == tally.VoteUp {
			v = tally.VoteUnknown // The member serves until etcd stops.
		}
		m.SetHealth(tally.Unhealthy, string(finding.PodTerminating), "the pod is being deleted")
		ev.found.Add(finding.PodTerminating, finding.Warning, m.Name, "the pod is being deleted", advice.Do("wait until the member is back. "+
			"Do not restart any other member until then"))
		return v
	case isFresh:
		m.Basis = m.Published.Source
		return ev.evaluateFreshStatus(m)
	case seen && ev.isHibernated(*m.Member):
		// Nothing runs in a hibernated cluster, so the missing heartbeat is no problem.
		m.SetHealth(tally.Stopped, "Hibernated", "the desired number of members is 0, and this member has no pod")
		return tally.VoteUnknown
	case facts.IsAwaitingObserver(*m.Member):
		m.Basis, m.Role = model.SourcePod, ev.readLeaseRole(*m.Member)
		ev.found.Add(finding.NeverPublished, finding.Notice, m.Name, "only the pod was checked: the pod has no agent, and the controller has not published "+
			"the member's status yet", ev.advisor.Controller.CheckController())
		return ev.evaluatePod(m)
	case seen:
		m.Basis = model.SourcePod
		published := m.Role
		m.Role = ev.readLeaseRole(*m.Member)
		before := len(ev.found.Findings)
		v := ev.evaluatePod(m)
		if ev.Cluster.HasForeignMembers && m.Role == "" && v != tally.VoteDown {
			m.Role = published // Such a status has no heartbeat, so the role counts only if the Lease shows none.
		}
		if m.HasEtcdMember {
			onlyUnready := m.Reason == reasonNotReady && v == tally.VoteUnknown
			if m.Health == tally.Unknown || (onlyUnready && !ev.isUnreadinessExplained(*m.Member)) {
				// The missing publisher is the reason. The findings about the inconclusive pod add nothing.
				ev.found.Findings = ev.found.Findings[:before]
				m.SetHealth(tally.Unknown, string(why), message)
			}
			ev.reportMissingPublisher(*m.Member, why, message, v)
		}
		return v
	case !m.HasEtcdMember:
		return ev.evaluatePod(m) // Nothing publishes a status, and the pod was not read.
	}
	m.SetHealth(tally.Unknown, string(why), message)
	m.Basis = m.Published.Source
	ev.reportMissingPublisher(*m.Member, why, message, tally.VoteUnknown)
	return tally.VoteUnknown
}

// isUnreadinessExplained reports whether logs or events explain an unready member better than the missing publisher does. If the agent is
// silent while etcd is unready, both are probably cut off.
func (ev *Evaluator) isUnreadinessExplained(m model.Member) bool {
	return m.Published.Source != model.SourceAgent && ev.diagnoser.Diagnose(m).Name != ""
}

// checkFreshness reports whether a member's published status is current, and if not, why.
// It also adds a notice if a current heartbeat is more than SkewTolerated in the future.
func (ev *Evaluator) checkFreshness(m model.Member) (fresh bool, reason finding.Code, message string) {
	if !facts.IsPublished(m) {
		return false, finding.NeverPublished, "the member has no published status yet"
	}
	if message := ev.DescribeStaleness(m); message != "" {
		return false, finding.PublisherGone, message
	}
	if ahead := m.Heartbeat.Value.Sub(ev.Now); ahead > facts.SkewTolerated {
		ev.found.Add(finding.HeartbeatInFuture, finding.Notice, m.Name, fmt.Sprintf("the heartbeat is %s in the future, because clocks differ", phrase.Duration(ahead)), advice.Do("compare the clock of the member's node with the "+
			"clocks of other nodes"))
	}
	return true, "", ""
}

// reportMissingPublisher reports a member without a current publisher. The finding is only a notice if another source shows that the member
// serves.
func (ev *Evaluator) reportMissingPublisher(m model.Member, why finding.Code, message string, v tally.Vote) {
	next := advice.Do("etcdmember-agent may have stopped reporting the member's status, even if etcd is healthy. "+
		"Check that the pod runs, then read the log of the container that runs etcdmember-agent", ev.advisor.Commands.Kubectl("get pod", m.Pod))
	if m.Heartbeat.Source == model.SourceObserver {
		next = advice.Lead("the published status may be outdated, although etcd may be healthy. To find out why, ", ev.advisor.Controller.CheckController())
	}
	if m.NoHeartbeat {
		next = advice.Do("create the Lease", ev.advisor.Commands.Plugin("adopt", ev.Cluster.Key.Argument()))
	}
	if why == finding.NeverPublished {
		next = advice.Do("check that the pod has an agent, and read the agent's log", ev.advisor.Commands.ReadLogs(m.Pod, "agent"))
		druidPodUnread := ev.Cluster.Key.Kind == model.KindEtcd && !m.PodState.Known()
		if m.PodState.Value.NoAgent || m.NoPod || druidPodUnread {
			next = ev.advisor.Controller.CheckController()
		}
	}
	severity := finding.Warning
	if v == tally.VoteUp {
		severity = finding.Notice
	}
	ev.found.Add(why, severity, m.Name, message, next)
}

// evaluateFreshStatus evaluates a member by its current published status.
func (ev *Evaluator) evaluateFreshStatus(m *tally.Member) tally.Vote {
	ready, known := m.Ready.Get()
	reason := cmp.Or(ready.Reason, "NotReady")
	said := cmp.Or(ev.Route.Message(ready.Message), "condition Ready is "+cmp.Or(ready.Status, "missing"))
	// The duration tells the user how urgent the failure is.
	brief := fmt.Sprintf("does not serve (%s)", reason)
	if ready.Status == "False" && !ready.Since.IsZero() {
		brief = fmt.Sprintf("has not served for %s (%s)", phrase.Age(ev.Now, ready.Since), reason)
	}
	switch published := v1alpha1.MemberState(m.State.Or("")); {
	case published == v1alpha1.StateNew || published == v1alpha1.StateInitializing:
		last := lastTransition(*m.Member)
		next := advice.Do("read the member's last transitions", ev.advisor.Commands.Kubectl("get etcdmembers.druid.gardener.cloud", m.Name, "-o", "yaml"))
		if ready.Reason == v1alpha1.ReadyReasonNotStarted {
			// The agent reports what it waits for, and what helps.
			next = advice.Lead("the agent reports: "+said, ev.adviseRelease(*m.Member, last.Reason))
		}
		m.SetHealth(tally.Unhealthy, cmp.Or(last.Reason, string(published)), cmp.Or(last.Message, "etcd has not started"))
		ev.found.Add(finding.MemberNotStarted, finding.Warning, m.Name, fmt.Sprintf("etcd has not started: the member's state is %s (%s)", describeState(*m.Member), cmp.Or(last.Reason, "no reason given")), next)
		return tally.VoteDown
	case published == v1alpha1.StateStarting:
		m.SetHealth(tally.Syncing, m.SubState.Or(string(published)), "does not vote yet")
		what := fmt.Sprintf("does not vote yet: the member's state is %s", describeState(*m.Member))
		if ready.Reason == v1alpha1.ReadyReasonNotStarted {
			what += ". The member is waiting: " + said
		}
		ev.found.Add(finding.MemberNotVoting, finding.Warning, m.Name, what, ev.advisor.Membership.PromoteLearner(*m.Member))
		if m.SubState.Or("") == string(v1alpha1.SubStateLearner) {
			return tally.VoteNone
		}
		// The member's earlier ID can stay in the member list until the member is added as a learner.
		return tally.VoteDown
	case !known || ready.Status == "Unknown":
		m.SetHealth(tally.Unknown, reason, said)
		ev.found.Add(finding.MemberNotServing, finding.Warning, m.Name, "the member's health is unknown: "+said,
			advice.Do("check again in a minute. If this finding stays, read etcd's log"))
		return tally.VoteUnknown
	case published == v1alpha1.StateStarted && m.SubState.Or("") == string(v1alpha1.SubStateLearner):
		// DEP-04 puts learners in the state Starting, but this combination is also unambiguous.
		m.SetHealth(tally.Syncing, m.SubState.Value, "does not vote yet")
		ev.found.Add(finding.MemberNotVoting, finding.Warning, m.Name, "is a learner, which does not vote yet", ev.advisor.Membership.PromoteLearner(*m.Member))
		return tally.VoteNone
	case ready.Status == "True" && published == v1alpha1.StateStarted:
		m.SetHealth(tally.Healthy, "", "")
		return tally.VoteUp
	case ready.Status == "True":
		m.SetHealth(tally.Unknown, "StateNotUnderstood", fmt.Sprintf("condition Ready is True, but the member's state is %s, which this version does not know", describeState(*m.Member)))
		ev.found.Add(finding.MemberNotServing, finding.Warning, m.Name, "is Ready in a state that this version does not know: "+describeState(*m.Member), advice.Do("use a newer kubectl-etcdmember"))
		return tally.VoteUnknown
	case reason == v1alpha1.ReadyReasonAlarm:
		// The member responds and votes. The alarm has a finding of its own.
		m.SetHealth(tally.Unhealthy, reason, said)
		return tally.VoteUp
	default:
		m.SetHealth(tally.Unhealthy, reason, said)
		ev.found.Add(finding.MemberNotServing, finding.Warning, m.Name, brief+": "+said, advice.Do("read etcd's log", ev.advisor.Commands.ReadLogs(m.Pod, "etcd")))
		ev.found.SetBrief(brief)
		return tally.VoteDown
	}
}

// isHeldByAction reports whether the agent says that action Hold keeps etcd stopped.
func (ev *Evaluator) isHeldByAction(m model.Member) bool {
	fresh, _, _ := ev.checkFreshness(m)
	return fresh && lastTransition(m).Reason == v1alpha1.ReasonHeld && m.State.Value == string(v1alpha1.StateNew)
}

// adviseRelease returns the advice that ends the action Hold. It returns nil for a member that is not held.
func (ev *Evaluator) adviseRelease(m model.Member, reason string) advice.Steps {
	if reason != v1alpha1.ReasonHeld {
		return nil
	}
	return advice.Do(". Release the member", ev.advisor.Commands.Kubectl("patch etcdmembers.druid.gardener.cloud", m.Name).With("--type=merge -p", `{"spec":{"action":null}}`))
}

// isHibernated reports whether no members are desired and the member has no pod.
func (ev *Evaluator) isHibernated(m model.Member) bool {
	n, known := ev.Cluster.Wanted.Get()
	return known && n == 0 && !m.PodState.Known()
}

func describeState(m model.Member) string {
	state := m.State.Or("unknown")
	if sub := m.SubState.Or(""); sub != "" {
		return state + "/" + sub
	}
	return state
}

func lastTransition(m model.Member) model.Transition {
	if n := len(m.Transitions); n > 0 {
		return m.Transitions[n-1]
	}
	return model.Transition{}
}
