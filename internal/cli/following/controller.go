package following

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/install"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// controllerCheckInterval is how often the controller is looked up while a task's status does not change.
const controllerCheckInterval = 20 * time.Second

// ControllerWatch detects that the controller of a task has stopped. Only the local clock is used, so clock skew does not matter.
type ControllerWatch struct {
	// find returns the installed controller, or nil if none is found.
	find func(context.Context) *install.Controller
	// Found is the most recent result of find.
	Found *install.Controller
	// status is the task's most recent status, and changed is when that status was first seen.
	status              *v1alpha1.EtcdMemberTaskStatus
	changed, lastLookup time.Time
	warned              bool
}

// check returns a warning once for each outage of the controller, and otherwise an empty string.
func (w *ControllerWatch) check(ctx context.Context, t *v1alpha1.EtcdMemberTask, now time.Time) (warning string) {
	if !equality.Semantic.DeepEqual(w.status, &t.Status) {
		w.status, w.changed, w.lastLookup, w.warned = t.Status.DeepCopy(), now, now, false
	}
	if w.warned {
		return ""
	}
	if w.find != nil && now.Sub(w.lastLookup) >= controllerCheckInterval {
		w.lastLookup, w.Found = now, w.find(ctx)
		warning = ControllerWarning(w.Found, t)
	}
	waits := t.Status.Phase == v1alpha1.TaskWaiting || t.Status.Phase == v1alpha1.TaskPaused
	sampled := t.Status.Evidence != nil && t.Status.Evidence.LastSampleAt != nil
	if warning == "" && waits && sampled && now.Sub(w.changed) >= facts.TaskRefresh {
		warning = fmt.Sprintf("no controller has updated task/%s for %s; %s", t.Name, facts.TaskRefresh, w.AdviseCheck("runs"))
	}
	w.warned = warning != ""
	return warning
}

// AdviseCheck returns advice on where to check a controller that does not update the task.
func (w *ControllerWatch) AdviseCheck(it string) string {
	if c := w.Found; c != nil && c.Host != "" {
		return fmt.Sprintf("check that the controller inside %s %s, with '%s'", c.Host, it, c.Pods)
	}
	return fmt.Sprintf("check that etcdmember-controller %s. To install the controller: %s", it, advice.Plugin("install"))
}

// ControllerWarning returns a warning if the controller is known to be down, and otherwise an empty string.
func ControllerWarning(c *install.Controller, t *v1alpha1.EtcdMemberTask) string {
	if c == nil || c.Down == "" {
		return ""
	}
	return fmt.Sprintf("task/%s cannot continue: %s; %s", t.Name, c.Down, c.Cure)
}
