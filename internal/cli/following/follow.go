// Package following follows a task or an action until it ends, and prints the progress and the result.
package following

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/client-go/dynamic"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Follower holds the flags for waiting for a task.
type Follower struct {
	Wait    bool
	Timeout time.Duration
	// Wide is true for -o wide, which adds the steps to the plan and to the progress, and the details to a terminal's result.
	Wide bool
	// IsLocal is true if the task runs in this process. NamesTask is true if the user has named the task instead of its cluster.
	IsLocal, NamesTask bool
	// OnGiveUp is called after a timeout or an interrupt, before the command prints what happens to the task. The function returns the
	// updated task. The field may be nil.
	OnGiveUp func(context.Context, *v1alpha1.EtcdMemberTask) *v1alpha1.EtcdMemberTask
	// last is the most recently printed state of the task. A command that calls follow several times continues from this state.
	last *v1alpha1.EtcdMemberTask
	// Warnings is nil unless the command prints the task's warnings.
	Warnings *ShownWarnings
}

func (o *Follower) AddFlags(fs *pflag.FlagSet) {
	fs.BoolVar(&o.Wait, "wait", true, "Follow the task until it ends.")
	o.AddTimeoutFlag(fs)
}

func (o *Follower) AddTimeoutFlag(fs *pflag.FlagSet) {
	fs.DurationVar(&o.Timeout, "timeout", 0, "How long to follow the task. Zero means no limit.")
}

// Validate checks the flags. wait is the name of the flag for o.wait, which rollout status calls watch.
func (o *Follower) Validate(wait string) error {
	if o.Timeout < 0 {
		return fmt.Errorf("--timeout must not be negative: %s", o.Timeout)
	}
	if !o.Wait && o.Timeout > 0 {
		return fmt.Errorf("--timeout works only with --%s", wait)
	}
	return nil
}

// TakeWide handles -o wide, which is no format of the result.
func (o *Follower) TakeWide(r *printing.Results) {
	if o.Wide = *r.Flags.OutputFormat == "wide"; o.Wide {
		*r.Flags.OutputFormat = ""
	}
}

// WideUsage ends the description of -o for the commands that follow a task.
const WideUsage = " With wide, every step and the whole result are shown."

// FollowToEnd follows a task until it ends, and prints the result.
func (o *Follower) FollowToEnd(ctx context.Context, f *invocation.Factory, client dynamic.Interface, r *printing.Results, t *v1alpha1.EtcdMemberTask) error {
	t, err := o.Follow(ctx, f, client, r, t, IsFinished)
	if err != nil {
		return err
	}
	return o.PrintEnd(f, r, t)
}

func IsFinished(t *v1alpha1.EtcdMemberTask) bool { return t.Status.Phase.Finished() }

// Follow follows a task until the condition is true. If the timeout expires first and -o is set, the current object is printed for scripts.
// Without -o, the printed progress is enough.
func (o *Follower) Follow(ctx context.Context, f *invocation.Factory, client dynamic.Interface, r *printing.Results, t *v1alpha1.EtcdMemberTask,
	until func(*v1alpha1.EtcdMemberTask) bool) (*v1alpha1.EtcdMemberTask, error) {
	limited, cancel := ctx, context.CancelFunc(func() {})
	if o.Timeout > 0 {
		limited, cancel = context.WithTimeout(ctx, o.Timeout)
	}
	defer cancel()
	w := NewTaskProgress(f, o.Wide, HintWatching)
	w.client = client.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(t.Namespace)
	if o.last != nil && o.last.UID == t.UID {
		w.last = o.last
	}
	defer func() { o.last = w.last }()
	w.warnings, w.watch.find = o.Warnings, f.FindController
	w.cause.diagnose = func(ctx context.Context, cluster model.Key) (string, string) { return diagnoseCluster(ctx, f, cluster) }
	if o.OnGiveUp != nil {
		w.hint = hintCancels
	}
	t, err := w.follow(limited, t, until)
	seen := t
	if err != nil && t != nil && limited.Err() != nil && o.OnGiveUp != nil {
		t = o.OnGiveUp(ctx, t)
	}
	switch {
	case err == nil:
		w.ClearPage()
		return t, nil
	case ctx.Err() != nil:
		w.Leave(seen, false)
		f.PrintLines(f.ErrOut, fmt.Sprintf("interrupted; task/%s %s", t.Name, DescribeNextSteps(t)))
		return t, ctx.Err()
	case limited.Err() != nil:
		w.Leave(seen, true)
		err = failure.Timeoutf("task/%s is %s after %s, and %s", t.Name, describeUnfinished(seen), o.Timeout, DescribeNextSteps(t))
		if w.watch.warned && task.Attended(t) && !t.Status.Phase.Finished() {
			err = failure.Timeoutf("task/%s is %s after %s, and waits for a controller.\nTo follow the task:\n  %s",
				t.Name, describeUnfinished(seen), o.Timeout, advice.Plugin("rollout status").ForTask(t.Namespace, t.Name))
		}
		if *r.Flags.OutputFormat != "" {
			err = errors.Join(o.PrintTask(f, r, t), err)
		}
		return t, err
	default:
		return t, err
	}
}

func describeUnfinished(t *v1alpha1.EtcdMemberTask) string {
	if !task.PickedUp(t) {
		return "not picked up by a controller"
	}
	return "still " + string(t.Status.Phase)
}

// DescribeNextSteps describes what an unfinished task will do after this command has exited. The commands that control the task follow,
// each on its own line.
func DescribeNextSteps(t *v1alpha1.EtcdMemberTask) string {
	becomes, verb := "continues", "pause"
	switch {
	case t.Status.Phase.Finished():
		return "has ended meanwhile: " + screen.Sanitize(task.PhaseLine(t))
	case t.Spec.Desired == v1alpha1.DesiredAborted: // An abort cannot be undone.
		if t.Status.Phase == v1alpha1.TaskWaiting && t.Status.ObservedGeneration == t.Generation && !ptr.Deref(t.Spec.Force, false) {
			return "is being aborted.\nTo follow the task, or to end it without waiting:" +
				ListRolloutCommands(t.Namespace, t.Name, "status", "abort --force")
		}
		return "is being aborted.\nTo follow the task:" + ListRolloutCommands(t.Namespace, t.Name, "status")
	case t.Spec.Desired == v1alpha1.DesiredPaused && t.Status.Phase == v1alpha1.TaskPaused:
		becomes, verb = "waits until it is resumed", "resume"
	case t.Spec.Desired == v1alpha1.DesiredPaused:
		verb = "resume"
	case t.Status.Reason == v1alpha1.TaskReasonFinishNotConfirmed && !ptr.Deref(t.Spec.Finish, false):
		becomes, verb = "waits until it is confirmed", "finish"
	}
	if !task.Attended(t) {
		becomes = "waits for a controller"
		// The user may interrupt within a moment of the confirmation, which says nothing about the controller.
		if task.PickedUp(t) && t.Spec.Desired == v1alpha1.DesiredRun && ptr.Deref(t.Spec.Finish, false) {
			becomes = "is confirmed, and continues as soon as a controller reads the confirmation"
		}
	}
	return becomes + ".\nTo follow, " + verb + " or abort the task:" + ListRolloutCommands(t.Namespace, t.Name, "status", verb, "abort")
}

// ListRolloutCommands returns subcommands of rollout for a task, each on a new line.
func ListRolloutCommands(namespace, name string, subcommands ...string) (text string) {
	for _, words := range subcommands {
		text += "\n  " + advice.Plugin("rollout").With(words).ForTask(namespace, name).String()
	}
	return text
}
