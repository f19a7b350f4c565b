package executor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/lock"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// admit validates a new task, takes the cluster's lock and sets the finalizers. It does not check the state of the cluster. ends is true if
// the pass stops here, because the task is rejected, is aborted, or must wait for the queue or the lock.
func (p *pass) admit(ctx context.Context) (again time.Duration, ends bool, err error) {
	t := p.t
	end := func(phase v1alpha1.TaskPhase, reason, message string, args ...any) (time.Duration, bool, error) {
		again, err := p.end(ctx, phase, reason, fmt.Sprintf(message, args...))
		return again, true, err
	}
	switch notAfter := task.NotAfter(t); {
	case !p.supported:
		return end(v1alpha1.TaskRejected, v1alpha1.TaskReasonNotSupported, "this version of the controller does not support tasks of this type. "+
			"Upgrade the controller with %s or with the Helm chart, and create the task again", advice.Plugin("install").Quoted())
	case t.Spec.Desired == v1alpha1.DesiredAborted:
		return end(v1alpha1.TaskAborted, v1alpha1.TaskReasonAborted, "aborted before the task started")
	case gaveWayMessage(t) != "":
		return end(v1alpha1.TaskAborted, v1alpha1.TaskReasonGaveWay, "%s", gaveWayMessage(t))
	case !notAfter.IsZero() && p.now().After(notAfter):
		return end(v1alpha1.TaskRejected, v1alpha1.TaskReasonExpired, "the task has not started by %s, which is the deadline in spec.notAfter. "+
			"Nothing was changed. Run the command again if you still need the task", notAfter.UTC().Format(time.RFC3339))
	}
	// The API server admits every quantity. The roll would take a size that is not positive, or that overflows, as no request.
	if r := t.Spec.Config.RollVolumes; r != nil && r.Size != nil && (r.Size.Sign() <= 0 || r.Size.CmpInt64(1<<60) > 0) {
		return end(v1alpha1.TaskRejected, v1alpha1.TaskReasonNotSupported,
			"the requested size is %s, but must be greater than 0 and at most 1Ei. Request a valid size", r.Size)
	}
	if p.queue != nil {
		if admitted, err := p.queue.Admits(ctx, t); err != nil {
			return 0, false, err
		} else if !admitted {
			return queueInterval, true, p.enqueue(ctx)
		}
	}
	var members []*v1alpha1.EtcdMember
	for _, named := range t.Spec.Members {
		m, err := p.store.Member(ctx, t.Namespace, named.Name)
		if err != nil {
			return 0, false, err
		}
		if m != nil {
			members = append(members, m)
		}
		reason, message := checkNamed(t, named, m)
		if typ, _ := task.TypeOf(t.Spec.Config); reason != "" && typ.Has(task.WhileStopped) {
			if c, _, err := p.reader.observe(ctx, t); err != nil && !errors.Is(err, errNoCluster) {
				return 0, false, err
			} else if err == nil && task.ByClaim(c, named) {
				continue
			}
		}
		if reason != "" {
			return end(v1alpha1.TaskRejected, reason, "%s", message)
		}
	}
	return p.takeLock(ctx, p.listUnarchived(members))
}

// takeLock takes the cluster's lock for a new task, and sets the finalizers. A restore first waits for the Archive actions of the unarchived
// members. The results are those of admit.
func (p *pass) takeLock(ctx context.Context, unarchived []string) (again time.Duration, ends bool, err error) {
	t, mustWait := p.t, len(unarchived) > 0 && p.mayAwaitArchives()
	if mustWait && task.AwaitsArchives(t) { // No other task is left to end.
		return pollInterval, true, p.awaitArchives(ctx, unarchived)
	}
	switch other, err := p.store.Lock(ctx, t); {
	case errors.Is(err, lock.ErrBusy):
		if t.Status.Phase != "" {
			return idleInterval, true, nil // Do not write the status. The other executor may be running this same task.
		}
		return idleInterval, true, p.save(ctx, v1alpha1.TaskPending, "", v1alpha1.TaskReasonExecutorBusy, "another controller or plugin command holds the "+
			"cluster's lock, and may still be running. The task continues automatically when the lock is released or has expired")
	case err != nil:
		return 0, false, err
	case other != nil:
		again, err := p.handleLockHolder(ctx, other.Name)
		return again, true, err
	case mustWait:
		if err := p.releaseLock(ctx); err != nil {
			return 0, false, err
		}
		return pollInterval, true, p.awaitArchives(ctx, unarchived)
	}
	p.endWaitForArchives(unarchived)
	return 0, false, p.setFinalizers(ctx)
}

