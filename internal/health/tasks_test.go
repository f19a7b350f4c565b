package health

import (
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestTaskAdvice: what is offered is what can still be asked of the task.
func TestTaskAdvice(t *testing.T) {
	for desired, want := range map[string]string{
		"Run":     "you can stop the task with 'rollout pause' or 'rollout abort'. To follow the task: kubectl etcdmember rollout status task/a -n default",
		"Paused":  "end the task with 'rollout abort', or resume the task: kubectl etcdmember rollout resume task/a -n default",
		"Aborted": "show the task's status: kubectl etcdmember rollout status task/a -n default",
	} {
		r := Judge(cluster(3, func(m *model.Cluster) {
			m.MemberTasks = []model.MemberTask{{Name: "a", Phase: "Running", Desired: desired}}
		}), Options{Now: now})
		if len(r.Findings) != 1 || r.Findings[0].Advice != want {
			t.Errorf("%s: %+v, want %q", desired, r.Findings, want)
		}
	}
}

// TestTasks: a task that is not finished is reported, and only one that makes no progress is worth more than a notice.
func TestTasks(t *testing.T) {
	for _, c := range []struct {
		what     string
		task     model.MemberTask
		code     finding.Code
		severity finding.Severity
		message  string
	}{
		{"new", model.MemberTask{Name: "a", Type: "rollPods", Created: now.Add(-30 * time.Second)}, finding.TaskInProgress, finding.Notice, "EtcdMemberTask a (rollPods) is new"},
		{"without a controller", model.MemberTask{Name: "a", Type: "rollPods", Created: now.Add(-31 * time.Second)}, finding.TaskNotPickedUp, finding.Notice, "no controller has picked up EtcdMemberTask a (rollPods) for 31s"},
		{"begun, and its controller has died", model.MemberTask{Name: "a", Type: "rollPods", Phase: "Running", Step: "DeletePod main-1", Members: 3, Done: 1, Watched: now.Add(-301 * time.Second)}, finding.TaskNotPickedUp, finding.Warning,
			"no controller has updated EtcdMemberTask a (rollPods) for 5m1s. The task is Running at DeletePod main-1, 1 of 3 members done"},
		{"comparing data at the end", model.MemberTask{Name: "a", Phase: "Running", Members: 3, Done: 3, Watched: now.Add(-5 * time.Minute)}, finding.TaskInProgress, finding.Notice, "EtcdMemberTask a is Running, 3 of 3 members done"},
		{"comparing large databases", model.MemberTask{Name: "a", Phase: "Running", Reason: "CompareHashes", Members: 3, Watched: now.Add(-15 * time.Minute)}, finding.TaskInProgress, finding.Notice,
			"EtcdMemberTask a is Running, 0 of 3 members done"},
		{"comparing, and its controller has died", model.MemberTask{Name: "a", Phase: "Running", Reason: "CompareHashes", Members: 3, Watched: now.Add(-61 * time.Minute)}, finding.TaskNotPickedUp, finding.Warning,
			"no controller has updated EtcdMemberTask a for 1h1m. The task is Running, 0 of 3 members done"},
		{"asked to pause, and its controller has died", model.MemberTask{Name: "a", Phase: "Running", Members: 3, Desired: "Paused", Unseen: now.Add(-31 * time.Second), Watched: now.Add(-time.Minute)}, finding.TaskNotPickedUp, finding.Warning,
			"no controller has acted on the last change of EtcdMemberTask a for 31s. The task is Running, 0 of 3 members done"},
		{"asked to pause before it was begun", model.MemberTask{Name: "a", Phase: "Pending", Members: 3, Desired: "Paused", Unseen: now.Add(-31 * time.Second)}, finding.TaskNotPickedUp, finding.Notice,
			"no controller has acted on the last change of EtcdMemberTask a for 31s. The task is Pending, 0 of 3 members done"},
		{"asked to pause just now", model.MemberTask{Name: "a", Phase: "Running", Members: 3, Desired: "Paused", Unseen: now.Add(-30 * time.Second)}, finding.TaskInProgress, finding.Notice, "EtcdMemberTask a is Running, 0 of 3 members done"},
		{"running", model.MemberTask{Name: "a", Type: "rollPods", Phase: "Running", Step: "EvictPod main-1", Members: 3, Done: 1}, finding.TaskInProgress, finding.Notice, "EtcdMemberTask a (rollPods) is Running at EvictPod main-1, 1 of 3 members done"},
		{"waiting", model.MemberTask{Name: "a", Phase: "Waiting", Members: 3, Message: "main-1 is a learner"}, finding.TaskInProgress, finding.Notice, "EtcdMemberTask a is Waiting, 0 of 3 members done: main-1 is a learner"},
		{"stalled", model.MemberTask{Name: "a", Phase: "Waiting", Stalled: "no progress for 30m"}, finding.TaskStalled, finding.Warning, "EtcdMemberTask a is stalled: no progress for 30m"},
	} {
		r := Judge(cluster(3, func(m *model.Cluster) { m.MemberTasks = []model.MemberTask{c.task} }), Options{Now: now})
		if len(r.Findings) != 1 || r.Findings[0].Code != c.code || r.Findings[0].Severity != c.severity || r.Findings[0].Message != c.message || r.Findings[0].Advice == "" {
			t.Errorf("%s: %+v", c.what, r.Findings)
		}
		if want := map[finding.Severity]verdict.Verdict{finding.Notice: verdict.Healthy, finding.Warning: verdict.Degraded}[c.severity]; r.Verdict != want {
			t.Errorf("%s: the cluster is %s, want %s", c.what, r.Verdict, want)
		}
	}
}
