package precondition

import (
	"strconv"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Defragmentation needs free space for a copy of the data (rules 4 and 7). If no agent reports the free space, a helper pod measures the volume. The
// result is stored in the record of the step that deletes the helper pod.

// measurementTimeout is how long the helper pod may take. An older result is not used either, because the controller was down in the meantime.
const measurementTimeout = 3 * time.Minute

const measureByHand = "check the free space yourself, and add --local --free-space SIZE"

// checkFreeSpaceIsMeasurable refuses a task that could never learn the free space.
func checkFreeSpaceIsMeasurable(s *state.State, m *view.Member) *decision.Decision {
	if mayNeedSpace(s, m) && m.Free < 0 && (s.Local || m.Measurement.Impossible != "") {
		return refuseUnmeasurable(s, m)
	}
	return nil
}

// ensureFreeSpaceIsKnown returns the next step until the free space is known and the helper pod is deleted.
func ensureFreeSpaceIsKnown(s *state.State, m *view.Member) *decision.Decision {
	p, unknown := m.Measurement, mayNeedSpace(s, m) && m.Free < 0
	late, end := s.Now.Sub(p.Created) > measurementTimeout, step.Step{Name: step.EndMeasurement, Member: m.Name}
	switch {
	case s.Local:
		// The plugin creates no helper pods, so the user must supply the figure.
		return checkFreeSpaceIsMeasurable(s, m)
	case p.State == model.MeasurementDone && !late && p.Free >= 0:
		end.Argument = strconv.FormatInt(p.Free, 10)
		return decision.Act(end, "delete the pod that has measured %s of free space on the volume of %s", safety.Bytes(p.Free), m.Name)
	case p.State == model.MeasurementDone:
		// The result is too old or has no figure. Deleting the pod without a result allows a new measurement.
		return decision.Act(end, "delete the pod that has measured the volume of %s", m.Name)
	case !unknown:
		// This case follows the cases for a finished helper pod, so that the pod is deleted even if its result is no longer needed.
		return nil
	case p.Impossible != "":
		return refuseUnmeasurable(s, m)
	case p.State == model.MeasurementFailed, p.State == model.MeasurementRunning && late:
		return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonRoomNotKnown,
			"a pod could not measure the free space on the volume of %s%s. To continue, %s", m.Name, advice.Prefixed(": ", strings.TrimSpace(p.Message)), measureByHand)
	case p.State != model.MeasurementNone:
		// The other volumes are measured meanwhile.
		if next := s.Find(func(o *view.Member) bool { return isUnmeasured(s, o) }); next != nil {
			return ensureFreeSpaceIsKnown(s, next)
		}
		return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonMeasuring,
			"a pod is measuring the free space on the volume of %s%s", m.Name, advice.Prefixed(": ", p.Message))
	}
	if d := BeforeHarmlessChange.Check(s, m); d != nil {
		return d
	}
	return decision.Act(step.Step{Name: step.MeasureVolume, Member: m.Name},
		"measure the free space on the volume of %s with a short-lived, read-only pod", m.Name)
}

func isUnmeasured(s *state.State, m *view.Member) bool {
	return member.IsPending(m) && mayNeedSpace(s, m) && m.Free < 0 && m.Measurement.State == model.MeasurementNone
}

// ensureMeasuredSpaceSuffices measures the free space, and ends the task if there is too little. Waiting would lock out the task that enlarges the
// volume.
func ensureMeasuredSpaceSuffices(s *state.State, m *view.Member) *decision.Decision {
	if !s.HasEffect(state.Defragments) {
		return nil
	}
	if d := ensureFreeSpaceIsKnown(s, m); d != nil {
		return d
	}
	// A compaction reduces the size in use, so the needed space is only known afterwards.
	if isFreeSpaceFinal(s, m) && !s.WillCompact() && s.IsWorthDefragmenting(m) && m.Free < member.SpaceToDefragment(m.DBInUse) {
		return refuseTooLittleSpace(s, m)
	}
	return nil
}

// checkReportedSpaceSuffices requires that the copy fits into the free space that an agent reports.
func checkReportedSpaceSuffices(s *state.State, m *view.Member) *decision.Decision {
	if willDefragment(s, m) && !isFreeSpaceFinal(s, m) && m.Free >= 0 && m.Free < member.SpaceToDefragment(m.DBInUse) {
		return refuseTooLittleSpace(s, m)
	}
	return nil
}

// checkSpaceStillSuffices waits if the copy does not fit right before the defragmentation.
func checkSpaceStillSuffices(s *state.State, m *view.Member) *decision.Decision {
	if m.Free < member.SpaceToDefragment(m.DBInUse) {
		return decision.AsWait(refuseTooLittleSpace(s, m))
	}
	return nil
}

// mayNeedSpace reports whether the member may have to be defragmented. Before a compaction, that applies to every healthy pending member.
func mayNeedSpace(s *state.State, m *view.Member) bool {
	awaitsCompaction := s.WillCompact() && member.IsPending(m) && member.IsHealthyVoter(m)
	return s.HasEffect(state.Defragments) && (s.IsWorthDefragmenting(m) || awaitsCompaction)
}

// isFreeSpaceFinal reports whether the figure for the free space will not be updated. Only an agent reports new figures.
func isFreeSpaceFinal(s *state.State, m *view.Member) bool { return m.Measured || s.Local }

func refuseUnmeasurable(s *state.State, m *view.Member) *decision.Decision {
	if s.Local {
		return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonRoomNotKnown,
			"the free disk space of %s cannot be measured from here, and the member needs up to %s for a copy of its data. "+
				"Run 'df -h' on each member's data directory, and pass the smallest available space with --free-space", m.Name, formatWholeMiB(member.SpaceToDefragment(m.DBInUse)))
	}
	return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonRoomNotKnown,
		"no pod can measure the free space on the volume of %s, because %s. Add the agent to the members as a sidecar, which reports the free space. Alternatively, %s",
		m.Name, m.Measurement.Impossible, measureByHand)
}

func refuseTooLittleSpace(s *state.State, m *view.Member) *decision.Decision {
	cure := "Enlarge the volume with " + advice.Plugin("roll-volumes").For(s.Key).With("--size SIZE").Quoted()
	if s.Local {
		cure = "Free up space on the volume, or correct --free-space"
	}
	return decision.Refuse(safety.RuleRetainData, v1alpha1.TaskReasonNoRoom,
		"the volume of %s has %s free, and defragmentation needs %s for a copy of the data. %s. "+
			"The member can then be defragmented",
		m.Name, safety.Bytes(m.Free), formatWholeMiB(member.SpaceToDefragment(m.DBInUse)), cure)
}

// formatWholeMiB formats a computed size, rounded up to whole MiB.
func formatWholeMiB(n int64) string { return safety.Bytes((n + 1<<20 - 1) >> 20 << 20) }
