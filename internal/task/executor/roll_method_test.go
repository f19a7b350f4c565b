package executor

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/preflight"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The controller of a plain simulation may not list quotas. Members with a keeper therefore rejoin, unless the task names another method.
func (*sim) readLimits(context.Context, string) safety.Limits {
	return safety.Limits{QuotasUnread: true}
}

func (*sim) tryAgent(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask, []string) (map[string]model.ImageTrial, error) {
	return nil, nil
}

// ableToCopy is a simulated cluster whose controller can copy, unless a field says otherwise.
type ableToCopy struct {
	hindered
	limits safety.Limits
	agent  model.ImageTrial
}

func (a *ableToCopy) readLimits(context.Context, string) safety.Limits { return a.limits }

func (a *ableToCopy) tryAgent(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask, []string) (map[string]model.ImageTrial, error) {
	return map[string]model.ImageTrial{"a": {}, "b": a.agent}, nil
}

func (a *ableToCopy) executor() *Executor {
	e := a.sim.executor()
	e.actuators = actuatorsOf(a)
	return e
}

func newAbleToCopy(t *testing.T) *ableToCopy {
	config := v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Size: new(resource.MustParse("1Gi")), Renew: new(true), Soak: soak(0)}}
	return &ableToCopy{sim: newSim(t, 3, config)}
}

// storageQuota has that much storage left.
func storageQuota(free string) safety.Limits {
	return safety.Limits{Quotas: []corev1.ResourceQuota{{Spec: corev1.ResourceQuotaSpec{Hard: corev1.ResourceList{corev1.ResourceRequestsStorage: resource.MustParse(free)}}}}}
}

// TestDefaultMethodIsTried checks that a task which could rejoin succeeds, whatever the controller lacks for a copy.
func TestDefaultMethodIsTried(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*ableToCopy)
		why    string
	}{
		"nothing is missing": {func(*ableToCopy) {}, ""},
		"enough quota":       {func(a *ableToCopy) { a.limits = storageQuota("2Gi") }, ""},
		"no role to rebind": {func(a *ableToCopy) {
			a.refuses = refusing(func(n preflight.Needs, _ bool) bool { return n.Rebind }, errQuota)
		}, "a copy would be denied"},
		"too little quota": {func(a *ableToCopy) { a.limits = storageQuota("1800Mi") }, "temporary PVCs"},
		"unknown quota":    {func(a *ableToCopy) { a.limits.QuotasUnread = true }, "cannot list the ResourceQuotas"},
		"no image":         {func(a *ableToCopy) { a.agent.Failure = "cannot pull" }, "cannot pull"},
		"a full node":      {func(a *ableToCopy) { a.agent.Skipped = "OutOfpods" }, "OutOfpods"},
	} {
		t.Run(name, func(t *testing.T) {
			a := newAbleToCopy(t)
			c.change(a)
			a.finish(a.executor())
			st, want := a.task.Status, v1alpha1.VolumesCopied
			if c.why != "" {
				want = v1alpha1.VolumesReplaced
			}
			if st.Phase != v1alpha1.TaskSucceeded || st.Workload.Method != want || !strings.Contains(st.Steps[0].Message, c.why) {
				t.Errorf("the task is %s with method %s, want %s. Its first step says: %s", st.Phase, st.Workload.Method, want, st.Steps[0].Message)
			}
		})
	}
}

// TestQuotaIsCheckedFirst checks that a task which no command has planned is rejected if its PVCs exceed a quota.
func TestQuotaIsCheckedFirst(t *testing.T) {
	a := newAbleToCopy(t)
	a.task.Spec.Config.RollVolumes.Method, a.limits = v1alpha1.RollByCopy, storageQuota("1800Mi")
	a.finish(a.executor(), v1alpha1.TaskRejected)
	if message := a.task.Status.Message; !strings.Contains(message, "Raise that limit to at least 2Gi") {
		t.Errorf("the task says: %s", message)
	}
}

