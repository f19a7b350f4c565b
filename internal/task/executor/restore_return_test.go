package executor

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// newReturnSim is a cluster that accepts a write in each tick, and returns to a snapshot on a PVC. The task is created with its confirmation.
func newReturnSim(t testing.TB) *sim {
	s := newRestoreSim(t)
	s.restore.intact, s.restore.hasClients, s.restore.hash = true, true, "surveyed"
	s.task.CreationTimestamp, s.task.Spec.AllowDowntime = metav1.NewTime(s.clock), new(true)
	r := s.task.Spec.Config.Restore
	r.Source, r.ClaimName, r.CompareBackup, r.AllowDataLoss = v1alpha1.RestoreFromClaim, "backups", nil, new(true)
	return s
}

// judgeStopOfQuorum checks what must hold when the task stops members that serve.
func (r *simRestore) judgeStopOfQuorum() {
	s := r.s
	r.each(func(m *restore.Member) {
		if !r.built[m.Name] || m.Pod.Hooks.Removing != "" {
			s.violate("%s is stopped without new data, or with a hook that removes the member", m.Name)
		}
	})
	shown := s.task.CreationTimestamp
	if asked := s.task.Status.Restore.AskedAt; asked != nil {
		shown = *asked
	}
	if !*s.task.Spec.Finish || s.clock.Sub(shown.Time) > 5*time.Minute || !s.etcd.suspended {
		s.violate("the members are stopped without a current confirmation, or before etcd-druid is suspended")
	}
	if simRevision+r.writes >= restoredRevision {
		s.violate("clients have seen the revision of the restored data")
	}
}

// wantServingOldData requires that the task has left nothing behind, and that all members serve what they had.
func (s *sim) wantServingOldData() {
	s.t.Helper()
	r := s.restore
	if r.tick(); !r.servesOldData() || r.Set.Replicas != 3 || r.Set.Gated || r.Left || s.etcd.suspended || len(s.violations) > 0 {
		s.t.Fatalf("crash at call %d (after its effect: %t): the cluster is %+v, temporary objects are left: %t, violations: %q",
			s.failAt, s.after, r.Set, r.Left, s.violations)
	}
}

func (s *sim) untilAsked() {
	s.task.Spec.Finish = new(false)
	s.until("the task asks", func() bool { return s.task.Status.Reason == v1alpha1.TaskReasonFinishNotConfirmed })
}

// TestReturnAsksWhenBuilt checks that the outage contains no work on the data, and that the consent covers the later writes.
func TestReturnAsksWhenBuilt(t *testing.T) {
	s := newReturnSim(t)
	s.untilAsked()
	if r := s.restore; !r.servesOldData() || !r.built["main-0"] || !r.built["main-1"] || !r.built["main-2"] {
		t.Fatalf("the task asks when the data of %v is built", r.built)
	}
	if r := s.restore; !r.member("main-1").Standby.Exists || !r.member("main-2").Standby.Exists {
		t.Error("no pod keeps the new volumes attached during the question")
	}
	if others := s.task.Status.Restore.Choices; len(others) > 0 || !strings.Contains(s.task.Status.Message, "gives up all writes until the stop") {
		t.Errorf("the question offers %+v, and is: %s", others, s.task.Status.Message)
	}
	s.passes(s.executor(), 200)
	s.task.Spec.Finish, s.task.ResourceVersion = new(true), s.uid("rv")
	s.change = func(method string, effect func() error) error {
		if method == "SurveyData" || strings.HasPrefix(method, "Request") {
			t.Errorf("the task calls %s after the confirmation", method)
		}
		return effect()
	}
	s.until("the members are stopped", func() bool { return s.restore.Set.Gated })
	if guarded := s.task.Status.Workload.GuardedPods; len(guarded) != 3 {
		t.Errorf("the StatefulSet controller may delete all pods except %v, with their full grace period", guarded)
	}
	s.run(simLimit)
	s.wantRestored()
	if got := s.task.Status.Restore.Statement; got.Loss != v1alpha1.LossAtLeast || got.LostWrites != s.restore.writes {
		t.Errorf("the statement is %+v, and %d writes are lost", got, s.restore.writes)
	}
}

