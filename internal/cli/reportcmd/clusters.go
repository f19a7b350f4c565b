package reportcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/suggest"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
)

type clustersOptions struct {
	reading.Reader
	contexts                   invocation.ContextsFlag
	watch, exitCode, noHeaders bool
	output                     printing.Flags

	printer printers.ResourcePrinter // nil for table output
	fleet   *reading.Fleet
	// hasPrintedHeader is true once a watch that appends rows has printed the header.
	hasPrintedHeader bool
}

func NewClustersCommand(f *invocation.Factory) *cobra.Command {
	o := &clustersOptions{Reader: reading.NewVerdictReader(f)}
	cmd := &cobra.Command{
		Use:   "clusters [CLUSTER...]",
		Short: "List clusters, least healthy first",
		Long: `List etcd clusters with one row for each cluster, least healthy first. The last line shows the totals.

The verdicts are the same as in 'status'. Some other columns are:
  VOTERS  The number of healthy voters, and the number of all voters.
  DB      The size of the largest database, and the percentage of the quota that the database uses.
  BACKUP  The age of the newest snapshot.
  CAUSE   The most severe finding. 'doctor' explains the finding.
          TaskInProgress means that only the work of a task degrades the cluster.

With --contexts, several Kubernetes clusters are read in parallel. A context that does not respond is shown as a row with the
verdict Unknown.

Exit codes:
  0  The table was printed.
  2  An error occurred.

Exit codes with --exit-code, in order of precedence:
  1  A cluster is Unhealthy.
  2  A cluster is Unknown, or no cluster was found.
  1  A cluster is Degraded.
  0  All clusters are Healthy or Hibernated.`,
		Example: `  # List the clusters in all namespaces
  kubectl etcdmember clusters -A

  # List the clusters with a label on all seeds
  kubectl etcdmember clusters -A -l role=main --contexts 'seed-*'

  # Fail a script unless all clusters are healthy
  kubectl etcdmember clusters -A --exit-code`,
		ValidArgsFunction: reading.ValidClusterArgs(f),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(args); err != nil {
				return err
			}
			if o.watch {
				return o.watchRows(cmd.Context())
			}
			return o.run(cmd.Context())
		},
	}
	fs := cmd.Flags()
	o.Reader.AddFlags(fs)
	fs.Lookup("selector").Usage = "Show only clusters whose Etcd or StatefulSet has these labels."
	fs.BoolVarP(&o.watch, "watch", "w", false, "Watch for changes until interrupted. A terminal is redrawn. "+
		"Other outputs receive only the clusters that have changed.")
	fs.BoolVar(&o.exitCode, "exit-code", false, "Set the exit code according to the worst verdict.")
	fs.BoolVar(&o.noHeaders, "no-headers", false, "Do not print the headers and the totals.")
	o.Live.AddLiveFlag(fs)
	o.Live.AddConnectionFlags(fs, "", " Implies --live.")
	o.contexts.Add(fs)
	o.output.Add(cmd)
	return cmd
}

func (o *clustersOptions) complete(args []string) (err error) {
	switch {
	case len(o.Files) > 0 && (o.watch || o.Flags.Changed("contexts")):
		return errors.New("--watch and --contexts can't be used with -f")
	case o.exitCode && o.watch:
		return errors.New("--exit-code can't be used with --watch, which runs until it is interrupted")
	}
	if o.printer, err = o.output.Printer(o.noHeaders); err != nil {
		return err
	}
	o.Live.Details, o.Hibernated = true, true // Match the verdicts of 'status --exit-code', and show the volumes of hibernated clusters.
	o.Live.IsWatched = o.watch
	o.fleet, err = reading.NewFleet(o.Reader, &o.contexts, args)
	return err
}

func (o *clustersOptions) run(ctx context.Context) error {
	rows, warnings, err := o.fleet.Read(ctx)
	if err != nil {
		return err
	}
	if err := o.print(o.Out, rows, true); err != nil {
		return err
	}
	o.WarnAll(warnings)
	i := slices.IndexFunc(rows, func(row printer.ClusterRow) bool { return row.Report != nil && reading.IsOnlyUnanswered(*row.Report) })
	if i >= 0 && o.output.IsTable() {
		o.NoteFailedQuery([]health.Report{*rows[i].Report})
	}
	if err := o.fleet.CheckClustersFound(); err != nil || !o.exitCode {
		return err
	}
	verdicts := make([]health.Report, len(rows))
	for i, row := range rows {
		verdicts[i].Verdict = row.Verdict()
	}
	return verdictError(verdicts)
}

