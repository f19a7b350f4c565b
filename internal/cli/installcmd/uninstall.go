package installcmd

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/install"
)

type uninstallOptions struct {
	install.Uninstaller
	factory *invocation.Factory
	results *printing.Results
	yes     bool
}

func NewUninstallCommand(f *invocation.Factory) *cobra.Command {
	o := &uninstallOptions{factory: f, results: printing.NewCommandResults(f)}
	cmd := &cobra.Command{
		Use:   "uninstall",
		Short: "Remove the controller, or all components, from the cluster",
		Long: `Remove the controller from a Kubernetes cluster. The EtcdMembers, CustomResourceDefinitions, ClusterRoles and policies are kept,
because agents in etcd's pods need them. With --all, these objects are also deleted. In both cases, etcd keeps running, and the
data, volumes and backups are kept.

The command lists what will be deleted and what will be kept, and asks for confirmation.

The command refuses while a task is unfinished, because only the controller can end a task. Use --abort-tasks to abort such tasks
first.

Exit codes:
  0    The components were removed.
  2    An error occurred.
  3    The command refused, or you did not confirm.
  124  --timeout expired.
  130  The command was interrupted.`,
		Example: `  # Remove the controller
  kubectl etcdmember uninstall

  # Remove all components, including all EtcdMembers and the history of tasks
  kubectl etcdmember uninstall --all

  # Remove all components without confirmation, even if tasks are unfinished
  kubectl etcdmember uninstall --all --abort-tasks --yes`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := o.complete(); err != nil {
				return err
			}
			return o.Uninstall(cmd.Context())
		},
	}
	sharedflags.AddDryRunFlag(cmd, &o.DryRun)
	o.results.AddNameFlag(cmd)
	fs := cmd.Flags()
	fs.BoolVar(&o.All, "all", false, "Also delete all EtcdMembers and tasks, the CustomResourceDefinitions, ClusterRoles and policies.")
	fs.BoolVar(&o.AbortTasks, "abort-tasks", false, "Abort unfinished tasks, and wait until they have ended.")
	fs.BoolVarP(&o.yes, "yes", "y", false, "Do not ask for confirmation.")
	fs.DurationVar(&o.Timeout, "timeout", 10*time.Minute, "How long to wait for tasks and deletions. Zero means no limit.")
	return cmd
}

func (o *uninstallOptions) complete() (err error) {
	if o.Timeout < 0 {
		return fmt.Errorf("--timeout must not be negative: %s", o.Timeout)
	}
	if err := o.results.ValidateName(); err != nil {
		return err
	}
	o.results.Suffix = o.DryRun.Suffix()
	if o.Namespace, err = installNamespace(o.factory); err != nil {
		return err
	}
	cluster, err := invocation.TargetOf(o.factory)
	if err != nil {
		return err
	}
	o.Report, o.Where = o.results, cluster.Where
	o.Confirm = func(ctx context.Context) error {
		return invocation.Confirm(ctx, o.factory, o.yes, "uninstall", cluster.Word)
	}
	o.Client, err = o.factory.Dynamic()
	return err
}
