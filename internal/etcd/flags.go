package etcd

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"unicode"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
)

// readSettings returns the settings that follow from the container alone.
func (c Container) readSettings() podspec.Settings {
	// The image is left out, because the pod may override the image's working directory.
	full := &corev1.Container{Name: c.Name, Command: c.Command, Args: c.Args}
	for _, e := range c.Env {
		var v corev1.EnvVar
		if v.Name, v.Value, _ = strings.Cut(e, "="); v.Value == "" {
			v = podspec.Unresolved(v.Name) // The variable may use valueFrom.
		}
		full.Env = append(full.Env, v)
	}
	for _, m := range c.Mounts {
		full.VolumeMounts = append(full.VolumeMounts, corev1.VolumeMount{Name: m.Volume, MountPath: m.Path})
	}
	return podspec.Read(podspec.Pod{Set: &appsv1.StatefulSet{}, Container: full})
}

// Flags returns the names of the flags, without dashes, that the container sets in its command, its arguments and ETCD_ variables.
func (c Container) Flags() []string { return c.readSettings().Given.Names() }

// Flag returns the literal value of a flag in the container's command and arguments, or of the flag's variable. It returns an empty string
// if the flag is not set, or is inside a shell command.
func (c Container) Flag(name string) string {
	return podspec.Lookup(name, selectEtcdArguments(slices.Concat(c.Command, c.Args)), c.variable).Value
}

func (c Container) variable(name string) string {
	for _, e := range slices.Backward(c.Env) {
		if value, ok := strings.CutPrefix(e, name+"="); ok {
			return value
		}
	}
	return ""
}

// FlagAnywhere is like Flag, but also reads shell commands and expands variables. The value contains a $ if a variable is unknown.
func (c Container) FlagAnywhere(name string) string { return c.readSettings().Given.Get(name) }

// ChangeFlags removes and sets flags in a container's command and arguments. The flags to set have the form NAME=VALUE. ChangeFlags fails
// for a shell command, whose text cannot be changed safely.
func ChangeFlags(command, args, remove, set []string) (newCommand, newArgs []string, err error) {
	if len(remove) == 0 && len(set) == 0 {
		return command, args, nil
	}
	if slices.ContainsFunc(slices.Concat(command, args), isScript) {
		return nil, nil, fmt.Errorf("etcd's flags are in a shell command")
	}
	gone := slices.Clone(remove)
	for _, f := range set {
		name, _, _ := strings.Cut(f, "=")
		gone = append(gone, name) // Remove the old value, so that the flag is set only once.
	}
	newCommand, newArgs = removeFlags(command, gone), removeFlags(args, gone)
	last := &newArgs
	if len(args) == 0 && len(command) > 0 {
		last = &newCommand
	}
	for _, f := range set {
		*last = append(*last, "--"+f)
	}
	return newCommand, newArgs, nil
}

// removeFlags returns words without the flags of these names and their values.
func removeFlags(words, names []string) []string {
	ours := len(words) - len(selectEtcdArguments(words))
	kept := append([]string(nil), words[:ours]...)
	for a := range podspec.Arguments(words[ours:]) {
		if a.Name == "" || !slices.Contains(names, a.Name) {
			kept = append(kept, a.Words...)
		}
	}
	return kept
}

// MayRunAgent reports whether the container has any sign of etcdmember-agent, other than installing it.
func (c Container) MayRunAgent() bool {
	if len(c.Command) > 0 && path.Base(c.Command[0]) == "etcd" {
		return false // The arguments do not matter.
	}
	words := slices.Concat(c.Command, c.Args)
	first := len(words) > 0 && (words[0] == "sidecar" || words[0] == "run")
	signs := path.Base(c.Image) + strings.Join(words, " ")
	if strings.Contains(signs, "agent") {
		signs += c.Image
	}
	return first || (!slices.Contains(words, "install") && (c.Name == "agent" || strings.Contains(signs, "etcdmember")))
}

// selectEtcdArguments returns the words that etcd itself receives. With the agent, these are the words after "--".
func selectEtcdArguments(words []string) []string { return words[slices.Index(words, "--")+1:] }

// isScript reports whether a word is a shell command, or the shell.
func isScript(word string) bool {
	shells := []string{"sh", "bash", "ash", "dash"}
	return !strings.HasPrefix(word, "-") && (strings.ContainsFunc(word, unicode.IsSpace) || slices.Contains(shells, path.Base(word)))
}
