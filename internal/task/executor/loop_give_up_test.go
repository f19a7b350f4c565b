package executor

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/lock"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

var errForGood = errors.New("it fails for good")

// passes makes at most so many passes, whatever fails, and reports whether the task has ended and holds no lock or finalizer.
// It does not fail at the limit, so use finish or waitsFor for the last passes of a test.
func (s *sim) passes(e *Executor, most int) bool {
	for range most {
		_, _ = e.Reconcile(s.t.Context(), "ns", s.task.Name)
		if s.tick(); s.task.Status.Phase.Finished() && s.locked == "" && len(s.task.Finalizers) == 0 {
			return true
		}
	}
	return false
}

// force is what 'rollout abort --force' does.
func (s *sim) force() {
	s.abort()
	s.task.Spec.Force = new(true)
}

// left is all that a task says about what it has left.
func (s *sim) left() string {
	text := s.task.Status.Message
	for _, l := range s.task.Status.Left {
		text += "\n" + l.Message
	}
	return text
}

// stepNow is the name of the step that was recorded last.
func (s *sim) stepNow() step.Name {
	name, _, _ := strings.Cut(s.task.Status.Step, " ")
	return step.Name(name)
}

// walkedTasks are tasks of all types, and some that go back.
func walkedTasks() map[string]func(testing.TB) *sim {
	all := maps.Clone(copySims)
	for name, c := range simCases {
		all[name] = func(t testing.TB) *sim {
			s := newSim(t, c.replicas, c.config())
			if c.arrange != nil {
				c.arrange(s)
			}
			return s
		}
	}
	for name, change := range joinSims {
		all["join, "+name] = func(t testing.TB) *sim { return newJoinSim(t, change) }
	}
	all["size put back"] = newPutBack
	abortAt := func(name string, step step.Name) {
		build := all[name]
		all[name+", aborted"] = func(t testing.TB) *sim {
			s := build(t)
			s.onObserve = func(int) {
				if s.recorded(step) && s.task.Spec.Desired == v1alpha1.DesiredRun {
					s.abort()
				}
			}
			return s
		}
	}
	all["restore"], all["ordered restore"], all["start with the old data"] = newRestoreSim, newOrderedRestoreSim, newStartSim
	all["restore of stopped members"], all["return"], all["rehearsal"] = newIdleSim, newReturnSim, newRehearsalSim
	all["restore from a backup, with small pods and without logs"] = func(t testing.TB) *sim {
		s := newRestoreSim(t)
		s.restore.hasSmallTrial, s.restore.hasNoLogs = true, true
		s.task.Spec.Config.Restore.Source, s.task.Spec.Config.Restore.AllowDataLoss = v1alpha1.RestoreFromBackup, new(true)
		s.restore.archives = []model.Archive{{Name: "old", State: model.ArchiveKept, Cluster: task.Key(s.task), Member: "main-0"}}
		return s
	}
	abortAt("three members", step.SwitchVolumes)
	abortAt("upgrade", step.EvictPod)
	abortAt("restore", restore.RebuildSource)
	abortAt("return", restore.StopMembers)
	all["archive"] = func(t testing.TB) *sim {
		s := newSim(t, 3, v1alpha1.TaskConfig{Archive: &v1alpha1.Archive{Mode: v1alpha1.ArchiveRetainVolume}})
		s.hibernated = true
		clear(s.pods)
		return s
	}
	return all
}

// breakdown makes a cluster fail for good from the first call of a step on. It returns how that and each later call is made.
type breakdown func(s *sim, first string) func(method string, effect func() error) error

var breakdowns = map[string]breakdown{
	"is denied": func(_ *sim, first string) func(string, func() error) error {
		return func(method string, effect func() error) error {
			if method == first {
				return errForGood
			}
			return effect()
		}
	},
	"has no effect": func(_ *sim, first string) func(string, func() error) error {
		return func(method string, effect func() error) error {
			if method == first && first != "KeepManifest" && first != "Retain" { // these must return a result
				return nil
			}
			return effect()
		}
	},
	"and all later ones are denied": func(*sim, string) func(string, func() error) error {
		return func(string, func() error) error { return errForGood }
	},
	"and no pod starts any more": func(s *sim, _ string) func(string, func() error) error {
		old, observe := slices.Collect(maps.Values(s.pods)), s.onObserve
		s.onObserve = func(n int) {
			for _, p := range s.pods {
				p.unmounted = p.unmounted || !slices.Contains(old, p)
			}
			if observe != nil {
				observe(n)
			}
		}
		if s.restore != nil {
			s.restore.stuck = "main-1"
		}
		return func(_ string, effect func() error) error { return effect() }
	},
}

