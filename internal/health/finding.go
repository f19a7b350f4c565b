package health

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
)

// This file has the public form of a finding. The stages keep advice as steps that can still be revised, so advice becomes text only here.

// Finding is one observation that a user should know.
type Finding struct {
	Code     finding.Code
	Severity finding.Severity
	// Subject is the member's name. It is empty if the finding is about the cluster.
	Subject string
	// Message says what was observed.
	Message string
	// Advice says what to do, and can be empty. Further lines are numbered steps. Each step is followed by its commands, which are indented.
	Advice string
	// Steps is Advice as values. It is nil if there is no advice.
	Steps *advice.Steps

	// These fields are copies from finding.Finding. They record which cause the finding names.
	cause, brief          string
	rank                  finding.Rank
	isConsequence, isNext bool
	isAboutTask           bool
	// quotations is a pointer, so that Finding is comparable. It is nil if the message quotes nothing.
	quotations *[]diagnosis.Quotation
}

// renderFinding returns the public form of a finding. The commands in its advice take the user's route to the cluster.
func renderFinding(f finding.Finding, route advice.Route) Finding {
	rendered := Finding{Code: f.Code, Severity: f.Severity, Subject: f.Subject, Message: f.Message, cause: f.Cause, brief: f.Brief, rank: f.Rank}
	rendered.isConsequence, rendered.isNext = f.IsConsequence, f.IsNext
	rendered.isAboutTask = f.Task != "" || f.IsLeftToTask
	if len(f.Quotations) > 0 {
		rendered.quotations = &f.Quotations
	}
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

// IsNext reports whether the finding's advice is the first to follow. A report has at most one such finding. The advice of the other
// findings may have to wait, whatever their order.
func (f Finding) IsNext() bool { return f.isNext }

// IsAboutTask reports whether the finding is about a task, or about a state that the task will end.
func (f Finding) IsAboutTask() bool { return f.isAboutTask }

// Describe returns the message after its subject.
func (f Finding) Describe() string { return strings.TrimPrefix(f.Subject+": "+f.Message, ": ") }

// Parts splits the message into the cause, the state and any quotations. Parts that the message lacks are omitted.
func (f Finding) Parts() []string {
	var parts []string
	rest := f.Message
	if state, ok := strings.CutPrefix(rest, f.cause+"; "); ok && f.cause != "" {
		parts, rest = append(parts, f.cause+";"), state
	}
	for _, q := range ptr.Deref(f.quotations, nil) {
		if at := strings.Index(rest, "; "+q.String()); at >= 0 {
			parts, rest = append(parts, rest[:at+1]), rest[at+2:]
		}
	}
	return append(parts, rest)
}

// Summary is the short form of a finding's message, with at most one quotation.
type Summary struct {
	Statement string
	// Evidence is the line that shows the cause, and Label introduces that line. Both can be empty.
	Label, Evidence string
	// Unexplained quotes an error that no known cause explains, and can be empty. Such an error takes the place of the evidence, because
	// the statement already says what the evidence means.
	Unexplained string
	// IsShortened is true if the message has more.
	IsShortened bool
}

// Summary returns the short form of the message.
func (f Finding) Summary() Summary {
	parts, quotations := f.Parts(), ptr.Deref(f.quotations, nil)
	s := Summary{Statement: strings.TrimSuffix(parts[0], ";")}
	hasCause := f.cause != "" && f.cause == s.Statement && len(parts) > 1
	switch {
	case hasCause:
		s.IsShortened = f.Severity != finding.Notice // The state of the container follows from the cause.
	case f.Code == finding.QuorumLost:
		s.Statement = cmp.Or(f.brief, s.Statement) // The cluster's first line has the count.
	case f.Code == finding.ClaimYoung && f.Severity == finding.Warning:
		s.Statement, s.IsShortened = cmp.Or(f.brief, s.Statement), f.brief != ""
	}
	if len(quotations) == 0 || len(parts) <= len(quotations) {
		return s
	}
	other := slices.IndexFunc(quotations, func(q diagnosis.Quotation) bool { return q.Kind == diagnosis.OtherError })
	shown, first := 0, quotations[0]
	if hasCause {
		shown = max(other, 0)
	}
	hasMore := shown < len(quotations)-1
	s.IsShortened = s.IsShortened || hasMore
	if isMereHint := first.Kind == diagnosis.Hint && f.isConsequence; other < 0 && (hasCause || isMereHint) {
		if s.Label, s.Evidence = first.Lead, first.Text; first.IsFromLog && first.Kind == diagnosis.Evidence {
			s.Label = "log"
		}
		return s
	}
	if s.Unexplained = strings.TrimSuffix(parts[len(parts)-len(quotations)+shown], ";"); hasMore {
		s.Unexplained += " (more errors follow)"
	}
	return s
}
