package memberhealth

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A member that serves can still log a problem, such as an alarm, a slow disk or a peer of another cluster. This file separates such
// problems from noise.

// reportLoggedWarning reports the worst known problem that a serving member has logged recently.
func (ev *Evaluator) reportLoggedWarning(m *tally.Member) {
	ev.reportRefusedLogin(m)
	d := ev.diagnoser.Diagnose(*m.Member)
	// Diagnose looks for the cause of a failure. This member serves, so choose again among the causes that a member can survive.
	d.Cause = diagnosis.Cause{}
	severity, found := ev.findWorstWarning(&d)
	if !found {
		ev.reportWorstLine(m, d)
		return
	}
	rejects := strings.Contains(d.Quote.Text, "rejected connection")
	message := d.DescribeCause()
	switch {
	case (d.Name == diagnosis.DatabaseFull || d.Name == diagnosis.DataDiffers) && m.Alarms.Known() && m.Basis != model.SourcePod:
		return // The member has reported which alarms are currently raised.
	case d.Name == diagnosis.OtherCluster && (ev.diagnoser.IsAnyOtherDown(*m.Member) || m.ClusterID.Known()):
		return // The finding about that peer shows the split, or the cluster IDs do.
	case severity == finding.Notice:
		ev.found.Add(finding.EtcdComplains, finding.Notice, m.Name, message, ev.advisor.Fixes.Fix(d))
	case d.Name == diagnosis.DatabaseFull:
		ev.found.Add(finding.AlarmRaised, finding.Critical, m.Name, message, ev.advisor.Fixes.Fix(d))
	case d.Name == diagnosis.DataDiffers:
		ev.state.IsCorrupt = true
		ev.found.Add(finding.DataCorrupt, finding.Critical, m.Name, message, ev.advisor.Fixes.Fix(d))
	case d.Name == diagnosis.OtherCluster && len(ev.SelectMembers(func(o model.Member) bool { return ev.diagnoser.Diagnose(o).Name == diagnosis.OtherCluster })) > 1:
		ev.state.IsSplit = true // All members are ready, so both clusters serve.
		if ev.isLoggedAsAlone(*m.Member) {
			message = m.Name + " is a separate cluster: " + message
		}
		ev.found.Add(finding.ClusterSplit, finding.Critical, m.Name, message, ev.advisor.Fixes.Fix(d))
	case rejects && d.Name == diagnosis.CertificateExpired:
		// The expired certificate belongs to the other side, so renewing this member's certificate would not help.
		ev.found.Add(finding.EtcdComplains, finding.Warning, m.Name, message, advice.Do("renew the certificate of the client or peer that is rejected"+ev.advisor.Certificates.DescribeRenewal(d)))
	default:
		ev.found.Add(finding.EtcdComplains, severity, m.Name, message, ev.advisor.Fixes.Fix(d))
	}
	ev.found.Last().Append(d.DescribeEvidence(""))
	ev.found.SetBrief(d.DescribeCause())
	ev.found.Last().Latency = d.Quote.Took
}

// reportRefusedLogin reports a wrong root password that a ready member has logged while another member fails.
func (ev *Evaluator) reportRefusedLogin(m *tally.Member) {
	d, found := ev.diagnoser.DiagnoseRefusedLogin(*m.Member)
	if !found {
		return
	}
	message := d.Meaning + ", so Secret " + ev.Cluster.Access.LoginSecret + " probably does not have etcd's password"
	ev.found.Add(finding.EtcdComplains, finding.Warning, m.Name, message, ev.advisor.Fixes.Fix(d))
	ev.found.Last().Append(d.DescribeEvidence(""))
	ev.found.SetBrief("a wrong root password is refused")
	ev.found.Last().IsAboutPassword = true
}

// isLoggedAsAlone reports whether the logs show that a quorum of the other members shares a cluster ID which this member does not have.
func (ev *Evaluator) isLoggedAsAlone(m model.Member) bool {
	byID := map[string]int{}
	for _, o := range ev.Cluster.Members {
		byID[findLoggedClusterID(o)]++
	}
	own := findLoggedClusterID(m)
	delete(byID, "")
	return byID[own] == 1 && slices.Max(slices.Collect(maps.Values(byID))) >= max(2, model.Quorum(ev.Size()))
}

// findLoggedClusterID returns the cluster ID that a member last logged as its own, or an empty string.
func findLoggedClusterID(m model.Member) (id string) {
	for _, l := range m.Logs {
		for _, e := range l.Entries {
			if found := phrase.Regexp(`local-member-cluster-id=(\w+)`).FindStringSubmatch(e.Text); found != nil && !l.Previous {
				id = found[1]
			}
		}
	}
	return id
}

