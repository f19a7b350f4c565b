package executor

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/declarations"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/lock"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const (
	// atOnce is the delay before the next pass when there is no effect to wait for, as after a step that only changes the task's status.
	atOnce = time.Millisecond
	// afterStep is how soon the effect of a step is checked.
	afterStep = 50 * time.Millisecond
)

// act takes a step. It records the step, checks that the API server has stored the record, and only then executes the step (safety rule 6).
func (p *pass) act(ctx context.Context, chosen step.Step) (time.Duration, error) {
	t, now := p.t, p.now()
	do, ok := p.engine.action(chosen.Name)
	if !ok {
		return 0, fmt.Errorf("step %s has no action, which is a bug", chosen)
	}
	if t.Status.StartedAt == nil {
		p.begin(now)
	}
	t.Status.Declarations = declarations.Current(ctx)
	switch {
	case chosen.Name.Records():
		do.record(chosen, now)
		p.event(t, false, string(chosen.Name), chosen.Message)
		return atOnce, p.saveStep(ctx, chosen)
	case chosen.Name.Has(step.Unlisted):
		if p.stored.Status.StartedAt == nil { // Record the start first, because only a started task cleans up.
			if err := p.saveStep(ctx, chosen); err != nil {
				return 0, err
			}
		}
		if err := do.execute(ctx, chosen); err != nil {
			return p.recordStepFailure(ctx, chosen, err)
		}
		return atOnce, p.saveStep(ctx, chosen)
	}
	refused := t.Status.Reason == v1alpha1.TaskReasonEvictionRefused
	repeated := p.recordStep(chosen, now)
	if !repeated && do.record != nil {
		do.record(chosen, now)
	}
	if err := p.saveStep(ctx, chosen); err != nil {
		return 0, err
	}
	if !p.isLast(chosen) {
		// The schema of another version has pruned the record.
		return idleInterval, fmt.Errorf("the API server has not kept the record of step %s in the status of EtcdMemberTask %s/%s. "+
			"Install this version's CustomResourceDefinitions (%s)",
			chosen, t.Namespace, t.Name, advice.Plugin("crd install"))
	}
	if chosen.Name.Has(step.Rechecked) {
		if ok, err := p.confirm(ctx, do, chosen, repeated); err != nil || !ok {
			return pollInterval, err
		}
	}
	return p.execute(ctx, do, chosen, repeated && !refused) // A refused eviction does not count as executed.
}

// saveStep saves the task's status while a step is taken.
func (p *pass) saveStep(ctx context.Context, step step.Step) error {
	return p.save(ctx, v1alpha1.TaskRunning, step.String(), string(step.Name), step.Message)
}

// confirm reports whether a recorded step that disrupts a member is still correct, because the cluster may have changed while the step was
// recorded. It also checks the lock again. Another executor may have taken over the lock, and may be working on another member.
func (p *pass) confirm(ctx context.Context, do action, step step.Step, repeated bool) (bool, error) {
	if still, err := p.recheckStep(ctx, do, step, repeated); err != nil || !still {
		return false, err
	}
	other, err := p.store.Lock(ctx, p.t)
	if errors.Is(err, lock.ErrBusy) {
		return false, nil
	}
	return err == nil && other == nil, err
}

// recheckStep observes the cluster again, and reports whether the engine decides on the same step. If not, the step's record is removed. A
// record from an earlier pass is kept, because that step may have been executed and may still take effect.
func (p *pass) recheckStep(ctx context.Context, do action, step step.Step, repeated bool) (bool, error) {
	before := p.t.DeepCopy() // Rebuild the task's state from before the step.
	if !repeated && do.retract != nil {
		do.retract(before, step)
	}
	if d, err := p.engine.decide(ctx, before); err != nil || (d.Kind == decision.KindAct && p.isLast(d.Step)) {
		return err == nil, err
	}
	p.t.Status = before.Status
	p.dropUsed()
	if !repeated {
		p.t.Status.Steps = p.t.Status.Steps[:len(p.t.Status.Steps)-1]
	}
	return false, p.save(ctx, v1alpha1.TaskRunning, p.t.Status.Step, v1alpha1.TaskReasonLookedAgain,
		"the cluster changed after "+step.String()+" was decided. The task checks the cluster again, and no action is needed")
}

