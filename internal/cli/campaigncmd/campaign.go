// Package campaigncmd implements campaign, and the plans for many clusters.
package campaigncmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/campaign"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func NewCommand(f *invocation.Factory, kinds []*taskcmd.Type) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "campaign",
		Short: "Run a task on many clusters, a few at a time",
		Long: `Run roll-volumes, roll-pods, upgrade or defrag on many clusters, a few at a time.

First write a campaign file with 'plan' and -A, --all or --contexts. The file lists which clusters will change, which need no
change, and which are refused. Then pass the file to the subcommands. All other state is stored on the campaign's tasks, so the
subcommands work from any terminal or CI job.`,
		Example: `  kubectl etcdmember plan roll-volumes -A -l role=main --size 25Gi --concurrency 5 --window 22:00-04:00 -o yaml > campaign.yaml
  kubectl etcdmember campaign run campaign.yaml
  kubectl etcdmember campaign status campaign.yaml`,
		Args: sharedflags.KnownCommand,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(newCampaignRunCommand(f, kinds), newCampaignStatusCommand(f, kinds),
		newCampaignDesiredCommand(f, kinds, "pause", v1alpha1.DesiredPaused, "Stop starting new tasks, and pause the running tasks",
			"Each task first finishes the member that is in progress. Then 'campaign run' exits. No task is started until you run 'campaign resume'."),
		newCampaignDesiredCommand(f, kinds, "resume", v1alpha1.DesiredRun, "Resume a paused or aborted campaign",
			"Paused tasks continue immediately. Use 'campaign run' to start the remaining tasks. "+
				"After an abort, add --retry-failed to include the clusters whose tasks were aborted."),
		newCampaignDesiredCommand(f, kinds, "abort", v1alpha1.DesiredAborted, "Stop starting new tasks, and abort the running tasks",
			"Each task ends in the same way as with 'rollout abort'. Clusters that are already done keep their changes."))
	return cmd
}

// campaignOptions are shared by all commands that take a campaign file.
type campaignOptions struct {
	taskcmd.Options
	output  printing.Flags
	printer printers.ResourcePrinter // nil for table output
	plan    *document.CampaignPlan
	grant   bool
	// kinds are the types of task that a campaign can have.
	kinds []*taskcmd.Type
}

func newCampaignOptions(f *invocation.Factory, kinds []*taskcmd.Type, cmd *cobra.Command) *campaignOptions {
	o := &campaignOptions{Options: taskcmd.NewOptions(f, nil), kinds: kinds}
	o.Flags, o.Live.MemberTimeout = cmd.Flags(), etcd.DefaultTimeout
	cmd.Args = func(_ *cobra.Command, args []string) error {
		if len(args) != 1 {
			return errors.New("name the campaign's file, or '-' for standard input")
		}
		return nil
	}
	return o
}

// readPlan reads the campaign's file.
func (o *campaignOptions) readPlan(ctx context.Context, file string) error {
	raw, err := taskcmd.ReadInput(ctx, o.Factory, file)
	if err != nil {
		return fmt.Errorf("can't read the campaign's plan: %w", err)
	}
	o.plan, err = campaign.Parse(raw, file)
	return err
}

// connect returns the campaign, with clients for each of the campaign's contexts.
func (o *campaignOptions) connect() (*campaign.Campaign, error) {
	o.Kind = o.kinds[slices.IndexFunc(o.kinds, func(k *taskcmd.Type) bool { return k.Task == campaign.Type(o.plan) })]
	sites, err := newCampaignSites(o.Options, campaign.Contexts(o.plan), o.grant)
	return campaign.New(o.plan, sites), err
}

func (o *campaignOptions) print(r document.CampaignResult) error {
	r = o.RoutedResult(r)
	switch {
	case o.printer != nil:
		object, err := printer.Object(r)
		if err != nil {
			return err
		}
		return printing.PrintDocument(o.printer, object, o.Out)
	case o.output.Is("name"):
		_, err := fmt.Fprintln(o.Out, r.Metadata.Name)
		return err
	}
	return printer.WriteCampaignResult(o.Out, r, o.output.Is("wide"))
}

const campaignExitCodes = `
  0    The campaign is done.
  1    A task has failed or is stalled, or the campaign was aborted.`

