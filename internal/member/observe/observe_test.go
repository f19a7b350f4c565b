package observe

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

var t0 = time.Date(2026, 12, 1, 6, 0, 0, 0, time.UTC)

// member is an EtcdMember with a controller that restarts after each sample, so that it remembers nothing but the status.
type member struct {
	*testing.T
	status v1alpha1.EtcdMemberStatus
	events []string
	// now is what the member would answer.
	now Sample
}

// running is a member that was first observed a day after its start.
func running(t *testing.T, replicas int, sidecar bool) *member {
	started := t0.Add(-24 * time.Hour)
	m := &member{T: t, now: Sample{
		Answer: Answer{At: t0, Stage: lifecycle.Leader, ID: "a", ClusterID: "c", Revision: 100, DBSize: 8 << 20, Current: true},
		Etcd:   &Etcd{Started: started},
		Name:   "main-0", Replicas: replicas, ClusterCreated: started, HasSidecar: sidecar,
	}}
	if sidecar {
		m.now.Sidecar, m.now.LogErr = &Sidecar{Started: started}, "forbidden"
	}
	return m
}

// sample takes a sample 15 s after the last one, after a change.
func (m *member) sample(change func(*Sample)) {
	m.Helper()
	m.now.At = m.now.At.Add(15 * time.Second)
	if change != nil {
		change(&m.now)
	}
	m.take(m.now)
}

// take updates the status as the controller does, through JSON.
func (m *member) take(s Sample) {
	m.Helper()
	next := v1alpha1.EtcdMemberStatus{State: m.status.State, SubState: m.status.SubState, Revision: m.status.Revision, DBSize: m.status.DBSize}
	if s.Answers() {
		next.State, next.SubState, next.Revision, next.DBSize = s.Stage.State, s.Stage.SubState, s.Revision, size(s.DBSize)
	}
	next.LastComparison = m.status.LastComparison // Another field manager owns it.
	for _, e := range Update(&next, &m.status, s) {
		m.events = append(m.events, map[bool]string{true: "Warning ", false: "Normal "}[e.Warning]+e.Reason)
	}
	text, err := json.Marshal(next)
	if m.status = (v1alpha1.EtcdMemberStatus{}); err != nil || json.Unmarshal(text, &m.status) != nil {
		m.Fatalf("%+v can't be published: %v", next, err)
	}
	if err := lifecycle.Check(m.status.Transitions); err != nil {
		m.Fatalf("%v\n%s", err, m.history())
	}
}

// history has the reasons of the transitions. Reconstructed ones have a star.
func (m *member) history() string {
	var all []string
	for _, t := range m.status.Transitions {
		all = append(all, t.Reason+map[bool]string{true: "*"}[t.Reconstructed != nil])
	}
	return strings.Join(all, " ")
}

func (m *member) restoration() string {
	r := m.status.LastRestoration
	if r == nil {
		return ""
	}
	return fmt.Sprintf("%s/%s/%s lost=%t: %s", r.Type, r.Status, r.Reason, r.WritesMayBeLost != nil && *r.WritesMayBeLost, r.Message)
}

func (m *member) data() string {
	c := meta.FindStatusCondition(m.status.Conditions, v1alpha1.ConditionDataCorrupt)
	return string(c.Status) + "/" + c.Reason
}

func restart(s *Sample) { s.Etcd = &Etcd{Started: s.At.Add(-10 * time.Second)} }

func restoreTask(s *Sample) {
	t := &v1alpha1.EtcdMemberTask{Name: "restore-1"}
	t.Status.StartedAt = stamp(s.At.Add(-12 * time.Second))
	t.Status.Restore = &v1alpha1.TaskRestore{Source: "main-2", Made: &v1alpha1.RestoreMade{ClusterID: "d", Revision: 1000}}
	t.Spec.Config.Restore, t.Status.Members = &v1alpha1.Restore{}, []v1alpha1.TaskMemberStatus{{Name: "main-0", StartedAt: t.Status.StartedAt}}
	s.Tasks = []v1alpha1.EtcdMemberTask{*t}
}

