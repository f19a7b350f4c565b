package cleanup

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// DescribeResult says what a successful task has achieved. It describes a state, so that the text is also true as the expected result of a plan.
func DescribeResult(s *state.State) string {
	var named, changed []string
	for _, m := range s.Members {
		if m.Task {
			named = append(named, m.Name)
		}
		if m.Record.Phase == v1alpha1.TaskMemberDone {
			changed = append(changed, m.Name)
		}
	}
	subject := func(names []string, one, many string) string {
		if len(names) == 1 {
			return names[0] + " " + one
		}
		return plural.Enumerate(names) + " " + many
	}
	switch {
	case len(named) == 0:
	case s.Storage.To.Node != "":
		return named[0] + " runs on " + s.Storage.To.String()
	case s.Storage.To.Zone != "":
		return named[0] + " runs in " + s.Storage.To.String()
	case s.Task.Type == view.RollVolumes:
		// A skipped member matched the request already, so these three types list all named members.
		return subject(named, "has the requested volumes", "have the requested volumes")
	case s.Task.Type == view.RollPods:
		return subject(named, "has", "have") + " the newest pod template"
	case s.Task.Type == view.Upgrade:
		return subject(named, "runs", "run") + " the requested image"
	case s.Task.Type == view.Replace && len(changed) > 0:
		return subject(changed, "has", "have") + " rejoined the cluster on new volumes, with a copy of the leader's data"
	case s.Task.Type == view.Defragment && len(changed) == 0:
		return "none of the selected members needs defragmentation"
	case s.Task.Type == view.Defragment:
		return subject(changed, "has", "have") + " been defragmented"
	}
	return "the task is complete"
}
