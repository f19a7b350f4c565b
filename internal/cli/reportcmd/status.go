// Package reportcmd implements the commands that only read: status, clusters, describe, timeline, doctor and report.
package reportcmd

import (
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/suggest"
)

type statusOptions struct {
	reading.Reader
	Watch     bool
	ExitCode  bool
	NoHeaders bool
	usage     usageOptions
	output    printing.Flags

	printer printers.ResourcePrinter // nil for table output
}

func NewStatusCommand(f *invocation.Factory) *cobra.Command {
	o := &statusOptions{Reader: reading.NewVerdictReader(f)}
	cmd := &cobra.Command{
		Use:   "status [CLUSTER...]",
		Short: "Show the health of clusters and their members",
		Long: `Show the health of etcd clusters and their members.

For each cluster, the command prints the verdict, the reason, and a table of the members. The verdicts are:
  Healthy     All desired members are healthy voters.
  Degraded    The cluster has quorum, but something is wrong.
  Unhealthy   Quorum is lost, the cluster is split, data is corrupt, or a stopped cluster has lost PVCs.
  Unknown     Quorum depends on members that cannot be observed, or etcd could not be queried.
  Hibernated  The desired number of members is 0.

Nothing has to be installed in the cluster. The health of a member is derived from its EtcdMember. If a running member has no current
status there, the command queries the cluster through port-forwards, without logging in. If that fails, pods and logs can show a
fault, but the cluster is not reported as Healthy.

With --live, the command queries every cluster. With --live=false, the command queries none, and trusts ready pods. With --endpoints,
the command queries the members without an API server.

CLUSTER is the name of an Etcd or a StatefulSet, or etcd/NAME or sts/NAME. By default, all clusters are shown. This includes
clusters with an Etcd or with EtcdMembers, and any StatefulSets, static pods and operator-managed pods that run etcd. If a
StatefulSet is not recognized as etcd from its containers, pass the StatefulSet as an argument.

Exit codes:
  0  The status was printed.
  2  An error occurred.

Exit codes with --exit-code:
  0  All clusters are Healthy or Hibernated.
  1  A cluster is Degraded or Unhealthy.
  2  A cluster is Unknown, or no cluster was found.`,
		Example: `  # Show all clusters in the namespace
  kubectl etcdmember status

  # Show one cluster with more columns
  kubectl etcdmember status main -o wide

  # Query the members, even if they publish their status
  kubectl etcdmember status sts/main --live

  # Query etcd directly while the API server is down, here as root on a kubeadm control-plane node
  kubectl etcdmember status --endpoints https://127.0.0.1:2379

  # Compare the data of all members
  kubectl etcdmember status main --hash

  # Show the largest key prefixes of a running cluster, or of a snapshot file
  kubectl etcdmember status main --usage
  kubectl etcdmember status --snapshot backup.db

  # Watch the clusters in all namespaces
  kubectl etcdmember status -A -w

  # Fail a script unless the cluster is healthy
  kubectl etcdmember status sts/main --exit-code

  # Print the name of the leader
  kubectl etcdmember status main -o jsonpath='{.leader}'

  # Read the status from files, without connecting to a cluster
  kubectl get leases,statefulsets,pods,pvc,pv,pdb,cronjobs,nodes,events -A -o yaml > dump.yaml
  kubectl get etcds,etcdopstasks -A -o yaml >> dump.yaml                  # only etcd-druid has these
  kubectl get etcdclusters.operator.etcd.io -A -o yaml >> dump.yaml       # only etcd-operator has these
  kubectl get etcdmembers.druid.gardener.cloud -A -o yaml >> dump.yaml    # after 'kubectl etcdmember crd install'
  kubectl etcdmember status -f dump.yaml`,
		ValidArgsFunction: reading.ValidClusterArgs(f),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(args); err != nil {
				return err
			}
			return o.run(cmd.Context())
		},
	}
	fs := cmd.Flags()
	fs.BoolVarP(&o.Watch, "watch", "w", false, "Watch for changes until interrupted. A terminal is redrawn. "+
		"Other outputs receive only the clusters that have changed.")
	fs.BoolVar(&o.ExitCode, "exit-code", false, "Set the exit code according to the worst verdict.")
	fs.BoolVar(&o.NoHeaders, "no-headers", false, "Do not print headers.")
	o.Reader.AddFlags(fs)
	o.Live.AddFlags(fs)
	o.usage.addFlags(fs)
	o.output.Add(cmd)
	return cmd
}

