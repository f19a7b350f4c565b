package member

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// IsPending reports whether the task names the member and has not begun to change the member.
func IsPending(m *view.Member) bool { return m.Task && m.Record.Phase == v1alpha1.TaskMemberPending }

// IsPodReplaced reports whether the pod from before the task is gone or terminating. A pod that cannot be read counts as replaced, so that the
// task does not pause or end while the member may be down.
func IsPodReplaced(m *view.Member) bool {
	return m.Pod.Unknown || !m.Pod.Exists || m.Pod.Terminating || m.Pod.UID != m.Record.OldPod
}

// IsHeldAndStopped reports whether no container of the member runs, and the hold prevents a new pod from starting.
func IsHeldAndStopped(m *view.Member) bool { return m.Copy.Pod.Held && m.Copy.Pod.Ended }

// HasCurrentCopy reports whether the last pass of the copy was completed after the member had stopped, and the member has not run since.
func HasCurrentCopy(m *view.Member) bool {
	// Completed is the UID of the stopped pod for which the last pass was made. Any later pod may have written to the old volumes.
	return IsHeldAndStopped(m) && m.Copy.Copier.Completed == m.Copy.Pod.UID
}

// IsOnOldVolumes reports whether each PVC of the member is bound to its old volume.
func IsOnOldVolumes(m *view.Member) bool {
	return isBoundTo(m, func(v view.Volumes) string { return v.Old })
}

// IsOnNewVolumes reports whether each PVC of the member is bound to its new volume.
func IsOnNewVolumes(m *view.Member) bool {
	return isBoundTo(m, func(v view.Volumes) string { return v.New })
}

// isBoundTo reports whether each PVC of the member is bound to the selected volume, and is not being deleted.
func isBoundTo(m *view.Member, volume func(view.Volumes) string) bool {
	return !slices.ContainsFunc(m.Copy.Claims, func(c model.CopiedClaim) bool {
		return !c.Claim.Bound || c.Claim.Deleting || c.Claim.Volume != volume(m.Record.Volumes[c.Claim.Name])
	})
}

// HasClaimOnNewVolume reports whether at least one PVC is bound to its new volume. The member may have written to that volume, unless the member was
// held all the time.
func HasClaimOnNewVolume(m *view.Member) bool {
	return slices.ContainsFunc(m.Copy.Claims, func(c model.CopiedClaim) bool {
		return c.Claim.Bound && c.Claim.Volume == m.Record.Volumes[c.Claim.Name].New
	})
}
