package observe

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// captured reads the EtcdMembers and tasks that release 98bd03a5 has stored inside a real etcd-druid.
func captured(t *testing.T, file string) (members []v1alpha1.EtcdMember, tasks []v1alpha1.EtcdMemberTask) {
	t.Helper()
	var objects []map[string]any
	if err := yaml.Unmarshal([]byte(read(t, file)), &objects); err != nil {
		t.Fatal(err)
	}
	for _, o := range objects {
		text, err := yaml.Marshal(o)
		// Decoding is strict, so that a field which this release has lost is an error.
		if err == nil && o["kind"] == "EtcdMember" {
			members = append(members, v1alpha1.EtcdMember{})
			err = yaml.UnmarshalStrict(text, &members[len(members)-1])
		} else if err == nil {
			tasks = append(tasks, v1alpha1.EtcdMemberTask{})
			err = yaml.UnmarshalStrict(text, &tasks[len(tasks)-1])
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return members, tasks
}

// answering returns a member that responds as a captured one has, and that has no status yet.
func answering(t *testing.T, from *v1alpha1.EtcdMember, tasks []v1alpha1.EtcdMemberTask) *member {
	s := &from.Status
	return &member{T: t, now: Sample{
		Answer: Answer{At: s.PublishedAt.Time, Stage: lifecycle.Stage{State: s.State, SubState: s.SubState}, ID: s.ID, ClusterID: s.ClusterID, Revision: s.Revision},
		Name:   from.Name, Created: from.CreationTimestamp.Time, Replicas: 3, HasSidecar: true, Tasks: tasks,
	}}
}

func TestLossIsTheTasksStatement(t *testing.T) {
	for loss, want := range map[v1alpha1.RestoreLoss]struct {
		mayBeLost, lost bool
		message, event  string
	}{
		v1alpha1.LossAtLeast: {true, true, "at least 75 writes are lost", "Warning WritesMayBeLost"},
		v1alpha1.LossUnknown: {true, false, "whether later writes are lost is unknown", "Warning WritesMayBeLost"},
		v1alpha1.LossNone:    {false, false, "no acknowledged write is lost", "Normal DataRestored"},
	} {
		m := running(t, 3, true)
		m.sample(nil)
		m.sample(func(s *Sample) {
			restoreTask(s)
			s.ID, s.ClusterID, s.Revision, s.Tasks[0].Status.Restore.Statement = "b", "d", 1000, &v1alpha1.RestoreStatement{Loss: loss, LostWrites: 75}
		})
		m.sample(nil)
		m.want("FromSnapshot/Succeeded/RestoredByTask.*"+want.message, want.event)
		if r := m.status.LastRestoration; *r.WritesMayBeLost != want.mayBeLost || *r.WritesLost != want.lost {
			t.Errorf("loss %s: writesMayBeLost is %t, and writesLost is %t", loss, *r.WritesMayBeLost, *r.WritesLost)
		}
	}
}

// TestStoredLossIsCorrected continues from a status that says "writesLost: false" after a proven loss.
func TestStoredLossIsCorrected(t *testing.T) {
	members, _ := captured(t, "lossy-restore.yaml")
	stored := &members[0]
	task := v1alpha1.EtcdMemberTask{Name: "etcd-main-restore-v4mmz"}
	task.Spec.Members, task.Status.StartedAt = []v1alpha1.TaskMember{{Name: stored.Name}}, stored.Status.LastRestoration.StartTime
	task.Status.Restore = &v1alpha1.TaskRestore{
		Made: &v1alpha1.RestoreMade{ClusterID: stored.Status.ClusterID, Revision: 1}, Statement: &v1alpha1.RestoreStatement{Loss: v1alpha1.LossAtLeast, LostWrites: 75},
	}
	m := answering(t, stored, []v1alpha1.EtcdMemberTask{task})
	m.status = stored.Status
	history := m.history()
	m.sample(nil)
	m.want("RestoredByTask lost=true.*at least 75 writes", "")
	if !*m.status.LastRestoration.WritesLost || m.history() != history {
		t.Errorf("writesLost is %t, and the history is %s", *m.status.LastRestoration.WritesLost, m.history())
	}
}

// TestWakingAddsNoEvent wakes a cluster that was restored. Since the restore, a task has replaced etcd-main-0, and the sidecar etcd-main-2.
func TestWakingAddsNoEvent(t *testing.T) {
	members, tasks := captured(t, "woken.yaml")
	replaced := replaceTask(members[0].Name, members[0].CreationTimestamp.Add(-5*time.Minute))
	record := &replaced.Status.Members[0]
	record.NewID, record.FinishedAt = members[0].Status.ID, stamp(record.StartedAt.Add(time.Minute))
	for i, want := range []string{"FromLeader/Succeeded/ReplacedByTask lost=false", "FromSnapshot/Succeeded/RestoredByTask lost=true", ""} {
		m := answering(t, &members[i], append(tasks[:1:1], replaced))
		m.logs("Validation mode: sanity", "Data directory valid.")
		m.now.Answer = answering(t, &members[i], nil).now.Answer
		m.now.At, m.now.Log = m.now.At.Add(time.Minute), nil
		m.sample(nil)
		m.sample(nil)
		if m.want(want, ""); m.history() != "DetectedPreviousCleanExit* DBValidationSucceeded" {
			t.Errorf("%s has the history %s", members[i].Name, m.history())
		}
	}
}

func replaceTask(member string, began time.Time) v1alpha1.EtcdMemberTask {
	t := v1alpha1.EtcdMemberTask{Name: "replace-1"}
	t.Spec.Config.Replace, t.Status.StartedAt = &v1alpha1.Replace{}, stamp(began)
	t.Status.Members = []v1alpha1.TaskMemberStatus{{Name: member, OldID: "a", StartedAt: stamp(began)}}
	return t
}

func TestPlannedRejoin(t *testing.T) {
	const joins = " WaitingToJoinAsLearner* JoinedAsLearner* PromotedAsVotingMember"
	for name, c := range map[string]struct {
		taskMember      string
		hasLog          bool
		history, reason string
	}{
		"by the sidecar's log":          {"main-0", true, " ReplacedByTask*" + joins, "ReplacedByTask"},
		"without a log":                 {"main-0", false, joins, "ReplacedByTask"},
		"the task is at another member": {"main-1", true, " DetectedPreviousUncleanExit* DBValidationFailed*" + joins, "DataUnusable"},
	} {
		t.Run(name, func(t *testing.T) {
			m := running(t, 3, true)
			m.sample(func(s *Sample) { s.Tasks = []v1alpha1.EtcdMemberTask{replaceTask(c.taskMember, t0)} })
			if c.hasLog {
				m.logs("Validation mode: full")
				m.logs("Removing the main-0 member from cluster", "Added member b to cluster as a learner")
			}
			m.sample(func(s *Sample) {
				s.Answer, s.Log = Answer{At: s.At, Stage: lifecycle.Follower, ID: "b", ClusterID: "c", Revision: 100}, nil
			})
			if m.history() != "MemberObserved"+c.history {
				t.Errorf("the history is %s, want MemberObserved%s", m.history(), c.history)
			}
			m.want("FromLeader/Succeeded/"+c.reason+" lost=false", "Normal DataRestored")
		})
	}
}

func TestReplacedBeforeTheFirstResponse(t *testing.T) {
	m := running(t, 3, false)
	m.sample(func(s *Sample) { s.ID, s.Tasks = "b", []v1alpha1.EtcdMemberTask{replaceTask("main-0", t0)} })
	m.sample(nil)
	m.want("FromLeader/Succeeded/ReplacedByTask lost=false", "Normal DataRestored")
}

func TestRestorationOfMemberWithAgent(t *testing.T) {
	members, tasks := captured(t, "woken.yaml")
	restored, replaced := &members[1], &members[0]
	if r := RestorationByTask(tasks, restored); r == nil || !r.EndTime.Equal(tasks[0].Status.FinishedAt) {
		t.Errorf("the restored member has %+v", r)
	}
	if r := RestorationByTask(tasks, replaced); r != nil {
		t.Errorf("the member that was replaced since has %+v", r)
	}
}

// TestRestoreEndsTheSidecarsAttempt restores a cluster while the sidecar of a member without data tries in vain to join it.
func TestRestoreEndsTheSidecarsAttempt(t *testing.T) {
	m := running(t, 3, true)
	m.sample(nil)
	m.logs("Validation mode: full", "Removing the main-0 member from cluster")
	restoreTask(&m.now)
	task := &m.now.Tasks[0].Status
	made := task.Restore.Made
	task.Restore.Made, task.Members[0].StartedAt = nil, nil
	m.logs("Failed initialization: unable to remove the member", "Validation mode: full", "Removing the main-0 member from cluster")
	task.Restore.Made, task.Members[0].StartedAt = made, stamp(m.now.At)
	m.logs("Validation mode: full", "Data directory valid.")
	m.sample(func(s *Sample) {
		s.Answer, s.Log = Answer{At: s.At, Stage: lifecycle.Leader, ID: "b", ClusterID: "d", Revision: 1000}, nil
	})
	m.want("FromSnapshot/Succeeded/RestoredByTask", "Warning WritesMayBeLost")
	if !strings.HasSuffix(m.history(), " DBValidationFailed* RestoredByTask* RestorationSucceeded") {
		t.Errorf("the history is %s", m.history())
	}
}

func TestDifferenceIsCorruption(t *testing.T) {
	m := running(t, 3, true)
	m.sample(nil)
	for _, c := range []struct {
		result v1alpha1.ComparisonResult
		id     v1alpha1.EtcdID
		want   string
	}{
		{v1alpha1.ComparisonDiffers, "a", "True/HashesDiffer"},
		{v1alpha1.ComparisonEqual, "a", "Unknown/NotObserved"},
		{v1alpha1.ComparisonDisputed, "a", "Unknown/HashesDiffer"},
		{v1alpha1.ComparisonDiffers, "a", "True/HashesDiffer"},
		{v1alpha1.ComparisonDiffers, "b", "Unknown/NotObserved"},
	} {
		m.status.LastComparison = &v1alpha1.Comparison{Result: c.result, ComparedAt: stamp(m.now.At), MemberID: "a"}
		m.sample(func(s *Sample) { s.ID = c.id })
		if m.sample(nil); m.data() != c.want {
			t.Errorf("result %s, ID %s: DataCorrupt is %s, want %s", c.result, c.id, m.data(), c.want)
		}
	}
}

func TestReadOnlyVolume(t *testing.T) {
	for log, want := range map[string]bool{
		`{"level":"fatal","msg":"discovery failed","error":"cannot access data directory: open /data/main-0/.touch: read-only file system"}`: true,
		`{"level":"fatal","msg":"failed to save Raft hard state and entries","error":"write /data/wal/0.wal: read-only file system"}`:        true,
		`{"level":"fatal","msg":"failed to commit tx","error":"read-only file system"}`:                                                      true,
		`mkdir /database/tmp: read-only file system`:     false,
		`open /tmp/etcd.conf: read-only file system`:     false,
		`write /data/wal/0.wal: no space left on device`: false,
	} {
		m := running(t, 3, false)
		isReadOnly := func() bool {
			flag := m.status.Volume.ReadOnly != nil && *m.status.Volume.ReadOnly
			if meta.IsStatusConditionTrue(m.status.Conditions, v1alpha1.ConditionDataVolumeReadOnly) != flag {
				t.Errorf("%s: the condition contradicts readOnly=%t", log, flag)
			}
			return flag
		}
		m.sample(func(s *Sample) { s.Volume = &v1alpha1.Volume{Claim: "data-main-0"} })
		m.sample(func(s *Sample) {
			s.Stage, s.Crash = lifecycle.Unknown, &Crash{Logs: []ContainerLog{{Container: "etcd", MountPath: "/data", Text: log}}}
		})
		if m.sample(func(s *Sample) { s.Crash = nil }); isReadOnly() != want {
			t.Errorf("%s: readOnly is %t", log, !want)
		}
		if m.sample(func(s *Sample) { s.Stage = lifecycle.Leader }); isReadOnly() {
			t.Errorf("%s: the member serves again, and its volume is still read-only", log)
		}
	}
}
