package cli

import (
	"context"

	"github.com/spf13/cobra"
)

type rolloutStatusOptions struct {
	rolloutOptions
	followOptions

	task taskArg
}

func newRolloutStatusCommand(f *Factory) *cobra.Command {
	o := &rolloutStatusOptions{rolloutOptions: newRolloutOptions(f)}
	cmd := &cobra.Command{
		Use:   "status CLUSTER|task/NAME",
		Short: "Follow a task until it ends, and show the result",
		Long: `Follow a task until it ends. A cluster name selects the cluster's unfinished task, or the most recent task if all tasks have
ended. If that task was rejected because another task was running, the other task is followed instead.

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
		ValidArgsFunction: completeTasks(f, true, false),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(args[0]); err != nil {
				return err
			}
			return o.run(cmd.Context())
		},
	}
	// As in kubectl, rollout status has --watch, and other commands have --wait.
	cmd.Flags().BoolVarP(&o.wait, "watch", "w", true, "Follow the task until it ends.")
	o.addTimeoutFlag(cmd.Flags())
	o.results.addFlags(cmd)
	cmd.Flags().Lookup("output").Usage += wideUsage
	return cmd
}

func (o *rolloutStatusOptions) complete(arg string) (err error) {
	if err := o.followOptions.validate("watch"); err != nil {
		return err
	}
	if o.task, err = parseTaskArg(arg); err != nil {
		return err
	}
	o.takeWide(o.results)
	o.namesTask = o.task.task != ""
	return o.rolloutOptions.complete()
}

func (o *rolloutStatusOptions) run(ctx context.Context) error {
	t, err := o.find(ctx, o.task)
	if err != nil {
		return err
	}
	o.warnings = &shownWarnings{} // Nobody has seen a plan if the task comes from an action or a manifest.
	for o.wait && !t.Status.Phase.Finished() {
		if t, err = o.follow(ctx, o.Factory, o.client, o.results, t, isFinished); err != nil {
			return err
		}
		// Of two new tasks, the controller may start the newer one and reject the one that was followed.
		if o.task.task == "" && isRejectedForOtherTask(t) {
			if t, err = o.find(ctx, o.task); err != nil {
				return err
			}
		}
	}
	for _, line := range o.warnings.addTask(t) {
		o.printMessage(o.ErrOut, line)
	}
	if t.Status.Phase.Finished() {
		return o.printEnd(o.Factory, o.results, t)
	}
	err = o.printTask(o.Factory, o.results, t)
	if warning := controllerWarning(o.findController(ctx), t); warning != "" {
		o.printMessage(o.ErrOut, "warning: "+warning)
	}
	return err
}
