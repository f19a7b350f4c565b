package podspec

import (
	"iter"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// The flags that this package interprets.
const (
	flagName       = "name"
	flagDataDir    = "data-dir"
	flagWALDir     = "wal-dir"
	flagPeerURLs   = "initial-advertise-peer-urls"
	flagConfigFile = "config-file"
	flagForce      = "force-new-cluster"
	flagState      = "initial-cluster-state"
)

// variablePrefix begins the names of the variables that set etcd's flags.
const variablePrefix = "ETCD_"

// Variable is the name of the variable that sets a flag, such as ETCD_DATA_DIR.
func Variable(flag string) string {
	return variablePrefix + strings.ReplaceAll(strings.ToUpper(flag), "-", "_")
}

// Argument is a flag with its value, or another word of a command line.
type Argument struct {
	// Name is the flag's name without leading dashes. It is empty if the word is not a flag.
	Name, Value string
	// Bare says that the flag has no value, as is usual for a boolean one.
	Bare bool
	// Words contains the one or two words that make up the argument.
	Words []string
}

// Arguments splits a command line, without its program.
func Arguments(words []string) iter.Seq[Argument] {
	return func(yield func(Argument) bool) {
		for rest := words; len(rest) > 0; {
			a := firstArgument(rest)
			if rest = rest[len(a.Words):]; !yield(a) {
				return
			}
		}
	}
}

func firstArgument(words []string) Argument {
	if !isFlag(words[0]) {
		return Argument{Words: words[:1]}
	}
	name, value, joined := strings.Cut(strings.TrimLeft(words[0], "-"), "=")
	if takesNext := !joined && name != ""; takesNext && len(words) > 1 && !isFlag(words[1]) {
		return Argument{Name: name, Value: words[1], Words: words[:2]}
	}
	return Argument{Name: name, Value: value, Bare: !joined, Words: words[:1]}
}

// isFlag reports whether a word begins with a dash, and is not a negative number.
func isFlag(word string) bool {
	return len(word) > 1 && word[0] == '-' && (word[1] < '0' || word[1] > '9')
}

// Lookup returns the flag that etcd would use. That is the last occurrence among the arguments, or else the flag's variable.
func Lookup(name string, args []string, env func(string) string) Argument {
	found := Argument{Name: name, Value: env(Variable(name))}
	for a := range Arguments(args) {
		if a.Name == name {
			found = a
		}
	}
	return found
}

// Flags maps the names of flags to their values.
type Flags map[string]string

// Get returns a flag's value, in which ${unknown} stands for each part that can't be worked out.
func (f Flags) Get(name string) string { return strings.ReplaceAll(f[name], unknown, "${unknown}") }

// Has reports whether the flag is set, even to an empty value.
func (f Flags) Has(name string) bool {
	_, ok := f[name]
	return ok
}

// Known reports whether all of a flag's value could be worked out.
func (f Flags) Known(name string) bool { return !isUnknown(f[name]) }

// ForcesNewCluster reports whether etcd drops all other members at startup. The result known is false if a script makes that decision.
func (f Flags) ForcesNewCluster() (forces, known bool) {
	forces, _ = strconv.ParseBool(f[flagForce]) // etcd does not start with another value
	return forces, f.Known(flagForce)
}

// ChecksHashesAtStart reports whether etcd has the other members scan their databases each time that it starts.
func (f Flags) ChecksHashesAtStart() bool {
	value, isSet := f["experimental-initial-corrupt-check"]
	if isSet && value == "" {
		value = "true"
	}
	for gate := range strings.SplitSeq(f["feature-gates"], ",") {
		if name, set, _ := strings.Cut(gate, "="); strings.TrimSpace(name) == "InitialCorruptCheck" {
			value = strings.TrimSpace(set)
		}
	}
	checks, _ := strconv.ParseBool(value)
	return checks
}

// Names returns the sorted names of all flags.
func (f Flags) Names() []string { return slices.Sorted(maps.Keys(f)) }

// InitialMembers are the names in --initial-cluster.
func (f Flags) InitialMembers() []string {
	var names []string
	for entry := range strings.SplitSeq(f.Get("initial-cluster"), ",") {
		if name, _, ok := strings.Cut(entry, "="); ok && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// parseFlags also reports whether a word may stand for further flags.
func parseFlags(args []string) (f Flags, more bool) {
	f = make(Flags, len(args))
	for a := range Arguments(args) {
		if a.Name == flagForce && !strings.Contains(a.Words[0], "=") {
			a.Value = "true" // The value must differ from a script's branch without the flag.
		}
		if a.Name != "" {
			f[a.Name] = a.Value
		}
		// After a boolean flag, such a word looks like its value.
		more = more || isUnknown(a.Name) || hasUnknownPrefix(a.Words[len(a.Words)-1])
	}
	return f, more
}

// merge adds the flags of another way to start etcd. A flag with two different values becomes unknown. A required flag also becomes unknown
// if only one way sets that flag.
func (f Flags) merge(other Flags, required ...string) {
	for _, name := range required {
		if f[name] != other[name] {
			f[name] = unknown
		}
	}
	for name, value := range other {
		if own, ok := f[name]; ok && own != value {
			value = unknown
		}
		f[name] = value
	}
}

// mergeValues returns the value for a variable that may have either of two different values. Scripts collect flags in variables, so the flags
// that both values share stay known.
func mergeValues(a, b string) string {
	first, _ := parseFlags(strings.Fields(a))
	second, _ := parseFlags(strings.Fields(b))
	first.merge(second, slices.Concat(first.Names(), second.Names())...)
	words := []string{unknown}
	for _, name := range first.Names() {
		words = append(words, "--"+name+"="+first[name])
	}
	return bounded(strings.Join(words, " "))
}

// isUnknown reports whether a part of a text is unknown, or a reference that nothing has replaced.
func isUnknown(text string) bool { return strings.ContainsAny(text, unknown+"$") }

func hasUnknownPrefix(text string) bool {
	return strings.HasPrefix(text, unknown) || strings.HasPrefix(text, "$")
}
