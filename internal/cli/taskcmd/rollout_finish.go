package taskcmd

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
)

// finishOptions are the options of rollout finish, which sets spec.finish.
type finishOptions struct{ taskChange }

func newRolloutFinishCommand(f *invocation.Factory) *cobra.Command {
	o := &finishOptions{newTaskChange(f)}
	cmd := &cobra.Command{
		Use:   "finish CLUSTER|task/NAME",
		Short: "Confirm the last part of an upgrade, or a restore",
		Long: `Confirm a task that is waiting before an irreversible step, and follow the task until it ends.

For an upgrade to the next minor version, this upgrades the last member. After that, the old etcd image no longer starts, so test
the cluster first. For a restore, this stops all members and restores the data that the task has reported as the source.

Exit codes:
  0    The task succeeded.
  1    The task failed or was aborted.
  2    An error occurred.
  3    The task was rejected.
  124  --timeout expired. The task continues.
  130  The command was interrupted. The task continues.`,
		Example: `  kubectl etcdmember rollout finish main`,
	}
	o.addTo(cmd, o.run)
	o.Follower.AddFlags(cmd.Flags())
	return cmd
}

func (o *finishOptions) run(ctx context.Context, arg taskArg) error {
	o.results.Suffix = o.dryRun.Suffix()
	t, err := o.find(ctx, arg)
	if err != nil {
		return err
	}
	t, err = o.tasks().Finish(ctx, t)
	if err != nil {
		return err
	}
	if o.dryRun != kubeapi.DryRunNone || !o.Wait {
		obj, err := taskclient.Object(t)
		if err != nil {
			return err
		}
		return errors.Join(o.results.Changed(obj, "confirmed"), o.results.Flush())
	}
	fmt.Fprintln(o.ErrOut, screen.Sanitize("task/"+t.Name+" continues"))
	return o.FollowToEnd(ctx, o.Factory, o.client, o.results, t)
}
