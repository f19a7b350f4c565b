package cli

import (
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// printEnd prints the result of a finished task, and returns the error for its exit code. The reason of a failure is printed once.
func (o *followOptions) printEnd(f *Factory, r *results, t *v1alpha1.EtcdMemberTask) error {
	if t.Status.Reason == v1alpha1.TaskReasonNoAccess {
		f.noteDenialIn(t.Status.Message)
	}
	err := o.printTask(f, r, t)
	if err != nil || *r.flags.OutputFormat != "" || isRejectedRestore(t) {
		return errors.Join(err, endError(t))
	}
	t = t.DeepCopy()
	t.Status.Message = ""
	return withoutRepeatedVerdict(f, endError(t))
}

// withoutRepeatedVerdict keeps only the exit code of an error if the terminal already shows the verdict, so that the last line is the next step.
func withoutRepeatedVerdict(f *Factory, err error) error {
	if err != nil && screen.IsTerminal(f.Out) && screen.IsTerminal(f.ErrOut) {
		return exitWith(exitCode(err), nil)
	}
	return err
}

// endError returns the error for a finished task, or nil if the task succeeded.
func endError(t *v1alpha1.EtcdMemberTask) error {
	code := ExitFindings
	if t.Status.Phase == v1alpha1.TaskSucceeded {
		return nil
	}
	if t.Status.Phase == v1alpha1.TaskRejected {
		code = ExitRefused
	}
	return exitWith(code, fmt.Errorf("task/%s%s: %s", t.Name, document.InNamespace(t.Namespace), task.PhaseLine(t)))
}

// printTask prints the result of a task, or the object if -o is set.
func (o *followOptions) printTask(f *Factory, r *results, t *v1alpha1.EtcdMemberTask) error {
	if *r.flags.OutputFormat == "" {
		if isRejectedRestore(t) {
			return nil // The caller returns the reason as an error.
		}
		return o.writeTask(f, f.Out, t)
	}
	obj, err := taskclient.Object(t)
	if err != nil {
		return err
	}
	return errors.Join(r.Changed(obj, ""), r.flush())
}

// writeTask prints the state or the result of a task. A terminal gets the short form, unless -o wide has anything to add.
func (o *followOptions) writeTask(f *Factory, w io.Writer, t *v1alpha1.EtcdMemberTask) error {
	view, hasDetails := f.viewOptions(w), t.Status.StartedAt != nil || !t.Status.Phase.Finished()
	view.IsDetailed = !screen.IsTerminal(w) || (o.wide && hasDetails)
	if !view.IsDetailed && !t.Status.Phase.Finished() {
		return writeView(w, taskview.Progress(t, taskview.IsOverdue(t, view.Now, time.Time{}), view))
	}
	details := advice.Plugin("rollout status").For(task.Key(t)).With("-o wide")
	if o.isLocal {
		details = advice.Command{} // No EtcdMemberTask is stored.
	} else if o.namesTask {
		details = advice.Plugin("rollout status").ForTask(t.Namespace, t.Name).With("-o wide")
	}
	return writeView(w, taskview.Result(t, details, view))
}
