package health

import (
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

var now = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// cluster makes a cluster of n fresh and healthy voters, main-0 leading, and lets a test spoil it.
func cluster(n int, spoil ...func(*model.Cluster)) model.Cluster {
	c := model.Cluster{
		Key:    model.Key{Namespace: "default", Kind: model.KindStatefulSet, Name: "main"},
		Wanted: model.Known(n, model.SourceWorkload, time.Time{}),
	}
	for i := range n {
		c.Members = append(c.Members, voter(i))
	}
	for _, f := range spoil {
		f(&c)
	}
	return c
}

func known[T any](v T) model.Fact[T] { return model.Known(v, model.SourceAgent, now.Add(-time.Minute)) }

func voter(i int) model.Member {
	name := fmt.Sprintf("main-%d", i)
	role := "Follower"
	if i == 0 {
		role = "Leader"
	}
	return model.Member{
		Name: name, Pod: name, HasEtcdMember: true, Created: now.Add(-time.Hour),
		ID: known(fmt.Sprintf("%x", 0xa0+i)), ClusterID: known("c1"),
		State: known("Started"), SubState: known(role),
		Ready:   known(model.Condition{Status: "True", Reason: "Serving", Since: now.Add(-time.Hour)}),
		PeerTLS: known(true), DBSize: known(int64(20 << 20)), DBSizeInUse: known(int64(10 << 20)), DBSizeQuota: known(int64(2 << 30)),
		Revision: known(int64(100)), RaftTerm: known(int64(2)), RaftIndex: known(int64(120)), RaftAppliedIndex: known(int64(120)),
		Version: known("3.7.3"), Alarms: known([]string(nil)),
		Volume:    known(model.Volume{Claim: "data-" + name, StorageClass: "fast", Capacity: 1 << 30, Available: 900 << 20, AvailableKnown: true}),
		Heartbeat: model.Known(now.Add(-5*time.Second), model.SourceHeartbeat, now.Add(-5*time.Second)),
		Published: known(now.Add(-time.Minute)),
	}
}

func at(i int, f func(*model.Member)) func(*model.Cluster) {
	return func(c *model.Cluster) { f(&c.Members[i]) }
}

func notServing(reason string) func(*model.Member) {
	return func(m *model.Member) {
		m.Ready = known(model.Condition{Status: "False", Reason: reason, Message: "etcd does not answer", Since: now.Add(-10 * time.Second)})
	}
}

func leadsFor(d time.Duration) func(*model.Member) {
	return func(m *model.Member) {
		m.SubState, m.Transitions = known("Leader"), []model.Transition{{State: "Started", SubState: "Leader", Time: now.Add(-d)}}
	}
}

func publisherGone(m *model.Member) {
	t := now.Add(-61 * time.Second)
	m.Heartbeat = model.Known(t, model.SourceHeartbeat, t)
}

// observed has the controller publish for a member, for the last time when t is.
func observed(t time.Time, more ...func(*model.Member)) func(*model.Member) {
	return func(m *model.Member) {
		m.Published = model.Known(t, model.SourceObserver, t)
		m.Heartbeat, m.SamplingInterval = m.Published, 15*time.Second
		for _, f := range more {
			f(m)
		}
	}
}

func neverPublished(m *model.Member) {
	*m = model.Member{Name: m.Name, Pod: m.Pod, HasEtcdMember: true, Created: m.Created, Heartbeat: model.Known(time.Time{}, model.SourceHeartbeat, time.Time{})}
}

func alarmed(m *model.Member) {
	m.Alarms = known([]string{"NOSPACE"})
	m.Ready = known(model.Condition{Status: "False", Reason: "Alarm", Message: "the member raises NOSPACE", Since: now})
}

func readOnly(m *model.Member) { m.VolumeReadOnly = known(model.Condition{Status: "True"}) }

func inState(state, sub string) func(*model.Member) {
	return func(m *model.Member) {
		m.State, m.SubState = known(state), known(sub)
		if sub == "" {
			m.SubState = model.Fact[string]{}
		}
		m.Ready = known(model.Condition{Status: "False", Reason: "NotStarted"})
	}
}
