package executor

import (
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestEarlyCopiesWithinQuota(t *testing.T) {
	for quota, want := range map[int]int{0: 4, 1: 0, 2: 1, 3: 2} {
		s := newSimByCopy(t, 5)
		s.copy.quota = quota
		s.runCopy()
		if s.wantPhase(); s.copy.mostEarly != want {
			t.Errorf("with a quota of %d temporary PVCs, %d copies began early, want %d", quota, s.copy.mostEarly, want)
		}
	}
}

// TestEarlyCopiesGiveWay lets a member begin whose quota the copy of a later member uses.
func TestEarlyCopiesGiveWay(t *testing.T) {
	s := newSimByCopy(t, 3)
	s.copy.quota = 2
	s.onObserve = func(int) {
		if s.copy.early["main-2"] != nil && s.task.Status.RecordOf("main-1").VotingSince != nil {
			s.leader, s.copy.quota, s.onObserve = "main-2", 1, nil
		}
	}
	s.runCopy()
	if s.wantPhase(); s.onObserve != nil {
		t.Error("the order of the members has not changed")
	}
}

func TestCopiersWaitDuringPause(t *testing.T) {
	s := newSimByCopy(t, 3)
	s.passUntil(s.at(step.PrepareCopies))
	s.task.Spec.Desired, s.task.ResourceVersion = v1alpha1.DesiredPaused, s.uid("rv")
	e := s.executor()
	s.waitsFor(e, 3, v1alpha1.TaskReasonPaused)
	turns := []model.ReadTurn{s.copy.turn, s.copy.early["main-0"].turn, s.copy.early["main-2"].turn}
	if !slices.Equal(turns, slices.Repeat([]model.ReadTurn{model.TurnNone}, 3)) {
		t.Errorf("during a pause, the copiers have the turns %q", turns)
	}

	// The copier would keep the volume on the old node.
	delete(s.pods, "main-2")
	if s.passes(e, 1); s.copy.early["main-2"].age != 0 || s.copy.early["main-0"].age == 0 {
		t.Errorf("after main-2 has left its node, the copiers are %+v and %+v", s.copy.early["main-0"], s.copy.early["main-2"])
	}
	s.passes(e, 5)
	s.task.Spec.Desired, s.task.ResourceVersion = v1alpha1.DesiredRun, s.uid("rv")
	s.runCopy()
	s.wantPhase()
}

func newSimByCopy(t testing.TB, replicas int) *sim {
	s := newCopySim(t, replicas)
	s.task.Spec.Config.RollVolumes.Method = v1alpha1.RollByCopy
	return s
}
