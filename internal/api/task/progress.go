package task

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Sort sorts tasks by their creation time, oldest first.
func Sort(tasks []v1alpha1.EtcdMemberTask) { slices.SortStableFunc(tasks, compare) }

func compare(a, b v1alpha1.EtcdMemberTask) int {
	return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
}

// Holder returns the task that holds a cluster's lock, given all tasks of the cluster. The holder is the unfinished task that has started.
// If no task has started, the holder is the oldest unfinished task, which an executor starts first. Holder returns nil if all tasks are
// finished.
func Holder(tasks []v1alpha1.EtcdMemberTask) *v1alpha1.EtcdMemberTask {
	var holder *v1alpha1.EtcdMemberTask
	for i := range tasks {
		t := &tasks[i]
		switch {
		case t.Status.Phase.Finished():
		case holder == nil,
			t.Status.StartedAt != nil && holder.Status.StartedAt == nil,
			(t.Status.StartedAt != nil) == (holder.Status.StartedAt != nil) && compare(*t, *holder) < 0:
			holder = t
		}
	}
	return holder
}

// Took returns how long a task has taken so far. begun is false if it has not started.
func Took(t *v1alpha1.EtcdMemberTask, now time.Time) (d time.Duration, begun bool) {
	return elapsedBetween(t.Status.StartedAt, t.Status.FinishedAt, now)
}

// MemberTook returns how long a task has taken for one member so far.
func MemberTook(m v1alpha1.TaskMemberStatus, now time.Time) (d time.Duration, begun bool) {
	return elapsedBetween(m.StartedAt, m.FinishedAt, now)
}

func elapsedBetween(from, to *metav1.Time, now time.Time) (time.Duration, bool) {
	switch {
	case from == nil:
		return 0, false
	case to == nil:
		return max(now.Sub(from.Time), 0), true
	default:
		return to.Sub(from.Time), true
	}
}

// Progress counts the members of a task by their phase.
type Progress struct {
	// Members is the total. Done and Skipped members need no more steps.
	Members, Done, Skipped int
	// Current is the member in progress, if any.
	Current string
}

// ProgressOf returns the progress of a task.
func ProgressOf(t *v1alpha1.EtcdMemberTask) Progress {
	p := Progress{Members: len(t.MemberNames())}
	for _, m := range t.Status.Members {
		switch m.Phase {
		case v1alpha1.TaskMemberPending:
		case v1alpha1.TaskMemberDone:
			p.Done++
		case v1alpha1.TaskMemberSkipped:
			p.Skipped++
		case v1alpha1.TaskMemberInProgress:
			p.Current = m.Name
		}
	}
	return p
}

// String returns the progress as text, for example "1 of 3 members done, at main-1".
func (p Progress) String() string {
	text := fmt.Sprintf("%d of %d members done", p.Done+p.Skipped, p.Members)
	if p.Current != "" {
		text += ", at " + p.Current
	}
	return text
}

// Stalled returns why an unfinished task has made no progress within its deadline, or an empty string.
func Stalled(t *v1alpha1.EtcdMemberTask) string {
	c := meta.FindStatusCondition(t.Status.Conditions, v1alpha1.ConditionStalled)
	if c == nil || c.Status != metav1.ConditionTrue || t.Status.Phase.Finished() {
		return ""
	}
	return cmp.Or(c.Message, c.Reason, "no reason given")
}

// Queued reports whether a task waits in the controller's queue.
func Queued(t *v1alpha1.EtcdMemberTask) bool {
	return t.Status.Phase == v1alpha1.TaskPending && t.Status.Reason == v1alpha1.TaskReasonQueued
}

// NotAfter returns the time by which a task must have started, or the zero time if there is no limit. A task does not expire while in the
// controller's queue. After leaving the queue, the task gets the full period that spec.notAfter originally allowed.
func NotAfter(t *v1alpha1.EtcdMemberTask) time.Time {
	queued := meta.FindStatusCondition(t.Status.Conditions, v1alpha1.ConditionQueued)
	switch {
	case t.Spec.NotAfter == nil, Queued(t):
		return time.Time{}
	case queued == nil:
		return t.Spec.NotAfter.Time
	default:
		return queued.LastTransitionTime.Add(t.Spec.NotAfter.Sub(t.CreationTimestamp.Time))
	}
}

// PickedUp reports whether an executor has read the task.
func PickedUp(t *v1alpha1.EtcdMemberTask) bool { return t.Status.Phase != "" }

// Attended reports whether an executor has read the current spec of the task.
func Attended(t *v1alpha1.EtcdMemberTask) bool {
	return PickedUp(t) && t.Status.ObservedGeneration >= t.Generation
}

// On returns the tasks of one cluster. An empty kind matches any kind. A StatefulSet also matches the Etcd that owns it, which has the same
// name.
func On(tasks []v1alpha1.EtcdMemberTask, kind model.Kind, name string) []v1alpha1.EtcdMemberTask {
	var on []v1alpha1.EtcdMemberTask
	for _, t := range tasks {
		k := model.Kind(t.Spec.ClusterRef.Kind)
		kindFits := kind == "" || k == kind || (kind == model.KindStatefulSet && k == model.KindEtcd)
		if t.Spec.ClusterRef.Name == name && kindFits {
			on = append(on, t)
		}
	}
	return on
}

// PhaseLine returns a task's phase, reason and message in one line.
func PhaseLine(t *v1alpha1.EtcdMemberTask) string {
	text := string(t.Status.Phase)
	if t.Status.Reason != "" && t.Status.Reason != text {
		text += " (" + t.Status.Reason + ")"
	}
	if t.Status.Message != "" {
		text += ": " + t.Status.Message
	}
	return text
}
