package cli

import (
	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/campaigncmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/restorecmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
)

func newPlanCommand(f *invocation.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "plan",
		Short: "Show what a task would do, without changing etcd",
		Long: `Show the steps that a task would take on the cluster as it is now. If a safety rule refuses the task, the command shows the rule
and what to do.

The command applies the same rules as the controller, and never changes etcd or the workload. Only 'plan restore'
writes anything or needs the controller, because that command creates a temporary task whose pods read the members' data.

On a terminal, the plan is a short summary. With -o wide, or if the output is piped, the plan also lists each step.

The command connects to the members through port-forwards, like 'status --live'. The controller checks the cluster again before
each step, so the steps can change if the cluster changes.

-o yaml and -o json print the plan together with the task. To create that task, use 'roll-pods --plan FILE' or the matching
command for another type of task. These commands refuse if an EtcdMember, pod, PVC or StatefulSet in the plan was replaced in the
meantime.

To plan roll-volumes, roll-pods, upgrade or defrag for many clusters, add -A, --all or --contexts. See 'kubectl etcdmember
campaign --help'.

Exit codes:
  0  The task would succeed.
  1  The task would have to wait.
  2  An error occurred.
  3  The task would be refused.`,
		Example: `  # Show how the volumes would move to another storage class
  kubectl etcdmember plan roll-volumes main --storage-class fast

  # Save a plan, and later run exactly that plan
  kubectl etcdmember plan roll-pods main -o yaml > plan.yaml
  kubectl etcdmember roll-pods --plan plan.yaml`,
		Args: sharedflags.KnownCommand,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	for _, kind := range taskTypes() {
		cmd.AddCommand(newPlanTypeCommand(f, kind))
	}
	cmd.AddCommand(restorecmd.NewCommand(f, true))
	return cmd
}

func newPlanTypeCommand(f *invocation.Factory, kind *taskcmd.Type) *cobra.Command {
	o := taskcmd.NewOptions(f, kind)
	output, fleet := printing.Flags{}, campaigncmd.Planner{Options: &o}
	cmd := &cobra.Command{
		Use:     o.Use(kind.Task.Command()),
		Short:   "Plan: " + kind.Short,
		Long:    "Show what '" + kind.Task.Command() + "' would do, without changing anything. See 'kubectl etcdmember plan --help'.\n\n" + kind.Long,
		Example: "  " + kind.PlanSample,
		RunE: func(cmd *cobra.Command, args []string) error {
			document, err := output.Printer(false)
			if err != nil {
				return err
			}
			if wanted, err := fleet.IsRequested(); err != nil {
				return err
			} else if wanted {
				if err := o.RejectLocalFlags("is for one cluster, and not for a campaign"); err != nil {
					return err
				}
				return fleet.Show(cmd.Context(), args, &output, document)
			}
			if err := o.Complete(args); err != nil {
				return err
			}
			return o.Show(cmd.Context(), &output, document)
		},
	}
	o.AddFlags(cmd)
	output.Add(cmd)
	if kind.Task.Has(task.Maintains) {
		fleet.AddFlags(cmd)
	}
	return cmd
}
