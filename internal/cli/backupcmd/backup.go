// Package backupcmd implements snapshot and backup.
package backupcmd

import (
	"cmp"
	"context"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/restorecmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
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
by a Job, so you need permission to create Jobs and to read logs. Unless you name a file, the command also fails if the cluster's
CronJob is suspended, or if the newest snapshot is late. Without a readable CronJob, a snapshot is late after twice the interval of
the last four snapshots, if these are evenly spaced. The snapshots of a cluster with zero replicas are never late. The command also
fails for a snapshot that was saved while the members' data was in dispute.

A backup of etcd-druid is restored to a temporary volume. The check covers the full snapshot, all later delta snapshots, any gaps
between them, and every page of the database. A pod reads the backup store with the cluster's own backup sidecar and the sidecar's
credentials. The temporary volume has the settings of a member's volume, and is deleted afterwards. The controller creates the pod
and the volume for an EtcdMemberTask of type restore, so you need the role etcdmember-rehearser.

With --rehearse, such a task restores any kind of backup. A pod builds one member's data on a temporary volume as 'restore' does,
and starts the cluster's etcd on that data. No client can reach that etcd. The result names the backup, with its age, revision and
keys, and the time that the restore took. With -o json, these are in status.restore.rehearsal. This machine uploads a file, or a
snapshot from a bucket, so you also need the role etcdmember-live for those. The task gives way to any other task.

Exit codes:
  0    The backup can be restored.
  1    The backup cannot be restored completely, an earlier snapshot may be better, or the schedule is suspended or late.
  2    An error occurred.
  3    There is no backup store, or another task is running or has started.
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
			if saved.cluster.Kind == model.KindEtcd && !cmd.Flags().Changed("from") { // even if the Etcd also has a snapshot CronJob
				saved.from = location.Location{}
			}
			isSnapshot := saved.from.Kind != "" && saved.from.Kind != location.Backup
			if isSnapshot && !rehearse {
				return saved.verifyWithin(ctx, o.Timeout, o.Results)
			}
			if err := o.Complete(ctx, args); err != nil {
				return err
			}
			if saved.from.Kind == "" && o.HasNoStore(ctx, saved.cluster) {
				if saved.scheduleDenied != nil {
					return saved.unknownLocationError()
				}
				return failure.Refusef("%s has neither a snapshot CronJob nor a backup sidecar of etcd-druid with a store. Name the snapshots with --from", args[0])
			}
			if !rehearse {
				return o.VerifyBackup(ctx)
			}
			r, err := o.Rehearse(ctx, cmp.Or(saved.from, location.Location{Kind: location.Backup}), saved.s3)
			if err != nil || !isSnapshot || r.TakenAt == nil {
				return err
			}
			if late := saved.checkSchedule(ctx, snapshots.Snapshot{Time: r.TakenAt.Time}); late != nil {
				return invocation.ExitWith(invocation.ExitFindings, late)
			}
			return nil
		},
	}
	saved.addFlags(cmd, "`LOCATION` of the backup: s3://BUCKET[/PATH], pvc/NAME[/PATH], a file, or 'backup' for the backup store of etcd-druid. "+
		"Defaults to the destination of a StatefulSet's snapshot CronJob, and otherwise to 'backup'.")
	cmd.Flags().BoolVar(&rehearse, "rehearse", false, "Restore the backup to a temporary volume, and start etcd on the result.")
	o.AddVerifyFlags(cmd)
	return cmd
}

// verifyWithin checks a snapshot within --timeout.
func (o *snapshotReadOptions) verifyWithin(ctx context.Context, timeout time.Duration, r *printing.Results) error {
	if timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeoutCause(ctx, timeout, failure.Timeoutf("%s was not verified within %s: raise --timeout", o.from, timeout))
		defer cancel()
	}
	err := o.verify(ctx, r)
	if err != nil && ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return err
}
