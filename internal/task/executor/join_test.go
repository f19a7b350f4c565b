package executor

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// joinSims break main-1 of a cluster without a keeper, unless they say otherwise.
var joinSims = map[string]func(s *sim, p *simPod){
	"corrupt": corrupt,
	"healthy, and the leader": func(s *sim, _ *simPod) {
		s.leader, s.set.management = "main-1", "OrderedReady"
	},
	"on a dead node": onDeadNode,
	"without a claim": func(s *sim, p *simPod) {
		withoutClaim(s, p)
		delete(s.join.layouts, "main-1")
	},
	"not listed, and its volume is empty": func(s *sim, _ *simPod) {
		delete(s.members, "main-1")
		delete(s.join.layouts, "main-1")
	},
	"an earlier learner": func(s *sim, p *simPod) {
		p.unmounted, p.restarts, s.join.unstarted = true, true, s.id()
		s.members["main-1"] = simMember{id: s.join.unstarted, learner: true}
	},
	"no second mount": func(s *sim, _ *simPod) { s.join.exclusive = true },
	"ReadWriteOncePod, and no claim": func(s *sim, p *simPod) {
		withoutClaim(s, p)
		s.join.declared = true
	},
	"with a keeper and an intent": func(s *sim, p *simPod) {
		corrupt(s, p)
		s.join.alone, s.intent = false, model.ClaimIntent{StorageClass: "fast", Size: 256 * mega}
	},
}

func newJoinSim(t testing.TB, change func(*sim, *simPod)) *sim {
	s := newSim(t, 3, replaces())
	s.copy.volumes = map[string]simClaim{}
	s.join = &simJoin{alone: true, locators: map[string]int{}, layouts: map[string]model.DataLayout{}}
	for pod := range s.pods {
		s.join.layouts[pod] = simLayout(pod)
	}
	breaks(change)(s)
	return s
}

// runJoin carries a task out, although its steps may fail, and checks what must hold however it ends.
func (s *sim) runJoin() {
	t := s.t
	t.Helper()
	old, id, management := copyClaims(s.claims)["data-main-1"], s.members["main-1"].id, s.set.management
	for e, passes := s.executor(), 0; !s.task.Status.Phase.Finished() || s.locked != ""; passes++ {
		if _, _ = e.Reconcile(t.Context(), "ns", s.task.Name); s.dead {
			e = s.executor()
		}
		if s.tick(); passes > 600 {
			t.Fatalf("not finished: %s: %s; violations: %v", s.task.Status.Reason, s.task.Status.Message, s.violations)
		}
	}
	st, now, c := s.task.Status, s.claims["data-main-1"], s.copy
	if old != nil && s.data[old.volume] == nil {
		t.Errorf("the old volume is lost")
	}
	if s.set.strategy != "RollingUpdate" || s.set.management != management || c.age > 0 || c.standIn != nil || len(s.join.locators) > 0 {
		t.Errorf("the set is %+v; left over: %+v and %v", s.set, c, s.join.locators)
	}
	_, moved := c.volumes[ptr.Deref(now, simClaim{}).volume]
	switch held := c.held != "" || c.guarded; {
	case held != strings.Contains(st.Message, "keeps its pod stopped"):
		t.Errorf("main-1 is held: %t; the task says: %s", held, st.Message)
	case held:
	case !moved && (st.Phase == v1alpha1.TaskSucceeded || s.join.added > 0 || len(st.Archives) > 0):
		t.Errorf("main-1 has its old volume; %d learners were added, and the task is %+v", s.join.added, st)
	case !moved:
	case !s.serving("main-1") && !strings.Contains(st.Message, "has its new volumes, but"), s.members["main-1"].id == id:
		t.Errorf("main-1 is %+v, and had ID %s; the task says: %s", s.members["main-1"], id, st.Message)
	case s.retained[now.volume] || now.class != cmp.Or(s.intent.StorageClass, "slow") || now.size != cmp.Or(s.intent.Size, 512*mega):
		t.Errorf("the claim is %+v; retained: %v", now, s.retained)
	case old != nil && (!s.retained[old.volume] || len(st.Archives) != 1 || st.Archives[0].Location != old.volume):
		t.Errorf("volume %s is not kept: %+v", old.volume, st.Archives)
	case st.Phase == v1alpha1.TaskSucceeded && s.corrupt != "":
		t.Error("the alarm is still raised")
	}
	if st.Phase == v1alpha1.TaskFailed { // a step that has failed is not done
		s.task.Status.Steps = nil
	}
	s.wantQuiet()
	s.task.Status = st
}

