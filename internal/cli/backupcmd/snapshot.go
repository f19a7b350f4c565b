package backupcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
	"github.com/etcdmember/kubectl-etcdmember/internal/suggest"
)

// snapshotOptions are the options of snapshot.
type snapshotOptions struct {
	reading.Reader
	text, member string
	to           location.Location
	job          jobFlags
	s3           sharedflags.S3Flags
	timeout      time.Duration
}

func NewSnapshotCommand(f *invocation.Factory) *cobra.Command {
	o := &snapshotOptions{Reader: reading.NewReader(f)}
	cmd := &cobra.Command{
		Use:   "snapshot CLUSTER --to FILE|s3://BUCKET|pvc/NAME|backup",
		Short: "Take a backup to a file, a bucket, a PVC or the backup store",
		Long: `Save a consistent snapshot of a cluster's data, like 'etcdctl snapshot save'. ` + sharedflags.KeptDataHelp + `

The snapshot is taken from one member,
preferably an up-to-date follower. The checksum and every page are verified. If the snapshot is written to standard output, only
the checksum is verified. FILE is written only if the snapshot is complete, but a killed command leaves FILE.*.part behind. The
snapshot contains all keys, including Secrets, so store the file securely.

If the cluster has no quorum, the snapshot is still taken, but may lack the most recent writes. A member whose data is known to
differ from the majority's is used only with --member. If the saved data may be wrong, a file NAME.disputed marks the snapshot.

With --to pvc/NAME, a Job saves the snapshot on a PersistentVolumeClaim in the cluster's namespace. With --schedule, a CronJob is
created instead. The cluster must have quorum, and you need permission to create Jobs or CronJobs. 'restore --from pvc/NAME'
restores the newest snapshot.

With --to s3://BUCKET/DIRECTORY, the snapshot is uploaded to an S3-compatible store. By default, this machine uploads the snapshot
with the credentials in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. The upload is done by a Job if you add --s3-secret, and by a
CronJob if you add --schedule. A path that ends in .db is used as the file name.

On a PVC or in a bucket, each new snapshot is read back before older snapshots beyond --keep are deleted. An older snapshot is not
deleted if it has a higher revision, or more than twice as many keys.

With --to backup, etcd-druid's sidecar saves a full snapshot in the cluster's backup store. The command creates an EtcdOpsTask,
and waits for that task to end.

Exit codes:
  0    The snapshot was saved, or the CronJob is up to date.
  2    An error occurred.
  3    The snapshot was refused, for example by etcd-druid.
  124  --timeout expired.
  130  The command was interrupted.`,
		Example: `  # Save a snapshot of the StatefulSet main to a file
  kubectl etcdmember snapshot sts/main --to main-$(date +%F).db

  # Save a snapshot on the PVC named backups every 6 hours, and keep the last 28
  kubectl etcdmember snapshot sts/main --to pvc/backups --schedule '0 */6 * * *' --keep 28

  # Use the same schedule with a bucket, and the credentials in the Secret named s3
  kubectl etcdmember snapshot sts/main --to s3://backups/prod --s3-secret s3 --schedule '0 */6 * * *' --keep 28

  # Let etcd-druid take a full backup now
  kubectl etcdmember snapshot etcd/main --to backup

  # Save a snapshot on a control-plane node whose API server is down
  kubectl etcdmember snapshot --endpoints https://127.0.0.1:2379 --to etcd.db`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(args); err != nil {
				return err
			}
			if o.to.Kind == location.Backup {
				return o.runBackup(cmd.Context(), args[0])
			}
			return o.run(cmd.Context())
		},
	}
	fs := cmd.Flags()
	o.Flags = fs
	fs.StringVar(&o.text, "to", "", "`LOCATION` of the snapshot: a file that does not exist yet, '-' for standard output, s3://BUCKET[/PATH], "+
		"pvc/NAME[/DIRECTORY], or 'backup' for the backup store of etcd-druid.")
	fs.DurationVar(&o.timeout, "timeout", 20*time.Minute, "With --to backup, how long to follow the EtcdOpsTask. The task continues afterwards. "+
		"Zero means no limit.")
	o.job.addFlags(cmd, f)
	o.s3.Add(fs)
	fs.StringVar(&o.member, "member", "", "Member to take the snapshot from.")
	fs.StringSliceVar(&o.Live.Endpoints, "endpoints", nil, "Query the members at these client URLs. No API server or kubeconfig is needed.")
	o.Live.AddConnectionFlags(fs, "", "")
	cmd.ValidArgsFunction = reading.ValidTaskArgs(f, true)
	return cmd
}

func (o *snapshotOptions) complete(args []string) (err error) {
	switch {
	case !o.Flags.Changed("to"):
		return suggest.With(errors.New("--to is required: name a file, s3://BUCKET or pvc/NAME"), func(l suggest.Line) []suggest.Hint {
			return []suggest.Hint{l.Hint("To save the snapshot to a file:")}
		})
	case o.text == "":
		return errors.New("--to is empty: name a file")
	}
	if o.to, err = location.Parse(o.text, location.File, location.Stream, location.Bucket, location.Claim, location.Backup); err != nil {
		return fmt.Errorf("--to: %w", err)
	}
	if err := o.s3.Complete(o.to); err != nil {
		return err
	}
	switch {
	case len(args) == 0 && !o.Flags.Changed("endpoints"):
		return sharedflags.ErrNoCluster
	case len(args) > 1:
		return suggest.Usage(fmt.Errorf("snapshot takes one cluster, not %d arguments", len(args)))
	case o.to.Kind == location.Backup:
		return o.completeBackup()
	case o.Flags.Changed("timeout"):
		return errors.New("--timeout works only with --to " + toBackup)
	case o.to.Kind == location.Bucket:
		err = o.completeBucket()
	}
	if err := cmp.Or(err, o.completeJob()); err != nil {
		return err
	}
	if _, err := os.Stat(o.to.Path); o.to.Kind == location.File && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s exists: name another file", o.to.Path)
	}
	o.Live.Live = !o.Flags.Changed("endpoints")
	return o.Reader.Complete(args)
}

func (o *snapshotOptions) run(ctx context.Context) error {
	c, err := o.OnlyCluster(ctx)
	if err == nil && o.Live.Querier != nil {
		err = taskcmd.CheckRoot(ctx, o.Live.Querier, c) // Otherwise a CronJob would fail unnoticed.
	}
	switch {
	case err != nil:
		return err
	case o.needsJob():
		return o.saveByJob(ctx, c)
	case o.to.Kind == location.Bucket:
		return o.upload(ctx, c)
	case o.to.Kind == location.Stream:
		_, err = o.SaveSnapshot(ctx, c, o.member, "-", o.ErrOut)
		return err
	case o.to.Path == "-":
		o.to.Path = "./-"
	}
	saved, err := o.SaveSnapshot(ctx, c, o.member, o.to.Path, o.summaryWriter())
	if err != nil {
		return err
	}
	return o.printDocumentOf(saved)
}

// summaryWriter returns where the sentence about a saved snapshot goes. With -o, standard output is reserved for the document.
func (o *snapshotOptions) summaryWriter() io.Writer {
	if *o.job.results.Flags.OutputFormat != "" {
		return o.ErrOut
	}
	return o.Out
}

// printDocumentOf prints a snapshot that this machine has saved in the format of -o. It prints nothing without that flag.
func (o *snapshotOptions) printDocumentOf(saved snapshots.Snapshot) error {
	if *o.job.results.Flags.OutputFormat == "" {
		return nil
	}
	return printSnapshotsTo(o.job.results, []snapshots.Snapshot{saved})
}
