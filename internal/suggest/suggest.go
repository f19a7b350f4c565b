// Package suggest answers a mistake on the command line with the command that the user probably meant. A suggestion is
// only printed, and never run. The valid names are the names that shell completion offers.
package suggest

import (
	"errors"
	"strings"

	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// Hint is a sentence, and the command that the sentence leads to. Either may be empty.
type Hint struct {
	Text    string
	Command advice.Command
}

// Format prints each command on its own indented line, so that the command can be copied.
func Format(hints []Hint) string {
	var b strings.Builder
	for _, h := range hints {
		if h.Text != "" {
			b.WriteString(h.Text + "\n")
		}
		if !h.Command.IsZero() {
			b.WriteString("  " + h.Command.String() + "\n")
		}
	}
	return b.String()
}

func didYouMean(names ...string) string { return "Did you mean " + plural.Alternatives(names) + "?" }

// usageError is a mistake in the command line.
type usageError struct {
	error
	// hints is nil if only the help can be suggested.
	hints func(Line) []Hint
}

func (e *usageError) Unwrap() error { return e.error }

// Usage marks an error as a mistake in the command line. It returns nil if err is nil.
func Usage(err error) error { return With(err, nil) }

// With is like Usage, for a caller that knows how to correct the line.
func With(err error, hints func(Line) []Hint) error {
	if err == nil {
		return nil
	}
	return &usageError{err, hints}
}

// Lookup reads names from the Kubernetes cluster. A method returns nothing if its request fails or is denied.
type Lookup interface {
	// Namespace returns the namespace that the command has used.
	Namespace() string
	// Clusters returns the etcd clusters in that namespace.
	Clusters() []string
	// NamespacesOf returns the namespaces that have an etcd cluster with a name.
	NamespacesOf(cluster string) []string
}

// Guide finds the hints for a command line.
type Guide struct {
	Line
	Lookup Lookup
}

// ForError returns the hints for the error of the command. It returns nil if the error is not the result of a mistake.
func (g Guide) ForError(err error) []Hint {
	if hints := g.forSingleDash(); hints != nil {
		return hints
	}
	usage, isUsage := errors.AsType[*usageError](err)
	name, isName := errors.AsType[*failure.NameError](err)
	if !isUsage && !isName {
		return g.forQuotedValue(err)
	}
	if hints := g.forCommand(); hints != nil {
		return hints
	}
	var hints []Hint
	switch {
	case isUsage && usage.hints != nil:
		return usage.hints(g.Line)
	case isName && strings.HasSuffix(name.Name, ".db") && len(g.withFileFlag().Args) < len(g.Args):
		return []Hint{g.Hint("Name the file with a flag:")}
	case isName && name.Name == "":
		return g.forMissingName(name)
	case isName:
		return g.forUnknownName(name)
	case errors.As(err, new(*pflag.NotExistError)):
		hints = g.forUnknownFlag()
	case errors.As(err, new(*pflag.InvalidValueError)):
		hints = g.forQuotedValue(err)
	case len(g.withFileFlag().Args) < len(g.Args):
		return []Hint{g.Hint("Name the file with a flag:")}
	case g.Command.HasSubCommands() && g.Command.HasParent() && len(g.Args) > 0:
		return []Hint{{"Choose one of the commands " + plural.Alternatives(subcommands(g.Command)) + ". For examples:", g.help()}}
	}
	if hints == nil {
		return []Hint{{"For examples and usage:", g.help()}}
	}
	return hints
}
