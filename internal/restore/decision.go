package restore

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
)

// Restores and rolls share one executor, so a restore expresses its decisions with the types of package roll. Act attaches the step's effects from
// the table Steps, so that no caller can forget the effects that select the safety checks.

// Act returns the decision to take a step. The member and the UID identify the step's object, and may be empty.
func Act(name step.Name, member, uid, message string, args ...any) *decision.Decision {
	s := step.Step{Name: name, Member: member, UID: uid, Message: fmt.Sprintf(message, args...), Effects: Steps[name]}
	return &decision.Decision{Kind: decision.KindAct, Step: s, Reason: string(name), Message: s.Message}
}

// ActWithArgument returns the decision to take a step that has an argument instead of an object.
func ActWithArgument(name step.Name, argument, message string, args ...any) *decision.Decision {
	d := Act(name, "", "", message, args...)
	d.Step.Argument = argument
	return d
}

// Wait returns the decision to do nothing until the facts change. The rule is a constant of package safety.
func Wait(rule int, reason, message string, args ...any) *decision.Decision {
	return &decision.Decision{Kind: decision.KindWait, Rule: rule, Reason: reason, Message: fmt.Sprintf(message, args...)}
}

// Refuse returns the decision to end the task without success. The rule is a constant of package safety.
func Refuse(rule int, reason, message string, args ...any) *decision.Decision {
	return &decision.Decision{Kind: decision.KindRefuse, Rule: rule, Reason: reason, Message: fmt.Sprintf(message, args...)}
}

// OptionalTime returns the value for an optional field. It returns nil for the zero time.
func OptionalTime(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return &metav1.Time{Time: t}
}

// FormatTime formats a time for the message of a decision.
func FormatTime(t time.Time) string { return t.UTC().Format(time.DateTime) + " UTC" }
