package cli

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/install"
)

type uninstallOptions struct {
	install.Uninstaller
	factory *Factory
	results *results
	yes     bool
}

func newUninstallCommand(f *Factory) *cobra.Command {
	o := &uninstallOptions{factory: f, results: f.newResults()}
	cmd := &cobra.Command{
		Use:   "uninstall",
		Short: "Remove the controller, or everything, from the cluster",
		Long: `Remove the controller from a Kubernetes cluster. What agents in the pods of etcd need stays: EtcdMembers, CustomResourceDefinitions,
ClusterRoles and policies. With --all, these are deleted too. etcd continues to run, and its data, volumes and backups stay in both
cases. The command lists what it deletes and what stays, and asks for confirmation.

It refuses with exit code 3 while a task is unfinished, because only the controller can end it. --abort-tasks aborts them first.

Exit codes: 0 removed; 2 an error; 3 refused, or not confirmed; 124 --timeout expired; 130 interrupted.`,
		Example: `  # Remove the controller
  kubectl etcdmember uninstall

  # Remove everything, with all EtcdMembers and the history of tasks
  kubectl etcdmember uninstall --all

  # The same in a script, even if tasks are unfinished
  kubectl etcdmember uninstall --all --abort-tasks --yes`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := o.complete(); err != nil {
				return err
			}
			return o.Uninstall(cmd.Context())
		},
	}
	addDryRunFlag(cmd, &o.DryRun)
	o.results.addNameFlag(cmd)
	fs := cmd.Flags()
	fs.BoolVar(&o.All, "all", false, "also delete all EtcdMembers and tasks, the CustomResourceDefinitions, ClusterRoles and policies")
	fs.BoolVar(&o.AbortTasks, "abort-tasks", false, "abort unfinished tasks, and wait until they have ended")
	fs.BoolVarP(&o.yes, "yes", "y", false, "don't ask for confirmation")
	fs.DurationVar(&o.Timeout, "timeout", 10*time.Minute, "how long to wait for tasks and deletions; 0 sets no limit")
	return cmd
}

func (o *uninstallOptions) complete() (err error) {
	if o.Timeout < 0 {
		return fmt.Errorf("--timeout must not be negative: %s", o.Timeout)
	}
	if err := o.results.validateName(); err != nil {
		return err
	}
	o.results.suffix = o.DryRun.Suffix()
	if o.Namespace, err = installNamespace(o.factory); err != nil {
		return err
	}
	cluster, err := targetOf(o.factory)
	if err != nil {
		return err
	}
	o.Report, o.Where = o.results, cluster.where
	o.Confirm = func(ctx context.Context) error { return confirm(ctx, o.factory, o.yes, "uninstall", cluster.word) }
	o.Client, err = o.factory.Dynamic()
	return err
}
