package following

import (
	"errors"
	"fmt"
	"io"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// PrintEnd prints the result of a finished task, and returns the error for its exit code. The reason of a failure is printed once.
func (o *Follower) PrintEnd(f *invocation.Factory, r *printing.Results, t *v1alpha1.EtcdMemberTask) error {
	if t.Status.Reason == v1alpha1.TaskReasonNoAccess {
		f.NoteDenialIn(t.Status.Message)
	}
	err := o.PrintTask(f, r, t)
	if err != nil || *r.Flags.OutputFormat != "" || IsRejectedRestore(t) {
		return errors.Join(err, endError(t))
	}
	t = t.DeepCopy()
	t.Status.Message = ""
	return WithoutRepeatedVerdict(f, endError(t))
}

// WithoutRepeatedVerdict keeps only the exit code of an error if the terminal already shows the verdict, so that the last line is the next step.
func WithoutRepeatedVerdict(f *invocation.Factory, err error) error {
	if err != nil && screen.IsTerminal(f.Out) && screen.IsTerminal(f.ErrOut) {
		return invocation.ExitWith(invocation.ExitCode(err), nil)
	}
	return err
}

// endError returns the error for a finished task, or nil if the task succeeded.
func endError(t *v1alpha1.EtcdMemberTask) error {
	code := invocation.ExitFindings
	if t.Status.Phase == v1alpha1.TaskSucceeded {
		return nil
	}
	if t.Status.Phase == v1alpha1.TaskRejected {
		code = invocation.ExitRefused
	}
	return invocation.ExitWith(code, fmt.Errorf("task/%s%s: %s", t.Name, document.InNamespace(t.Namespace), task.PhaseLine(t)))
}

// PrintTask prints the result of a task, or the object if -o is set.
func (o *Follower) PrintTask(f *invocation.Factory, r *printing.Results, t *v1alpha1.EtcdMemberTask) error {
	if *r.Flags.OutputFormat == "" {
		if IsRejectedRestore(t) {
			return nil // The caller returns the reason as an error.
		}
		return o.WriteTask(f, f.Out, t)
	}
	obj, err := taskclient.Object(t)
	if err != nil {
		return err
	}
	return errors.Join(r.Changed(obj, ""), r.Flush())
}

// WriteTask prints the state or the result of a task. A terminal gets the short form, unless -o wide has anything to add.
func (o *Follower) WriteTask(f *invocation.Factory, w io.Writer, t *v1alpha1.EtcdMemberTask) error {
	view, hasDetails := f.ViewOptions(w), t.Status.StartedAt != nil || !t.Status.Phase.Finished()
	view.IsDetailed = !screen.IsTerminal(w) || (o.Wide && hasDetails)
	if !view.IsDetailed && !t.Status.Phase.Finished() {
		return invocation.WriteView(w, taskview.Progress(t, taskview.IsOverdue(t, view.Now, time.Time{}), view))
	}
	details := advice.Plugin("rollout status").For(task.Key(t)).With("-o wide")
	if o.IsLocal {
		details = advice.Command{} // No EtcdMemberTask is stored.
	} else if o.NamesTask {
		details = advice.Plugin("rollout status").ForTask(t.Namespace, t.Name).With("-o wide")
	}
	return invocation.WriteView(w, taskview.Result(t, details, view))
}

// withoutStaleConfirmation returns the task to show as progress. The status of a confirmed or aborted restore still asks for confirmation
// until the controller has read the change.
func withoutStaleConfirmation(t *v1alpha1.EtcdMemberTask) *v1alpha1.EtcdMemberTask {
	message := ""
	switch {
	case t.Spec.Config.Restore == nil, t.Status.Reason != v1alpha1.TaskReasonFinishNotConfirmed:
		return t
	case t.Spec.Desired == v1alpha1.DesiredAborted:
		message = "the restore is aborted, and ends when the controller reads the request"
	case ptr.Deref(t.Spec.Finish, false):
		message = "the restore is confirmed, and starts when the controller reads the confirmation"
	default:
		return t
	}
	t = t.DeepCopy()
	t.Status.Reason, t.Status.Message = "", message
	t.Status.Conditions = nil // The condition Stalled can repeat the old message.
	return t
}

// IsRejectedRestore reports whether a restore was rejected and has left nothing behind, so that the reason is the whole result.
func IsRejectedRestore(t *v1alpha1.EtcdMemberTask) bool {
	return t.Spec.Config.Restore != nil && t.Status.Phase == v1alpha1.TaskRejected && len(t.Status.Left) == 0 && len(t.Status.Archives) == 0
}