// TestReturnCoversBackupsUntilStop lets the store get ahead of a snapshot that was current at the question.
func TestReturnCoversBackupsUntilStop(t *testing.T) {
	s := newReturnSim(t)
	s.restore.Scheduled = &model.ScheduledSnapshot{CronJob: "main-snapshot", Location: "pvc/backups", Revision: simRevision, Started: s.clock}
	s.untilAsked()
	s.restore.Scheduled = &model.ScheduledSnapshot{CronJob: "main-snapshot", Location: "pvc/backups", Revision: simRevision + 1, Started: s.clock}
	s.task.Spec.Finish, s.task.ResourceVersion = new(true), s.uid("rv")
	s.run(simLimit)
	s.wantRestored()
}

// TestReturnKeepsServing ends a return before the stop, in each way.
func TestReturnKeepsServing(t *testing.T) {
	addHook := func(s *sim) { s.restore.member("main-1").Pod.Hooks.Removing = "its preStop hook" }
	confirmAfter := func(change func(*sim)) func(*sim) {
		return func(s *sim) {
			s.untilAsked()
			change(s)
			s.task.Spec.Finish, s.task.ResourceVersion = new(true), s.uid("rv")
		}
	}
	const command = "'kubectl etcdmember restore main -n ns --from pvc/backups --allow-downtime --allow-data-loss'"
	for name, c := range map[string]struct {
		arrange       func(*sim)
		reason, words string
		mayBuild      bool
	}{
		"without downtime":  {func(s *sim) { s.task.Spec.AllowDowntime = nil }, v1alpha1.TaskReasonQuorumHolds, command, false},
		"without data loss": {func(s *sim) { s.task.Spec.Config.Restore.AllowDataLoss = nil }, v1alpha1.TaskReasonNewerData, command, false},
		"without downtime, with a hook": {
			func(s *sim) { s.task.Spec.AllowDowntime = nil; addHook(s) }, v1alpha1.TaskReasonQuorumHolds, "also refused because stopping the pod of main-1", false,
		},
		"from the backup": {
			func(s *sim) { s.task.Spec.Config.Restore.Source = v1alpha1.RestoreFromBackup }, v1alpha1.TaskReasonQuorumHolds, "hibernate the cluster", false,
		},
		"a PVC is being deleted": {
			confirmAfter(func(s *sim) { s.restore.member("main-1").Claims[0].Terminating = true }), v1alpha1.TaskReasonClaimTerminating, "retain the volume", true,
		},
		"a hook":                 {addHook, v1alpha1.TaskReasonPreStopHook, "removes the member", false},
		"a hook after the build": {confirmAfter(addHook), v1alpha1.TaskReasonPreStopHook, "removes the member", true},
		"an abort":               {confirmAfter((*sim).abort), v1alpha1.TaskReasonAborted, "keep their old volumes", true},
		"no confirmation":        {(*sim).untilAsked, v1alpha1.TaskReasonExpired, "5 minutes have passed since the task asked", true},
		"a late confirmation": {
			confirmAfter(func(s *sim) { s.clock = s.clock.Add(301 * time.Second) }), v1alpha1.TaskReasonExpired, "since the task asked", true,
		},
		"an old task": {func(s *sim) { s.clock = s.clock.Add(time.Hour) }, v1alpha1.TaskReasonExpired, "since the task was created", false},
		"a late stop": {func(s *sim) {
			s.change = breakdowns["is denied"](s, "StopMembers")
			s.passes(s.executor(), 30)
			s.clock, s.change = s.clock.Add(time.Hour), nil
		}, v1alpha1.TaskReasonExpired, "The members keep their data", true},
		"a restore by hand": {confirmAfter(func(s *sim) { s.restore.writes += restore.Bump }), v1alpha1.TaskReasonWrongRevision, "has reached revision", true},
		"a failed build": {func(s *sim) {
			s.onObserve = func(int) {
				if w := &s.restore.member("main-2").Maker; w.Work == restore.Build {
					w.Done, w.IsSmall, w.Failures, w.Message = false, false, restore.MaxFailures, "input/output error"
				}
			}
		}, v1alpha1.TaskReasonStepFailed, "input/output error", true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newReturnSim(t)
			c.arrange(s)
			if !s.passes(s.executor(), 400) || s.task.Status.Reason != c.reason || !strings.Contains(s.task.Status.Message, c.words) {
				t.Errorf("the task is %s with reason %s: %s", s.task.Status.Phase, s.task.Status.Reason, s.left())
			}
			if s.wantServingOldData(); s.restore.Set.Generation > 0 || (len(s.restore.built) > 0) != c.mayBuild {
				t.Errorf("the StatefulSet has generation %d, and the data of %v was built", s.restore.Set.Generation, s.restore.built)
			}
		})
	}
}

