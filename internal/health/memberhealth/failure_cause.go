package memberhealth

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A state such as CrashLoopBackOff does not tell the user what to do. This file adds the cause and its fix to the finding about a member
// that is down. A cause can also settle a vote that the pod alone leaves unknown.
//
// Only concludeFromCause changes the vote:
//   - VoteNone, if the member was never added to the cluster, or was removed from a cluster that still serves.
//   - VoteUp, if etcd can return the diagnosed error only while it has a quorum.
//   - VoteDown, if the vote of an unready member was unknown, and the cause shows that the member cannot serve.
//
// The last two apply only to a member that was not queried, because a query is better evidence than a log.

// explainByDiagnosis adds the diagnosed cause to a member's failure finding. A known cause also replaces the advice with the fix. For a
// member that serves, it reports the warnings in the log instead.
func (ev *Evaluator) explainByDiagnosis(m *tally.Member) {
	p, known := m.PodState.Get()
	// If the pod is terminating, has ended or has lost its node, that is the cause. Errors in the log would only mislead.
	if !known || !p.Deleting.IsZero() || facts.HasPodEnded(p) || ev.DescribeLostNode(*m.Member) != "" {
		return
	}
	i := slices.IndexFunc(ev.found.Findings, func(f finding.Finding) bool {
		return f.Subject == m.Name && (f.IsMemberFailure() || ev.isStuckForKnownCause(m, f))
	})
	if i < 0 {
		if m.IsReady() && len(m.Logs) > 0 {
			ev.reportLoggedWarning(m)
		}
		return
	}
	d, f := ev.diagnoser.Diagnose(*m.Member), &ev.found.Findings[i]
	agentReports := m.Published.Source == model.SourceAgent && !p.NoAgent
	if agentReports && d.Name == diagnosis.VolumeLost { // The agent's own advice stays.
		f.Message, f.Brief, f.Cause = d.DescribeCause()+"; "+f.Message, d.DescribeCause(), d.DescribeCause()
		return
	}
	if p.Etcd.State == "Running" && (agentReports || m.Reason == "JustStarted") && d.Weight() < diagnosis.WeightRootCause {
		return // The finding already says more precisely what the member is waiting for.
	}
	// No message names a cause. However, fewer members serve than the desired size would need, so the member list must have shrunk.
	if d.Name == "" && ev.diagnoser.IsRemovalImplied(*m.Member) {
		running, is := ev.diagnoser.SelectRunning(), "the member is"
		if len(running) > 1 {
			is = "the member is probably" // Several members could also be the quorum of a slightly larger cluster.
		}
		d.Cause = diagnosis.Cause{Name: diagnosis.MemberRemoved, Meaning: is + " no longer in the member list (or " + phrase.JoinNames(running) + " could not serve alone)", Traits: diagnosis.Unusable}
	}
	c := d.Container
	// Some charts remove the member in a preStop hook (LeavesOnStop). A removed member then exits with code 0 after each start.
	keepsExitingCleanly := c.State != "Running" && c.Restarts > 1 && c.Last.ExitCode == 0
	if d.Weight() == diagnosis.WeightNone && c.LeavesOnStop && keepsExitingCleanly && ev.CanServeWithout(*m.Member) {
		d.Cause = diagnosis.Cause{Name: diagnosis.ProbablyRemoved, Meaning: "the preStop hook has probably removed the member from the cluster"}
	}
	f.Append(d.DescribeEvidence(f.Message))
	f.Append(d.DescribeOtherErrors(f.Message))
	f.Append(d.DescribeInit())
	if d.Name == "" {
		f.Append(ev.diagnoser.DescribeWorstLines(d, f.Message))
	}
	f.Message += ev.describeNodeEvent(d)
	switch {
	case d.Name != "":
		f.Message, f.Brief, f.Steps = d.DescribeCause()+"; "+f.Message, d.DescribeCause(), ev.advisor.Filter.KeepPossible(ev.advisor.InitialCluster.PreventSecondCluster(d, ev.advisor.Fixes.Fix(d)))
		if f.Cause = d.DescribeCause(); d.Name == diagnosis.ProbeKills {
			f.Brief = "the " + d.Detail + " probe fails and kills the container"
		}
		ev.concludeFromCause(m, f, d)
	case d.Quote.Level >= model.LogError && d.Container.State != "Running":
		// The cause is unknown, but etcd's own error makes a more useful headline than CrashLoopBackOff.
		what := d.Container.Name + " crashes: "
		if d.NameTool() != "" {
			what = "the start script fails: "
		}
		f.Brief = what + phrase.OneLine(d.Quote.Text)
	}
	if d.Name == "" && facts.HasLog(*m.Member, c.Name) && (f.Steps.Has(advice.ReadsLog) || m.PodState.Source == model.SourceLog) {
		f.Steps = ev.advisor.Filter.KeepPossible(ev.advisor.Fixes.Unrecognized(d).Then(remedy.AskLive("Add --live to query the members")))
	}
	isCurrentLog := func(l model.Log) bool { return l.Container == c.Name && !l.Previous && l.Unread == "" }
	isLogRead := d.Quote.From == diagnosis.FromLog || (d.Quote.Text == "" && slices.ContainsFunc(m.Logs, isCurrentLog))
	if d.Name == "" && m.IsSilent() && isLogRead {
		f.Steps = ev.advisor.Filter.KeepPossible(ev.advisor.Fixes.Hung(d)).Or(f.Steps)
	}
	if m.Health != tally.Healthy {
		m.Message = f.Message
	}
}

