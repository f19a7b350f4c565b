// Package rescuecmd implements rescue, which saves the keys of a data directory without a cluster.
package rescuecmd

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/rescue"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/suggest"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// DataFlags locate a stopped member's files, for rescue and doctor.
type DataFlags struct{ rescue.Source }

func (d *DataFlags) Add(cmd *cobra.Command) {
	cmd.Flags().StringVar(&d.WAL, "wal-dir", "", "`DIR` that contains the WAL, if etcd ran with --wal-dir. Defaults to member/wal in the data directory.")
	cmd.Flags().StringVar(&d.Snapshot, "base", "", "`SNAPSHOT` of the same cluster. "+
		"The WAL is applied to this snapshot if the member's own database is damaged or too new.")
	cmd.Flags().BoolVar(&d.Trusted, "trust-base", false, "Use --base even if the snapshot has no write in common with the WAL, "+
		"for example because it was saved right after a restore. A snapshot that contradicts the WAL is still refused.")
	_ = cmd.MarkFlagDirname("wal-dir")
}

type rescueOptions struct {
	*invocation.Factory
	data                     DataFlags
	to, etcd                 string
	before                   uint64
	list, allowLoss, salvage bool
	output                   printing.Flags
	printer                  printers.ResourcePrinter // nil for text output
}

func NewCommand(f *invocation.Factory) *cobra.Command {
	o := &rescueOptions{Factory: f}
	cmd := &cobra.Command{
		Use:   "rescue DIR (--to FILE | --list)",
		Short: "Create a snapshot from a damaged data directory, or of the state before a deletion",
		Long: `Create a snapshot from the files of a member whose etcd cannot start. You can pass the snapshot to 'restore --from file=' or to
'etcdutl snapshot restore'. No cluster is needed. DIR is the value of etcd's --data-dir. The directory is only read, and must not
be in use by etcd.

The command starts from the best intact database. The candidates are the member's own database, a database that the member
received from the leader, and the snapshot that --base names. An empty database is also a candidate if the WAL still contains the
cluster's first entry.

The command checks that the database and the WAL belong to the same history. Then etcd applies the rest of the WAL to a copy of
the database next to FILE. This requires an etcd binary of the cluster's minor version. If the result lacks writes, or may lack
writes because the end of the WAL is lost, the snapshot is saved only with --allow-data-loss.

From a damaged database, the command uses the previous commit, or the revisions before the damage, or otherwise the pages that can
be read. Use --salvage as a last resort.

To undo a deletion, find the index of the deletion with --list, and pass that index to --before.

Exit codes:
  0  The snapshot was saved, or the list was printed.
  2  An error occurred.
  3  The command refused, because the directory is in use, there is no usable database, or writes would be lost.`,
		Example: `  # Recover the data of an etcd that does not start after a power cut
  kubectl etcdmember rescue /var/lib/etcd --to rescued.db

  # If the database is destroyed, combine last night's snapshot with all later writes
  kubectl etcdmember rescue /var/lib/etcd --base nightly.db --to rescued.db

  # Undo a deletion, with a copy of a running member's directory
  kubectl etcdmember rescue etcd-copy --list
  kubectl etcdmember rescue etcd-copy --base nightly.db --before 88302 --to before.db`,
		ValidArgsFunction: cobra.FixedCompletions(nil, cobra.ShellCompDirectiveFilterDirs),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(cmd, args); err != nil {
				return err
			}
			return o.run(cmd.Context())
		},
	}
	fs := cmd.Flags()
	fs.StringVar(&o.to, "to", "", "`FILE` for the snapshot. The file must be outside of DIR, and must not exist.")
	fs.StringVar(&o.etcd, "etcd", "etcd", "`PATH` of an etcd binary that has the cluster's minor version.")
	fs.BoolVar(&o.list, "list", false, "List the deletions in the WAL, without values. -o wide shows each request.")
	fs.Uint64Var(&o.before, "before", 0, "Leave out the WAL entry with this `INDEX`, and all later entries.")
	fs.BoolVar(&o.allowLoss, "allow-data-loss", false, "Save the snapshot even if writes are missing, or if values differ from the WAL.")
	fs.BoolVar(&o.salvage, "salvage", false, "If no other method recovers all data, collect keys from all pages of the database, including free pages. "+
		"Deleted keys may reappear, so this requires --allow-data-loss.")
	o.data.Add(cmd)
	o.output.Add(cmd)
	return cmd
}

