package controller

import (
	"context"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// finish ends a task that has started, and removes what it has stored, except for the volumes and archives that it keeps.
func (p *pass) finish(ctx context.Context, phase v1alpha1.TaskPhase, reason, message string) (time.Duration, error) {
	deleted := slices.ContainsFunc(p.t.Status.Steps, func(s v1alpha1.TaskStep) bool {
		return s.Name == string(roll.OrphanSet) && s.Object == p.v.Workload.SetUID
	})
	if !deleted { // Otherwise the StatefulSet's deletion may still take effect, and then the manifest is the only copy of it.
		if err := p.hands.forgetManifest(ctx, p.c, p.t); err != nil {
			return 0, err
		}
	}
	if p.v.Workload.Druid {
		// Step ReleaseDruid does this too, but is not taken if another client has suspended or released the Etcd.
		if err := p.takeBackCapacity(ctx); err != nil {
			return 0, err
		}
	}
	if p.t.Spec.Config.Archive == nil {
		p.dropUsed()
	}
	return p.end(ctx, phase, reason, message)
}

// takeBackCapacity undoes step SetCapacity if the StatefulSet was not created again with the new size.
func (p *pass) takeBackCapacity(ctx context.Context) error {
	if !slices.ContainsFunc(p.t.Status.Steps, func(s v1alpha1.TaskStep) bool { return s.Name == string(roll.SetCapacity) }) {
		return nil
	}
	return p.hands.takeBackCapacity(ctx, p.c, p.t)
}

// end writes the final status of a task.
func (p *pass) end(ctx context.Context, phase v1alpha1.TaskPhase, reason, message string) (time.Duration, error) {
	t := p.t
	p.labelArchives(ctx)
	t.Status.FinishedAt = &metav1.Time{Time: p.now()}
	if err := p.save(ctx, phase, "", reason, message); err != nil {
		return 0, err
	}
	p.tell(t, phase != v1alpha1.TaskSucceeded, string(phase), message)
	return p.afterwards(ctx)
}

// afterwards releases what a finished task holds, and deletes the task after its time to live. The lock is released last: the
// next task may hold the same members.
func (p *pass) afterwards(ctx context.Context) (time.Duration, error) {
	t := p.t
	p.observers.stop(t.Namespace + "/" + t.Name)
	if err := p.release(ctx); err != nil {
		return 0, err
	}
	if err := p.store.unlock(ctx, t); err != nil {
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
	return 0, p.store.remove(ctx, t)
}
