package precondition

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/repair"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// checkVolumesCanBeMade requires that the requested volumes can be created (rule 16). If members get empty volumes, something must add them to the
// cluster again, and backups must be recent (rules 4 and 7).
func checkVolumesCanBeMade(s *state.State, _ *view.Member) *decision.Decision {
	claimless := s.Find(func(m *view.Member) bool { return member.IsPending(m) && member.IsRunningWithoutClaim(m) })
	// A StorageClass without a provisioner has a fixed supply of volumes. An empty supply only matters if a member has yet to take a volume.
	takesVolume := s.HasEffect(state.ReplacesData)
	if s.HasEffect(state.CopiesVolumes | state.CreatesEmptyClaims) {
		takesVolume = s.IsBeforeNextMember() // A member that has begun already has its volume.
	}
	// The copying pod mounts the old and the new volumes on the member's node, so the new StorageClass must allow that node.
	excluded := s.Find(func(m *view.Member) bool {
		return s.HasEffect(state.CopiesVolumes) && member.IsPending(m) && m.Unmountable != "" && s.NeedsChange(m)
	})
	objection := s.Storage.Objection
	if excluded != nil {
		objection = *safety.Volume{Member: excluded.Name, ExcludedNode: excluded.Unmountable}.Check()
		objection.Message += repair.AdviseMove(s)
	}
	switch {
	case claimless != nil:
		return decision.Refuse(safety.RuleRetainData, v1alpha1.TaskReasonNoClaims,
			"%s has no PersistentVolumeClaim to replace. Either the PVC is missing, or etcd's data directory is not on a PVC. Do not delete the pod until you know where its data is", claimless.Name)
	case s.Storage.Unsupported != "":
		return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNotSupported, "%s", s.Storage.Unsupported)
	case s.Storage.Immutable != "":
		return decision.Refuse(safety.RuleDeleteOnlyIntended, v1alpha1.TaskReasonImmutable, "%s", s.Storage.Immutable)
	case s.Task.Begun && s.FindCurrentOrNext() == nil:
		// Every member has its new volume. The last member may have taken the last volume of a StorageClass without a provisioner.
		return nil
	case objection.Reason != "":
		return toRefusal(&objection)
	case s.Storage.ClassMissing != "":
		return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonStorageClassMissing, "StorageClass %s does not exist. Create the StorageClass, or correct the name", s.Storage.ClassMissing)
	case s.Storage.TooSmall != "":
		return decision.Refuse(safety.RuleRetainData, v1alpha1.TaskReasonTooSmall, "%s", s.Storage.TooSmall)
	case s.Storage.NoVolume != "" && takesVolume:
		return decision.Refuse(safety.RuleRetainData, v1alpha1.TaskReasonNoVolume, "%s", s.Storage.NoVolume)
	case !s.HasEffect(state.ReplacesData):
		// The remaining cases only concern members that start without their data.
		return nil
	case s.Workload.Keeper == "" && !s.HasEffect(state.JoinsMember):
		return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNoKeeper,
			"not every member is known to have a backup sidecar that holds its Lease. Without that Lease, a member that lost its data would start a new "+
				"cluster. Try again when the Leases have holders, some seconds after the members have started. To roll volumes, you can also use --method copy")
	case s.Storage.NoBackup != "":
		return decision.Refuse(safety.RuleRetainData, v1alpha1.TaskReasonBackupNotFresh, "%s", s.Storage.NoBackup)
	}
	return nil
}

// checkStorageIsNotShared requires that the member's new volume does not use the same storage as its old volume.
func checkStorageIsNotShared(s *state.State, m *view.Member) *decision.Decision {
	return toRefusal(safety.Volume{Member: m.Name, Shared: s.Storage.Shared}.Check())
}

// checkClaimsAreFree requires that no PVC disappears with the member's pod (rule 4), and that nothing blocks the deletion of a PVC that the task
// replaces (rule 5).
func checkClaimsAreFree(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case member.HasTerminatingClaim(m) && !s.HasEffect(state.ReplacesData):
		return decision.Wait(safety.RuleRetainData, v1alpha1.TaskReasonClaimTerminating,
			"a PVC of %s is being deleted, so the data would be lost when the pod is deleted", m.Name)
	case member.FindBlockedClaim(m) != nil && s.HasEffect(state.ReplacesData|state.CopiesVolumes):
		c := member.FindBlockedClaim(m)
		return decision.Wait(safety.RuleDeleteOnlyIntended, v1alpha1.TaskReasonClaimInUse,
			"PVC %s of %s cannot be deleted, because %s would block the deletion. Remove that pod or finalizer first", c.Name, m.Name, c.Held)
	}
	return nil
}
