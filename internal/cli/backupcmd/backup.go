// Package backupcmd implements snapshot and backup.
package backupcmd

import (
	"errors"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/restorecmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func NewBackupCommand(f *invocation.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "backup",
		Short: "List backups, and check whether they can be restored",
		Long:  `List and verify snapshots, and verify the backups of etcd-druid. ` + sharedflags.KeptDataHelp,
		Example: `  # List the snapshots that the cluster's CronJob has saved
  kubectl etcdmember backup list main

  # Check whether the latest backup can be restored
  kubectl etcdmember backup verify main`,
		Args: sharedflags.KnownCommand,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(newBackupListCommand(f), newBackupVerifyCommand(f))
	return cmd
}

func newBackupVerifyCommand(f *invocation.Factory) *cobra.Command {
	o := restorecmd.NewVerifyOptions(f)
	saved, rehearse := &snapshotReadOptions{Factory: f}, false
	cmd := &cobra.Command{
		Use:   "verify CLUSTER",
		Short: "Check whether the latest backup or snapshot can be restored",
		Long: `Check whether the latest backup of a cluster can be restored. The cluster keeps serving. Neither the cluster nor the backup is
changed.

For snapshots, the command checks the checksum and every page of the newest snapshot, or of the file that --from names. A snapshot
in a bucket is downloaded to the temporary directory of this machine, which works without Kubernetes. A snapshot on a PVC is read
by a Job, so you need permission to create Jobs and to read logs.

The command also fails if the backup is late, if the cluster's CronJob is suspended, or if an earlier snapshot may be better. A file
that you name, a snapshot that --before chooses, and the backup of a cluster with zero replicas are never late.

A backup of etcd-druid is restored to a temporary volume. The check covers the full snapshot, all later delta snapshots, any gaps
between them, and every page of the database. A pod reads the backup store with the cluster's own backup sidecar and the sidecar's
credentials. The temporary volume has the settings of a member's volume, and is deleted afterwards. The controller creates the pod
and the volume for an EtcdMemberTask of type restore, so you need the role etcdmember-rehearser.

With --rehearse, the command makes the same checks, and such a task then restores the backup. A pod builds one member's data on a
temporary volume as 'restore' does, and starts the cluster's etcd on that data. No client can reach that etcd. This machine uploads
a file, or a snapshot from a bucket, so you also need the role etcdmember-live for those.

A task gives way to any other task. The command then waits and tries again, within --timeout. The last line of the result has the
verdict, the version of the etcd that has started, and the file's checksum.

Exit codes:
  0    The backup can be restored.
  1    The backup is missing, damaged or late, or an earlier snapshot may be better.
  2    An error occurred.
  3    There is no backup store, or the task was refused.
  124  --timeout expired. The task is aborted.
  130  The command was interrupted. The task is aborted.`,
		Example: `  # Print the revision, the number of keys, and the time up to which the backup contains all writes
  kubectl etcdmember backup verify main

  # Restore the newest backup to a temporary volume, and start etcd on it
  kubectl etcdmember backup verify main --rehearse

  # Verify the newest snapshot in a bucket, or a specific snapshot on a PVC
  kubectl etcdmember backup verify main --from s3://backups/prod --s3-secret s3
  kubectl etcdmember backup verify main --from pvc/backups/main-20261221T020000Z-r88301.db`,
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx := cmd.Context()
			if err := saved.complete(ctx, args, location.Bucket, location.Claim, location.File, location.Backup); err != nil {
				return err
			}
			if err := saved.completeVerify(ctx); err != nil {
				return err
			}
			v := restorecmd.Verification{From: saved.from, Before: saved.before, Rehearse: rehearse}
			if o.Timeout > 0 {
				v.Deadline = time.Now().Add(o.Timeout)
			}
			needsTask := rehearse || saved.from.Kind == location.Backup
			if !needsTask {
				return saved.verify(ctx, o.Timeout, o.Results, nil)
			}
			if err := o.Complete(ctx, args); err != nil {
				return err
			}
			if saved.from.Kind == location.Backup || saved.from.Kind == location.Claim {
				err := o.Verify(ctx, v)
				// Only now is it known that the name belongs to pods without a workload, which have no backup store.
				if errors.Is(err, planner.ErrOwnPods) && saved.from.Kind == location.Backup {
					return saved.refuseWithoutBackup()
				}
				return err
			}
			return saved.verify(ctx, o.Timeout, o.Results, func(at location.Location, s *v1alpha1.RestoreSnapshot, file string) error {
				v.From, v.Snapshot, v.File = at, s, file
				return o.Verify(ctx, v)
			})
		},
	}
	saved.addFlags(cmd, "`LOCATION` of the backup: s3://BUCKET[/PATH], pvc/NAME[/PATH], a local path, or 'backup' for the backup store of etcd-druid. "+
		"Defaults to the backup store of an Etcd, and otherwise to the destination of the cluster's snapshot CronJob.")
	saved.before.Add(cmd.Flags(), f)
	cmd.Flags().BoolVar(&rehearse, "rehearse", false, "Restore the backup to a temporary volume, and start etcd on the result.")
	o.AddVerifyFlags(cmd)
	return cmd
}
