package restore

import (
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Phase is the part of a restore that a task has reached. A successful restore passes through Preparing, Rebuilding, Placing and Verifying.
type Phase string

const (
	// Preparing surveys the data, chooses the source, tries the new volumes, and waits for the user's confirmation. A return also builds the new data.
	// The members are unchanged. The phase ends when step StopMembers is recorded.
	Preparing Phase = "Preparing"
	// Rebuilding stops the members, and builds the new data on new volumes. The phase ends with step RecordVolumes, which is the point of no return.
	Rebuilding Phase = "Rebuilding"
	// Placing binds each member's PVCs to the new volumes. The phase ends when step StartMembers is recorded.
	Placing Phase = "Placing"
	// Verifying waits for the restored members, checks their data, and cleans up.
	Verifying Phase = "Verifying"

	// Restarting follows Preparing if the StatefulSet is scaled to zero and a quorum has intact data. The members start, and nothing is restored.
	Restarting Phase = "Restarting"
	// CheckingBackup is the phase of a task that only checks whether a backup can be restored.
	CheckingBackup Phase = "CheckingBackup"
	// Aborting returns the members to their old data, because the user has aborted the task before the point of no return.
	Aborting Phase = "Aborting"
	// Failing cleans up after a refusal was recorded, and then reports the refusal.
	Failing Phase = "Failing"
)

// Phase derives the phase from the task's spec and status. The phase itself is not stored, and does not depend on the state of the cluster.
func (v *View) Phase() Phase {
	switch {
	case v.Refused != nil:
		return Failing
	case IsTrue(v.Request.VerifyOnly):
		return CheckingBackup
	// After the point of no return, some members may already have their new volumes, so an aborted task continues.
	case v.Desired == v1alpha1.DesiredAborted && !v.VolumesRecorded:
		return Aborting
	case !v.HasStoppedMembers() && !v.Started:
		return Preparing
	case !v.HasStoppedMembers():
		return Restarting
	case !v.VolumesRecorded:
		return Rebuilding
	case !v.Started:
		return Placing
	}
	return Verifying
}
