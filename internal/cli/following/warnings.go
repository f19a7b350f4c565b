package following

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// ShownWarnings are the warnings that a command has printed, without their numbers. A plan lacks the warnings that the user's role cannot find, so
// a command also prints those that the controller has recorded in the task.
type ShownWarnings []string

// AddTask records the warnings of a task and the remarks on its steps, and returns a line for each new one.
func (s *ShownWarnings) AddTask(t *v1alpha1.EtcdMemberTask) (lines []string) {
	for _, text := range s.Add(t.Status.Warnings) {
		lines = append(lines, "warning: "+text)
	}
	for _, text := range s.Add(taskview.Remarks(t)) {
		lines = append(lines, "note: "+text)
	}
	return lines
}

// Add records warnings, and returns the new ones. If s is nil, the command prints no warnings of tasks, and the result is nil.
func (s *ShownWarnings) Add(warnings []string) (added []string) {
	for _, text := range warnings {
		if s != nil && !slices.Contains(*s, WithoutCounts(text)) {
			*s, added = append(*s, WithoutCounts(text)), append(added, text)
		}
	}
	return added
}