// TestEveryTaskEnds makes each step of each type of task fail for good. Rule 14: 'rollout abort --force' then frees the cluster, and the task lists what
// it could not give back. The simulation checks that no member starts on a wrong volume meanwhile (rule 11).
func TestEveryTaskEnds(t *testing.T) {
	t.Parallel()
	type call struct {
		step   step.Name
		method string
	}
	walked := map[step.Name]bool{}
	for name, build := range walkedTasks() {
		whole, calls := build(t), []call{}
		whole.change = func(method string, effect func() error) error {
			if c := (call{whole.stepNow(), method}); !slices.Contains(calls, c) && !whole.task.Status.Phase.Finished() {
				calls = append(calls, c)
			}
			return effect()
		}
		want := v1alpha1.TaskSucceeded
		if strings.HasSuffix(name, ", aborted") {
			want = v1alpha1.TaskAborted
		}
		if !whole.passes(whole.executor(), simLimit) || whole.task.Status.Phase != want {
			t.Fatalf("%s is %s, want %s: %s", name, whole.task.Status.Phase, want, whole.left())
		}
		for _, at := range calls {
			walked[at.step], walked[step.Name(at.method)] = true, true
			for how, breaks := range breakdowns {
				t.Run(name+"/"+string(at.step)+"."+at.method+" "+how, func(t *testing.T) {
					s, broken := build(t), false
					s.change = func(method string, effect func() error) error {
						if (call{s.stepNow(), method}) != at {
							return effect()
						}
						s.change, broken = breaks(s, method), true
						return s.change(method, effect)
					}
					e, ended := s.executor(), false
					for i := 0; !broken && i < simLimit; i++ {
						ended = s.passes(e, 1)
					}
					if !broken {
						t.Fatalf("the task is %s, and has not made the call: %s", s.task.Status.Phase, s.left())
					}
					if ended || s.passes(e, 8) {
						s.wantOwnEnd(want)
						return
					}
					if how == "has no effect" {
						s.violations = nil // so far the task has relied on calls that do what they report
					}
					s.force()
					for i := 0; i < 80 && !ended; i++ { // 4 minutes
						ended, s.clock = s.passes(e, 1), s.clock.Add(2*time.Second)
					}
					if !ended {
						t.Fatalf("it does not end: %s: %s", s.task.Status.Step, s.left())
					}
					s.wantFreed(func(methods ...string) bool {
						return how == "and all later ones are denied" || how != "and no pod starts any more" && slices.Contains(methods, at.method)
					})
				})
			}
		}
	}
	// These make no call, or the same as a step that is walked.
	unwalked := []step.Name{
		step.LeaveHeld, step.NoteRevision, step.AwaitFinish, step.GiveUp, restore.RecordSurvey, restore.RecordBackup, restore.RecordMembers, restore.RecordTrial,
		restore.ReadAsOwner, restore.ForgetPod, restore.SurveyArchives, restore.RemoveLostWorker, restore.ReleaseOldVolumes, restore.AskAboutEnds,
		restore.RecordRehearsal,
	}
	for _, step := range slices.Concat(step.Names(), slices.Collect(maps.Keys((&restoreEngine{pass: &pass{Executor: &Executor{}}}).actions()))) {
		if !walked[step] && !step.Records() && !slices.Contains(unwalked, step) {
			t.Errorf("no task of this test takes step %s", step)
		}
	}
}

// wantOwnEnd checks a task that has ended without --force although a call has broken. The task must have reached the phase of an undisturbed
// task, or must say why it has failed.
func (s *sim) wantOwnEnd(undisturbed v1alpha1.TaskPhase) {
	s.t.Helper()
	st := s.task.Status
	hasFailed := st.Phase == v1alpha1.TaskFailed || st.Phase == v1alpha1.TaskRejected
	if isExplained := hasFailed && st.Reason != "" && st.Message != ""; st.Phase != undisturbed && !isExplained {
		s.t.Errorf("the task is %s (%s: %s), want %s or a failure with a reason", st.Phase, st.Reason, st.Message, undisturbed)
	}
}

