package roll

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Rules 4 and 7: defragmentation needs room for a copy of the data. Where no agent reports the free space of a volume, a short-lived pod
// beside the member measures it. The result is kept in the record of the step that deletes that pod.

// measuredWithin is how long that pod may take. An older result is not used either: the controller was away meanwhile.
const measuredWithin = 3 * time.Minute

const measureByHand = "check the space yourself, and add --local --free-space SIZE"

// needsRoom reports whether the member may have to be defragmented, which is unknown before a compaction.
func (s *state) needsRoom(m *Member) bool {
	awaitsCompaction := s.compacts() && m.pending() && m.healthy()
	return s.proc.needsSizes && (s.worth(m) || awaitsCompaction)
}

// roomCanBeKnown refuses a task that could never learn the free space (rule 13).
func roomCanBeKnown(s *state, m *Member) *Decision {
	return when(s.needsRoom(m) && m.Free < 0 && (s.Local || m.Measurement.Impossible != ""), refuseUnmeasurable).decide(s, m)
}

// roomKnown is the next step until the free space is known, and the pod that has measured it is deleted. Nil: none is left.
func roomKnown(s *state, m *Member) *Decision {
	p, unknown := m.Measurement, s.needsRoom(m) && m.Free < 0
	late, end := s.Now.Sub(p.Created) > measuredWithin, Step{Name: EndMeasurement, Member: m.Name}
	switch {
	case s.Local:
		return roomCanBeKnown(s, m)
	case p.State == model.MeasurementDone && !late && p.Free >= 0:
		end.Argument = strconv.FormatInt(p.Free, 10)
		return act(end, "delete the pod that has measured %s of free space on the volume of %s", bytes(p.Free), m.Name)
	case p.State == model.MeasurementDone:
		return act(end, "delete the pod that has measured the volume of %s", m.Name)
	case !unknown:
		return nil
	case p.Impossible != "":
		return refuseUnmeasurable(s, m)
	case p.State == model.MeasurementFailed, p.State == model.MeasurementRunning && late:
		return refuse(7, v1alpha1.TaskReasonRoomNotKnown, "a pod could not measure the free space on the volume of %s%s; %s", m.Name, advice.Prefixed(": ", strings.TrimSpace(p.Message)), measureByHand)
	case p.State != model.MeasurementNone:
		return wait(0, v1alpha1.TaskReasonMeasuring, "a pod measures the free space on the volume of %s%s", m.Name, advice.Prefixed(": ", p.Message))
	}
	if d := s.evaluate(beforeHarmless, m); d != nil {
		return d
	}
	return act(Step{Name: MeasureVolume, Member: m.Name}, "measure the free space on the volume of %s with a short-lived, read-only pod", m.Name)
}

// roomMeasured also ends the task if the room does not suffice: waiting would keep the cluster locked for the task that enlarges the volume.
func roomMeasured(s *state, m *Member) *Decision {
	if d := roomKnown(s, m); d != nil {
		return d
	}
	return when(s.roomIsFinal(m) && !s.compacts() && s.worth(m) && m.Free < room(m.DBInUse), refuseNoRoom).decide(s, m)
}

// roomIsFinal reports whether too little room ends the task. An agent would report more later.
func (s *state) roomIsFinal(m *Member) bool { return m.Measured || s.Local }

// measureAndCompact measures before it compacts, which can't be undone (rule 13).
func (s *state) measureAndCompact() *Decision {
	if s.compacts() {
		if d := inTask(roomKnown)(s, nil); d != nil {
			return d
		}
	}
	return s.compact()
}

func refuseUnmeasurable(s *state, m *Member) *Decision {
	if s.Local {
		return refuse(7, v1alpha1.TaskReasonRoomNotKnown, "the free disk space of %s can't be measured from here, and it needs up to %s for a copy of its data: "+
			"run 'df -h' on each member's data directory, and give the least with --free-space", m.Name, roundedUp(room(m.DBInUse)))
	}
	return refuse(7, v1alpha1.TaskReasonRoomNotKnown, "no pod can measure the free space on the volume of %s, because %s: add the agent to the members "+
		"as a sidecar, which reports it; or %s", m.Name, m.Measurement.Impossible, measureByHand)
}

// measurement adds the pod that measures the member's volume, and its recorded result if no agent has reported one.
func (l *viewBuilder) measurement(m *Member) {
	if l.objects != nil {
		m.Measurement = l.objects.Measurements[m.Name]
	}
	for _, s := range slices.Backward(l.task.Status.Steps) {
		if m.Free >= 0 || l.Now.Sub(s.RecordedAt.Time) >= freshVolume {
			return
		}
		if s.Name != string(EndMeasurement) || s.Member != m.Name {
			continue
		}
		if free, err := strconv.ParseInt(s.Object, 10, 64); err == nil && free >= 0 {
			m.Free, m.Measured = free, true
		}
	}
}

func simulateMeasurement(v *View, m *Member, _ Step) {
	m.Measurement = model.Measurement{State: model.MeasurementDone, Created: v.Now, Free: -1, DatabaseInUse: true}
	v.Task.FileCheckBegun = true
}

// simulateResult assumes that there is room: a plan can't know.
func simulateResult(_ *View, m *Member, _ Step) {
	m.Measurement, m.Free, m.Restart.Data.Unknown = model.Measurement{}, math.MaxInt64, ""
}
