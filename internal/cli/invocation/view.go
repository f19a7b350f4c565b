package invocation

import (
	"io"
	"os"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// ViewOptions returns the options for a view that is written to w.
func (f *Factory) ViewOptions(w io.Writer) taskview.Options {
	width, _ := screen.Size(w)
	return taskview.Options{Width: width, Color: screen.Color(w), Now: f.ServerNow(), Route: f.Route()}
}

// WriteView prints a view, which is already wrapped.
func WriteView(w io.Writer, view string) error {
	_, err := io.WriteString(screen.Raw(w), view)
	return err
}

// WritePlan prints the summary of a plan. The steps are also printed if wide is true, or if a log has a task that would wait or be refused.
func (f *Factory) WritePlan(w io.Writer, p document.TaskPlan, wide bool) error {
	defer f.SuggestForRefusal(p)
	isSummarized := p.Summary != nil && p.End.Kind == string(decision.KindDone)
	if wide || (!isSummarized && !screen.IsTerminal(w)) {
		return f.PrintWithRoute(w, func(w io.Writer) error { return printer.WritePlan(w, p) })
	}
	text := taskview.Plan(p, f.ViewOptions(w))
	if isSummarized {
		text += "-o wide shows the " + plural.Of(len(p.Steps), "step") + ".\n"
	}
	return WriteView(w, text)
}

// CanRedraw reports whether output can be drawn again in place.
func CanRedraw(w io.Writer) bool { return screen.IsTerminal(w) && os.Getenv("TERM") != "dumb" }
