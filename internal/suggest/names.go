package suggest

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// maxNames limits the names in one sentence.
const maxNames = 6

func shorten(names []string) []string {
	if len(names) <= maxNames {
		return names
	}
	return append(slices.Clone(names[:maxNames-1]), fmt.Sprintf("%d others", len(names)-maxNames+1))
}

// usesCurrentContext reports whether the command has read the Kubernetes cluster that a lookup would read.
func (l Line) usesCurrentContext() bool { return !l.has("filename", "endpoints", "contexts") }

// usesNamespace is like usesCurrentContext, but also requires that the command has read only one namespace.
func (l Line) usesNamespace() bool { return l.usesCurrentContext() && !l.has("all-namespaces") }

// forUnknownName returns the hints for an argument that names nothing.
func (g Guide) forUnknownName(e *failure.NameError) []Hint {
	known := slices.Clone(e.Known)
	if e.Noun == failure.Cluster && g.usesNamespace() {
		known = append(known, g.Lookup.Clusters()...)
	}
	slices.Sort(known)
	if known = slices.Compact(known); slices.Contains(known, e.Name) {
		return nil // The cluster exists, and lacks something else that the error names.
	}
	var hints []Hint
	if e.Noun != failure.Finding && g.usesNamespace() {
		hints = g.forOtherNamespace(e, len(known) > 0)
	}
	isListed := len(known) > 1 && strings.Contains(e.Error(), plural.Enumerate(known))
	names := near(e.Name, known)
	if len(names) == 0 && hints == nil && g.usesNamespace() {
		names = g.nearMembers(e.Name)
	}
	switch {
	case len(names) == 1:
		return append(hints, g.Rename(e.Name, names[0]).Hint(didYouMean(names[0])))
	case isListed:
		return hints
	case len(names) > 0:
		return append(hints, Hint{Text: didYouMean(shorten(names)...)})
	case hints != nil:
		return hints
	case len(known) > 0 && len(known) <= maxNames:
		return []Hint{{Text: fmt.Sprintf("Found %s: %s.", plural.Of(len(known), string(e.Noun)), plural.Enumerate(known))}}
	}
	return g.suggestList(e.Noun)
}

// nearMembers corrects the cluster's name within the name of a member.
func (g Guide) nearMembers(name string) (names []string) {
	if typed := podspec.TrimOrdinal(name); typed != name {
		for _, cluster := range mistyped(typed, g.Lookup.Clusters()) {
			names = append(names, cluster+name[len(typed):])
		}
	}
	return slices.DeleteFunc(names, func(n string) bool { return n == name })
}

// forOtherNamespace returns the hints for a name that is right, in a namespace that is wrong.
func (g Guide) forOtherNamespace(e *failure.NameError, namespaceExists bool) []Hint {
	namespace, cluster := g.Lookup.Namespace(), e.Name
	isFirst := len(g.Args) > 0 && (g.Args[0] == e.Name || strings.HasSuffix(g.Args[0], "/"+e.Name))
	var homes []string
	if isFirst && (e.Noun == failure.Cluster || e.Noun == failure.Member) {
		if homes = g.Lookup.NamespacesOf(cluster); len(homes) == 0 && podspec.TrimOrdinal(cluster) != cluster {
			cluster = podspec.TrimOrdinal(cluster)
			homes = g.Lookup.NamespacesOf(cluster)
		}
	}
	if slices.Contains(homes, namespace) {
		return nil
	}
	if e.Noun == failure.Member && cluster == e.Name && len(homes) > 0 { // The name is a cluster's.
		g.Line = g.To("status", g.Args[0])
	}
	var all []string
	if !namespaceExists {
		all = g.offeredValues("namespace")
	}
	missing := ""
	if len(all) > 0 && !slices.Contains(all, namespace) {
		missing = "Namespace " + namespace + " does not exist. "
		if similar := near(namespace, homes); len(similar) > 0 {
			homes = similar
		}
	}
	switch {
	case len(homes) == 1:
		return []Hint{g.WithFlag("namespace", homes[0]).Hint(fmt.Sprintf("%sCluster %s is in namespace %s:", missing, cluster, homes[0]))}
	case len(homes) > 1:
		return []Hint{g.WithFlag("namespace", "NAMESPACE").Hint(fmt.Sprintf("%sThere is a cluster %s in the namespaces %s. Choose one:",
			missing, cluster, plural.Enumerate(shorten(homes))))}
	case missing != "":
		return g.forMissingNamespace(all)
	case isFirst && slices.Contains(all, e.Name):
		return []Hint{g.WithArgs(g.Args[1:]...).WithFlag("namespace", e.Name).Hint(e.Name + " is a namespace. Pass it with -n:")}
	}
	return nil
}

