package cli

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// shownWarnings are the warnings that a command has printed, without their numbers. A plan lacks the warnings that the user's role cannot find, so
// a command also prints those that the controller has recorded in the task.
type shownWarnings []string

// addTask records the warnings of a task and the remarks on its steps, and returns a line for each new one.
func (s *shownWarnings) addTask(t *v1alpha1.EtcdMemberTask) (lines []string) {
	for _, text := range s.add(t.Status.Warnings) {
		lines = append(lines, "warning: "+text)
	}
	for _, text := range s.add(taskview.Remarks(t)) {
		lines = append(lines, "note: "+text)
	}
	return lines
}

// add records warnings, and returns the new ones. If s is nil, the command prints no warnings of tasks, and the result is nil.
func (s *shownWarnings) add(warnings []string) (added []string) {
	for _, text := range warnings {
		if s != nil && !slices.Contains(*s, withoutCounts(text)) {
			*s, added = append(*s, withoutCounts(text)), append(added, text)
		}
	}
	return added
}
