package suggest

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// Line is a command line, which may contain mistakes. The methods return modified copies.
type Line struct {
	// Command is the last command that the words name correctly. Args are the remaining words, without the flags.
	Command *cobra.Command
	Args    []string
	flags   []option
}

// option is a flag as the user has typed it.
type option struct {
	// name is the long name. For an unknown shorthand, it is the letter.
	name string
	// spelling is the name or the shorthand, with its dashes.
	spelling string
	value    string
	// separator is "=" or " ". It is empty if the flag has no value.
	separator string
	// position is the number of arguments before the flag.
	position int
}

func longOption(name, value string) option {
	o := option{name: name, spelling: "--" + name, value: value}
	if value != "" {
		o.separator = " "
	}
	return o
}

// Parse splits the words that follow the program's name. Unlike cobra, Parse continues after an unknown flag.
func Parse(root *cobra.Command, words []string) Line {
	cmd, words, _ := root.Find(words) // Find also returns the command if the arguments are wrong.
	l := Line{Command: cmd}
	for len(words) > 0 {
		word := words[0]
		switch words = words[1:]; {
		case word == "--":
			l.Args, words = append(l.Args, words...), nil
		case len(word) < 2 || word[0] != '-':
			l.Args = append(l.Args, word)
		default:
			words = l.parseFlag(word, words)
		}
	}
	return l
}

// parseFlag adds the flag in word, and returns the words that are left.
func (l *Line) parseFlag(word string, rest []string) []string {
	o := option{position: len(l.Args)}
	var hasValue bool
	o.spelling, o.value, hasValue = strings.Cut(word, "=")
	o.name = strings.TrimLeft(o.spelling, "-")
	known := findFlag(l.Command, o.name)
	isShort := !strings.HasPrefix(word, "--") && (known == nil || len(o.name) == 1)
	if isShort {
		o.spelling, o.name = word[:2], word[1:2]
		o.value, hasValue = strings.TrimPrefix(word[2:], "="), len(word) > 2
		if known = findFlag(l.Command, o.name); known != nil {
			o.name = known.Name
		}
	}
	takesValue := known == nil || known.NoOptDefVal == ""
	isValueNext := len(rest) > 0 && (known != nil || !strings.HasPrefix(rest[0], "-"))
	switch {
	case hasValue && isShort && takesValue:
		o.separator = " "
	case hasValue && isShort && word[2] != '=': // Several shorthands share one dash.
		o.value, rest = "", slices.Concat([]string{"-" + o.value}, rest)
	case hasValue:
		o.separator = "="
	case takesValue && isValueNext:
		o.separator, o.value, rest = " ", rest[0], rest[1:]
	}
	l.flags = append(l.flags, o)
	return rest
}

// findFlag returns the flag with a name or a shorthand. If cmd has no such flag, the flag of any other command shows
// whether a value follows. It returns nil if no command has the flag.
func findFlag(cmd *cobra.Command, name string) *pflag.Flag {
	for _, c := range append([]*cobra.Command{cmd}, descendants(cmd.Root())...) {
		if f := c.Flag(name); f != nil {
			return f
		}
		if c.InheritedFlags(); len(name) == 1 && c.Flags().ShorthandLookup(name) != nil { // The first call merges the flags.
			return c.Flags().ShorthandLookup(name)
		}
	}
	return nil
}

// descendants returns all commands below cmd that the help lists.
func descendants(cmd *cobra.Command) (all []*cobra.Command) {
	for _, sub := range cmd.Commands() {
		if sub.IsAvailableCommand() {
			all = append(append(all, sub), descendants(sub)...)
		}
	}
	return all
}

// pathOf returns the words that name a command, such as "rollout status".
func pathOf(cmd *cobra.Command) string {
	return strings.TrimSpace(strings.TrimPrefix(cmd.CommandPath(), cmd.Root().CommandPath()))
}

// find returns the command with a path, or nil if there is none.
func find(root *cobra.Command, path string) *cobra.Command {
	all := descendants(root)
	if i := slices.IndexFunc(all, func(c *cobra.Command) bool { return pathOf(c) == path }); i >= 0 {
		return all[i]
	}
	return nil
}

// To returns the line for another command. Only the flags that this command accepts are kept.
func (l Line) To(path string, args ...string) Line {
	l.Command, l.Args = find(l.Command.Root(), path), args
	l.flags = slices.DeleteFunc(slices.Clone(l.flags), func(o option) bool { return !l.accepts(o) })
	return l
}

// accepts reports whether the command has a flag, and whether the flag has the value that it needs.
func (l Line) accepts(o option) bool {
	f := l.Command.Flag(o.name)
	return f != nil && (f.NoOptDefVal != "" || o.separator != "")
}

// WithArgs replaces all arguments.
func (l Line) WithArgs(args ...string) Line {
	l.Args = args
	return l
}

// Rename replaces a name in the arguments, and keeps a kind such as sts/ before the name.
func (l Line) Rename(old, name string) Line {
	if strings.Join(l.Args, " ") == old {
		return l.WithArgs(name)
	}
	l.Args = slices.Clone(l.Args)
	for i, arg := range l.Args {
		if arg == old || strings.HasSuffix(arg, "/"+old) {
			l.Args[i] = strings.TrimSuffix(arg, old) + name
		}
	}
	return l
}

// WithFlag sets the value of a flag. The value is empty for a flag that takes none.
func (l Line) WithFlag(name, value string) Line {
	o := longOption(name, value)
	if f := l.Command.Flag(name); f != nil && f.Shorthand != "" {
		o.spelling = "-" + f.Shorthand
	} else if f != nil && f.NoOptDefVal != "" && value != "" {
		o.separator = "="
	}
	at := slices.IndexFunc(l.flags, func(o option) bool { return o.name == name })
	if l = l.without(name); at < 0 {
		at = len(l.flags)
	}
	l.flags = slices.Insert(l.flags, at, o)
	return l
}

func (l Line) without(names ...string) Line {
	l.flags = slices.DeleteFunc(slices.Clone(l.flags), func(o option) bool { return slices.Contains(names, o.name) })
	return l
}

// has reports whether the line has at least one of the flags.
func (l Line) has(names ...string) bool {
	return slices.ContainsFunc(l.flags, func(o option) bool { return slices.Contains(names, o.name) })
}

// value returns the last value of a flag. It is empty if the line does not have the flag.
func (l Line) value(name string) string {
	for _, o := range slices.Backward(l.flags) {
		if o.name == name {
			return o.value
		}
	}
	return ""
}
