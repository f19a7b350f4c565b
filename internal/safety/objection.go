package safety

import "fmt"

// Objection describes a failed precondition. A check returns nil if the precondition holds.
type Objection struct {
	// Rule is one of the Rule constants. Reason is one of v1alpha1's TaskReason constants.
	Rule   int
	Reason string
	// Message says what is wrong, and what the user can do.
	Message string
	// Problem and Fix are the two parts of the message. Fix is empty if the message was written as a whole.
	Problem, Fix string
}

func newObjection(rule int, reason, message string, args ...any) *Objection {
	message = fmt.Sprintf(message, args...)
	return &Objection{Rule: rule, Reason: reason, Message: message, Problem: message}
}

// withFix adds what the user can do.
func (o *Objection) withFix(fix string, args ...any) *Objection {
	o.Fix = fmt.Sprintf(fix, args...)
	o.Message = o.Problem + ". " + o.Fix
	return o
}
