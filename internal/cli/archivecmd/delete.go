package archivecmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/archives"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func newArchiveDeleteCommand(f *invocation.Factory) *cobra.Command {
	o := &archivePruneOptions{archiveOptions: newArchiveOptions(f), accepts: acceptsDescent}
	var allowLoss bool
	cmd := &cobra.Command{
		Use:   "delete (NAME... | CLUSTER --older-than AGE)",
		Short: "Delete archives together with their storage",
		Long: `Delete archives together with their storage. This cannot be undone. The command asks you to type the name of the archive, or how
many archives there are. Without a terminal, --yes is required.

An archive that you name is deleted even if it has the only copy of some writes. The command deletes nothing if you name a volume
that a PVC uses, that an unfinished task refers to, or that no task is known to have archived.

With --older-than, the command deletes the old archives of one cluster, with the checks of 'archive prune'. Unlike prune, the command
also follows the records of later tasks through other members' volumes and through restores from a member. The command says why each
archive is kept.

An archive that a restore has given up may have writes that exist nowhere else. --allow-data-loss deletes such an archive too, if that
restore is also older than --older-than and the cluster still has the restored data.

You need permission to change PersistentVolumes.

Exit codes:
  0  The named archives were deleted. With --older-than, some archives may have been kept.
  2  An error occurred.
  3  The deletion was refused, or you did not confirm.`,
		Example: `  # Show which archives of a restored cluster can be deleted
  kubectl etcdmember archive delete main --older-than 7d --dry-run

  # Delete the old volumes of a cluster that returned to a backup a week ago
  kubectl etcdmember archive delete main --older-than 7d --allow-data-loss

  # Delete two archives, whatever data they have
  kubectl etcdmember archive delete pvc-0a1b2c3d pvc-4e5f6a7b`,
		ValidArgsFunction: func(cmd *cobra.Command, args []string, prefix string) ([]cobra.Completion, cobra.ShellCompDirective) {
			if cmd.Flags().Changed("older-than") {
				return reading.ValidClusterArgs(f)(cmd, args, prefix)
			}
			return reading.ValidArchiveArgs(f)(cmd, nil, prefix)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if !o.Flags.Changed("older-than") {
				return o.deleteNamed(cmd.Context(), slices.Compact(slices.Sorted(slices.Values(args))))
			}
			if err := cmp.Or(sharedflags.ExactlyOne(failure.Cluster, "cluster")(cmd, args), o.validate()); err != nil {
				return err
			}
			if allowLoss {
				o.accepts = acceptsLoss
			}
			// The command has no --live, and so queries the members if their published status is not enough.
			o.Reader = reading.NewVerdictReader(f)
			o.Flags, o.Live.MemberTimeout = cmd.Flags(), etcd.DefaultTimeout
			return o.prune(cmd.Context(), args)
		},
	}
	o.addSharedFlags(cmd, "The argument is then a cluster.")
	o.Flags.BoolVar(&allowLoss, "allow-data-loss", false, "With --older-than, also delete the archives that a restore has given up.")
	o.Flags.Lookup("dry-run").NoOptDefVal = string(kubeapi.DryRunClient)
	return cmd
}

// deleteNamed deletes archives without a proof that their data exists elsewhere. It stops at the first error.
func (o *archivePruneOptions) deleteNamed(ctx context.Context, names []string) (err error) {
	switch {
	case len(names) == 0:
		return failure.Missingf(failure.Archive, "name the archives to delete, or name a cluster and add --older-than")
	case o.deletedNamespaces:
		return errors.New("--deleted-namespaces requires --older-than. To delete archives by name, omit both flags")
	}
	if err := o.Complete(nil); err != nil {
		return err
	}
	if o.client, err = o.Dynamic(); err != nil {
		return err
	}
	due, err := o.findDeletable(ctx, names)
	if err != nil {
		return err
	}
	what, word := "this data", names[0]
	if len(due) == 1 {
		err = printer.WriteArchive(o.ErrOut, due[0], o.ServerNow())
	} else {
		what, word = describeArchives(due), strconv.Itoa(len(due))
		err = printer.WriteArchives(o.ErrOut, due, o.ServerNow(), false, printer.StatusOptions{})
	}
	if err != nil {
		return err
	}
	o.warnOfNFS(due...)
	isReal := o.dryRun == kubeapi.DryRunNone
	if isReal && !o.yes {
		if err := invocation.Confirm(ctx, o.Factory, false, "delete "+what+" permanently", word); err != nil {
			return err
		}
		// A task or another volume may have started to use an archive during the prompt.
		shown := due
		if due, err = o.findDeletable(ctx, names); err != nil {
			return err
		}
		for i, a := range due {
			if a.UID != shown[i].UID {
				return failure.Refusef("nothing was deleted, because archive %s was recreated during the confirmation. Run the command again", a.Name)
			}
		}
	}
	for _, a := range due {
		if isReal {
			if err := archives.Delete(ctx, o.client, a); err != nil {
				return err
			}
		}
		fmt.Fprintln(o.Out, screen.Sanitize("archive "+a.Name+" deleted"+o.dryRun.Suffix()))
	}
	return nil
}

// findDeletable returns the named archives in the same order, or an error if any of them must not be deleted.
func (o *archiveOptions) findDeletable(ctx context.Context, names []string) (found []model.Archive, _ error) {
	all, err := o.archives(ctx)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		a, err := o.findAmong(all, name)
		if err != nil {
			return nil, err
		}
		if err := archives.Deletable(a); err != nil {
			return nil, err
		}
		found = append(found, a)
	}
	return found, nil
}

func (o *archiveOptions) warnOfNFS(due ...model.Archive) {
	if i := slices.IndexFunc(due, func(a model.Archive) bool { return a.NFS }); i >= 0 {
		o.Warn("deleting a volume on NFS, such as %s, may not free any space. By default, nfs-subdir-external-provisioner only renames the directory to "+
			"archived-*. Delete that directory on the NFS server", due[i].Name)
	}
}
