package reportcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/collect"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// reportOptions are the options of report.
type reportOptions struct {
	reading.Reader
	to       string
	logLines int64

	// command is the command line that the user typed.
	command []any
	objects collect.Objects
}

func NewReportCommand(f *invocation.Factory) *cobra.Command {
	o := &reportOptions{Reader: reading.NewReader(f)}
	cmd := &cobra.Command{
		Use:   "report [CLUSTER...]",
		Short: "Save the state of clusters to a file for a colleague or a bug report",
		Long: `Save the state of clusters to one file that you can send to a colleague or attach to a bug report.

The report contains the status,
findings, objects, events and tasks of the clusters, and the last lines of their logs. 'status', 'doctor', 'describe' and
'timeline' can read the report with -f, and give the same verdict.

Secrets are read only with --live, to connect to the members. Passwords, private keys, and the keys and values stored in etcd are
redacted. So is all other text that is neither a known word nor the name of an object. Names, addresses and images are not
redacted, so review the report before you publish it.

Exit codes:
  0    The report is complete.
  2    An error occurred, or parts of the report are missing. README.txt in the report lists the missing parts.
  130  The command was interrupted. A partial report may have been saved.`,
		Example: `  # Save a report of one cluster, including the responses of the members
  kubectl etcdmember report main --live

  # Analyze a saved report
  kubectl etcdmember doctor -f etcdmember-report-20261201T150405Z.tar.gz

  # Remove secrets from objects that were saved before
  kubectl etcdmember report -f dump.yaml --to report.tar.gz`,
		ValidArgsFunction: reading.ValidClusterArgs(f),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(cmd, args); err != nil {
				return err
			}
			return o.run(cmd.Context())
		},
	}
	fs := cmd.Flags()
	o.AddFlags(fs)
	o.Live.AddFlags(fs)
	_ = fs.MarkHidden("selector") // A selector hides members, but a report always contains all members.
	fs.StringVar(&o.to, "to", "", "`FILE` to write. The file must not exist. Use '-' for standard output. Defaults to etcdmember-report-TIME.tar.gz.")
	// In all other commands, -o selects a format. This alias exists only for existing scripts.
	fs.FuncP("output", "o", "the same as --to", func(file string) error { return fs.Set("to", file) })
	_ = fs.MarkHidden("output")
	fs.Int64Var(&o.logLines, "log-lines", 1500, "Number of lines to save from the end of each log. Zero saves no logs.")
	return cmd
}

func (o *reportOptions) complete(cmd *cobra.Command, args []string) error {
	switch {
	case o.Flags.Changed("to") && o.to == "":
		return errors.New("--to is empty: name a file")
	case o.to == "json" || o.to == "yaml" || o.to == "wide": // The user probably meant an output format.
		return fmt.Errorf("%s is an output format, but --to expects a file name such as report.tar.gz", o.to)
	case o.logLines < 0:
		return fmt.Errorf("--log-lines must not be negative: %d", o.logLines)
	case o.Flags.Changed("selector"):
		return errors.New("--selector can't be used with report, which saves whole clusters")
	}
	if o.to == "" {
		o.to = "etcdmember-report-" + o.Now().UTC().Format(reportTimeFormat) + ".tar.gz"
	}
	switch _, err := os.Lstat(o.to); {
	case o.to == "-", errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return fmt.Errorf("the report cannot be written: %w", err)
	default:
		return fmt.Errorf("%s exists: name another file", o.to)
	}
	o.command = commandLine(cmd, args)
	o.Live.Details, o.AllPods, o.Sink, o.DeferWarnings = true, true, &o.objects, true
	o.WithLogs = o.logLines > 0
	return o.Reader.Complete(args)
}

func (o *reportOptions) run(ctx context.Context) error {
	clusters, judgement, err := o.Observe(ctx)
	if err != nil {
		return err
	}
	if err := o.CheckClustersFound(); err != nil {
		return err
	}
	if len(clusters) == 0 {
		return errors.New("there is nothing to report: " + o.NoResourcesMessage())
	}
	if len(o.Reported) > 0 {
		return fmt.Errorf("%s already contains a report. Copy that report instead", strings.Join(o.Files, ", "))
	}
	o.AddController(ctx, clusters, &judgement)
	return o.save(ctx, collect.Input{
		Clusters: clusters, Judgement: judgement, Problems: o.Problems, Objects: &o.objects, Server: o.Server, LogLines: o.logLines, Command: o.command,
	})
}

// save writes the report, and prints a warning for each missing part.
func (o *reportOptions) save(ctx context.Context, in collect.Input) error {
	files, gaps, err := collect.Files(ctx, in)
	if err != nil {
		return err
	}
	at := in.Judgement.Now
	folder := "etcdmember-report-" + at.UTC().Format(reportTimeFormat)
	size, err := o.write(func(w io.Writer) error { return report.WriteArchive(w, folder, at, files) })
	if err != nil {
		return fmt.Errorf("can't write the report to %s: %w", o.to, err)
	}
	out := o.Out
	if o.to == "-" {
		out = o.ErrOut
	}
	fmt.Fprintln(out, screen.Sanitize(fmt.Sprintf("saved a report of %s to %s, %d KiB. Review the report before you publish it",
		plural.Of(len(in.Clusters), "cluster"), o.to, (size+1023)/1024)))
	for _, gap := range gaps {
		o.Warn("the report is incomplete: %s", gap)
	}
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case len(gaps) > 0:
		return invocation.ExitWith(invocation.ExitError, nil)
	default:
		return nil
	}
}

// write writes the report to its file, or to standard output.
func (o *reportOptions) write(content func(io.Writer) error) (size int64, err error) {
	out := &countingWriter{Writer: screen.Raw(o.Out)}
	if o.to == "-" {
		err = content(out)
		return out.n, err
	}
	err = disk.CreateFile(o.to, func(file io.Writer) error {
		out.Writer = file
		return content(out)
	})
	return out.n, err
}

// countingWriter counts the bytes that are written.
type countingWriter struct {
	io.Writer
	n int64
}

func (w *countingWriter) Write(p []byte) (int, error) {
	n, err := w.Writer.Write(p)
	w.n += int64(n)
	return n, err
}

// reportTimeFormat is the time format in the names of a report's file and folder.
const reportTimeFormat = "20060102T150405Z"

// commandLine returns the command with the flags that were given.
func commandLine(cmd *cobra.Command, args []string) []any {
	words := []any{cmd.CommandPath()}
	for _, a := range args {
		words = append(words, a)
	}
	cmd.Flags().Visit(func(f *pflag.Flag) {
		if f.Hidden { // A hidden flag is an alias of a flag that is also set.
			return
		}
		value := strings.Trim(f.Value.String(), "[]") // pflag prints lists in brackets.
		words = append(words, "--"+f.Name+"="+value)
	})
	return words
}
