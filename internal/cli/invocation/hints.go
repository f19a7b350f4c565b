package invocation

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/suggest"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// PrintHints prints the hints that find returns, and reports whether there were any.
func (f *Factory) PrintHints(find func(suggest.Guide) []suggest.Hint) bool {
	if f.Guide == nil {
		return false
	}
	hints := find(f.Guide())
	fmt.Fprint(f.ErrOut, screen.SanitizeMultiline(suggest.Format(hints)))
	return len(hints) > 0
}

// PrintEmpty prints the message for an empty result. It reports whether a mistake explains that result.
func (f *Factory) PrintEmpty(message string) (isMistake bool) {
	fmt.Fprintln(f.ErrOut, message)
	return f.PrintHints(suggest.Guide.ForEmptyResult)
}

// SuggestForRefusal points out a mistyped flag that may have caused the refusal of a plan.
func (f *Factory) SuggestForRefusal(p document.TaskPlan) {
	if planner.Refusal(p) == nil {
		return
	}
	flag := "size"
	if p.End.Reason == v1alpha1.TaskReasonStorageClassMissing {
		flag = "storage-class"
	}
	f.PrintHints(func(g suggest.Guide) []suggest.Hint { return g.ForValue(flag) })
}
