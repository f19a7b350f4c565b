package cli

import (
	"errors"
	"fmt"
	"os/exec"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/rescue"
	"github.com/etcdmember/kubectl-etcdmember/internal/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/printer"
)

// withDataDir are the flags of doctor that have a meaning for files.
var withDataDir = []string{"data-dir", "wal-dir", "base", "trust-base", "output", "template", "allow-missing-template-keys"}

func (o *doctorOptions) checkDataDirFlags(cmd *cobra.Command, args []string) (err error) {
	switch {
	case o.data.Data == "":
		return errors.New("name etcd's data directory with --data-dir, such as /var/lib/etcd")
	case len(args) > 0:
		return fmt.Errorf("%s can't be used with --data-dir, which reads files: leave it out", args[0])
	}
	cmd.LocalNonPersistentFlags().VisitAll(func(f *pflag.Flag) {
		if f.Changed && !slices.Contains(withDataDir, f.Name) {
			err = fmt.Errorf("--%s can't be used with --data-dir, which reads a stopped member's files", f.Name)
		}
	})
	if err == nil {
		o.printer, err = dataPrinter(&o.output)
	}
	return err
}

// runDataDir judges a stopped member's files, and says what rescue would make of them.
func (o *doctorOptions) runDataDir(cmd *cobra.Command, args []string) error {
	if err := o.checkDataDirFlags(cmd, args); err != nil {
		return err
	}
	o.data.Scan = true
	d, err := rescue.Examine(cmd.Context(), o.data.Source)
	if failure.IsRefused(err) {
		return exitWith(ExitError, err)
	}
	if err != nil {
		return err
	}
	defer d.Close()
	report := newDataReport(o.data.Data, d)
	p, err := d.Plan(0)
	// A scan is advised only if most keys would be lost without it.
	if d.Salvage = d.Salvaged() > 0 && (err != nil || d.Salvaged() > 2*p.Keys()); d.Salvage {
		p, err = d.Plan(0)
	}
	if err != nil {
		report.Refusal = err.Error()
	} else {
		report.setPlan(d, p)
		report.Recovery.Command = o.data.rescueCommand(d, p)
	}
	if o.printer != nil {
		err = report.print(o.printer, o.Out)
	} else {
		err = o.writeDataDir(report)
	}
	switch {
	case err != nil, report.Intact:
		return err
	case d.Bases[0].State == rescue.Unknown:
		return exitWith(ExitError, nil)
	}
	return exitWith(ExitFindings, nil)
}

func (f *dataFlags) rescueCommand(d *rescue.Data, p *rescue.Plan) string {
	command := advice.Plugin("rescue", f.Data).Flag("--wal-dir", f.WAL)
	if f.Snapshot != "" { // also one that is not the base has a say in the choice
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
	if failure.IsRefused(d.CheckTarget("rescued.db")) { // the working directory is among the data
		return command.With("--to ~/rescued.db").String()
	}
	return command.With("--to rescued.db").String()
}

func (o *doctorOptions) writeDataDir(r *dataReport) error {
	verdict := "the data is damaged"
	switch {
	case r.Intact && r.DiskFull:
		verdict = "the disk was full: free space and start etcd. It needs at least 128 MB, and all files in the directory. The data is intact" + asFarAsChecked(r.Unchecked)
	case r.Intact:
		verdict = "the data is intact" + asFarAsChecked(r.Unchecked) + ". If etcd does not start, give its log to " + advice.Plugin("doctor -f FILE").Quoted()
	case r.NoStart != "":
		verdict = "etcd can't start: " + r.NoStart
	case r.Databases[0].State == rescue.Unknown:
		verdict = "the database can't be read"
	}
	fmt.Fprintf(o.Out, "%s\n\n", printer.Sanitize(r.Directory+": "+verdict))
	if err := r.writeParts(o.Out); err != nil || (r.Intact && r.Refusal == "") {
		return err
	}
	if r.Recovery == nil {
		fmt.Fprintln(o.Out)
		labelled(o.Out, "Data", r.Refusal)
		return nil
	}
	r.writePlan(o.Out)
	needs := ""
	if p := r.Recovery; p.LastIndex > p.BaseIndex {
		needs = strings.TrimSpace(", with etcd "+p.applier) + " in PATH or named by --etcd"
		if _, err := exec.LookPath("etcd"); err != nil {
			labelled(o.Out, "Note", "there is no etcd in PATH. "+rescue.WhereIsEtcd)
		}
	}
	labelled(o.Out, "Next", "Keep the directory. If other members serve, they have the data: replace only this member. Else make a snapshot to restore"+needs+":")
	fmt.Fprintf(o.Out, "%11s%s\n", "", printer.Sanitize(r.Recovery.Command))
	return nil
}
