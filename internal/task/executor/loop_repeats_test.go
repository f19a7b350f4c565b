package executor

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestRepeating(t *testing.T) {
	for name, c := range map[string]struct {
		steps string
		age   time.Duration
		want  string
	}{
		"one step":             {"StartMembers" + strings.Repeat(" ForgetPod/main-0", 10), 0, "step ForgetPod main-0 was taken 10 times"},
		"a cycle":              {strings.Repeat(" RemoveWorkers RebuildSource/main-2", 10), 0, "step RebuildSource main-2 was taken 10 times"},
		"no effect":            {"StopMembers", 3 * time.Minute, "step StopMembers has had no effect"},
		"a resumed comparison": {"CompareHashes", 11 * time.Minute, ""},
		"it fails":             {"GrowLog", 3 * time.Minute, ""},
		"a few retries":        {strings.Repeat(" ForgetPod/main-0", 9), 0, ""},
		"it has got further":   {strings.Repeat(" ForgetPod/main-0", 12) + " CompareHashes", 0, ""},
		"retries for each one": {strings.Repeat(" CompareHashes", 6) + " EvictPod/main-0" + strings.Repeat(" CompareHashes", 6), 0, ""},
	} {
		task, now := &v1alpha1.EtcdMemberTask{}, time.Unix(1e9, 0)
		for step := range strings.FieldsSeq(c.steps) {
			name, member, _ := strings.Cut(step, "/")
			task.Status.Reason = name
			task.Status.Steps = append(task.Status.Steps, v1alpha1.TaskStep{Name: name, Member: member, RecordedAt: v1alpha1.NewMicroTime(now.Add(-c.age))})
		}
		(&pass{t: task, retries: name == "it fails", Executor: &Executor{now: func() time.Time { return now }}}).setConditions()
		stalled := task.Status.Conditions[len(task.Status.Conditions)-1]
		if !strings.HasPrefix(stalled.Message, c.want) || (stalled.Reason == v1alpha1.TaskReasonStepRepeats) != (c.want != "") {
			t.Errorf("%s: got %+v, want %q", name, stalled, c.want)
		}
	}
}
