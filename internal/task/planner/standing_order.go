package planner

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/automatic"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// AutomaticRequest returns the task that carries out a standing order. The task accepts neither a loss nor downtime.
func AutomaticRequest(r automatic.Replacement) Request {
	return Request{
		Config: v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{Automatic: &r.Proof}}, Members: []string{r.Member},
		Adjust: func(c *model.Cluster, t *v1alpha1.EtcdMemberTask) {
			t.GenerateName = c.Key.Name + "-" + task.AutomaticKind + "-"
			// Two attempts are due at different times, and a repeated request for one attempt creates no second task.
			task.SetName(t, r.Member+"/"+r.Due.UTC().Format(time.RFC3339))
		},
	}
}

// UpdateOrderRecord adds to a record what has happened since. tasks are all tasks of the cluster.
func UpdateOrderRecord(r model.OrderRecord, tasks []v1alpha1.EtcdMemberTask, now time.Time) model.OrderRecord {
	isRecorded := func(t v1alpha1.EtcdMemberTask) bool { return t.Name == r.Task }
	if r.IsTaskUnfinished() && !slices.ContainsFunc(tasks, isRecorded) {
		// Deleting a task aborts the task, and hides how far the task has come.
		r.Ended = now.UTC().Truncate(time.Second)
		r.Replaced, r.Stopped = r.Ended, "task/"+r.Task+" was deleted"
	}
	tasks = slices.Clone(tasks)
	task.Sort(tasks)
	for i := range tasks {
		t := &tasks[i]
		isNews := t.CreationTimestamp.After(r.Created) || (isRecorded(*t) && r.IsTaskUnfinished())
		hasSucceededSince := t.Status.Phase == v1alpha1.TaskSucceeded && endOf(t).After(r.Ended) && !r.Ended.IsZero()
		switch {
		case task.AutomaticOf(t) != nil && isNews:
			r = recordAutomaticTask(r, t)
		case t.Spec.Config.Replace != nil && hasSucceededSince:
			r.Stopped = ""
		}
	}
	return r
}

// recordAutomaticTask makes a task the last one of the record. A task that is Rejected has changed nothing, and is tried again.
func recordAutomaticTask(r model.OrderRecord, t *v1alpha1.EtcdMemberTask) model.OrderRecord {
	r.Task, r.Created, r.Ended = t.Name, t.CreationTimestamp.UTC(), endOf(t)
	discardsData := func(s v1alpha1.TaskStep) bool { return step.EffectsOf(step.Name(s.Name)).Has(safety.DiscardsData) }
	switch phase := t.Status.Phase; phase {
	case v1alpha1.TaskSucceeded:
		r.Replaced = r.Ended
	case v1alpha1.TaskFailed, v1alpha1.TaskAborted:
		r.Stopped = "task/" + t.Name + " has ended as " + string(phase) + " (" + t.Status.Reason + ")"
		if slices.ContainsFunc(t.Status.Steps, discardsData) {
			r.Replaced = r.Ended
		}
	default:
	}
	return r
}

// endOf returns the zero time for an unfinished task.
func endOf(t *v1alpha1.EtcdMemberTask) time.Time {
	if t.Status.FinishedAt == nil {
		return time.Time{}
	}
	return t.Status.FinishedAt.UTC()
}

// BlocksOtherOrders reports whether a task keeps the automatic replacements of all other clusters waiting. A task that waits for a
// person does not.
func BlocksOtherOrders(t *v1alpha1.EtcdMemberTask) bool {
	isHalted := task.Stalled(t) != "" || t.Status.Phase == v1alpha1.TaskPaused
	return task.AutomaticOf(t) != nil && !t.Status.Phase.Finished() && !isHalted
}
