package suggest

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
)

// maxCommands limits the alternatives. More matches mean that the typed word says too little.
const maxCommands = 3

// forCommand returns the hints for a first argument that was meant as a command, or nil if there is no such command.
func (l Line) forCommand() []Hint {
	path := pathOf(l.Command)
	for n := min(len(l.Args), 2); n > 0; n-- {
		if m, ok := meaningOf(path, l.Args[:n]...); ok {
			return l.WithArgs(l.Args[n:]...).explain(m)
		}
	}
	if !l.Command.HasSubCommands() || len(l.Args) == 0 {
		return nil
	}
	word, rest, names := l.Args[0], l.WithArgs(l.Args[1:]...), subcommands(l.Command)
	matches := mistyped(word, names)
	if len(matches) == 0 {
		if known := mistyped(word, wordsAfter(path)); len(known) == 1 && known[0] != word {
			return l.WithArgs(slices.Concat(known, rest.Args)...).forCommand()
		}
		matches = l.findElsewhere(word)
	}
	if len(matches) == 0 {
		matches = near(word, names)
	}
	if l.isNameBeforeCommand(matches) {
		return l.WithArgs(slices.Concat([]string{word}, rest.Args[1:])...).suggestCommands(rest.Args[:1])
	}
	if len(matches) > 0 && len(matches) <= maxCommands {
		return rest.suggestCommands(matches)
	}
	if m, ok := meaningOf(path); ok && len(l.Args) == 1 {
		return l.explain(m)
	}
	return nil
}

// isNameBeforeCommand reports whether the second word is a command, as in "main status". matches are the commands that
// the first word resembles. One of them may have the second word as a subcommand, as in "rollot status".
func (l Line) isNameBeforeCommand(matches []string) bool {
	if len(l.Args) < 2 || !slices.Contains(subcommands(l.Command), l.Args[1]) {
		return false
	}
	return !slices.ContainsFunc(matches, func(m string) bool { return find(l.Command.Root(), m+" "+l.Args[1]) != nil })
}

func subcommands(cmd *cobra.Command) (names []string) {
	for _, sub := range cmd.Commands() {
		if sub.IsAvailableCommand() {
			names = append(names, sub.Name())
		}
	}
	return names
}

// findElsewhere returns the commands that a word would mean at another level, relative to the line's command.
func (l Line) findElsewhere(word string) (paths []string) {
	if l.Command.HasParent() {
		m, _ := meaningOf("", word)
		for _, c := range m.choices {
			if slices.Contains(subcommands(l.Command), c.path) {
				paths = append(paths, c.path)
			}
		}
		return paths
	}
	for _, c := range descendants(l.Command) {
		if c.Name() == word {
			paths = append(paths, pathOf(c))
		}
	}
	return paths
}

// suggestCommands returns the line with each of the paths, which are relative to the line's command.
func (l Line) suggestCommands(paths []string) (hints []Hint) {
	var whole []string
	for _, path := range paths {
		whole = append(whole, strings.TrimSpace(pathOf(l.Command)+" "+path))
	}
	text := didYouMean(whole...)
	for _, path := range whole {
		to := l.at(path)
		if more := to.forCommand(); len(paths) == 1 && more != nil { // The next word is a command, too.
			return more
		}
		hints, text = append(hints, to.Hint(text)), ""
	}
	return hints
}

// at returns the line with another command, and with all flags.
func (l Line) at(path string) Line {
	l.Command = find(l.Command.Root(), path)
	return l
}

// explain returns the hints for a word that is not one of our commands. The line has the arguments after that word.
func (l Line) explain(m meaning) (hints []Hint) {
	for _, c := range m.choices {
		to := l.at(c.path)
		switch {
		case c.kubectl != "":
			global := slices.DeleteFunc(slices.Clone(l.flags), func(o option) bool { return l.Command.Root().Flag(o.name) == nil })
			hints = append(hints, Hint{c.text, withFlags(advice.Kubectl(c.kubectl), global)})
			continue
		case c.path == "":
			hints = append(hints, Hint{Text: c.text})
			continue
		case to.forCommand() != nil:
			return to.forCommand()
		case len(m.choices) > 1: // The typed flags cannot fit all choices.
			to = l.To(c.path, l.Args...)
		}
		to = to.withFileFlag()
		if flag, value, _ := strings.Cut(c.flag, " "); flag != "" && !to.has(flag) {
			to = to.WithFlag(flag, value)
		}
		if to.hasUnknownName() {
			hints = append(hints, to.example(c.text))
		} else {
			hints = append(hints, to.Hint(c.text))
		}
	}
	return hints
}
