package executor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// end writes the final status of a task.
func (p *pass) end(ctx context.Context, phase v1alpha1.TaskPhase, reason, message string) (time.Duration, error) {
	t := p.t
	if err := p.errorOrLeftover("sweep", fmt.Sprintf(engine.LeftUntilDeleted, "PodDisruptionBudget or pods"), p.sweep(ctx)); err != nil {
		return 0, err
	}
	if err := p.accountForVolumes(ctx, phase, reason); err != nil {
		return 0, err
	}
	if p.refresh != nil && t.Status.StartedAt != nil {
		p.refresh(ctx, task.Key(t))
	}
	if p.kind.serves {
		p.observers.follow(t, p.c)
		message += describeLostQuorum(t, phase, &p.marks) + describeServiceOutage(t, p.c, p.now())
	}
	if a := task.AutomaticOf(t); a != nil {
		message += ". The task was automatic, because " + safety.DescribeCause(a.Cause, t.Spec.Members[0].Name)
	}
	if reason != v1alpha1.TaskReasonClusterGone {
		message += p.marks.Instruction(stillDownMessage(t, p.c))
	}
	t.Status.FinishedAt = &metav1.Time{Time: p.now()}
	t.Status.Phase, t.Status.Reason = phase, reason
	t.Status.Afterwards = truncate(plan.AfterwardsAtEnd(t, t.Status.Afterwards), maxAdvice)
	if err := p.save(ctx, phase, "", reason, message); err != nil {
		t.Status = *p.stored.Status.DeepCopy() // The task has not ended.
		return 0, err
	}
	p.event(t, phase != v1alpha1.TaskSucceeded, string(phase), message)
	return p.cleanUpFinished(ctx)
}

// sweep deletes the task's remaining PDB and helper pods, however the task ends. The garbage collector would delete them only when the task
// expires. Until then, a new cluster with the same name could be selected by two PDBs, and a pod would block the deletion of a PVC.
func (p *pass) sweep(ctx context.Context) error {
	recorded := func(name step.Name) bool {
		return slices.ContainsFunc(p.t.Status.Steps, func(s v1alpha1.TaskStep) bool { return s.Name == string(name) })
	}
	var err error
	if recorded(step.CreateBudget) {
		err = p.budgets.DeleteBudget(ctx, p.t)
	}
	wasComparing := p.measurer != nil && slices.ContainsFunc(p.t.Status.Steps, func(s v1alpha1.TaskStep) bool {
		return s.Name == string(step.CompareHashes) && s.DoneAt == nil
	})
	if recorded(step.MeasureVolume) || recorded(step.CheckFiles) || wasComparing || p.mayHavePreparedHashers() {
		err = errors.Join(err, p.measurer.EndMeasurement(ctx, p.t, ""))
	}
	if canTryImages(p.t) {
		err = errors.Join(err, p.images.EndImageTrials(ctx, p.t))
	}
	return err
}

// cleanUpFinished releases what a finished task holds, and deletes the task after the time to live. The lock is released last, because the next
// task may set finalizers on the same members.
func (p *pass) cleanUpFinished(ctx context.Context) (time.Duration, error) {
	t := p.t
	p.observers.stop(t.Namespace + "/" + t.Name)
	if err := p.releaseHeld(ctx); err != nil {
		return 0, err
	}
	if err := p.removeFinalizers(ctx); err != nil {
		return 0, err
	}
	if err := p.store.Unlock(ctx, t); err != nil {
		return 0, err
	}
	if t.DeletionTimestamp != nil {
		return 0, nil
	}
	ttl := v1alpha1.DefaultTTLAfterFinished
	if t.Spec.TTLAfterFinished != nil {
		ttl = t.Spec.TTLAfterFinished.Duration
	}
	finished := t.CreationTimestamp.Time
	if t.Status.FinishedAt != nil {
		finished = t.Status.FinishedAt.Time
	}
	if left := finished.Add(ttl).Sub(p.now()); left > 0 {
		return left, nil
	}
	return 0, p.store.Remove(ctx, t)
}
