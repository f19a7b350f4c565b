package decide

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The phases create any worker that is missing, so the work of a lost worker is repeated once its pod is gone. This file deletes such a pod, says
// why the pod was lost, and ends a task that makes no progress. No worker is needed after the point of no return.

// createsWorkers lists the steps that are taken again if their workers are lost.
var createsWorkers = []step.Name{
	restore.SurveyData, restore.SurveyArchives, restore.CheckRebuild, restore.TryTransfer, restore.RebuildSource, restore.RebuildTargets,
}

// handlingLosses adds the handling of lost workers to the function of a phase.
func handlingLosses(phase func(*restore.View) *decision.Decision) func(*restore.View) *decision.Decision {
	return func(v *restore.View) *decision.Decision {
		d := phase(v)
		if d == nil {
			return nil
		}
		creates := slices.Contains(createsWorkers, d.Step.Name)
		if !creates && (d.Kind != decision.KindWait || d.Reason == v1alpha1.TaskReasonPaused) {
			return d
		}
		if len(v.Lost) > 0 {
			return removeLostWorker(v, v.Lost[0])
		}
		// A pod can disappear before the task has seen the cause. One more attempt is allowed, because the next loss may show its cause.
		switch attempts := v.Attempts.Of(d.Step); {
		case attempts > step.MaxLosses:
			return refuseAfterLosses(attempts, step.Deleted)
		case attempts > 0:
			return decision.WithRemark(d, ". A previous helper pod was lost")
		}
		return d
	}
}

func removeLostWorker(v *restore.View, lost restore.LostWorker) *decision.Decision {
	if attempts := v.Attempts.Most(createsWorkers...); attempts >= step.MaxLosses {
		return refuseAfterLosses(attempts, lost.Cause)
	}
	d := restore.Act(restore.RemoveLostWorker, "", lost.UID, "delete helper pod %s, which was lost (%s)", lost.Pod, lost.Cause)
	d.Step.Argument = lost.Pod
	return d
}

func refuseAfterLosses(attempts int, cause string) *decision.Decision {
	return restore.Refuse(safety.RuleRecordSteps, v1alpha1.TaskReasonStepFailed,
		"a helper pod was lost %d times without progress (%s). The members keep their old data. Fix the cause, and run the command again", attempts, cause)
}
