package reportcmd

import (
	"errors"
	"fmt"
	"os/exec"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/rescuecmd"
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
		o.printer, err = rescuecmd.DataPrinter(&o.output)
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
		return invocation.ExitWith(invocation.ExitError, err)
	}
	if err != nil {
		return err
	}
	defer d.Close()
	report := rescuecmd.NewDataReport(o.data.Data, d)
	advised, alternative, err := d.Advise()
	if err != nil {
		report.Refusal = err.Error()
	} else {
		report.SetPlan(advised)
		report.Recovery.Command = o.data.RescueCommand(d, advised)
	}
	if alternative != nil {
		report.Recovery.AlternativeCommand = o.data.RescueCommand(d, alternative)
	}
	if o.printer != nil {
		err = report.Print(o.printer, o.Out)
	} else {
		err = o.writeDataDir(report, d, advised, alternative)
	}
	switch {
	case err != nil, report.Intact:
		return err
	case d.Bases[0].State == rescue.Unknown:
		return invocation.ExitWith(invocation.ExitError, nil)
	}
	return invocation.ExitWith(invocation.ExitFindings, nil)
}

func dataDirVerdict(r *rescuecmd.DataReport, d *rescue.Data) string {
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
func (o *doctorOptions) writeDataDir(r *rescuecmd.DataReport, d *rescue.Data, advised, alternative *rescue.Plan) error {
	fmt.Fprintf(o.Out, "%s\n\n", screen.Sanitize(r.Directory+": "+dataDirVerdict(r, d)))
	if err := r.WriteParts(o.Out); err != nil {
		return err
	}
	if advised != nil && (!r.Intact || d.IgnoredByEtcd() != nil) {
		r.WritePlan(o.Out)
		o.writeRescueAdvice(r.Recovery, advised, alternative)
		return nil
	}
	fmt.Fprintln(o.Out)
	if advised == nil {
		rescuecmd.Labelled(o.Out, "Data", r.Refusal)
	}
	rescuecmd.LabelEach(o.Out, "Unknown", r.Unchecked)
	switch {
	case r.Intact && r.DiskFull:
		rescuecmd.Labelled(o.Out, "Next", "Free at least 128 MB on the disk, and start etcd. Do not delete any file in the data directory.")
	case r.Intact:
		rescuecmd.Labelled(o.Out, "Next", "If etcd does not start, analyze etcd's log with "+advice.Plugin("doctor -f FILE").Quoted()+".")
	}
	return nil
}

func (o *doctorOptions) writeRescueAdvice(r *rescuecmd.Recovery, advised, alternative *rescue.Plan) {
	needs := ""
	if advised.Replays() || (alternative != nil && alternative.Replays()) {
		needs = strings.TrimSpace(", with etcd "+advised.Applier()) + " in PATH or named by --etcd"
		if _, err := exec.LookPath("etcd"); err != nil {
			rescuecmd.Labelled(o.Out, "Note", "There is no etcd in PATH. "+rescue.WhereIsEtcd+".")
		}
	}
	rescuecmd.Labelled(o.Out, "Next", "Keep the directory. If other members are serving, they have the data, so replace only this member. Otherwise, create a snapshot to restore"+needs+":")
	fmt.Fprintf(o.Out, "%11s%s\n", "", screen.Sanitize(r.Command))
	if alternative == nil {
		return
	}
	if advised.Base.Method == rescue.Salvaged {
		rescuecmd.Labelled(o.Out, "Or", fmt.Sprintf("Leave out the %s that only --salvage recovers, because deleted keys may be among them:", plural.Of(alternative.SalvageGain, "key")))
	} else {
		rescuecmd.Labelled(o.Out, "Or", fmt.Sprintf("Also recover the %s that only --salvage finds, although deleted keys may be among them:", plural.Of(advised.SalvageGain, "key")))
	}
	fmt.Fprintf(o.Out, "%11s%s\n", "", screen.Sanitize(r.AlternativeCommand))
}
