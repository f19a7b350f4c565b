package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/printer"
)

// writePlan prints the summary of a plan. The steps are also printed if wide is true, or if the task would wait or be refused.
func (f *Factory) writePlan(w io.Writer, p printer.TaskPlan, wide bool) error {
	defer f.suggestForRefusal(p)
	if wide || p.Summary == nil || p.End.Kind != string(decision.KindDone) {
		return f.printWithRoute(w, func(w io.Writer) error { return printer.WritePlan(w, p) })
	}
	_, err := fmt.Fprintf(w, "%s-o wide shows the %s.\n", planSummary(p, printer.Width(w), f.route()), plural.Of(len(p.Steps), "step"))
	return err
}

// planSummary wraps the summary of a plan to a width. A width of 0 disables wrapping.
func planSummary(p printer.TaskPlan, width int, route advice.Route) string {
	var b strings.Builder
	head, _, _ := strings.Cut(printer.PlanGlance(p), " (") // The summary lines already show the settings.
	fmt.Fprintln(&b, printer.Sanitize(head))
	line := func(label, text string) { b.WriteString(summaryLine(label, route.Message(text), width)) }
	for _, l := range p.Summary.Lines {
		line(l.Label, l.Text)
	}
	if p.Summary.Afterwards != "" {
		line("Afterwards", p.Summary.Afterwards)
	}
	for _, note := range p.Notes {
		if !slices.Contains(p.Summary.Covered, note) {
			line("Warning", note)
		}
	}
	return b.String()
}

// summaryLine formats one labelled line of a summary, wrapped to a width. A width of 0 disables wrapping.
func summaryLine(label, text string, width int) string {
	const indent, narrowest = 14, 30
	if width > 0 {
		width = max(width-indent, narrowest)
	}
	text = strings.ReplaceAll(printer.Break(printer.Sanitize(text), width), "\n", "\n"+strings.Repeat(" ", indent))
	return fmt.Sprintf("  %-*s%s\n", indent-2, label+":", text)
}
