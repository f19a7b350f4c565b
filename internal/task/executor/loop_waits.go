package executor

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const (
	// longestInterval keeps a waiting task below one request per second, because a pass sends up to 30 requests.
	longestInterval = 40 * time.Second
	// usualWait is how long a started task polls at the normal rate before backing off. A member needs about that long to come back.
	// usualRepair is the longer period for a repair, during which the cluster is down while helper pods work on large databases.
	usualWait, usualRepair = time.Minute, 10 * time.Minute
)

// Waits implements the backoff of waiting tasks. The interval between passes grows while a task waits for the same thing. The zero value is
// ready to use.
type Waits struct {
	mu    sync.Mutex
	tasks map[types.NamespacedName]*waitState
}

type waitState struct {
	cause waitCause
	since time.Time
	// slowed is true if the next pass is later than the executor has requested.
	slowed bool
}

// waitCause identifies what a task is waiting for. The value changes whenever the task makes progress or a user edits the spec.
type waitCause struct {
	reason               string
	generation, progress int64
}

// Stretch returns the delay until the next pass over a task. again is the delay that the executor has requested. t is nil if the task is
// gone.
func (w *Waits) Stretch(key types.NamespacedName, t *v1alpha1.EtcdMemberTask, again time.Duration, now time.Time) time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	if t == nil || again < pollInterval || !canBackOff(t) {
		delete(w.tasks, key)
		return again
	}
	cause := waitCause{t.Status.Reason, t.Generation, lastProgressAt(t).Unix()}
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
	case needsUserAction(t):
		waited *= 8 // Back off faster, because editing the task triggers a pass anyway.
	case t.Status.StartedAt != nil && typ.Has(task.Repairs):
		waited -= usualRepair
	case t.Status.StartedAt != nil:
		waited -= usualWait
	}
	longer := max(again, untilNotAfter(t, min(waited/2, longestInterval), now))
	state.slowed = longer > again
	return longer
}

// Wake resets a task's backoff after the cluster has changed. It reports whether the task was backing off, and therefore needs a pass.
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

// canBackOff reports whether a waiting task may back off. A soaking task must not, because the soak must see every failure of the member. A
// task that is aborted by force must not either, because its waits have short timeouts.
func canBackOff(t *v1alpha1.EtcdMemberTask) bool {
	waits := t.Status.Phase == v1alpha1.TaskPending || t.Status.Phase == v1alpha1.TaskWaiting || t.Status.Phase == v1alpha1.TaskPaused
	watchedClosely := t.Status.Reason == v1alpha1.TaskReasonSoaking || isForced(t) || hasGivenUp(t)
	return waits && task.Attended(t) && !task.Queued(t) && !watchedClosely
}

// untilNotAfter shortens a delay so that the next pass runs when the task expires, because no event reports the expiry.
func untilNotAfter(t *v1alpha1.EtcdMemberTask, again time.Duration, now time.Time) time.Duration {
	if notAfter := task.NotAfter(t); t.Status.StartedAt == nil && !notAfter.IsZero() {
		return max(min(again, notAfter.Sub(now)+time.Second), pollInterval)
	}
	return again
}
