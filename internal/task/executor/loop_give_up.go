package executor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A task gives up when a user aborts it by force, when a repair takes over, or when the result cannot be verified (safety rule 14). The
// engine then lists cleanup steps (engine.Duty) instead of deciding on one step. Each cleanup step is tried for a limited time. Whatever
// remains undone is reported in status.left.

const (
	// verifyTimeout is the base timeout for querying running members to verify the result. The actual timeout grows with the database,
	// because a pod without a readiness probe is ready while etcd is still starting.
	verifyTimeout = 2 * time.Minute
	// cleanupTimeout is how long each cleanup step is tried. cleanupFailureTimeout is the shorter limit for a step that returns errors.
	cleanupTimeout, cleanupFailureTimeout = 30 * time.Second, 10 * time.Second
	// maxLeft is how many leftovers the schema allows.
	maxLeft = 64
	// leftLock names the leftover of a task that must skip its cleanup, because another task holds the cluster's lock.
	leftLock = "lock"
)

func isForced(t *v1alpha1.EtcdMemberTask) bool { return ptr.Deref(t.Spec.Force, false) }

func hasGivenUp(t *v1alpha1.EtcdMemberTask) bool { return t.Status.GaveUpAt != nil }

// recordForcedAbort records that a task has been forced to end.
func (p *pass) recordForcedAbort(ctx context.Context) error {
	if !isForced(p.t) || hasGivenUp(p.t) || p.t.Status.StartedAt == nil {
		return nil
	}
	p.t.Status.GaveUpAt = new(v1alpha1.NewMicroTime(p.now()))
	return p.save(ctx, v1alpha1.TaskRunning, p.t.Status.Step, v1alpha1.TaskReasonForced, "cleaning up before the task ends")
}

// isVerification reports whether a step only verifies the result of the task.
func isVerification(chosen step.Step) bool {
	return isFinalComparison(chosen) || chosen.Name == step.ProbeWrites || chosen.Name == step.ProveVersion
}

// updateUnverified records in the Verified condition why the result currently cannot be verified, and gives up when that has lasted too long. An empty
// reason clears a condition whose status is Unknown.
func (p *pass) updateUnverified(why string) {
	st := &p.t.Status
	was := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionVerified)
	switch {
	case hasGivenUp(p.t), why == "" && (was == nil || was.Status != metav1.ConditionUnknown):
	case why == "":
		meta.RemoveStatusCondition(&st.Conditions, v1alpha1.ConditionVerified)
	case was != nil && p.now().Sub(was.LastTransitionTime.Time) > estimate.StartTimeout(verifyTimeout, estimate.LargestDatabase(p.c, p.t)):
		st.GaveUpAt = new(v1alpha1.NewMicroTime(p.now()))
		p.setVerified(metav1.ConditionFalse, v1alpha1.TaskReasonNotVerified, why)
	default:
		p.setVerified(metav1.ConditionUnknown, v1alpha1.TaskReasonNotVerified, why)
	}
}

func (p *pass) setVerified(status metav1.ConditionStatus, reason, message string) {
	meta.SetStatusCondition(&p.t.Status.Conditions, metav1.Condition{
		Type: v1alpha1.ConditionVerified, Status: status, Reason: reason, Message: truncate(message, 1024),
		ObservedGeneration: p.t.Generation, LastTransitionTime: metav1.NewTime(p.now()),
	})
}

// nextCleanupStep decides for a task that has given up. It returns the first cleanup step that has not been abandoned, or ends the task if no such
// step remains.
func (p *pass) nextCleanupStep(duties []engine.Duty) decision.Decision {
	t, causes := p.t, map[string]error{}
	for _, d := range duties {
		switch tried := leftover(t, d.Name); {
		case d.Step.Name != "" && tried == nil:
			return decision.Decision{Kind: decision.KindAct, Step: d.Step, Reason: string(d.Step.Name), Message: d.Step.Message}
		case d.Await && p.idleTime() < cleanupTimeout:
			return decision.Decision{Kind: decision.KindWait, Reason: v1alpha1.TaskReasonTemplateNotSeen, Message: "the StatefulSet controller has not observed the latest change yet"}
		case tried != nil && tried.Error != "":
			causes[d.Name] = errors.New(tried.Error)
			causes[d.Step.Member] = cmp.Or(causes[d.Step.Member], causes[d.Name])
		}
	}
	t.Status.Left = nil // Rebuild the list, because earlier leftovers may be resolved.
	for _, d := range duties {
		if d.Held != "" {
			d.Left += ". " + p.howToRelease(podOf(p.c, d.Held))
		}
		if d.Left != "" {
			recordLeftover(t, d.Name, d.Left, causes[d.Name])
		}
	}
	return p.lastDecision()
}

