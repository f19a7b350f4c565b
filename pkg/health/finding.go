package health

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/phrase"
)

// This file has the public form of a finding. The stages keep advice as steps that can still be revised, so advice becomes text only here.

// Finding is one observation that a user should know.
type Finding struct {
	Code     Code
	Severity Severity
	// Subject is the member's name. It is empty if the finding is about the cluster.
	Subject string
	// Message says what was observed.
	Message string
	// Advice says what to do, and can be empty. Further lines are numbered steps. Each step is followed by its commands, which are indented.
	Advice string
	// Steps is Advice as values, for the printers of this module. It is nil if there is no advice.
	Steps *advice.Steps

	// These fields are copies from finding.Finding. They record which cause the finding names.
	cause, brief  string
	rank          finding.Rank
	isConsequence bool
}

// renderFinding returns the public form of a finding. The commands in its advice take the user's route to the cluster.
func renderFinding(f finding.Finding, route advice.Route) Finding {
	rendered := Finding{Code: f.Code, Severity: f.Severity, Subject: f.Subject, Message: f.Message, cause: f.Cause, brief: f.Brief, rank: f.Rank}
	rendered.isConsequence = f.IsConsequence
	if len(f.Steps) > 0 {
		steps := f.Steps.Via(route)
		rendered.Steps, rendered.Advice = &steps, steps.String()
	}
	return rendered
}

// Cause returns the diagnosed cause with which Message begins. It returns an empty string if no cause is known.
func (f Finding) Cause() string { return f.cause }

// Brief returns a short form of Message. It returns an empty string if Message is short enough.
func (f Finding) Brief() string { return f.brief }

// IsConsequence reports whether the finding only follows from another finding of the same report.
func (f Finding) IsConsequence() bool { return f.isConsequence }

// quotation matches the words before a message of another program.
const quotation = `; (?:(?:the log|the log of container \S+|the termination message|an event) (?:says|also says|ends with|has )|` +
	`the last warning in |the last restoration )`

// Parts splits the message into the cause, the state and any quotations. Parts that the message lacks are omitted.
func (f Finding) Parts() []string {
	var parts []string
	rest := f.Message
	if state, ok := strings.CutPrefix(rest, f.cause+"; "); ok && f.cause != "" {
		parts, rest = append(parts, f.cause+";"), state
	}
	for {
		at := phrase.Regexp(quotation).FindStringIndex(rest)
		if at == nil {
			return append(parts, rest)
		}
		parts, rest = append(parts, rest[:at[0]+1]), rest[at[0]+2:]
	}
}
