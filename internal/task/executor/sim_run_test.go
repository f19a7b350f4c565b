package executor

import (
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// sampled returns the distance between the calls at which a test injects its fault. 'make test' tries only a sample of
// the calls, and 'make test-crashes' uses the given distance. The factor is a prime, so that the sample does not hit the same call of every pass.
func sampled(distance int) int { return distance * tier.Bound(13, 1) }

// triesEveryCall reports whether a test can expect every outcome. A sample may miss the few calls that lead to one.
func triesEveryCall() bool { return sampled(1) == 1 }

func (s *sim) executor() *Executor {
	s.dead = false
	return &Executor{
		store: simStore{s}, actuators: actuatorsOf(s), restorer: s.restore, fixedEngine: s.watchSteps(),
		now: func() time.Time { return s.clock }, event: func(*v1alpha1.EtcdMemberTask, bool, string, string) {},
	}
}

// run carries the task out, and restarts executors that crash. The task must end within the limit, in one of the phases, by default Succeeded.
func (s *sim) run(limit int, phases ...v1alpha1.TaskPhase) {
	s.t.Helper()
	e := s.executor()
	for range limit {
		_, err := e.Reconcile(s.t.Context(), "ns", s.task.Name)
		if s.dead {
			e = s.executor()
		} else if err != nil && !strings.Contains(err.Error(), "conflict") {
			s.t.Fatalf("call %d: %v", s.calls, err)
		}
		if s.task.Status.Phase.Finished() && s.locked == "" && len(s.task.Finalizers) == 0 {
			s.wantPhase(phases...)
			return
		}
		s.tick()
	}
	last := "none"
	if n := len(s.task.Status.Steps); n > 0 {
		last = s.task.Status.Steps[n-1].Name
	}
	s.t.Fatalf("crash at call %d (after it: %v): not finished: phase %s, step %s, %s: %s; last step recorded: %s; violations %v", s.failAt, s.after,
		s.task.Status.Phase, s.task.Status.Step, s.task.Status.Reason, s.task.Status.Message, last, s.violations)
}

// finish is run for a given executor whose calls may fail.
func (s *sim) finish(e *Executor, phases ...v1alpha1.TaskPhase) {
	s.t.Helper()
	if !s.passes(e, simLimit) {
		s.t.Fatalf("the task does not end, and is %s with reason %s: %s", s.task.Status.Phase, s.task.Status.Reason, s.left())
	}
	s.wantPhase(phases...)
}

// waitsFor requires that the task is unfinished after that many passes, and has the reason.
func (s *sim) waitsFor(e *Executor, passes int, reason string) {
	s.t.Helper()
	if s.passes(e, passes); s.task.Status.Phase.Finished() || s.task.Status.Reason != reason {
		s.t.Fatalf("the task is %s with reason %s, want it to wait with reason %s: %s", s.task.Status.Phase, s.task.Status.Reason, reason, s.left())
	}
}

// wantPhase requires that the task is in one of the phases, by default Succeeded.
func (s *sim) wantPhase(phases ...v1alpha1.TaskPhase) {
	s.t.Helper()
	if len(phases) == 0 {
		phases = []v1alpha1.TaskPhase{v1alpha1.TaskSucceeded}
	}
	if st := s.task.Status; !slices.Contains(phases, st.Phase) {
		s.t.Fatalf("crash at call %d (after it: %t): the task is %s with reason %s, want %v: %s", s.failAt, s.after, st.Phase, st.Reason, phases, s.left())
	}
	if s.failAt == 0 && s.task.Status.Phase.Finished() {
		s.wantResultShown()
	}
}

// wantEnd checks the result of a roll of volumes.
func (s *sim) wantEnd(before map[string]*simClaim, class string, size int64) {
	t := s.t
	t.Helper()
	st := s.task.Status
	if st.Phase != v1alpha1.TaskSucceeded {
		t.Fatalf("crash at call %d (after it: %v): phase %s: %s: %s", s.failAt, s.after, st.Phase, st.Reason, st.Message)
	}
	for name, old := range before {
		c := s.claims[name]
		if c == nil || c.uid == old.uid || c.class != class || c.size != size || c.deleting {
			t.Errorf("claim %s is %+v, and was %+v", name, c, old)
		}
		if !s.retained[old.volume] {
			t.Errorf("volume %s is not retained", old.volume)
		}
		if !slices.ContainsFunc(st.Archives, func(a v1alpha1.TaskArchive) bool { return a.Location == old.volume && a.VerifiedAt != nil }) {
			t.Errorf("volume %s is not listed: %+v", old.volume, st.Archives)
		}
	}
	for _, m := range st.Members {
		if m.Phase != v1alpha1.TaskMemberDone || m.NewID == "" || m.NewID == m.OldID || len(m.Claims) != 1 || m.Claims[0].NewUID == m.Claims[0].OldUID || m.Claims[0].NewVolume == "" {
			t.Errorf("member %s is recorded as %+v", m.Name, m)
		}
	}
	if st.Evidence == nil || st.Evidence.Hash != "abcd" {
		t.Errorf("evidence is %+v", st.Evidence)
	}
	if s.set.strategy != "RollingUpdate" || s.set.management != "Parallel" || s.set.class != class || s.set.size != size {
		t.Errorf("the set is %+v", s.set)
	}
	s.wantQuiet()
}

// wantQuiet checks that nothing is left over, and that no safety rule was broken.
func (s *sim) wantQuiet() {
	t := s.t
	t.Helper()
	if len(s.violations) > 0 {
		t.Errorf("crash at call %d (after it: %v): %s", s.failAt, s.after, strings.Join(s.violations, "\n"))
	}
	if s.proof > 0 || s.etcd.suspended || s.etcd.by != "" || s.manifest != nil || s.locked != "" {
		t.Errorf("left over: proof %d, suspended %v, manifest %v, lock %q", s.proof, s.etcd.suspended, s.manifest, s.locked)
	}
	if s.ownBudget || len(s.measuring)+len(s.hashed) > 0 {
		t.Errorf("left over: budget %t, measuring pods %v, hashers %v", s.ownBudget, s.measuring, s.hashed)
	}
	for _, m := range s.objects {
		if len(m.Finalizers) > 0 {
			t.Errorf("EtcdMember %s is still held", m.Name)
		}
	}
	for i, chosen := range s.task.Status.Steps {
		// One whose call never returned is not taken again for a task that is aborted.
		if chosen.DoneAt == nil && (s.task.Status.Phase != v1alpha1.TaskAborted || !step.Name(chosen.Name).Acknowledged()) {
			t.Errorf("step %d %s %s is not done", chosen.Number, chosen.Name, chosen.Member)
		}
		if i > 0 && chosen.Number != s.task.Status.Steps[i-1].Number+1 {
			t.Errorf("step %d follows %d", chosen.Number, s.task.Status.Steps[i-1].Number)
		}
	}
}

func copyClaims(claims map[string]*simClaim) map[string]*simClaim {
	all := map[string]*simClaim{}
	for name, c := range claims {
		copied := *c
		all[name] = &copied
	}
	return all
}

// everyActuator is the simulation, or a wrapper that changes some of its calls.
type everyActuator interface {
	clusterReader
	podChanger
	claimChanger
	setChanger
	budgetSupplier
	storageTester
	volumeMeasurer
	druidChanger
	databaseKeeper
	membershipChanger
	dataComparer
	copier
	joiner
	rolloutGuard
	archivist
	imageTester
	copyTester
}

func actuatorsOf(a everyActuator) actuators {
	return actuators{a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a}
}