// TestReturnAfterLongPause lets an hour pass right after the StatefulSet has got its gate.
func TestReturnAfterLongPause(t *testing.T) {
	for name, c := range map[string]struct {
		change func(r *simRestore, pods []restore.Pod)
		want   v1alpha1.TaskPhase
	}{
		"a tool removes the gate": {func(r *simRestore, _ []restore.Pod) { r.Set.Gated = false }, v1alpha1.TaskSucceeded},
		"no pod was deleted yet": {func(r *simRestore, pods []restore.Pod) {
			r.each(func(m *restore.Member) { m.Pod = pods[ordinalOf(m.Name)] })
		}, v1alpha1.TaskFailed},
	} {
		t.Run(name, func(t *testing.T) {
			s := newReturnSim(t)
			var pods []restore.Pod
			s.restore.each(func(m *restore.Member) { pods = append(pods, m.Pod) })
			s.until("the gate is set", func() bool { return s.restore.Set.Gated })
			c.change(s.restore, pods)
			s.clock = s.clock.Add(time.Hour)
			if s.run(simLimit, c.want); c.want == v1alpha1.TaskFailed {
				s.wantServingOldData()
			}
		})
	}
}

// TestReturnNeedsNewBackup has a full snapshot of the old cluster, from after the build.
func TestReturnNeedsNewBackup(t *testing.T) {
	s := newReturnSim(t)
	s.restore.keepsOldBackup = true
	if s.run(simLimit); !strings.Contains(s.task.Status.Message, "has no backup yet") {
		t.Error(s.task.Status.Message)
	}
}

// TestReturnReplacesLostMaker checks that no waiting pod keeps a new volume from the next Maker.
func TestReturnReplacesLostMaker(t *testing.T) {
	s := newReturnSim(t)
	s.untilAsked()
	m := s.restore.member("main-1")
	m.Maker = restore.Worker{}
	if s.until("the Maker is replaced", func() bool { return m.Maker.Exists }); m.Standby.Exists {
		t.Error("the Standby still has the new volume")
	}
}

// TestReturnCrashes fails each call of a return, once before and once after the call takes effect. An abort after the stop brings the old
// cluster back.
func TestReturnCrashes(t *testing.T) {
	for name, want := range map[string]v1alpha1.TaskPhase{"return": v1alpha1.TaskSucceeded, "abort after the stop": v1alpha1.TaskAborted} {
		build := func() *sim {
			s := newReturnSim(t)
			s.onObserve = func(int) {
				if want == v1alpha1.TaskAborted && s.restore.Set.Gated && s.task.Spec.Desired == v1alpha1.DesiredRun {
					s.abort()
				}
			}
			return s
		}
		whole := build()
		whole.run(simLimit, want)
		for k := 1; k <= whole.calls; k += sampled(1) {
			for _, after := range []bool{false, true} {
				s := build()
				s.failAt, s.after = k, after
				if s.run(simLimit, want); want == v1alpha1.TaskAborted {
					s.wantServingOldData()
				} else {
					s.wantRestored()
				}
			}
		}
		t.Logf("%s: %d calls", name, whole.calls)
	}
}
