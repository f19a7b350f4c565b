package advice

import (
	"slices"
	"strings"
	"unicode"
)

// A task knows its preconditions better than a report does, so a report plans the task that it advises (safety rule 19).

// Task is the request of an advised command. The zero value means no task.
type Task struct {
	// Verb is the command that creates the task, and Arguments are that command's arguments, without the namespace.
	Verb      string
	Arguments []string
}

// Equal reports whether two requests are the same.
func (t Task) Equal(other Task) bool {
	return t.Verb == other.Verb && slices.Equal(t.Arguments, other.Arguments)
}

// plannedVerbs are the advised tasks whose plans only read. The plan of a restore creates pods.
var plannedVerbs = []string{"replace", "roll-volumes", "roll-pods", "defrag"}

// Task returns the request of a command that can be planned as it is. It returns the zero value for any other command, for example if the
// user must replace a placeholder.
func (c Command) Task() Task {
	if !slices.Contains(plannedVerbs, c.Verb()) || c.onNode || c.HasFlag("--endpoints") {
		return Task{}
	}
	arguments := strings.Fields(strings.Join(c.args, " "))[1:]
	if i := slices.Index(arguments, "-n"); i >= 0 {
		arguments = slices.Delete(arguments, i, i+2)
	}
	// No name of an object and no quantity begins with a capital letter, or needs quotes.
	if slices.ContainsFunc(arguments, func(word string) bool { return unicode.IsUpper(rune(word[0])) || Quote(word) != word }) {
		return Task{}
	}
	return Task{Verb: c.Verb(), Arguments: arguments}
}

// FirstTask returns the task that the user starts by beginning with the steps, or the zero value.
func (s Steps) FirstTask() Task {
	first, _ := s.Beginning()
	for _, step := range first {
		if len(step.Commands) > 0 {
			return step.Commands[0].Task()
		}
	}
	return Task{}
}

// Refused replaces the command of a task, and all later steps, with the way out of a refusal. Steps without that task stay unchanged.
func (s Steps) Refused(t Task, wayOut Steps) Steps {
	at := slices.IndexFunc(s, func(step Step) bool { return len(step.Commands) > 0 && step.Commands[0].Task().Equal(t) })
	if t.Verb == "" || at < 0 {
		return s
	}
	s = slices.Clone(s[:at+1])
	s[at].Commands = nil
	if s[at].Numbered {
		s[at].Text = strings.TrimSuffix(s[at].Text, ":") + ". " + wayOut.String()
		return s
	}
	return s.Then(wayOut)
}