// TestJoinFaults causes one fault at each call of a replacement.
func TestJoinFaults(t *testing.T) {
	succeeds := []v1alpha1.TaskPhase{v1alpha1.TaskSucceeded}
	for fault, tc := range map[string]struct {
		cause func(s *sim)
		ends  []v1alpha1.TaskPhase
		// learners is how many may be added.
		learners int
	}{
		"a crash before the call":  {func(s *sim) { s.failAt = s.calls }, succeeds, 1},
		"a crash after the call":   {func(s *sim) { s.failAt, s.after = s.calls, true }, succeeds, 1},
		"an abort":                 {(*sim).abort, append(succeeds, v1alpha1.TaskAborted), 1},
		"the finalizer is removed": {(*sim).removeHold, succeeds, 1},
		"the task's pods are deleted": {func(s *sim) {
			if clear(s.join.locators); s.copy.age > 0 {
				s.copy.age, s.copy.requested, s.copy.completed = 0, "", ""
			}
		}, succeeds, 1},
		"the held learner is removed": {func(s *sim) {
			if m := memberBeingMoved(s.task); m != nil && m.Copy == nil && s.join.added > 0 && !s.releases() {
				delete(s.members, "main-1")
			}
		}, succeeds, 2},
	} {
		for name, change := range joinSims {
			t.Run(fault+"/"+name, func(t *testing.T) {
				t.Parallel()
				whole, seen := newJoinSim(t, change), map[v1alpha1.TaskPhase]bool{}
				whole.runJoin()
				stride := 7 // the other members repeat most calls of the corrupt one
				if name == "corrupt" {
					stride = 1
				}
				for k := 1; k <= whole.calls; k += sampled(stride) {
					s := newJoinSim(t, change)
					s.onCall = func(n int) {
						if n == k {
							tc.cause(s)
						}
					}
					s.runJoin()
					st := s.task.Status
					if seen[st.Phase] = true; t.Failed() || !slices.Contains(tc.ends, st.Phase) || s.join.added > tc.learners {
						t.Fatalf("at call %d: %d learners; %s: %s", k, s.join.added, st.Phase, st.Message)
					}
				}
				if triesEveryCall() && stride == 1 && len(seen) != len(tc.ends) {
					t.Errorf("the task ended only as %v", seen)
				}
			})
		}
	}
}

func (s *sim) abort() {
	s.task.Spec.Desired, s.task.ResourceVersion = v1alpha1.DesiredAborted, s.uid("rv")
}

// removeHold does so between two passes. Within one, no controller could know.
func (s *sim) removeHold() {
	s.onObserve = func(int) { s.copy.held, s.copy.placeholder, s.onObserve = "", false, nil }
}

// releases reports whether the pass that runs may release the member, without looking at the member list again.
func (s *sim) releases() bool {
	c := s.claims["data-main-1"]
	return c != nil && c.volume == memberBeingMoved(s.task).Claims[0].NewVolume
}

// TestJoinTriedFirst: what can't work fails before the member is stopped (rule 13).
func TestJoinTriedFirst(t *testing.T) {
	for want, change := range map[string]func(s *sim){
		"permission denied":      func(s *sim) { s.join.noRoot = true },
		"policy is not in force": func(s *sim) { s.join.noPolicy = true },
		"new volume is full":     func(s *sim) { s.copy.full = true },
		"or from the volumes of main-2": func(s *sim) {
			delete(s.join.layouts, "main-1")
			delete(s.join.layouts, "main-2")
		},
		"cannot be derived from the directories of main-0 (data/a) and main-2 (data/b)": func(s *sim) {
			s.join.layouts = map[string]model.DataLayout{"main-0": {Data: "data/a"}, "main-2": {Data: "data/b"}}
		},
	} {
		s := newJoinSim(t, func(s *sim, _ *simPod) { change(s) })
		pod := s.pods["main-1"]
		s.runJoin()
		s.wantPhase(v1alpha1.TaskFailed)
		st := s.task.Status
		if st.Reason != v1alpha1.TaskReasonJoinNotPrepared || !strings.Contains(st.Message, want) || pod.stopping > 0 || !s.serving("main-1") {
			t.Errorf("%s: %s: %s; the pod is %+v", want, st.Reason, st.Message, pod)
		}
	}
}

