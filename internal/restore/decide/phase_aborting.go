package decide

import (
	"cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Until the point of no return, a restore has only read the old volumes. An abort can therefore undo the restore by starting the members again.

// decideAborting starts the stopped members with their old data, and cleans up. A failing task takes the same steps, but only cleans up after the
// point of no return.
func decideAborting(v *restore.View) *decision.Decision {
	if v.HasStoppedMembers() && v.Set.Gated && !v.VolumesRecorded {
		// The members stay stopped if the cluster was already scaled to zero, or if a start could lose data.
		if ReplicasToStart(v) == 0 {
			return decision.WithRemark(restore.Act(restore.StartMembers, "", v.Set.UID, "remove the scheduling gate"), "; the members stay stopped")
		}
		return restore.Act(restore.StartMembers, "", v.Set.UID, "start the members with their old data")
	}
	// Under OrderedReady, the StatefulSet controller waits for the first pod, which may need the other pods to become ready.
	if d := createBlockedPod(v); d != nil && !v.VolumesRecorded {
		return d
	}
	aborted := &decision.Decision{Kind: decision.KindDone, Reason: v1alpha1.TaskReasonAborted, Message: "the restore was aborted, and the members keep their old volumes"}
	return cmp.Or(releaseCluster(v), checkOldDataAfterAbort(v), aborted)
}
