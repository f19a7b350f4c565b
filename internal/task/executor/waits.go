package executor

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

const (
	// longestInterval keeps a task that waits below one request a second: a pass takes up to 30.
	longestInterval = 40 * time.Second
	// usualWait is how long a task that has started keeps its pace. A member needs about as long to come back. A repair keeps it for
	// longer, because its cluster is down while pods work on large databases.
	usualWait, usualRepair = time.Minute, 10 * time.Minute
)

// Waits gives a task the fewer passes, the longer it has waited for the same thing. The zero value is ready.
type Waits struct {
	mu    sync.Mutex
	tasks map[types.NamespacedName]*waitState
}

type waitState struct {
	cause waitCause
	since time.Time
	// slowed: its next pass is later than the executor has asked for.
	slowed bool
}

// waitCause changes whenever a task gets further, or a person changes it.
type waitCause struct {
	reason               string
	generation, progress int64
}

// Stretch returns when the next pass over a task is due, which the executor has asked for after again. t is nil if the task is gone.
func (w *Waits) Stretch(key types.NamespacedName, t *v1alpha1.EtcdMemberTask, again time.Duration, now time.Time) time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	if t == nil || again < pollInterval || !mayIdle(t) {
		delete(w.tasks, key)
		return again
	}
	cause := waitCause{t.Status.Reason, t.Generation, progress(t).Unix()}
	state := w.tasks[key]
	if state == nil || state.cause != cause {
		if w.tasks == nil {
			w.tasks = map[types.NamespacedName]*waitState{}
		}
		state = &waitState{cause: cause, since: now}
		w.tasks[key] = state
	}
	waited := now.Sub(state.since)
	switch typ, _ := task.TypeOf(t.Spec.Config); {
	case awaitsPerson(t):
		waited *= 8 // a change of the task has a pass at once
	case t.Status.StartedAt != nil && typ.Has(task.Repairs):
		waited -= usualRepair
	case t.Status.StartedAt != nil:
		waited -= usualWait
	}
	longer := max(again, untilNotAfter(t, min(waited/2, longestInterval), now))
	state.slowed = longer > again
	return longer
}

// Wake restores a task's pace, because its cluster has changed. It reports whether the task needs a pass for that.
func (w *Waits) Wake(key types.NamespacedName) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	state := w.tasks[key]
	if state == nil || !state.slowed {
		return false
	}
	delete(w.tasks, key)
	return true
}

// mayIdle reports whether a task waits for something that need not be watched closely. A soak must see each failure of its member, and a forced
// abort has limits on its waits.
func mayIdle(t *v1alpha1.EtcdMemberTask) bool {
	waits := t.Status.Phase == v1alpha1.TaskPending || t.Status.Phase == v1alpha1.TaskWaiting || t.Status.Phase == v1alpha1.TaskPaused
	watchedClosely := t.Status.Reason == v1alpha1.TaskReasonSoaking || forced(t) || gaveUp(t)
	return waits && task.Attended(t) && !task.Queued(t) && !watchedClosely
}

// untilNotAfter shortens the time until the next pass of a task that expires before, since no event reports that.
func untilNotAfter(t *v1alpha1.EtcdMemberTask, again time.Duration, now time.Time) time.Duration {
	if notAfter := task.NotAfter(t); t.Status.StartedAt == nil && !notAfter.IsZero() {
		return max(min(again, notAfter.Sub(now)+time.Second), pollInterval)
	}
	return again
}
