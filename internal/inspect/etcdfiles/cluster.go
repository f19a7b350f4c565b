package etcdfiles

import (
	"cmp"
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/logs"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Log is a log that belongs to no known pod.
type Log struct {
	File, Text string
	// Named is true if the user passed the file directly.
	Named   bool
	Entries []model.LogEntry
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

type builder struct {
	model.Cluster
	Output
	// byHost maps each HOST:PORT to an index in Members.
	byHost map[string]int
}

// Cluster builds a cluster from etcdctl output and logs, which are all assumed to describe the same cluster. The result has no members if
// the files show none.
func Cluster(o Output, all []Log) model.Cluster {
	b := &builder{Cluster: model.Cluster{Key: model.Key{Name: "etcd"}, Unmanaged: model.ByEndpoints}, Output: o, byHost: map[string]int{}}
	b.Problems, b.PartlyRead = o.problems, o.isPartial
	for _, s := range b.statuses {
		listed := slices.ContainsFunc(b.list, func(l model.Listed) bool { return l.ID == s.id })
		if b.list != nil && !listed && !strings.Contains(s.errors, "no leader") {
			why := errors.New("ignored, because member " + s.id + " has a leader but is not listed. The list is truncated, outdated, or from another cluster")
			b.list, b.Problems = nil, append(b.Problems, model.Problem{Subject: "the member list", Err: why})
		}
	}
	for _, l := range b.list {
		for _, u := range l.ClientURLs {
			b.byHost[host(u)] = len(b.Members)
		}
		b.Members = append(b.Members, model.Member{Name: cmp.Or(l.Name, l.ID), ID: model.Known(l.ID, model.SourceMemberList, time.Time{})})
	}
	b.completeFirstEndpoint()
	for _, s := range b.statuses {
		b.status(s)
	}
	for _, c := range b.checks {
		b.check(c)
	}
	b.markUnprovenFollowers()
	b.logs(all)
	b.copyListAndAlarms()
	model.SortMembers(b.Members)
	return b.Cluster
}

// completeFirstEndpoint repairs pasted output that begins in the middle of an address. Otherwise that member would be counted twice.
func (b *builder) completeFirstEndpoint() {
	if len(b.statuses) == 0 {
		return
	}
	cut := b.statuses[0].endpoint
	if slices.ContainsFunc(b.checks, func(c check) bool { return host(c.endpoint) == host(cut) }) {
		return
	}
	for _, c := range b.checks {
		hasRow := slices.ContainsFunc(b.statuses, func(s status) bool { return host(s.endpoint) == host(c.endpoint) })
		if c.err == "" && !hasRow && strings.HasSuffix(c.endpoint, cut) {
			b.statuses = slices.Clone(b.statuses)
			b.statuses[0].endpoint = c.endpoint
			return
		}
	}
}

func host(endpoint string) string {
	endpoint = strings.TrimSuffix(endpoint, "/")
	return endpoint[strings.LastIndexByte(endpoint, '/')+1:]
}

func isLocal(endpoint string) bool {
	return slices.ContainsFunc([]string{"127.0.0.1:", "localhost:", "[::1]:"}, func(p string) bool { return strings.HasPrefix(host(endpoint), p) })
}

// member returns the index of the first member that matches, and adds a member if none does.
func (b *builder) member(name string, is func(model.Member) bool) int {
	if i := slices.IndexFunc(b.Members, is); i >= 0 {
		return i
	}
	b.Members = append(b.Members, model.Member{Name: name})
	return len(b.Members) - 1
}

// liveFact returns a fact from a member's response. The fact is unknown if v is the zero value.
func liveFact[T comparable](v T) model.Fact[T] {
	var zero T
	if v == zero {
		return model.Fact[T]{}
	}
	return model.Known(v, model.SourceLive, time.Time{})
}

// defaultID is the ID of every member that was restored without a name and peers.
const defaultID = "8e9e05c52164694d"

func (b *builder) status(s status) {
	i := b.member(host(s.endpoint), func(m model.Member) bool {
		// One member can have several URLs. However, leaders with the default ID and different raft indexes are separate members.
		other := m.Live.Value.Endpoint
		elsewhere := other != "" && host(other) != host(s.endpoint) && isLocal(other) == isLocal(s.endpoint)
		cloned := s.id == defaultID && s.leads && elsewhere && m.RaftIndex.Value != s.index
		return m.ID.Value == s.id && !cloned
	})
	b.byHost[host(s.endpoint)] = i
	b.addAlarms(s.errors)
	state, role, live := v1alpha1.StateStarted, v1alpha1.SubStateFollower, model.Live{Endpoint: s.endpoint, Reached: true, Learner: s.learner}
	switch {
	case s.learner:
		state, role = v1alpha1.StateStarting, v1alpha1.SubStateLearner
	case strings.Contains(s.errors, "no leader"):
		live.ServeErr = noLeader
	case s.leads:
		role, live.Leader = v1alpha1.SubStateLeader, s.id
	}
	m := &b.Members[i]
	m.Live, m.Alarms = model.Known(live, model.SourceLive, time.Time{}), model.Known([]string(nil), model.SourceLive, time.Time{})
	m.ID, m.ClusterID, m.Version = liveFact(s.id), liveFact(s.clusterID), liveFact(s.version)
	m.State, m.SubState = liveFact(string(state)), liveFact(string(role))
	m.DBSize, m.DBSizeInUse, m.DBSizeQuota, m.Revision = liveFact(s.size), liveFact(s.inUse), liveFact(s.quota), liveFact(s.revision)
	m.RaftTerm, m.RaftIndex, m.RaftAppliedIndex = liveFact(s.term), liveFact(s.index), liveFact(s.applied)
}

func (b *builder) check(c check) {
	i, known := b.byHost[host(c.endpoint)]
	switch {
	case known, len(b.list) == 1 && isLocal(c.endpoint):
	case len(b.list) > 0:
		why := errors.New("no member advertises this URL, so its result (" + cmp.Or(c.err, "healthy") + ") is not used: run etcdctl with --cluster")
		b.Problems = append(b.Problems, model.Problem{Subject: c.endpoint, Err: why})
		return
	default:
		i = b.member(host(c.endpoint), func(m model.Member) bool { return m.Name == host(c.endpoint) })
	}
	m := &b.Members[i]
	l := &m.Live.Value
	m.Live.Source, l.Endpoint, l.Reached = model.SourceLive, c.endpoint, true
	switch alarm, _ := logs.Alarm(c.err); {
	case c.err == "":
		l.Serves, l.Err, l.ServeErr = true, "", ""
	case alarm != "": // etcdctl checks alarms only after a successful read
		l.Serves = true
		if len(b.alarms) == 0 {
			m.Alarms = model.Known([]string{alarm}, model.SourceLive, time.Time{})
		}
	case strings.Contains(c.err, "not supported for learner"):
		l.Learner = true
	case m.DBSize.Known(), strings.Contains(c.err, "no leader"):
		l.Serves, l.ServeErr = false, cmp.Or(l.ServeErr, c.err)
	case b.mayLackTLS(c.endpoint):
		l.Serves, l.NotAsked = false, true
		l.Err = "the server closed the connection, as etcd does if it requires TLS. Run etcdctl again with an https:// endpoint, --cacert, --cert and --key"
	default:
		l.Serves, l.Err = false, c.err
	}
}

// mayLackTLS reports whether etcdctl has connected to the endpoint without TLS, and the server has closed that connection.
func (b *builder) mayLackTLS(endpoint string) bool {
	return !strings.HasPrefix(endpoint, "https://") && slices.ContainsFunc(b.closedConnections, func(warning string) bool {
		return len(b.checks) == 1 || strings.Contains(warning, host(endpoint))
	})
}

// markUnprovenFollowers marks a member as not queried if nothing proves that the member has a leader. The status rows of old etcdctl versions look
// the same with and without a leader.
func (b *builder) markUnprovenFollowers() {
	for _, s := range b.statuses {
		l := &b.Members[b.byHost[host(s.endpoint)]].Live.Value
		led := slices.ContainsFunc(b.statuses, func(o status) bool { return o.leads && o.term == s.term })
		if checked := l.Serves || l.ServeErr != ""; s.hidesErrors && !led && !checked {
			l.NotAsked, l.Err = true, "no row shows a leader for this member, and etcdctl before 3.4 does not print whether a member has a leader"
		}
	}
}

// copyListAndAlarms copies the member list and the alarms to all members, because the files do not say which member returned them.
func (b *builder) copyListAndAlarms() {
	if len(b.Members) == 0 && len(b.alarms) > 0 {
		b.Members = []model.Member{{Name: b.alarms[0].MemberID}}
	}
	for i := range b.Members {
		m := &b.Members[i]
		if !m.Live.Known() && !m.PodState.Known() && !b.Empty() {
			m.Live = model.Known(model.Live{NotAsked: true, Err: "the files contain neither the status nor the health of this member"}, model.SourceLive, time.Time{})
		}
		m.Live.Value.List = b.list
		for _, a := range b.alarms {
			// Without the member list, an unknown ID does not prove that the member was removed.
			unplaced := len(b.list) == 0 && !slices.ContainsFunc(b.Members, func(o model.Member) bool { return o.ID.Value == a.MemberID })
			if !unplaced {
				m.Live.Value.Alarms = append(m.Live.Value.Alarms, a)
			}
			if (unplaced || a.MemberID == m.ID.Value) && !slices.Contains(m.Alarms.Value, a.Type) {
				m.Alarms = model.Known(append(m.Alarms.Value, a.Type), model.SourceLive, time.Time{})
			}
		}
	}
}

// assignLogs assigns each log to the member that writer selects, and returns the origin of the newest log. Several logs of one member are
// concatenated, oldest first.
func assignLogs(c *model.Cluster, all []Log, writer func(Log, logs.Origin) int) (last logs.Origin) {
	entries := map[int][]model.LogEntry{}
	for _, l := range slices.SortedStableFunc(slices.Values(all), func(x, y Log) int { return x.End().Compare(y.End()) }) {
		o := logs.OriginOf(l.Text)
		if !o.IsEtcd {
			if l.Named {
				c.Problems = append(c.Problems, model.Problem{Subject: l.File, Err: errors.New("skipped: no line was written by etcd" + logs.WorstLine(l.Entries))})
			}
			continue
		}
		i := writer(l, o)
		if i < 0 {
			why := "skipped: the log does not match any member in the member list. Rename the file to MEMBER.log" + logs.WorstLine(l.Entries)
			c.Problems = append(c.Problems, model.Problem{Subject: l.File, Err: errors.New(why)})
			continue
		}
		if d := cmp.Or(distribution.ByPath(l.Text), distribution.ByProgram(o.Program)); d != nil {
			c.Distribution = d.Name
		}
		entries[i], last = append(entries[i], logs.WithCutCrash(l.Text, l.Entries)...), o
		addLogFacts(&c.Members[i], o, entries[i])
	}
	return last
}

// AddLogs assigns logs to the members of a cluster that was queried by endpoint. If exactly one member does not serve, a log that matches
// no member is assigned to that member, unless the log names a different member.
func AddLogs(c *model.Cluster, all []Log) {
	var failing []int
	for i, m := range c.Members {
		if !m.Live.Value.Serves || len(c.Members) == 1 {
			failing = append(failing, i)
		}
	}
	taken := ""
	assignLogs(c, all, func(l Log, o logs.Origin) int {
		if i := slices.IndexFunc(c.Members, l.isOf(o)); i >= 0 || len(failing) != 1 {
			return i
		}
		m, name := c.Members[failing[0]], cmp.Or(o.Name, o.ID)
		listed := m.ID.Known() && m.ID.Source != model.SourceLog
		if name != "" && (listed || cmp.Or(taken, name) != name) {
			return -1
		}
		taken = cmp.Or(taken, name)
		return failing[0]
	})
}

// logs adds the logs. If there is no etcdctl output, the members that the logs mention are added too.
func (b *builder) logs(all []Log) {
	last := assignLogs(&b.Cluster, all, b.writer)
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

func (l Log) baseName() string {
	return strings.TrimSuffix(filepath.Base(l.File), filepath.Ext(l.File))
}

// writerName returns a fallback name for the member that wrote the log.
func (l Log) writerName(o logs.Origin) string {
	return cmp.Or(o.Name, o.ID, o.Machine, strings.ReplaceAll(l.baseName(), " ", "-"))
}

func (l Log) isOf(o logs.Origin) func(model.Member) bool {
	return func(m model.Member) bool {
		sameID := o.ID != "" && m.ID.Value == o.ID
		sameURL := o.ClientURLs != "" && m.Name == host(o.ClientURLs)
		before, endsWithName := strings.CutSuffix(l.baseName(), m.Name)
		isNamed := endsWithName && (before == "" || strings.ContainsAny(before[len(before)-1:], "-_.@ "))
		return sameID || sameURL || m.Name == l.writerName(o) || isNamed
	}
}

// writer returns the index of the member that wrote a log, or -1 if the log cannot be assigned.
func (b *builder) writer(l Log, o logs.Origin) int {
	switch {
	case o.Name+o.ID == "" && len(b.Members) == 1 && !b.Empty():
		return 0
	case len(b.list) > 0:
		if i, isListed := b.byHost[host(o.ClientURLs)]; isListed && !isLocal(o.ClientURLs) {
			return i
		}
		return b.listedWriter(l, o)
	}
	return b.member(l.writerName(o), l.isOf(o))
}

// listedWriter is like writer, for files that have the member list. The first members are the entries of that list.
func (b *builder) listedWriter(l Log, o logs.Origin) int {
	if i := slices.IndexFunc(b.Members, l.isOf(o)); i >= 0 {
		return i
	}
	// The entry of a member that has never started has only a peer URL.
	if i := slices.IndexFunc(b.list, func(e model.Listed) bool { return slices.Contains(e.PeerURLs, o.PeerURLs) }); i >= 0 {
		b.Members[i].Name = cmp.Or(b.list[i].Name, o.Name, b.Members[i].Name)
		return i
	}
	if state, _ := logs.End(l.Entries); state == logs.Working {
		return -1
	}
	if o.Name+o.ID != "" {
		return b.member(l.writerName(o), l.isOf(o)) // The member may fail because it was removed, or was never added.
	}
	mayFail := func(m model.Member) bool { return !m.Live.Value.Serves }
	if i := slices.IndexFunc(b.Members, mayFail); !slices.ContainsFunc(b.Members[i+1:], mayFail) {
		return i
	}
	return -1
}

// addLogFacts adds the facts from a member's log. The member's own response takes precedence.
func addLogFacts(m *model.Member, o logs.Origin, entries []model.LogEntry) {
	etcd := model.Container{Name: "etcd", State: "Running"}
	state, since := logs.End(entries)
	answers := m.Live.Known() && m.Live.Value.Err == ""
	switch {
	case state == logs.Ended && !answers:
		etcd.State, entries = "Terminated", entries[since:]
		crashed := slices.ContainsFunc(entries, func(e model.LogEntry) bool { return e.Level == model.LogFatal })
		if !crashed && strings.Contains(entries[0].Text, "signal") {
			entries = entries[:1] // the rest is the noise of a shutdown
			etcd.Restarts = max(0, entries[0].ShortRuns-1)
		}
	case state == logs.Leaderless:
		entries = entries[since:]
	default:
		etcd.Ready = state == logs.Working
		entries = slices.DeleteFunc(slices.Clone(entries), func(e model.LogEntry) bool { return e.Level == model.LogFatal })
	}
	pod := model.Pod{Etcd: etcd, Node: cmp.Or(o.Machine, o.Name, m.PodState.Value.Node, "NODE"), NoAgent: true, Host: cmp.Or(o.Host, m.PodState.Value.Host), Peers: strings.Join(o.Founders, " ")}
	m.PodState, m.Logs = model.Known(pod, model.SourceLog, time.Time{}), []model.Log{{Container: etcd.Name, Entries: entries}}
	if o.ID != "" && !m.ID.Known() {
		m.ID = model.Known(o.ID, model.SourceLog, time.Time{})
	}
	if o.Version != "" && !m.Version.Known() {
		m.Version = model.Known(o.Version, model.SourceLog, time.Time{})
	}
}
