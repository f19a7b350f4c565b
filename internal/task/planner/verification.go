package planner

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// WithoutAdoption returns the members for a task that only verifies a backup. Such a task records nothing in EtcdMembers, so a member without
// one is identified by its PVC, or is left out. The members stay Pending only if none can be identified.
func WithoutAdoption(c *model.Cluster, members []v1alpha1.TaskMember) []v1alpha1.TaskMember {
	identified := slices.Clone(members)
	for i, named := range identified {
		if m := c.Member(named.Name); named.UID == pendingUID && m != nil && m.Claim.Value.UID != "" {
			identified[i].UID = v1alpha1.UID(m.Claim.Value.UID)
		}
	}
	if identified = slices.DeleteFunc(identified, func(m v1alpha1.TaskMember) bool { return m.UID == pendingUID }); len(identified) == 0 {
		return members
	}
	return identified
}