// wantFreed checks what a forced task has left. It may keep something only if a call fails that gives it back, and must then say so.
func (s *sim) wantFreed(fails func(methods ...string) bool) {
	t, st, left := s.t, s.task.Status, s.left()
	t.Helper()
	for range 10 {
		s.tick()
	}
	if st.Phase != v1alpha1.TaskAborted || len(s.violations) > 0 {
		t.Errorf("%s: %s\nviolations: %q", st.Phase, left, s.violations)
	}
	keeps := func(kept, may bool, words string) {
		t.Helper()
		if kept && (!may || !strings.Contains(left, words)) {
			t.Errorf("it has kept what %q describes, and may: %t. It says: %s", words, may, left)
		}
	}
	const release = "To release the pod, run: kubectl patch pod main-"
	for _, m := range s.objects {
		keeps(len(m.Finalizers) > 0, false, "a finalizer")
	}
	if r := s.restore; r != nil {
		unplaced := fails("PlaceVolumes") && fails("HoldUnplaced") && s.recorded(restore.PlaceVolumes)
		keeps(r.Set.Gated, fails("StartMembers") || unplaced, "the members are stopped")
		keeps(s.etcd.by != "", fails("Release", "StartMembers") || unplaced, "etcd-druid is still suspended")
		keeps(slices.ContainsFunc(r.Members, func(m restore.Member) bool { return m.Pod.Held }), fails("PlaceVolumes"), release)
		keeps(r.Left, fails("RemoveWorkers"), "pods and PVCs remain")
		return
	}
	noVolume := s.join != nil && (s.members["main-1"].id != string(st.Members[0].OldID) || s.claims["data-main-1"] == nil) || s.recorded(step.AddLearner)
	keeps(s.copy.held != "" || s.copy.guarded, fails("BindVolumes", "ReleaseMember") || noVolume, release)
	keeps(s.etcd.by != "", fails("Release"), "etcd-druid is still suspended")
	keeps(s.set == nil, fails("CreateSet"), "there is no StatefulSet")
	keeps(s.ownBudget, fails("DeleteBudget"), "")
	keeps(s.proof > 0, fails("RemoveProof"), "test volumes")
	outdated := slices.ContainsFunc(slices.Collect(maps.Values(s.pods)), func(p *simPod) bool { return p.revision != s.revision })
	own := st.Workload.UpdateStrategy
	keeps(s.set != nil && own != "" && s.set.strategy != own, fails("RestoreStrategy", "template") || outdated, "updateStrategy stays OnDelete")
}

// TestForcedUpgrade: the template gets its old image back, and the StatefulSet's controller does not replace the pods that have the new one.
func TestForcedUpgrade(t *testing.T) {
	s := newSim(t, 3, upgradeTo37())
	startsUpgrade(s, true)
	s.panics = true
	s.until("a member does not start", func() bool { return s.task.Status.Reason == v1alpha1.TaskReasonRejoining })
	s.force()
	if !s.passes(s.executor(), 10) || s.revision != oldImage || s.set.strategy != "OnDelete" || !strings.Contains(s.left(), "kubectl etcdmember roll-pods main -n ") {
		t.Errorf("the template has image %s and strategy %s: %s", s.revision, s.set.strategy, s.left())
	}
	s.wantPhase(v1alpha1.TaskAborted)
}

// TestForcedRestoreReleases: a held member is released if it gets its volume before the task has ended.
func TestForcedRestoreReleases(t *testing.T) {
	s := newRestoreSim(t)
	s.change = breakdowns["is denied"](s, "PlaceVolumes")
	s.onObserve = func(int) {
		if m := s.restore.member("main-0"); m.Pod.Held {
			m.Claims[0].Volume = m.Claims[0].NewVolume
		}
	}
	s.waitsFor(s.executor(), 30, v1alpha1.TaskReasonStepFailed)
	s.force()
	if s.finish(s.executor(), v1alpha1.TaskAborted); !s.restore.runsRestored(s.restore.member("main-0")) || !s.restore.member("main-1").Pod.Held || len(s.violations) > 0 {
		t.Errorf("%s\nviolations: %q", s.left(), s.violations)
	}
}

// TestForcedRestoreCannotHold: if a member with its old volume can't be held, none is started, and etcd-druid stays suspended.
func TestForcedRestoreCannotHold(t *testing.T) {
	s := newRestoreSim(t)
	isOnePlaced := func() bool { return s.restore.member("main-0").Claims[0].Placed() }
	s.change = func(method string, effect func() error) error {
		if isOnePlaced() && (method == "PlaceVolumes" || method == "HoldUnplaced") {
			return errForGood
		}
		return effect()
	}
	s.waitsFor(s.executor(), 40, v1alpha1.TaskReasonStepFailed)
	s.force()
	if s.finish(s.executor(), v1alpha1.TaskAborted); !s.restore.Set.Gated || len(s.violations) > 0 || !strings.Contains(s.left(), "only after every PVC is bound to its new volume") {
		t.Errorf("%s\nviolations: %q", s.left(), s.violations)
	}
}

// lostLock is a store whose lock names another task.
type lostLock struct{ simStore }

