package restorecheck

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// List is an ordered list of checks.
type List []func(*restore.View) *decision.Decision

// Check returns the result of the first check that fails, or nil if all preconditions hold.
func (l List) Check(v *restore.View) *decision.Decision {
	for _, check := range l {
		if d := check(v); d != nil {
			return d
		}
	}
	return nil
}

// These preconditions apply in every phase except CheckingBackup and Failing. See CheckSupported.
var (
	// supportedCluster must hold before any other check can be evaluated.
	supportedCluster = List{checkArchiveMode, checkStatefulSetExists, checkMembersHaveClaims, checkOrdinalCount}
	// supportedSettings is checked early, because later refusals advise scaling the StatefulSet to zero.
	supportedSettings = List{checkClaimsSurviveScaleIn, checkRequestedStoreExists}
)

// These preconditions apply in phase Preparing. Every decision starts again at the top, so the checks are repeated just before the members stop.
var (
	// BeforeSurvey establishes that the cluster needs a restore, and that no member can run unnoticed.
	BeforeSurvey = List{
		checkQuorumLost,
		CheckWhileServing,
		checkStartKeepsData,
		checkAccess,
		checkFenced,
		checkFencedMembersSilent,
		checkWorkersCanStart,
	}
	// whileServing applies to a return whose cluster serves, until the outage has begun. See CheckWhileServing.
	whileServing = List{checkWritesGivenUp, checkConfirmationCurrent, checkRevisionAhead, checkServingMembersComeBack}
	// BeforeTryingEarly applies to the Makers that start during the survey. A failed check only postpones those Makers.
	BeforeTryingEarly = List{checkDirectoriesKnown, checkNewVolumes, checkLimits}
	// BeforeChoosing applies when the data of the members and of the archives is known.
	BeforeChoosing = List{checkSideNamed, checkSize}
	// BeforeRestart replaces the following lists if a quorum has usable data.
	BeforeRestart = List{checkRunningLogsRead, checkScaledToZero, checkLossAccepted}
	// BeforeReadingBackup and AfterReadingBackup apply if the choice of the source depends on the backup.
	BeforeReadingBackup = List{checkTargetOfOtherBackup}
	AfterReadingBackup  = List{checkRequestedBackupIntact}
	// AfterChoosing refuses a restore that would lose existing data, or that cannot succeed.
	AfterChoosing = List{
		checkSourceOutlivesStop,
		checkSameCluster,
		checkMembersComeBack,
		checkNoRemovingHook,
		checkLossAccepted,
		checkDirectoriesKnown,
		checkNewVolumes,
		checkLimits,
		checkSourceExists,
	}
	// BeforeTryingSender applies if the source is a member's data.
	BeforeTryingSender = List{checkPeerURLsIfListed}
	// BeforeTryingTransfer is the last list before the user is asked to confirm.
	BeforeTryingTransfer = List{checkClaimsReplaceable}
)

// byEffect has the preconditions that restores share with rolls, which package safety implements. See CheckEffects.
var byEffect = []struct {
	effect safety.Effect
	checks List
}{
	{safety.StopsMember, List{checkMembersComeBack}},
	{safety.MakesVolume, List{checkNewVolumes}},
}

// These preconditions apply in phase Rebuilding.
var (
	// BeforeStoppingAgain applies if the StatefulSet lacks the scheduling gate.
	BeforeStoppingAgain = List{checkNoWritesSinceSurvey}
	// WhileRebuilding applies to every other step of the phase.
	WhileRebuilding = List{checkClaimsReplaceable, checkFencedMembersSilent, checkFenced}
	// AfterSecondSurvey applies if the source is a member's data. The restore must not lose more than the user has confirmed.
	AfterSecondSurvey = List{
		checkSourceExists,
		checkPeerURLs,
		checkConfirmedRevision,
		checkConfirmedMember,
		checkSideNamed,
	}
	// AfterComparing applies to every source, whenever the task has all facts that it can get after the stop.
	AfterComparing = List{checkLossAccepted}
	// WhileBuildingData applies until all members have their new data.
	WhileBuildingData = List{checkDirectoriesKnown, checkNewDataAgrees, checkDigestsAgree}
	// AtPointOfNoReturn applies to every restore, however its source was chosen. The earlier checks of the loss only refuse sooner.
	AtPointOfNoReturn = List{checkSourceExists, checkSideNamed, checkAllCompared, checkLossAccepted}
)

// WhilePlacing applies in phase Placing. The task cannot go back, so a failed check makes the task wait.
var WhilePlacing = List{checkClaimsReplaceable, checkFencedMembersSilent}

// BeforeStarting applies whenever the members start later, because a tool may have changed the pod template since the confirmation.
var BeforeStarting = List{checkStartKeepsData}

// WhileCheckingBackup applies in phase CheckingBackup, which also uses BeforeReadingBackup and AfterReadingBackup.
var WhileCheckingBackup = List{checkSidecarTemplateExists, checkStoreExists}

// WhileRehearsing applies in that phase until etcd has started on the new data.
var WhileRehearsing = List{checkStatefulSetExists, checkMembersHaveClaims, checkClaimIsScheduled, checkWorkersCanStart}
