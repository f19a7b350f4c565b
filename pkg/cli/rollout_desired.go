package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/printer"
)

// desiredOptions are the options of pause, resume and abort, which set spec.desired of a task.
type desiredOptions struct {
	taskChange
	desired v1alpha1.TaskDesired
	verb    string
	// force and yes are flags of abort.
	force, yes bool
}

func newRolloutPauseCommand(f *Factory) *cobra.Command {
	return newDesiredCommand(f, v1alpha1.DesiredPaused, "paused", &cobra.Command{
		Use:   "pause CLUSTER|task/NAME",
		Short: "Pause a task",
		Long: `Pause a task. It pauses before it disrupts the next member. If it has disrupted a member already, it pauses when that member is a
healthy voter again. A paused task still prevents other tasks on its cluster.`,
		Example: `  kubectl etcdmember rollout pause main`,
	})
}

func newRolloutResumeCommand(f *Factory) *cobra.Command {
	return newDesiredCommand(f, v1alpha1.DesiredRun, "resumed", &cobra.Command{
		Use:     "resume CLUSTER|task/NAME",
		Short:   "Resume a paused task",
		Long:    `Resume a paused task. As always, the controller checks the cluster before each step.`,
		Example: `  kubectl etcdmember rollout resume main`,
	})
}

func newRolloutAbortCommand(f *Factory) *cobra.Command {
	return newDesiredCommand(f, v1alpha1.DesiredAborted, "aborted", &cobra.Command{
		Use:   "abort CLUSTER|task/NAME",
		Short: "Abort a task",
		Long: `Abort a task. It can't be resumed. It ends before it disrupts the next member. If it has disrupted a member already, it ends when that
member is a healthy voter again. Finished members keep their changes. To continue, or to revert them, create another task.

An upgrade is different: while a member still has the old image, the task takes all members back to it before it ends.

With --force a task of any type ends without waiting for a member, and even if a step keeps failing. It gives up the cluster's lock and the
suspension of etcd-druid, and releases each member that has its valid volume. The command prints what is left, and how to go on.

Exit codes: 0 the task was aborted; 1 it ended in another way before; 2 an error; 3 you did not confirm --force; 124 --timeout expired;
130 interrupted.`,
		Example: `  kubectl etcdmember rollout abort main

  # The member that the task waits for will not come back
  kubectl etcdmember rollout abort main --force`,
	})
}

func newDesiredCommand(f *Factory, desired v1alpha1.TaskDesired, verb string, cmd *cobra.Command) *cobra.Command {
	o := &desiredOptions{taskChange: newTaskChange(f), desired: desired, verb: verb}
	o.addTo(cmd, o.run)
	fs := cmd.Flags()
	fs.BoolVar(&o.wait, "wait", true, "wait until the task has reached this state")
	fs.DurationVar(&o.timeout, "timeout", 0, "how long to wait; 0 sets no limit")
	if desired == v1alpha1.DesiredAborted {
		fs.BoolVar(&o.force, "force", false, "end the task without waiting for its members, and print what is left")
		fs.BoolVarP(&o.yes, "yes", "y", false, "skip the confirmation that --force asks for on a terminal")
	}
	return cmd
}

func (o *desiredOptions) run(ctx context.Context, arg taskArg) error {
	o.results.suffix = o.dryRun.Suffix()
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
		return errors.Join(o.results.Changed(obj, o.verb), o.results.flush())
	}
	o.tell(o.ErrOut, taskclient.WhatNext(t, o.desired))
	if o.wait && !t.Status.Phase.Finished() {
		if t, err = o.follow(ctx, o.Factory, o.client, o.results, t, o.reached); err != nil {
			return err
		}
		if obj, err = taskclient.Object(t); err != nil {
			return err
		}
		abortedAgain := t.Status.Phase == v1alpha1.TaskAborted && o.desired == v1alpha1.DesiredAborted
		if t.Status.Phase.Finished() && !abortedAgain {
			return errors.Join(printTask(o.Factory, o.results, t),
				exitWith(ExitFindings, fmt.Errorf("task/%s ended before it could be %s: %s", t.Name, o.verb, printer.PhaseLine(t))))
		}
	}
	if t.Status.Phase.Finished() && (!wasFinished || o.force) {
		// The message says which member is not as it was.
		o.tell(o.ErrOut, t.Status.Message)
		_ = o.tellAll(o.ErrOut, func(w io.Writer) error { printer.WriteLeft(w, t); return nil })
	}
	return errors.Join(o.results.Changed(obj, o.verb), o.results.flush())
}

// change sets the task's spec. A way out must work in any script, so only a terminal is asked to confirm --force.
func (o *desiredOptions) change(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*v1alpha1.EtcdMemberTask, error) {
	if !o.force {
		return o.tasks().SetDesired(ctx, t, o.desired)
	}
	if in, ok := o.In.(*os.File); ok && term.IsTerminal(int(in.Fd())) && o.dryRun == kubeapi.DryRunNone && !t.Status.Phase.Finished() {
		what := "end task/" + printer.Sanitize(t.Name) + ", which may leave a member stopped or unhealthy"
		if err := confirm(ctx, o.Factory, o.yes, what, t.Spec.ClusterRef.Name); err != nil {
			return nil, err
		}
	}
	return o.tasks().Force(ctx, t)
}

// reached reports whether the task is in the desired state or has ended.
func (o *desiredOptions) reached(t *v1alpha1.EtcdMemberTask) bool {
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
