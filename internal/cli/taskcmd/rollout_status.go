package taskcmd

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
)

type rolloutStatusOptions struct {
	rolloutOptions
	following.Follower

	task taskArg
}

func newRolloutStatusCommand(f *invocation.Factory) *cobra.Command {
	o := &rolloutStatusOptions{rolloutOptions: newRolloutOptions(f)}
	cmd := &cobra.Command{
		Use:   "status CLUSTER|task/NAME",
		Short: "Follow a task until it ends, and show the result",
		Long: `Follow a task until it ends. A cluster name selects the cluster's unfinished task, or the most recent task if all tasks have
ended. If that task was rejected because another task was running, the other task is followed instead. A cluster
name skips the tasks that only verify a backup.

Progress is printed to standard error, and the result to standard output. With --watch=false, only the current state is shown.

Exit codes:
  0    The task succeeded. With --watch=false, the task may also be unfinished.
  1    The task failed or was aborted.
  2    An error occurred.
  3    The task was rejected.
  124  --timeout expired. The task continues.
  130  The command was interrupted. The task continues.`,
		Example: `  kubectl etcdmember rollout status main

  # Only show the current progress
  kubectl etcdmember rollout status task/main-roll-volumes-x7k2p --watch=false`,
		Args:              exactlyOneTask,
		ValidArgsFunction: reading.CompleteTasks(f, true, false),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(args[0]); err != nil {
				return err
			}
			return o.run(cmd.Context())
		},
	}
	// As in kubectl, rollout status has --watch, and other commands have --wait.
	cmd.Flags().BoolVarP(&o.Wait, "watch", "w", true, "Follow the task until it ends.")
	o.AddTimeoutFlag(cmd.Flags())
	o.results.AddFlags(cmd)
	cmd.Flags().Lookup("output").Usage += following.WideUsage
	return cmd
}

func (o *rolloutStatusOptions) complete(arg string) (err error) {
	if err := o.Follower.Validate("watch"); err != nil {
		return err
	}
	if o.task, err = parseTaskArg(arg); err != nil {
		return err
	}
	o.TakeWide(o.results)
	o.NamesTask, o.skipsVerifications = o.task.task != "", true
	return o.rolloutOptions.complete()
}

func (o *rolloutStatusOptions) run(ctx context.Context) error {
	t, err := o.find(ctx, o.task)
	if err != nil {
		return err
	}
	o.Warnings = &following.ShownWarnings{} // Nobody has seen a plan if the task comes from an action or a manifest.
	for o.Wait && !t.Status.Phase.Finished() {
		if t, err = o.Follow(ctx, o.Factory, o.client, o.results, t, following.IsFinished); err != nil {
			return err
		}
		// Of two new tasks, the controller may start the newer one and reject the one that was followed.
		if o.task.task == "" && isRejectedForOtherTask(t) {
			if t, err = o.find(ctx, o.task); err != nil {
				return err
			}
		}
	}
	for _, line := range o.Warnings.AddTask(t) {
		o.PrintMessage(o.ErrOut, line)
	}
	if t.Status.Phase.Finished() {
		return o.PrintEnd(o.Factory, o.results, t)
	}
	err = o.PrintTask(o.Factory, o.results, t)
	if warning := following.ControllerWarning(o.FindController(ctx), t); warning != "" {
		o.PrintMessage(o.ErrOut, "warning: "+warning)
	}
	return err
}
