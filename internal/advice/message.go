package advice

import (
	"regexp"
	"strconv"
	"strings"
	"sync"
)

// A controller knows no route, and stores its messages as text. So do earlier releases. Plans and errors come from the same code. This is the only
// reader of the commands in such text.

const (
	kubectlVerbs = `annotate|apply|config|cordon|create|delete|describe|drain|edit|exec|get|label|logs|patch|replace|rollout|scale|set|taint|uncordon|wait`
	shellQuoted  = `'[^']*'(?:\\''[^']*')*`
	// quotation is another program's text, in double quotes.
	quotation = `(?:^|[ (=])"(?:[^"\\\n]|\\.)*"\B`
)

var (
	// commandStart matches a quotation, or else the program of a command and its first argument.
	commandStart = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(quotation + `|(?:^|[\s'(])(?:(` + plugin + `) [a-z-]|(` + kubectl + `) (?:--|` + kubectlVerbs + `)\b|(` + flux + `) (?:--|suspend))`)
	})
	// arguments end at the punctuation of the sentence, or at the next command.
	arguments = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`^(?:[ =]` + shellQuoted + `|[^;.,:'()&|\n]|[.,:][^\s']|\b\|\b|\| (?:grep|sed) )*`)
	})
	// atEndpoints matches a command for the cluster at --endpoints, which has this name and no namespace.
	atEndpoints = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^( [a-z-]+) etcd(?: --live)?( --.*)?$`) })
	// needsNoRoute matches the arguments of our commands that use no API server. All that run on a node are among them.
	needsNoRoute = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`^ (?:explain|rescue)\b| (?:--endpoints|--help|-f)\b`)
	})
)

// Span is the place of a command in a text. Its program ends at Args.
type Span struct{ Start, Args, End int }

// Find returns the commands in a message that take kubectl's flags.
func Find(message string) (all []Span) {
	if !strings.Contains(message, kubectl) && !strings.Contains(message, flux) {
		return nil // as for nearly all of a fleet's messages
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

// Foreign prepares another program's text for one of our messages, so that a command in it is not taken for advice.
func Foreign(text string) string {
	if len(Find(text)) > 0 {
		return strconv.Quote(text)
	}
	return text
}

// Message adds the route to the commands in a message that have none.
func (r Route) Message(message string) string {
	if r == (Route{}) {
		return message
	}
	var b strings.Builder
	from := 0
	for _, at := range Find(message) {
		b.WriteString(message[from:at.Start])
		b.WriteString(r.complete(message[at.Start:at.Args], message[at.Args:at.End]).String())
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