// print prints the rows, least healthy first. all is true if rows contains every cluster, in which case the totals are also printed.
func (o *clustersOptions) print(w io.Writer, rows []printer.ClusterRow, all bool) error {
	printer.SortClusterRows(rows)
	switch {
	case o.printer != nil:
		list, err := printer.ClusterList(rows)
		if err != nil {
			return err
		}
		return printing.PrintDocument(o.printer, list, w)
	case o.output.Is("name"):
		for _, row := range rows {
			if row.Report == nil {
				o.Warn("context %s: %v", row.Context, row.Err)
			} else if _, err := fmt.Fprintln(w, screen.Sanitize(row.Report.Key.Resource())); err != nil {
				return err
			}
		}
		return nil
	case len(rows) == 0 && o.fleet.CheckClustersFound() == nil:
		if !o.PrintEmpty(o.fleet.Contexts[0].NoResourcesMessage()) {
			o.PrintHints(suggest.Guide.ForDefaultNamespace)
		}
		return nil
	case len(rows) == 0:
		return nil
	}
	options := printer.StatusOptions{
		Wide: o.output.Is("wide"), NoHeaders: o.noHeaders || o.hasPrintedHeader, Namespaces: o.fleet.HasSeveralNamespaces(), Color: screen.Color(o.Out),
	}
	if err := printer.WriteClusters(w, rows, options); err != nil || o.noHeaders || !all {
		return err
	}
	_, err := fmt.Fprintln(w, printer.ClusterTotals(rows))
	return err
}

// watchRows prints the clusters until the command is interrupted. A large fleet is read less often.
func (o *clustersOptions) watchRows(ctx context.Context) error {
	var last map[string]string
	var warned []string
	for {
		began := o.Now()
		rows, warnings, err := o.fleet.Read(ctx)
		if err == nil && last == nil {
			err = o.fleet.CheckClustersFound()
		}
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case err != nil && last == nil:
			return err
		case err != nil:
			rows = []printer.ClusterRow{{Err: err}} // Do not show an old state as current.
		}
		if o.output.IsTable() && o.printer == nil && invocation.CanRedraw(o.Out) {
			last, err = map[string]string{}, o.redraw(rows, warnings)
		} else {
			if last, err = o.printChanged(rows, last); !slices.Equal(warnings, warned) {
				o.WarnAll(warnings)
			}
		}
		if warned = warnings; err != nil {
			return err
		}
		if !sleep.For(ctx, max(watchInterval, min(4*o.Now().Sub(began), time.Minute))) {
			return ctx.Err()
		}
	}
}

// redraw shows as many of the least healthy clusters as fit the terminal, and the totals of all clusters.
func (o *clustersOptions) redraw(rows []printer.ClusterRow, warnings []string) error {
	printer.SortClusterRows(rows)
	shown, page := rows, screen.BufferFor(o.Out)
	if _, height := screen.Size(o.Out); height > 0 {
		shown = rows[:min(len(rows), max(height-4, 1))]
	}
	if len(rows) > 0 {
		if err := o.print(page, shown, false); err != nil {
			return err
		}
	}
	fmt.Fprintln(page, printer.ClusterTotals(rows))
	if len(warnings) > 0 {
		fmt.Fprintln(page, screen.Sanitize("warning: "+warnings[0]))
	}
	return redrawScreen(o.Out, page.String())
}

// printChanged prints the rows whose health or task has changed since the previous call. The result is the value of last for the next call.
func (o *clustersOptions) printChanged(rows []printer.ClusterRow, last map[string]string) (map[string]string, error) {
	now, silent := map[string]string{}, false
	var changed []printer.ClusterRow
	for _, row := range rows {
		name, print := row.String(), "no answer"
		if r := row.Report; r != nil {
			print = fmt.Sprint(r.Verdict, r.Fault, r.Quorum)
			for _, t := range r.MemberTasks {
				print += fmt.Sprint(t.Name, t.Done, t.Stalled != "")
			}
		}
		if now[name], silent = print, silent || row.Report == nil; last[name] != print {
			changed = append(changed, row)
		}
	}
	for name, print := range last {
		if now[name] == "" && print != "no answer" && !silent {
			o.Warn("%s is no longer listed", name)
		}
	}
	if len(changed) == 0 && last != nil {
		return now, nil
	}
	err := o.print(o.Out, changed, last == nil)
	o.hasPrintedHeader = o.hasPrintedHeader || len(changed) > 0
	return now, err
}
