package cli

import "slices"

// shownWarnings are the warnings that a command has printed, without their numbers. A plan lacks the warnings that the user's role cannot find, so
// a command also prints those that the controller has recorded in the task.
type shownWarnings []string

// add records warnings, and returns the new ones. If s is nil, the command prints no warnings of tasks, and the result is nil.
func (s *shownWarnings) add(warnings []string) (added []string) {
	for _, text := range warnings {
		if s != nil && !slices.Contains(*s, withoutCounts(text)) {
			*s, added = append(*s, withoutCounts(text)), append(added, text)
		}
	}
	return added
}
