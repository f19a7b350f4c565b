package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/klog/v2"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/actioncmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/archivecmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/backupcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/campaigncmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/installcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reportcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/rescuecmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/restorecmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/suggest"
)

// NewRootCommand returns the plugin's command.
func NewRootCommand(f *invocation.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "kubectl-etcdmember",
		Short: "Inspect and operate the members of etcd clusters",
		Long: `Inspect and operate the etcd clusters in a Kubernetes cluster.

` + sharedflags.KeptDataHelp,
		Annotations:   map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl etcdmember"},
		SilenceUsage:  true,
		SilenceErrors: true,
		Args:          sharedflags.KnownCommand,
		PersistentPreRun: func(*cobra.Command, []string) {
			// Only warn about a negative timeout, because kubectl accepts the value and scripts may rely on that.
			if t := f.Config.Timeout; t != nil && strings.HasPrefix(*t, "-") {
				fmt.Fprintf(f.ErrOut, "warning: --request-timeout=%s is negative, so requests have no timeout: use a duration such as 5s\n",
					screen.Sanitize(*t))
			}
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return cmd.Help()
		},
	}
	cmd.SetIn(f.In)
	cmd.SetOut(screen.Raw(f.Out))
	cmd.SetErr(f.ErrOut)
	cmd.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error {
		// cobra checks flags first, so a mistyped command would be reported as an unknown flag.
		if cmd.HasSubCommands() && cmd.Args != nil { // archive has both subcommands and arguments.
			if unknown := cmd.Args(cmd, cmd.Flags().Args()); unknown != nil {
				return unknown
			}
		}
		return suggest.Usage(err)
	})
	f.DefaultKubeconfig = ptr.Deref(f.Config.KubeConfig, "")
	f.Config.AddFlags(cmd.PersistentFlags())
	reading.CompleteConfigFlags(cmd, f)
	logging := flagSet()
	cmd.PersistentFlags().AddFlagSet(logging)

	cmd.AddCommand(
		reportcmd.NewStatusCommand(f),
		reportcmd.NewClustersCommand(f),
		reportcmd.NewDescribeCommand(f),
		reportcmd.NewTimelineCommand(f),
		reportcmd.NewDoctorCommand(f),
		newExplainCommand(f),
		reportcmd.NewReportCommand(f),
		newPlanCommand(f),
		actioncmd.NewCommand(f),
		taskcmd.NewRolloutCommand(f),
		campaigncmd.NewCommand(f, taskTypes()),
		installcmd.NewInstallCommand(f),
		installcmd.NewUninstallCommand(f),
		installcmd.NewCRDCommand(f),
		installcmd.NewAdoptCommand(f),
		newVersionCommand(f),
	)
	for _, kind := range taskTypes() {
		cmd.AddCommand(taskcmd.NewCommand(f, kind))
	}
	cmd.AddCommand(restorecmd.NewCommand(f, false), backupcmd.NewSnapshotCommand(f), backupcmd.NewBackupCommand(f), rescuecmd.NewCommand(f))
	cmd.CompletionOptions.DisableDefaultCmd = true
	cmd.AddCommand(newCompletionCommand(f), newOptionsCommand())
	setHelp(cmd)
	invocation.ReturnCodes(cmd)
	markUsageErrors(cmd)
	return cmd
}

// flagSet returns a flag set with kubectl's -v flag.
func flagSet() *pflag.FlagSet {
	fs := pflag.NewFlagSet("klog", pflag.ContinueOnError)
	v := fs.VarPF(verbosity{}, "v", "v", "Number for the log level verbosity. Level 6 shows the requests to the API server.")
	v.DefValue = "0"
	return fs
}

// verbosity sets klog's verbosity without adding klog's other flags, most of which kubectl hides too.
type verbosity struct{}

func (verbosity) String() string { return "0" }
func (verbosity) Type() string   { return "Level" }
func (verbosity) Set(s string) error {
	var l klog.Level
	err := l.Set(s)
	if klog.V(1).Enabled() {
		klog.ClearLogger()
	}
	return err
}

// Main runs the plugin and returns its exit code.
func Main(ctx context.Context, f *invocation.Factory, args []string) int {
	// Some of kubectl's printers ignore write errors. On a full disk the command would seem to succeed.
	out := &stickyWriter{Writer: f.Out}
	if !screen.IsTerminal(f.Out) && screen.Fitted(f.Out) == nil {
		f.Out = out
	}
	f.Out, f.ErrOut = screen.Fit(f.Out), screen.Fit(f.ErrOut)
	f.Missing = &invocation.MissingPermissions{}
	cmd := NewRootCommand(f)
	cmd.SetArgs(args)
	f.Guide = guideFor(f, cmd, args)
	ran, err := cmd.ExecuteContextC(ctx)
	if err == nil && out.err != nil {
		err = fmt.Errorf("can't write the output: %w", out.err)
	}
	if err != nil && ctx.Err() != nil && errors.Is(err, context.Canceled) {
		return invocation.ExitInterrupted
	}
	var e *invocation.CodeError
	if err != nil && !(errors.As(err, &e) && e.Err == nil) {
		fmt.Fprintf(f.ErrOut, "error: %s\n", screen.SanitizeMultiline(f.Route().Message(err.Error())))
		f.PrintHints(func(g suggest.Guide) []suggest.Hint { return g.ForError(err) })
	}
	if !f.Missing.HasOtherContexts.Load() {
		f.NoteDenial(err)
	}
	hasAllNamespaces, _ := ran.Flags().GetBool("all-namespaces") // Not every command has the flag.
	f.Missing.Print(f.ErrOut, hasAllNamespaces)
	return invocation.ExitCode(err)
}

// stickyWriter keeps the first write error.
type stickyWriter struct {
	io.Writer
	err error
}

func (w *stickyWriter) Write(p []byte) (int, error) {
	n, err := w.Writer.Write(p)
	w.err = cmp.Or(w.err, err)
	return n, err
}

// taskTypes returns the types that have commands, each with its own flag values.
func taskTypes() []*taskcmd.Type {
	return []*taskcmd.Type{
		taskcmd.NewRollPodsType(), taskcmd.NewRollVolumesType(), taskcmd.NewUpgradeType(), taskcmd.NewDefragType(), taskcmd.NewMoveLeaderType(), taskcmd.NewReplaceType(), taskcmd.NewRemoveMemberType(), archivecmd.NewType(),
	}
}
