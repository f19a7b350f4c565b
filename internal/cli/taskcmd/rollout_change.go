package taskcmd

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// taskChange has the options that are shared by the commands that change a task's spec.
type taskChange struct {
	rolloutOptions
	following.Follower
	dryRun       kubeapi.DryRun
	fieldManager string
}

func newTaskChange(f *invocation.Factory) taskChange {
	return taskChange{rolloutOptions: newRolloutOptions(f)}
}

// addTo adds the argument handling, validation and flags to a command. run receives the parsed argument.
func (o *taskChange) addTo(cmd *cobra.Command, run func(context.Context, taskArg) error) {
	cmd.Args = exactlyOneTask
	cmd.ValidArgsFunction = reading.CompleteTasks(o.Factory, true, true)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if o.fieldManager == "" {
			return errors.New("--field-manager is empty")
		}
		if err := o.Follower.Validate("wait"); err != nil {
			return err
		}
		arg, err := parseTaskArg(args[0])
		if err != nil {
			return err
		}
		o.TakeWide(o.results)
		o.NamesTask = arg.task != ""
		if err := o.complete(); err != nil {
			return err
		}
		return run(cmd.Context(), arg)
	}
	sharedflags.AddDryRunFlag(cmd, &o.dryRun)
	o.results.AddFlags(cmd)
	cmd.Flags().Lookup("output").Usage += following.WideUsage
	cmd.Flags().StringVar(&o.fieldManager, "field-manager", v1alpha1.FieldManagerCLI, "Name of the manager used to track field ownership.")
}

// tasks returns the client for tasks.
func (o *taskChange) tasks() taskclient.Client {
	return taskclient.Client{Dynamic: o.client, FieldManager: o.fieldManager, DryRun: o.dryRun}
}
