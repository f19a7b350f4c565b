package health

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// causeJudge reports why members fail or restart, and the cure.
type causeJudge struct {
	*recorder
	diagnoser *diagnoser
	advisor   *advisor
	curer     *curer
}

// explained are the findings that say that a member fails, and not why.
var explained = []Code{PodNotRunning, MemberNotServing, MemberNotJoined}

// evidence adds the cause to the finding about a member that fails, whichever source has shown that. A known cause also replaces the advice.
func (j *causeJudge) evidence(m *MemberReport) {
	p, known := m.PodState.Get()
	if !known || !p.Deleting.IsZero() || podEnded(p) || j.lostNode(m.Member) != "" {
		return
	}
	i := slices.IndexFunc(j.report.Findings, func(f Finding) bool {
		return f.Subject == m.Name && (slices.Contains(explained, f.Code) || j.stuck(m, f))
	})
	if i < 0 {
		if m.ready() && len(m.Logs) > 0 {
			j.survived(m)
		}
		return
	}
	d, f := j.diagnoser.diagnose(m.Member), &j.report.Findings[i]
	agentReports := m.Published.Source == model.SourceAgent && !p.NoAgent
	if agentReports && d.name == causeEmptied { // the agent's own advice stays
		f.Message, f.brief, f.cause = d.says()+"; "+f.Message, d.says(), d.says()
		return
	}
	if p.Etcd.State == "Running" && (agentReports || m.Reason == "JustStarted") && d.weight() < 6 {
		return // it is known better what the member waits for
	}
	if d.name == "" && j.diagnoser.outlived(m.Member) {
		running, is := j.diagnoser.running(), "it is"
		if len(running) > 1 {
			is = "it is probably" // they are a quorum of a few more
		}
		d.knownCause = knownCause{name: causeRemoved, meaning: is + " no longer in the member list (or " + names(running) + " could not serve alone)", cure: (*curer).newData, traits: unusable}
	}
	c := d.container
	keepsExitingCleanly := c.State != "Running" && c.Restarts > 1 && c.Last.ExitCode == 0
	if d.weight() == 0 && c.LeavesOnStop && keepsExitingCleanly && j.servesWithout(m.Member) {
		d.knownCause = knownCause{name: "ProbablyRemoved", meaning: "its preStop hook has probably removed it from the cluster", cure: (*curer).rejoin}
	}
	f.Message += d.evidence(f.Message) + j.nodeEvidence(d)
	switch {
	case d.name != "":
		f.Message, f.brief, f.Steps = d.says()+"; "+f.Message, d.says(), new(j.possible(j.curer.withoutSecondCluster(d, d.cure(j.curer, d))))
		if f.cause = d.says(); d.name == causeProbe {
			f.brief = "its " + d.detail + " probe fails and kills it"
		}
		j.conclude(m, f, d)
	case d.quote.Level >= model.LogError && d.container.State != "Running":
		f.brief = d.container.Name + " crashes: " + oneLine(d.quote.Text)
	}
	if m.Health != MemberHealthy {
		m.Message = f.Message
	}
}

// stuck reports whether a finding says only how far a member has come, while its cause is known. An agent itself says what it waits for.
func (j *causeJudge) stuck(m *MemberReport, f Finding) bool {
	if f.Code != MemberNotStarted && f.Code != MemberNotVoting {
		return false
	}
	d := j.diagnoser.diagnose(m.Member)
	observerOnly := m.Basis == model.SourceObserver && (f.Code == MemberNotStarted || d.weight() == 6)
	return d.name == causeEmptied || (observerOnly && d.name != "")
}

// nodeEvidence continues a message with the warning about the node at the time when the container ended, unless its own words say enough.
func (j *causeJudge) nodeEvidence(d diagnosis) string {
	if d.weight() >= 5 && d.name != causeMemory && !strings.HasPrefix(d.name, "Volume") {
		return ""
	}
	for _, e := range slices.Backward(d.member.NodeEvents) {
		if at := cmp.Or(d.container.Last.Time, j.Now); e.Last.After(at.Add(-sameTrouble)) && e.First.Before(at.Add(sameTrouble)) {
			return "; its node reports " + e.Reason + ": " + e.Message
		}
	}
	return ""
}

// conclude draws what follows from a known cause for the member's vote.
func (j *causeJudge) conclude(m *MemberReport, f *Finding, d diagnosis) {
	loginFails := (d.name == causeLogin || d.name == causeNoUser) && d.quote.Level < model.LogFatal
	userChecked := loginFails && (strings.Contains(d.quote.Text, "invalid authentication was requested") || strings.Contains(d.quote.Text, " probe failed"))
	switch {
	case d.name == causeScaledOut, d.name == causeRemoved && j.provenWithout(m.Member):
		m.vote = voteNone
	case d.name == causeFull && d.container.State == "Running" && !m.Live.Known():
		f.Code, f.Severity, f.brief = AlarmRaised, Critical, "alarm NOSPACE stops all writes"
		m.Reason = v1alpha1.ReadyReasonAlarm
		// etcdctl asks for alarms only after a linearizable read, and a request is applied only after a quorum has it.
		if strings.Contains(d.quote.Text, "Active Alarm(s)") || strings.Contains(d.quote.Text, "failed to apply request") {
			m.vote = voteUp
		}
	case userChecked && m.vote == voteUnknown && !m.Live.Known():
		m.vote = voteUp // etcd checks a user only after a linearizable read
	case d.name == causeDiffers && d.quote.Level < model.LogFatal && !m.Live.Known():
		j.corruptFound = true
	case m.vote == voteUnknown && m.Reason == reasonNotReady && !d.container.Ready && !m.Live.Known():
		p := m.PodState.Value
		leaderless := p.ReadsWhenReady && seeksLeader(m.Member) && j.Now.Sub(p.ReadySince) > electionWithin
		if fatal := d.is(unusable) || d.quote.Level == model.LogFatal; fatal || leaderless || (d.is(symptom) && !j.diagnoser.quorumRuns()) {
			m.vote = voteDown
		}
	}
}

