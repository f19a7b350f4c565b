package health

import (
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// While the API server is down, people have only etcd's log, and what etcdctl prints.

// saved reports whether the facts are from such files. The answers in a report have their times.
func (fs *facts) saved() bool {
	dated := func(m model.Member) bool { return !m.Live.Time.IsZero() }
	return fs.Offline && fs.report.Unmanaged == model.ByEndpoints && !slices.ContainsFunc(fs.report.Cluster.Members, dated)
}

func (fs *facts) onlyLogs() bool {
	return fs.saved() && !slices.ContainsFunc(fs.report.Cluster.Members, func(m model.Member) bool { return m.Live.Known() })
}

// onlyStatus reports whether the files lack both the member list and a health check. 'endpoint status' has no row for a member that is down.
func (fs *facts) onlyStatus() bool {
	return fs.saved() && fs.someServe && fs.memberList() == nil && !fs.anyMember(func(m model.Member) bool { return m.Live.Value.Serves })
}

const mayLackMembers = "a status omits members that are down"

// missedPeer returns the message about an unreachable peer that a log repeats up to its end. Empty: there is none.
func missedPeer(m model.Member) string {
	const repeatedWithin = 15 * time.Second // etcd tries every 4 or 5 s
	var last model.LogEntry
	for _, l := range m.Logs {
		for _, e := range l.Entries {
			switch {
			case e.Repeats+1 >= oftenLogged && compiled(`failed to reach the peer|prober detected unhealthy|health check for peer`).MatchString(e.Text):
				last = e
			case e.Time.Sub(last.Time) > repeatedWithin, compiled(`became active|removed (?:remote peer|member)`).MatchString(e.Text):
				last = model.LogEntry{}
			}
		}
	}
	return last.Text
}

// followsLeader reports whether a saved status has a leader, and no read was tried. A leader without a quorum steps down within seconds.
func (fs *facts) followsLeader(m model.Member) bool {
	l := m.Live.Value
	return fs.saved() && m.Live.Known() && l.Err+l.ServeErr == "" && !l.Learner
}

// seeksLeader reports whether the log of a running member ends without a leader.
func seeksLeader(m model.Member) bool {
	return slices.ContainsFunc(m.Logs, func(l model.Log) bool {
		state, _ := logs.End(l.Entries)
		return !l.Previous && l.Container == m.PodState.Value.Etcd.Name && state == logs.Leaderless
	})
}

// loggedMember judges a member by how its log ends.
func (j *memberJudge) loggedMember(m *MemberReport) vote {
	p, logged := m.PodState.Get()
	if !logged {
		m.set(MemberUnknown, string(MemberNotAsked), "only the log of another member names it")
		return voteUnknown
	}
	m.Basis = model.SourceLog
	const others = "keep its data, and add the logs of the other members to the files"
	switch {
	case p.Etcd.State == "Terminated":
		return j.down(MemberNotServing, m, "Ended", "etcd has ended", advice.Do(others))
	case seeksLeader(m.Member):
		return j.down(MemberNotServing, m, "NoLeader", "etcd has no leader where its log ends", advice.Do(others))
	}
	if d := j.diagnoser.diagnose(m.Member); !p.Etcd.Ready && d.name != "" && !d.is(survivable) {
		return j.unsure(MemberNotServing, m, "NoProgress", "nothing shows that etcd has served since", advice.Do(others))
	}
	if quote := missedPeer(m.Member); quote != "" {
		const brief = "it can't reach a peer"
		j.find(EtcdComplains, Warning, m.Name, brief+"; its log says: "+quote, advice.Do("check that peer and the network to it, and add its log to the files; restart no other member until then"))
		j.brief(brief)
	}
	m.set(MemberUnknown, string(NotProven), "its log does not end with a failure")
	return voteUnknown
}

// limits says what the files can't tell, and what would.
func (j *quorumJudge) limits() {
	if !j.saved() {
		return
	}
	var unknown, add []string
	for _, l := range []struct {
		what, from string
		has        func(model.Member) bool
	}{
		{"whether members serve", "'etcdctl endpoint health --cluster'", func(m model.Member) bool { return m.Live.Value.Serves || silentOrFails(m) }},
		{"which members there are", "'member list'", func(m model.Member) bool { return m.Live.Value.List != nil }},
		{"the leader and the sizes", "'endpoint status --cluster'", func(m model.Member) bool { return m.DBSize.Known() }},
		{"why a member fails", "the logs of etcd", func(m model.Member) bool { return len(m.Logs) > 0 }},
	} {
		if !slices.ContainsFunc(j.report.Cluster.Members, l.has) {
			unknown, add = append(unknown, l.what), append(add, l.from)
		}
	}
	unknown = append(unknown, "the state of nodes and disks", "or what has happened since")
	next := strings.Join(add, ", ")
	if !strings.Contains(next, "etcdctl") {
		next = strings.Replace(next, "'", "'etcdctl ", 1)
	}
	j.find(NotProven, Notice, "", "the files can't tell "+strings.Join(unknown, ", "), advice.Do(advice.Prefixed("add these, each with -f: ", next)))
}

func silentOrFails(m model.Member) bool {
	l := m.Live.Value
	return !l.NotAsked && l.Err+l.ServeErr != ""
}
