package reading

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// assemble returns the clusters in a set. A StatefulSet from candidates is included only if the argument matches no other cluster and no
// member.
func (o *Reader) assemble(set *source.Set) []model.Cluster {
	named := o.statefulSets()
	clusters := set.Clusters(named...)
	more := len(named)
	for name, sets := range o.Candidates {
		kind, cluster, err := sharedflags.ParseClusterArg(name)
		if !slices.ContainsFunc(clusters, func(c model.Cluster) bool {
			if !o.isClusterRequested(&c) {
				return false
			}
			named := err == nil && sharedflags.ClusterArg{Kind: kind, Name: cluster}.Matches(sharedflags.NewFound(&c))
			return named || slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.Name == name })
		}) {
			for _, s := range sets {
				named = append(named, model.Key{Namespace: o.InNamespace, Kind: model.KindStatefulSet, Name: s})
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
func (o *Reader) isClusterRequested(c *model.Cluster) bool {
	inNamespace := o.InNamespace == "" || c.Key.Namespace == o.InNamespace
	all := len(o.Clusters) == 0 || o.Drain != ""
	return inNamespace && (all || slices.ContainsFunc(o.Clusters, func(a sharedflags.ClusterArg) bool { return a.Matches(sharedflags.NewFound(c)) }))
}

// statefulSets returns the StatefulSets that the cluster arguments may refer to. For a StatefulSet without EtcdMembers, the argument may be
// the only sign that the pods run etcd.
func (o *Reader) statefulSets() []model.Key {
	var keys []model.Key
	for _, a := range o.Clusters {
		if a.Kind != model.KindEtcd {
			keys = append(keys, model.Key{Namespace: o.InNamespace, Kind: model.KindStatefulSet, Name: a.Name})
		}
	}
	return keys
}

// statefulSetNames returns the names of all StatefulSets that the arguments may refer to, either directly or through the name of a member.
func (o *Reader) statefulSetNames() []string {
	var names []string
	for _, key := range o.statefulSets() {
		names = append(names, key.Name)
	}
	for _, sets := range o.Candidates {
		names = append(names, sets...)
	}
	return names
}

// needsDiscovery reports whether to search for clusters that no EtcdMember, Etcd or argument refers to. An argument without a kind also needs
// the search, because a cluster of static pods has no kind.
func (o *Reader) needsDiscovery() bool {
	return len(o.Clusters) == 0 || o.Drain != "" || slices.ContainsFunc(o.Clusters, func(a sharedflags.ClusterArg) bool { return a.Kind == "" })
}

// AddCandidates records the StatefulSets that a name may refer to, as a cluster or as a member. A member has the name of its pod, which is
// the StatefulSet's name and an ordinal.
func (o *Reader) AddCandidates(name string, cluster, member bool) {
	var sets []string
	if kind, n, err := sharedflags.ParseClusterArg(name); cluster && err == nil && kind != model.KindEtcd {
		sets = append(sets, n)
	}
	if i := strings.LastIndexByte(name, '-'); member && i > 0 && !strings.Contains(name, "/") {
		if _, isPod := model.Ordinal(name[:i], name); isPod {
			sets = append(sets, name[:i])
		}
	}
	if o.Candidates == nil {
		o.Candidates = map[string][]string{}
	}
	o.Candidates[name] = sets
}

// CheckClustersFound returns an error if a named cluster was not found. If some objects could not be read, the cluster may exist, and the error
// says so.
func (o *Reader) CheckClustersFound() error {
	var names []string
	first, onlyEtcds := "", true
	for _, a := range o.Clusters {
		if slices.ContainsFunc(o.Found, a.Matches) {
			continue
		}
		if of, ok := o.Members[a.Name]; ok && a.Kind == "" {
			return memberForClusterError(a.Name, of)
		}
		if err := o.ListError(a.Kind); err != nil {
			return fmt.Errorf("can't check whether etcd cluster %s exists%s: %w%s",
				model.Key{Kind: a.Kind, Name: a.Name}.Argument(), o.ScopeSuffix(), err, kubeapi.Hint(err))
		}
		names = append(names, model.Key{Kind: a.Kind, Name: a.Name}.Argument())
		first, onlyEtcds = cmp.Or(first, a.Name), onlyEtcds && a.Kind == model.KindEtcd
	}
	if len(names) == 0 {
		return nil
	}
	what := "no etcd cluster " + strings.Join(names, ", ") + o.ScopeSuffix()
	if onlyEtcds {
		what += ": no Etcd of etcd-druid has that name; leave out etcd/ to find a StatefulSet, too"
	}
	known := o.KnownNames(failure.Cluster)
	if o.TakesMember {
		known = append(known, o.KnownNames(failure.Member)...)
	}
	return failure.Unknownf(failure.Cluster, first, known, "%s", what)
}

// CheckClustersExist returns an error unless a cluster of each name exists.
func (o *Reader) CheckClustersExist(ctx context.Context, names []string) error {
	if err := o.Complete(names); err != nil {
		return err
	}
	if _, _, err := o.Observe(ctx); err != nil {
		return err
	}
	return o.CheckClustersFound()
}

// NoResourcesMessage returns exactly what kubectl prints if there are no objects, because scripts compare it.
func (o *Reader) NoResourcesMessage() string {
	switch {
	case len(o.Files) > 0:
		return "No resources found" + o.ScopeSuffix() + "."
	case o.InNamespace == "":
		return "No resources found"
	default:
		return "No resources found in " + screen.Sanitize(o.InNamespace) + " namespace."
	}
}

func (o *Reader) ScopeSuffix() string {
	switch {
	case len(o.Files) > 0:
		return " in the files"
	case o.InNamespace == "":
		return ""
	default:
		return " in namespace " + o.InNamespace
	}
}

// HasSeveralNamespaces reports whether the output can span several namespaces, and must therefore show the namespace of each cluster.
func (o *Reader) HasSeveralNamespaces() bool { return o.InNamespace == "" && o.Live.Direct == nil }

// FindMember returns the member with a name, and its cluster.
func (o *Reader) FindMember(reports []health.Report, name string) (health.Report, health.MemberReport, error) {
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
		if kind, cluster, err := sharedflags.ParseClusterArg(name); err == nil && slices.ContainsFunc(o.Found, sharedflags.ClusterArg{Kind: kind, Name: cluster}.Matches) {
			return report, member, clusterForMemberError(name)
		}
		if err := o.ListError(""); err != nil {
			return report, member, fmt.Errorf("can't check whether member %s exists%s: %w%s", name, o.ScopeSuffix(), err, kubeapi.Hint(err))
		}
		return report, member, failure.Unknownf(failure.Member, name, o.KnownNames(failure.Member), "no member %s%s", name, o.ScopeSuffix())
	default:
		return report, member, fmt.Errorf("several members are named %s: one of %s in namespace %s, and one of %s in namespace %s; choose one with --namespace",
			name, clusters[0].Argument(), clusters[0].Namespace, clusters[1].Argument(), clusters[1].Namespace)
	}
}

// OnlyCluster reads the named cluster, and fails unless exactly one cluster matches.
func (o *Reader) OnlyCluster(ctx context.Context) (*model.Cluster, error) {
	clusters, _, err := o.Observe(ctx)
	if err != nil {
		return nil, err
	}
	if err := o.CheckClustersFound(); err != nil {
		return nil, err
	}
	if len(clusters) != 1 {
		return nil, fmt.Errorf("%d clusters have that name: use etcd/NAME or sts/NAME", len(clusters))
	}
	return &clusters[0], nil
}
