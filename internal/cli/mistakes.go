package cli

import (
	"slices"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/suggest"
)

// markUsageErrors marks the errors of the argument checks of a command and all subcommands.
func markUsageErrors(cmd *cobra.Command) {
	if check := cmd.Args; check != nil {
		cmd.Args = func(cmd *cobra.Command, args []string) error { return suggest.Usage(check(cmd, args)) }
	}
	for _, sub := range cmd.Commands() {
		markUsageErrors(sub)
	}
}

// guideFor returns a function that parses the command line. The line is parsed only after a mistake.
func guideFor(f *invocation.Factory, root *cobra.Command, args []string) func() suggest.Guide {
	return func() suggest.Guide {
		line := suggest.Parse(root, args)
		return suggest.Guide{Line: line, Lookup: nameLookup{f, line.Command}}
	}
}

// nameLookup implements suggest.Lookup with the requests of shell completion.
type nameLookup struct {
	factory *invocation.Factory
	cmd     *cobra.Command
}

func (n nameLookup) Namespace() string {
	namespace, _ := n.factory.Namespace() // The command has already reported that error.
	return namespace
}

func (n nameLookup) Clusters() []string {
	names, _ := reading.ValidClusterArgs(n.factory)(n.cmd, nil, "")
	return names
}

func (n nameLookup) NamespacesOf(cluster string) (namespaces []string) {
	for _, key := range reading.ListClusters(n.cmd, n.factory, "", metav1.ListOptions{FieldSelector: "metadata.name=" + cluster}) {
		if key.Name == cluster {
			namespaces = append(namespaces, key.Namespace)
		}
	}
	slices.Sort(namespaces)
	return slices.Compact(namespaces)
}
