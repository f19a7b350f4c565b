package etcdfiles

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

type builder struct {
	model.Cluster
	Output
	// byHost maps each HOST:PORT to an index in Members.
	byHost map[string]int
}

// Cluster builds a cluster from etcdctl output and logs, which are all assumed to describe the same cluster. The result has no members if
// the files show none.
func Cluster(o Output, all []Log) model.Cluster {
	b := &builder{Key: model.Key{Name: "etcd"}, Unmanaged: model.ByEndpoints, Output: o, byHost: map[string]int{}}
	b.Problems, b.PartlyRead = o.problems, o.isPartial
	b.statuses, b.checks = slices.Clone(o.statuses), slices.Clone(o.checks)
	if o.isFromTalos {
		b.Distribution = distribution.Talos.Name
	}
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
	b.resolveNodes()
	b.completeFirstEndpoint()
	for _, s := range b.statuses {
		b.status(s)
	}
	b.addClientErrors()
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
	i := b.member(cmp.Or(s.node, host(s.endpoint)), func(m model.Member) bool {
		// One member can have several URLs. However, leaders with the default ID and different raft indexes are separate members.
		other := m.Live.Value.Endpoint
		elsewhere := other != "" && host(other) != host(s.endpoint) && isLocal(other) == isLocal(s.endpoint)
		cloned := s.id == defaultID && s.leads && elsewhere && m.RaftIndex.Value != s.index
		return m.ID.Value == s.id && !cloned
	})
	b.byHost[host(s.endpoint)] = i
	b.addAlarms(s.errors)
	state, role, live := v1alpha1.StateStarted, v1alpha1.SubStateFollower, model.Live{Endpoint: s.endpoint, Reached: true, Learner: s.learner, Complaints: s.complaints()}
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
		cure := ". Run etcdctl with --cluster"
		if c.node != "" {
			cure = ". The node has not joined the cluster, or has another address"
		}
		why := errors.New("no member advertises this URL, so its result (" + cmp.Or(c.describe(), "healthy") + ") is not used" + cure)
		b.Problems = append(b.Problems, model.Problem{Subject: c.endpoint, Err: why})
		return
	default:
		name := cmp.Or(c.node, host(c.endpoint))
		i = b.member(name, func(m model.Member) bool { return m.Name == name })
	}
	m := &b.Members[i]
	l := &m.Live.Value
	m.Live.Source, l.Endpoint, l.Reached = model.SourceLive, c.endpoint, true
	clientFault := c.findClientFault()
	switch alarm, _ := logs.Alarm(c.err); {
	case c.err == "":
		if earlier := joinErrors(l.Err, l.ServeErr); earlier != "" && earlier != noLeader {
			b.Problems = append(b.Problems, model.Problem{Subject: m.Name, Err: errors.New("a later health check succeeded, so this error is not used: " + earlier)})
		}
		l.Serves, l.NotAsked, l.Err, l.ServeErr = true, false, "", ""
	case alarm != "": // etcdctl checks alarms only after a successful read
		l.Serves = true
		if len(b.alarms) == 0 {
			m.Alarms = model.Known([]string{alarm}, model.SourceLive, time.Time{})
		}
	case strings.Contains(c.err, "not supported for learner"):
		l.Learner = true
	case clientFault != "" && (l.Serves || m.DBSize.Known()):
		// Another command has reached the member, so this failure says nothing about the member.
		b.Problems = append(b.Problems, model.Problem{Subject: c.endpoint, Err: errors.New("a query failed on the client's side, and is not used: " + c.describe())})
	case m.DBSize.Known(), strings.Contains(c.err, "no leader"):
		l.Serves, l.ServeErr = false, joinErrors(l.ServeErr, c.describe())
	case clientFault != "":
		l.Serves, l.NotAsked, l.Err, l.Cure = false, true, joinErrors(l.Err, c.describe()), clientFault
	default:
		l.Serves, l.Err = false, joinErrors(l.Err, c.describe())
	}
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
