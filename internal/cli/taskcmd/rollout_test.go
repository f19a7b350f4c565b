package taskcmd

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestLastRelevant(t *testing.T) {
	type task = v1alpha1.EtcdMemberTask
	finished := func(name string, created, ended int64, phase v1alpha1.TaskPhase, reason string) task {
		return task{
			Name: name, CreationTimestamp: metav1.NewTime(time.Unix(created, 0)),
			Status: v1alpha1.EtcdMemberTaskStatus{Phase: phase, Reason: reason, FinishedAt: new(metav1.NewTime(time.Unix(ended, 0)))},
		}
	}
	worker := finished("worker", 10, 50, v1alpha1.TaskSucceeded, "")
	turnedAway := func(name string, at int64) task {
		return finished(name, at, at, v1alpha1.TaskRejected, v1alpha1.TaskReasonOtherTask)
	}
	for name, c := range map[string]struct {
		tasks []task
		want  string
	}{
		"rejected while the other ran":       {[]task{worker, turnedAway("a", 10), turnedAway("b", 40)}, "worker"},
		"rejected after the other had ended": {[]task{worker, turnedAway("a", 60)}, "a"},
		"the other task was deleted":         {[]task{turnedAway("a", 10)}, "a"},
		"rejected for another reason":        {[]task{worker, finished("a", 20, 20, v1alpha1.TaskRejected, v1alpha1.TaskReasonExpired)}, "a"},
	} {
		if got := lastRelevant(c.tasks).Name; got != c.want {
			t.Errorf("%s: got task %s, want %s", name, got, c.want)
		}
	}
}
