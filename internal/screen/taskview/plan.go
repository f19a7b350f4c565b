package taskview

import (
	"cmp"
	"slices"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
)

// Plan returns a plan without its steps. The result of a task that would wait or be refused is the last line.
func Plan(plan document.TaskPlan, o Options) string {
	p := &page{Options: o}
	summary := ptr.Deref(plan.Summary, document.Summary{})
	head := printer.PlanGlance(plan)
	if plan.Summary != nil {
		head = document.DescribeWork(plan, printer.PlanDoes(plan)) // The summary's lines already show the settings.
	}
	p.line("", "  ", head)
	if plan.End.Kind != string(decision.KindRefuse) {
		for _, l := range summary.Lines {
			p.labelled(l.Label, "", l.Text)
		}
		if summary.Afterwards != "" {
			p.labelled("Afterwards", "", summary.Afterwards)
		}
	}
	for _, note := range plan.Notes {
		if !slices.Contains(summary.Covered, note) {
			p.labelled("Warning", screen.Yellow, note)
		}
	}
	if label, message := document.LabelOf(plan.End), cmp.Or(plan.End.Message, plan.End.Reason); plan.End.Kind != string(decision.KindDone) {
		p.paragraph(p.paint(screen.Yellow, label+":")+" ", "  ", message)
	} else if plan.Summary == nil {
		p.paragraph(label+": ", "  ", message)
	}
	return p.String()
}

// labelled adds one line of a summary. The style is for the label.
func (p *page) labelled(label string, style screen.Style, text string) {
	first := "  " + p.paint(style, label+":")
	p.line(first+spaces(max(labelWidth-screen.Columns(first), 1)), spaces(labelWidth), text)
}

// labelWidth is the column at which the text of a labelled line begins.
const labelWidth = 14
