package planner

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// pendingUID is the placeholder in a planned task for the UID of an EtcdMember that does not exist yet. The controller rejects such a task,
// like any task with a wrong UID.
const pendingUID = "not-created-yet"

// withPending returns a copy of a cluster in which every desired member has a UID.
func withPending(c *model.Cluster) *model.Cluster {
	assumed := *c
	assumed.Members = slices.Clone(c.Members)
	desired := slices.Collect(c.DesiredPods())
	for i := range assumed.Members {
		if m := &assumed.Members[i]; m.UID == "" && slices.Contains(desired, m.Pod) {
			m.UID = pendingUID
		}
	}
	return &assumed
}

// Pending returns the members of a planned task whose EtcdMembers must be created before the task.
func Pending(t *v1alpha1.EtcdMemberTask) []string {
	var names []string
	for _, m := range t.Spec.Members {
		if m.UID == pendingUID {
			names = append(names, m.Name)
		}
	}
	return names
}

// SetUIDs fills in the UIDs of a task's pending members from a map by member name. Members that are missing from the map stay pending.
func SetUIDs(t *v1alpha1.EtcdMemberTask, uids map[string]string) {
	for i := range t.Spec.Members {
		if m := &t.Spec.Members[i]; m.UID == pendingUID && uids[m.Name] != "" {
			m.UID = v1alpha1.UID(uids[m.Name])
		}
	}
}
