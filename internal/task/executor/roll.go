package executor

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// rollEngine carries out the decisions of package roll, on a cluster that serves.
type rollEngine struct {
	*pass
	view view.View
}

func (e *rollEngine) decide(ctx context.Context, t *v1alpha1.EtcdMemberTask) (decision.Decision, error) {
	c, w, err := e.reader.observe(ctx, t)
	if err != nil {
		return decision.Decision{}, observeError{err}
	}
	e.c, e.view = c, builder.NewView(c, w, t, e.now())
	if wait, err := e.settleMethod(ctx, w, t); wait != nil || err != nil {
		return ptr.Deref(wait, decision.Decision{}), err
	}
	if s := e.view.Storage; e.view.Task.Type == view.RollVolumes {
		e.choices.Method = s.Method()
		if s.KeepTemplate {
			e.choices.KeepTemplate = new(true)
		}
		if s.Partial {
			e.choices.Partial = new(true)
		}
	}
	e.clusterID = v1alpha1.EtcdID(e.view.Membership.ClusterID)
	e.trackCopy(t)
	trackRestarts(&t.Status, c)
	e.hurry = isHeldDown(w.Copy) || (e.view.Task.Type == view.Replace && !e.isServingVoter(t.Spec.Members[0].Name))
	if t == e.t {
		e.steerCopiers(ctx)
	}
	if hasGivenUp(t) {
		return e.nextCleanupStep(engine.ListDuties(e.view, c.Key.Name)), nil
	}
	d, err := e.decideWithImages(ctx, e.decideAfterTrying(ctx, w))
	if err != nil {
		return d, err
	}
	if d.Kind == decision.KindAct && !e.view.Task.Begun {
		t.Status.Baseline, d = baselineOf(&e.view), e.mentionRejoin(d)
		e.recordAdvice(t, w)
	}
	if r := d.Refusal; r.Reason != "" { // The status is saved before the step is carried out.
		t.Status.Refusal = &v1alpha1.TaskRefusal{Rule: int32(r.Rule), Reason: r.Reason, Message: truncate(r.Message, maxRefusal)}
	}
	if t != e.t { // A recorded step is being checked again.
		return d, nil
	}
	if w != nil {
		e.steerHashers(ctx, w.Hashed, d)
	}
	return d, e.updateGuard(ctx, d.Step)
}

// maxRefusal is how many bytes of a refusal's message the schema allows.
const maxRefusal = 4096

// maxWarnings and maxAdvice are how many warnings and how many bytes of each text the schema allows.
const maxWarnings, maxAdvice = 16, 1024

// recordAdvice records what a plan would show, so that an action or a manifest gets the same warnings and advice as a command.
func (e *rollEngine) recordAdvice(t *v1alpha1.EtcdMemberTask, w *model.Workload) {
	v := e.view
	v.Storage.MayRejoin = false // The first step fixes the method.
	afterwards, values := plan.Afterwards(v, t.Spec.Config, w)
	t.Status.Warnings, t.Status.Afterwards, t.Status.AfterwardsValues = nil, truncate(afterwards, maxAdvice), truncate(values, maxAdvice)
	for _, warning := range plan.Warnings(v) {
		if len(t.Status.Warnings) < maxWarnings {
			t.Status.Warnings = append(t.Status.Warnings, truncate(warning, maxAdvice))
		}
	}
}

func (e *rollEngine) unverifiable() string { return engine.ExplainUnverifiable(e.view) }

func (e *rollEngine) action(name step.Name) (action, bool) {
	do, ok := e.actions()[name]
	return e.endingImageTrials(e.withGiveUp(e.withGuardCheck(do))), ok
}

// conclude removes what the task has stored. Retained volumes and archives are kept.
func (e *rollEngine) conclude(ctx context.Context, d decision.Decision) (v1alpha1.TaskPhase, error) {
	deleted := slices.ContainsFunc(e.t.Status.Steps, func(s v1alpha1.TaskStep) bool {
		return s.Name == string(step.OrphanSet) && s.Object == e.view.Workload.SetUID
	})
	if !deleted { // Otherwise the StatefulSet's deletion may still take effect, leaving the manifest as the only copy.
		if err := e.forgetManifest(ctx); err != nil {
			return "", err
		}
	}
	if e.view.Workload.Gone != "" {
		if err := e.cleanUpDeletedCluster(ctx); err != nil {
			return "", err
		}
	}
	if e.view.Workload.Druid {
		// Step ReleaseDruid does this too, but is not taken if another client has suspended or released the Etcd.
		if err := e.revertCapacity(ctx); err != nil {
			return "", err
		}
	}
	if e.view.Task.Type != view.Archive {
		e.dropUsed()
	}
	if e.view.Hibernated && e.view.Storage.Copy && finalPhase(d) == v1alpha1.TaskSucceeded {
		e.setVerified(metav1.ConditionFalse, v1alpha1.TaskReasonHibernated,
			"each copy was compared with its old volume. No member was queried for its ID, revision or hash")
	}
	if engine.HasSkippedFinalComparison(e.view) && finalPhase(d) == v1alpha1.TaskSucceeded {
		e.setVerified(metav1.ConditionFalse, v1alpha1.TaskReasonHibernated, "the cluster was hibernated before the members' data was compared")
	}
	if e.hasOnlyCompared(d) || d.Reason == v1alpha1.TaskReasonWithdrawn {
		return v1alpha1.TaskRejected, nil
	}
	return finalPhase(d), nil
}