// lastDecision ends a task that has given up.
func (p *pass) lastDecision() decision.Decision {
	if message := gaveWayMessage(p.t); message != "" {
		return decision.Decision{Kind: decision.KindDone, Reason: v1alpha1.TaskReasonGaveWay, Message: message}
	}
	if c := meta.FindStatusCondition(p.t.Status.Conditions, v1alpha1.ConditionVerified); c != nil && c.Status == metav1.ConditionFalse && !isForced(p.t) {
		message := "the result could not be verified: " + c.Message + ". Check the cluster with 'doctor --hash'"
		return decision.Decision{Kind: decision.KindRefuse, Rule: safety.RuleVerifyFromOutside, Reason: v1alpha1.TaskReasonNotVerified, Message: message}
	}
	p.setVerified(metav1.ConditionFalse, v1alpha1.TaskReasonForced, "the task has ended without querying the members to verify the result")
	return decision.Decision{Kind: decision.KindDone, Reason: v1alpha1.TaskReasonForced, Message: "aborted by force; finished members keep their changes"}
}

// howToRelease names the commands that undo the hold of a pod.
func (p *pass) howToRelease(pod string) string {
	t := p.t
	text := "To release the pod, run: " + advice.RemoveFinalizer(t.Namespace, pod, v1alpha1.FinalizerHold).String()
	if t.Annotations[v1alpha1.AnnotationHeldClaims] != "" {
		text += fmt.Sprintf(" && %s", advice.Kubectl("annotate etcdmembertask", t.Name).In(t.Namespace).With(v1alpha1.AnnotationHeldClaims+"-"))
	}
	return text
}

// tryCleanupStep takes a cleanup step. After the step's timeout, the step is recorded as a leftover and is not tried again.
func (p *pass) tryCleanupStep(ctx context.Context, step step.Step) (time.Duration, error) {
	t, since := p.t, p.t.Status.GaveUpAt.Time
	i := slices.IndexFunc(t.Status.Steps, func(s v1alpha1.TaskStep) bool {
		return s.Name == string(step.Name) && s.Member == step.Member && !s.RecordedAt.Time.Before(since)
	})
	if i >= 0 {
		since = t.Status.Steps[i].RecordedAt.Time
	}
	repeated, tried := i >= 0 || p.isLast(step), p.now().Sub(since)
	again, err := p.act(ctx, step)
	keepsFailing := err != nil && tried > cleanupFailureTimeout
	overdue := repeated && (tried > cleanupTimeout || keepsFailing)
	if !overdue || ctx.Err() != nil || p.hasUnsavedChanges() { // Unsaved changes mean that the step was neither recorded nor tried.
		return again, err
	}
	recordLeftover(t, step.String(), "this was not done: "+step.Message, err)
	return atOnce, p.saveStep(ctx, step)
}

// endUnobserved ends a task that has given up and whose cluster cannot be read. No member is released, because the task cannot know which
// volume is valid.
func (p *pass) endUnobserved(ctx context.Context, cause error) (time.Duration, error) {
	t := p.t
	t.Status.Left = nil
	recordLeftover(t, "cluster", "cleanup was skipped, because the cluster could not be read. The task's changes are recorded in status.workload, status.members "+
		"and status.restore. Check the StatefulSet's replicas, updateStrategy and scheduling gates. Also check the pods for finalizer "+v1alpha1.FinalizerHold, cause)
	if w := t.Status.Workload; w != nil && len(w.Suspended) > 0 {
		err := errors.New("resuming etcd-druid would start the members that the task has stopped")
		if r := t.Status.Restore; r == nil || r.Replicas == nil {
			err = p.druid.Release(ctx, &model.Cluster{Key: task.Key(t)}, w.Suspended, t)
		}
		_ = p.errorOrLeftover(string(step.ReleaseDruid), engine.LeftSuspended, err)
	}
	return p.endGivenUp(ctx)
}

func (p *pass) endGivenUp(ctx context.Context) (time.Duration, error) {
	d := p.lastDecision()
	p.marks = d.Marks
	return p.end(ctx, finalPhase(d), d.Reason, messageWithRule(d))
}

// errorOrLeftover returns err, unless the task has given up. In that case, the error is recorded as a leftover, so that the task can still end.
func (p *pass) errorOrLeftover(name, left string, err error) error {
	if err == nil || !hasGivenUp(p.t) {
		return err
	}
	recordLeftover(p.t, name, left, err)
	return nil
}

func recordLeftover(t *v1alpha1.EtcdMemberTask, name, message string, err error) {
	l := v1alpha1.TaskLeftover{Name: name, Message: truncate(message, 2048)}
	if err != nil {
		l.Error = truncate(err.Error(), 1024)
	}
	if leftover(t, name) == nil && len(t.Status.Left) < maxLeft {
		t.Status.Left = append(t.Status.Left, l)
	}
}

func leftover(t *v1alpha1.EtcdMemberTask, name string) *v1alpha1.TaskLeftover {
	if i := slices.IndexFunc(t.Status.Left, func(l v1alpha1.TaskLeftover) bool { return l.Name == name }); i >= 0 {
		return &t.Status.Left[i]
	}
	return nil
}

// idleTime returns the time since the task gave up or last made progress, whichever is more recent.
func (p *pass) idleTime() time.Duration {
	return min(p.now().Sub(p.t.Status.GaveUpAt.Time), p.now().Sub(lastProgressAt(p.t)))
}
