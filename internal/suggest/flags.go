package suggest

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// forUnknownFlag returns the hints for the first flag that the command does not have, or nil if nothing is similar.
func (l Line) forUnknownFlag() []Hint {
	at := slices.IndexFunc(l.flags, func(o option) bool { return l.Command.Flag(o.name) == nil })
	if at < 0 {
		return nil
	}
	o, path := l.flags[at], pathOf(l.Command)
	names, plan := l.similarFlags(o.name), find(l.Command.Root(), "plan "+path)
	switch {
	case slices.Contains(subcommands(l.Command), o.name):
		return l.without(o.name).suggestCommands([]string{o.name})
	case slices.Contains(argumentFlags, o.name) && o.value != "":
		return l.asArgument(o.name, "Pass the name as an argument:")
	case o.name == "dry-run" && plan != nil:
		return []Hint{l.without(o.name).at(pathOf(plan)).Hint("To see what the command would do:")}
	case o.name == "dry-run" && strings.HasPrefix(path, "plan "):
		return []Hint{l.without(o.name).Hint("A plan only shows what a task would do, and needs no such flag:")}
	case slices.Contains(l.offeredValues("output"), o.name):
		return []Hint{l.release(at).without(o.name).WithFlag("output", o.name).Hint(didYouMean("-o " + o.name))}
	case o.name == "verbose" && slices.Contains(l.offeredValues("output"), "wide"):
		return []Hint{l.release(at).without(o.name).WithFlag("output", "wide").Hint("To see more details:")}
	case strings.Contains(o.name, "pass") && l.Command.Flag("etcd-password-file") != nil:
		return []Hint{{Text: "Put the password into a file, and name that file with --etcd-password-file."}}
	case len(names) == 1 && !slices.Contains(consentFlags, names[0]):
		return []Hint{l.Hint(didYouMean("--" + names[0]))}
	case len(names) > 0 && len(names) <= maxCommands:
		return []Hint{{Text: didYouMean(dashed(names)...)}}
	}
	return []Hint{{fmt.Sprintf("To see the flags of '%s':", l.Command.Name()), l.help()}}
}

func dashed(names []string) (flags []string) {
	for _, name := range names {
		flags = append(flags, "--"+name)
	}
	return flags
}

// similarFlags returns the flags of the command that an unknown name may stand for.
func (l Line) similarFlags(name string) []string {
	var known []string
	add := func(f *pflag.Flag) {
		if !f.Hidden {
			known = append(known, f.Name)
		}
	}
	l.Command.LocalFlags().VisitAll(add)
	l.Command.InheritedFlags().VisitAll(add)
	for _, meant := range flagMeanings[name] {
		if slices.Contains(known, meant) {
			return []string{meant}
		}
	}
	if findFlag(l.Command, name) != nil { // The flag of another command is spelled correctly, and is no abbreviation.
		return mistyped(name, known)
	}
	return near(name, known)
}

// correctFlags replaces each unknown flag by the only similar flag. It reports whether all flags are valid afterwards.
func (l Line) correctFlags() (_ Line, isValid bool) {
	l.flags = slices.Clone(l.flags)
	for i := len(l.flags) - 1; i >= 0; i-- { // The positions of earlier flags stay valid if an argument is inserted.
		name := l.flags[i].name
		if l.Command.Flag(name) == nil {
			names := l.similarFlags(name)
			if len(names) != 1 || strings.Contains(name, "pass") {
				return l, false
			}
			name = names[0]
			l.flags[i].name, l.flags[i].spelling = name, "--"+name
			if f := l.Command.Flag(name); f.NoOptDefVal != "" {
				l = l.release(i)
			}
		}
		if o := &l.flags[i]; len(name) > 1 && o.spelling == "-"+name {
			o.spelling = "--" + name
		}
		if !l.accepts(l.flags[i]) {
			return l, false
		}
	}
	return l, true
}

