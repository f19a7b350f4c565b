package memberhealth

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// When the etcd of a control plane fails, kubectl fails too, and the user may have only a log to pass to 'doctor -f'. This file evaluates
// such a member.

// evaluateLog evaluates a member of which only a log file is known, by how that log ends. A log never proves that the member serves.
func (ev *Evaluator) evaluateLog(m *tally.Member) tally.Vote {
	// There is no real pod. Package etcdfiles derives PodState from the log.
	p, logged := m.PodState.Get()
	if !logged {
		m.SetHealth(tally.Unknown, string(finding.MemberNotAsked), "the member appears only in the log of another member")
		return tally.VoteUnknown
	}
	m.Basis = model.SourceLog
	const others = "keep the member's data, and add the logs of the other members to the files"
	switch {
	case p.Etcd.State == "Terminated":
		return ev.reportDown(finding.MemberNotServing, m, "Ended", "etcd has exited", advice.Do(others))
	case facts.IsSeekingLeader(*m.Member):
		return ev.reportDown(finding.MemberNotServing, m, "NoLeader", "etcd has no leader at the end of the log", advice.Do(others))
	}
	// The log has a serious error, but no exit. etcd may have recovered after the log ends, so the vote stays unknown.
	d, missed := ev.diagnoser.Diagnose(*m.Member), diagnosis.ListMissedPeers(*m.Member)
	// A member that misses one peer, and starts no election, is probably in a quorum with the other peers.
	missesOne := d.Name == diagnosis.PeersUnreachable && len(missed) == 1 && quoteMissedPeer(*m.Member) != ""
	if !p.Etcd.Ready && d.Name != "" && !d.Has(diagnosis.Survivable) && !missesOne {
		return ev.reportUnknown(finding.MemberNotServing, m, "NoProgress", "nothing shows that etcd has served since", advice.Do(others))
	}
	if quote := quoteMissedPeer(*m.Member); quote != "" {
		const brief = "cannot reach a peer"
		next := advice.Do("check that peer and the network connection, and add the peer's log to the files. Do not restart any other member until then")
		if missesOne {
			next = next.Do("Only if the peer's machine is permanently lost, remove member " + missed[0].Peer.ID + " before you add another member").That(advice.RemovesMember)
		}
		ev.found.Add(finding.EtcdComplains, finding.Warning, m.Name, brief, next)
		ev.found.Last().Quote(diagnosis.QuoteLog(quote))
		ev.found.SetBrief(brief)
	}
	m.SetHealth(tally.Unknown, tally.ReasonNotProven, "the log does not end with a failure")
	return tally.VoteUnknown
}

// quoteMissedPeer returns the message about an unreachable peer that is repeated up to the end of a log. It returns an empty string if
// there is none.
func quoteMissedPeer(m model.Member) string {
	const repeatedWithin = 15 * time.Second // etcd retries every 4 or 5 s.
	var last model.LogEntry
	for _, l := range m.Logs {
		for _, e := range l.Entries {
			switch {
			case e.Repeats+1 >= diagnosis.OftenLogged && phrase.Regexp(`failed to reach the peer|prober detected unhealthy|health check for peer`).MatchString(e.Text):
				last = e
			case e.Time.Sub(last.Time) > repeatedWithin, phrase.Regexp(`became active|removed (?:remote peer|member)`).MatchString(e.Text):
				// The log continues without the message, or a peer has returned or was removed, so the problem is over.
				last = model.LogEntry{}
			}
		}
	}
	return last.Text
}
