package etcdfiles

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Log is a log that belongs to no known pod.
type Log struct {
	File, Text string
	Entries    []model.LogEntry
}

// End returns the time of the log's last message, or the zero time if no message has a timestamp.
func (l Log) End() (end time.Time) {
	for _, e := range l.Entries {
		if e.Time.After(end) {
			end = e.Time
		}
	}
	return end
}

// assignLogs assigns each log to the member that choose selects, and returns the origin of the newest log. Several logs of one member are
// concatenated, oldest first.
func assignLogs(c *model.Cluster, all []Log, choose func(writer) (member int, isAssumed bool)) (last logs.Origin) {
	entries := map[int][]model.LogEntry{}
	note := func(l Log, text string) {
		c.Problems = append(c.Problems, model.Problem{Subject: l.File, Err: errors.New(text)})
	}
	var writers []writer
	for _, l := range slices.SortedStableFunc(slices.Values(all), func(x, y Log) int { return x.End().Compare(y.End()) }) {
		writers = append(writers, writer{l, logs.OriginOf(l.Text)})
	}
	for _, w := range skipOtherClusters(c, writers) {
		l, o := w.Log, w.Origin
		if !o.IsEtcd {
			note(l, "skipped: no line was written by etcd"+logs.WorstLine(l.Entries))
			continue
		}
		i, isAssumed := choose(w)
		if i < 0 {
			note(l, "skipped: the log does not match any member in the member list. Rename the file to MEMBER.log"+logs.WorstLine(l.Entries))
			continue
		}
		if isAssumed {
			note(l, "assumed to be the log of "+c.Members[i].Name+", the only member that does not serve. If the log belongs to another member, rename the file to MEMBER.log")
		}
		if d := cmp.Or(distribution.ByPath(l.Text), distribution.ByProgram(o.Program)); d != nil {
			c.Distribution = d.Name
		}
		entries[i], last = append(entries[i], logs.WithCutCrash(l.Text, l.Entries)...), o
		addLogFacts(&c.Members[i], o, entries[i], distribution.Of(c))
		c.Members[i].Pod = cmp.Or(c.Members[i].Pod, w.pod())
	}
	return last
}

// AddLogs assigns logs to the members of a cluster that was queried by endpoint.
func AddLogs(c *model.Cluster, all []Log) {
	var list []model.Listed
	for _, m := range c.Members {
		if m.Live.Value.Serves || list == nil {
			list = m.Live.Value.List
		}
	}
	taken := ""
	assignLogs(c, all, func(w writer) (int, bool) {
		members := identify(c.Members, list)
		if i := w.findProven(members, list != nil); i >= 0 {
			return i, false
		}
		i, isAssumed := w.findLikely(members)
		if i < 0 {
			return -1, false
		}
		// A log that names its writer cannot belong to a member that is known by another name.
		id, name := c.Members[i].ID, cmp.Or(w.Name, w.ID)
		if isListed := id.Known() && id.Source != model.SourceLog; name != "" && (isListed || cmp.Or(taken, name) != name) {
			return -1, false
		}
		taken = cmp.Or(taken, name)
		return i, isAssumed
	})
}

// chooseWriter returns the index of the member that wrote a log, or -1 if the log cannot be assigned. It may add that member.
func (b *builder) chooseWriter(w writer) (member int, isAssumed bool) {
	members := identify(b.Members, b.list)
	if i := w.findProven(members, len(b.list) > 0); i >= 0 {
		if i < len(b.list) { // The entry of a member that has never started has no name.
			b.Members[i].Name = cmp.Or(b.list[i].Name, w.Name, b.Members[i].Name)
		}
		return i, false
	}
	likely, isAssumed := w.findLikely(members)
	isOnlyEndpoint := likely >= 0 && len(members) == 1 && !b.Empty()
	if w.Name+w.ID == "" && (len(b.list) > 0 || isOnlyEndpoint) {
		return likely, isAssumed
	}
	if state, _ := logs.End(w.Entries); len(b.list) > 0 && state == logs.Working {
		return -1, false
	}
	// A member that the list lacks may fail because it was removed, or was never added.
	return b.member(w.name(), func(m model.Member) bool { return m.Name == w.name() }), false
}

// logs adds the logs. If there is no etcdctl output, the members that the logs mention are added too.
func (b *builder) logs(all []Log) {
	last := assignLogs(&b.Cluster, all, b.chooseWriter)
	if !b.Empty() {
		return
	}
	// If etcd crashes while replaying the WAL, the last logged configuration can be outdated. Other evidence of peers therefore counts too.
	others := slices.MaxFunc([][]string{last.Founders, last.Voters}, func(x, y []string) int { return len(x) - len(y) })
	size := len(others)
	if len(last.Voters) < 2 && len(last.Peers) >= size {
		others, size = last.Peers, len(last.Peers)+1
	}
	for _, name := range others {
		if len(b.Members) < size {
			b.member(name, func(m model.Member) bool { return m.Name == name || m.ID.Value == name })
		}
	}
	if n := len(last.Voters); n > 0 && n == len(b.Members) {
		b.Wanted, b.Members[0].PodState.Value.Alone = model.Known(n, model.SourceLog, time.Time{}), n == 1
	}
}

// addLogFacts adds the facts from a member's log. The member's own response takes precedence.
func addLogFacts(m *model.Member, o logs.Origin, entries []model.LogEntry, d *distribution.Distribution) {
	etcd := model.Container{Name: "etcd", State: "Running"}
	state, since := logs.End(entries)
	answers := m.Live.Known() && m.Live.Value.Err == ""
	isFatal := func(e model.LogEntry) bool { return e.Level == model.LogFatal }
	var earlier []model.LogEntry
	switch {
	case state == logs.Ended && !answers:
		etcd.State, entries = "Terminated", entries[since:]
		if !slices.ContainsFunc(entries, isFatal) && strings.Contains(entries[0].Text, "signal") {
			entries = entries[:1] // the rest is the noise of a shutdown
			etcd.Restarts = max(0, entries[0].ShortRuns-1)
		}
	case state == logs.Leaderless:
		earlier, entries = entries[:since], entries[since:]
	default:
		etcd.Ready = state == logs.Working
		earlier, entries = entries, slices.DeleteFunc(slices.Clone(entries), isFatal)
	}
	name := o.Name
	if m.ID.Known() && m.Name != m.ID.Value && !strings.Contains(m.Name, ":") {
		name = cmp.Or(name, m.Name)
	}
	node := cmp.Or(o.Machine, d.NodeOf(name), m.PodState.Value.Node, distribution.UnknownNode)
	pod := model.Pod{Etcd: etcd, Node: node, NoAgent: true, Host: cmp.Or(o.Host, m.PodState.Value.Host), Peers: strings.Join(o.Founders, " ")}
	m.PodState, m.Logs = model.Known(pod, model.SourceLog, time.Time{}), []model.Log{{Container: etcd.Name, Entries: entries}}
	if crashes := slices.DeleteFunc(slices.Clone(earlier), func(e model.LogEntry) bool { return !isFatal(e) }); len(crashes) > 0 {
		m.Logs = append(m.Logs, model.Log{Container: etcd.Name, Previous: true, Entries: crashes})
	}
	if o.ID != "" && !m.ID.Known() {
		m.ID = model.Known(o.ID, model.SourceLog, time.Time{})
	}
	if o.Version != "" && !m.Version.Known() {
		m.Version = model.Known(o.Version, model.SourceLog, time.Time{})
	}
}
