package cli

import (
	"fmt"
	"strings"

	apivalidation "k8s.io/apimachinery/pkg/api/validation"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// clusterKinds maps what may precede the slash in a cluster argument to a kind, in lower case: kubectl's resource, kind and
// short names, with or without group and version.
var clusterKinds = map[string]model.Kind{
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

// parseClusterArg parses NAME or KIND/NAME. The kind is empty if the argument has none.
func parseClusterArg(arg string) (kind model.Kind, name string, err error) {
	typ, name, hasKind := strings.Cut(arg, "/")
	if !hasKind {
		name = arg
	} else if kind = clusterKinds[strings.ToLower(typ)]; kind == "" {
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
