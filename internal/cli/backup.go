package cli

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorepods"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func newBackupCommand(f *Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "backup",
		Short: "List backups, and check whether they can be restored",
		Long:  `List and verify snapshots, and verify the backups of etcd-druid. ` + keptDataHelp,
		Example: `  # List the snapshots that the cluster's CronJob has saved
  kubectl etcdmember backup list main

  # Check whether the latest backup can be restored
  kubectl etcdmember backup verify main`,
		Args: knownCommand,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(newBackupListCommand(f), newBackupVerifyCommand(f))
	return cmd
}

func newBackupVerifyCommand(f *Factory) *cobra.Command {
	o := newVerifyOptions(f)
	saved := &snapshotReadOptions{Factory: f}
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
and the volume for an EtcdMemberTask of type restore, so you need the role etcdmember-restorer-restricted.

Exit codes:
  0    The backup can be restored.
  1    The backup cannot be restored completely, an earlier snapshot may be better, or the schedule is suspended or late.
  2    An error occurred.
  3    There is no backup store, or another task is running.
  124  --timeout expired. The task is aborted.
  130  The command was interrupted. The task is aborted.`,
		Example: `  # Print the revision, the number of keys, and the time up to which the backup contains all writes
  kubectl etcdmember backup verify main

  # Verify the newest snapshot in a bucket, or a specific snapshot on a PVC
  kubectl etcdmember backup verify main --from s3://backups/prod --s3-secret s3
  kubectl etcdmember backup verify main --from pvc/backups/main-20261221T020000Z-r88301.db`,
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx := cmd.Context()
			if err := saved.complete(ctx, args, location.Bucket, location.Claim, location.File, location.Backup); err != nil {
				return err
			}
			ofDruid := saved.cluster.kind == model.KindEtcd && !cmd.Flags().Changed("from") // even if the Etcd also has a snapshot CronJob
			if !ofDruid && saved.from.Kind != "" && saved.from.Kind != location.Backup {
				return saved.verifyWithin(ctx, o.timeout, o.results)
			}
			if err := o.complete(ctx, args); err != nil {
				return err
			}
			if saved.from.Kind == "" && o.hasNoStore(ctx, saved.cluster) {
				if saved.scheduleDenied != nil {
					return saved.unknownLocationError()
				}
				return failure.Refusef("%s has neither a snapshot CronJob nor a backup sidecar of etcd-druid with a store. Name the snapshots with --from", args[0])
			}
			return o.verifyBackup(ctx)
		},
	}
	saved.addFlags(cmd, "`LOCATION` of the backup: s3://BUCKET[/PATH], pvc/NAME[/PATH], a file, or 'backup' for the backup store of etcd-druid. "+
		"Defaults to the destination of a StatefulSet's snapshot CronJob, and otherwise to 'backup'.")
	o.addVerifyFlags(cmd)
	return cmd
}

// newVerifyOptions returns the options of a task that only reads the backup of etcd-druid.
func newVerifyOptions(f *Factory) *restoreOptions {
	kind := &taskType{
		typ: task.Restore, staticPods: "read the snapshots with etcdutl",
		add: func(*cobra.Command, *Factory) {},
		config: func(*pflag.FlagSet) (v1alpha1.TaskConfig, error) {
			return v1alpha1.TaskConfig{Restore: &v1alpha1.Restore{
				Source: v1alpha1.RestoreFromBackup, VerifyOnly: new(true), Archive: v1alpha1.Archive{Mode: v1alpha1.ArchiveRetainVolume},
			}}, nil
		},
	}
	return &restoreOptions{restore: &restoreFlags{}, taskOptions: newTaskOptions(f, kind), results: newCommandResults(f)}
}

// addVerifyFlags adds the flags of such a task. The command must already have its RunE.
func (o *restoreOptions) addVerifyFlags(cmd *cobra.Command) {
	o.taskOptions.addFlags(cmd)
	for _, name := range []string{"allow-downtime", "progress-deadline", "not-after"} {
		_ = cmd.Flags().MarkHidden(name)
	}
	o.results.addFlags(cmd)
	o.fieldManager, o.wait = v1alpha1.FieldManagerCLI, true
	o.followOptions.addTimeoutFlag(cmd.Flags())
}

// hasNoStore reports whether a cluster is known to be a StatefulSet without etcd-druid's backup store.
func (o *restoreOptions) hasNoStore(ctx context.Context, cluster clusterArg) bool {
	c, _, err := adopt.Resolve(ctx, o.client, model.Key{Namespace: o.namespace, Kind: cluster.kind, Name: cluster.name})
	return err == nil && c.Set != nil && !restorepods.HasStore(c.Set)
}

// verifyWithin checks a snapshot within --timeout.
func (o *snapshotReadOptions) verifyWithin(ctx context.Context, timeout time.Duration, r *results) error {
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

// verifyBackup creates a task that reads the backup, and prints the result.
func (o *restoreOptions) verifyBackup(ctx context.Context) error {
	t, err := o.readBackup(ctx)
	if err != nil {
		return err
	}
	b := restoredBackup(t)
	if b == nil {
		return o.printEnd(o.Factory, o.results, t)
	}
	if *o.results.flags.OutputFormat == "" {
		err = printer.WriteBackup(o.Out, b)
	} else {
		err = o.printTask(o.Factory, o.results, t)
	}
	if t.Status.Phase != v1alpha1.TaskSucceeded {
		return errors.Join(err, exitWith(ExitFindings, errors.New(t.Status.Message)))
	}
	return err
}

// readBackup returns the finished task that has read the backup. A task that another run of the command has created is never aborted.
func (o *restoreOptions) readBackup(ctx context.Context) (*v1alpha1.EtcdMemberTask, error) {
	same := o.findSameRestore(ctx)
	if same == nil {
		t, err := o.start(ctx)
		if err != nil {
			return nil, err
		}
		if t, err = o.followUntil(ctx, t, nil); err != nil {
			o.abort(ctx, t)
			return nil, err
		}
		if same = o.same.findInPlaceOf(ctx, t); same == nil {
			return t, nil
		}
	}
	o.announceSameTask(same)
	return o.follow(ctx, o.Factory, o.client, o.results, same, isFinished)
}

// restoredBackup returns what a task has found in the backup, or nil if the task has not read the backup.
func restoredBackup(t *v1alpha1.EtcdMemberTask) *v1alpha1.RestoreBackup {
	if t.Status.Restore == nil {
		return nil
	}
	return t.Status.Restore.Backup
}
