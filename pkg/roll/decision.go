package roll

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// Kind is the kind of a decision.
type Kind string

const (
	// Act: take Step now.
	Act Kind = "Step"
	// Wait: look again later.
	Wait Kind = "Wait"
	// Refuse: reject the task, or fail it if it has begun.
	Refuse Kind = "Refuse"
	// Done: the task is finished.
	Done Kind = "Done"
)

// Decision is what to do next.
type Decision struct {
	Kind Kind
	Step Step
	// Rule is the number of the safety rule behind a Wait or Refuse. 0: none.
	Rule int
	// Reason is one of v1alpha1's TaskReason constants, or the name of the step. Message explains it.
	Reason, Message string
	// NeedsPerson is true for a wait that does not end with time, and for the refusal that replaces such a wait before the first change.
	NeedsPerson bool
	// Repair is the task that the message advises then. It is the zero value if the fix needs no such task.
	Repair safety.Repair
}

func wait(rule int, reason, message string, args ...any) *Decision {
	return &Decision{Kind: Wait, Rule: rule, Reason: reason, Message: fmt.Sprintf(message, args...)}
}

func refuse(rule int, reason, message string, args ...any) *Decision {
	return &Decision{Kind: Refuse, Rule: rule, Reason: reason, Message: fmt.Sprintf(message, args...)}
}

func act(s Step, message string, args ...any) *Decision {
	s.Message, s.Effects = fmt.Sprintf(message, args...), stepTypes[s.Name].effects
	return &Decision{Kind: Act, Step: s, Reason: string(s.Name), Message: s.Message}
}

// asWait turns a refusal into a wait, for a task that has begun and can go on when its reason has passed.
func asWait(d *Decision) *Decision {
	if d != nil {
		d.Kind = Wait
	}
	return d
}
