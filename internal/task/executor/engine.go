package executor

import (
	"context"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// engine is the part of a pass that depends on who decides. It lives for one pass, and keeps what it has observed.
type engine interface {
	// decide observes the cluster, and returns what the task does next. The cluster is in the pass afterwards.
	decide(ctx context.Context, t *v1alpha1.EtcdMemberTask) (roll.Decision, error)
	// unverifiable says why the members that it has just observed can't be asked for the task's result. Empty: they can, or it is too early.
	unverifiable() string
	// action returns what a step does.
	action(name roll.Name) (action, bool)
	// conclude gives back what is left of a task that has started, and returns its final phase. d is Done or Refuse.
	conclude(ctx context.Context, d roll.Decision) (v1alpha1.TaskPhase, error)
}

// action is what a step does. Each function may be nil.
type action struct {
	// record adds to the task's status what must be stored before the step is executed.
	record func(step roll.Step, now time.Time)
	// retract takes back from t what record has added, for a step that is not executed after all.
	retract func(t *v1alpha1.EtcdMemberTask, step roll.Step)
	// execute changes the cluster. It can be repeated.
	execute func(ctx context.Context, step roll.Step) error
	// pending reports whether the step has had no effect so far, so that it is not marked as done when another one follows.
	pending func() bool
}

// engineType describes an engine.
type engineType struct {
	create func(*pass) engine
	// serves: the cluster serves while the task runs, so its quorum is observed.
	serves bool
}

// engineFor returns the engine of a task. ok is false if this version does not support its type.
func engineFor(c v1alpha1.TaskConfig) (_ engineType, ok bool) {
	if typ, _ := task.TypeOf(c); typ == task.Restore {
		return engineType{create: func(p *pass) engine { return &restoreEngine{pass: p} }}, true
	}
	return engineType{create: func(p *pass) engine { return &rollEngine{pass: p} }, serves: true}, roll.TypeOf(c) != ""
}

// observeError says that the cluster could not be observed.
type observeError struct{ error }

func (e observeError) Unwrap() error { return e.error }

// finalPhase is the phase in which a decision ends a task that has started.
func finalPhase(d roll.Decision) v1alpha1.TaskPhase {
	switch {
	case d.Kind == roll.Refuse:
		return v1alpha1.TaskFailed
	case d.Reason == v1alpha1.TaskReasonAborted, d.Reason == v1alpha1.TaskReasonForced, d.Reason == v1alpha1.TaskReasonGaveWay:
		return v1alpha1.TaskAborted
	default:
		return v1alpha1.TaskSucceeded
	}
}
