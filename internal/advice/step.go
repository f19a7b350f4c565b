package advice

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// Effect is a set of things that a step does or needs. Safety checks use the effects, and never parse the step's text.
type Effect uint

const (
	// ChangesPods means that the step deletes or patches the pods in Step.Pods.
	ChangesPods Effect = 1 << iota
	// DiscardsData means that a member's data is discarded.
	DiscardsData
	// StartsCluster means that a new cluster is started from a snapshot or from one member's data.
	StartsCluster
	// AsksMembers means that the step connects to the members.
	AsksMembers
	// ReadsLog means that the step shows a member's log.
	ReadsLog
	// UsesAPIServer means that the step needs the Kubernetes API server.
	UsesAPIServer
	// Refers means that the step sends the user to other findings. Such advice is omitted if another finding has a step to take.
	Refers
	// RemovesMember means that the step removes an entry from the member list. DiscardsData implies this effect.
	RemovesMember
	// IsAlternative means that the user chooses between this step and the previous one, so neither may be shown alone.
	IsAlternative
	// Prohibits means that the step says what not to do. Such a step is never left out to shorten the advice.
	Prohibits
	// ProtectsData means that data can be lost unless the step is taken before any repair.
	ProtectsData
	// Waits means that another finding must be resolved first. Step.Pods names the members of those findings, if they are known.
	Waits
	// IsGeneric means that the step only tells the user where to look for a cause.
	IsGeneric
	// OnMachine means that the step assumes that etcd is a service or a static pod of a machine.
	OnMachine
	// ChangesTemplate means that the text tells or allows the user to change the pod template. A command declares its own Change.
	ChangesTemplate
	// IsWayBack means that the step undoes a temporary setting of an earlier step.
	IsWayBack
	// FollowsCheck means that the step repairs a member whose data an earlier step has saved or compared.
	FollowsCheck
	// isLater is set by Steps.Later.
	isLater
)

// Step is one action that the user is advised to take.
type Step struct {
	Text string
	// Commands run in order. Each command runs only if the previous command has succeeded.
	Commands []Command
	Effect   Effect
	Pods     []string
	// Needs has the conditions that the step needs beyond those of its commands and effects. Lacks has the broken conditions for which the step waits.
	Needs, Lacks Need
	// Numbered is true if the step is part of a procedure. Such steps are printed on separate lines.
	Numbered bool
	// later is the end of Text that Steps.Later has postponed.
	later string
	// preparation is the part of Text that Steps.After has added.
	preparation string
}

// Steps is an ordered list of steps. The methods return modified copies.
type Steps []Step

// Do returns advice that consists of one step. It returns nil if there is neither a text nor a command.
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

// Lead prepends text to the text of the first step. If rest is empty or is a numbered procedure, the text becomes a separate step.
func Lead(text string, rest Steps) Steps {
	if len(rest) == 0 || rest[0].Numbered {
		return Do(text).Then(rest)
	}
	rest = slices.Clone(rest)
	rest[0].Text = text + rest[0].Text
	return rest
}

// Or returns s, or the alternative steps if s is empty.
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

// That declares an effect of the last step, and the affected pods.
func (s Steps) That(e Effect, pods ...string) Steps {
	if s = slices.Clone(s); len(s) > 0 {
		last := &s[len(s)-1]
		last.Effect, last.Pods = last.Effect|e, slices.Concat(last.Pods, pods)
	}
	return s
}

// AcceptingLossOf adds --allow-data-loss to the commands that replace a member. The user must have compared that data first.
func (s Steps) AcceptingLossOf(member string) Steps {
	s = slices.Clone(s)
	for i := range s {
		s[i].Commands = slices.Clone(s[i].Commands)
		for k, c := range s[i].Commands {
			if c.replaced == member {
				s[i].Commands[k] = c.With("--allow-data-loss")
			}
		}
	}
	return s
}

// Later marks steps that must wait until the user has done what the advice says before them, including any text that Lead prepends.
func (s Steps) Later() Steps {
	if s = slices.Clone(s); len(s) > 0 {
		s[0].Effect, s[0].later = s[0].Effect|isLater, s[0].Text
	}
	return s
}

// Protection returns the steps at the start of s, up to the last unnumbered step that protects data. It returns nil if there is none.
func (s Steps) Protection() Steps {
	var protection Steps
	for i, step := range s {
		if step.Numbered || step.Effect&(ChangesPods|DiscardsData|StartsCluster) != 0 {
			break
		}
		if step.Effect&ProtectsData != 0 {
			protection = slices.Clone(s[:i+1])
		}
	}
	return protection
}

// Postpone makes the steps wait for another finding, which the reason names. Steps that protect data do not wait.
func (s Steps) Postpone(reason string) Steps {
	protection := s.Protection()
	return protection.Do(reason).That(Waits).Then(s[len(protection):].Later())
}

// Beginning returns the first thing to do, with its conditions. isWhole is true if no command is left out, and the result is then s.
// The beginning of a numbered procedure is its first step, after any step that protects data.
func (s Steps) Beginning() (_ Steps, isWhole bool) {
	hasCommands := func(step Step) bool { return len(step.Commands) > 0 || step.Numbered }
	for i, step := range s {
		rest := s[i+1:]
		switch {
		case step.Effect&isLater != 0 && slices.ContainsFunc(s[i:], hasCommands):
			return s[:i].Do(strings.TrimRight(strings.TrimSuffix(step.Text, step.later), " ,.;:")), false
		case step.Numbered:
			return slices.DeleteFunc(slices.Clone(s[:i+1]), func(s Step) bool { return !s.Numbered && s.Effect&ProtectsData == 0 }), false
		case len(step.Commands) == 0, len(rest) > 0 && rest[0].Effect&IsAlternative != 0:
		case slices.ContainsFunc(rest, hasCommands):
			return s[:i+1], false
		}
	}
	return s, true
}

// Reword changes the text of a step.
func (s Step) Reword(change func(string) string) Step {
	s.Text, s.later, s.preparation = change(s.Text), change(s.later), change(s.preparation)
	return s
}

// Numbered turns the steps into a numbered procedure.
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

// Via adds the user's connection flags to all commands.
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

// Script renders the step's commands as one line.
func (s Step) Script() string {
	var commands []string
	for _, c := range s.Commands {
		commands = append(commands, c.String())
	}
	return strings.Join(commands, " && ")
}

var oneLine = strings.NewReplacer("\n", " ", "\r", " ").Replace

// String renders the steps as "text: command && command; text". Numbered steps follow on separate lines, with the commands indented below
// each step.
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

// separator returns the punctuation that precedes a step. The default is a semicolon. A text that starts with a capital letter gets a full
// stop, and a text that starts with punctuation, such as ", or", gets nothing.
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
