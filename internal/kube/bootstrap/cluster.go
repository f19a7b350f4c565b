package bootstrap

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Cluster is a cluster to bootstrap, and its initial members.
type Cluster struct {
	Key model.Key
	// Members are the names of the initial members' EtcdMembers.
	Members []string
}

// onlyOnce is why most bootstraps are refused.
const onlyOnce = "a cluster is bootstrapped only once, so nothing was changed"

// CheckRecord refuses a record that does not let this bootstrap continue.
func (c Cluster) CheckRecord(record *unstructured.Unstructured) error {
	name, data, namespace := kubeapi.ObjectName(record), Data(record), c.Key.Namespace
	switch {
	case !IsRecord(record, c.Key):
		return refusef("%s in namespace %s exists and is not the bootstrap record of %s, so nothing was changed. The ConfigMap has label %s=%q and %s %q. "+
			"Find out who uses the ConfigMap", name, namespace, c.Key.Resource(), v1alpha1.LabelComponent, record.GetLabels()[v1alpha1.LabelComponent], v1alpha1.BootstrapKeyClusterRef, data[v1alpha1.BootstrapKeyClusterRef])
	case IsComplete(record) && data[v1alpha1.BootstrapKeyMembers] == "":
		return refusef("%s in namespace %s records an existing cluster of %s (recorded by %s): %s. %s",
			name, namespace, c.Key.Resource(), MadeBy(record), onlyOnce, c.HowToOverrule())
	case IsComplete(record):
		what := "the bootstrap permits of " + c.Key.Resource() + " were given"
		if data[v1alpha1.BootstrapKeyClusterID] != "" {
			what = c.Key.Resource() + " was bootstrapped"
		}
		return refusef("%s in namespace %s records that %s by %s: %s. %s", name, namespace, what, MadeBy(record), onlyOnce, c.HowToOverrule())
	case record.GetDeletionTimestamp() != nil:
		return fmt.Errorf("cannot bootstrap %s: %s in namespace %s is being deleted. Wait until the ConfigMap is gone", c.Key.Resource(), name, namespace)
	case data[v1alpha1.BootstrapKeyMembers] != recordedMembers(c.Members):
		return refusef("%s in namespace %s records that the bootstrap of %s was begun by %s with %s, but now the members are %s, so nothing was changed. "+
			"Set spec.replicas and spec.ordinals back to their earlier values", name, namespace, c.Key.Resource(), MadeBy(record),
			plural.Enumerate(strings.Split(data[v1alpha1.BootstrapKeyMembers], ",")), plural.Enumerate(c.Members))
	}
	return nil
}

// HowToOverrule tells the user how to start a new cluster in place of an old one.
func (c Cluster) HowToOverrule() string {
	return fmt.Sprintf("To discard all data of the cluster permanently, delete the EtcdMembers and PVCs of %s, run '%s', and adopt with --bootstrap again",
		c.Key.Resource(), advice.Kubectl("delete configmap").In(c.Key.Namespace).With("", RecordName(c.Key)).With("--ignore-not-found"))
}

// CheckMember refuses an EtcdMember that has been in a cluster, unless this bootstrap created that cluster. The caller must check all
// EtcdMembers of the cluster, including any without a replica. record is nil if there is no record yet.
func (c Cluster) CheckMember(m, record *unstructured.Unstructured) error {
	permit := ""
	if record != nil {
		permit = string(record.GetUID())
	}
	field := func(path ...string) string {
		s, _, _ := unstructured.NestedString(m.Object, path...)
		return s
	}
	namespace := c.Key.Namespace
	used, cluster, id := field("status", "bootstrapPermitUsed"), field("status", "clusterID"), field("status", "id")
	switch {
	case used != "" && used == permit:
		// The permit was used in this bootstrap, which was interrupted.
	case used != "":
		return existsf("%s in namespace %s has used bootstrap permit %s: %s. %s", kubeapi.ObjectName(m), namespace, used, onlyOnce, c.HowToOverrule())
	case id != "" || cluster != "":
		return existsf("%s in namespace %s has been member %s of cluster %s: %s. %s",
			kubeapi.ObjectName(m), namespace, cmp.Or(id, "unknown"), cmp.Or(cluster, "unknown"), onlyOnce, c.HowToOverrule())
	}
	given, has, _ := unstructured.NestedMap(m.Object, "spec", "bootstrap")
	if !has {
		return nil
	}
	members, _, _ := unstructured.NestedStringSlice(given, "initialCluster")
	if given["permit"] != permit || !slices.Equal(slices.Sorted(slices.Values(members)), slices.Sorted(slices.Values(c.Members))) {
		return refusef("%s in namespace %s has the permit of another bootstrap in spec.bootstrap (%v, with %s), so nothing was changed. "+
			"If that bootstrap never finished, delete the EtcdMember, which deletes no data, and adopt again", kubeapi.ObjectName(m), namespace, given["permit"], plural.Enumerate(members))
	}
	return nil
}

// Bootstrap returns the value for spec.bootstrap. The permit is omitted if the record has no UID, as in a dry run.
func (c Cluster) Bootstrap(record *unstructured.Unstructured) map[string]any {
	members := make([]any, 0, len(c.Members))
	for _, m := range c.Members {
		members = append(members, m)
	}
	bootstrap := map[string]any{"initialCluster": members}
	if permit := string(record.GetUID()); permit != "" {
		bootstrap["permit"] = permit
	}
	return bootstrap
}
