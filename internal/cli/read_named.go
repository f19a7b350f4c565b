package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

type clusterArg struct {
	kind model.Kind
	name string
}

// foundCluster has the properties of a cluster that arguments are matched against.
type foundCluster struct {
	key model.Key
	// hasStatefulSet is true if the cluster has a StatefulSet of the same name. An Etcd's StatefulSet has the Etcd's name.
	hasStatefulSet bool
}

func newFound(c *model.Cluster) foundCluster { return foundCluster{c.Key, !c.NoSet} }

func (a clusterArg) matches(c foundCluster) bool {
	anyKind := a.kind == "" || c.key.Kind == ""
	byItsSet := a.kind == model.KindStatefulSet && c.hasStatefulSet
	return a.name == c.key.Name && (anyKind || a.kind == c.key.Kind || byItsSet)
}

// assemble returns the clusters in a set. A StatefulSet from candidates is included only if the argument matches no other cluster and no
// member.
func (o *readOptions) assemble(set *source.Set) []model.Cluster {
	named := o.statefulSets()
	clusters := set.Clusters(named...)
	more := len(named)
	for name, sets := range o.candidates {
		kind, cluster, err := parseClusterArg(name)
		if !slices.ContainsFunc(clusters, func(c model.Cluster) bool {
			if !o.isClusterRequested(&c) {
				return false
			}
			named := err == nil && clusterArg{kind, cluster}.matches(newFound(&c))
			return named || slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.Name == name })
		}) {
			for _, s := range sets {
				named = append(named, model.Key{Namespace: o.namespace, Kind: model.KindStatefulSet, Name: s})
			}
		}
	}
	if len(named) == more {
		return clusters
	}
	known := set.Problems // The second call to Clusters adds the same problems again.
	clusters = set.Clusters(named...)
	set.Problems = known
	return clusters
}

// isClusterRequested reports whether a cluster is requested. With --drain, all clusters are requested, and arguments only add StatefulSets that would
// not be recognized.
func (o *readOptions) isClusterRequested(c *model.Cluster) bool {
	inNamespace := o.namespace == "" || c.Key.Namespace == o.namespace
	all := len(o.clusters) == 0 || o.drain != ""
	return inNamespace && (all || slices.ContainsFunc(o.clusters, func(a clusterArg) bool { return a.matches(newFound(c)) }))
}

// statefulSets returns the StatefulSets that the cluster arguments may refer to. For a StatefulSet without EtcdMembers, the argument may be
// the only sign that the pods run etcd.
func (o *readOptions) statefulSets() []model.Key {
	var keys []model.Key
	for _, a := range o.clusters {
		if a.kind != model.KindEtcd {
			keys = append(keys, model.Key{Namespace: o.namespace, Kind: model.KindStatefulSet, Name: a.name})
		}
	}
	return keys
}

// statefulSetNames returns the names of all StatefulSets that the arguments may refer to, either directly or through the name of a member.
func (o *readOptions) statefulSetNames() []string {
	var names []string
	for _, key := range o.statefulSets() {
		names = append(names, key.Name)
	}
	for _, sets := range o.candidates {
		names = append(names, sets...)
	}
	return names
}

// needsDiscovery reports whether to search for clusters that no EtcdMember, Etcd or argument refers to. An argument without a kind also needs
// the search, because a cluster of static pods has no kind.
func (o *readOptions) needsDiscovery() bool {
	return len(o.clusters) == 0 || o.drain != "" || slices.ContainsFunc(o.clusters, func(a clusterArg) bool { return a.kind == "" })
}

// addCandidates records the StatefulSets that a name may refer to, as a cluster or as a member. A member has the name of its pod, which is
// the StatefulSet's name and an ordinal.
func (o *readOptions) addCandidates(name string, cluster, member bool) {
	var sets []string
	if kind, n, err := parseClusterArg(name); cluster && err == nil && kind != model.KindEtcd {
		sets = append(sets, n)
	}
	if i := strings.LastIndexByte(name, '-'); member && i > 0 && !strings.Contains(name, "/") {
		if _, isPod := model.Ordinal(name[:i], name); isPod {
			sets = append(sets, name[:i])
		}
	}
	if o.candidates == nil {
		o.candidates = map[string][]string{}
	}
	o.candidates[name] = sets
}

