package decide

import (
	"cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorecheck"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
)

// The new data is complete, but the members' PVCs are still bound to the old volumes. No member starts before all PVCs are switched, because
// members with old data and members with new data would be two clusters behind one Service.

// decidePlacing binds the PVCs of all members to the new volumes, and then starts all members.
func decidePlacing(v *restore.View) *decision.Decision {
	// The gate is lost if a tool replaces the StatefulSet. Members could then start on their old volumes.
	if !v.Set.Gated {
		if !v.AreVolumesPlaced() {
			return stopAgain(v.Set.UID)
		}
		// Someone has removed the gate. The step is still needed, because the admission policy admits pods only after the step.
		return startRestoredMembers(v)
	}
	if d := restorecheck.WhilePlacing.Check(v); d != nil {
		return d
	}
	// The workers use the temporary PVCs, which must be deleted before the new volumes can be bound again.
	for _, m := range v.Members {
		if m.Maker.Exists || m.Standby.Exists {
			return restore.Act(restore.RemoveWorkers, "", "", "delete the pods that have made the new data")
		}
	}
	if !v.AreVolumesPlaced() {
		return restore.Act(restore.PlaceVolumes, "", "", "give the members their new volumes, and keep the old ones")
	}
	if v.Hibernated {
		return decision.WithRemark(restore.Act(restore.StartMembers, "", v.Set.UID, "remove the scheduling gate"),
			"; the restored members start when the cluster wakes up")
	}
	return startRestoredMembers(v)
}

func startRestoredMembers(v *restore.View) *decision.Decision {
	return cmp.Or(restorecheck.BeforeStarting.Check(v), restore.Act(restore.StartMembers, "", v.Set.UID, "start the restored members"))
}