func (lostLock) Lock(context.Context, *v1alpha1.EtcdMemberTask) (*lock.Task, error) {
	return &lock.Task{Name: "other"}, nil
}

// unreadable is a cluster that can't be observed.
type unreadable struct{ *sim }

func (unreadable) observe(context.Context, *v1alpha1.EtcdMemberTask) (*model.Cluster, *model.Workload, error) {
	return nil, nil, errForGood
}

// TestForcedBlindly: a task ends although it can't see its cluster or has lost its lock. It releases no member, because it can't know the volumes.
func TestForcedBlindly(t *testing.T) {
	for words, blind := range map[string]func(*sim, *Executor){
		"the cluster could not be read": func(s *sim, e *Executor) { e.actuators = actuatorsOf(unreadable{s}) },
		"lock belongs to task other":    func(s *sim, e *Executor) { e.store = lostLock{simStore{s}} },
	} {
		s := copySims["one member of druid"](t)
		s.until("the claim is missing", func() bool { return s.claims["data-main-0"] == nil })
		e := s.executor()
		blind(s, e)
		s.force()
		if !s.passes(e, 40) || !strings.Contains(s.left(), words) || s.copy.held == "" || (s.etcd.by == "") != strings.Contains(words, "read") {
			t.Errorf("%s: %s; the member is held: %t, etcd-druid by %q", s.task.Status.Phase, s.left(), s.copy.held != "", s.etcd.by)
		}
		s.wantPhase(v1alpha1.TaskAborted)
	}
}

// locked is a cluster whose members deny the controller once a step is done, for a number of seconds.
type locked struct {
	*sim
	after   step.Name
	seconds *int
}

func (l locked) observe(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*model.Cluster, *model.Workload, error) {
	c, w, err := l.sim.observe(ctx, t)
	if slices.ContainsFunc(t.Status.Steps, func(s v1alpha1.TaskStep) bool { return s.Name == string(l.after) && s.DoneAt != nil }) && *l.seconds > 0 {
		*l.seconds--
		for i := range c.Members {
			c.Members[i].Live = known(model.Live{Err: "user name is empty", Refused: true, Denied: true})
		}
	}
	return c, w, err
}

// TestRollNotVerified: a roll that can't ask the members for its result ends by itself, and gives back what it holds. One that soon can again succeeds.
func TestRollNotVerified(t *testing.T) {
	for name, c := range map[string]struct {
		breaks func(*sim, *Executor)
		words  string
	}{
		"for a minute": {func(s *sim, e *Executor) { e.actuators = actuatorsOf(locked{s, step.EvictPod, new(60)}) }, ""},
		"for good":     {func(s *sim, e *Executor) { e.actuators = actuatorsOf(locked{s, step.EvictPod, new(simLimit)}) }, "cannot query the member: user name is empty"},
		"for hashes": {func(s *sim, _ *Executor) {
			s.passUntil(s.at(step.TransferLeader)) // the last member has begun
			s.change = breakdowns["is denied"](s, "hash")
		}, errForGood.Error()},
	} {
		t.Run(name, func(t *testing.T) {
			s := walkedTasks()["roll volumes of druid's"](t)
			e := s.executor()
			c.breaks(s, e)
			if !s.passes(e, 300) {
				t.Fatalf("it does not end: %s", s.left())
			}
			s.wantVerdict(map[bool]string{true: v1alpha1.TaskReasonSucceeded, false: v1alpha1.TaskReasonNotVerified}[c.words == ""], c.words)
			if s.set.strategy != "RollingUpdate" {
				t.Errorf("the strategy is %s", s.set.strategy)
			}
		})
	}
}

// wantVerdict checks why a task has ended by itself, and that etcd-druid has the cluster again.
func (s *sim) wantVerdict(reason, words string) {
	s.t.Helper()
	st, phase := s.task.Status, v1alpha1.TaskFailed
	if reason == v1alpha1.TaskReasonSucceeded {
		phase = v1alpha1.TaskSucceeded
	}
	verified := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionVerified)
	if st.Reason != reason || !strings.Contains(st.Message, words) || st.Phase != phase {
		s.t.Errorf("%s, %s: %s", st.Phase, st.Reason, s.left())
	}
	if (verified != nil && verified.Status != metav1.ConditionTrue) != (reason == v1alpha1.TaskReasonNotVerified) {
		s.t.Errorf("condition Verified is %+v", verified)
	}
	if s.etcd.by != "" || len(s.violations) > 0 {
		s.t.Errorf("etcd-druid is suspended by %q; violations: %q", s.etcd.by, s.violations)
	}
}