// checkNamed returns why a member in a task's spec is invalid, or empty strings if the member is valid. m is the EtcdMember with that name,
// or nil if there is none.
func checkNamed(t *v1alpha1.EtcdMemberTask, named v1alpha1.TaskMember, m *v1alpha1.EtcdMember) (reason, message string) {
	switch {
	case m == nil:
		return v1alpha1.TaskReasonMemberMissing, fmt.Sprintf("there is no EtcdMember %s. Adopt the cluster, and create the task again", named.Name)
	case string(m.UID) != string(named.UID):
		return v1alpha1.TaskReasonMemberReplaced, fmt.Sprintf("EtcdMember %s has UID %s, but the task was created for UID %s. "+
			"A task that is restored from a backup does not run again. Create a new task if you still need the change", named.Name, m.UID, named.UID)
	case m.Spec.ClusterRef != t.Spec.ClusterRef:
		return v1alpha1.TaskReasonOtherCluster, fmt.Sprintf("EtcdMember %s belongs to %s %s. "+
			"Create the task again, and name only members of the task's own cluster", named.Name, m.Spec.ClusterRef.Kind, m.Spec.ClusterRef.Name)
	case m.DeletionTimestamp != nil:
		return v1alpha1.TaskReasonMemberDeleted, fmt.Sprintf("EtcdMember %s is being deleted. "+
			"When the EtcdMember is gone, run the command again", named.Name)
	}
	return "", ""
}

// setFinalizers protects the task and its EtcdMembers from deletion. The task's finalizer is set first, because removeFinalizers depends on
// that finalizer.
func (p *pass) setFinalizers(ctx context.Context) error {
	if err := p.store.SetTaskFinalizer(ctx, p.t, true); err != nil {
		return err
	}
	return p.setMemberFinalizers(ctx, true)
}

// removeFinalizers undoes setFinalizers. If the task has no finalizer, any finalizers on the members belong to another task, and are kept.
func (p *pass) removeFinalizers(ctx context.Context) error {
	if !slices.Contains(p.t.Finalizers, v1alpha1.FinalizerTask) {
		return nil
	}
	if err := p.setMemberFinalizers(ctx, false); err != nil {
		return err
	}
	return p.store.SetTaskFinalizer(ctx, p.t, false)
}

func (p *pass) setMemberFinalizers(ctx context.Context, set bool) error {
	for _, named := range p.t.Spec.Members {
		m, err := p.store.Member(ctx, p.t.Namespace, named.Name)
		if err != nil {
			return err
		}
		if m != nil && (!set || string(m.UID) == string(named.UID)) {
			if err := p.store.SetMemberFinalizer(ctx, m, set); err != nil {
				return err
			}
		}
	}
	return nil
}

// releaseLock undoes takeLock.
func (p *pass) releaseLock(ctx context.Context) error {
	if err := p.removeFinalizers(ctx); err != nil {
		return err
	}
	return p.store.Unlock(ctx, p.t)
}

// enqueue makes the task wait in the queue. A queued task has neither the lock nor finalizers, so that a repair of the cluster can start.
func (p *pass) enqueue(ctx context.Context) error {
	if slices.Contains(p.t.Finalizers, v1alpha1.FinalizerTask) {
		if err := p.releaseLock(ctx); err != nil {
			return err
		}
	}
	return p.save(ctx, v1alpha1.TaskPending, "", v1alpha1.TaskReasonQueued, fmt.Sprintf("the controller has reached the limit of clusters that are "+
		"disrupted at once (--max-disrupted-clusters=%d). The task starts when earlier tasks have ended, and does not expire meanwhile", p.queue.Limit()))
}
