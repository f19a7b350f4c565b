package controller

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

const (
	// lookAgain is the time between two passes of a task that waits. What it waits for takes seconds.
	lookAgain = time.Second
	// lookAgainPending is the time between two passes of a task that has not started or is paused.
	lookAgainPending = 3 * time.Second
)

// taskStore reads and writes tasks and what they lock. It bypasses the cache.
type taskStore interface {
	// task reads a task; nil: it does not exist.
	task(ctx context.Context, namespace, name string) (*v1alpha1.EtcdMemberTask, error)
	// saveStatus writes the status, if the task is as it was read, and returns the task as the API server stored it.
	saveStatus(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*v1alpha1.EtcdMemberTask, error)
	// holdTask and holdMember set a finalizer, so that the object exists until the task is finished, or remove it (hold is false).
	holdTask(ctx context.Context, t *v1alpha1.EtcdMemberTask, hold bool) error
	holdMember(ctx context.Context, m *v1alpha1.EtcdMember, hold bool) error
	// member reads an EtcdMember; nil: it does not exist.
	member(ctx context.Context, namespace, name string) (*v1alpha1.EtcdMember, error)
	// lock takes or renews the cluster's lock for the task. other is the unfinished task that has it; nil: this one has it.
	lock(ctx context.Context, t *v1alpha1.EtcdMemberTask) (other *taskRef, err error)
	unlock(ctx context.Context, t *v1alpha1.EtcdMemberTask) error
	// remove deletes a finished task.
	remove(ctx context.Context, t *v1alpha1.EtcdMemberTask) error
}

// taskRef names a task.
type taskRef struct{ name, uid string }

// errLockBusy: another executor holds the cluster's lock, and may be running.
var errLockBusy = errors.New("another executor holds the cluster's lock")

// errNoCluster: neither the cluster's workload nor any EtcdMember of it exists.
var errNoCluster = errors.New("neither the cluster's workload nor any EtcdMember of it exists")

