package executor

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func replacesAutomatically(claimUID string) v1alpha1.TaskConfig {
	config := replaces()
	config.Replace.Automatic = &v1alpha1.AutomaticReplacement{Cause: v1alpha1.CauseDataDamaged, ClaimUID: v1alpha1.UID(claimUID)}
	return config
}

// newAutomaticSim has a member main-1 that keeps crashing, and an automatic task for that member.
func newAutomaticSim(t *testing.T, hasKeeper bool) *sim {
	crashes := func(_ *sim, p *simPod) { p.unmounted, p.restarts = true, true }
	s := newSim(t, 3, replaces())
	if hasKeeper {
		breaks(crashes)(s)
	} else {
		s = newJoinSim(t, crashes)
	}
	s.ageClaims()
	s.task.Spec.Config = replacesAutomatically(s.claims["data-main-1"].uid)
	return s
}

func hasStep(s *sim, names ...step.Name) bool {
	return slices.ContainsFunc(s.task.Status.Steps, func(st v1alpha1.TaskStep) bool { return slices.Contains(names, step.Name(st.Name)) })
}

func TestAutomaticTaskComparesFirst(t *testing.T) {
	for _, hasKeeper := range []bool{false, true} {
		s := newAutomaticSim(t, hasKeeper)
		old := *s.claims["data-main-1"]
		for pod := range s.db {
			s.db[pod] = 200 * mega // A person's task would not compare first.
		}
		s.finish(s.executor())
		if c := s.task.Status.Members[0].Comparison; c == nil || len(c.Majority) != 2 {
			t.Errorf("the comparison is %+v", c)
		}
		if !s.serving("main-1") || !s.retained[old.volume] || !strings.Contains(s.task.Status.Message, "automatic, because etcd keeps exiting") {
			t.Errorf("main-1 serves: %t; retained: %v; the task says: %s", s.serving("main-1"), s.retained, s.task.Status.Message)
		}
		s.wantQuiet()
	}
}

// TestAutomaticTaskWithdraws changes the cluster before each pass that precedes the point of no return.
func TestAutomaticTaskWithdraws(t *testing.T) {
	for why, change := range map[string]func(*sim){
		"the member serves again": func(s *sim) {
			s.pods["main-1"].unmounted, s.pods["main-1"].restarts, s.pods["main-1"].age = false, false, 100
		},
		"PVC has changed": func(s *sim) { s.task.Spec.Config.Replace.Automatic.ClaimUID = "earlier" },
		"because main-2":  func(s *sim) { s.pods["main-2"].unmounted = true },
	} {
		for _, hasKeeper := range []bool{false, true} {
			withdrawn := 0
			for passes := 0; ; passes++ {
				s := newAutomaticSim(t, hasKeeper)
				old, id, e := *s.claims["data-main-1"], s.members["main-1"].id, s.executor()
				if s.passes(e, passes); hasStep(s, step.RemoveMember, step.DeleteClaim) {
					break
				}
				if p := s.pods["main-1"]; strings.Contains(why, "serves") && (p == nil || p.stopping > 0) {
					continue // The task has stopped the member.
				}
				wasHeld := s.copy.held != ""
				change(s)
				s.finish(e, v1alpha1.TaskRejected)
				withdrawn++
				if wasHeld && !hasStep(s, step.ReleaseMember) {
					t.Errorf("%s after %d passes: the member was not released onto its old volume", why, passes)
				}
				if st := s.task.Status; st.Reason != v1alpha1.TaskReasonWithdrawn || !strings.Contains(st.Message, why) {
					t.Errorf("%s after %d passes: %s: %s", why, passes, st.Reason, st.Message)
				}
				isHeld := s.copy.held != "" || s.copy.guarded || s.copy.standIn != nil
				if now := s.claims["data-main-1"]; now.uid != old.uid || now.deleting || s.members["main-1"].id != id || isHeld {
					t.Errorf("%s after %d passes: the PVC is %+v, the member %+v, and the copy %+v", why, passes, now, s.members["main-1"], s.copy)
				}
				if s.set.strategy != "RollingUpdate" || s.ownBudget || s.locked != "" {
					t.Errorf("%s after %d passes: the set is %+v, budget: %t, lock: %q", why, passes, s.set, s.ownBudget, s.locked)
				}
			}
			if withdrawn < 3 {
				t.Errorf("%s: only %d passes precede the point of no return", why, withdrawn)
			}
		}
	}
}

func TestAutomaticTaskNeedsEqualHashes(t *testing.T) {
	// With five members, a majority exists, and a person's task would continue.
	s := newSim(t, 5, replaces())
	breaks(func(_ *sim, p *simPod) { p.unmounted, p.restarts = true, true })(s)
	s.ageClaims()
	s.task.Spec.Config = replacesAutomatically(s.claims["data-main-1"].uid)
	s.hashes = map[string]string{s.members["main-4"].id: "other"}
	s.finish(s.executor(), v1alpha1.TaskRejected)
	if st := s.task.Status; hasStep(s, step.DeleteClaim) || !strings.Contains(st.Message, "the data of main-4 differs") {
		t.Errorf("%s: %s", st.Reason, st.Message)
	}

	s = newAutomaticSim(t, true)
	e := s.executor()
	for !hasStep(s, step.CompareHashes) {
		s.passes(e, 1)
	}
	s.task.Status.Members[0].Comparison.Majority = nil // The comparison was skipped.
	s.finish(e, v1alpha1.TaskRejected)
	if st := s.task.Status; hasStep(s, step.DeleteClaim) || !strings.Contains(st.Message, "could not be compared") {
		t.Errorf("%s: %s", st.Reason, st.Message)
	}
}
