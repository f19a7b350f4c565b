package sharedflags

import (
	"fmt"
	"strings"

	apivalidation "k8s.io/apimachinery/pkg/api/validation"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ClusterKinds maps what may precede the slash in a cluster argument to a kind, in lower case: kubectl's resource, kind and
// short names, with or without group and version.
var ClusterKinds = map[string]model.Kind{
	"etcd":                                model.KindEtcd,
	"etcds":                               model.KindEtcd,
	"etcd.druid.gardener.cloud":           model.KindEtcd,
	"etcds.druid.gardener.cloud":          model.KindEtcd,
	"etcd.v1alpha1.druid.gardener.cloud":  model.KindEtcd,
	"etcds.v1alpha1.druid.gardener.cloud": model.KindEtcd,
	"sts":                                 model.KindStatefulSet,
	"statefulset":                         model.KindStatefulSet,
	"statefulsets":                        model.KindStatefulSet,
	"statefulset.apps":                    model.KindStatefulSet,
	"statefulsets.apps":                   model.KindStatefulSet,
	"statefulset.v1.apps":                 model.KindStatefulSet,
	"statefulsets.v1.apps":                model.KindStatefulSet,
}

// ParseClusterArg parses NAME or KIND/NAME. The kind is empty if the argument has none.
func ParseClusterArg(arg string) (kind model.Kind, name string, err error) {
	typ, name, hasKind := strings.Cut(arg, "/")
	if !hasKind {
		name = arg
	} else if kind = ClusterKinds[strings.ToLower(typ)]; kind == "" {
		return "", "", fmt.Errorf("%q does not name a cluster: unknown kind %q; use NAME, etcd/NAME or sts/NAME", arg, typ)
	}
	if name == "" {
		return "", "", fmt.Errorf("%q does not name a cluster: the name is missing; use NAME, etcd/NAME or sts/NAME", arg)
	}
	if problems := apivalidation.NameIsDNSSubdomain(name, false); len(problems) > 0 {
		return "", "", fmt.Errorf("%q does not name a cluster: %s", arg, strings.Join(problems, ", "))
	}
	return kind, name, nil
}

type ClusterArg struct {
	Kind model.Kind
	Name string
}

// FoundCluster has the properties of a cluster that arguments are matched against.
type FoundCluster struct {
	Key model.Key
	// HasStatefulSet is true if the cluster has a StatefulSet of the same name. An Etcd's StatefulSet has the Etcd's name.
	HasStatefulSet bool
}

func NewFound(c *model.Cluster) FoundCluster { return FoundCluster{c.Key, !c.NoSet} }

func (a ClusterArg) Matches(c FoundCluster) bool {
	anyKind := a.Kind == "" || c.Key.Kind == ""
	byItsSet := a.Kind == model.KindStatefulSet && c.HasStatefulSet
	return a.Name == c.Key.Name && (anyKind || a.Kind == c.Key.Kind || byItsSet)
}
