package finding

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/remedy"
)

// List collects the findings of one check, or of one step of a stage. A List never has the findings of another check.
type List struct {
	Findings []Finding
	advisor  *remedy.Advisor
}

// NewList returns an empty list. The advisor adapts messages and advice to the cluster.
func NewList(adv *remedy.Advisor) List { return List{advisor: adv} }

// Add adds a finding, without the steps that the user cannot take. The subject is a member's name, or empty for the cluster.
func (l *List) Add(code Code, s Severity, subject, message string, next advice.Steps) {
	l.Findings = append(l.Findings, Finding{Code: code, Severity: s, Subject: subject, Message: l.advisor.AdaptText(message), Steps: l.advisor.KeepPossible(next)})
}

// Last returns the finding that was just added, so that the caller can set optional fields.
func (l *List) Last() *Finding { return &l.Findings[len(l.Findings)-1] }

// SetBrief sets the short form of the finding that was just added.
func (l *List) SetBrief(text string) { l.Last().Brief = l.advisor.AdaptText(text) }

// Take returns the findings, and empties the list.
func (l *List) Take() []Finding {
	taken := l.Findings
	l.Findings = nil
	return taken
}
