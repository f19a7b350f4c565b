package newcluster

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Users often scale a broken cluster to zero, so the replicas no longer show its size. The size must then come from the data. If too few
// members were restored, applying the user's manifest would start the remaining members as a second cluster.

// Size returns the number of members of the restored cluster.
func Size(v *restore.View) int {
	if v.DesiredReplicas() > 0 {
		return v.DesiredReplicas()
	}
	size := len(v.Members)
	for _, m := range v.Members {
		size = max(size, replicaIndex(v, m.Name)+1)
	}
	// Once the task has begun to build data, keep the recorded members, which a snapshot may have added to. Changing the members deletes the worker
	// that has read the snapshot, so the size would otherwise fall back to this list.
	if d := datasource.NewestMemberList(v); d != nil && v.NewestAtRebuild == 0 {
		size = ReplicasFor(v, d.Voters)
	}
	// With restore --into, package clone creates one EtcdMember for each intended member. Without EtcdMembers, the task's members come from leftover PVCs,
	// which do not prove the intended size.
	if v.IsFresh() && v.Adopted {
		return size // A new cluster keeps the size that the user gave it.
	}
	// A snapshot may be older than a scale-out, so a snapshot can only add members. Members that were left out would bootstrap a second cluster.
	return coverOtherHistories(v, max(size, countSnapshotVoters(v)))
}

// coverOtherHistories raises a size until no side of a split keeps a quorum on PVCs above that size. Otherwise, applying the manifest would start
// that side again.
func coverOtherHistories(v *restore.View, size int) int {
	for _, h := range datasource.OtherHistories(v) {
		voters := h[0].Voters
		above := slices.DeleteFunc(slices.Clone(h), func(d *v1alpha1.RestoreData) bool {
			return replicaIndex(v, d.Member) < size || !history.MayBeVoter(d, voters)
		})
		if len(above) >= model.Quorum(len(voters)) {
			size = max(size, ReplicasFor(v, voters))
		}
	}
	return size
}

// ReplicasFor returns the number of replicas that are needed to run the voters. A StatefulSet has no gaps, so a member that was being replaced counts
// too.
func ReplicasFor(v *restore.View, voters []v1alpha1.RestoreVoter) (replicas int) {
	for _, voter := range voters {
		replicas = max(replicas, replicaIndex(v, voter.Name)+1)
	}
	if v.Druid && replicas > 0 {
		return replicas // During a migration, the other voters run in another Kubernetes cluster.
	}
	return max(replicas, len(voters))
}

// CountFormerVoters returns the number of voters in the newest data, or 0 if that number is unknown.
func CountFormerVoters(v *restore.View) int {
	if d := datasource.NewestMemberList(v); d != nil {
		return cmp.Or(countSnapshotVoters(v), len(d.Voters))
	}
	return countSnapshotVoters(v)
}

// countSnapshotVoters returns the number of voters in an external source. It returns 0 if the number is unknown, or if a member's data is at least as
// new. It also returns 0 for etcd-druid's backup, whose member list is written by the sidecar.
func countSnapshotVoters(v *restore.View) int {
	read := datasource.Sender(v).Maker.Made.From
	isSnapshot := datasource.IsExternal(v) && !datasource.IsBackup(v)
	if d := datasource.NewestMemberList(v); !isSnapshot || (d != nil && d.Revision >= read.Revision) {
		return 0
	}
	return read.Voters
}

// IsSmaller reports whether the restored cluster has fewer voters than the user's manifest may specify.
// A fresh, adopted cluster is exempt, because the former voters belong to the cluster that is copied, and not to the new cluster's manifest.
func IsSmaller(v *restore.View, s *v1alpha1.RestoreStatement) bool {
	return s != nil && s.FormerVoters > s.Voters && !(v.IsFresh() && v.Adopted)
}
