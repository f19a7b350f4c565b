package executor

import (
	"context"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// taskEngine connects a pass to the package that makes the decisions for the task's type. An engine lives for one pass, and keeps that pass's
// observation.
type taskEngine interface {
	// decide observes the cluster, stores the observation in the pass, and returns what the task does next.
	decide(ctx context.Context, t *v1alpha1.EtcdMemberTask) (decision.Decision, error)
	// unverifiable explains why the observed members cannot be queried to verify the task's result. It returns an empty string if they can
	// be queried, or if verification is not due yet.
	unverifiable() string
	// action returns what a step does.
	action(name step.Name) (action, bool)
	// conclude cleans up after a task that has started, and returns the task's final phase. The kind of d is Done or Refuse.
	conclude(ctx context.Context, d decision.Decision) (v1alpha1.TaskPhase, error)
}

// action is what a step does. Each function may be nil.
type action struct {
	// record updates the task's status with the facts that must be stored before the step is executed.
	record func(step step.Step, now time.Time)
	// retract undoes record in t, for a step that is not executed after all.
	retract func(t *v1alpha1.EtcdMemberTask, step step.Step)
	// execute changes the cluster. It must be idempotent.
	execute func(ctx context.Context, step step.Step) error
	// pending reports whether the step has had no effect yet. A pending step is not marked as done when another step follows.
	pending func() bool
}

// engineType describes an engine.
type engineType struct {
	create func(*pass) taskEngine
	// serves is true if the cluster serves clients while the task runs. The executor then observes quorum.
	serves bool
}

// engineFor returns the engine of a task. ok is false if this version does not support its type.
func engineFor(c v1alpha1.TaskConfig) (_ engineType, ok bool) {
	if typ, _ := task.TypeOf(c); typ == task.Restore {
		return engineType{create: func(p *pass) taskEngine { return &restoreEngine{pass: p} }}, true
	}
	return engineType{create: func(p *pass) taskEngine { return &rollEngine{pass: p} }, serves: true}, procedure.TypeOf(c) != ""
}

// observeError says that the cluster could not be observed.
type observeError struct{ error }

func (e observeError) Unwrap() error { return e.error }

// finalPhase is the phase in which a decision ends a task that has started.
func finalPhase(d decision.Decision) v1alpha1.TaskPhase {
	switch {
	case d.Kind == decision.KindRefuse:
		return v1alpha1.TaskFailed
	case d.Reason == v1alpha1.TaskReasonAborted, d.Reason == v1alpha1.TaskReasonForced, d.Reason == v1alpha1.TaskReasonGaveWay:
		return v1alpha1.TaskAborted
	default:
		return v1alpha1.TaskSucceeded
	}
}
