package advice

import (
	"regexp"
	"strconv"
	"strings"
	"sync"
)

// The controller does not know the user's connection flags, and stores messages as plain text, as earlier releases do. Plans and errors are
// produced by the same code. This file is the only place that parses the commands in such text.

const (
	kubectlVerbs = `annotate|apply|config|cordon|create|delete|describe|drain|edit|exec|get|label|logs|patch|replace|rollout|scale|set|taint|uncordon|wait`
	shellQuoted  = `'[^']*'(?:\\''[^']*')*`
	// quotation matches another program's text in double quotes.
	quotation = `(?:^|[ (=])"(?:[^"\\\n]|\\.)*"\B`
)

var (
	// commandStart matches a quotation, or else the program of a command and its first argument.
	commandStart = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(quotation + `|(?:^|[\s'(])(?:(` + plugin + `) [a-z-]|(` + kubectl + `) (?:--|` + kubectlVerbs + `)\b|(` + flux + `) (?:--|suspend))`)
	})
	// arguments matches the arguments of a command, up to the punctuation of the sentence or the next command.
	arguments = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`^(?:[ =]` + shellQuoted + `|[^;.,:'()&|\n]|[.,:][^\s']|\b\|\b|\| (?:grep|sed) )*`)
	})
	// atEndpoints matches a command for the cluster at --endpoints. That cluster is named "etcd" and has no namespace.
	atEndpoints = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^( [a-z-]+) etcd(?: --live)?( --.*)?$`) })
	// forAdministrator matches the text before a command that an administrator must run. The command follows directly, or is part of an
	// indented list.
	forAdministrator = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`administrator (?:\w+ )?run[: ']*(?:\n  .*)*$`)
	})
	// needsNoRoute matches the arguments of plugin commands that do not use an API server. This includes all commands that run on a node.
	needsNoRoute = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`^ (?:explain|rescue)\b| (?:--endpoints|--help|-f)\b`)
	})
)

// Span is the position of a command in a text. Args is the offset at which the program's name ends and the arguments begin.
type Span struct{ Start, Args, End int }

// Find returns the commands in a message that take kubectl's flags.
func Find(message string) (all []Span) {
	if !strings.Contains(message, kubectl) && !strings.Contains(message, flux) {
		return nil // This fast path handles nearly all messages of a fleet.
	}
	for from := 0; ; {
		at := commandStart().FindStringSubmatchIndex(message[from:])
		if at == nil {
			return all
		}
		start, args := max(at[2], at[4], at[6]), max(at[3], at[5], at[7])
		if start < 0 {
			from += at[1]
			continue
		}
		end := from + args + len(strings.TrimRight(arguments().FindString(message[from+args:]), " "))
		all, from = append(all, Span{from + start, from + args, end}), end
	}
}

// Foreign prepares another program's text for use in a message. Text that contains a command is quoted, so that the command is not mistaken
// for advice.
func Foreign(text string) string {
	if len(Find(text)) > 0 {
		return strconv.Quote(text)
	}
	return text
}

// Message adds the connection flags to each command in a message that does not have such flags yet.
func (r Route) Message(message string) string {
	if r == (Route{}) {
		return message
	}
	var b strings.Builder
	from := 0
	for _, at := range Find(message) {
		b.WriteString(message[from:at.Start])
		route := r
		if before := message[:at.Start]; strings.Contains(before, "administrator") && forAdministrator().MatchString(before) {
			route = r.withoutImpersonation()
		}
		b.WriteString(route.complete(message[at.Start:at.Args], message[at.Args:at.End]).String())
		from = at.End
	}
	return b.String() + message[from:]
}

func (r Route) complete(program, args string) Command {
	c, direct := Program(program).With(args), atEndpoints().FindStringSubmatch(args)
	switch {
	case strings.HasPrefix(args, " --"):
		return c
	case program != plugin:
		return c.Via(r)
	case needsNoRoute().MatchString(args):
		return c
	case r.Endpoints != "" && direct != nil:
		return Plugin(direct[1]).ToMembers(r).With(direct[2])
	case strings.Contains(args, " --live") && !strings.Contains(args, r.Members):
		return c.With(r.Members).Via(r)
	}
	return c.Via(r)
}
