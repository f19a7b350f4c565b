package executor

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestStalled: a task without progress is stalled, unless it waits for a person's decision.
func TestStalled(t *testing.T) {
	created := time.Date(2026, 12, 1, 6, 0, 0, 0, time.UTC)
	for name, tc := range map[string]struct {
		phase  v1alpha1.TaskPhase
		reason string
		after  time.Duration
		want   bool
	}{
		"waits for a member":  {v1alpha1.TaskWaiting, v1alpha1.TaskReasonMemberUnhealthy, time.Hour, true},
		"has just begun":      {v1alpha1.TaskWaiting, v1alpha1.TaskReasonMemberUnhealthy, time.Minute, false},
		"is paused":           {v1alpha1.TaskPaused, v1alpha1.TaskReasonPaused, time.Hour, false},
		"awaits confirmation": {v1alpha1.TaskWaiting, v1alpha1.TaskReasonFinishNotConfirmed, time.Hour, false},
		"has ended":           {v1alpha1.TaskFailed, v1alpha1.TaskReasonStepFailed, time.Hour, false},
	} {
		t.Run(name, func(t *testing.T) {
			task := &v1alpha1.EtcdMemberTask{CreationTimestamp: metav1.NewTime(created),
				Status: v1alpha1.EtcdMemberTaskStatus{Phase: tc.phase, Reason: tc.reason}}
			p := &pass{Executor: &Executor{now: func() time.Time { return created.Add(tc.after) }}, t: task}
			p.setConditions()
			if got := meta.IsStatusConditionTrue(task.Status.Conditions, v1alpha1.ConditionStalled); got != tc.want {
				t.Errorf("stalled: %t, want %t", got, tc.want)
			}
		})
	}
}
