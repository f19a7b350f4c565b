package executor

import (
	"context"
	"errors"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func (s *sim) budgets() (all []model.Budget) {
	switch {
	case s.tightBudget:
		all = append(all, model.Budget{Name: "main"})
	case !s.noBudget && s.replicas > 1:
		all = append(all, model.Budget{Name: "main", Spare: 1, Allowed: 1})
	}
	if s.ownBudget {
		all = append(all, model.Budget{Name: "main-budget", Spare: 1, Allowed: 1, Task: string(s.task.UID)})
	}
	return all
}

func (s *sim) CreateBudget(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask) error {
	return s.call(func() error {
		if !s.noBudget || s.replicas < 3 {
			s.violate("a budget is created that is not needed")
		}
		s.ownBudget = true
		return nil
	})
}

func (s *sim) DeleteBudget(context.Context, *v1alpha1.EtcdMemberTask) error {
	return s.call(func() error { s.ownBudget = false; return nil })
}

func (s *sim) DeleteReadyPod(_ context.Context, _, pod, uid string) error {
	s.has(safety.StopsMember)
	return s.call(func() error {
		if p := s.pod(pod, uid); p != nil {
			if s.replicas > 1 || !s.tightBudget {
				s.violate("the ready pod %s was deleted and not evicted", pod)
			}
			p.stopping = 2
		}
		return nil
	})
}

func rollsPods() v1alpha1.TaskConfig {
	return v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{Soak: soak(1)}}
}

func withoutBudget(s *sim) { s.set.strategy, s.revision, s.noBudget = "OnDelete", "r2", true }

// budgetAppears has the user create a budget after the first pod was replaced.
func budgetAppears(s *sim) {
	withoutBudget(s)
	s.onCall = func(int) { s.noBudget = s.noBudget && s.pods["main-1"] != nil }
}

func withTightBudget(s *sim) {
	s.set.strategy, s.revision, s.tightBudget, s.task.Spec.AllowDowntime = "OnDelete", "r2", true, new(true)
}

func podsRolled(s *sim, _ map[string]*simClaim) {
	for name, p := range s.pods {
		if p.revision != "r2" || s.task.Status.Phase != v1alpha1.TaskSucceeded {
			s.t.Errorf("%s is %+v, and the task %s", name, p, s.task.Status.Phase)
		}
	}
	s.wantQuiet()
}

// TestBudgetOfDeletedCluster: the budget goes with the task's end, although no step can delete it. It would select the pods of a new cluster.
func TestBudgetOfDeletedCluster(t *testing.T) {
	s := newSim(t, 3, rollsPods())
	withoutBudget(s)
	e := s.executor()
	for range simLimit {
		if _, err := e.Reconcile(t.Context(), "ns", s.task.Name); err != nil && !errors.Is(err, errNoCluster) {
			t.Fatal(err)
		}
		if s.ownBudget {
			e.actuators, s.task.Spec.Desired = actuatorsOf(goneCluster{s}), v1alpha1.DesiredAborted
		}
	}
	if s.task.Status.Phase != v1alpha1.TaskAborted || s.ownBudget {
		t.Errorf("the task is %s; its budget exists: %t", s.task.Status.Phase, s.ownBudget)
	}
}