// findWorstWarning sets d to the worst known cause in the log of a serving member. A problem that has stopped, or that affects only some
// client, is a notice.
func (ev *Evaluator) findWorstWarning(d *diagnosis.Diagnosis) (severity finding.Severity, found bool) {
	// A grave clue becomes a warning, and a minor clue becomes a notice. A case without a statement drops the clue as noise.
	var grave, minor []diagnosis.Clue
	survives := func(c diagnosis.Cause) bool { return c.Traits&diagnosis.Survivable != 0 }
	for _, c := range ev.diagnoser.CollectClues(d) {
		if d.Probe.Kind != "" && c.IsRejectedClient() {
			continue // The client is the probe, which has its own finding.
		}
		one := *d
		if c.From != diagnosis.FromLog || !one.Match([]diagnosis.Clue{c}, survives) {
			continue
		}
		// Any client, such as a port scanner, can cause a rejected connection. The rejected side is likely a peer only if a member is down.
		stranger := strings.Contains(c.Text, "rejected connection") && one.Name != diagnosis.CertificateExpired
		// etcd's HTTP gateway connects to etcd with the server certificate, which need not be valid for clients. gRPC clients do not use
		// the gateway.
		ownGateway := strings.Contains(c.Text, "addrConn.createTransport failed") && one.Name == diagnosis.CertificateRefused
		stopped := !c.Time.IsZero() && ev.Now.Sub(c.Time) > diagnosis.StillLoggedWithin
		switch alarm, _ := logs.Alarm(c.Text); {
		case alarm != "":
			return finding.Warning, d.Match([]diagnosis.Clue{c}, survives)
		case phrase.Regexp(diagnosis.SlowSyncPattern).MatchString(c.Text) && c.Took*time.Duration(c.Repeats+1) >= diagnosis.StalledWrite:
			// The slow syncs add up to a stall, however few they are.
			grave = append(grave, c)
		case one.Name == diagnosis.SlowDisk && c.Took >= diagnosis.StalledWrite:
			// One very slow request is worth a notice, but can be due to an expensive request instead of the disk.
			minor = append(minor, c)
		case (one.Has(diagnosis.Symptom) || stranger) && c.Repeats+1 < diagnosis.OftenLogged:
			// Healthy members log a few such lines, for example while a peer restarts.
		case strings.Contains(c.Text, "does not match any of DNSNames") && ev.HasOnlyLogs() && !stopped && c.Repeats+1 >= 3*diagnosis.OftenLogged:
			grave = append(grave, c) // The error continues to the end of the log, and nothing shows that the peer serves.
		case strings.Contains(c.Text, "does not match any of DNSNames") && !ev.diagnoser.IsAnyOtherDown(d.Member):
			// Peers reject a new pod until DNS has its address.
		case phrase.Regexp(diagnosis.SlowSyncPattern).MatchString(c.Text):
			grave = append(grave, c) // A slow disk shows only occasionally.
		case c.Rejected.ByRemote && ev.HasOnlyLogs() && !d.Container.Ready:
			grave = append(grave, c) // Nothing shows that only clients refuse the certificate.
		case one.Name == diagnosis.SlowDisk && c.Repeats+1 < diagnosis.FloodLogged:
			// Every busy cluster has some slow requests.
		case one.Name == diagnosis.SlowDisk, one.Name == diagnosis.ClientWithoutCertificate, stopped, ownGateway, stranger && !ev.diagnoser.IsAnyOtherDown(d.Member):
			minor = append(minor, c)
		default:
			grave = append(grave, c)
		}
	}
	if d.Match(grave, survives) {
		return finding.Warning, true
	}
	return finding.Notice, d.Match(minor, survives)
}

// reportWorstLine quotes the worst line of a log file that has led to no other finding.
func (ev *Evaluator) reportWorstLine(m *tally.Member, d diagnosis.Diagnosis) {
	reported := slices.ContainsFunc(ev.found.Findings, func(f finding.Finding) bool { return f.Subject == m.Name })
	// A user who passes a log file expects an answer about that file. For a serving pod, an unknown line would only be noise.
	if m.PodState.Source != model.SourceLog || reported {
		return
	}
	if quote := quoteMissedPeer(*m.Member); quote != "" {
		ev.found.Add(finding.EtcdComplains, finding.Notice, m.Name, "cannot reach a peer", nil)
		ev.found.Last().Quote(diagnosis.QuoteLog(quote))
		return
	}
	worst := model.LogEntry{Level: model.LogWarning}
	for _, c := range ev.diagnoser.CollectClues(&d) {
		if c.Level > worst.Level || (c.Level == worst.Level && c.Took >= worst.Took) {
			worst = c.LogEntry
		}
	}
	if worst.Text != "" {
		ev.found.Add(finding.EtcdComplains, finding.Notice, m.Name, "the log shows no known cause. The most severe line is: "+worst.Text, nil)
	}
}
