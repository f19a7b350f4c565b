package archivecmd

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/archivepod"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/archives"
	"github.com/etcdmember/kubectl-etcdmember/internal/version"
)

type archiveVerifyOptions struct {
	archiveOptions
	agent string
}

func newArchiveVerifyCommand(f *invocation.Factory) *cobra.Command {
	o := &archiveVerifyOptions{archiveOptions: newArchiveOptions(f)}
	cmd := &cobra.Command{
		Use:   "verify NAME",
		Short: "Check whether a cluster can be restored from an archive",
		Long: `Check whether a cluster can be restored from an archive. A pod reads the whole WAL, and every page and revision of the
database.

The pod runs as the same user as the cluster's etcd, and mounts the volume read-only through a second PersistentVolume for the
same storage. The pod and the second PersistentVolume are deleted afterwards. You need permission to create and delete pods,
PersistentVolumeClaims and PersistentVolumes. A VolumeSnapshot is read through a temporary PVC, and needs no permission for
PersistentVolumes. If the member's WAL has its own volume, both archives are read together.

Exit codes:
  0  The archive is intact, and can be restored.
  1  The archive is damaged or empty. The error says what a restore can recover.
  2  An error occurred, or the data could not be read.
  3  The archive is in use, or is not ready.`,
		Example:           "  kubectl etcdmember archive verify pvc-0a1b2c3d",
		Args:              exactlyOneArchive,
		ValidArgsFunction: reading.ValidArchiveArgs(f),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.Complete(nil); err != nil {
				return err
			}
			return o.run(cmd.Context(), args[0])
		},
	}
	o.Flags = cmd.Flags()
	o.Flags.StringVar(&o.agent, "agent-image", "", "Image of etcdmember-agent. "+taskcmd.AgentImageDefault)
	return cmd
}

func (o *archiveVerifyOptions) run(ctx context.Context, name string) error {
	all, err := o.archives(ctx)
	if err != nil {
		return err
	}
	a, err := o.findAmong(all, name)
	if err != nil {
		return err
	}
	if err := archives.Verifiable(a); err != nil {
		return err
	}
	cfg, err := o.RESTConfig()
	if err != nil {
		return err
	}
	clients, err := kubeclient.New(cfg)
	if err != nil {
		return err
	}
	if installed := o.Controller(ctx); installed != nil && o.agent == "" {
		o.agent, clients.AgentPullSecret = installed.AgentImage, installed.AgentPullSecret
	}
	reader := archivepod.New(clients, version.AgentImage())
	stop := o.ReportActivity("reading archive " + a.Name)
	data, err := reader.ReadArchive(ctx, a, o.agent, func(progress string) { o.PrintMessage(o.ErrOut, progress) }, all...)
	stop()
	if data == nil {
		return fmt.Errorf("can't verify archive %s: %w", a.Name, err)
	}
	if err := errors.Join(err, o.PrintWithRoute(o.Out, func(w io.Writer) error { return printer.WriteArchivedData(w, a, data) })); err != nil {
		return err
	}
	switch {
	case data.Sound:
		return nil
	case data.Unread:
		return fmt.Errorf("it is unknown whether %s can be restored: %s", a.Name, data.Problem)
	case data.Recoverable:
		return invocation.ExitWith(invocation.ExitFindings, fmt.Errorf("%s is damaged: %s", a.Name, data.Problem))
	default:
		return invocation.ExitWith(invocation.ExitFindings, fmt.Errorf("%s can't be restored: %s", a.Name, data.Problem))
	}
}
