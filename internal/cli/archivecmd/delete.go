package archivecmd

import (
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/archives"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

type archiveDeleteOptions struct {
	archiveOptions
	yes    bool
	client dynamic.Interface
}

func newArchiveDeleteCommand(f *invocation.Factory) *cobra.Command {
	o := &archiveDeleteOptions{archiveOptions: newArchiveOptions(f)}
	cmd := &cobra.Command{
		Use:   "delete NAME",
		Short: "Delete an archive together with its storage",
		Long: `Delete an archive together with its storage. This cannot be undone. The command asks you to type the name of the archive. Without
a terminal, --yes is required.

The command refuses to delete a volume that a PVC uses, that an unfinished task refers to, or that no task is known to have
archived. You need permission to change PersistentVolumes.

Exit codes:
  0  The archive was deleted.
  2  An error occurred.
  3  The deletion was refused, or you did not confirm.`,
		Example:           "  kubectl etcdmember archive delete pvc-0a1b2c3d",
		Args:              exactlyOneArchive,
		ValidArgsFunction: reading.ValidArchiveArgs(f),
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if err := o.Complete(nil); err != nil {
				return err
			}
			if o.client, err = o.Dynamic(); err != nil {
				return err
			}
			return o.run(cmd.Context(), args[0])
		},
	}
	o.Flags = cmd.Flags()
	o.Flags.BoolVarP(&o.yes, "yes", "y", false, "Do not ask for confirmation.")
	return cmd
}

func (o *archiveDeleteOptions) run(ctx context.Context, name string) error {
	a, err := o.find(ctx, name)
	if err != nil {
		return err
	}
	if err := archives.Deletable(a); err != nil {
		return err
	}
	if err := printer.WriteArchive(o.ErrOut, a, o.ServerNow()); err != nil {
		return err
	}
	o.warnOfNFS(a)
	if err := invocation.Confirm(ctx, o.Factory, o.yes, "delete this data permanently", a.Name); err != nil {
		return err
	}
	if !o.yes { // A task or another volume may have started to use the archive during the prompt.
		shown := a.UID
		if a, err = o.find(ctx, name); err != nil {
			return err
		}
		if a.UID != shown {
			return failure.Refusef("archive %s was not deleted, because the archive was recreated during the confirmation", name)
		}
	}
	if err := archives.Delete(ctx, o.client, a); err != nil {
		return err
	}
	fmt.Fprintln(o.Out, screen.Sanitize("archive "+a.Name+" deleted"))
	return nil
}

func (o *archiveOptions) warnOfNFS(due ...model.Archive) {
	if i := slices.IndexFunc(due, func(a model.Archive) bool { return a.NFS }); i >= 0 {
		o.Warn("deleting a volume on NFS, such as %s, may not free any space. By default, nfs-subdir-external-provisioner only renames the directory to "+
			"archived-*. Delete that directory on the NFS server", due[i].Name)
	}
}