func (o *statusOptions) complete(args []string) error {
	if len(o.Files) > 0 && o.Watch {
		return fmt.Errorf("--watch can't be used with -f")
	}
	if o.ExitCode && o.Watch {
		return fmt.Errorf("--exit-code can't be used with --watch, which runs until it is interrupted")
	}
	var err error
	if o.printer, err = o.output.Printer(o.NoHeaders); err != nil {
		return err
	}
	if err := o.completeUsage(args); err != nil || o.usage.Snapshot != "" {
		return err
	}
	o.AllPods = o.output.Is("wide") && !o.usage.Usage
	o.Live.Details = o.Live.Details || o.output.Is("wide") || o.printer != nil || o.ExitCode // These formats must give the same verdict.
	o.Live.IsWatched = o.Watch
	o.WithLogs, o.FailingOnly = true, o.Watch || (o.Live.IsRequested() && !o.Live.Details)
	return o.Reader.Complete(args)
}

func (o *statusOptions) run(ctx context.Context) error {
	switch {
	case o.usage.Usage:
		return o.runUsage(ctx)
	case o.Watch:
		return o.watch(ctx)
	}
	reports, err := o.Read(ctx)
	if err != nil {
		return err
	}
	if err := o.print(o.Out, reports); err != nil {
		return err
	}
	if o.printer == nil { // Documents contain these warnings as findings.
		o.WarnUnreadable(reports)
	}
	if o.output.IsTable() {
		o.NoteUnverified(reports)
		o.NoteFailedQuery(reports)
		o.nameDoctor(reports)
	}
	if err := o.CheckClustersFound(); err != nil {
		return err
	}
	if o.ExitCode {
		return verdictError(reports)
	}
	return nil
}

// nameDoctor ends a terminal's screen with the command that explains the first cluster with a problem.
func (o *statusOptions) nameDoctor(reports []health.Report) {
	i := slices.IndexFunc(reports, func(r health.Report) bool {
		return r.Verdict != verdict.Healthy && r.Verdict != verdict.Hibernated && !reading.IsOnlyUnanswered(r)
	})
	isForPerson := screen.Fitted(o.Out) != nil && !o.NoHeaders
	if i < 0 || !isForPerson || o.Server == nil || reports[i].Unmanaged != "" {
		return
	}
	doctor := advice.Plugin("doctor").For(reports[i].Key)
	if o.Live.IsRequested() {
		doctor = doctor.With("--live")
	}
	o.PrintMessage(o.Out, "Next: "+doctor.String())
}

func (o *statusOptions) print(w io.Writer, reports []health.Report) error {
	if o.output.Is("name") {
		for _, r := range reports {
			if _, err := fmt.Fprintln(w, screen.Sanitize(r.Key.Resource())); err != nil {
				return err
			}
		}
		return nil
	}
	if o.printer != nil {
		object, err := o.document(reports)
		if err != nil {
			return err
		}
		return printing.PrintDocument(o.printer, object, w)
	}
	if len(reports) == 0 {
		if o.CheckClustersFound() == nil {
			if isMistake := o.PrintEmpty(o.NoResourcesMessage()); !isMistake && o.Server != nil && len(o.Found) == 0 {
				fmt.Fprintln(o.ErrOut, "note: If a StatefulSet runs etcd but was not recognized, name the StatefulSet: "+
					advice.Plugin("status sts/NAME").In(o.InNamespace).Via(o.Route()).String())
				o.PrintHints(suggest.Guide.ForDefaultNamespace)
			}
		}
		return nil
	}
	return printer.WriteStatus(w, reports, o.tableOptions())
}

func (o *statusOptions) tableOptions() printer.StatusOptions {
	options := o.PrinterOptions()
	options.Wide, options.NoHeaders = o.output.Is("wide"), o.NoHeaders
	return options
}

// document returns what -o prints: the object itself if a single cluster was named, and a list otherwise, like kubectl.
func (o *statusOptions) document(reports []health.Report) (runtime.Object, error) {
	if (len(o.Clusters) == 1 || o.Live.Direct != nil) && len(reports) == 1 {
		return printer.Object(printer.NewClusterStatus(reports[0]))
	}
	return printer.StatusList(reports)
}

// verdictError returns the exit code for --exit-code. Unhealthy takes precedence over Unknown, and Unknown over Degraded.
func verdictError(reports []health.Report) error {
	if len(reports) == 0 {
		return &invocation.CodeError{Code: invocation.ExitError}
	}
	has := func(v verdict.Verdict) bool {
		return slices.ContainsFunc(reports, func(r health.Report) bool { return r.Verdict == v })
	}
	switch {
	case has(verdict.Unhealthy):
		return &invocation.CodeError{Code: invocation.ExitFindings}
	case has(verdict.Unknown):
		return &invocation.CodeError{Code: invocation.ExitError}
	case has(verdict.Degraded):
		return &invocation.CodeError{Code: invocation.ExitFindings}
	default:
		return nil
	}
}
