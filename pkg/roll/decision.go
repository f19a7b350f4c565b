package roll

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
)

// These aliases give importers the results of Decide and Duties, whose types are defined below internal/roll.

// Decision is what to do next.
type Decision = decision.Decision

// Duty is one item of cleanup for a task that is forced to end.
type Duty = engine.Duty

// Kind is the kind of a decision.
type Kind = decision.Kind

// These are the values of Kind.
const (
	Act    = decision.KindAct
	Wait   = decision.KindWait
	Refuse = decision.KindRefuse
	Done   = decision.KindDone
)
