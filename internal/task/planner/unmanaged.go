package planner

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// buildUnmanaged returns a task for members without a StatefulSet, which only the plugin can carry out.
func buildUnmanaged(c *model.Cluster, r Request) (*v1alpha1.EtcdMemberTask, error) {
	if !r.Selector.Empty() {
		return nil, fmt.Errorf("%s has no EtcdMembers that -l could select. Specify the members by name", c.Key.Argument())
	}
	useIDsAsUIDs(c)
	var members []v1alpha1.TaskMember
	var names []string
	for _, m := range c.Members {
		names = append(names, m.Name)
		if len(r.Members) == 0 || slices.Contains(r.Members, m.Name) {
			members = append(members, v1alpha1.TaskMember{Name: m.Name, UID: v1alpha1.UID(cmp.Or(m.UID, pendingUID))})
		}
	}
	for _, name := range r.Members {
		if c.Member(name) == nil {
			return nil, fmt.Errorf("%s has no member %s. The cluster has %s", c.Key.Argument(), name, plural.Enumerate(names))
		}
	}
	return r.newTask(c, members)
}

// useIDsAsUIDs uses etcd's member IDs as the UIDs of members that cannot have EtcdMembers, so that a saved plan cannot be applied to another
// cluster.
func useIDsAsUIDs(c *model.Cluster) {
	if c.Unmanaged == "" {
		return
	}
	for i := range c.Members {
		c.Members[i].UID = c.Members[i].ID.Or("")
	}
}

// validate is task.Validate, but accepts a cluster without a workload.
func validate(t *v1alpha1.EtcdMemberTask) error {
	checked := *t
	checked.Spec.ClusterRef.Kind = cmp.Or(t.Spec.ClusterRef.Kind, v1alpha1.ClusterKind(model.KindStatefulSet))
	return task.Validate(&checked)
}
