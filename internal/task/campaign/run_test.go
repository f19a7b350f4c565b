package campaign

import (
	"context"
	"errors"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// want runs the campaign, and checks its state and how many tasks there have been in all.
func (w *world) want(t *testing.T, o RunOptions, state document.CampaignState, created int) document.CampaignResult {
	t.Helper()
	r, err := w.run(t, o)
	if err != nil || r.State != state || len(w.created) != created {
		t.Fatalf("%s after %d tasks, want %s after %d: %v %v, %s", r.State, len(w.created), state, created, err, r.Counts, r.Message)
	}
	return r
}

// TestLimitsHold checks each limit whenever a task is created, in random fleets whose command is killed at random.
func TestLimitsHold(t *testing.T) {
	for seed := range seeds.Range(t, 150) {
		random := rand.New(rand.NewPCG(seed, 0))
		w := newWorld(1+random.IntN(5), random.IntN(3), document.CampaignLimits{Concurrency: 1 + random.IntN(4), MaxFailures: 1 + random.IntN(3)})
		sound := true
		for i := range w.plan.Clusters {
			c := w.cluster(i)
			c.takes = time.Duration(2+random.IntN(40)) * time.Second
			if seed%3 > 0 && random.IntN(4) == 0 {
				c.fate, c.unhealthy, sound = fate(random.IntN(int(queued))), random.IntN(3) == 0, false
			}
		}
		w.onSleep = func() { w.killed = random.IntN(25) == 0 }
		w.onCreate = func() {
			if broken := w.brokenLimit(); broken != "" {
				t.Fatalf("seed %d: %s", seed, broken)
			}
		}
		r, err := w.run(t, RunOptions{})
		for errors.Is(err, errKilled) {
			r, err = w.run(t, RunOptions{})
		}
		if err != nil || sound && (r.State != document.StateDone || len(w.created) != len(w.clusters)) {
			t.Fatalf("seed %d: %s after %d tasks for %d clusters: %v", seed, r.State, len(w.created), len(w.clusters), err)
		}
		hasEnded := r.State == document.StateDone || r.State == document.StateFailed || r.State == document.StateUnfinished
		if allDone := r.Counts[document.StateDone] == len(w.clusters); !hasEnded || allDone != (r.State == document.StateDone) {
			t.Fatalf("seed %d: the campaign is %s, and its clusters are %v", seed, r.State, r.Counts)
		}
		for _, c := range r.Clusters {
			if done := w.clusters[c.Key()].done; done != (c.State == document.StateDone) {
				t.Fatalf("seed %d: %s is %s, and was changed: %t", seed, c, c.State, done)
			}
		}
	}
}

// brokenLimit says which limit the newest task breaks.
func (w *world) brokenLimit() string {
	newest, before := w.tasks[len(w.tasks)-1], w.tasks[:len(w.tasks)-1]
	unfinished, failed, canary := 1, 0, map[model.Key]bool{}
	for _, c := range w.plan.Clusters {
		canary[c.Key()] = c.Canary
	}
	for key, is := range canary {
		if is && !w.clusters[key].done && !canary[task.Key(newest)] {
			return "a cluster goes before a canary"
		}
	}
	for _, t := range before {
		if !t.Status.Phase.Finished() {
			if unfinished++; t.Namespace == newest.Namespace {
				return "two tasks in one namespace"
			}
		}
		if t.Status.Phase == v1alpha1.TaskFailed || task.Stalled(t) != "" {
			if failed++; canary[task.Key(t)] {
				return "a task after a failed canary"
			}
		}
		if task.Key(t) == task.Key(newest) && t.Status.Phase != v1alpha1.TaskRejected {
			return "a second task for a cluster"
		}
	}
	switch {
	case unfinished > w.plan.Limits.Concurrency:
		return "too many tasks at once"
	case failed >= w.plan.Limits.MaxFailures:
		return "a task after too many failures"
	case w.clusters[task.Key(newest)].unhealthy:
		return "a task on an unhealthy cluster"
	}
	return ""
}

var twoAtOnce = document.CampaignLimits{Concurrency: 2, MaxFailures: 1}

func TestConcurrencyIsUsed(t *testing.T) {
	w := newWorld(4, 0, document.CampaignLimits{Concurrency: 4, MaxFailures: 1})
	began := w.now
	w.want(t, RunOptions{}, document.StateDone, 8)
	if took := w.now.Sub(began); took > 2*time.Minute+20*time.Second {
		t.Errorf("eight tasks of a minute have taken %s", took)
	}
}

func TestRefusedClusterIsNotDone(t *testing.T) {
	w := newWorld(2, 0, twoAtOnce)
	w.plan.Clusters[3].Action = document.ActionRefuse
	w.want(t, RunOptions{}, document.StateRefused, 3)
	w.plan.Clusters = w.plan.Clusters[:3]
	w.want(t, RunOptions{}, document.StateDone, 3)
}

func TestGoesOnAfterTasksHaveExpired(t *testing.T) {
	w := newWorld(2, 1, twoAtOnce)
	w.cluster(3).unhealthy = true
	if r := w.want(t, RunOptions{}, document.StateUnfinished, 3); r.Clusters[3].Reason != ReasonUnhealthy {
		t.Errorf("%+v", r.Clusters[3])
	}
	w.tasks, w.cluster(3).unhealthy = nil, false
	if r, err := w.campaign().Status(t.Context(), true); err != nil || r.Counts[document.StateUnchanged] != 3 || r.Counts[document.StateWaiting] != 1 {
		t.Errorf("%v: %v", r.Counts, err)
	}
	w.want(t, RunOptions{}, document.StateDone, 4)
	w.want(t, RunOptions{}, document.StateDone, 4)
}

func TestPostponedGetsSecondTurn(t *testing.T) {
	w := newWorld(2, 0, twoAtOnce)
	w.cluster(0).unhealthy = true
	w.onSleep = func() { w.cluster(0).unhealthy = false }
	w.want(t, RunOptions{}, document.StateDone, 4)
}

func TestFailureStopsUntilRetried(t *testing.T) {
	w := newWorld(2, 1, twoAtOnce)
	w.cluster(0).fate = fails
	if r := w.want(t, RunOptions{}, document.StateFailed, 1); !strings.Contains(r.Message, "the canary sts/events -n ns0 has failed") {
		t.Error(r.Message)
	}
	w.cluster(0).fate = succeeds
	w.pass(time.Hour)
	w.plan.PlannedAt = w.now // also a new plan does not forget it
	w.want(t, RunOptions{}, document.StateFailed, 1)
	w.want(t, RunOptions{RetryFailed: true}, document.StateDone, 5)
}

func TestAdviceForStalledTask(t *testing.T) {
	w := newWorld(1, 1, twoAtOnce)
	w.cluster(0).fate = stalls
	if r := w.want(t, RunOptions{RetryFailed: true}, document.StateFailed, 1); !strings.Contains(r.Message, "end the task with 'rollout abort'. Then run the campaign again") {
		t.Error(r.Message)
	}
	w.cluster(0).fate, w.tasks[0].Spec.Desired, w.tasks[0].Status.Conditions = succeeds, v1alpha1.DesiredAborted, nil
	w.pass(time.Second)
	w.want(t, RunOptions{RetryFailed: true}, document.StateDone, 3)
}

func TestCanaryAmongPostponed(t *testing.T) {
	w := newWorld(3, 0, document.CampaignLimits{Concurrency: 3, MaxFailures: 1})
	for i := range w.plan.Clusters {
		w.plan.Clusters[i].Action, w.cluster(i).fate = document.ActionPostpone, fails
	}
	Complete(w.plan, 1)
	w.want(t, RunOptions{}, document.StateFailed, 1)
}

func TestPauseBesideSilentContext(t *testing.T) {
	w := newWorld(1, 0, twoAtOnce)
	w.onSleep = func() { w.killed = true }
	if _, err := w.run(t, RunOptions{}); !errors.Is(err, errKilled) {
		t.Fatal(err)
	}
	w.killed, w.plan.Clusters[1].Context = false, "away"
	c := New(w.plan, map[string]Site{"": w, "away": &world{silent: true}})
	changed, err := c.SetDesired(t.Context(), v1alpha1.DesiredPaused)
	if len(changed) != 1 || w.tasks[0].Spec.Desired != v1alpha1.DesiredPaused || err == nil || !strings.Contains(err.Error(), "context away: no answer") {
		t.Errorf("%d changed: %v", len(changed), err)
	}
	if r, err := c.Status(t.Context(), true); err == nil || r.State != document.StatePaused || r.Clusters[1].State != document.StateUnknown {
		t.Errorf("%+v: %v", r, err)
	}
}

func TestNewerPlanRollsAgain(t *testing.T) {
	w := newWorld(1, 0, twoAtOnce)
	w.want(t, RunOptions{}, document.StateDone, 2)
	w.pass(time.Hour)
	w.plan.PlannedAt, w.cluster(1).done = w.now, false
	w.want(t, RunOptions{}, document.StateDone, 3)
}

func TestWindow(t *testing.T) {
	w := newWorld(3, 0, document.CampaignLimits{Concurrency: 1, MaxFailures: 1, Window: "22:00-22:02"})
	if r := w.want(t, RunOptions{}, document.StateUnfinished, 2); r.SecondsLeft != 4*60 || !strings.Contains(r.Message, "outside of the window") {
		t.Errorf("%d s left: %s", r.SecondsLeft, r.Message)
	}
	w.want(t, RunOptions{}, document.StateUnfinished, 2)
	w.want(t, RunOptions{WaitForWindow: true}, document.StateDone, 6)
	for _, created := range w.created {
		if at := created.CreationTimestamp.Format("15:04"); at != "22:00" && at != "22:01" {
			t.Errorf("a task was created at %s", at)
		}
	}
}

func TestNoTaskStartsLate(t *testing.T) {
	w := newWorld(1, 0, document.CampaignLimits{Concurrency: 1, MaxFailures: 1, Window: "22:00-22:10"})
	w.cluster(0).fate = queued
	if w.want(t, RunOptions{}, document.StateUnfinished, 1); len(w.tasks) > 0 {
		t.Error("a task stays in the controller's queue after the window")
	}
	w = newWorld(1, 0, twoAtOnce)
	w.cluster(0).fate = unseen
	if _, err := w.run(t, RunOptions{}); err == nil || !strings.Contains(err.Error(), "no controller has picked up") || len(w.tasks) > 0 {
		t.Errorf("%d tasks: %v", len(w.tasks), err)
	}
}

func TestSecondCommandIsRefused(t *testing.T) {
	w := newWorld(2, 0, twoAtOnce)
	w.onSleep = func() { w.killed = true }
	if _, err := w.run(t, RunOptions{}); !errors.Is(err, errKilled) {
		t.Fatal(err)
	}
	w.onSleep = func() { w.tasks[0].Annotations[v1alpha1.AnnotationCampaignRunner] = lockValue(w.now, "the first") }
	if _, err := w.run(t, RunOptions{}); !failure.IsRefused(err) || !strings.Contains(err.Error(), "the first is already running campaign test") {
		t.Fatal(err)
	}
	if r, err := w.campaign().Status(t.Context(), false); err != nil || r.State != document.StateRunning || r.Runner != "the first" {
		t.Errorf("%s by %q: %v", r.State, r.Runner, err)
	}
	w.onSleep = nil
	w.want(t, RunOptions{}, document.StateDone, 4)
}

func TestPauseAndAbort(t *testing.T) {
	for desired, state := range map[v1alpha1.TaskDesired]document.CampaignState{
		v1alpha1.DesiredPaused: document.StatePaused, v1alpha1.DesiredAborted: document.StateAborted,
	} {
		w := newWorld(2, 0, twoAtOnce)
		set := func(desired v1alpha1.TaskDesired) {
			if _, err := w.campaign().SetDesired(t.Context(), desired); err != nil {
				t.Fatal(err)
			}
		}
		w.onSleep = func() { set(desired) }
		w.want(t, RunOptions{}, state, 2)
		w.onSleep = nil
		w.want(t, RunOptions{RetryFailed: true}, state, 2)
		set(v1alpha1.DesiredRun)
		w.want(t, RunOptions{RetryFailed: true}, document.StateDone, map[document.CampaignState]int{document.StatePaused: 4, document.StateAborted: 6}[state])
	}
}

func TestNothingStartsWithoutAllTasks(t *testing.T) {
	w := newWorld(2, 1, twoAtOnce)
	w.onSleep = func() { w.silent = true }
	if _, err := w.run(t, RunOptions{}); err == nil || !strings.Contains(err.Error(), "could not be read for 2m0s") || len(w.created) != 1 {
		t.Errorf("%d tasks: %v", len(w.created), err)
	}
}

// deniedSite is a world in which the user may not create tasks.
type deniedSite struct{ *world }

func (deniedSite) Create(context.Context, *v1alpha1.EtcdMemberTask) (*v1alpha1.EtcdMemberTask, error) {
	return nil, apierrors.NewForbidden(v1alpha1.EtcdMemberResource.GroupResource(), "", errors.New("no"))
}

func TestDenialIsAnError(t *testing.T) {
	w := newWorld(1, 0, twoAtOnce)
	w.cluster(1).unhealthy = true
	c := w.campaign()
	c.sites[""] = deniedSite{w}
	r, err := c.Run(t.Context(), RunOptions{Identity: "test", Show: func(document.CampaignResult) {}})
	if err != nil || !r.Clusters[0].LacksAccess() || r.Clusters[1].LacksAccess() {
		t.Errorf("%+v: %v", r.Clusters, err)
	}
	unread := Observation{Report: &health.Report{Verdict: verdict.Unknown}, Denied: errors.New("no port-forward")}
	unread.Plan.End.Kind = string(decision.KindWait)
	if got := Assess(document.FleetCluster{}, task.RollPods, unread); got.Reason != document.ReasonForbidden {
		t.Errorf("a cluster that may not be queried is postponed as %s", got.Reason)
	}
	unlisted := failure.Refusef("the controller runs no tasks in this namespace")
	if got := Assess(document.FleetCluster{}, task.RollPods, Observation{Err: unlisted, Denied: unlisted}); got.Reason != document.ReasonForbidden {
		t.Errorf("a cluster outside the controller's namespaces is refused as %s", got.Reason)
	}
}
