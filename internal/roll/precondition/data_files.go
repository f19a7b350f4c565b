package precondition

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These preconditions use a helper pod to confirm that a member's data will still be there after a restart (rule 15). An upgrade checks all members in
// advance, because it cannot give up once it has changed the template.

// ensureDataIsOnClaim returns the next step until a helper pod has found the locked database on the member's PVC.
func ensureDataIsOnClaim(s *state.State, m *view.Member) *decision.Decision {
	if !mustFindData(s, m) {
		return nil
	}
	p, stop := m.Measurement, collectStopFacts(s, m)
	switch late := s.Now.Sub(p.Created) > measurementTimeout; {
	case p.State == model.MeasurementNone:
		return decision.Act(step.Step{Name: step.MeasureVolume, Member: m.Name}, "check with a short-lived pod that the database of %s is on its PVC", m.Name)
	case p.State == model.MeasurementDone && p.DatabaseInUse:
		return decision.Act(step.Step{Name: step.EndMeasurement, Member: m.Name, Argument: step.DatabaseInUse},
			"delete the pod that has found the database of %s", m.Name)
	case p.State == model.MeasurementDone && p.Message == "":
		stop.Data.Unknown = "a check found no database in use where the replacement pod would look, so a restart probably loses the data. Save a snapshot. " +
			"The following applies only if pods cannot see each other's file locks on that volume: " + stop.Data.Unknown
	case p.State == model.MeasurementDone, p.State == model.MeasurementFailed, late:
		stop.Data.Unknown = "a pod could not confirm where the database is (" + p.Message + "), and " + stop.Data.Unknown
	default:
		return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonMeasuring,
			"a pod is looking for the database of %s on its PVC%s", m.Name, advice.Prefixed(": ", p.Message))
	}
	// The data was not found, so Data.Unknown is set and the check fails. A task that has prepared new volumes must clean those up first.
	o := stop.Check()
	if s.CanHoldMembers() && m.Record.Phase == v1alpha1.TaskMemberInProgress {
		return decision.AbandonCopy(m, o.Message)
	}
	return decision.GiveUp(view.Obstacle{Reason: o.Reason, Message: o.Message})
}

// mustFindData reports whether the settings do not show where the member's data is, and a helper pod can look for the data.
func mustFindData(s *state.State, m *view.Member) bool {
	return collectStopFacts(s, m).Data.Unknown != "" && m.Answers && m.Measurement.Impossible == ""
}

// ensureFilesExist returns the next step until a helper pod has looked for the files of a single member, or has failed to look. etcd keeps serving
// from deleted files until it stops, and a single member has no peer from which to recover them.
//
// Only missing files end the task. A helper pod that cannot run does not, because nothing points to a fault, and many clusters do not admit such a
// pod.
func ensureFilesExist(s *state.State, m *view.Member) *decision.Decision {
	if !needsFileCheck(s, m) {
		return nil
	}
	p, end := m.Measurement, step.Step{Name: step.EndMeasurement, Member: m.Name}
	switch {
	case !s.Task.FileCheckBegun:
		return decision.Act(step.Step{Name: step.CheckFiles, Member: m.Name},
			"check with a short-lived pod, if one can run, that the files of %s were not deleted", m.Name)
	case p.State == model.MeasurementNone, p.State == model.MeasurementLeaving:
		// The API server has denied the helper pod, or the check is over.
		return nil
	case p.FilesMissing:
		return decision.GiveUp(view.Obstacle{Reason: v1alpha1.TaskReasonFilesMissing,
			Message: "the database or WAL of " + m.Name + " is missing on its PVC, so a restart would lose the data. Do not delete or restart the pod. " +
				"Stop the clients, save a snapshot with " + advice.Plugin("snapshot").For(s.Key).With("--to FILE").Quoted() + ", and restore that snapshot"})
	case p.State == model.MeasurementRunning && s.Now.Sub(p.Created) <= measurementTimeout:
		return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonMeasuring,
			"a pod is looking for the files of %s on its PVC%s", m.Name, advice.Prefixed(": ", p.Message))
	case p.State != model.MeasurementDone:
		return decision.Act(end, "continue without checking the files of %s, and delete the pod that was created for the check%s", m.Name, advice.Prefixed(": ", p.Message))
	}
	return decision.Act(end, "delete the pod that has looked for the files of %s", m.Name)
}

// needsFileCheck reports whether the member has the only copy of the data, and its stop can still be avoided. A copy needs no check, because the
// copying pod looks for the files.
func needsFileCheck(s *state.State, m *view.Member) bool {
	onlyData := s.Wanted == 1 && m.Wanted && m.Answers
	restartsOnVolume := !s.HasEffect(state.ReplacesData) && !s.HasEffect(state.CopiesVolumes)
	avoidable := !s.Task.Image.Recorded && !m.Pod.Terminating
	canLook := !s.Local && m.Measurement.Impossible == ""
	return onlyData && restartsOnVolume && avoidable && canLook
}