// isStuckForKnownCause reports whether a finding says only how far a member's start has come, although the cause is known. An agent reports
// the cause itself.
func (ev *Evaluator) isStuckForKnownCause(m *tally.Member, f finding.Finding) bool {
	if f.Code != finding.MemberNotStarted && f.Code != finding.MemberNotVoting {
		return false
	}
	d := ev.diagnoser.Diagnose(*m.Member)
	// The controller observes from outside the pod, and cannot tell why a start is stuck. A member that is joining logs harmless errors, so
	// only a root cause counts for such a member.
	observerOnly := m.Basis == model.SourceObserver && (f.Code == finding.MemberNotStarted || d.Weight() == diagnosis.WeightRootCause)
	return d.Name == diagnosis.VolumeLost || (observerOnly && d.Name != "")
}

// describeNodeEvent continues a message with the node's warning from the time when the container ended. It returns an empty string if the
// container's own messages explain enough.
func (ev *Evaluator) describeNodeEvent(d diagnosis.Diagnosis) string {
	// Memory and volume errors can originate in the node, so the node's event is useful even though the cause is known.
	if d.Weight() >= diagnosis.WeightFatal && d.Name != diagnosis.OutOfMemory && !strings.HasPrefix(d.Name, "Volume") {
		return ""
	}
	for _, e := range slices.Backward(d.Member.NodeEvents) {
		if e.Reason == "CgroupV1" {
			continue // This deprecation warning does not explain a failure.
		}
		if at := cmp.Or(d.Container.Last.Time, ev.Now); e.Last.After(at.Add(-diagnosis.IncidentWindow)) && e.First.Before(at.Add(diagnosis.IncidentWindow)) {
			return "; the node reports " + e.Reason + ": " + e.Message
		}
	}
	return ""
}

// concludeFromCause applies what a known cause implies for the member's vote, for the finding and for the cluster.
func (ev *Evaluator) concludeFromCause(m *tally.Member, f *finding.Finding, d diagnosis.Diagnosis) {
	f.IsAboutPassword = d.Name == diagnosis.WrongPassword && ev.TestedLogin() != model.LoginAccepted
	// A probe with wrong credentials keeps a working member unready. userChecked means that etcd itself has rejected the credentials.
	loginFails := (d.Name == diagnosis.WrongPassword || d.Name == diagnosis.NoUser) && d.Quote.Level < model.LogFatal
	userChecked := loginFails && (strings.Contains(d.Quote.Text, "invalid authentication was requested") || strings.Contains(d.Quote.Text, " probe failed"))
	switch {
	case d.Name == diagnosis.ScaledOut, d.Name == diagnosis.MemberRemoved && ev.IsQuorumProvenWithout(*m.Member):
		// The pod is not in the member list, so counting it would overstate the quorum. A removal is trusted only if another member serves.
		m.Vote = tally.VoteNone
	case d.Name == diagnosis.DatabaseFull && d.Container.State == "Running" && !m.Live.Known():
		// The alarm NOSPACE fails the probe of a running member. The real problem is that the whole cluster refuses writes.
		f.Code, f.Severity, f.Brief = finding.AlarmRaised, finding.Critical, "alarm NOSPACE stops all writes"
		m.Reason = v1alpha1.ReadyReasonAlarm
		// etcdctl lists alarms only after a linearizable read, and etcd applies only requests that a quorum has received.
		if strings.Contains(d.Quote.Text, "Active Alarm(s)") || strings.Contains(d.Quote.Text, "failed to apply request") {
			m.Vote = tally.VoteUp
		}
	case userChecked && m.Vote == tally.VoteUnknown && !m.Live.Known():
		m.Vote = tally.VoteUp // etcd checks a user only after a linearizable read.
	case d.Name == diagnosis.DataDiffers && d.Quote.Level < model.LogFatal && !m.Live.Known():
		// The error did not stop etcd, so clients may read differing data. A member that exits with this error serves nothing.
		ev.state.IsCorrupt = true
	case m.Vote == tally.VoteUnknown && m.Reason == reasonNotReady && !d.Container.Ready && !m.Live.Known():
		// A failing probe alone proves nothing, because an alarm or a faulty probe looks the same. The member is down if its data is
		// unusable or its error is fatal, or if it has sought a leader for longer than an election takes. A symptom, such as an unreachable
		// peer, is enough only if too few members run for a quorum.
		p := m.PodState.Value
		leaderless := p.ReadsWhenReady && facts.IsSeekingLeader(*m.Member) && ev.Now.Sub(p.ReadySince) > tally.LongestElection
		if fatal := d.Has(diagnosis.Unusable) || d.Quote.Level == model.LogFatal; fatal || leaderless || (d.Has(diagnosis.Symptom) && !ev.diagnoser.IsQuorumRunning()) {
			m.Vote = tally.VoteDown
		}
	}
}

// explainByRestoration adds a failed restoration to the first warning about a member that does not serve.
func (ev *Evaluator) explainByRestoration(m *tally.Member) {
	i := slices.IndexFunc(ev.found.Findings, func(f finding.Finding) bool { return f.Subject == m.Name && f.Severity != finding.Notice })
	if i >= 0 && !m.IsReady() && facts.HasRestorationFailed(*m.Member) {
		ev.found.Findings[i].Quote(diagnosis.Quotation{
			Lead: "the last restoration failed" + ev.DescribeAgo(m.Restoration.End), Text: logs.Quote(m.Restoration.Message),
		})
	}
}
