package executor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// evidenceEvery is how often evidence is saved while nothing else changes.
const evidenceEvery = 15 * time.Second

// save writes the task's status if anything has changed. The pass then continues with the status that the API server has stored.
func (p *pass) save(ctx context.Context, phase v1alpha1.TaskPhase, step, reason, message string) error {
	st := &p.t.Status
	if phase != v1alpha1.TaskWaiting || reason != st.Reason {
		st.NeedsPerson = nil
	}
	st.Phase, st.Step, st.Reason, st.Message = phase, truncate(step, 256), reason, truncate(message, 2048)
	st.Outline = nil
	if phase.Finished() || phase == v1alpha1.TaskPaused || reason == v1alpha1.TaskReasonFinishNotConfirmed {
		st.Outline = p.marks.Outline(st.Message, phase)
	}
	if reason != v1alpha1.TaskReasonStepFailed {
		st.StepError = ""
	}
	st.ObservedGeneration = p.t.Generation
	p.setConditions()
	if p.kind.serves {
		p.observers.follow(p.t, p.c)
	}
	if !p.hasUnsavedChanges() {
		return nil
	}
	saved, err := p.store.SaveStatus(ctx, p.t)
	if apierrors.IsConflict(err) && p.refreshIfOnlyAnnotated(ctx) {
		saved, err = p.store.SaveStatus(ctx, p.t)
	}
	if err != nil {
		return fmt.Errorf("writing the status of EtcdMemberTask %s/%s: %w", p.t.Namespace, p.t.Name, err)
	}
	p.t.ResourceVersion, p.t.Status = saved.ResourceVersion, saved.Status
	p.stored = saved.DeepCopy()
	return nil
}

// refreshIfOnlyAnnotated reports whether only labels and annotations have changed since the task was read, and the executor's own annotations have not.
// If so, the pass adopts those changes. Campaigns, GitOps tools and users annotate tasks, and must not void the result of a long step.
func (p *pass) refreshIfOnlyAnnotated(ctx context.Context) bool {
	now, err := p.store.Task(ctx, p.t.Namespace, p.t.Name)
	if err != nil || now == nil || now.UID != p.t.UID || now.ResourceVersion == p.t.ResourceVersion {
		return false
	}
	sameSpec := now.Generation == p.t.Generation && equality.Semantic.DeepEqual(now.Spec, p.stored.Spec)
	sameRequest := sameSpec && now.DeletionTimestamp.Equal(p.t.DeletionTimestamp) && slices.Equal(now.Finalizers, p.t.Finalizers)
	isKept := func(annotation string) bool { return now.Annotations[annotation] == p.t.Annotations[annotation] }
	sameClaims := isKept(v1alpha1.AnnotationHeldClaims) && isKept(v1alpha1.AnnotationHeldClaimRecords)
	same := sameRequest && sameClaims && equality.Semantic.DeepEqual(now.Status, p.stored.Status)
	if same {
		p.t.ResourceVersion, p.t.Labels, p.t.Annotations = now.ResourceVersion, now.Labels, now.Annotations
	}
	return same
}

// hasUnsavedChanges reports whether the status differs from the stored status. New samples from the observer count as a change only once per
// evidenceEvery. The result of a comparison counts immediately, because the task's outcome depends on that result.
func (p *pass) hasUnsavedChanges() bool {
	a, b := p.stored.Status.DeepCopy(), p.t.Status.DeepCopy()
	if old, now := a.Evidence, b.Evidence; old != nil && now != nil {
		sameCoverage := equality.Semantic.DeepEqual(old.ComparedBefore, now.ComparedBefore) && equality.Semantic.DeepEqual(old.ComparedAtEnd, now.ComparedAtEnd)
		sameHashes := old.Hash == now.Hash && old.Difference == now.Difference && sameCoverage
		recent := old.LastSampleAt != nil && now.LastSampleAt != nil && now.LastSampleAt.Sub(old.LastSampleAt.Time) < evidenceEvery
		if sameHashes && recent {
			a.Evidence, b.Evidence = nil, nil
		}
	}
	return !equality.Semantic.DeepEqual(a, b)
}

// setConditions sets the conditions Ready, Reconciling, Queued and Stalled.
func (p *pass) setConditions() {
	t := p.t
	set := func(kind string, status bool, reason, message string) {
		value := metav1.ConditionFalse
		if status {
			value = metav1.ConditionTrue
		}
		reason = cmp.Or(reason, v1alpha1.TaskReasonUnknown)
		meta.SetStatusCondition(&t.Status.Conditions, metav1.Condition{
			Type: kind, Status: value, Reason: reason, Message: message, ObservedGeneration: t.Generation,
		})
	}
	phase := t.Status.Phase
	set(v1alpha1.ConditionReady, phase == v1alpha1.TaskSucceeded, string(phase), "")
	set(v1alpha1.ConditionReconciling, !phase.Finished(), string(phase), "")
	if queued := task.Queued(t); queued || meta.FindStatusCondition(t.Status.Conditions, v1alpha1.ConditionQueued) != nil {
		set(v1alpha1.ConditionQueued, queued, string(phase), "")
	}
	deadline := v1alpha1.DefaultProgressDeadline
	if t.Spec.ProgressDeadline != nil {
		deadline = t.Spec.ProgressDeadline.Duration
	}
	if idle := p.now().Sub(lastProgressAt(t)); !phase.Finished() && !needsUserAction(t) && !task.Queued(t) && idle > deadline {
		set(v1alpha1.ConditionStalled, true, t.Status.Reason, truncate(fmt.Sprintf("no progress for longer than %s: %s", deadline, t.Status.Message), 1024))
		return
	}
	if why := p.repetitionMessage(); why != "" {
		set(v1alpha1.ConditionStalled, true, v1alpha1.TaskReasonStepRepeats, why)
		return
	}
	set(v1alpha1.ConditionStalled, false, v1alpha1.TaskReasonProgressing, "")
}

func needsUserAction(t *v1alpha1.EtcdMemberTask) bool {
	return t.Status.Phase == v1alpha1.TaskPaused || t.Status.Reason == v1alpha1.TaskReasonFinishNotConfirmed
}

// lastProgressAt is when the task last made progress.
func lastProgressAt(t *v1alpha1.EtcdMemberTask) time.Time {
	last := t.CreationTimestamp.Time
	later := func(at time.Time) {
		if at.After(last) {
			last = at
		}
	}
	if queued := meta.FindStatusCondition(t.Status.Conditions, v1alpha1.ConditionQueued); queued != nil {
		later(queued.LastTransitionTime.Time)
	}
	for _, s := range t.Status.Steps {
		later(s.RecordedAt.Time) // Do not use DoneAt, which is set only at the next decision.
		if step.Name(s.Name).Has(step.Expensive) && s.DoneAt != nil {
			later(s.DoneAt.Time) // Such a step takes minutes on a large database.
		}
	}
	for _, m := range t.Status.Members {
		for _, at := range []*metav1.Time{m.StartedAt, m.FinishedAt, m.VotingSince, copyOf(&m).ProgressAt} {
			if at != nil {
				later(at.Time)
			}
		}
	}
	return last
}

func truncate(s string, n int) string {
	if len(s) <= n {
		return s
	}
	cut := n - len("…")
	for cut > 0 && s[cut]&0xC0 == 0x80 { // Do not cut inside a UTF-8 character.
		cut--
	}
	return s[:cut] + "…"
}

func waitingPhase(t *v1alpha1.EtcdMemberTask) v1alpha1.TaskPhase {
	if t.Status.StartedAt == nil {
		return v1alpha1.TaskPending
	}
	return v1alpha1.TaskWaiting
}
