package executor

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/declarations"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/lock"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// pollInterval is the time between two passes of a waiting task. Most waits take seconds.
	pollInterval = time.Second
	// idleInterval is the time between two passes of a task that has not started or is paused.
	idleInterval = 3 * time.Second
	// hurryFor is the period after a step during which passes run every hurriedInterval, if a member is down.
	hurryFor        = 10 * time.Second
	hurriedInterval = 200 * time.Millisecond
)

// errNoCluster means that the cluster has neither a workload nor any EtcdMember.
var errNoCluster = errors.New("the cluster has neither a workload nor any EtcdMember")

// Options configure an Executor.
type Options struct {
	// Store has the tasks and their locks. Config is for all other objects.
	Store  Store
	Config *rest.Config
	// Dialer opens connections to members. If Dialer is nil, plain TCP dialing is used. KeepTLS is how long the certificates for members
	// are cached.
	Dialer  etcd.Dialer
	KeepTLS time.Duration
	// AgentImage is the image with etcdmember-agent for the helper pods of tasks. AgentPullSecret optionally names a pull Secret for the
	// image.
	AgentImage, AgentPullSecret string
	// Queue limits how many clusters are disrupted at the same time. If Queue is nil, there is no limit.
	Queue Queue
	// Refresh publishes the present status of a cluster's members, just before a task ends. It may be nil.
	Refresh func(context.Context, model.Key)
	// Event sends an Event about a task.
	Event func(t *v1alpha1.EtcdMemberTask, warning bool, reason, message string)
}

// Executor carries out tasks.
type Executor struct {
	store Store
	actuators
	restorer restorer
	now      func() time.Time
	// event sends an Event about the task.
	event func(t *v1alpha1.EtcdMemberTask, warning bool, reason, message string)
	// observers watches quorum while tasks run. It is nil in some tests.
	observers *observers
	// queue is Options.Queue.
	queue Queue
	// fixedEngine, if not nil, is the engine for all tasks. Otherwise the engine depends on the task's type.
	fixedEngine *engineType
	// refresh is Options.Refresh.
	refresh func(context.Context, model.Key)
	// backoffs maps the key of a task to its latest backoff. A new executor retries at once.
	backoffs sync.Map
}

// New returns an Executor.
func New(o Options) (*Executor, error) {
	a, err := newActuator(o)
	if err != nil {
		return nil, err
	}
	return &Executor{
		store: o.Store, actuators: a.parts(), restorer: a.restorer(), now: time.Now,
		observers: &observers{open: a.sampler, now: time.Now}, queue: o.Queue, refresh: o.Refresh,
		event: func(t *v1alpha1.EtcdMemberTask, warning bool, reason, message string) {
			o.Event(t, warning, reason, truncate(message, 1024))
		},
	}, nil
}

// pass is one reconciliation of a task. A pass observes the cluster, decides, and takes at most one step.
type pass struct {
	*Executor
	// t is the task with the changes of this pass. stored is the version that the API server has.
	t, stored *v1alpha1.EtcdMemberTask
	// c is the engine's latest observation of the cluster.
	c *model.Cluster
	// choices has the engine's decisions that apply to the whole task. They are recorded when the task begins.
	choices v1alpha1.TaskWorkload
	// clusterID is the ID of the cluster on which the task works. If it is empty, the ID is the one that the members report.
	clusterID v1alpha1.EtcdID
	// hurry is true if a member stays down until the task continues.
	hurry bool
	// retries is true if the step of the previous pass has failed, and the task's status already has the reason.
	retries bool
	// marks has the purpose of parts of the message that this pass writes.
	marks advice.Marks
	// engine makes the decisions, and kind describes the engine. supported is false if this version does not know the task's type.
	engine    taskEngine
	kind      engineType
	supported bool
}

// Reconcile makes one pass over a task, and returns the delay until the next pass. A delay of 0 means that no pass is needed until the task
// changes.
func (e *Executor) Reconcile(ctx context.Context, namespace, name string) (time.Duration, error) {
	key := types.NamespacedName{Namespace: namespace, Name: name}
	if e.queue != nil && e.queue.Keeps(ctx, key) {
		return queueInterval, nil
	}
	t, err := e.store.Task(ctx, namespace, name)
	if err != nil {
		return idleInterval, err
	}
	if e.queue != nil {
		defer e.queue.Settle(key, t)
	}
	if t == nil {
		e.observers.stop(namespace + "/" + name)
		e.backoffs.Delete(key)
		return 0, nil
	}
	p := &pass{Executor: e, t: t, stored: t.DeepCopy()}
	p.kind, p.supported = engineFor(t.Spec.Config)
	if e.fixedEngine != nil {
		p.kind, p.supported = *e.fixedEngine, true
	}
	p.engine = p.kind.create(p)
	again, err := p.reconcile(declarations.NewContext(ctx, t))
	if apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) && !p.t.Status.Phase.Finished() {
		// Nothing can be created in a terminating namespace, and our finalizers would block the deletion.
		p.t.Status = *p.stored.Status.DeepCopy()
		return p.end(ctx, v1alpha1.TaskAborted, v1alpha1.TaskReasonNamespaceDeleted, "the namespace is being deleted")
	}
	switch {
	case err == nil, ctx.Err() != nil, again >= pollInterval:
		return again, err
	case p.stored.Status.Phase.Finished():
		return 0, err // The cleanup is retried with backoff.
	case apierrors.IsConflict(err):
		return pollInterval, nil // The task was changed during the pass.
	}
	// Show the error in the task. Trying again at once would fail again.
	p.t.Status = *p.stored.Status.DeepCopy()
	return idleInterval, errors.Join(err, p.save(ctx, waitingPhase(t), t.Status.Step, v1alpha1.TaskReasonCantGoOn, withRetryAdvice(err.Error())))
}

