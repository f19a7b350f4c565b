package reportcmd

import (
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
)

type timelineOptions struct {
	reading.Reader
	NoHeaders bool
	output    printing.Flags

	printer printers.ResourcePrinter // nil for table output
	names   []string
}

func NewTimelineCommand(f *invocation.Factory) *cobra.Command {
	o := &timelineOptions{Reader: reading.NewReader(f)}
	cmd := &cobra.Command{
		Use:   "timeline [CLUSTER|MEMBER...]",
		Short: "Show the recent state changes of members",
		Long: `Show the recent state changes of members, oldest first. By default, all members in the namespace are shown.

An EtcdMember records the member's last 20 changes. Members without an EtcdMember have no timeline. The most recent
defragmentation is also shown, and so is each automatic replacement whose task still exists.

The timeline does not list outages, alarms, a lost quorum or changes of volumes, because these do not change a member's state. Use
'doctor' for current problems, and 'rollout history' for tasks.

For a member without an agent, the controller records the changes. Changes marked "(reconstructed)" were inferred afterwards from
the log of etcd-druid's backup sidecar, from counters, or by comparing two samples.`,
		Example: `  # Show the changes of all members of a cluster
  kubectl etcdmember timeline main

  # Show the changes of one member
  kubectl etcdmember timeline main-0`,
		ValidArgsFunction: reading.ValidClusterArgs(f),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(args); err != nil {
				return err
			}
			return o.run(cmd.Context())
		},
	}
	fs := cmd.Flags()
	o.Reader.AddFlags(fs)
	fs.BoolVar(&o.NoHeaders, "no-headers", false, "Do not print headers.")
	o.output.AddWith(cmd)
	return cmd
}

func (o *timelineOptions) complete(args []string) error {
	var err error
	if o.printer, err = o.output.Printer(o.NoHeaders); err != nil {
		return err
	}
	// Read all clusters, because only the result shows whether a name refers to a cluster or to a member.
	o.names = args
	for _, a := range args {
		if _, _, err := sharedflags.ParseClusterArg(a); err != nil {
			return err
		}
		o.AddCandidates(a, true, true)
	}
	return o.Reader.Complete(nil)
}

func (o *timelineOptions) run(ctx context.Context) error {
	reports, err := o.Read(ctx)
	if err != nil {
		return err
	}
	if reports, err = o.narrow(reports); err != nil {
		return err
	}
	if o.printer == nil {
		o.WarnUnreadable(reports)
	}
	entries := printer.Timeline(reports)
	if o.printer != nil {
		list, err := printer.TimelineList(entries)
		if err != nil {
			return err
		}
		return printing.PrintDocument(o.printer, list, o.Out)
	}
	if len(entries) == 0 {
		if len(reports) > 0 {
			fmt.Fprintln(o.ErrOut, "No changes of state found. Changes are recorded only for members whose status is published in an EtcdMember.")
		} else {
			o.PrintEmpty(o.NoResourcesMessage())
		}
		return nil
	}
	return printer.WriteTimeline(o.Out, entries, reports[0].At, printer.StatusOptions{
		NoHeaders: o.NoHeaders, Namespaces: o.HasSeveralNamespaces(),
	})
}

// narrow keeps the named clusters and members. Each name must be a cluster or a member.
func (o *timelineOptions) narrow(reports []health.Report) ([]health.Report, error) {
	names := o.names
	if len(names) == 0 {
		return reports, nil
	}
	found := map[string]bool{}
	var left []health.Report
	for _, r := range reports {
		whole := false
		for _, n := range names {
			if kind, name, err := sharedflags.ParseClusterArg(n); err == nil && (sharedflags.ClusterArg{Kind: kind, Name: name}).Matches(sharedflags.NewFound(&r.Cluster)) {
				found[n], whole = true, true
			}
		}
		members := slices.DeleteFunc(slices.Clone(r.Members), func(m health.MemberReport) bool {
			if slices.Contains(names, m.Name) {
				found[m.Name] = true
				return false
			}
			return !whole
		})
		if len(members) > 0 {
			r.Members = members
			left = append(left, r)
		}
	}
	for _, n := range names {
		if found[n] {
			continue
		}
		kind, name, _ := sharedflags.ParseClusterArg(n)
		if err := o.ListError(kind); err != nil {
			return nil, fmt.Errorf("can't check whether %s is a cluster or a member%s: %w%s", n, o.ScopeSuffix(), err, kubeapi.Hint(err))
		}
		known := append(o.KnownNames(failure.Cluster), o.KnownNames(failure.Member)...)
		return nil, failure.Unknownf(failure.Cluster, name, known, "%s is neither an etcd cluster nor a member of one%s", n, o.ScopeSuffix())
	}
	return left, nil
}
