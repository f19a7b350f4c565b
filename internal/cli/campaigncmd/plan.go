package campaigncmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/campaign"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
)

// addLimitFlags adds the flags that a plan records and that a run can override. suffix is appended to each flag's description.
func addLimitFlags(fs *pflag.FlagSet, l *document.CampaignLimits, suffix string) {
	fs.IntVar(&l.Concurrency, "concurrency", l.Concurrency, "Maximum number of clusters that run a task at the same time."+suffix)
	fs.IntVar(&l.MaxFailures, "max-failures", l.MaxFailures, "Number of failed or stalled tasks after which the campaign stops."+suffix)
	fs.StringVar(&l.Window, "window", "", "Time of day during which tasks may start, for example '22:00-04:00' (in UTC) or '22:00-04:00 Europe/Berlin'."+suffix)
}

// Planner plans a task for many clusters.
type Planner struct {
	*taskcmd.Options
	all                  bool
	contexts             invocation.ContextsFlag
	name, canarySelector string
	canaries             int
	limits               document.CampaignLimits
}

func (o *Planner) AddFlags(cmd *cobra.Command) {
	fs := cmd.Flags()
	fs.BoolVarP(&o.AllNamespaces, "all-namespaces", "A", false, "Plan a campaign for the clusters in all namespaces. Arguments and -l then select clusters.")
	fs.BoolVar(&o.all, "all", false, "Plan a campaign for the clusters in the namespace.")
	o.contexts.Add(fs)
	const ofCampaign = "In a campaign, "
	if selector := fs.Lookup("selector"); selector != nil {
		selector.Usage += " " + ofCampaign + "select only clusters whose Etcd or StatefulSet has these labels."
	} else {
		fs.StringVarP(&o.Selector, "selector", "l", "", ofCampaign+"select only clusters whose Etcd or StatefulSet has these labels.")
	}
	fs.StringVar(&o.name, "name", "", "Name of the campaign. By default, the same task and selection always get the same name.")
	fs.IntVar(&o.canaries, "canaries", 1, ofCampaign+"the number of clusters that must succeed before the other clusters start.")
	fs.StringVar(&o.canarySelector, "canary-selector", "", ofCampaign+"use the clusters with these labels as canaries.")
	o.limits = document.CampaignLimits{Concurrency: 1, MaxFailures: 1}
	addLimitFlags(fs, &o.limits, " Applies only to a campaign.")
}

// IsRequested reports whether the flags ask for a campaign.
func (o *Planner) IsRequested() (bool, error) {
	if o.all || o.AllNamespaces || o.Flags.Changed("contexts") {
		return true, nil
	}
	names := []string{"name", "canaries", "canary-selector", "concurrency", "max-failures", "window"}
	if o.Kind.Task.Has(task.WholeCluster) {
		names = append(names, "selector")
	}
	if i := slices.IndexFunc(names, o.Flags.Changed); i >= 0 {
		return false, fmt.Errorf("--%s is for a campaign: add -A, --all or --contexts", names[i])
	}
	return false, nil
}

// Show prints the plan. If the output is a document, the summary goes to standard error.
func (o *Planner) Show(ctx context.Context, args []string, output *printing.Flags, to printers.ResourcePrinter) error {
	p, err := o.planCampaign(ctx, args)
	switch {
	case err != nil:
		return err
	case to != nil:
		object, err := printer.Object(p)
		if err == nil {
			err = printing.PrintDocument(to, object, o.Out)
		}
		return cmp.Or(err, o.WriteCampaignPlan(o.ErrOut, *p, false))
	case output.Is("name"):
		_, err := fmt.Fprintln(o.Out, p.Metadata.Name)
		return err
	}
	return o.WriteCampaignPlan(o.Out, *p, output.Is("wide"))
}

