package campaigncmd

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/campaign"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
)

type campaignRunOptions struct {
	*campaignOptions
	campaign.RunOptions
	limits  document.CampaignLimits
	yes     bool
	timeout time.Duration
	junit   string
}

func newCampaignRunCommand(f *invocation.Factory, kinds []*taskcmd.Type) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "run FILE",
		Short: "Start or continue a campaign",
		Long: `Create a task for each cluster of a campaign. The canaries go first. After that, as many tasks run at a time as the plan allows,
but never two in the same namespace. Each cluster is planned again just before its task is created. An unhealthy or busy cluster
is postponed.

The command exits when no more tasks can start and the running tasks have ended. To continue, run the command again. This also
works after the command was interrupted or killed. Only one command can run a campaign at a time.

The command asks you to type the name of the campaign. Without a terminal, --yes is required.

Exit codes:` + campaignExitCodes + `
  2    An error occurred, or you or the controller lack access to a cluster.
  3    Another command is running the campaign, only clusters that the plan refuses are left, or you did not confirm.
  124  The campaign is unfinished, because clusters were postponed, the window closed, the campaign is paused, or --timeout expired.
  130  The command was interrupted. The tasks continue.`,
		Example: `  kubectl etcdmember campaign run campaign.yaml

  # Run the campaign in a nightly CI job
  kubectl etcdmember campaign run campaign.yaml --yes --timeout 7h --junit result.xml`,
	}
	o := &campaignRunOptions{campaignOptions: newCampaignOptions(f, kinds, cmd)}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := o.complete(cmd.Context(), args[0]); err != nil {
			return err
		}
		return o.run(cmd.Context())
	}
	addLimitFlags(o.Flags, &o.limits, " Defaults to the value in the plan.")
	o.Flags.BoolVar(&o.RetryFailed, "retry-failed", false, "Create new tasks for the clusters whose tasks have failed or were aborted.")
	o.Flags.BoolVar(&o.WaitForWindow, "wait-for-window", false, "If the window is closed, wait for the window to open instead of exiting.")
	o.Flags.BoolVarP(&o.yes, "yes", "y", false, "Do not ask for confirmation.")
	o.Flags.BoolVar(&o.grant, "grant", false, strings.Replace(taskcmd.GrantUsage, "this cluster", "each cluster when its turn comes", 1))
	o.Flags.DurationVar(&o.timeout, "timeout", 0, "How long to run. Tasks that have already started continue afterwards. Zero means no limit.")
	o.Flags.StringVar(&o.junit, "junit", "", "Also write the result to this file as JUnit XML.")
	o.Live.AddConnectionFlags(o.Flags, "", "")
	o.output.Add(cmd)
	return cmd
}

func (o *campaignRunOptions) complete(ctx context.Context, file string) (err error) {
	if o.timeout < 0 {
		return fmt.Errorf("--timeout must not be negative: %s", o.timeout)
	}
	if o.printer, err = o.output.Printer(false); err != nil {
		return err
	}
	if err := o.readPlan(ctx, file); err != nil {
		return err
	}
	limits := &o.plan.Limits
	if o.Flags.Changed("concurrency") {
		limits.Concurrency = o.limits.Concurrency
	}
	if o.Flags.Changed("max-failures") {
		limits.MaxFailures = o.limits.MaxFailures
	}
	if o.Flags.Changed("window") {
		if limits.Window = o.limits.Window; limits.Window == "" { // An unset variable in a script must not remove the window.
			return errors.New("--window is empty")
		}
	}
	host, _ := os.Hostname()
	o.Identity = fmt.Sprintf("%s@%s (process %d, %s)", cmp.Or(os.Getenv("USER"), "someone"), host, os.Getpid(), strings.ToLower(rand.Text()[:4]))
	return campaign.Validate(o.plan)
}

func (o *campaignRunOptions) run(ctx context.Context) error {
	c, err := o.connect()
	if err != nil {
		return err
	}
	if err := o.confirm(ctx); err != nil {
		return err
	}
	// Create the file first. This reveals an unwritable path before hours of work, and prevents the previous run's file from being mistaken
	// for this run's result.
	var junit *os.File
	if o.Flags.Changed("junit") {
		if junit, err = os.Create(o.junit); err != nil {
			return fmt.Errorf("can't write --junit: %w", err)
		}
		defer junit.Close()
	}
	limited, cancel := ctx, context.CancelFunc(func() {})
	if o.timeout > 0 {
		limited, cancel = context.WithTimeout(ctx, o.timeout)
	}
	defer cancel()
	progress := &campaignProgress{out: o.ErrOut}
	o.Show, o.Warn = func(r document.CampaignResult) { progress.update(o.RoutedResult(r)) }, progress.warn
	stopHeartbeat := o.StartHeartbeat(progress.totals)
	r, err := c.Run(limited, o.RunOptions)
	stopHeartbeat()
	progress.clear()
	var printErr error
	if r.Kind == "" {
		r.Metadata = o.plan.Metadata // The campaign has not started, so the JUnit suite has no tests.
	} else {
		printErr = o.print(r)
	}
	if junit != nil {
		printErr = errors.Join(printErr, printer.WriteJUnit(junit, o.RoutedResult(r)), junit.Sync())
	}
	const goOn = "the existing tasks continue. To start the remaining tasks, run the command again"
	switch {
	case r.Kind == "":
		return err
	case err != nil && ctx.Err() != nil:
		fmt.Fprintln(o.ErrOut, "interrupted; "+goOn)
		return ctx.Err()
	case err != nil && limited.Err() != nil && r.Counts[document.StateFailed] > 0:
		return invocation.ExitWith(invocation.ExitFindings, fmt.Errorf("--timeout of %s has expired; %s", o.timeout, goOn))
	case err != nil && limited.Err() != nil:
		return cmp.Or(accessError(o.RoutedResult(r)), failure.Timeoutf("--timeout of %s has expired; %s", o.timeout, goOn))
	}
	return cmp.Or(err, printErr, campaignError(o.RoutedResult(r)))
}

// confirm shows the plan and asks for confirmation. The summary is recalculated, because the file may have been edited.
func (o *campaignRunOptions) confirm(ctx context.Context) error {
	shown := *o.plan
	shown.Clusters = slices.Clone(shown.Clusters)
	campaign.Complete(&shown, 0)
	if err := o.WriteCampaignPlan(o.ErrOut, shown, false); err != nil {
		return err
	}
	where := "the contexts " + strings.Join(campaign.Contexts(o.plan), ", ")
	if slices.Contains(campaign.Contexts(o.plan), "") {
		target, err := invocation.TargetOf(o.Factory)
		if err != nil {
			return err
		}
		where = target.Where
	}
	return invocation.Confirm(ctx, o.Factory, o.yes, "run this campaign in "+screen.Sanitize(where), o.plan.Metadata.Name)
}
