package document

import (
	"cmp"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Outcome is the document of a command that has no object to print, because the command was refused or had nothing to do. Its schema is
// docs/schema/outcome.v1.schema.json.
type Outcome struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	// Result is Refused or NothingToDo.
	Result  string `json:"result"`
	Reason  string `json:"reason"`
	Message string `json:"message"`
	// Rule is the number of the safety rule that refuses the command, or 0.
	Rule      int    `json:"rule,omitempty"`
	OtherTask string `json:"otherTask,omitempty"`
	// DoneBy names the task that has already carried out the same request. It is empty if no such task is known.
	DoneBy string `json:"doneBy,omitempty"`
}

// The results of an Outcome. An outcome without a more specific reason repeats its result.
const (
	Refused     = "Refused"
	NothingToDo = "NothingToDo"
)

// NewOutcome returns the document for a result, with the reason and the message of end.
func NewOutcome(result string, end PlanEnd) *Outcome {
	reason := cmp.Or(end.Reason, result)
	if result == NothingToDo && reason == v1alpha1.TaskReasonSucceeded { // No task has run.
		reason = result
	}
	return &Outcome{
		APIVersion: APIVersion, Kind: "Outcome", Result: result, Reason: reason, Message: end.Message, Rule: end.Rule, OtherTask: end.OtherTask,
	}
}