// checkClustersFound returns an error if a named cluster was not found. If some objects could not be read, the cluster may exist, and the error
// says so.
func (o *readOptions) checkClustersFound() error {
	var names []string
	first, onlyEtcds := "", true
	for _, a := range o.clusters {
		if slices.ContainsFunc(o.found, a.matches) {
			continue
		}
		if of, ok := o.members[a.name]; ok && a.kind == "" {
			return memberForClusterError(a.name, of)
		}
		if err := o.listError(a.kind); err != nil {
			return fmt.Errorf("can't check whether etcd cluster %s exists%s: %w%s",
				model.Key{Kind: a.kind, Name: a.name}.Argument(), o.scopeSuffix(), err, kubeapi.Hint(err))
		}
		names = append(names, model.Key{Kind: a.kind, Name: a.name}.Argument())
		first, onlyEtcds = cmp.Or(first, a.name), onlyEtcds && a.kind == model.KindEtcd
	}
	if len(names) == 0 {
		return nil
	}
	what := "no etcd cluster " + strings.Join(names, ", ") + o.scopeSuffix()
	if onlyEtcds {
		what += ": no Etcd of etcd-druid has that name; leave out etcd/ to find a StatefulSet, too"
	}
	known := o.knownNames(failure.Cluster)
	if o.takesMember {
		known = append(known, o.knownNames(failure.Member)...)
	}
	return failure.Unknownf(failure.Cluster, first, known, "%s", what)
}

// checkClustersExist returns an error unless a cluster of each name exists.
func (o *readOptions) checkClustersExist(ctx context.Context, names []string) error {
	if err := o.complete(names); err != nil {
		return err
	}
	if _, _, err := o.observe(ctx); err != nil {
		return err
	}
	return o.checkClustersFound()
}

// noResourcesMessage returns exactly what kubectl prints if there are no objects, because scripts compare it.
func (o *readOptions) noResourcesMessage() string {
	switch {
	case len(o.Files) > 0:
		return "No resources found" + o.scopeSuffix() + "."
	case o.namespace == "":
		return "No resources found"
	default:
		return "No resources found in " + screen.Sanitize(o.namespace) + " namespace."
	}
}

func (o *readOptions) scopeSuffix() string {
	switch {
	case len(o.Files) > 0:
		return " in the files"
	case o.namespace == "":
		return ""
	default:
		return " in namespace " + o.namespace
	}
}

// hasSeveralNamespaces reports whether the output can span several namespaces, and must therefore show the namespace of each cluster.
func (o *readOptions) hasSeveralNamespaces() bool { return o.namespace == "" && o.live.direct == nil }

// findMember returns the member with a name, and its cluster.
func (o *readOptions) findMember(reports []health.Report, name string) (health.Report, health.MemberReport, error) {
	var clusters []model.Key
	var report health.Report
	var member health.MemberReport
	for _, r := range reports {
		for _, m := range r.Members {
			if m.Name == name {
				report, member = r, m
				clusters = append(clusters, r.Key)
			}
		}
	}
	switch len(clusters) {
	case 1:
		return report, member, nil
	case 0:
		if kind, cluster, err := parseClusterArg(name); err == nil && slices.ContainsFunc(o.found, clusterArg{kind, cluster}.matches) {
			return report, member, clusterForMemberError(name)
		}
		if err := o.listError(""); err != nil {
			return report, member, fmt.Errorf("can't check whether member %s exists%s: %w%s", name, o.scopeSuffix(), err, kubeapi.Hint(err))
		}
		return report, member, failure.Unknownf(failure.Member, name, o.knownNames(failure.Member), "no member %s%s", name, o.scopeSuffix())
	default:
		return report, member, fmt.Errorf("several members are named %s: one of %s in namespace %s, and one of %s in namespace %s; choose one with --namespace",
			name, clusters[0].Argument(), clusters[0].Namespace, clusters[1].Argument(), clusters[1].Namespace)
	}
}
