package decide

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorecheck"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Next returns the next step of a restore, a reason to wait, or the result.
func Next(v *restore.View) decision.Decision {
	// Someone has removed the task's annotations from the Etcd resource. That is repaired first, because etcd-druid could start the members.
	if v.SuspensionLost {
		return *workload.SuspendAgain()
	}
	d := decidePhase(v)
	offer := ""
	if d.Kind == decision.KindRefuse {
		offer = choice.Offer(listChoices(v, d))
		d.Message += offer
	}
	if d.Kind == decision.KindRefuse && v.Begun {
		// A task cleans up before it reports a refusal.
		switch back := decideAborting(v); {
		case back.Kind == decision.KindAct, back.Kind == decision.KindWait:
			return *back
		case back.Kind == decision.KindRefuse && back.Reason != d.Reason:
			// The loss matters more than the cause for which the task has started the members again.
			back.Message += ". Before that, the restore had failed, because " + d.Message
			d = back
		}
	}
	if v.Refused != nil {
		d.Marks.Repeat(offer) // The task's status has the list.
	}
	if d.Kind == decision.KindRefuse || d.Kind == decision.KindDone {
		d.Message += describeMembersLeftDown(v) + describeUncheckedStart(v)
	}
	return *d
}

// describeMembersLeftDown returns the end of a task's last message, which names the members that the task could not or must not start.
func describeMembersLeftDown(v *restore.View) (text string) {
	if why := restart.ExplainStayingStopped(v); why != "" && v.Started {
		text = "; " + why
	}
	if blocked := findBlockedMembers(v); len(blocked) > 0 && !v.VolumesRecorded {
		text += ". " + describeBlockedPod(v, blocked[0].Name)
	}
	return text
}

// decidePhase calls the function of the current phase.
func decidePhase(v *restore.View) *decision.Decision {
	// An incomplete start is finished in any phase, so that the task never ends with members that cannot run.
	if d := completeStart(v); d != nil {
		return d
	}
	phase := v.Phase()
	// A failing task must report its recorded refusal. A check of the backup changes no member, so the requirements of a restore do not apply.
	if phase != restore.Failing && phase != restore.CheckingBackup {
		if d := restorecheck.CheckSupported(v); d != nil {
			return d
		}
	}
	return phases[phase](v)
}

// phases has the function that decides in each phase. None of these functions returns nil.
var phases = map[restore.Phase]func(*restore.View) *decision.Decision{
	restore.Preparing:      handlingLosses(decidePreparing),
	restore.Rebuilding:     handlingLosses(decideRebuilding),
	restore.Placing:        decidePlacing,
	restore.Verifying:      decideVerifying,
	restore.Restarting:     decideRestarting,
	restore.CheckingBackup: decideCheckingBackup,
	restore.Aborting:       decideAborting,
	restore.Failing:        decideFailing,
}

// NextWithoutQuery decides for a View that lacks the members' responses, because querying a member without a quorum takes seconds. It returns a
// decision that only waits, concerns the task's own pods, or continues stopping the members. Otherwise, it returns nil, and the caller must query the
// members and call Next.
func NextWithoutQuery(v *restore.View) *decision.Decision {
	if v.SuspensionLost {
		return workload.SuspendAgain()
	}
	harmless := []string{
		string(restore.RemoveWorkers), string(restore.CheckRebuild), string(restore.TryTransfer), string(restore.RecordTrial), string(restore.RecordMembers),
		string(restore.RemoveLostWorker), string(restore.RemoveMakers), string(restore.ReleaseOldVolumes), string(restore.RequestReport),
		string(restore.PrepareSurvey), v1alpha1.TaskReasonProvingStorage, v1alpha1.TaskReasonTryingTransfer, v1alpha1.TaskReasonFinishNotConfirmed,
	}
	d := decidePhase(v)
	// A member that responds may not need a survey worker. Without the responses, only wait for existing workers, and do not create any.
	if d.Step.Name == restore.SurveyData || d.Reason == v1alpha1.TaskReasonSurveying {
		if mayTryEarly(v) && lacksMaker(v) {
			return nil // The responses show the likely source.
		}
		return awaitReaders(v)
	}
	// The first step always needs the responses, so that a cluster with a quorum is refused before the task creates anything. The step that first stops
	// the members needs the responses too. Once the gate is in place, that decision has been made, and a query would only delay the stop.
	isEarlyTrial := len(v.Data) == 0 && d.Step.Name != restore.RemoveLostWorker
	statesGrowingLoss := v.StopsQuorum() && d.Reason == v1alpha1.TaskReasonFinishNotConfirmed
	isHarmless := slices.Contains(harmless, d.Reason) && !isEarlyTrial && !statesGrowingLoss
	needsNoAnswers := v.Begun && !v.HasStoppedMembers() && isHarmless
	stopsTheRest := v.Set.Gated && (d.Step.Name == restore.StopMembers || d.Reason == v1alpha1.TaskReasonStopping)
	if needsNoAnswers || stopsTheRest {
		return d
	}
	return nil
}