// TestJoinGivenUp: a task that is stuck after the member's removal can be aborted, and says what is left (rule 14). Another one repairs that.
func TestJoinGivenUp(t *testing.T) {
	for want, stick := range map[string]func(s *sim){
		"keeps its pod stopped": func(s *sim) { s.copy.full = s.join.added > 0 },
		"the claim is denied":   func(s *sim) { s.copy.denied = true },
		"has its new volumes, but is a learner": func(s *sim) {
			if c := s.claims["data-main-1"]; c != nil && s.join.added > 0 && s.data[c.volume].id == s.members["main-1"].id {
				s.data[c.volume].copying = 5
			}
		},
	} {
		s := newJoinSim(t, corrupt)
		first := s.task.DeepCopy()
		s.onCall = func(int) {
			if stick(s); s.join.added > 0 && s.task.Spec.Desired == v1alpha1.DesiredRun {
				s.abort()
			}
		}
		s.runJoin()
		if st := s.task.Status; st.Phase != v1alpha1.TaskAborted || !strings.Contains(st.Message, want) && !s.copy.denied {
			t.Errorf("%s: %s: %s", want, st.Phase, st.Message)
		}
		s.task, s.onCall, s.copy.full, s.copy.denied, s.corrupt = first, nil, false, false, ""
		s.task.CreationTimestamp.Time = s.clock
		clear(s.copy.volumes)
		if s.runJoin(); s.task.Status.Phase != v1alpha1.TaskSucceeded {
			t.Errorf("%s: the next task: %s", want, s.task.Status.Message)
		}
	}
}

// TestJoinNotLocatedAlone: a member that was stopped to read its volumes is released if they show nothing.
func TestJoinNotLocatedAlone(t *testing.T) {
	s := newJoinSim(t, func(s *sim, _ *simPod) { s.join.exclusive, s.join.layouts = true, nil })
	s.runJoin()
	s.wantPhase(v1alpha1.TaskFailed)
	if st := s.task.Status; st.Reason != v1alpha1.TaskReasonJoinNotPrepared || !strings.Contains(st.Message, v1alpha1.AnnotationEtcdFlags) {
		t.Errorf("%s: %s", st.Reason, st.Message)
	}
}

// TestJoinLearnerRemoved: the task does not wait for a learner that an init container has removed, or has replaced by a voter.
func TestJoinLearnerRemoved(t *testing.T) {
	for advice, addsVoter := range map[string]bool{"main-1. To recover, run 'kubectl etcdmember replace": false, "delete the member's new PVCs": true} {
		s := newJoinSim(t, corrupt)
		s.onObserve = func(int) {
			if m := memberBeingMoved(s.task); m != nil && m.Copy != nil && m.Copy.ReleasedAt != nil && s.members["main-1"].learner {
				if delete(s.members, "main-1"); addsVoter {
					s.join.unstarted = s.id()
					s.members["main-1"] = simMember{id: s.join.unstarted}
				}
			}
		}
		s.finish(s.executor(), v1alpha1.TaskFailed)
		if st := s.task.Status; st.Reason != v1alpha1.TaskReasonLearnerRemoved || !strings.Contains(st.Message, advice) {
			t.Errorf("%s: %s", st.Reason, st.Message)
		}
	}
}

// TestJoinWhileFull: NOSPACE does not leave the member a learner. defrag could not cure that, since it waits for this task and for the learner.
func TestJoinWhileFull(t *testing.T) {
	s := newJoinSim(t, corrupt)
	s.onObserve = func(int) { s.full = s.join.added > 0 }
	s.runJoin()
	if st := s.task.Status; st.Phase != v1alpha1.TaskSucceeded || !strings.Contains(st.Message, "still refuses writes because of the alarm NOSPACE") {
		t.Errorf("%s: %s", st.Phase, st.Message)
	}
}