// TestWithoutLog: counters and answers stand in for the log. What has happened is reported once.
func TestWithoutLog(t *testing.T) {
	stayed := Other{ClusterID: "c", Status: &v1alpha1.EtcdMemberStatus{ClusterID: "c"}}
	for _, c := range []struct {
		name                         string
		replicas                     int
		sidecar                      bool
		change                       func(*Sample)
		history, restoration, events string
	}{
		{"nothing", 1, true, func(s *Sample) { s.Revision++ }, "", "", ""},
		{"another leader", 3, true, func(s *Sample) { s.Stage = lifecycle.Follower }, "LostClusterLeadership", "", ""},
		{"a restart", 3, false, restart, "MemberRestarted*", "", ""},
		{"the node's clock is corrected", 3, false, func(s *Sample) { s.Etcd = &Etcd{Started: s.Etcd.Started.Add(time.Second)} }, "", "", ""},
		{"restored by the sidecar", 1, true, func(s *Sample) {
			restart(s)
			s.ID, s.ClusterID, s.Revision, s.Sidecar.FromBackup = "b", "d", 60, 1
		}, "MemberRestarted* DBValidationFailed* RestorationSucceeded", "FromSnapshot/Succeeded/CauseUnknown lost=true.*at least 40 revisions", "Warning WritesMayBeLost"},
		{"restored again, with the same IDs and more writes since", 1, true, func(s *Sample) {
			restart(s)
			s.Revision, s.Sidecar = 200, &Sidecar{Started: s.Etcd.Started, FromBackup: 1}
		}, "MemberRestarted* DBValidationFailed* RestorationSucceeded", "FromSnapshot/Succeeded/CauseUnknown lost=true.*may be lost", "Warning WritesMayBeLost"},
		{"started empty", 1, false, func(s *Sample) { restart(s); s.Revision = 1 }, "MemberRestarted*", "/Succeeded/CauseUnknown lost=true.*at least 99", "Warning WritesMayBeLost"},
		{"a follower that is behind", 3, false, func(s *Sample) { s.Stage, s.Current, s.Revision = lifecycle.Follower, false, 1 }, "LostClusterLeadership", "", ""},
		{"all restored by somebody", 3, false, func(s *Sample) {
			s.ID, s.ClusterID, s.Revision, s.Others = "b", "d", 500, []Other{{ClusterID: "d", Status: stayed.Status}}
		}, "MemberRestarted*", "/Succeeded/CauseUnknown lost=true.*cluster d instead of c", "Warning WritesMayBeLost"},
		{"split off", 3, false, func(s *Sample) { s.ClusterID, s.Revision, s.Others = "d", 1, []Other{stayed} }, "", "", ""},
		{"back from a split", 3, false, func(s *Sample) {
			s.ID, s.ClusterID, s.Stage, s.Others = "b", "d", lifecycle.Follower, []Other{{ClusterID: "d", Status: &v1alpha1.EtcdMemberStatus{ClusterID: "d"}}}
		}, "WaitingToJoinAsLearner* JoinedAsLearner* PromotedAsVotingMember", "FromLeader/Succeeded/CauseUnknown lost=false", "Normal DataRestored"},
		{"joins again", 3, true, func(s *Sample) { s.ID, s.Stage, s.Current, s.Sidecar.FromLeader = "b", lifecycle.Learner, false, 1 },
			"WaitingToJoinAsLearner* JoinedAsLearner", "FromLeader/InProgress", ""},
		{"restored by a task", 3, true, func(s *Sample) {
			restoreTask(s)
			s.ID, s.ClusterID, s.Revision = "b", "d", 1000
		}, "RestoredByTask* RestorationSucceeded", "FromSnapshot/Succeeded/RestoredByTask lost=true.*restore-1 restored the data of main-2", "Warning WritesMayBeLost"},
		{"a task whose data is not served", 3, true, restoreTask, "", "", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := running(t, c.replicas, c.sidecar)
			m.sample(nil)
			m.sample(c.change)
			m.sample(nil)
			m.sample(nil)
			if got, want := m.history(), strings.TrimSpace("MemberObserved "+c.history); got != want {
				t.Errorf("transitions: %s, want %s", got, want)
			}
			m.want(c.restoration, c.events)
			if m.data() != "Unknown/NotObserved" {
				t.Errorf("DataCorrupt is %s, and nothing says so", m.data())
			}
		})
	}
}

// want checks the restoration, whose parts are separated by .*, and all Events.
func (m *member) want(restoration, events string) {
	m.Helper()
	got := m.restoration()
	if (got == "") != (restoration == "") || slices.ContainsFunc(strings.Split(restoration, ".*"), func(part string) bool { return !strings.Contains(got, part) }) {
		m.Errorf("restoration: %s\nwant: %s", got, restoration)
	}
	if got := strings.Join(m.events, ", "); got != events {
		m.Errorf("Events: %s, want %s", got, events)
	}
}

