package etcd

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// envPrefix begins the names of the variables that set etcd's flags.
const envPrefix = "ETCD_"

// scriptFlag matches a flag within a shell command.
var scriptFlag = regexp.MustCompile(`(?:^|\s)--?([a-z][a-z0-9-]*)`)

// Flags are the names of the flags that the container sets, without dashes: by its command, its arguments and variables ETCD_….
func (c Container) Flags() []string {
	var names []string
	for _, word := range ofEtcd(slices.Concat(c.Command, c.Args)) {
		if isScript(word) {
			for _, m := range scriptFlag.FindAllStringSubmatch(word, -1) {
				names = append(names, m[1])
			}
		} else if name, _, ok := flagOf(word); ok {
			names = append(names, name)
		}
	}
	for _, e := range c.Env {
		name, _, _ := strings.Cut(e, "=")
		if flag, ok := strings.CutPrefix(name, envPrefix); ok {
			names = append(names, strings.ReplaceAll(strings.ToLower(flag), "_", "-"))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// Flag is the value of a flag in the container's command and arguments, or of its variable. Empty: it has none, or is within a shell command.
func (c Container) Flag(name string) string {
	words, value := ofEtcd(slices.Concat(c.Command, c.Args)), ""
	for i, word := range words {
		is, v, ok := flagOf(word)
		switch {
		case !ok || is != name:
		case strings.Contains(word, "="):
			value = v
		case i+1 < len(words):
			value = words[i+1]
		}
	}
	for _, e := range c.Env {
		if v, ok := strings.CutPrefix(e, FlagVariable(name)+"="); ok && value == "" {
			value = v
		}
	}
	return value
}

// FlagAnywhere is Flag, but also reads shell commands. There the value may have variables that only the shell knows.
func (c Container) FlagAnywhere(name string) string {
	inScript := regexp.MustCompile(`(?:^|\s)(?:--?` + regexp.QuoteMeta(name) + `[=\s]+|` + regexp.QuoteMeta(FlagVariable(name)) + `=)["']?([^\s"';&|]+)`)
	for _, word := range slices.Concat(c.Command, c.Args) {
		if m := inScript.FindStringSubmatch(word); m != nil && isScript(word) {
			return m[1]
		}
	}
	return c.Flag(name)
}

// FlagVariable is the name of the variable that sets a flag, such as ETCD_DATA_DIR.
func FlagVariable(flag string) string {
	return envPrefix + strings.ReplaceAll(strings.ToUpper(flag), "-", "_")
}

// ChangeFlags returns a container's command and arguments without some flags and with others, which are NAME=VALUE. It fails for a shell
// command, whose text can't be changed safely.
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
		gone = append(gone, name) // a flag and its variable must not both be set
	}
	newCommand, newArgs = without(command, gone), without(args, gone)
	last := &newArgs
	if len(args) == 0 && len(command) > 0 {
		last = &newCommand
	}
	for _, f := range set {
		*last = append(*last, "--"+f)
	}
	return newCommand, newArgs, nil
}

// without returns words without the flags of these names and their values.
func without(words, names []string) []string {
	var kept []string
	ours := len(words) - len(ofEtcd(words))
	for i := 0; i < len(words); i++ {
		name, _, ok := flagOf(words[i])
		if i < ours || !ok || !slices.Contains(names, name) {
			kept = append(kept, words[i])
			continue
		}
		if !strings.Contains(words[i], "=") && i+1 < len(words) && !strings.HasPrefix(words[i+1], "-") {
			i++ // its value
		}
	}
	return kept
}

// MayRunAgent reports whether the container has any sign of etcdmember-agent, other than installing it.
func (c Container) MayRunAgent() bool {
	if len(c.Command) > 0 && path.Base(c.Command[0]) == "etcd" {
		return false // whatever its arguments name
	}
	words := slices.Concat(c.Command, c.Args)
	first := len(words) > 0 && (words[0] == "sidecar" || words[0] == "run")
	signs := path.Base(c.Image) + strings.Join(words, " ")
	if strings.Contains(signs, "agent") {
		signs += c.Image
	}
	return first || !slices.Contains(words, "install") && (c.Name == "agent" || strings.Contains(signs, "etcdmember"))
}

// ofEtcd are the words for etcd itself: with the agent, those after the dashes.
func ofEtcd(words []string) []string { return words[slices.Index(words, "--")+1:] }

// isScript reports whether a word is a shell command, or the shell.
func isScript(word string) bool {
	shells := []string{"sh", "bash", "ash", "dash"}
	return !strings.HasPrefix(word, "-") && (strings.ContainsFunc(word, unicode.IsSpace) || slices.Contains(shells, path.Base(word)))
}

// flagOf splits --name=value.
func flagOf(word string) (name, value string, ok bool) {
	if !strings.HasPrefix(word, "-") {
		return "", "", false
	}
	name, value, _ = strings.Cut(strings.TrimLeft(word, "-"), "=")
	return name, value, name != ""
}
