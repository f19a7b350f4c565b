package advice

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// Effect is a set of things that a step does or needs. Gates read it, and never the step's words.
type Effect uint

const (
	// ChangesPods: it deletes or patches the step's Pods.
	ChangesPods Effect = 1 << iota
	// DiscardsData: a member gives up its data.
	DiscardsData
	// StartsCluster: a new cluster begins, from a snapshot or from one member's data.
	StartsCluster
	// AsksMembers: it connects to the members.
	AsksMembers
	// ReadsLog: it shows a member's log.
	ReadsLog
	// UsesAPIServer: it needs Kubernetes.
	UsesAPIServer
)

// Step is one thing to do.
type Step struct {
	Text string
	// Commands run in their order, each only if the one before has succeeded.
	Commands []Command
	Effect   Effect
	Pods     []string
	// Numbered steps belong to a procedure, and have lines of their own.
	Numbered bool
}

// Steps are taken in their order. Methods return changed copies.
type Steps []Step

// Do is advice of one step, or of none if it has neither text nor command.
func Do(text string, commands ...Command) Steps {
	commands = slices.DeleteFunc(slices.Clone(commands), Command.IsZero)
	if text == "" && len(commands) == 0 {
		return nil
	}
	step := Step{Text: text, Commands: commands}
	if slices.ContainsFunc(commands, Command.usesAPIServer) {
		step.Effect = UsesAPIServer
	}
	for _, c := range commands {
		step.Effect, step.Pods = step.Effect|c.effect, append(step.Pods, c.pods...)
	}
	return Steps{step}
}

// Lead puts a text before that of the first step, or before a procedure.
func Lead(text string, rest Steps) Steps {
	if len(rest) == 0 || rest[0].Numbered {
		return Do(text).Then(rest)
	}
	rest = slices.Clone(rest)
	rest[0].Text = text + rest[0].Text
	return rest
}

// Or is the steps, or others if there are none.
func (s Steps) Or(otherwise Steps) Steps {
	if len(s) == 0 {
		return otherwise
	}
	return s
}

func (c Command) usesAPIServer() bool {
	direct := slices.ContainsFunc(c.args, func(a string) bool { return strings.HasPrefix(a, "--endpoints") })
	uses := c.program == kubectl || (c.program == plugin && !direct && !c.onNode)
	return uses || (c.input != nil && c.input.usesAPIServer())
}

// Do adds a step.
func (s Steps) Do(text string, commands ...Command) Steps { return s.Then(Do(text, commands...)) }

// Then adds steps.
func (s Steps) Then(more Steps) Steps { return slices.Concat(s, more) }

// That declares an effect of the last step, and the pods that it has it on.
func (s Steps) That(e Effect, pods ...string) Steps {
	if s = slices.Clone(s); len(s) > 0 {
		last := &s[len(s)-1]
		last.Effect, last.Pods = last.Effect|e, slices.Concat(last.Pods, pods)
	}
	return s
}

// Numbered makes a procedure of the steps.
func (s Steps) Numbered() Steps {
	s = slices.Clone(s)
	for i := range s {
		s[i].Numbered = true
	}
	return s
}

// Has reports whether a step has one of the effects.
func (s Steps) Has(e Effect) bool {
	return slices.ContainsFunc(s, func(step Step) bool { return step.Effect&e != 0 })
}

// ChangePod reports whether a step deletes or patches the pod.
func (s Steps) ChangePod(pod string) bool {
	return slices.ContainsFunc(s, func(step Step) bool { return step.Effect&ChangesPods != 0 && slices.Contains(step.Pods, pod) })
}

// Via makes all commands take the user's route to the cluster.
func (s Steps) Via(r Route) Steps {
	s = slices.Clone(s)
	for i, step := range s {
		s[i].Commands = nil
		for _, c := range step.Commands {
			s[i].Commands = append(s[i].Commands, c.Via(r))
		}
	}
	return s
}

// Script writes the step's commands as one line.
func (s Step) Script() string {
	var commands []string
	for _, c := range s.Commands {
		commands = append(commands, c.String())
	}
	return strings.Join(commands, " && ")
}

var oneLine = strings.NewReplacer("\n", " ", "\r", " ").Replace

// String writes "text: command && command; text". Numbered steps follow on their own lines, each with its commands indented below it.
func (s Steps) String() string {
	var line, list strings.Builder
	number := 0
	for _, step := range s {
		if step.Numbered {
			number++
			fmt.Fprintf(&list, "\n%d. %s", number, oneLine(step.Text))
			for _, c := range step.Commands {
				list.WriteString("\n   " + oneLine(c.String()))
			}
			continue
		}
		if line.Len() > 0 {
			line.WriteString(separator(step.Text))
		}
		line.WriteString(step.Text)
		if step.Text != "" && len(step.Commands) > 0 {
			line.WriteString(": ")
		}
		line.WriteString(step.Script())
	}
	return oneLine(line.String()) + list.String()
}

// separator is what stands before a step: a full stop before a capital, and nothing if the text brings its own, as ", or" does.
func separator(text string) string {
	switch {
	case text == "":
		return "; "
	case strings.Contains(" ,.;:", text[:1]):
		return ""
	case unicode.IsUpper(rune(text[0])):
		return ". "
	}
	return "; "
}
