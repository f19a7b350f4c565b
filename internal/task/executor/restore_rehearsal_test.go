package executor

import "testing"

// newRehearsalSim is a rehearsal of a snapshot on a PVC, beside a cluster that serves.
func newRehearsalSim(t testing.TB) *sim {
	s := newReturnSim(t)
	r := s.task.Spec.Config.Restore
	s.task.Spec.AllowDowntime, s.task.Spec.Finish, r.AllowDataLoss, r.VerifyOnly = nil, nil, nil, new(true)
	return s
}

// TestRehearsalCrashes fails each call of a rehearsal, once before and once after the call takes effect.
func TestRehearsalCrashes(t *testing.T) {
	whole := newRehearsalSim(t)
	whole.run(simLimit)
	for k := 1; k <= whole.calls; k += sampled(1) {
		for _, after := range []bool{false, true} {
			s := newRehearsalSim(t)
			s.failAt, s.after = k, after
			s.run(simLimit)
			s.wantServingOldData()
			if r := s.task.Status.Restore.Rehearsal; r == nil || r.Revision != simRevision || s.restore.Set.Generation > 0 {
				t.Fatalf("crash at call %d (after its effect: %t): the result is %+v, and the StatefulSet is %+v", k, after, r, s.restore.Set)
			}
		}
	}
}
