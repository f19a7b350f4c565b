package cli

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/suggest"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// knownCommand rejects arguments of a command that has only subcommands.
func knownCommand(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	return fmt.Errorf("unknown command %q for %q", args[0], cmd.CommandPath())
}

// markUsageErrors marks the errors of the argument checks of a command and all subcommands.
func markUsageErrors(cmd *cobra.Command) {
	if check := cmd.Args; check != nil {
		cmd.Args = func(cmd *cobra.Command, args []string) error { return suggest.Usage(check(cmd, args)) }
	}
	for _, sub := range cmd.Commands() {
		markUsageErrors(sub)
	}
}

// exactlyOne returns the check for a command with one argument. what describes that argument.
func exactlyOne(noun failure.Noun, what string) cobra.PositionalArgs {
	return func(_ *cobra.Command, args []string) error {
		switch len(args) {
		case 0:
			return failure.Missingf(noun, "name exactly one %s", what)
		case 1:
			return nil
		}
		return fmt.Errorf("name exactly one %s, not %d", what, len(args))
	}
}

var errNoCluster = failure.Missingf(failure.Cluster, "name a cluster")

const findBrokenMember = "To see which member is broken, and the command that repairs it:"

// errNoMember is for the commands that repair one member.
var errNoMember = suggest.With(errors.New("name a member"), func(l suggest.Line) []suggest.Hint {
	return []suggest.Hint{l.To("doctor").Hint(findBrokenMember)}
})

// guideFor returns a function that parses the command line. The line is parsed only after a mistake.
func guideFor(f *Factory, root *cobra.Command, args []string) func() suggest.Guide {
	return func() suggest.Guide {
		line := suggest.Parse(root, args)
		return suggest.Guide{Line: line, Lookup: nameLookup{f, line.Command}}
	}
}

// printHints prints the hints that find returns, and reports whether there were any.
func (f *Factory) printHints(find func(suggest.Guide) []suggest.Hint) bool {
	if f.guide == nil {
		return false
	}
	hints := find(f.guide())
	fmt.Fprint(f.ErrOut, screen.SanitizeMultiline(suggest.Format(hints)))
	return len(hints) > 0
}

// printEmpty prints the message for an empty result. It reports whether a mistake explains that result.
func (f *Factory) printEmpty(message string) (isMistake bool) {
	fmt.Fprintln(f.ErrOut, message)
	return f.printHints(suggest.Guide.ForEmptyResult)
}

// suggestForRefusal points out a mistyped flag that may have caused the refusal of a plan.
func (f *Factory) suggestForRefusal(p document.TaskPlan) {
	if planner.Refusal(p) == nil {
		return
	}
	flag := "size"
	if p.End.Reason == v1alpha1.TaskReasonStorageClassMissing {
		flag = "storage-class"
	}
	f.printHints(func(g suggest.Guide) []suggest.Hint { return g.ForValue(flag) })
}

// nameLookup implements suggest.Lookup with the requests of shell completion.
type nameLookup struct {
	factory *Factory
	cmd     *cobra.Command
}

func (n nameLookup) Namespace() string {
	namespace, _ := n.factory.Namespace() // The command has already reported that error.
	return namespace
}

func (n nameLookup) Clusters() []string {
	names, _ := validClusterArgs(n.factory)(n.cmd, nil, "")
	return names
}

func (n nameLookup) NamespacesOf(cluster string) (namespaces []string) {
	for _, key := range listClusters(n.cmd, n.factory, "", metav1.ListOptions{FieldSelector: "metadata.name=" + cluster}) {
		if key.Name == cluster {
			namespaces = append(namespaces, key.Namespace)
		}
	}
	slices.Sort(namespaces)
	return slices.Compact(namespaces)
}

// knownNames returns the names of the clusters or the members that the last read has seen.
func (o *readOptions) knownNames(noun failure.Noun) (names []string) {
	if noun == failure.Member {
		return slices.Collect(maps.Keys(o.members))
	}
	for _, key := range o.members {
		names = append(names, key.Name)
	}
	return names
}

// memberForClusterError is for a member's name in the place of a cluster's.
func memberForClusterError(member string, cluster model.Key) error {
	err := fmt.Errorf("%s is a member of %s, not a cluster", member, cluster.Argument())
	return suggest.With(err, func(l suggest.Line) []suggest.Hint {
		const whole = "For the whole cluster:"
		renamed := l.Rename(member, cluster.Name)
		switch {
		case strings.HasSuffix(l.Command.Use, "[MEMBER...]"):
			named := l.WithArgs(slices.Concat([]string{cluster.Name}, l.Args)...)
			return []suggest.Hint{l.WithArgs(cluster.Name).Hint(whole), named.Hint("For only " + strings.Join(l.Args, ", ") + ":")}
		case l.Command.Name() == "move-leader":
			return []suggest.Hint{
				renamed.WithFlag("to", member).Hint("To make " + member + " the leader:"),
				renamed.Hint("To move leadership away from the current leader:"),
			}
		case l.Command.Name() == "status":
			return []suggest.Hint{renamed.Hint(whole), l.To("describe", member).Hint("For the details of " + member + ":")}
		}
		return []suggest.Hint{renamed.Hint(whole)}
	})
}

// clusterForMemberError is for a cluster's name in the place of a member's.
func clusterForMemberError(cluster string) error {
	return suggest.With(fmt.Errorf("%s is a cluster, not a member", cluster), func(l suggest.Line) []suggest.Hint {
		return []suggest.Hint{l.To("status", cluster).Hint("To see the cluster and the names of its members:")}
	})
}

// suggestMember adds hints to the error of a repair that names a cluster, but no member. A member is suggested only for
// a replacement, only if all other members are healthy, and only if the cluster has quorum.
func (o *taskOptions) suggestMember(c *model.Cluster, err error) error {
	if name, is := errors.AsType[*failure.NameError](err); !is || name.Name != "" {
		return err
	}
	return suggest.With(err, func(l suggest.Line) []suggest.Hint {
		report := health.Judge(*c, health.Options{Now: o.serverNow()})
		broken := slices.DeleteFunc(report.Members, func(m health.MemberReport) bool { return m.Health == state.Healthy })
		isOneBroken := len(broken) == 1 && broken[0].Health == state.Unhealthy && report.Verdict == verdict.Degraded
		doctor := l.To("doctor", l.Args...)
		switch {
		case len(broken) == 0:
			return []suggest.Hint{doctor.Hint("All members are healthy. To check the cluster for other problems:")}
		case isOneBroken && o.kind.typ == task.Replace:
			name := broken[0].Name
			return []suggest.Hint{doctor.Hint(name + " is unhealthy. To see why:"), l.WithArgs(name).Hint("To replace " + name + ":")}
		}
		return []suggest.Hint{doctor.Hint(findBrokenMember)}
	})
}
