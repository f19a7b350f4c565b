package reportcmd

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/rescuecmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// doctorOptions extend the options of status. doctor does not have the flags --watch and --exit-code.
type doctorOptions struct {
	statusOptions
	data rescuecmd.DataFlags
}

func NewDoctorCommand(f *invocation.Factory) *cobra.Command {
	o := &doctorOptions{Reader: reading.NewVerdictReader(f)}
	o.Live.ChecksPublished = true
	cmd := &cobra.Command{
		Use:   "doctor [CLUSTER...]",
		Short: "Show what is wrong with clusters and what to do next",
		Long: `Show what is wrong with etcd clusters, most severe finding first. Each finding comes with evidence and the next action. The
command does not change anything.

A cause that several members share is shown once. A terminal omits findings that only follow from a cause. -o wide shows all findings,
quotations and advice. To read more about a finding, use 'explain'.

With --drain NODE, the command reports whether the node can be drained now, and if not, why. For each etcd member on the node, in
any namespace, the command checks that the cluster keeps quorum and data without the member, and that the drain can finish. The
command always queries these clusters. If a StatefulSet is not recognized as etcd from its containers, pass the StatefulSet as an
argument. --namespace limits the check only if you may not list the pods of all namespaces.

With --data-dir DIR, no cluster is needed. The command checks the database and the WAL of a stopped member separately, and reports
what 'rescue' can recover from them.

Exit codes:
  0  All clusters are Healthy or Hibernated.
  1  A cluster is Degraded or Unhealthy.
  2  A cluster is Unknown, no cluster was found, or an error occurred.

Exit codes with --drain or --data-dir:
  0  The node can be drained, or the data is intact.
  1  The node must not be drained, or the data is damaged.
  2  The result is unknown, or an error occurred.`,
		Example: `  # Show all findings in the namespace
  kubectl etcdmember doctor

  # While the API server is down, analyze etcd's log or the output of etcdctl
  crictl logs CONTAINER 2>&1 | kubectl etcdmember doctor -f -

  # On a node whose member is down, analyze the member's log and query the other members
  kubectl etcdmember doctor -f etcd.log --endpoints https://10.0.0.2:2379

  # If etcd does not start, show what is damaged and what can be recovered
  kubectl etcdmember doctor --data-dir /var/lib/etcd

  # Drain a node only if that is safe for all etcd clusters
  kubectl etcdmember doctor --drain node-1 && kubectl drain node-1 --ignore-daemonsets

  # Print the codes of one cluster's findings, for use in a script
  kubectl etcdmember doctor main -o jsonpath='{range .findings[*]}{.code}{"\n"}{end}'`,
		ValidArgsFunction: reading.ValidClusterArgs(f),
		RunE: func(cmd *cobra.Command, args []string) error {
			if slices.ContainsFunc([]string{"data-dir", "wal-dir", "base", "trust-base"}, cmd.Flags().Changed) {
				return o.runDataDir(cmd, args)
			}
			if err := o.complete(cmd.Context(), args); err != nil {
				return err
			}
			if o.Drain != "" {
				return o.runDrain(cmd.Context())
			}
			return o.run(cmd.Context())
		},
	}
	o.AddFlags(cmd.Flags())
	o.Live.AddFlags(cmd.Flags())
	cmd.Flags().StringVar(&o.Drain, "drain", "", "Check all etcd members on this node, and report whether the node can be drained now.")
	sharedflags.MustComplete(cmd, "drain", reading.NodeNames(f))
	cmd.Flags().StringVar(&o.data.Data, "data-dir", "", "Check the files of a stopped member. `DIR` is the value of etcd's --data-dir.")
	_ = cmd.MarkFlagDirname("data-dir")
	o.data.Add(cmd)
	o.output.Add(cmd)
	return cmd
}

func (o *doctorOptions) complete(ctx context.Context, args []string) error {
	o.Live.Details, o.WithNode = true, true
	o.Live.ChecksPublished = !o.AllNamespaces // A fleet would need a port-forward for each member.
	if err := o.completeDrain(ctx); err != nil {
		return err
	}
	if err := o.statusOptions.complete(args); err != nil {
		return err
	}
	o.AllPods, o.WithController = true, true
	return nil
}

func (o *doctorOptions) run(ctx context.Context) error {
	o.WithArchives, o.WithNextPod, o.TryAdvised = true, true, taskcmd.TryAdvised
	reports, err := o.Read(ctx)
	if len(reports) == 0 && (err == nil || errors.As(err, new(*source.MissingCRDError))) {
		if r := o.findEtcdOutsidePods(ctx); r != nil {
			reports, err = []health.Report{*r}, nil
			o.Found = append(o.Found, sharedflags.NewFound(&r.Cluster))
		}
	}
	if err != nil {
		return err
	}
	if o.output.IsTable() && len(reports) > 0 {
		err = printer.WriteFindings(o.Out, reports, o.tableOptions())
	} else {
		err = o.print(o.Out, reports)
	}
	if err != nil {
		return err
	}
	// On a terminal, the next step comes last. A cluster with a problem needs no warning that its health may be outdated.
	endsWithStep := screen.Fitted(o.Out) != nil && verdictError(reports) != nil
	if o.output.IsTable() && !endsWithStep {
		o.NoteUnverified(reports)
	}
	if o.SkippedLogs > 0 {
		fmt.Fprintf(o.ErrOut, "note: Only %d logs of ready pods were read, and %d were not. To read all logs, name fewer clusters.\n", source.MostReadyLogs, o.SkippedLogs)
	}
	if err := o.CheckClustersFound(); err != nil {
		return err
	}
	return verdictError(reports)
}

// findEtcdOutsidePods evaluates an etcd that does not run in a pod. It returns nil if there is no such etcd, or if another cluster was found.
func (o *doctorOptions) findEtcdOutsidePods(ctx context.Context) *health.Report {
	named := slices.ContainsFunc(o.Clusters, func(a sharedflags.ClusterArg) bool { return a != sharedflags.ClusterArg{Name: "etcd"} })
	switch {
	case named, len(o.Found) > 0:
		return nil
	case o.Server == nil:
		return o.Outside
	case o.InNamespace != "" && o.InNamespace != metav1.NamespaceSystem:
		return nil
	}
	c, found := o.Server.ReadOutside(ctx).Outside(o.InNamespace)
	if !found {
		return nil
	}
	clusters, judgement := []model.Cluster{c}, health.Options{Now: o.ServerNow()}
	if err := o.QueryMembers(ctx, clusters, &judgement); err != nil {
		return nil
	}
	return new(health.Judge(clusters[0], judgement))
}
