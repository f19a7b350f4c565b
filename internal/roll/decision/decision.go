// Package decision defines the answer to the question of what a task does next: take a step, wait, refuse, or end.
//
// Throughout internal/roll, a nil *Decision means that a function has nothing to do and no failure to report, so its caller continues.
package decision

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Kind is the kind of a decision.
type Kind string

const (
	// KindAct means that Decision.Step is taken next.
	KindAct Kind = "Step"
	// KindWait means that the cluster is observed again later.
	KindWait Kind = "Wait"
	// KindRefuse rejects the task, or fails a task that has begun.
	KindRefuse Kind = "Refuse"
	// KindDone means that the task has finished.
	KindDone Kind = "Done"
)

// Decision is what to do next.
type Decision struct {
	Kind Kind
	Step step.Step
	// Rule is the number of the safety rule behind a wait or a refusal. It is 0 if no rule is involved.
	Rule int
	// Reason is one of v1alpha1's TaskReason constants, or the name of the step. Message explains it.
	Reason, Message string
	// Marks has the purpose of parts of Message, for a decision that ends the task.
	Marks advice.Marks
	// NeedsPerson is true for a wait that does not end with time, and for the refusal that replaces such a wait before the first change.
	NeedsPerson bool
	// Repair is the task that the message advises then. It is the zero value if the fix needs no such task.
	Repair safety.Repair
	// HasNextStep is true for a wait whose message already says what to do, so that the usual advice for its reason is left out.
	HasNextStep bool
	// Refusal is set if the step or the wait is the cleanup of a task that fails. The caller must record the refusal together with the
	// decision, because the cleanup can remove the cause, and the task would then begin again.
	Refusal safety.Objection
}

// Act returns the decision to take a step. It adds the message and the declared effects to the step.
func Act(s step.Step, message string, args ...any) *Decision {
	s.Message, s.Effects = fmt.Sprintf(message, args...), step.EffectsOf(s.Name)
	return &Decision{Kind: KindAct, Step: s, Reason: string(s.Name), Message: s.Message}
}

// WithRemark returns the decision to take a step, with a remark that the user sees even if the step is not shown. Use a remark for a
// skipped check, or a deviation from the plan. The remark begins with the punctuation that joins it to the message, and may be empty.
func WithRemark(d *Decision, remark string) *Decision {
	with := *d
	with.Message += remark
	with.Step.Message, with.Step.Remark = with.Message, d.Step.Remark+remark
	return &with
}

// Succeed returns the decision that a task has succeeded.
func Succeed(message string) *Decision {
	return &Decision{Kind: KindDone, Reason: v1alpha1.TaskReasonSucceeded, Message: message}
}

// Wait returns the decision to wait because of a safety rule. Use safety.RuleNone for a wait that is ordinary progress.
func Wait(rule int, reason, message string, args ...any) *Decision {
	return &Decision{Kind: KindWait, Rule: rule, Reason: reason, Message: fmt.Sprintf(message, args...)}
}

// Refuse returns the decision to reject a task, or to fail a task that has begun.
func Refuse(rule int, reason, message string, args ...any) *Decision {
	return &Decision{Kind: KindRefuse, Rule: rule, Reason: reason, Message: fmt.Sprintf(message, args...)}
}

// WithNextStep marks a decision whose message says what to do. A refusal needs the mark too, because a refusal can become a wait.
func WithNextStep(d *Decision) *Decision {
	d.HasNextStep = true
	return d
}

// AsWait turns a refusal into a wait, for a task that has begun and can continue once the cause is gone. It returns nil if d is nil.
func AsWait(d *Decision) *Decision {
	if d != nil {
		d.Kind = KindWait
	}
	return d
}
