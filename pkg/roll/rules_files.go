package roll

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Rule 15: etcd serves from deleted files until it stops, and a single member has no peer to get them back from. So a pod looks first.
// Only a finding ends the task: the settings show no fault, and many clusters that can be rolled admit no such pod.

// filesExist is the next step until that pod has looked, or could not. Nil: none is left.
func filesExist(s *state, m *Member) *Decision {
	if !s.checksFiles(m) {
		return nil
	}
	p, end := m.Measurement, Step{Name: EndMeasurement, Member: m.Name}
	switch {
	case !s.Task.FileCheckBegun:
		return act(Step{Name: CheckFiles, Member: m.Name}, "check with a short-lived pod, if one can run, that the files of %s were not deleted", m.Name)
	case p.State == model.MeasurementNone, p.State == model.MeasurementLeaving:
		return nil
	case p.FilesMissing:
		return giveUp(Obstacle{v1alpha1.TaskReasonFilesMissing, "the database or WAL of " + m.Name + " is missing on its claim, so a restart would lose its data: " +
			"keep its pod running, stop its clients, save a snapshot with " + advice.Plugin("snapshot").For(s.Key).With("--to FILE").Quoted() + ", and restore that"})
	case p.State == model.MeasurementRunning && s.Now.Sub(p.Created) <= measuredWithin:
		return wait(0, v1alpha1.TaskReasonMeasuring, "a pod looks for the files of %s on its claim%s", m.Name, advice.Prefixed(": ", p.Message))
	case p.State != model.MeasurementDone:
		return act(end, "go on without a check of the files of %s, and delete its pod%s", m.Name, advice.Prefixed(": ", p.Message))
	}
	return act(end, "delete the pod that has looked for the files of %s", m.Name)
}

// checksFiles reports whether the member has the only data, and its stop can still be left out. A copying pod looks by itself.
func (s *state) checksFiles(m *Member) bool {
	onlyData := s.Wanted == 1 && m.Wanted && m.Answers
	restartsOnVolume := !s.proc.replacesData && !s.proc.copies
	avoidable := !s.Task.Image.Recorded && !m.Pod.Terminating
	canLook := !s.Local && m.Measurement.Impossible == ""
	return onlyData && restartsOnVolume && avoidable && canLook
}

func recallFileCheck(t *Task, s v1alpha1.TaskStep) { t.FileCheckBegun = s.DoneAt != nil }