// TestRestoredBeforeTheFirstSample: a counter has no time, so an old restoration must not look like one of today.
func TestRestoredBeforeTheFirstSample(t *testing.T) {
	m := running(t, 1, true)
	m.sample(func(s *Sample) { restart(s); s.Sidecar.FromBackup = 1 })
	m.sample(nil)
	m.want("FromSnapshot/Succeeded/CauseUnknown lost=true.*at some time after", "Warning WritesMayBeLost")
	if start := m.status.LastRestoration.StartTime; !start.Time.Equal(m.now.Sidecar.Started) {
		t.Errorf("it started at %s, and the sidecar at %s", start, m.now.Sidecar.Started)
	}
	// etcd has run since its cluster was created, so that began with the backup, as after a migration.
	m = running(t, 1, true)
	m.sample(func(s *Sample) { s.Sidecar.FromBackup = 1 })
	m.want("FromSnapshot/Succeeded/NewCluster lost=false", "Normal DataRestored")
}

// TestRestoredByAnOldTask: a new EtcdMember has the restoration, and does not warn of it again.
func TestRestoredByAnOldTask(t *testing.T) {
	m := running(t, 1, true)
	restoreTask(&m.now)
	m.now.Tasks[0].Status.FinishedAt = stamp(m.now.At)
	m.sample(func(s *Sample) { s.At, s.ClusterID, s.Revision = s.At.Add(time.Hour), "d", 1000 })
	m.sample(nil)
	m.want("FromSnapshot/Succeeded/RestoredByTask lost=true", "")
}

func TestDefragmentation(t *testing.T) {
	m := running(t, 3, false)
	for _, c := range []struct {
		name   string
		change func(*Sample)
		want   string
	}{
		{"before the first sample", func(s *Sample) { s.Etcd.Defragmentations, s.Etcd.DefragmentationTime = 2, time.Minute }, "Succeeded <nil> <nil> the defragmentation was not observed"},
		{"between two samples", func(s *Sample) {
			s.Etcd.Defragmentations, s.Etcd.DefragmentationTime, s.DBSize = 3, 62*time.Second, 4<<20
		}, "Succeeded 8Mi 4Mi the defragmentation took 2s"},
		{"nothing since", func(s *Sample) { s.DBSize = 6 << 20 }, "Succeeded 8Mi 4Mi the defragmentation took 2s"},
		{"a restart resets the counter", restart, "Succeeded 8Mi 4Mi the defragmentation took 2s"},
		{"it does not answer meanwhile", func(s *Sample) { s.Stage, s.Etcd.Defragmenting = lifecycle.Unknown, true }, "InProgress 6Mi <nil>"},
		{"it is done before it answers", func(s *Sample) {
			s.Etcd = &Etcd{Started: s.Etcd.Started, Defragmentations: 1, DefragmentationTime: 20 * time.Second}
		}, "InProgress"},
		{"it answers", func(s *Sample) { s.Stage, s.DBSize = lifecycle.Leader, 1<<20 }, "Succeeded 6Mi 1Mi the defragmentation took 20s"},
		{"another one", func(s *Sample) { s.Etcd.Defragmenting = true }, "InProgress 1Mi"},
		{"it is killed", restart, "Failed 1Mi <nil> the defragmentation has ended"},
		{"the sidecar counts a failure", func(s *Sample) { s.DefragmentationFailed = true }, "Failed 1Mi <nil> the backup sidecar"},
	} {
		m.sample(c.change)
		d := m.status.LastDefragmentation
		if got := fmt.Sprint(d.Status, " ", d.InitialDBSize, " ", d.FinalDBSize, " ", d.Message); !strings.HasPrefix(got, c.want) || d.Reconstructed == nil {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
	m.want("", "Warning DefragmentationFailed, Warning DefragmentationFailed")
}

// TestSnapshotsAreTheLeaders: a former leader would publish old ones for ever.
func TestSnapshotsAreTheLeaders(t *testing.T) {
	m := running(t, 3, true)
	m.sample(func(s *Sample) { s.Snapshots = &v1alpha1.Snapshots{LastFull: &v1alpha1.Snapshot{Name: "full"}} })
	if m.sample(func(s *Sample) { s.Snapshots = nil }); m.status.Snapshots == nil {
		t.Error("they are gone while they are not listed again")
	}
	if m.sample(func(s *Sample) { s.Stage = lifecycle.Follower }); m.status.Snapshots != nil {
		t.Errorf("a follower has %+v", m.status.Snapshots)
	}
}
