package suggest

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
)

// The user's words were meant for another command, and may not fit the suggested one. A suggestion that fails costs a second attempt, so
// the command's first example is shown instead.

// example returns a hint with the first example in the command's help.
func (l Line) example(text string) Hint {
	for line := range strings.Lines(l.Command.Example) {
		if words, isOurs := strings.CutPrefix(strings.TrimSpace(line), advice.Plugin("").String()+" "); isOurs {
			if lead, hasColon := strings.CutSuffix(text, ":"); hasColon {
				return Hint{lead + ", for example:", advice.Plugin(words)}
			}
			return Hint{strings.TrimSpace(text + " For example:"), advice.Plugin(words)}
		}
	}
	return Hint{text, l.help()}
}

// objectName matches the name of a Kubernetes object, optionally after its kind. A size such as 10g or 1Gi does not match.
var objectName = regexp.MustCompile(`^(?:[\w.]+/)?[a-z][a-z0-9.-]*$`)

// verbs are what other tools take after a noun.
const verbs = listing + "|create|add|delete|remove|rm|describe|disarm|save|start|stop|run|status|all"

// isNoName reports whether the command takes names of objects, and an argument cannot be one.
func (l Line) isNoName(arg string) bool {
	takesNames := strings.Contains(l.Command.Use, "CLUSTER") || strings.Contains(l.Command.Use, "MEMBER")
	return takesNames && !l.has("endpoints") && (!objectName.MatchString(arg) || isOneOf(verbs, arg))
}

func (l Line) hasWrongArgs() bool {
	return !l.has("endpoints", "plan") && len(l.Args) > 0 && l.Command.ValidateArgs(l.Args) != nil
}

// etcdFlag matches the value of a flag that names one of etcd's flags.
var etcdFlag = regexp.MustCompile(`^-*[a-z][a-z0-9-]*(=|$)`)

// hasWrongValue reports whether a flag that replaces a typed flag does not accept the typed value.
func (l Line) hasWrongValue(typed Line) bool {
	return slices.ContainsFunc(l.flags, func(o option) bool {
		if typed.has(o.name) || o.value == "" {
			return false
		}
		isOtherSetting := strings.HasSuffix(o.name, "-flag") && !etcdFlag.MatchString(o.value)
		return isOtherSetting || l.Command.Flag(o.name).Value.Set(o.value) != nil // The command has failed, and uses its flags no more.
	})
}

// hasUnknownName reports whether the namespace has names for the command's first argument, and none resembles that argument.
func (l Line) hasUnknownName() bool {
	// The lookup needs the connection flags, which are not parsed after an unknown flag.
	isUnparsed := func(o option) bool { f := l.Command.Root().Flag(o.name); return f != nil && !f.Changed }
	canLookUp := l.Command.ValidArgsFunction != nil && l.Command.Root().Context() != nil && l.usesNamespace()
	if len(l.Args) == 0 || !canLookUp || slices.ContainsFunc(l.flags, isUnparsed) {
		return false
	}
	l.Command.SetContext(l.Command.Root().Context())
	names, _ := l.Command.ValidArgsFunction(l.Command, nil, "")
	for i := range names {
		names[i] = path.Base(names[i])
	}
	return len(names) > 0 && len(near(path.Base(l.Args[0]), names)) == 0
}