// TestMethodIsFixedByTheFirstStep checks that a task waits for the trial of the agent, and keeps its method afterwards.
func TestMethodIsFixedByTheFirstStep(t *testing.T) {
	for want, later := range map[v1alpha1.VolumeMethod]model.ImageTrial{v1alpha1.VolumesCopied: {Failure: "cannot pull"}, v1alpha1.VolumesReplaced: {}} {
		a := newAbleToCopy(t)
		e := a.executor()
		a.agent.Pod = "trial"
		if a.passes(e, 5); a.task.Status.StartedAt != nil || a.task.Status.Reason != v1alpha1.TaskReasonTryingImages {
			t.Fatalf("during the trial, the task is %s: %s", a.task.Status.Phase, a.task.Status.Message)
		}
		if a.agent = (model.ImageTrial{}); want == v1alpha1.VolumesReplaced {
			a.agent.Failure = "cannot pull"
		}
		a.passes(e, 1)
		a.agent = later
		a.finish(e)
		if a.recorded(step.StartCopy) != (want == v1alpha1.VolumesCopied) || a.task.Status.Workload.Method != want {
			t.Errorf("the task has begun with %s, and has taken the steps %v", want, a.task.Status.Steps)
		}
	}
}

// TestDruidResumesBeforeLastComparison checks that etcd-druid stays suspended for the comparison only if it may have pods to replace.
func TestDruidResumesBeforeLastComparison(t *testing.T) {
	for name, c := range map[string]struct {
		sees    func(*model.Cluster)
		isEarly bool
	}{
		"nothing is pending":            {func(*model.Cluster) {}, true},
		"a reconciliation is requested": {func(c *model.Cluster) { c.Etcd.Value.ReconcileAsked = true }, true},
		"only the size was changed":     {func(c *model.Cluster) { c.Etcd.Value.Generation++ }, true},
		"someone has changed the spec":  {func(c *model.Cluster) { c.Etcd.Value.Generation += 2 }, false},
		"etcd-druid was interrupted":    {func(c *model.Cluster) { c.Etcd.Value.LastOperation.State = "Requeue" }, false},
		"a pod is outdated":             {func(c *model.Cluster) { c.Members[0].PodState.Value.RevisionHash = "older" }, false},
	} {
		h := hindered{sim: newDruidRoll(t, v1alpha1.RollByRejoin)}
		h.sees = func(observed *model.Cluster, _ *model.Workload) {
			isUnfinished := func(m memberStatus) bool { return m.Phase != v1alpha1.TaskMemberDone }
			if h.etcd.suspended && !slices.ContainsFunc(h.task.Status.Members, isUnfinished) {
				c.sees(observed)
			}
		}
		st := h.runFor(time.Hour)
		last := step.Name(st.Steps[len(st.Steps)-1].Name)
		if st.Phase != v1alpha1.TaskSucceeded || st.Evidence.Hash == "" || (last == step.CompareHashes) != c.isEarly {
			t.Errorf("%s: the task is %s after step %s: %s", name, st.Phase, last, st.Message)
		}
		h.wantQuiet()
	}
}

// TestHibernationAfterEarlyResume checks that a finished roll succeeds, and says that its data was not compared.
func TestHibernationAfterEarlyResume(t *testing.T) {
	s := newDruidRoll(t, v1alpha1.RollByRejoin)
	s.until("resumed", func() bool { return s.recorded(step.ReleaseDruid) })
	s.etcd.sleeps = true
	s.passes(s.executor(), simLimit)
	st := s.task.Status
	isUnverified := slices.ContainsFunc(st.Conditions, func(c metav1.Condition) bool { return c.Type == "Verified" && c.Status == metav1.ConditionFalse })
	if st.Phase != v1alpha1.TaskSucceeded || !strings.Contains(st.Message, "was not compared") || !isUnverified {
		t.Errorf("the task is %s: %s. Its conditions are %v", st.Phase, st.Message, st.Conditions)
	}
}