func (o *Planner) planCampaign(ctx context.Context, args []string) (*document.CampaignPlan, error) {
	canary, err := labels.Parse(o.canarySelector)
	switch {
	case err != nil:
		return nil, fmt.Errorf("invalid --canary-selector %q: %w", o.canarySelector, err)
	case o.Flags.Changed("canary-selector") && (canary.Empty() || o.Flags.Changed("canaries")):
		return nil, errors.New("--canary-selector must have labels, and can't be used with --canaries")
	case o.canaries < 0:
		return nil, fmt.Errorf("--canaries must not be negative: %d", o.canaries)
	case o.Flags.Changed("not-after"):
		return nil, errors.New("--not-after applies only to a single task. For a campaign, use --window")
	case o.Flags.Changed("selector") && strings.TrimSpace(o.Selector) == "":
		return nil, errors.New("--selector is empty")
	}
	p, rows, err := o.selectClusters(ctx, args)
	if err != nil {
		return nil, err
	}
	if err := o.assess(ctx, p, rows); err != nil {
		return nil, err
	}
	canaries := o.canaries
	if !canary.Empty() {
		canaries = 0
		for i := range p.Clusters {
			c := &p.Clusters[i]
			c.Canary = canary.Matches(labels.Set(rows[i].Report.Labels)) && c.Action != document.ActionRefuse
		}
		if !slices.ContainsFunc(p.Clusters, func(c document.PlannedCluster) bool { return c.Canary }) {
			return nil, fmt.Errorf("--canary-selector %s does not match any cluster that can run the task", canary)
		}
	}
	campaign.Complete(p, canaries)
	return p, nil
}

// selectClusters returns a plan that lists the selected clusters, and a row for each cluster.
func (o *Planner) selectClusters(ctx context.Context, args []string) (*document.CampaignPlan, []printer.ClusterRow, error) {
	if err := o.CompleteTask(); err != nil {
		return nil, nil, err
	}
	selection := reading.NewReader(o.Factory)
	selection.AllNamespaces, selection.Selector, selection.Flags = o.AllNamespaces, o.Selector, pflag.NewFlagSet("", pflag.ContinueOnError)
	fleet, err := reading.NewFleet(selection, &o.contexts, args)
	if err != nil {
		return nil, nil, err
	}
	finish, _ := o.Flags.GetBool("finish") // Only upgrade has this flag.
	p := &document.CampaignPlan{Task: campaign.TaskOf(o.Request(), finish), Limits: o.limits, Clusters: []document.PlannedCluster{}}
	rows, warnings, err := fleet.Read(ctx)
	if err != nil {
		return nil, nil, err
	}
	for _, row := range rows {
		if row.Report == nil {
			return nil, nil, fmt.Errorf("can't plan for context %s; try again, or leave it out of --contexts: %w", row.Context, row.Err)
		}
		key := row.Report.Key
		p.Clusters = append(p.Clusters, document.PlannedCluster{
			Context: row.Context, Namespace: key.Namespace, Kind: key.Kind, Name: key.Name, Action: document.ActionPostpone,
		})
	}
	o.WarnAll(warnings)
	first := fleet.Contexts[0]
	p.PlannedAt = first.ServerNow().UTC().Truncate(time.Second)
	campaign.MakeRepeatable(&p.Task, p.PlannedAt)
	p.Metadata.Name = cmp.Or(o.name, campaign.DefaultName(p.Task, slices.Concat([]string{first.InNamespace, o.Selector}, args, o.contexts.Patterns)...))
	if err := fleet.CheckClustersFound(); err != nil {
		return nil, nil, err
	}
	if len(rows) == 0 {
		return nil, nil, fmt.Errorf("no cluster is selected%s; see '%s'", first.ScopeSuffix(), advice.Plugin("clusters -A"))
	}
	return p, rows, campaign.Validate(p)
}

// assess plans the task for each cluster. Different contexts are handled in parallel.
func (o *Planner) assess(ctx context.Context, p *document.CampaignPlan, rows []printer.ClusterRow) error {
	sites, err := newCampaignSites(*o.Options, campaign.Contexts(p), false)
	if err != nil {
		return err
	}
	status := &statusLine{out: o.ErrOut}
	defer status.clear()
	var done atomic.Int64
	var contexts errgroup.Group
	for name, site := range sites {
		contexts.Go(func() error {
			var clusters errgroup.Group
			clusters.SetLimit(campaign.ParallelReads)
			for i, row := range rows {
				if row.Context != name || ctx.Err() != nil {
					continue
				}
				clusters.Go(func() error {
					found := campaign.Observation{Report: row.Report, Err: planner.Changeable(&row.Report.Cluster, o.Kind.Task, o.Kind.StaticPods)}
					if found.Err == nil {
						found = site.Observe(ctx, row.Report.Key, campaign.Request(p.Task, ""))
					}
					p.Clusters[i] = campaign.Assess(p.Clusters[i].FleetCluster, o.Kind.Task, found)
					status.show(fmt.Sprintf("planned %d of %d clusters", done.Add(1), len(rows)))
					return nil
				})
			}
			return clusters.Wait()
		})
	}
	return cmp.Or(contexts.Wait(), ctx.Err())
}
