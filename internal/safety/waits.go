package safety

import "github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"

// WaitClass says what ends a wait.
type WaitClass int

const (
	// WaitUnclassified is the class of a failed step, and of a failed precondition for which a task waits only because the task has begun.
	// A person usually has to remove the cause.
	WaitUnclassified WaitClass = iota
	// WaitPasses ends with time, because the task or Kubernetes is at work.
	WaitPasses
	// WaitForOthers ends when another component finishes its work, or when an object can be read again.
	WaitForOthers
	// WaitForMembers ends when members become healthy. A member that is starting does so automatically, and a broken member needs a repair.
	WaitForMembers
	// WaitForRepair ends only after a person has repaired something.
	WaitForRepair
	// WaitRequested ends when the user continues the task. The user has requested the wait, or the plan has announced it.
	WaitRequested
)

var waitReasons = map[WaitClass][]string{
	WaitPasses: {
		v1alpha1.TaskReasonAdopting, v1alpha1.TaskReasonArchiving, v1alpha1.TaskReasonAwaitingFile, v1alpha1.TaskReasonCopying,
		v1alpha1.TaskReasonMeasuring, v1alpha1.TaskReasonPreparingJoin, v1alpha1.TaskReasonProvingStorage,
		v1alpha1.TaskReasonRebuilding, v1alpha1.TaskReasonRemovingProof, v1alpha1.TaskReasonRevisionAging, v1alpha1.TaskReasonSetDeleting,
		v1alpha1.TaskReasonSoaking, v1alpha1.TaskReasonStarting, v1alpha1.TaskReasonStopping, v1alpha1.TaskReasonSurveying,
		v1alpha1.TaskReasonSettling, v1alpha1.TaskReasonTryingImages, v1alpha1.TaskReasonTryingTransfer,
	},
	WaitForOthers: {
		v1alpha1.TaskReasonClaimInUse, v1alpha1.TaskReasonClaimsNotRead, v1alpha1.TaskReasonNotObserved, v1alpha1.TaskReasonOtherOperation,
		v1alpha1.TaskReasonPodNotRead, v1alpha1.TaskReasonQuotaNotKnown, v1alpha1.TaskReasonResizing, v1alpha1.TaskReasonRevisionNotKnown,
		v1alpha1.TaskReasonSizeNotKnown, v1alpha1.TaskReasonTemplateNotSeen, v1alpha1.TaskReasonVersionNotKnown, v1alpha1.TaskReasonVersionsMixed,
		v1alpha1.TaskReasonWorkloadNotRead, v1alpha1.TaskReasonNoAccess, v1alpha1.TaskReasonStatusMembersShort,
	},
	WaitForMembers: {
		v1alpha1.TaskReasonClaimMissing, v1alpha1.TaskReasonClaimTerminating, v1alpha1.TaskReasonKnownBadVersion, v1alpha1.TaskReasonLeaderNotKnown,
		v1alpha1.TaskReasonLearnerPresent, v1alpha1.TaskReasonMemberMissing, v1alpha1.TaskReasonMemberPending, v1alpha1.TaskReasonMemberUnhealthy,
		v1alpha1.TaskReasonMemberUnstarted, v1alpha1.TaskReasonMembershipNotKnown, v1alpha1.TaskReasonNewVolume, v1alpha1.TaskReasonNoHeir,
		v1alpha1.TaskReasonOtherRevision, v1alpha1.TaskReasonPodMissing, v1alpha1.TaskReasonPodTerminating, v1alpha1.TaskReasonQuorumAtRisk,
		v1alpha1.TaskReasonDefragmenting, v1alpha1.TaskReasonRejoining, v1alpha1.TaskReasonUpdatedPodUnhealthy, v1alpha1.TaskReasonVolumeNotBound,
	},
	WaitForRepair: {
		v1alpha1.TaskReasonAlarm, v1alpha1.TaskReasonManifestLost, v1alpha1.TaskReasonNoStatefulSet, v1alpha1.TaskReasonNotFenced,
		v1alpha1.TaskReasonPlanTooLong, v1alpha1.TaskReasonRecordBroken, v1alpha1.TaskReasonResizeFailed, v1alpha1.TaskReasonSameID,
		v1alpha1.TaskReasonSplitCluster, v1alpha1.TaskReasonStrangers, v1alpha1.TaskReasonTemplateChanged, v1alpha1.TaskReasonWrongVersion,
		v1alpha1.TaskReasonOwnerNotPaused, v1alpha1.TaskReasonStartErasesData, v1alpha1.TaskReasonMemberHeld,
	},
	WaitRequested: {v1alpha1.TaskReasonFinishNotConfirmed, v1alpha1.TaskReasonPaused, v1alpha1.TaskReasonSingleMember},
}

var waitClasses = func() map[string]WaitClass {
	classes := map[string]WaitClass{}
	for class, reasons := range waitReasons {
		for _, reason := range reasons {
			classes[reason] = class
		}
	}
	return classes
}()

// ClassOfWait returns the class of the reason for which a task waits.
func ClassOfWait(reason string) WaitClass { return waitClasses[reason] }