// execute carries out a recorded step.
func (p *pass) execute(ctx context.Context, do action, chosen step.Step, repeated bool) (time.Duration, error) {
	began := p.now()
	var err error
	if do.execute != nil {
		stop := p.keepLock(ctx)
		stepCtx, stopWatching := p.untilRequestChanges(ctx, chosen)
		err = do.execute(stepCtx, chosen)
		stopWatching()
		stop()
		if errors.Is(context.Cause(stepCtx), errRequestChanged) {
			return atOnce, nil
		}
	}
	done := chosen.Name.Has(step.Counted) || (chosen.Name.Acknowledged() && err == nil)
	if n := len(p.t.Status.Steps); done && n > 0 {
		p.t.Status.Steps[n-1].DoneAt = new(v1alpha1.NewMicroTime(p.now()))
	}
	if err != nil {
		if chosen.Name.Has(step.Expensive) {
			if delay := p.startBackoff(p.now().Sub(began)); delay > 0 {
				err = fmt.Errorf("%w. To limit the load on the members, the task waits for %s after this failure", err, delay)
			}
		}
		return p.recordStepFailure(ctx, chosen, err)
	}
	if done {
		if err := p.saveStep(ctx, chosen); err != nil {
			return 0, err
		}
	}
	if repeated {
		return pollInterval, nil // The first attempt has sent the Event, and the effect is still pending.
	}
	p.event(p.t, false, string(chosen.Name), chosen.Message)
	if p.repetitionMessage() != "" {
		return idleInterval, nil
	}
	return afterStep, nil
}

// recordStepFailure records that a step failed. The next pass decides whether to retry the step.
func (p *pass) recordStepFailure(ctx context.Context, step step.Step, err error) (time.Duration, error) {
	reason := v1alpha1.TaskReasonStepFailed
	var refused interface{ EvictionRefused() bool }
	if errors.As(err, &refused) {
		// The pod continues to serve (safety rule 5).
		reason = v1alpha1.TaskReasonEvictionRefused
	}
	if isVerification(step) {
		p.updateUnverified(fmt.Sprintf("%s: %v", step.Message, err))
	}
	message := fmt.Sprintf("could not %s: %v", step.Message, err)
	p.t.Status.StepError = truncate(strings.TrimSuffix(message, "."), 2048)
	switch {
	case reason == v1alpha1.TaskReasonEvictionRefused:
		message = strings.TrimSuffix(message, ".") + ". Do not delete the pod. The task retries until the eviction is allowed"
	case errors.As(err, &loginError{}):
		reason = v1alpha1.TaskReasonNoAccess
	case !errors.As(err, &defragmentationError{}): // A failed defragmentation has its own advice.
		message = withRetryAdvice(message)
	}
	if e := p.save(ctx, v1alpha1.TaskWaiting, step.String(), reason, message); e != nil {
		return 0, errors.Join(err, e)
	}
	if reason == v1alpha1.TaskReasonEvictionRefused {
		return pollInterval, nil
	}
	return 2 * pollInterval, fmt.Errorf("step %s: %w", step, err)
}

// withRetryAdvice completes the message of an error that does not end the task.
func withRetryAdvice(message string) string {
	return strings.TrimSuffix(message, ".") + ". The task retries automatically. If the error persists, fix its cause"
}

// keepLock renews the cluster's lock until stop is called, because the lock could expire during a long step.
func (p *pass) keepLock(ctx context.Context) (stop func()) {
	t := p.t.DeepCopy()
	return sleep.Repeat(ctx, lock.Renewal, func(ctx context.Context) {
		// If another executor has taken the lock, the next pass detects that.
		_, _ = p.store.Lock(ctx, t)
	})
}

var errRequestChanged = errors.New("the task was changed or deleted")

// untilRequestChanges returns the context for a step. An expensive step changes nothing and can take minutes, so its context ends as soon as a user
// pauses, aborts or deletes the task.
func (p *pass) untilRequestChanges(ctx context.Context, chosen step.Step) (_ context.Context, stop func()) {
	if !chosen.Name.Has(step.Expensive) {
		return ctx, func() {}
	}
	namespace, name, generation := p.t.Namespace, p.t.Name, p.t.Generation
	ctx, cancel := context.WithCancelCause(ctx)
	stopLooking := sleep.Repeat(ctx, idleInterval, func(ctx context.Context) {
		// Deleting a task that has a finalizer raises its generation, too.
		if now, err := p.store.Task(ctx, namespace, name); err == nil && (now == nil || now.Generation > generation) {
			cancel(errRequestChanged)
		}
	})
	return ctx, func() { stopLooking(); cancel(nil) }
}