// campaignError returns the error that sets the exit code for a result. The caller has already printed the result.
func campaignError(r document.CampaignResult) error {
	switch {
	case r.State == document.StateRefused && r.Counts[document.StateRefused] < len(r.Clusters):
		return invocation.ExitWith(invocation.ExitRefused, fmt.Errorf("the plan refuses %s. Fix the causes that the plan lists and create a new plan, "+
			"or delete the refused clusters from the file", plural.Of(r.Counts[document.StateRefused], "cluster")))
	case r.State == document.StateRefused:
		return invocation.ExitWith(invocation.ExitRefused, errors.New("the plan refuses all clusters. Fix the causes that the plan lists, and create a new plan"))
	case r.State == document.StateDone:
		return nil
	case r.State == document.StateAborted, r.Counts[document.StateFailed] > 0:
		return &invocation.CodeError{Code: invocation.ExitFindings}
	}
	return cmp.Or(accessError(r), error(&invocation.CodeError{Code: invocation.ExitTimeout}))
}

// accessError returns an error if a cluster is postponed for lack of access, because repeating the command would not help.
func accessError(r document.CampaignResult) error {
	i := slices.IndexFunc(r.Clusters, document.ClusterResult.LacksAccess)
	if i < 0 {
		return nil
	}
	return fmt.Errorf("the campaign cannot change %s until access is granted: %s", r.Clusters[i].FleetCluster, r.Clusters[i].Message)
}

func newCampaignStatusCommand(f *invocation.Factory, kinds []*taskcmd.Type) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "status FILE",
		Short: "Show the progress of a campaign",
		Long: `Show the progress of a campaign, and the clusters whose tasks are running or have failed. -o wide lists all clusters.

The command reads only the campaign's tasks. A cluster without a task is therefore shown as Waiting, even if the cluster was
postponed or the task has expired. --recheck plans these clusters again to find their actual state. Clusters that the plan leaves
unchanged or refuses keep that state until you create a new plan.

Exit codes:
  0  The status was printed.
  2  An error occurred, or a context does not respond.

Exit codes with --exit-code:` + campaignExitCodes + `
  2    You or the controller lack access to a cluster.
  3    Only clusters that the plan refuses are left.
  124  The campaign is unfinished.`,
		Example: "  kubectl etcdmember campaign status campaign.yaml -o wide",
	}
	o, recheck, exitCode := newCampaignOptions(f, kinds, cmd), false, false
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		if o.printer, err = o.output.Printer(false); err != nil {
			return err
		}
		if err := o.readPlan(cmd.Context(), args[0]); err != nil {
			return err
		}
		c, err := o.connect()
		if err != nil {
			return err
		}
		r, err := c.Status(cmd.Context(), recheck)
		if r.Kind == "" {
			return err
		}
		if err := cmp.Or(o.print(r), err); err != nil || !exitCode {
			return err
		}
		return campaignError(r)
	}
	o.Flags.BoolVar(&recheck, "recheck", false, "Query the clusters that are Waiting, to check whether they still need a task and are ready for the task.")
	o.Flags.BoolVar(&exitCode, "exit-code", false, "Exit with the code that 'campaign run' would return now.")
	o.Live.AddConnectionFlags(o.Flags, "", "")
	o.output.Add(cmd)
	return cmd
}

func newCampaignDesiredCommand(f *invocation.Factory, kinds []*taskcmd.Type, verb string, desired v1alpha1.TaskDesired, short, long string) *cobra.Command {
	cmd := &cobra.Command{Use: verb + " FILE", Short: short, Long: short + ". " + long, Example: "  kubectl etcdmember campaign " + verb + " campaign.yaml"}
	o := newCampaignOptions(f, kinds, cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := o.readPlan(cmd.Context(), args[0]); err != nil {
			return err
		}
		c, err := o.connect()
		if err != nil {
			return err
		}
		changed, err := c.SetDesired(cmd.Context(), desired)
		for _, t := range changed {
			fmt.Fprintln(o.ErrOut, screen.Sanitize("namespace "+t.Namespace+": "+o.InContext(t.Context, taskclient.WhatNext(t.EtcdMemberTask, desired))))
		}
		if err != nil {
			return err
		}
		r, err := c.Status(cmd.Context(), false)
		if err == nil {
			_, err = fmt.Fprintln(o.Out, printer.CampaignLine(r))
		}
		return err
	}
	return cmd
}
