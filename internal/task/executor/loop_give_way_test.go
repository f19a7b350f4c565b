package executor

import (
	"context"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/lock"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// besideStore is the store of a second task. The task of the simulation holds the lock.
type besideStore struct {
	simStore
	second *v1alpha1.EtcdMemberTask
}

func (s *besideStore) Task(ctx context.Context, namespace, name string) (*v1alpha1.EtcdMemberTask, error) {
	if name == s.second.Name {
		return s.second.DeepCopy(), nil
	}
	return s.simStore.Task(ctx, namespace, name)
}

func (s *besideStore) SaveStatus(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*v1alpha1.EtcdMemberTask, error) {
	if t.Name != s.second.Name {
		return s.simStore.SaveStatus(ctx, t)
	}
	s.second = t.DeepCopy()
	return t, nil
}

func (s *besideStore) Lock(context.Context, *v1alpha1.EtcdMemberTask) (*lock.Task, error) {
	return &lock.Task{Name: s.task.Name}, nil
}

func (*besideStore) Unlock(context.Context, *v1alpha1.EtcdMemberTask) error { return nil }

// TestWaitingTaskGivesWay breaks a member before or during a roll, and then creates a second task.
func TestWaitingTaskGivesWay(t *testing.T) {
	for name, c := range map[string]struct {
		hasBegun bool
		second   v1alpha1.TaskConfig
		member   int
		// rejection is the reason with which the second task is rejected. If it is empty, the first task gives way.
		rejection string
	}{
		"a task that has changed nothing": {false, replaces(), 1, ""},
		"a task that has begun":           {true, replaces(), 1, ""},
		"a repair that cannot work":       {false, replaces(), 2, v1alpha1.TaskReasonQuorumAtRisk},
		"an automatic replacement":        {true, replacesAutomatically(""), 1, v1alpha1.TaskReasonOtherTask},
		"a task that is no repair":        {true, archives(), 1, v1alpha1.TaskReasonOtherTask},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSim(t, 3, v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Renew: new(true), Soak: soak(1)}})
			s.task.Spec.Members = s.task.Spec.Members[2:]
			s.ageClaims()
			second := s.task.DeepCopy()
			second.Name, second.UID, second.Spec.Config = "second", "second-uid", c.second
			member := s.objects[[]string{"main-0", "main-1", "main-2"}[c.member]]
			second.Spec.Members = []v1alpha1.TaskMember{{Name: member.Name, UID: v1alpha1.UID(member.UID)}}
			if !c.hasBegun {
				s.task.Spec.Config = v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{}}
			}
			e := s.executor()
			for i := 0; s.task.Status.Reason != v1alpha1.TaskReasonQuorumAtRisk; i++ {
				if !c.hasBegun || s.set != nil && s.set.strategy == "OnDelete" {
					s.pods["main-1"].unmounted, s.pods["main-1"].restarts = true, true
				}
				if _, err := e.Reconcile(t.Context(), "ns", s.task.Name); err != nil || i > 100 {
					t.Fatalf("the task does not wait for the broken member: %v: %+v", err, s.task.Status)
				}
				s.tick()
			}
			if hasBegun := s.task.Status.StartedAt != nil; hasBegun != c.hasBegun {
				t.Fatalf("the task has begun: %t", hasBegun)
			}

			store, other := &besideStore{simStore{s}, second}, s.executor()
			other.store = store
			if _, err := other.Reconcile(t.Context(), "ns", second.Name); err != nil {
				t.Fatal(err)
			}
			got := store.second.Status
			if c.rejection != "" {
				if got.Phase != v1alpha1.TaskRejected || got.Reason != c.rejection || hasGivenUp(s.task) {
					t.Errorf("the second task is %s (%s: %s), and the first has given up: %t", got.Phase, got.Reason, got.Message, hasGivenUp(s.task))
				}
				return
			}
			if got.Phase != v1alpha1.TaskPending || got.StartedAt != nil {
				t.Fatalf("the repair is %s (%s) while the other task holds the lock", got.Phase, got.Message)
			}
			s.run(100, v1alpha1.TaskAborted)
			if st := s.task.Status; st.Phase != v1alpha1.TaskAborted || st.Reason != v1alpha1.TaskReasonGaveWay || !strings.Contains(st.Message, "task second") {
				t.Errorf("the first task is %s (%s): %s", st.Phase, st.Reason, st.Message)
			}
			if s.set.strategy != "RollingUpdate" {
				t.Errorf("the update strategy stays %s", s.set.strategy)
			}
			s.wantQuiet()

			second.ResourceVersion, s.task = s.task.ResourceVersion, second
			s.run(simLimit)
			if st := s.task.Status; st.Phase != v1alpha1.TaskSucceeded || !s.serving("main-1") {
				t.Errorf("the repair is %s (%s): %s", st.Phase, st.Reason, st.Message)
			}
		})
	}
}

func TestVerificationGivesWay(t *testing.T) {
	verifies := func(source v1alpha1.RestoreSource) v1alpha1.TaskConfig {
		return v1alpha1.TaskConfig{Restore: &v1alpha1.Restore{Source: source, VerifyOnly: new(true)}}
	}
	for name, c := range map[string]struct {
		first, second v1alpha1.TaskConfig
		givesWay      bool
	}{
		"to a task that is no repair":   {verifies(v1alpha1.RestoreFromBackup), archives(), true},
		"if nobody uploads its file":    {verifies(v1alpha1.RestoreFromFile), verifies(v1alpha1.RestoreFromFile), true},
		"not to another rehearsal":      {verifies(v1alpha1.RestoreFromClaim), verifies(v1alpha1.RestoreFromFile), false},
		"not to a task that can follow": {verifies(v1alpha1.RestoreFromBackup), verifies(v1alpha1.RestoreFromBackup), false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSim(t, 3, c.first)
			second := s.task.DeepCopy()
			second.Name, second.UID, second.Spec.Config = "second", "second-uid", c.second
			s.task.Status.Phase = v1alpha1.TaskRunning
			store, other := &besideStore{simStore{s}, second}, s.executor()
			other.store = store
			if _, err := other.Reconcile(t.Context(), "ns", second.Name); err != nil {
				t.Fatal(err)
			}
			got := store.second.Status
			if hasGivenUp(s.task) != c.givesWay || (got.Phase == v1alpha1.TaskPending) != c.givesWay {
				t.Errorf("the second task is %s (%s), and the first has given up: %t", got.Phase, got.Message, hasGivenUp(s.task))
			}
		})
	}
}
