package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
)

func newPlanCommand(f *Factory) *cobra.Command {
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
		Args: knownCommand,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	for _, kind := range taskTypes() {
		cmd.AddCommand(newPlanTypeCommand(f, kind))
	}
	cmd.AddCommand(newRestoreCommand(f, true))
	return cmd
}

func newPlanTypeCommand(f *Factory, kind *taskType) *cobra.Command {
	o := newTaskOptions(f, kind)
	output, fleet := outputFlags{}, campaignPlanner{taskOptions: &o}
	cmd := &cobra.Command{
		Use:     o.use(kind.typ.Command()),
		Short:   "Plan: " + kind.short,
		Long:    "Show what '" + kind.typ.Command() + "' would do, without changing anything. See 'kubectl etcdmember plan --help'.\n\n" + kind.long,
		Example: "  " + kind.planSample,
		RunE: func(cmd *cobra.Command, args []string) error {
			document, err := output.printer(false)
			if err != nil {
				return err
			}
			if wanted, err := fleet.isRequested(); err != nil {
				return err
			} else if wanted {
				if err := o.rejectLocalFlags("is for one cluster, and not for a campaign"); err != nil {
					return err
				}
				return fleet.show(cmd.Context(), args, &output, document)
			}
			if err := o.complete(args); err != nil {
				return err
			}
			return o.show(cmd.Context(), &output, document)
		},
	}
	o.addFlags(cmd)
	output.add(cmd)
	if kind.typ.Has(task.Maintains) {
		fleet.addFlags(cmd)
	}
	return cmd
}

// show prints the plan of a new task.
func (o *taskOptions) show(ctx context.Context, output *outputFlags, document printers.ResourcePrinter) error {
	o.planner.Predict = true
	p, err := o.plan(ctx)
	if err != nil {
		return withOutcome(o.Out, output.format, outcomeOf(err), err)
	}
	warnOfMissingGrants(o.Factory, o.missingGrants)
	notAfter, err := parseNotAfter(o.notAfter, o.serverNow())
	if err != nil {
		return err
	}
	planner.SetNotAfter(p.Task, notAfter)
	switch {
	case document != nil:
		object, err := printer.Object(p)
		if err != nil {
			return err
		}
		err = printDocument(document, object, o.Out)
		if err != nil {
			return err
		}
	case output.is("name"):
		fmt.Fprintln(o.Out, screen.Sanitize(o.found[0].key.Resource()))
	default:
		if err := o.writePlan(o.Out, p, output.is("wide") || !screen.IsTerminal(o.Out)); err != nil {
			return err
		}
	}
	switch decision.Kind(p.End.Kind) {
	case decision.KindRefuse:
		if document == nil && !output.is("name") {
			return &CodeError{Code: ExitRefused} // WritePlan has printed the reason
		}
		return planner.Refusal(p)
	case decision.KindWait:
		return &CodeError{Code: ExitFindings}
	default:
		return nil
	}
}