// reconcile admits or locks the task, observes its cluster, decides and acts.
func (p *pass) reconcile(ctx context.Context) (time.Duration, error) {
	p.retries = p.t.Status.Reason == v1alpha1.TaskReasonStepFailed || p.t.Status.Reason == v1alpha1.TaskReasonEvictionRefused
	t, e := p.t, p.Executor
	if t.Status.Phase.Finished() {
		return p.cleanUpFinished(ctx)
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
	} else if other, err := e.store.Lock(ctx, t); errors.Is(err, lock.ErrBusy) {
		return idleInterval, nil
	} else if err != nil {
		return 0, err
	} else if other != nil && isForced(t) {
		t.Status.GaveUpAt = new(v1alpha1.NewMicroTime(p.now()))
		recordLeftover(t, leftLock, "cleanup was skipped, because the cluster's lock belongs to task "+other.Name+". Check the cluster when that task has ended", nil)
		return p.endGivenUp(ctx)
	} else if other != nil {
		// The lock was changed by hand. Two tasks must never work on one cluster.
		return idleInterval, p.save(ctx, v1alpha1.TaskWaiting, t.Status.Step, v1alpha1.TaskReasonLockLost, fmt.Sprintf("the cluster's lock belongs to task %s. "+
			"Abort one of the two tasks with --force. To abort this task, run %s", other.Name, advice.Plugin("rollout abort --force").ForTask(t.Namespace, t.Name).Quoted()))
	}
	if err := p.recordForcedAbort(ctx); err != nil {
		return 0, err
	}
	d, err := p.engine.decide(ctx, t)
	switch {
	case errors.Is(err, errNoCluster) && t.Spec.Desired == v1alpha1.DesiredAborted:
		if err := p.cleanUpDeletedCluster(ctx); err != nil {
			return 0, err
		}
		return p.end(ctx, v1alpha1.TaskAborted, v1alpha1.TaskReasonAborted, "aborted; "+err.Error())
	case err != nil && ctx.Err() == nil && hasGivenUp(t) && p.idleTime() > cleanupTimeout:
		return p.endUnobserved(ctx, err)
	case errors.As(err, &observeError{}):
		// Do nothing without a complete observation (safety rule 7).
		return idleInterval, errors.Join(err, p.save(ctx, waitingPhase(t), t.Status.Step, v1alpha1.TaskReasonNotObserved, withRetryAdvice(err.Error())))
	case err != nil:
		return 0, err
	case p.isPostponed(d):
		return idleInterval, p.save(ctx, t.Status.Phase, t.Status.Step, t.Status.Reason, t.Status.Message)
	}
	again, err := p.carryOut(ctx, d)
	justActed := len(t.Status.Steps) > 0 && p.now().Sub(p.lastStepAt()) < hurryFor
	if p.hurry && justActed && err == nil && again == pollInterval {
		again = hurriedInterval
	}
	return again, err
}

// carryOut ends the task, waits or takes a step, as decided.
func (p *pass) carryOut(ctx context.Context, d decision.Decision) (time.Duration, error) {
	t := p.t
	switch {
	case d.Kind == decision.KindWait && d.Reason != v1alpha1.TaskReasonPaused:
		p.updateUnverified(p.engine.unverifiable())
	case !isVerification(d.Step) || !p.isLast(d.Step):
		p.updateUnverified("")
	}
	p.markDone(d)
	p.marks = d.Marks
	switch d.Kind {
	case decision.KindRefuse, decision.KindDone:
		if d.Reason == v1alpha1.TaskReasonDenied { // The message is usually an error from Kubernetes, which has no advice.
			d.Message += ". Fix the permission, quota, policy or image that this message names, and run the command again"
		}
		if d.Kind == decision.KindRefuse && t.Status.StartedAt == nil {
			return p.end(ctx, v1alpha1.TaskRejected, d.Reason, messageWithRule(d))
		}
		phase, err := p.engine.conclude(ctx, d)
		if err != nil {
			return 0, err
		}
		return p.end(ctx, phase, d.Reason, messageWithRule(d))
	case decision.KindWait:
		phase, again := waitingPhase(t), pollInterval
		if d.Reason == v1alpha1.TaskReasonPaused {
			phase, again = v1alpha1.TaskPaused, idleInterval
		} else if t.Status.StartedAt == nil && d.Reason != v1alpha1.TaskReasonTryingImages {
			again = untilNotAfter(t, idleInterval, p.now())
		}
		if d.Rule != safety.RuleNone {
			p.marks.Repeat(strings.TrimPrefix(messageWithRule(d), d.Message)) // The user needs no rule to confirm or resume a task.
		}
		if t.Status.Reason, t.Status.NeedsPerson = d.Reason, nil; d.NeedsPerson {
			t.Status.NeedsPerson = new(true)
		}
		return again, p.save(ctx, phase, t.Status.Step, d.Reason, messageWithRule(d))
	default: // decision.KindAct
		if hasGivenUp(t) {
			return p.tryCleanupStep(ctx, d.Step)
		}
		return p.act(ctx, d.Step)
	}
}

// messageWithRule returns a decision's message, followed by the number of the safety rule.
func messageWithRule(d decision.Decision) string {
	if d.Rule == safety.RuleNone {
		return d.Message
	}
	return fmt.Sprintf("%s (safety rule %d)", d.Message, d.Rule)
}
