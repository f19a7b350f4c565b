package etcdproc

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
)

// These are the flags of etcd that the agent sets or does not support.
var (
	decidedFlags  = []string{"initial-cluster", "initial-cluster-state", "initial-cluster-token"}
	excludedFlags = map[string]string{
		"config-file":       "etcd would ignore all flags. Use flags or environment variables instead of the file",
		"force-new-cluster": "this flag starts a second cluster of one member, which the agent never does",
		"discovery":         "the agent finds the other members itself",
		"discovery-srv":     "the agent finds the other members itself",
	}
)

// flags reads etcd's settings from the command line and the environment, and collects errors.
type flags struct {
	args     []string
	env      func(string) string
	problems []error
}

// readFlags reads etcd's flags. rest has the arguments without the flags that the agent sets.
func readFlags(args []string, env func(string) string) (f *flags, rest []string, err error) {
	f = &flags{args: args, env: env}
	for a := range podspec.Arguments(args) {
		if a.Name == "" {
			return nil, nil, fmt.Errorf("etcd's argument %q is not a flag: etcd accepts only flags", a.Words[0])
		}
		if !slices.Contains(decidedFlags, a.Name) {
			rest = append(rest, a.Words...)
		}
	}
	for name, why := range excludedFlags {
		if value := f.get(name); value != "" && value != "false" {
			f.fail("etcd's --%s can't be used with the agent: %s", name, why)
		}
	}
	return f, rest, nil
}

func (f *flags) fail(format string, args ...any) {
	f.problems = append(f.problems, fmt.Errorf(format, args...))
}

func (f *flags) get(name string) string {
	flag := podspec.Lookup(name, f.args, f.env)
	if flag.Bare {
		return "true"
	}
	return flag.Value
}

func (f *flags) required(name string) string {
	value := f.get(name)
	if value == "" {
		f.fail("etcd's --%s is required, as a flag or an environment variable", name)
	}
	return value
}

// urls returns the URLs in a required flag.
func (f *flags) urls(name string) []string {
	value := f.required(name)
	if value == "" {
		return nil
	}
	var all []string
	for text := range strings.SplitSeq(value, ",") {
		if !isURL(text) {
			f.fail("etcd's --%s=%s: %q: want http://HOST:PORT or https://HOST:PORT", name, value, text)
			continue
		}
		all = append(all, text)
	}
	return all
}

func isURL(text string) bool {
	u, err := url.Parse(text)
	return err == nil && u.Host != "" && (u.Scheme == "http" || u.Scheme == "https")
}

// ParseMemberURLs reads NAME=URL,NAME=URL. A name may occur more than once.
func ParseMemberURLs(text string) (map[string][]string, error) {
	all := map[string][]string{}
	for entry := range strings.SplitSeq(text, ",") {
		name, value, ok := strings.Cut(entry, "=")
		if !ok || name == "" || !isURL(value) {
			return nil, fmt.Errorf("%q: want NAME=http://HOST:PORT or NAME=https://HOST:PORT", entry)
		}
		all[name] = append(all[name], value)
	}
	return all, nil
}

// environment returns the environment for etcd. Variables for the flags that the agent sets are removed, because etcd refuses a setting
// that is given both ways. Passwords are removed, because etcd logs the values of unknown variables that begin with ETCD_.
func environment(all []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(variable string) bool {
		name, _, _ := strings.Cut(variable, "=")
		return name == etcd.EnvRootPassword || name == etcd.EnvPassword ||
			slices.ContainsFunc(decidedFlags, func(flag string) bool { return name == podspec.Variable(flag) })
	})
}
