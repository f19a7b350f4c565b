package diagnosis

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A failing member often cannot know why it fails. For example, a start script may hide etcdctl's error, while the member that has refused
// the request logs the reason. This file uses the logs of the ready members.

func isUnready(m model.Member) bool { return m.PodState.Known() && !m.PodState.Value.Etcd.Ready }

// DiagnoseRefusedLogin returns the cause WrongPassword if a ready member has recently refused logins as root. Any client can send a wrong
// password, so the logins count only if they are repeated while a pod fails that has the root password. A login that was tested decides instead.
func (dg *Diagnoser) DiagnoseRefusedLogin(m model.Member) (d Diagnosis, found bool) {
	etcd := m.PodState.Value.Etcd
	mayHaveTried := func(o model.Member) bool {
		c := o.PodState.Value.Etcd
		return isUnready(o) && (c.State == "Running" || facts.HasExited(c) || facts.HasExited(o.PodState.Value.Init))
	}
	if !etcd.Ready || dg.Cluster.Access.LoginSecret == "" || dg.TestedLogin() != "" || !dg.HasMember(mayHaveTried) {
		return d, false
	}
	d = Diagnosis{Member: m, Container: etcd}
	for _, c := range dg.CollectClues(&d) {
		if c.IsRootRefused && c.Repeats > 0 {
			d.Cause, d.Quote = Cause{Name: WrongPassword, Meaning: "etcd refuses logins with a wrong root password"}, c
		}
	}
	return d, d.Name != ""
}

// DescribeWorstLines continues a message with the worst line of each etcd log of the member and of the ready members. It is for a failure
// without a known cause, and leaves out the lines that the message has already.
func (dg *Diagnoser) DescribeWorstLines(d Diagnosis, message string) (more Description) {
	etcd := d.Member.PodState.Value.Etcd
	writers := dg.SelectOthers(d.Member, func(o model.Member) bool { return o.PodState.Value.Etcd.Ready })
	// If another container fails, etcd only waits for that container.
	if d.Container.Name == etcd.Name {
		writers = slices.Insert(writers, 0, d.Member)
	}
	isNoise := func(e model.LogEntry) bool {
		// Every member logs that it cannot reach a peer that is stopped or hangs. A line that a ready member shares does not explain the failure.
		isAboutPeer := e.Peer.ID != "" || matchesAnyCause(e.Text, PeersUnreachable) || strings.Contains(e.Text, d.Member.Pod+".")
		isShared := facts.HasLogged(d.Member, func(own model.LogEntry) bool { return own.Text == e.Text })
		return isShared || (isAboutPeer && (etcd.State != "Running" || facts.HasIgnoredQuery(d.Member)))
	}
	for _, m := range writers {
		for _, l := range m.Logs {
			entries := dg.listCurrentEntries(m, l)
			if m.Name != d.Member.Name {
				entries = slices.DeleteFunc(entries, isNoise)
			}
			text := logs.WorstText(entries)
			if strings.Contains(logs.WithoutVaryingDetails(message+more.Text), logs.WithoutVaryingDetails(text)) {
				continue
			}
			more = more.Quote(Quotation{Lead: "the worst line in " + nameLog(d.Member, m, l) + " is", Text: text, Kind: Hint, IsFromLog: true})
		}
	}
	return more
}

// listCurrentEntries returns the messages of one etcd log that belong to the current incident. It returns nil for another container's log.
func (dg *Diagnoser) listCurrentEntries(m model.Member, l model.Log) (entries []model.LogEntry) {
	m.Logs, m.Events = []model.Log{l}, nil
	for _, c := range dg.CollectClues(&Diagnosis{Member: m, Container: m.PodState.Value.Etcd}) {
		if c.From == FromLog {
			entries = append(entries, c.LogEntry)
		}
	}
	return entries
}

// nameLog names a log of the writer in a finding about the subject.
func nameLog(subject, writer model.Member, l model.Log) string {
	name := FromLog
	if l.Previous {
		name = "the previous log"
	}
	if writer.Name != subject.Name {
		name += " of " + writer.Name
	}
	return name
}
