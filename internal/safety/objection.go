package safety

import "fmt"

// Objection describes a failed precondition. A check returns nil if the precondition holds.
type Objection struct {
	// Rule is one of the Rule constants. Reason is one of v1alpha1's TaskReason constants.
	Rule   int
	Reason string
	// Message says what is wrong, and what the user can do.
	Message string
}

func newObjection(rule int, reason, message string, args ...any) *Objection {
	return &Objection{Rule: rule, Reason: reason, Message: fmt.Sprintf(message, args...)}
}
