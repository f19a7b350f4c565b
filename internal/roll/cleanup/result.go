package cleanup

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// DescribeResult says what a successful task has achieved. It describes a state, so that the text is also true as the expected result of a plan.
// Members that the task does not name count only towards the total.
func DescribeResult(s *state.State) string {
	var named, changed, total int
	for _, m := range s.Members {
		if m.Wanted || m.Task {
			total++
		}
		if m.Task {
			named++
		}
		if m.Record.Phase == v1alpha1.TaskMemberDone {
			changed++
		}
	}
	count := func(n int, one, many string) string {
		verb := many
		if n == 1 {
			verb = one
		}
		return fmt.Sprintf("%d of %s %s", n, plural.Of(total, "member"), verb)
	}
	switch {
	case s.Task.Type == view.RollVolumes:
		// A skipped member matched the request already, so these three types count all named members.
		return count(named, "has", "have") + " the requested volumes"
	case s.Task.Type == view.RollPods:
		return count(named, "has", "have") + " the newest pod template"
	case s.Task.Type == view.Upgrade:
		return count(named, "runs", "run") + " the requested image"
	case s.Task.Type == view.Replace:
		return count(changed, "is", "are") + " replaced"
	case s.Task.Type == view.Defragment && changed == 0:
		return "none of the selected members needs defragmentation"
	case s.Task.Type == view.Defragment:
		return count(changed, "is", "are") + " defragmented"
	}
	return "the task is complete"
}
