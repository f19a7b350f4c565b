package campaign

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// fate is what becomes of a cluster's task.
type fate int

const (
	succeeds fate = iota
	fails
	stalls
	rejected
	queued
	unseen
)

type simCluster struct {
	fate            fate
	takes           time.Duration
	unhealthy, done bool
}

// world is a Site with a simulated controller and clock. The controller works while the campaign sleeps.
type world struct {
	mu       sync.Mutex
	now      time.Time
	plan     *document.CampaignPlan
	clusters map[model.Key]*simCluster
	tasks    []*v1alpha1.EtcdMemberTask
	// created are all tasks that ever were, and onCreate is called before each. onSleep is called after each sleep.
	created           []*v1alpha1.EtcdMemberTask
	onCreate, onSleep func()
	// silent: the API server does not answer. killed: no request of the command arrives.
	silent, killed bool
	runs           int
}

var errKilled = errors.New("killed")

// newWorld has that many namespaces with two clusters each.
func newWorld(namespaces, canaries int, limits document.CampaignLimits) *world {
	w := &world{now: time.Date(2026, 12, 1, 22, 0, 0, 0, time.UTC), clusters: map[model.Key]*simCluster{}}
	w.plan = &document.CampaignPlan{
		Metadata: document.CampaignMetadata{Name: "test"}, PlannedAt: w.now, Limits: limits,
		Task: document.CampaignTask{Config: v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}}},
	}
	for i := range 2 * namespaces {
		c := document.FleetCluster{Namespace: fmt.Sprint("ns", i/2), Kind: model.KindStatefulSet, Name: []string{"events", "main"}[i%2]}
		w.clusters[c.Key()] = &simCluster{takes: time.Minute}
		w.plan.Clusters = append(w.plan.Clusters, document.PlannedCluster{FleetCluster: c, Action: document.ActionChange})
	}
	Complete(w.plan, canaries)
	return w
}

func (w *world) cluster(i int) *simCluster { return w.clusters[w.plan.Clusters[i].Key()] }

func (w *world) campaign() *Campaign {
	c := New(w.plan, map[string]Site{"": w})
	c.sleep = func(_ context.Context, d time.Duration) error {
		w.pass(d)
		if w.onSleep != nil {
			w.onSleep()
		}
		if w.killed {
			return errKilled
		}
		return nil
	}
	return c
}

func (w *world) run(t *testing.T, o RunOptions) (document.CampaignResult, error) {
	t.Helper()
	w.runs, w.killed = w.runs+1, false
	began := w.now
	o.Identity, o.Warn = fmt.Sprint("command ", w.runs), func(error) {}
	o.Show = func(document.CampaignResult) {
		if w.now.Sub(began) > 72*time.Hour {
			t.Fatal("the run does not end")
		}
	}
	return w.campaign().Run(t.Context(), o)
}

func (w *world) pass(d time.Duration) {
	w.now = w.now.Add(d)
	for _, t := range w.tasks {
		c, s := w.clusters[task.Key(t)], &t.Status
		end := func(phase v1alpha1.TaskPhase) { s.Phase, s.FinishedAt = phase, &metav1.Time{Time: w.now} }
		switch {
		case s.Phase.Finished(), c.fate == unseen:
		case t.Spec.Desired == v1alpha1.DesiredAborted:
			end(v1alpha1.TaskAborted)
		case t.Spec.Desired == v1alpha1.DesiredPaused:
			s.Phase = v1alpha1.TaskPaused
		case c.fate == rejected:
			end(v1alpha1.TaskRejected)
		case c.fate == queued:
			s.Phase, s.Reason = v1alpha1.TaskPending, v1alpha1.TaskReasonQueued
		case s.StartedAt == nil || s.Phase == v1alpha1.TaskPaused:
			s.Phase, s.StartedAt = v1alpha1.TaskRunning, &metav1.Time{Time: w.now}
		case w.now.Sub(s.StartedAt.Time) < c.takes:
		case c.fate == fails:
			end(v1alpha1.TaskFailed)
		case c.fate == stalls:
			s.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionStalled, Status: metav1.ConditionTrue}}
		default:
			c.done = true
			end(v1alpha1.TaskSucceeded)
		}
	}
}

func (w *world) Now() time.Time { return w.now }

func (w *world) Tasks(_ context.Context, namespace, _ string) (tasks []v1alpha1.EtcdMemberTask, _ error) {
	if w.silent {
		return nil, errors.New("no answer")
	}
	for _, t := range w.tasks {
		if namespace == "" || t.Namespace == namespace {
			tasks = append(tasks, *t.DeepCopy())
		}
	}
	return tasks, nil
}

func (w *world) Observe(_ context.Context, key model.Key, r planner.Request) Observation {
	w.mu.Lock()
	defer w.mu.Unlock()
	c := w.clusters[key]
	if c == nil {
		return Observation{}
	}
	report := &health.Report{Key: key, Wanted: model.Known(3, model.SourceWorkload, w.now), Verdict: verdict.Healthy}
	if c.unhealthy {
		report.Verdict = verdict.Unhealthy
	}
	var steps []step.Step
	if !c.done {
		steps = []step.Step{{Name: step.EvictPod}}
	}
	return Observation{Report: report, Plan: document.NewTaskPlan(task.New(key, nil, r.Config, task.Options{}), steps, decision.Decision{Kind: decision.KindDone}, w.now)}
}

func (w *world) find(t *v1alpha1.EtcdMemberTask) int {
	return slices.IndexFunc(w.tasks, func(o *v1alpha1.EtcdMemberTask) bool { return o.Namespace == t.Namespace && o.Name == t.Name })
}

func (w *world) Create(_ context.Context, t *v1alpha1.EtcdMemberTask) (*v1alpha1.EtcdMemberTask, error) {
	if w.find(t) >= 0 {
		return nil, errors.New("it exists")
	}
	t.UID, t.CreationTimestamp = types.UID(fmt.Sprint(len(w.created))), metav1.Time{Time: w.now}
	w.tasks, w.created = append(w.tasks, t), append(w.created, t)
	if w.onCreate != nil {
		w.onCreate()
	}
	return t.DeepCopy(), nil
}

func (w *world) Annotate(_ context.Context, t *v1alpha1.EtcdMemberTask, key string, from *string, to string) error {
	i := w.find(t)
	if w.killed || i < 0 || from != nil && w.tasks[i].Annotations[key] != *from {
		return errors.New("not written")
	}
	w.tasks[i].Annotations[key] = to
	return nil
}

func (w *world) SetDesired(_ context.Context, t *v1alpha1.EtcdMemberTask, desired v1alpha1.TaskDesired) error {
	w.tasks[w.find(t)].Spec.Desired = desired
	return nil
}

func (w *world) Withdraw(_ context.Context, t *v1alpha1.EtcdMemberTask) error {
	if i := w.find(t); i >= 0 {
		w.tasks = slices.Delete(w.tasks, i, i+1)
	}
	return nil
}