func (o *rescueOptions) complete(cmd *cobra.Command, args []string) (err error) {
	for _, name := range []string{"to", "before", "base", "trust-base", "etcd", "allow-data-loss", "salvage"} {
		if o.list && cmd.Flags().Changed(name) {
			return fmt.Errorf("--%s can't be used with --list, which only reads the WAL", name)
		}
	}
	switch {
	case len(args) != 1 || args[0] == "":
		return suggest.Usage(errors.New("name one data directory, such as /var/lib/etcd"))
	case !o.list && o.to == "":
		return errors.New("name the snapshot's file with --to, or list the WAL's deletions with --list")
	case o.to == "-", strings.Contains(o.to, "://"):
		return fmt.Errorf("--to=%s: name a file on this machine, because etcd works on a copy in the same directory", o.to)
	case cmd.Flags().Changed("before") && o.before < 2:
		return fmt.Errorf("--before=%d leaves no entry: name an index that --list shows", o.before)
	}
	o.data.Data, o.data.Scan = args[0], !o.list
	o.printer, err = DataPrinter(&o.output)
	return err
}

func (o *rescueOptions) run(ctx context.Context) error {
	d, err := rescue.Examine(ctx, o.data.Source)
	if err != nil {
		return err
	}
	defer d.Close()
	report := NewDataReport(o.data.Data, d)
	if o.list {
		return o.printDeletions(ctx, d, report)
	}
	if err := d.CheckTarget(o.to); err != nil {
		return err
	}
	if err := report.WriteParts(o.ErrOut); err != nil {
		return err
	}
	d.Salvage = o.salvage
	p, err := d.Plan(o.before)
	if err != nil {
		if n := d.Salvaged(); n > 0 && !o.salvage && o.before == 0 {
			return fmt.Errorf("%w. As a last resort, add --salvage and --allow-data-loss to recover %s by a scan of all pages. Deleted keys may be among them",
				err, plural.Of(n, "key"))
		}
		return err
	}
	report.SetPlan(p)
	report.WritePlan(o.ErrOut)
	if len(p.Losses) > 0 && !o.allowLoss {
		accept := "To accept the loss, add --allow-data-loss"
		if p.SalvageGain > 0 {
			accept += fmt.Sprintf(". To recover %s more at the risk that deleted keys return, also add --salvage", plural.Of(p.SalvageGain, "key"))
		}
		return failure.Refusef("the snapshot would not have all the data. Try another member's directory, or a snapshot with --base. %s", accept)
	}
	stop := o.ReportActivity("writing " + o.to)
	saved, err := p.Save(ctx, o.etcd, o.to)
	stop()
	if err != nil {
		return err
	}
	report.setSaved(o.to, saved)
	for _, alarm := range report.Saved.Alarms {
		fmt.Fprintf(o.ErrOut, "warning: the snapshot has alarm %s, so a restored cluster may refuse writes until 'etcdctl alarm disarm'\n", alarm)
	}
	if o.printer != nil {
		return report.Print(o.printer, o.Out)
	}
	_, err = fmt.Fprintf(o.Out, "%s saved: revision %d, %s, %s\n", screen.Sanitize(o.to), saved.Revision, plural.Of(saved.Keys, "key"), printer.Bytes(saved.Size))
	return err
}

func (o *rescueOptions) printDeletions(ctx context.Context, d *rescue.Data, report *DataReport) error {
	if d.LogState() == rescue.Missing {
		return fmt.Errorf("there is no WAL in %s. Set --wal-dir to the directory of the WAL", d.WAL)
	}
	all, err := d.Deletions(ctx, o.output.Is(""))
	if err != nil {
		return err
	}
	table := &printer.Table{Header: []string{"INDEX", "LAST", "REQUESTS", "KIND", "KEYS"}}
	report.Deletions = []deletion{}
	for _, one := range all {
		row := newDeletion(one)
		report.Deletions = append(report.Deletions, row)
		table.Rows = append(table.Rows, []string{fmt.Sprint(row.Index), fmt.Sprint(one.Last), fmt.Sprint(one.Requests), row.Kind, row.keys()})
	}
	if o.printer != nil {
		return report.Print(o.printer, o.Out)
	}
	has := screen.Sanitize(report.Log.Details)
	if len(all) == 0 {
		fmt.Fprintf(o.ErrOut, "No deletions found in the WAL: %s.\n", has)
		return nil
	}
	if err := table.Write(o.Out); err != nil {
		return err
	}
	fmt.Fprintf(o.ErrOut, "note: The WAL has %s. The WAL records requests but not their results, so a listed request may have failed or matched no key.\n", has)
	return nil
}

func (f *DataFlags) RescueCommand(d *rescue.Data, p *rescue.Plan) string {
	command := advice.Plugin("rescue", f.Data).Flag("--wal-dir", f.WAL)
	if f.Snapshot != "" { // The snapshot affects the choice of the base, even if another base is chosen.
		command = command.With("--base", f.Snapshot)
		if f.Trusted {
			command = command.With("--trust-base")
		}
	}
	if p.Base.Method == rescue.Salvaged {
		command = command.With("--salvage")
	}
	if len(p.Losses) > 0 {
		command = command.With("--allow-data-loss")
	}
	if failure.IsRefused(d.CheckTarget("rescued.db")) { // The working directory is inside the data directory.
		return command.With("--to ~/rescued.db").String()
	}
	return command.With("--to rescued.db").String()
}