// release turns the word after a flag into an argument, because the flag has turned out to take no value.
func (l Line) release(i int) Line {
	if o := l.flags[i]; o.separator == " " {
		l.Args = slices.Insert(slices.Clone(l.Args), min(o.position, len(l.Args)), o.value)
		l.flags = slices.Clone(l.flags)
		l.flags[i].value, l.flags[i].separator = "", ""
	}
	return l
}

// asArgument suggests the value of a flag as the last argument.
func (l Line) asArgument(flag, text string) []Hint {
	return []Hint{l.without(flag).WithArgs(slices.Concat(l.Args, []string{l.value(flag)})...).Hint(text)}
}

// forSingleDash returns the hint for a long flag with one dash. The command has read such a flag as a shorthand with a
// value, for example -live as "-l ive".
func (l Line) forSingleDash() []Hint {
	for _, o := range l.flags {
		if len(o.name) > 1 && o.spelling == "-"+o.name && l.Command.Flag(o.name) != nil {
			return []Hint{l.Hint(fmt.Sprintf("The flag --%s needs two dashes:", o.name))}
		}
	}
	return nil
}

// forQuotedValue returns the hints for the value of a flag that an error quotes.
func (l Line) forQuotedValue(err error) []Hint {
	for _, o := range l.flags {
		// A denial quotes the namespace, which says nothing about its spelling.
		if o.value != "" && o.name != "namespace" && strings.Contains(err.Error(), strconv.Quote(o.value)) {
			if hints := l.forValue(o.name, false); hints != nil {
				return hints
			}
		}
	}
	return nil
}

// ForValue returns the hints for the value of a flag, or nil if the value looks right.
func (l Line) ForValue(flag string) []Hint { return l.forValue(flag, true) }

// sizeWithUnit matches a number with a unit that Kubernetes does not know, such as 25gb.
var sizeWithUnit = regexp.MustCompile(`(?i)^([\d.]+) ?([mgt])i?b?$`)

// smallestSize separates a number of bytes from a number whose unit was forgotten.
const smallestSize = 1 << 20

func (l Line) forValue(flag string, listAll bool) []Hint {
	f, value := l.Command.Flag(flag), l.value(flag)
	if f == nil || value == "" {
		return nil
	}
	use := func(text, value string) []Hint { return []Hint{l.WithFlag(flag, value).Hint(text + didYouMean(value))} }
	number, err := strconv.ParseUint(value, 10, 64)
	if f.Value.Type() == "duration" && err == nil {
		return use("A duration needs a unit, such as s, m or h. ", value+"s")
	}
	if flag == "size" && err == nil && number < smallestSize {
		return use("A size without a unit is a number of bytes. ", value+"Gi")
	}
	if m := sizeWithUnit.FindStringSubmatch(value); flag == "size" && m != nil && !listAll {
		return use("", m[1]+strings.ToUpper(m[2])+"i")
	}
	offered := l.offeredValues(flag)
	if slices.Contains(offered, value) || strings.Contains(value, "=") {
		return nil
	}
	switch names := near(value, offered); {
	case len(names) == 1:
		return use("", names[0])
	case flag == "cluster" && len(l.Args) == 0:
		return l.asArgument(flag, "--cluster selects a cluster of the kubeconfig. Pass the etcd cluster as an argument:")
	case len(names) > 0 && len(names) <= maxNames:
		return []Hint{{Text: didYouMean(names...)}}
	case listAll && len(offered) > 0:
		return []Hint{{Text: fmt.Sprintf("Set --%s to %s.", flag, plural.Alternatives(shorten(offered)))}}
	}
	return nil
}

// offeredValues returns the values that shell completion offers for a flag.
func (l Line) offeredValues(flag string) []string {
	complete, ok := l.Command.GetFlagCompletionFunc(flag)
	if !ok {
		return nil
	}
	values, _ := complete(l.Command, l.Args, "")
	return values
}
