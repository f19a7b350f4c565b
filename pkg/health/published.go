package health

import (
	"cmp"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// publishedMember judges a member by its published status, else by its pod and its Lease.
func (j *memberJudge) publishedMember(m *MemberReport) vote {
	isFresh, why, message := j.freshness(m.Member)
	podRead, leaseRead := m.PodState.Known() || m.NoPod, m.Lease.Known() || m.NoLease
	seen := m.Address != "" || podRead || leaseRead || m.EtcdStatus.Known()
	podKnowsMore := func() bool { return observerDenied(m.Member) || (observerBlind(m.Member) && j.podDecides(*m)) }
	switch {
	case isFresh && j.gone(m.Member):
		// The status was published before the pod or its etcd ended.
		m.Basis = model.SourcePod
		v := j.pods.seenMember(m)
		if state := m.PodState.Value.Etcd.State; v == voteDown && m.Ready.Value.Status == "True" && (state == "Waiting" || state == "Terminated") {
			if m.Published.Source != model.SourceObserver || !m.PodState.Value.Etcd.Last.Time.After(m.Published.Value) {
				v = voteUnknown // kubelet and publisher contradict each other, and it is unknown which report is newer
			}
		}
		return v
	case isFresh && m.PodState.Known() && podKnowsMore():
		return j.unobservedMember(m)
	case isFresh && !m.PodState.Value.Deleting.IsZero():
		m.Basis = m.Published.Source
		v := j.freshMember(m)
		if v == voteUp {
			v = voteUnknown // it serves until it stops
		}
		m.set(MemberUnhealthy, string(PodTerminating), "its pod is being deleted")
		j.find(PodTerminating, Warning, m.Name, "its pod is being deleted", advice.Do("wait until it is back; restart no other member until then"))
		return v
	case isFresh:
		m.Basis = m.Published.Source
		return j.freshMember(m)
	case seen && j.stopped(m.Member):
		m.set(MemberStopped, string(Hibernated), "the desired number of members is 0, and it has no pod")
		return voteUnknown
	case awaitsObserver(m.Member):
		m.Basis, m.Role = model.SourcePod, j.pods.leaseRole(m.Member)
		j.find(NeverPublished, Notice, m.Name, "is judged by its pod, which has no agent: the controller has published no status for it yet", j.checkController())
		return j.pods.seenMember(m)
	case seen:
		m.Basis = model.SourcePod
		m.Role = j.pods.leaseRole(m.Member)
		before := len(j.report.Findings)
		v := j.pods.seenMember(m)
		if m.HasEtcdMember {
			onlyUnready := m.Reason == reasonNotReady && v == voteUnknown
			if m.Health == MemberUnknown || (onlyUnready && !j.unreadyExplained(m.Member)) {
				// The missing publisher is the reason. What the pod does not prove adds nothing.
				j.report.Findings = j.report.Findings[:before]
				m.set(MemberUnknown, string(why), message)
			}
			j.notPublished(m.Member, why, message, v)
		}
		return v
	case !m.HasEtcdMember:
		return j.pods.seenMember(m) // nothing publishes its status, and its pod was not read
	}
	m.set(MemberUnknown, string(why), message)
	m.Basis = m.Published.Source
	j.notPublished(m.Member, why, message, voteUnknown)
	return voteUnknown
}

// unreadyExplained reports whether logs or events say more about an unready member than its missing publisher does. An agent that is silent while etcd
// is unready is probably cut off together with it.
func (j *memberJudge) unreadyExplained(m model.Member) bool {
	return m.Published.Source != model.SourceAgent && j.diagnoser.diagnose(m).name != ""
}

// awaitsObserver reports whether only the controller could publish the member's status, and has not done so.
func awaitsObserver(m model.Member) bool {
	return m.HasEtcdMember && m.PodState.Value.NoAgent && !m.Published.Known() && !m.Ready.Known()
}

// gone reports whether the pod that the member's status describes has ended.
func (j *memberJudge) gone(m model.Member) bool {
	p := m.PodState.Value
	if m.Published.Source == model.SourceObserver && m.Ready.Value.Status == "True" {
		// The controller's status can be minutes old, if the controller has died since. druid's probe checks what the
		// controller checks. Another probe can fail all the time, so it counts only if etcd was restarted since.
		unready := p.Etcd.State == "Running" && !p.Etcd.Ready && (j.report.Key.Kind == model.KindEtcd || p.Etcd.Since.After(m.Published.Value))
		if unready || nodeLost(p) {
			return true
		}
	}
	etcdStopped := p.Etcd.State == "Waiting" || p.Etcd.State == "Terminated"
	return m.NoPod || podEnded(p) || p.Phase == "Pending" || etcdStopped
}

// freshness reports whether a member's published status is current, and if not, why.
func (j *memberJudge) freshness(m model.Member) (fresh bool, reason Code, message string) {
	beat, known := m.Heartbeat.Get()
	stale, last := StaleAfter, "last heartbeat"
	if m.Heartbeat.Source == model.SourceObserver {
		stale, last = StaleAfter+ObserverRefresh+m.SamplingInterval, "last status from the controller"
	}
	switch {
	case !m.Published.Known() && !m.State.Known() && !m.Ready.Known():
		return false, NeverPublished, "no status has been published for it yet"
	case j.FreshnessUnknown:
		return false, PublisherGone, "the age of its published status is unknown: the files have no other current timestamp; give --now"
	case m.NoHeartbeat:
		return false, PublisherGone, "its heartbeat Lease " + v1alpha1.HeartbeatLeaseName(m.Name) + " is missing, or lacks its labels"
	case !known:
		return false, PublisherGone, "its heartbeat can't be read"
	case beat.Sub(j.Now) > StaleAfter:
		// Its true age is unknown, and a publisher that has died must not look current until that time.
		return false, PublisherGone, fmt.Sprintf("its heartbeat is %s in the future: clocks differ", duration(beat.Sub(j.Now)))
	case beat.IsZero():
		return false, PublisherGone, "its heartbeat has never been renewed"
	case j.Now.Sub(beat) > stale:
		return false, PublisherGone, fmt.Sprintf("%s %s ago", last, age(j.Now, beat))
	}
	if ahead := beat.Sub(j.Now); ahead > SkewTolerated {
		j.find(HeartbeatInFuture, Notice, m.Name, fmt.Sprintf("its heartbeat is %s in the future: clocks differ", duration(ahead)), advice.Do("compare its node's clock with those of other nodes"))
	}
	return true, "", ""
}

// notPublished reports a member without a current publisher. It is only a notice if the member is healthy by other
// signs.
func (j *memberJudge) notPublished(m model.Member, why Code, message string, v vote) {
	next := advice.Do("check its pod and the agent in it", j.kubectl("get pod", m.Pod))
	if m.Heartbeat.Source == model.SourceObserver {
		next = j.checkController()
	}
	if m.NoHeartbeat {
		next = advice.Do("create it", j.plugin("adopt", j.report.Key.Argument()))
	}
	if why == NeverPublished {
		next = advice.Do("check that its pod has an agent, and read its log", j.logs(m.Pod, "agent"))
		druidPodUnread := j.report.Key.Kind == model.KindEtcd && !m.PodState.Known()
		if m.PodState.Value.NoAgent || druidPodUnread {
			next = j.checkController()
		}
	}
	severity := Warning
	if v == voteUp {
		severity = Notice
	}
	j.find(why, severity, m.Name, message, next)
}

// freshMember judges a member by its current published status.
func (j *memberJudge) freshMember(m *MemberReport) vote {
	ready, known := m.Ready.Get()
	reason := cmp.Or(ready.Reason, "NotReady")
	said := cmp.Or(j.report.route.Message(ready.Message), "condition Ready is "+cmp.Or(ready.Status, "missing"))
	// How long it has been down decides how urgent it is.
	brief := fmt.Sprintf("does not serve (%s)", reason)
	if ready.Status == "False" && !ready.Since.IsZero() {
		brief = fmt.Sprintf("has not served for %s (%s)", age(j.Now, ready.Since), reason)
	}
	switch state := v1alpha1.MemberState(m.State.Or("")); {
	case state == v1alpha1.StateNew || state == v1alpha1.StateInitializing:
		last := lastTransition(m.Member)
		next := advice.Do("read its last transitions", j.kubectl("get etcdmembers.druid.gardener.cloud", m.Name, "-o", "yaml"))
		if ready.Reason == v1alpha1.ReadyReasonNotStarted {
			// The agent reports what it waits for, and what helps.
			next = advice.Lead("the agent reports: "+said, j.howToRelease(m.Member, last.Reason))
		}
		m.set(MemberUnhealthy, cmp.Or(last.Reason, string(state)), cmp.Or(last.Message, "etcd has not started"))
		j.find(MemberNotStarted, Warning, m.Name, fmt.Sprintf("etcd has not started: its state is %s (%s)", stateText(m.Member), cmp.Or(last.Reason, "no reason given")), next)
		return voteDown
	case state == v1alpha1.StateStarting:
		m.set(MemberSyncing, m.SubState.Or(string(state)), "does not vote yet")
		what := fmt.Sprintf("does not vote yet: its state is %s", stateText(m.Member))
		if ready.Reason == v1alpha1.ReadyReasonNotStarted {
			what += ", and it waits: " + said
		}
		j.find(MemberNotVoting, Warning, m.Name, what, j.pods.advisor.promote(m.Member))
		if m.SubState.Or("") == string(v1alpha1.SubStateLearner) {
			return voteNone
		}
		// Its earlier ID can be in the membership until it is added as a learner.
		return voteDown
	case !known || ready.Status == "Unknown":
		m.set(MemberUnknown, reason, said)
		j.find(MemberNotServing, Warning, m.Name, "it is unknown whether it serves: "+said, nil)
		return voteUnknown
	case state == v1alpha1.StateStarted && m.SubState.Or("") == string(v1alpha1.SubStateLearner):
		// DEP-04 has learners in state Starting, but this is clear as well.
		m.set(MemberSyncing, m.SubState.Value, "does not vote yet")
		j.find(MemberNotVoting, Warning, m.Name, "is a learner, which does not vote yet", j.pods.advisor.promote(m.Member))
		return voteNone
	case ready.Status == "True" && state == v1alpha1.StateStarted:
		m.set(MemberHealthy, "", "")
		return voteUp
	case ready.Status == "True":
		m.set(MemberUnknown, "StateNotUnderstood", fmt.Sprintf("condition Ready is True, but its state is %s, which this version does not know", stateText(m.Member)))
		j.find(MemberNotServing, Warning, m.Name, "is Ready in a state that this version does not know: "+stateText(m.Member), advice.Do("use a newer kubectl-etcdmember"))
		return voteUnknown
	case reason == v1alpha1.ReadyReasonAlarm:
		// It answers and votes. The alarm has its own finding.
		m.set(MemberUnhealthy, reason, said)
		return voteUp
	default:
		m.set(MemberUnhealthy, reason, said)
		j.find(MemberNotServing, Warning, m.Name, brief+": "+said, advice.Do("read etcd's log", j.logs(m.Pod, "etcd")))
		j.brief(brief)
		return voteDown
	}
}

// heldByAction reports whether the agent says that action Hold keeps etcd stopped.
func (j *memberJudge) heldByAction(m model.Member) bool {
	fresh, _, _ := j.freshness(m)
	return fresh && lastTransition(m).Reason == v1alpha1.ReasonHeld && m.State.Value == string(v1alpha1.StateNew)
}

// howToRelease is the command that releases a held member.
func (j *memberJudge) howToRelease(m model.Member, reason string) advice.Steps {
	if reason != v1alpha1.ReasonHeld {
		return nil
	}
	return advice.Do("; release it", j.kubectl("patch etcdmembers.druid.gardener.cloud", m.Name).With("--type=merge -p", `{"spec":{"action":null}}`))
}

// stopped reports whether no members are desired and the member has no pod.
func (j *memberJudge) stopped(m model.Member) bool {
	n, known := j.report.Wanted.Get()
	return known && n == 0 && !m.PodState.Known()
}
