package finding

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
)

// List collects the findings of one check, or of one step of a stage. A List never has the findings of another check.
type List struct {
	Findings []Finding
	filter   *remedy.Filter
}

// NewList returns an empty list. The filter adapts messages and advice to the cluster.
func NewList(filter *remedy.Filter) List { return List{filter: filter} }

// Add adds a finding, without the steps that the user cannot take. The subject is a member's name, or empty for the cluster.
func (l *List) Add(code Code, s Severity, subject, message string, next advice.Steps) {
	l.Findings = append(l.Findings, Finding{Code: code, Severity: s, Subject: subject, Message: l.filter.AdaptText(message), Steps: l.filter.KeepPossible(next)})
}

// Last returns the finding that was just added, so that the caller can set optional fields.
func (l *List) Last() *Finding { return &l.Findings[len(l.Findings)-1] }

// SetBrief sets the short form of the finding that was just added.
func (l *List) SetBrief(text string) { l.Last().Brief = l.filter.AdaptText(text) }

// Take returns the findings, and empties the list.
func (l *List) Take() []Finding {
	taken := l.Findings
	l.Findings = nil
	return taken
}
