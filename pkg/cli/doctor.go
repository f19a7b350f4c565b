package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
	"github.com/etcdmember/kubectl-etcdmember/pkg/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/source"
)

// doctorOptions are those of status, without its flags for watching and exit codes.
type doctorOptions struct {
	statusOptions
	data dataFlags
}

func newDoctorCommand(f *Factory) *cobra.Command {
	o := &doctorOptions{statusOptions: statusOptions{readOptions: newReadOptions(f)}}
	cmd := &cobra.Command{
		Use:   "doctor [CLUSTER...]",
		Short: "Show what is wrong with clusters and what to do next",
		Long: `Show what is wrong with etcd clusters, most severe finding first, each with its evidence and the next action. doctor only reads.
A cause that several members share is shown once; -o wide shows each member, and every step of long advice. 'explain' has the page of a finding.

With --drain NODE, doctor says whether this node may be drained now, and if not, why. It checks each etcd member on the node, in all
namespaces: whether its cluster keeps quorum and data without it, and whether the drain can finish. Name a StatefulSet if its
containers do not show that it runs etcd.

With --data-dir DIR, doctor needs no cluster. It checks the database and the WAL of a stopped member separately, and says what 'rescue' can
get back from them.

Exit codes: 0 Healthy or Hibernated; 1 Degraded or Unhealthy; 2 Unknown, no cluster found, or an error. With --drain: 0 the node may be
drained; 1 it may not; 2 unknown, or an error. With --data-dir: 0 the data is intact; 1 it is damaged; 2 unknown, or an error.`,
		Example: `  # All findings in the namespace
  kubectl etcdmember doctor

  # While the API server is down: etcd's log, or what etcdctl prints
  crictl logs CONTAINER 2>&1 | kubectl etcdmember doctor -f -

  # On a node whose member is down: its log, and the answers of the others
  kubectl etcdmember doctor -f etcd.log --endpoints https://10.0.0.2:2379

  # etcd does not start: what is damaged, and what can be recovered
  kubectl etcdmember doctor --data-dir /var/lib/etcd

  # Drain a node only if no etcd cluster is harmed
  kubectl etcdmember doctor --drain node-1 && kubectl drain node-1 --ignore-daemonsets

  # The codes of one cluster's findings, for a script
  kubectl etcdmember doctor main -o jsonpath='{range .findings[*]}{.code}{"\n"}{end}'`,
		ValidArgsFunction: validClusterArgs(f),
		RunE: func(cmd *cobra.Command, args []string) error {
			if slices.ContainsFunc([]string{"data-dir", "wal-dir", "base", "trust-base"}, cmd.Flags().Changed) {
				return o.runDataDir(cmd, args)
			}
			if err := o.complete(args); err != nil {
				return err
			}
			if o.drain != "" {
				return o.runDrain(cmd.Context())
			}
			return o.run(cmd.Context())
		},
	}
	o.addFlags(cmd.Flags())
	o.live.addFlags(cmd.Flags())
	cmd.Flags().StringVar(&o.drain, "drain", "", "say whether this node may be drained now, for all etcd members on it")
	mustComplete(cmd, "drain", nodeNames(f))
	cmd.Flags().StringVar(&o.data.Data, "data-dir", "", "check the files of a stopped member in this `DIR`, etcd's --data-dir")
	_ = cmd.MarkFlagDirname("data-dir")
	o.data.add(cmd)
	o.output.add(cmd)
	return cmd
}

func (o *doctorOptions) complete(args []string) error {
	o.live.details, o.withNode = true, true
	if err := o.completeDrain(); err != nil {
		return err
	}
	if err := o.statusOptions.complete(args); err != nil {
		return err
	}
	o.allPods, o.withController = true, true
	return nil
}

func (o *doctorOptions) run(ctx context.Context) error {
	reports, err := o.read(ctx)
	var noCRD *source.MissingCRDError
	if len(reports) == 0 && (err == nil || errors.As(err, &noCRD)) {
		if r := o.findOutside(ctx); r != nil {
			reports, err = []health.Report{*r}, nil
			o.found = append(o.found, newFound(&r.Cluster))
		}
	}
	if err != nil {
		return err
	}
	if o.output.isTable() && len(reports) > 0 {
		err = printer.WriteFindings(o.Out, reports, o.tableOptions())
	} else {
		err = o.print(o.Out, reports)
	}
	if err != nil {
		return err
	}
	if o.output.isTable() {
		o.noteUnverified(reports)
	}
	if o.skippedLogs > 0 {
		fmt.Fprintf(o.ErrOut, "note: Only %d logs of ready pods were read, and %d were not. Name fewer clusters to have all read.\n", source.MostReadyLogs, o.skippedLogs)
	}
	if err := o.missing(); err != nil {
		return err
	}
	return verdictError(reports)
}

// findOutside judges an etcd that runs in no pod, where no other one was found. Nil: there is none.
func (o *doctorOptions) findOutside(ctx context.Context) *health.Report {
	named := slices.ContainsFunc(o.clusters, func(a clusterArg) bool { return a != clusterArg{name: "etcd"} })
	switch {
	case named, len(o.found) > 0:
		return nil
	case o.server == nil:
		return o.outside
	case o.namespace != "" && o.namespace != metav1.NamespaceSystem:
		return nil
	}
	c, found := o.server.ReadOutside(ctx).Outside(o.namespace)
	if !found {
		return nil
	}
	r := health.Judge(c, health.Options{Now: o.serverNow()})
	return &r
}
