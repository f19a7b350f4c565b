// Package advice has the commands and steps that we tell users to take, as values, and is the only place that writes them as text. It does no I/O.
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

	// fieldManagerFlag replaces kubectl's default field manager. Flux removes all fields whose manager's name starts with "kubectl".
	fieldManagerFlag = "--field-manager=etcdmember"
)

// Command is a command for a shell. Its methods return changed copies. The zero value is no command, and prints nothing.
//
// Functions that take words and values treat them alike: words are ours, and are printed as they are. Each value is one argument, which is quoted if a
// shell needs that, and left out if it is empty.
type Command struct {
	program string
	args    []string
	onNode  bool
	route   Route
	// setsFields is true for kubectl annotate, label and patch. Such a command ends with fieldManagerFlag.
	setsFields bool
	// input is the command whose output this one reads.
	input  *Command
	effect Effect
	pods   []string
}

// Kubectl is a command of kubectl: Kubectl("delete pod", name).In(namespace).
func Kubectl(words string, values ...string) Command {
	c := Program(kubectl).With(words, values...)
	verb, _, _ := strings.Cut(words, " ")
	c.setsFields = verb == "annotate" || verb == "label" || verb == "patch"
	return c
}

// Plugin is one of our commands: Plugin("doctor").For(key).With("--live").
func Plugin(words string, values ...string) Command { return Program(plugin).With(words, values...) }

// Flux is a command of flux, which has kubectl's flags.
func Flux(words string, values ...string) Command { return Program(flux).With(words, values...) }

// Etcdctl is a command of etcdctl.
func Etcdctl(words string, values ...string) Command {
	return Program("etcdctl").With(words, values...)
}

// Program is any other command. It never gets kubectl's flags.
func Program(words string, values ...string) Command {
	return Command{program: words}.With("", values...)
}

// RemoveFinalizer takes one finalizer from a pod, and leaves its others.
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

// Set adds an argument key=value, with quotes around a value that the user may have to edit.
func (c Command) Set(key, value string) Command { return c.With(key + "=" + quoted(value)) }

// In adds the namespace, if there is one.
func (c Command) In(namespace string) Command { return c.Flag("-n", namespace) }

// For names a cluster and its namespace.
func (c Command) For(cluster model.Key) Command {
	return c.With("", cluster.Argument()).In(cluster.Namespace)
}

// ForTask names a task and its namespace.
func (c Command) ForTask(namespace, name string) Command {
	return c.With("", "task/"+name).In(namespace)
}

// OnNode marks a command that runs on another machine, where the user's kubeconfig means nothing.
func (c Command) OnNode() Command {
	c.onNode = true
	return c
}

// That declares an effect, and the pods that it has it on. Each step with this command has it.
func (c Command) That(e Effect, pods ...string) Command {
	c.effect, c.pods = c.effect|e, slices.Concat(c.pods, pods)
	return c
}

// Pipe gives the output to another command, and returns that one.
func (c Command) Pipe(to Command) Command {
	to.input = &c
	return to
}

// Via makes the command take the user's route to the cluster.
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

// String writes the command. The route follows the program: there it can't end up behind "--", or be lost when only a part is copied.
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

// Quoted writes the command for the middle of a sentence.
func (c Command) Quoted() string { return "'" + c.String() + "'" }

var plainWord = regexp.MustCompile(`^[\w@%+=:,./-]+$`)

// Quote makes one word for a shell.
func Quote(word string) string {
	if plainWord.MatchString(word) {
		return word
	}
	return quoted(word)
}

func quoted(word string) string {
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}
