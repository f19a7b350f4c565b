package executor

import (
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// newIdleSim is a restore of a cluster that is scaled to zero.
func newIdleSim(t testing.TB) *sim {
	s := newRestoreSim(t)
	s.restore.Set.Replicas = 0
	s.restore.each(func(m *restore.Member) { m.Pod = restore.Pod{} })
	return s
}

// TestSurveyIsReused checks that intact data is read only once, unless a member may have run since that read began.
func TestSurveyIsReused(t *testing.T) {
	nothing := func(*simRestore) {}
	addPod := func(r *simRestore) {
		r.member("main-2").Pod = restore.Pod{Exists: true, UID: "pod", Node: "node", Deleting: true}
	}
	removePod := func(r *simRestore) { r.member("main-2").Pod = restore.Pod{} }
	for name, c := range map[string]struct {
		beforeSurvey, duringSurvey func(*simRestore)
		wantReuse                  bool
	}{
		"nothing changes":        {nothing, nothing, true},
		"scaled up and down":     {nothing, func(r *simRestore) { r.Set.Generation, r.Set.ObservedGeneration = 2, 2 }, false},
		"a PVC is replaced":      {nothing, func(r *simRestore) { r.member("main-2").Claims[0].UID = "other" }, false},
		"a pod is still ending":  {addPod, removePod, false},
		"the scale-in is unseen": {func(r *simRestore) { r.Set.Generation = 1 }, func(r *simRestore) { r.Set.ObservedGeneration = 1 }, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newIdleSim(t)
			var readAgain []string
			s.restore.onStoppedRead = func(m *restore.Member) { readAgain = append(readAgain, m.Name) }
			c.beforeSurvey(s.restore)
			s.until("the data is being read", func() bool { return s.restore.member("main-2").Reader.Exists })
			c.duringSurvey(s.restore)
			s.run(200)
			s.wantRestored()
			if slices.Contains(readAgain, "main-2") == c.wantReuse || !slices.Contains(readAgain, "main-0") {
				t.Errorf("the volumes of %v were read again", readAgain)
			}
			if slices.ContainsFunc(s.task.Status.Restore.Data, func(d v1alpha1.RestoreData) bool { return !restore.IsTrue(d.Stopped) }) {
				t.Errorf("not all data is recorded as stopped: %+v", s.task.Status.Restore.Data)
			}
		})
	}
}

// TestSurveyWithAlarmIsRepeated has intact data that may be the only evidence of another member's alarm.
func TestSurveyWithAlarmIsRepeated(t *testing.T) {
	v := restore.View{Objects: newIdleSim(t).restore.Objects, Data: []v1alpha1.RestoreData{
		{Member: "main-1", State: v1alpha1.RestoreDataCorrupt, Alarmed: new(true)},
		{Member: "main-2", State: v1alpha1.RestoreDataSound, Revision: simRevision},
	}}
	if v.IdleAtSurvey = v.IdleChecksum(); v.IdleAtSurvey == "" || v.CanReuseSurvey("main-2") {
		t.Errorf("the survey is reused, or the checksum %q is empty", v.IdleAtSurvey)
	}
}

// TestIdleRestoreCrashes fails each call of a restore that reuses its survey, once before and once after the call takes effect.
func TestIdleRestoreCrashes(t *testing.T) {
	whole := newIdleSim(t)
	whole.run(simLimit)
	for k := 1; k <= whole.calls; k += sampled(1) {
		for _, after := range []bool{false, true} {
			s := newIdleSim(t)
			s.failAt, s.after = k, after
			s.run(simLimit)
			if s.wantRestored(); t.Failed() {
				t.Fatalf("the crash was at call %d, after its effect: %v", k, after)
			}
		}
	}
}