// survived reports what a member that serves has just logged.
func (j *causeJudge) survived(m *MemberReport) {
	d := j.diagnoser.diagnose(m.Member)
	d.knownCause = knownCause{}
	severity, found := j.complaint(&d)
	if !found {
		j.worstLine(m, d)
		return
	}
	rejects := strings.Contains(d.quote.Text, "rejected connection")
	message := d.says() + d.evidence("")
	switch {
	case (d.name == causeFull || d.name == causeDiffers) && m.Alarms.Known() && m.Basis != model.SourcePod:
		return // the member has said which alarms are raised now
	case d.name == causeSplit && (j.diagnoser.othersDown(m.Member) || m.ClusterID.Known()):
		return // the finding about that peer says it, or the IDs do
	case severity == Notice:
		j.find(EtcdComplains, Notice, m.Name, message, d.cure(j.curer, d))
	case d.name == causeFull:
		j.find(AlarmRaised, Critical, m.Name, message, d.cure(j.curer, d))
	case d.name == causeDiffers:
		j.corruptFound = true
		j.find(DataCorrupt, Critical, m.Name, message, d.cure(j.curer, d))
	case d.name == causeSplit && len(j.others(model.Member{}, func(o model.Member) bool { return j.diagnoser.diagnose(o).name == causeSplit })) > 1:
		j.splitFound = true // all are ready, so both clusters serve
		if j.isLoggedAsAlone(m.Member) {
			message = m.Name + " is a cluster of its own: " + message
		}
		j.find(ClusterSplit, Critical, m.Name, message, d.cure(j.curer, d))
	case rejects && d.name == "CertificateExpired":
		j.find(EtcdComplains, Warning, m.Name, message, advice.Do("renew the certificate of the client or peer that is rejected"+j.curer.renewal(d)))
	default:
		j.find(EtcdComplains, severity, m.Name, message, d.cure(j.curer, d))
	}
	j.brief(d.says())
	j.last().took = d.quote.Took
}

// isLoggedAsAlone reports whether the logs show that a quorum of the other members shares a cluster ID which this member does not have.
func (j *causeJudge) isLoggedAsAlone(m model.Member) bool {
	byID := map[string]int{}
	for _, o := range j.report.Cluster.Members {
		byID[loggedClusterID(o)]++
	}
	own := loggedClusterID(m)
	delete(byID, "")
	return byID[own] == 1 && slices.Max(slices.Collect(maps.Values(byID))) >= max(2, model.Quorum(j.size()))
}

// loggedClusterID returns the cluster ID that a member last logged as its own, or an empty string.
func loggedClusterID(m model.Member) (id string) {
	for _, l := range m.Logs {
		for _, e := range l.Entries {
			if found := compiled(`local-member-cluster-id=(\w+)`).FindStringSubmatch(e.Text); found != nil && !l.Previous {
				id = found[1]
			}
		}
	}
	return id
}

// complaint finds the worst that the log of a member that serves has. What has stopped, or keeps only some client out, is a notice.
func (j *causeJudge) complaint(d *diagnosis) (severity Severity, found bool) {
	var grave, minor []clue
	survives := func(c knownCause) bool { return c.traits&survivable != 0 }
	for _, c := range j.diagnoser.clues(d) {
		one := *d
		if c.from != fromLog || !one.match([]clue{c}, survives) {
			continue
		}
		stranger := strings.Contains(c.Text, "rejected connection") && one.name != "CertificateExpired"
		// etcd's HTTP gateway connects to etcd with the server's certificate, which need not be one for clients. Those of gRPC don't use it.
		ownGateway := strings.Contains(c.Text, "addrConn.createTransport failed") && one.name == "CertificateRefused"
		stopped := !c.Time.IsZero() && j.Now.Sub(c.Time) > stillLogged
		switch alarm, _ := logs.Alarm(c.Text); {
		case alarm != "":
			return Warning, d.match([]clue{c}, survives)
		case compiled(slowSync).MatchString(c.Text) && c.Took*time.Duration(c.Repeats+1) >= stalled:
			grave = append(grave, c)
		case one.name == causeSlow && c.Took >= stalled:
			minor = append(minor, c)
		case (one.is(symptom) || stranger) && c.Repeats+1 < oftenLogged:
		case strings.Contains(c.Text, "does not match any of DNSNames") && j.onlyLogs() && !stopped && c.Repeats+1 >= 3*oftenLogged:
			grave = append(grave, c) // It goes on where the log ends, and nothing shows that the peer serves.
		case strings.Contains(c.Text, "does not match any of DNSNames") && !j.diagnoser.othersDown(d.member):
			// Peers reject a new pod until DNS has its address.
		case compiled(slowSync).MatchString(c.Text):
			grave = append(grave, c) // a slow disk shows only now and then
		case c.Rejected.ByRemote && j.onlyLogs() && !d.container.Ready:
			grave = append(grave, c) // nothing shows that those who refuse it are only clients
		case one.name == causeSlow && c.Repeats+1 < floodLogged:
		case one.name == causeSlow, one.name == causeClient, stopped, ownGateway, stranger && !j.diagnoser.othersDown(d.member):
			minor = append(minor, c)
		default:
			grave = append(grave, c)
		}
	}
	if d.match(grave, survives) {
		return Warning, true
	}
	return Notice, d.match(minor, survives)
}
