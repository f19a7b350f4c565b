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
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// flagsAllowedWithDataDir lists the flags of doctor that can be used with --data-dir.
var flagsAllowedWithDataDir = []string{"data-dir", "wal-dir", "base", "trust-base", "output", "template", "allow-missing-template-keys"}

func (o *doctorOptions) checkDataDirFlags(cmd *cobra.Command, args []string) (err error) {
	switch {
	case o.data.Data == "":
		return errors.New("name etcd's data directory with --data-dir, such as /var/lib/etcd")
	case len(args) > 0:
		return fmt.Errorf("%s can't be used with --data-dir, which reads files: leave it out", args[0])
	}
	cmd.LocalNonPersistentFlags().VisitAll(func(f *pflag.Flag) {
		if f.Changed && !slices.Contains(flagsAllowedWithDataDir, f.Name) {
			err = fmt.Errorf("--%s can't be used with --data-dir, which reads a stopped member's files", f.Name)
		}
	})
	if err == nil {
		o.printer, err = dataPrinter(&o.output)
	}
	return err
}

// runDataDir checks a stopped member's files, and reports what rescue could recover from them.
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
	advised, alternative, err := d.Advise()
	if err != nil {
		report.Refusal = err.Error()
	} else {
		report.setPlan(advised)
		report.Recovery.Command = o.data.rescueCommand(d, advised)
	}
	if alternative != nil {
		report.Recovery.AlternativeCommand = o.data.rescueCommand(d, alternative)
	}
	if o.printer != nil {
		err = report.print(o.printer, o.Out)
	} else {
		err = o.writeDataDir(report, d, advised, alternative)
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

func dataDirVerdict(r *dataReport, d *rescue.Data) string {
	switch newer := d.IgnoredByEtcd(); {
	case r.Intact && newer != nil:
		return "the data is intact, but etcd would start without the newer database " + newer.Path
	case r.Intact && r.DiskFull:
		return "the disk was full, but the data is intact"
	case r.Intact && d.Log.Torn:
		return fmt.Sprintf("the data is intact up to entry %d, but the last write to the WAL is incomplete", d.Log.Last())
	case r.Intact:
		return "the data is intact"
	case r.NoStart != "":
		return "etcd can't start: " + r.NoStart
	case r.Databases[0].State == rescue.Unknown:
		return "the database can't be read"
	}
	return "the data is damaged"
}

// writeDataDir prints the report as text. advised is nil if nothing can be recovered, and alternative is nil if there is nothing to choose.
func (o *doctorOptions) writeDataDir(r *dataReport, d *rescue.Data, advised, alternative *rescue.Plan) error {
	fmt.Fprintf(o.Out, "%s\n\n", screen.Sanitize(r.Directory+": "+dataDirVerdict(r, d)))
	if err := r.writeParts(o.Out); err != nil {
		return err
	}
	if advised != nil && (!r.Intact || d.IgnoredByEtcd() != nil) {
		r.writePlan(o.Out)
		o.writeRescueAdvice(r.Recovery, advised, alternative)
		return nil
	}
	fmt.Fprintln(o.Out)
	if advised == nil {
		labelled(o.Out, "Data", r.Refusal)
	}
	labelEach(o.Out, "Unknown", r.Unchecked)
	switch {
	case r.Intact && r.DiskFull:
		labelled(o.Out, "Next", "Free at least 128 MB on the disk, and start etcd. Do not delete any file in the data directory.")
	case r.Intact:
		labelled(o.Out, "Next", "If etcd does not start, analyze etcd's log with "+advice.Plugin("doctor -f FILE").Quoted()+".")
	}
	return nil
}

func (o *doctorOptions) writeRescueAdvice(r *recovery, advised, alternative *rescue.Plan) {
	needs := ""
	if advised.Replays() || (alternative != nil && alternative.Replays()) {
		needs = strings.TrimSpace(", with etcd "+advised.Applier()) + " in PATH or named by --etcd"
		if _, err := exec.LookPath("etcd"); err != nil {
			labelled(o.Out, "Note", "There is no etcd in PATH. "+rescue.WhereIsEtcd+".")
		}
	}
	labelled(o.Out, "Next", "Keep the directory. If other members are serving, they have the data, so replace only this member. Otherwise, create a snapshot to restore"+needs+":")
	fmt.Fprintf(o.Out, "%11s%s\n", "", screen.Sanitize(r.Command))
	if alternative == nil {
		return
	}
	if advised.Base.Method == rescue.Salvaged {
		labelled(o.Out, "Or", fmt.Sprintf("Leave out the %s that only --salvage recovers, because deleted keys may be among them:", plural.Of(alternative.SalvageGain, "key")))
	} else {
		labelled(o.Out, "Or", fmt.Sprintf("Also recover the %s that only --salvage finds, although deleted keys may be among them:", plural.Of(advised.SalvageGain, "key")))
	}
	fmt.Fprintf(o.Out, "%11s%s\n", "", screen.Sanitize(r.AlternativeCommand))
}