// hands make the changes that steps consist of. Each method is idempotent, and fails if the object is not the one that is meant.
type hands interface {
	// observe reads the cluster's objects, bypassing the cache, and queries its members.
	observe(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*model.Cluster, *model.Workload, error)

	retain(ctx context.Context, namespace, claim, claimUID string) (volume string, size resource.Quantity, err error)
	deleteClaim(ctx context.Context, namespace, name, uid string) error
	evict(ctx context.Context, namespace, pod, uid string, dryRun bool) error
	deletePod(ctx context.Context, namespace, pod, uid string) error
	forceDeletePod(ctx context.Context, namespace, pod, uid string) error
	// snapshotClaim takes a VolumeSnapshot of a claim, and returns its name.
	snapshotClaim(ctx context.Context, t *v1alpha1.EtcdMemberTask, claim, uid string, r v1alpha1.ArchiveRecord) (string, error)
	// labelArchive labels a kept volume of the namespace with its cluster and member.
	labelArchive(ctx context.Context, namespace, volume string, r v1alpha1.ArchiveRecord) error
	growClaim(ctx context.Context, namespace, name, uid string, size *resource.Quantity, attributesClass string) error

	keepManifest(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) (*v1alpha1.TaskWorkload, error)
	orphanSet(ctx context.Context, name, uid string, t *v1alpha1.EtcdMemberTask) error
	createSet(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error
	holdStrategy(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) error
	restoreStrategy(ctx context.Context, namespace, name, uid, strategy string, t *v1alpha1.EtcdMemberTask) error
	forgetManifest(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error

	proveStorage(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error
	removeProof(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error

	suspend(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) ([]string, error)
	release(ctx context.Context, c *model.Cluster, annotations []string, t *v1alpha1.EtcdMemberTask) error
	setCapacity(ctx context.Context, c *model.Cluster, size resource.Quantity) error
	takeBackCapacity(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error

	moveLeader(ctx context.Context, c *model.Cluster, from, to string) error
	defragment(ctx context.Context, c *model.Cluster, member, id string) error
	// compact compacts all members to a revision, disarm disarms their NOSPACE, and probeWrites writes and deletes a key through each voter.
	compact(ctx context.Context, c *model.Cluster, revision int64) error
	disarm(ctx context.Context, c *model.Cluster) error
	// disarmCorrupt disarms the alarm CORRUPT of the member with that ID.
	disarmCorrupt(ctx context.Context, c *model.Cluster, id string) error
	probeWrites(ctx context.Context, c *model.Cluster, key string) error
	// changeImage sets the new image and flags of etcd in the pod template, and restoreImage the old ones. growLog adds entries to the log,
	// so that each member writes a snapshot, and proveVersion fails unless all members agree on a version.
	changeImage(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) error
	restoreImage(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) error
	growLog(ctx context.Context, c *model.Cluster, entries string) error
	proveVersion(ctx context.Context, c *model.Cluster, version string) error
	// compare compares the data of all members at one revision. difference says how they differ. If they can't be compared now,
	// that is an error.
	compare(ctx context.Context, c *model.Cluster) (hash string, revision int64, difference string, err error)
}

// executor carries out tasks, one pass at a time. Apart from the observers of quorum it keeps nothing between passes: everything
// is in the task's status, so a crash at any point loses nothing.
type executor struct {
	store taskStore
	hands hands
	now   func() time.Time
	// tell sends an Event about the task.
	tell func(t *v1alpha1.EtcdMemberTask, warning bool, reason, message string)
	// observers watch the quorum while tasks run; nil in some tests.
	observers *observers
	// restorer makes the changes of restores.
	restorer restorer
}

// pass is one pass over a task: it observes the cluster, decides, and takes at most one step.
type pass struct {
	*executor
	// t is the task with the changes of this pass, stored as the API server has it.
	t, stored *v1alpha1.EtcdMemberTask
	// c is the cluster as just observed, and v the view of it that decisions are based on.
	c *model.Cluster
	v roll.View
	// r is the view of a restore.
	r restore.View
}

// pass makes one pass over a task, and returns when the next one is due. 0: when the task changes.
func (e *executor) pass(ctx context.Context, namespace, name string) (time.Duration, error) {
	t, err := e.store.task(ctx, namespace, name)
	if err != nil {
		return lookAgainPending, err
	}
	if t == nil {
		e.observers.stop(namespace + "/" + name)
		return 0, nil
	}
	p := &pass{executor: e, t: t, stored: t.DeepCopy()}
	again, err := p.look(ctx)
	if apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) && !p.t.Status.Phase.Finished() {
		// Nothing can be created there any more, and our finalizers would block the deletion.
		p.t.Status = *p.stored.Status.DeepCopy()
		return p.end(ctx, v1alpha1.TaskAborted, v1alpha1.TaskReasonNamespaceDeleted, "the namespace is being deleted")
	}
	switch {
	case err == nil, ctx.Err() != nil, again >= lookAgain:
		return again, err
	case p.stored.Status.Phase.Finished():
		return 0, err // releasing what the task holds is retried with back-off
	case apierrors.IsConflict(err):
		return lookAgain, nil // the task was changed meanwhile
	}
	// Show the error in the task. Trying again at once would fail again.
	p.t.Status = *p.stored.Status.DeepCopy()
	return lookAgainPending, errors.Join(err, p.save(ctx, waitingPhase(t), t.Status.Step, v1alpha1.TaskReasonCantGoOn, err.Error()))
}

// look admits or locks the task, observes its cluster, decides and acts.
func (p *pass) look(ctx context.Context) (time.Duration, error) {
	t, e := p.t, p.executor
	if t.Status.Phase.Finished() {
		return p.afterwards(ctx)
	}
	if t.DeletionTimestamp != nil {
		if t.Status.StartedAt == nil {
			return p.end(ctx, v1alpha1.TaskAborted, v1alpha1.TaskReasonDeleted, "the task was deleted before it started")
		}
		t.Spec.Desired = v1alpha1.DesiredAborted // Deleting a task aborts it.
	}
	if t.Status.StartedAt == nil {
		if again, rejected, err := p.admit(ctx); rejected || err != nil {
			return again, err
		}
	} else if other, err := e.store.lock(ctx, t); errors.Is(err, errLockBusy) {
		return lookAgainPending, nil
	} else if err != nil {
		return 0, err
	} else if other != nil {
		// The lock was changed by hand. Two tasks must never work on one cluster.
		return lookAgainPending, p.save(ctx, v1alpha1.TaskWaiting, t.Status.Step, v1alpha1.TaskReasonLockLost, fmt.Sprintf("the cluster's lock names task %s: abort one of the two", other.name))
	}
	if d := p.restoreUnasked(ctx); d != nil {
		return p.carryOutRestore(ctx, *d)
	}
	c, w, err := e.hands.observe(ctx, t)
	if errors.Is(err, errNoCluster) && t.Spec.Desired == v1alpha1.DesiredAborted {
		return p.end(ctx, v1alpha1.TaskAborted, v1alpha1.TaskReasonAborted, "aborted; "+err.Error())
	}
	if err != nil {
		// Rule 7: without a full observation nothing is done.
		return lookAgainPending, errors.Join(err, p.save(ctx, waitingPhase(t), t.Status.Step, v1alpha1.TaskReasonNotObserved, err.Error()))
	}
	if t.Spec.Config.Restore != nil {
		return p.restore(ctx, c)
	}
	p.c, p.v = c, roll.Look(c, w, t, e.now())
	return p.carryOut(ctx, roll.Decide(p.v))
}

// carryOut ends the task, waits or takes a step, as decided.
func (p *pass) carryOut(ctx context.Context, d roll.Decision) (time.Duration, error) {
	t := p.t
	p.markDone(d)
	switch d.Kind {
	case roll.Refuse:
		if t.Status.StartedAt == nil {
			return p.end(ctx, v1alpha1.TaskRejected, d.Reason, sentence(d))
		}
		return p.finish(ctx, v1alpha1.TaskFailed, d.Reason, sentence(d))
	case roll.Done:
		phase := v1alpha1.TaskSucceeded
		if d.Reason == v1alpha1.TaskReasonAborted {
			phase = v1alpha1.TaskAborted
		}
		return p.finish(ctx, phase, d.Reason, d.Message)
	case roll.Wait:
		phase, again := waitingPhase(t), lookAgain
		if d.Reason == v1alpha1.TaskReasonPaused {
			phase, again = v1alpha1.TaskPaused, lookAgainPending
		} else if t.Status.StartedAt == nil {
			again = lookAgainPending
			if t.Spec.NotAfter != nil {
				// notAfter may pass while the task waits, and no event reports that.
				again = max(min(again, t.Spec.NotAfter.Sub(p.now())+time.Second), lookAgain)
			}
		}
		return again, p.save(ctx, phase, t.Status.Step, d.Reason, sentence(d))
	default: // roll.Act
		return p.act(ctx, d.Step)
	}
}

// sentence is a decision's message with the number of its safety rule.
func sentence(d roll.Decision) string {
	if d.Rule == 0 {
		return d.Message
	}
	return fmt.Sprintf("%s (safety rule %d)", d.Message, d.Rule)
}
