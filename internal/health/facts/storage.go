package facts

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These functions say whether a member's data survives the deletion of the pod. Many fixes recreate a pod, so advice must check this first.

// HasEphemeralData reports whether any member keeps data on an emptyDir, or on no volume at all.
func (fs *Facts) HasEphemeralData() bool {
	return slices.ContainsFunc(fs.Cluster.Members, func(m model.Member) bool { return IsEphemeral(m.PodState.Value) })
}

// HasDataOnNoVolume reports whether any member keeps data in the container's own file system, which even a restart of the container loses.
func (fs *Facts) HasDataOnNoVolume() bool {
	return slices.ContainsFunc(fs.Cluster.Members, func(m model.Member) bool { return m.PodState.Value.NoVolume })
}

// IsEphemeral reports whether a pod's data ends with the pod.
func IsEphemeral(p model.Pod) bool { return p.EmptyDir || p.NoVolume }

// HasDataOffClaim reports whether the member's database or WAL is not on a PVC.
func HasDataOffClaim(m model.Member) bool {
	return m.Unclaimed || IsEphemeral(m.PodState.Value) || m.PodState.Value.LogOffClaim
}