// forMissingNamespace returns nil unless the list of all namespaces was read, and lacks the command's namespace.
func (g Guide) forMissingNamespace(all []string) []Hint {
	namespace := g.Lookup.Namespace()
	if len(all) == 0 || slices.Contains(all, namespace) {
		return nil
	}
	text := "Namespace " + namespace + " does not exist. "
	if names := near(namespace, all); len(names) == 1 {
		return []Hint{g.WithFlag("namespace", names[0]).Hint(text + didYouMean(names[0]))}
	}
	hints := g.suggestList(failure.Cluster)
	hints[0].Text = text + hints[0].Text
	return hints
}

// ForEmptyResult returns the hints for a command that has found nothing, or nil if no mistake explains that.
func (g Guide) ForEmptyResult() []Hint {
	if hints := g.forSingleDash(); hints != nil || !g.usesNamespace() {
		return hints
	}
	if hints := g.forMissingNamespace(g.offeredValues("namespace")); hints != nil || len(g.Args) != 1 {
		return hints
	}
	// A cluster that does not exist is no error for 'archive list', because archives outlive their cluster.
	if names := mistyped(g.Args[0], g.Lookup.Clusters()); len(names) == 1 && names[0] != g.Args[0] {
		return []Hint{g.WithArgs(names[0]).Hint(didYouMean(names[0]))}
	}
	return nil
}

// ForDefaultNamespace suggests searching all namespaces, unless the user has chosen where to search.
func (g Guide) ForDefaultNamespace() []Hint {
	if !g.usesNamespace() || g.has("namespace") {
		return nil
	}
	return []Hint{g.WithFlag("all-namespaces", "").Hint("To search all namespaces:")}
}

// forMissingName returns the hints for a command without its argument.
func (g Guide) forMissingName(e *failure.NameError) []Hint {
	if hints := g.forValue("cluster", false); hints != nil {
		return hints
	}
	if !g.usesNamespace() || g.Command.ValidArgsFunction == nil {
		return []Hint{g.Hint("For example:")}
	}
	names, _ := g.Command.ValidArgsFunction(g.Command, nil, "")
	names = slices.DeleteFunc(names, func(name string) bool { return strings.HasPrefix(name, "task/") })
	switch {
	case len(names) == 1 && e.Noun != failure.Member: // The name would be a whole cluster, which 'act hold' stops.
		return []Hint{g.WithArgs(names[0]).Hint(didYouMean(names[0]))}
	case len(names) > 1 && len(names) <= maxNames:
		return []Hint{g.Hint("Choose " + plural.Alternatives(names) + ":")}
	case len(names) == 0:
		if hints := g.forMissingNamespace(g.offeredValues("namespace")); hints != nil {
			return hints
		}
	}
	return append([]Hint{g.Hint("For example:")}, g.suggestList(e.Noun)...)
}

// listCommands has the command that lists the valid names.
var listCommands = map[failure.Noun]string{
	failure.Cluster: "clusters", failure.Member: "status", failure.Task: "rollout history",
	failure.Archive: "archive list", failure.Finding: "explain",
}

func (l Line) suggestList(noun failure.Noun) []Hint {
	list := l.To(listCommands[noun]).without("output", "selector", "watch", "exit-code", "namespace")
	if noun == failure.Finding {
		return []Hint{list.Hint("To list all findings:")}
	}
	if !list.has("all-namespaces", "endpoints") {
		list = list.WithFlag("all-namespaces", "")
	}
	return []Hint{list.Hint(fmt.Sprintf("To list the %ss in all namespaces:", noun))}
}
