package taskcmd

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// desiredOptions are the options of pause, resume and abort, which set spec.desired of a task.
type desiredOptions struct {
	taskChange
	desired v1alpha1.TaskDesired
	verb    string
	// force and yes are flags of abort.
	force, yes bool
}

func newRolloutPauseCommand(f *invocation.Factory) *cobra.Command {
	return newDesiredCommand(f, v1alpha1.DesiredPaused, "paused", &cobra.Command{
		Use:   "pause CLUSTER|task/NAME",
		Short: "Pause a task",
		Long: `Pause a task before the next member is disrupted. If a member is already disrupted, the task pauses when that member is a healthy
voter again. A paused task still blocks other tasks on the same cluster.`,
		Example: `  kubectl etcdmember rollout pause main`,
	})
}

func newRolloutResumeCommand(f *invocation.Factory) *cobra.Command {
	return newDesiredCommand(f, v1alpha1.DesiredRun, "resumed", &cobra.Command{
		Use:     "resume CLUSTER|task/NAME",
		Short:   "Resume a paused task",
		Long:    `Resume a paused task. As always, the controller checks the cluster before each step.`,
		Example: `  kubectl etcdmember rollout resume main`,
	})
}

func newRolloutAbortCommand(f *invocation.Factory) *cobra.Command {
	return newDesiredCommand(f, v1alpha1.DesiredAborted, "aborted", &cobra.Command{
		Use:   "abort CLUSTER|task/NAME",
		Short: "Abort a task",
		Long: `Abort a task before the next member is disrupted. If a member is already disrupted, the task ends when that member is a healthy
voter again. Finished members keep their changes. An aborted task cannot be resumed. To continue or to revert the changes, create
another task.

An upgrade is an exception. If any member still runs the old image, the task returns all members to the old image before ending.

With --force, a task of any type ends without waiting for a member, even if a step keeps failing. The task releases the cluster's
lock, ends the suspension of etcd-druid, and releases each member that has a valid volume. The command prints what is left to do,
and how to continue.

Exit codes:
  0    The task was aborted.
  1    The task ended in another way before the abort took effect.
  2    An error occurred.
  3    You did not confirm --force.
  124  --timeout expired.
  130  The command was interrupted.`,
		Example: `  kubectl etcdmember rollout abort main

  # Abort a task that is waiting for a member that will not come back
  kubectl etcdmember rollout abort main --force`,
	})
}

func newDesiredCommand(f *invocation.Factory, desired v1alpha1.TaskDesired, verb string, cmd *cobra.Command) *cobra.Command {
	o := &desiredOptions{taskChange: newTaskChange(f), desired: desired, verb: verb}
	o.addTo(cmd, o.run)
	fs := cmd.Flags()
	fs.BoolVar(&o.Wait, "wait", true, "Wait until the task has reached the requested state.")
	fs.DurationVar(&o.Timeout, "timeout", 0, "How long to wait. Zero means no limit.")
	if desired == v1alpha1.DesiredAborted {
		fs.BoolVar(&o.force, "force", false, "End the task without waiting for any member, and print what is left to do.")
		fs.BoolVarP(&o.yes, "yes", "y", false, "Skip the confirmation that --force asks for on a terminal.")
	}
	return cmd
}

func (o *desiredOptions) run(ctx context.Context, arg taskArg) error {
	o.results.Suffix = o.dryRun.Suffix()
	t, err := o.find(ctx, arg)
	if err != nil {
		return err
	}
	wasFinished := t.Status.Phase.Finished()
	t, err = o.change(ctx, t)
	if err != nil {
		return err
	}
	obj, err := taskclient.Object(t)
	if err != nil {
		return err
	}
	if o.dryRun != kubeapi.DryRunNone {
		return errors.Join(o.results.Changed(obj, o.verb), o.results.Flush())
	}
	if next := taskclient.WhatNext(t, o.desired); screen.IsTerminal(o.ErrOut) {
		_ = invocation.WriteView(o.ErrOut, taskview.Message(next, o.ViewOptions(o.ErrOut)))
	} else {
		o.PrintMessage(o.ErrOut, next)
	}
	if o.Wait && !t.Status.Phase.Finished() {
		if t, err = o.Follow(ctx, o.Factory, o.client, o.results, t, o.hasReachedDesired); err != nil {
			return err
		}
		if obj, err = taskclient.Object(t); err != nil {
			return err
		}
		abortedAgain := t.Status.Phase == v1alpha1.TaskAborted && o.desired == v1alpha1.DesiredAborted
		if t.Status.Phase.Finished() && !abortedAgain {
			return errors.Join(o.PrintTask(o.Factory, o.results, t),
				invocation.ExitWith(invocation.ExitFindings, fmt.Errorf("task/%s ended before it could be %s: %s", t.Name, o.verb, task.PhaseLine(t))))
		}
	}
	err = errors.Join(o.results.Changed(obj, o.verb), o.results.Flush())
	if t.Status.Phase.Finished() && (!wasFinished || o.force) {
		// The result shows which members have changed, and what is left to do.
		_ = o.WriteTask(o.Factory, o.ErrOut, t)
	}
	return err
}

// change updates the task's spec. --force needs confirmation only on a terminal, because every script must be able to end a task.
func (o *desiredOptions) change(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*v1alpha1.EtcdMemberTask, error) {
	if !o.force {
		return o.tasks().SetDesired(ctx, t, o.desired)
	}
	if in, ok := o.In.(*os.File); ok && term.IsTerminal(int(in.Fd())) && o.dryRun == kubeapi.DryRunNone && !t.Status.Phase.Finished() {
		what := "end task/" + screen.Sanitize(t.Name) + ", which may leave a member stopped or unhealthy"
		if err := invocation.Confirm(ctx, o.Factory, o.yes, what, t.Spec.ClusterRef.Name); err != nil {
			return nil, err
		}
	}
	return o.tasks().Force(ctx, t)
}

// hasReachedDesired reports whether the task is in the desired state or has ended.
func (o *desiredOptions) hasReachedDesired(t *v1alpha1.EtcdMemberTask) bool {
	switch {
	case t.Status.Phase.Finished():
		return true
	case o.desired == v1alpha1.DesiredPaused:
		return t.Status.Phase == v1alpha1.TaskPaused
	case o.desired == v1alpha1.DesiredRun:
		return t.Status.Phase != v1alpha1.TaskPaused
	default:
		return false
	}
}
