package restorecheck

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// CheckSupported refuses a cluster or a request that a restore cannot handle. After the point of no return, the task waits instead, because ending
// the task would leave some members with new data and other members with old data.
func CheckSupported(v *restore.View) *decision.Decision {
	d := supportedCluster.Check(v)
	if d == nil {
		d = AddOtherRefusals(v, supportedSettings.Check(v))
	}
	if d != nil && v.VolumesRecorded {
		d.Kind = decision.KindWait
	}
	return d
}

// checkArchiveMode requires that the old volumes are retained.
// The API has other modes, but a restore does not implement them. The old volumes may have the only copy of writes that the source lacks.
func checkArchiveMode(v *restore.View) *decision.Decision {
	if v.Request.Archive.Mode != v1alpha1.ArchiveRetainVolume {
		return restore.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNotSupported,
			"a restore supports only archive mode %s, which keeps the old volumes. Create the task again with that mode", v1alpha1.ArchiveRetainVolume)
	}
	return nil
}

// checkStatefulSetExists requires the StatefulSet, which provides the templates for the pods and the PVCs.
func checkStatefulSetExists(v *restore.View) *decision.Decision {
	if !v.Set.Exists {
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonNoStatefulSet, "there is no StatefulSet. Create the StatefulSet again from "+
			"your manifest, with replicas: 0")
	}
	return nil
}

// checkMembersHaveClaims requires that every member keeps its data on a PVC.
func checkMembersHaveClaims(v *restore.View) *decision.Decision {
	if slices.ContainsFunc(v.Members, func(m restore.Member) bool { return len(m.Claims) == 0 }) {
		return restore.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNoClaims, "the members have no PVCs, so their data would be lost with their pods. Do not delete any pod. Restore into a new StatefulSet that has PVCs")
	}
	return nil
}

// checkOrdinalCount requires that the task's status can list the data of every ordinal.
// Skipping an ordinal could hide the newest data.
func checkOrdinalCount(v *restore.View) *decision.Decision {
	if len(v.All()) > restore.MaxMembers {
		return restore.Refuse(safety.RuleStateLoss, v1alpha1.TaskReasonNotSupported,
			"%d ordinals have PVCs or pods, but a restore reads at most %d. Delete only the PVCs and pods that you no longer need",
			len(v.All()), restore.MaxMembers)
	}
	return nil
}

// checkClaimsSurviveScaleIn requires that the PVCs are kept when the StatefulSet is scaled to zero.
// A restore stops the members in that way, so whenScaled: Delete would delete the PVCs that the restore needs to read.
func checkClaimsSurviveScaleIn(v *restore.View) *decision.Decision {
	if v.Set.DeletesClaims {
		return toRefusal(safety.Stop{ClaimsDeleted: true}.Check())
	}
	return nil
}
