package cli

import (
	"io"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// writePlan prints the summary of a plan. The steps are also printed if wide is true, or if a log has a task that would wait or be refused.
func (f *Factory) writePlan(w io.Writer, p document.TaskPlan, wide bool) error {
	defer f.suggestForRefusal(p)
	isSummarized := p.Summary != nil && p.End.Kind == string(decision.KindDone)
	if wide || (!isSummarized && !screen.IsTerminal(w)) {
		return f.printWithRoute(w, func(w io.Writer) error { return printer.WritePlan(w, p) })
	}
	text := taskview.Plan(p, f.viewOptions(w))
	if isSummarized {
		text += "-o wide shows the " + plural.Of(len(p.Steps), "step") + ".\n"
	}
	return writeView(w, text)
}
