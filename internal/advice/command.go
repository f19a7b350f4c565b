// Package advice represents the commands and steps that are suggested to users as values. Only this package renders these values as text.
// The package does no I/O.
package advice

import (
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	kubectl = "kubectl"
	plugin  = "kubectl etcdmember"
	flux    = "flux"

	// FieldManager replaces kubectl's default field manager. Flux removes all fields whose manager's name starts with "kubectl".
	FieldManager     = "etcdmember"
	fieldManagerFlag = "--field-manager=" + FieldManager
)

// Command is a shell command. The methods return modified copies. The zero value means no command, and prints nothing.
//
// Several functions take words and values. Words are trusted text from this project, and are printed unchanged. Each value is one argument.
// A value is quoted if a shell requires quoting, and an empty value is omitted.
type Command struct {
	program string
	args    []string
	onNode  bool
	route   Route
	// setsFields is true for kubectl annotate, label and patch. Such a command ends with fieldManagerFlag.
	setsFields bool
	// input is the command whose output is piped into this command, or nil if there is no pipe.
	input  *Command
	effect Effect
	pods   []string
	change Change
	// replaced is the member of a replace command. It is empty for other commands.
	replaced string
	// log is the log that the command prints. It is zero for other commands.
	log Log
}

// Log identifies the log of a container. Previous selects the run before the last restart.
type Log struct {
	Pod, Container string
	Previous       bool
}

// ReadLog returns the command that prints a log.
func ReadLog(namespace string, l Log) Command {
	c := Kubectl("logs", l.Pod).Flag("-c", l.Container).That(ReadsLog)
	if c.log = l; l.Previous {
		c = c.With("-p")
	}
	return c.In(namespace)
}

// Log returns the log that the command prints. The result is zero unless ReadLog has built the command.
func (c Command) Log() Log { return c.log }

// Kubectl returns a kubectl command, for example Kubectl("delete pod", name).In(namespace).
func Kubectl(words string, values ...string) Command {
	c := Program(kubectl).With(words, values...)
	verb, _, _ := strings.Cut(words, " ")
	c.setsFields = verb == "annotate" || verb == "label" || verb == "patch"
	return c
}

// Plugin returns a command of this plugin, for example Plugin("doctor").For(key).With("--live").
func Plugin(words string, values ...string) Command { return Program(plugin).With(words, values...) }

// Replace returns the command that gives a member new data. The flags must be quoted already.
func Replace(cluster model.Key, member, flags string) Command {
	c := Plugin("replace", cluster.Argument(), member).With(flags).In(cluster.Namespace).That(DiscardsData)
	c.replaced = member
	return c
}

// Flux returns a flux command. flux accepts kubectl's connection flags.
func Flux(words string, values ...string) Command { return Program(flux).With(words, values...) }

// Etcdctl returns an etcdctl command.
func Etcdctl(words string, values ...string) Command {
	return Program("etcdctl").With(words, values...)
}

// Program returns a command for any other program. Other programs never get kubectl's connection flags.
func Program(words string, values ...string) Command {
	return Command{program: words}.With("", values...)
}

// RemoveFinalizer returns a command that removes one finalizer from a pod and keeps the other finalizers.
func RemoveFinalizer(namespace, pod, finalizer string) Command {
	return Kubectl("patch pod", pod).In(namespace).With("-p", `{"metadata":{"$deleteFromPrimitiveList/finalizers":["`+finalizer+`"]}}`)
}

// With adds arguments.
func (c Command) With(words string, values ...string) Command {
	c.args = slices.Clone(c.args)
	if words = strings.TrimSpace(words); words != "" {
		c.args = append(c.args, words)
	}
	for _, v := range values {
		if v != "" {
			c.args = append(c.args, Quote(v))
		}
	}
	return c
}

// Flag adds a flag, unless its value is empty.
func (c Command) Flag(name, value string) Command {
	if value == "" {
		return c
	}
	return c.With(name, value)
}

// Set adds an argument key=value. The value is always quoted, because the user may have to edit the value.
func (c Command) Set(key, value string) Command { return c.With(key + "=" + quoted(value)) }

// In adds the namespace, unless the namespace is empty.
func (c Command) In(namespace string) Command { return c.Flag("-n", namespace) }

// For adds the name and the namespace of a cluster.
func (c Command) For(cluster model.Key) Command {
	return c.With("", cluster.Argument()).In(cluster.Namespace)
}

// ForTask adds the name and the namespace of a task.
func (c Command) ForTask(namespace, name string) Command {
	return c.With("", "task/"+name).In(namespace)
}

// OnNode marks a command that runs on another machine, where the user's kubeconfig does not apply.
func (c Command) OnNode() Command {
	c.onNode = true
	return c
}

// That declares an effect of the command, and the affected pods. Every step that contains the command inherits the effect.
func (c Command) That(e Effect, pods ...string) Command {
	c.effect, c.pods = c.effect|e, slices.Concat(c.pods, pods)
	return c
}

// Pipe returns the command to, with the output of c piped in.
func (c Command) Pipe(to Command) Command {
	to.input = &c
	return to
}

// Via adds the user's connection flags to the command, unless the command runs on a node.
func (c Command) Via(r Route) Command {
	if c.onNode {
		return c
	}
	if c.input != nil {
		c.input = new(c.input.Via(r))
	}
	c.route = r
	return c
}

// IsZero reports whether there is no command.
func (c Command) IsZero() bool { return c.program == "" }

// String renders the command. The connection flags directly follow the program, so that they cannot end up after "--" or be lost when only
// a part of the line is copied.
func (c Command) String() string {
	text := c.program
	if text == kubectl || text == plugin || text == flux {
		text += c.route.flagsFor(c)
	}
	text = strings.Join(append([]string{text}, c.args...), " ")
	if c.setsFields {
		text += " " + fieldManagerFlag
	}
	if c.input != nil {
		return c.input.String() + " | " + text
	}
	return text
}

// Quoted renders the command in single quotes, for use inside a sentence.
func (c Command) Quoted() string { return "'" + c.String() + "'" }

var plainWord = regexp.MustCompile(`^[\w@%+=:,./-]+$`)

// Quote quotes a word if necessary, so that a shell reads the word as one argument.
func Quote(word string) string {
	if plainWord.MatchString(word) {
		return word
	}
	return quoted(word)
}

func quoted(word string) string {
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// RetainVolumes returns the command that keeps volumes when their PVCs are deleted.
func RetainVolumes(volumes ...string) Command {
	return Kubectl("patch pv", volumes...).With("-p", `{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}`)
}

// chainPart matches a quoted or escaped part of a shell command, or else the operator between two commands.
var chainPart = regexp.MustCompile(`'[^']*'|"(?:[^"\\]|\\.)*"|\\.| && `)

// BreakChain puts each command of a chain "a && b" on a line of its own, and indents the added lines. The && stays at the end of its line,
// so a shell still stops at the first failure. An && in a quoted argument is left unchanged.
func BreakChain(chain, indent string) string {
	if !strings.Contains(chain, " && ") {
		return chain
	}
	return chainPart.ReplaceAllStringFunc(chain, func(part string) string {
		if part == " && " {
			return " &&\n" + indent
		}
		return part
	})
}
