package cli

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/install"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
)

// controllerEvery is how often the controller is looked up while a task's status does not change.
const controllerEvery = 20 * time.Second

// controllerWatch notices that the controller of a task has gone. It compares no time with the server's.
type controllerWatch struct {
	// find returns the installed controller, or nil.
	find func(context.Context) *install.Controller
	// found is what it has returned last.
	found *install.Controller
	// status is the last one, and changed when it was first seen.
	status         *v1alpha1.EtcdMemberTaskStatus
	changed, asked time.Time
	warned         bool
}

// check returns a warning once for each absence.
func (w *controllerWatch) check(ctx context.Context, t *v1alpha1.EtcdMemberTask, now time.Time) (warning string) {
	if !equality.Semantic.DeepEqual(w.status, &t.Status) {
		w.status, w.changed, w.asked, w.warned = t.Status.DeepCopy(), now, now, false
	}
	if w.warned {
		return ""
	}
	if w.find != nil && now.Sub(w.asked) >= controllerEvery {
		w.asked, w.found = now, w.find(ctx)
		warning = controllerWarning(w.found, t)
	}
	waits := t.Status.Phase == v1alpha1.TaskWaiting || t.Status.Phase == v1alpha1.TaskPaused
	sampled := t.Status.Evidence != nil && t.Status.Evidence.LastSampleAt != nil
	if warning == "" && waits && sampled && now.Sub(w.changed) >= health.TaskRefresh {
		warning = fmt.Sprintf("no controller has updated task/%s for %s; %s", t.Name, health.TaskRefresh, w.checkThat("runs"))
	}
	w.warned = warning != ""
	return warning
}

// checkThat says where to look for a controller that is silent.
func (w *controllerWatch) checkThat(it string) string {
	if c := w.found; c != nil && c.Host != "" {
		return fmt.Sprintf("check that the controller inside %s %s, with '%s'", c.Host, it, c.Pods)
	}
	return fmt.Sprintf("check that etcdmember-controller %s. To install it: %s", it, advice.Plugin("install"))
}

// controllerWarning is empty unless the controller is known not to run.
func controllerWarning(c *install.Controller, t *v1alpha1.EtcdMemberTask) string {
	if c == nil || c.Down == "" {
		return ""
	}
	return fmt.Sprintf("task/%s can't go on: %s; %s", t.Name, c.Down, c.Cure)
}

// findController is controller within the time of one read.
func (f *Factory) findController(ctx context.Context) *install.Controller {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	return f.controller(ctx)
}
