package health_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestClusterConditions(t *testing.T) {
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	beat := now.Add(-10 * time.Second)
	member := func(name, state, subState, ready string, change ...func(*model.Member)) model.Member {
		known := func(s string) model.Fact[string] { return model.Known(s, model.SourceAgent, beat) }
		m := model.Member{
			Name: name, Pod: name, HasEtcdMember: true, ID: known("1" + name[len(name)-1:]), ClusterID: known("c"), State: known(state), SubState: known(subState),
			Ready:     model.Known(model.Condition{Type: "Ready", Status: ready, Reason: "R"}, model.SourceAgent, beat),
			Heartbeat: model.Known(beat, model.SourceHeartbeat, beat), Published: model.Known(beat, model.SourceAgent, beat),
		}
		for _, f := range change {
			f(&m)
		}
		return m
	}
	leader := member("main-0", "Started", "Leader", "True")
	follower := func(name string, change ...func(*model.Member)) model.Member {
		return member(name, "Started", "Follower", "True", change...)
	}
	down := func(name string) model.Member { return member(name, "Started", "Follower", "False") }
	silent := func(name string) model.Member {
		return follower(name, func(m *model.Member) {
			m.Heartbeat = model.Known(now.Add(-time.Hour), model.SourceHeartbeat, now.Add(-time.Hour))
		})
	}
	never := func(name string) model.Member {
		return model.Member{Name: name, Pod: name, HasEtcdMember: true, Heartbeat: model.Known(time.Time{}, model.SourceHeartbeat, time.Time{})}
	}
	for _, c := range []struct {
		name       string
		wanted     int
		members    []model.Member
		ready, all string
	}{
		{"all well", 3, []model.Member{leader, follower("main-1"), follower("main-2")}, "True/Quorate", "True/AllMembersReady"},
		{"one down", 3, []model.Member{leader, follower("main-1"), down("main-2")}, "True/Quorate", "False/NotAllMembersReady"},
		{"one silent", 3, []model.Member{leader, follower("main-1"), silent("main-2")}, "True/Quorate", "Unknown/MembersUnknown"},
		{"two silent: unknown is never ready", 3, []model.Member{leader, silent("main-1"), silent("main-2")}, "Unknown/MembersUnknown", "Unknown/MembersUnknown"},
		{"one down and one silent", 3, []model.Member{leader, down("main-1"), silent("main-2")}, "Unknown/MembersUnknown", "False/NotAllMembersReady"},
		{"two down", 3, []model.Member{leader, down("main-1"), down("main-2")}, "False/QuorumLost", "False/NotAllMembersReady"},
		{"a learner does not vote", 3, []model.Member{leader, down("main-1"), member("main-2", "Starting", "Learner", "False")}, "False/QuorumLost", "False/NotAllMembersReady"},
		{"nothing is published", 3, []model.Member{never("main-0"), never("main-1"), never("main-2")}, "Unknown/MembersUnknown", "Unknown/MembersUnknown"},
		{"one has no EtcdMember", 3, []model.Member{leader, follower("main-1")}, "True/Quorate", "Unknown/MembersUnknown"},
		{"two have none", 3, []model.Member{leader}, "Unknown/MembersUnknown", "Unknown/MembersUnknown"},
		{"who is not wanted does not count", 3, []model.Member{leader, down("main-1"), down("main-2"), follower("main-3"), follower("main-4")}, "False/QuorumLost", "False/NotAllMembersReady"},
		{"nor does it harm", 1, []model.Member{leader, down("main-1"), silent("main-2")}, "True/Quorate", "True/AllMembersReady"},
		{"split", 3, []model.Member{leader, follower("main-1"), follower("main-2", func(m *model.Member) { m.ClusterID.Value = "d" })}, "False/ClusterSplit", "False/ClusterSplit"},
		{"one ID twice", 3, []model.Member{leader, follower("main-1"), follower("main-2", func(m *model.Member) { m.ID.Value = "11" })}, "False/ClusterSplit", "False/ClusterSplit"},
		{"hibernated", 0, []model.Member{leader}, "False/Hibernated", "False/Hibernated"},
		{"not known what is wanted", -1, []model.Member{leader}, "Unknown/MembersUnknown", "Unknown/MembersUnknown"},
		{"more than there are rows for", 100, []model.Member{leader}, "Unknown/MembersUnknown", "Unknown/MembersUnknown"},
	} {
		t.Run(c.name, func(t *testing.T) {
			cluster := model.Cluster{Key: model.Key{Namespace: "n", Kind: model.KindStatefulSet, Name: "main"}, Members: c.members}
			if c.wanted >= 0 {
				cluster.Wanted = model.Known(c.wanted, model.SourceWorkload, now)
			}
			got := health.ClusterConditions(cluster, now)
			var said []string
			for _, x := range got {
				said = append(said, x.Type+"="+string(x.Status)+"/"+x.Reason)
				if !x.LastTransitionTime.Time.Equal(now) || x.Message == "" {
					t.Errorf("%+v", x)
				}
			}
			if d := cmp.Diff([]string{"ClusterReady=" + c.ready, "ClusterAllMembersReady=" + c.all}, said); d != "" {
				t.Errorf("(-want +got):\n%s%s", d, got[0].Message)
			}
			// A message that changes by itself would be written again and again.
			later := health.ClusterConditions(cluster, now.Add(3*time.Second))
			for i := range later {
				later[i].LastTransitionTime = metav1.NewTime(now)
			}
			if d := cmp.Diff(got, later); d != "" {
				t.Errorf("three seconds later (-then +now):\n%s", d)
			}
		})
	}
}
