package backupcmd

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/druid"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/snapshotjob"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// snapshotReadOptions select the snapshots that 'backup list' and 'backup verify' read.
type snapshotReadOptions struct {
	*invocation.Factory
	text, image string
	s3          sharedflags.S3Flags
	before      sharedflags.Before

	cluster  sharedflags.ClusterArg
	from     location.Location
	schedule snapshotjob.Schedule
	// scheduleDenied is the API server's error if the user may not read the cluster's CronJob.
	scheduleDenied error
}

func (o *snapshotReadOptions) addFlags(cmd *cobra.Command, usage string) {
	cmd.Flags().StringVar(&o.text, "from", "", usage)
	cmd.Flags().StringVar(&o.image, "agent-image", "", "Image of etcdmember-agent for the Job that reads --from pvc/NAME. "+taskcmd.AgentImageDefault)
	o.s3.Add(cmd.Flags())
}

// complete parses the arguments. Without --from, the location is the destination of the cluster's CronJob, if there is one.
func (o *snapshotReadOptions) complete(ctx context.Context, args []string, kinds ...location.Kind) (err error) {
	if len(args) > 1 {
		return fmt.Errorf("name one cluster, not %d arguments", len(args))
	}
	if len(args) == 1 {
		if o.cluster.Kind, o.cluster.Name, err = sharedflags.ParseClusterArg(args[0]); err != nil {
			return err
		}
	}
	given := o.s3.Flags.Changed("from")
	if given {
		if o.from, err = location.Parse(o.text, kinds...); err != nil {
			return fmt.Errorf("--from: %w", err)
		}
	}
	if !given || o.from.Kind == location.Bucket || o.from.Kind == location.Claim {
		o.schedule, o.scheduleDenied = sharedflags.ScheduleOf(ctx, o.Factory, o.cluster)
	}
	if !given {
		o.from = o.schedule.To
	}
	if !given && o.cluster.Kind == "" && o.schedule.CronJob == snapshotjob.CronJobName(model.Key{Kind: model.KindEtcd, Name: o.cluster.Name}) {
		o.cluster.Kind = model.KindEtcd
	}
	return o.s3.Complete(o.from)
}

// unknownLocationError explains why the location of the snapshots is unknown without --from.
func (o *snapshotReadOptions) unknownLocationError() error {
	if o.scheduleDenied != nil {
		return fmt.Errorf("the location of the snapshots is unknown. Set --from, or request permission to read the CronJob: %w", o.scheduleDenied)
	}
	return errors.New("the location of the snapshots is unknown. Set --from, or name a cluster that has a snapshot CronJob")
}

// explainMissingLocation returns the error for a cluster without a known location of snapshots.
func (o *snapshotReadOptions) explainMissingLocation(ctx context.Context) error {
	if api, namespace, err := o.Clients(); err == nil && o.cluster.Name != "" && o.cluster.Kind != model.KindStatefulSet {
		ctx, cancel := context.WithTimeout(ctx, sharedflags.OptionalRequestTimeout)
		defer cancel()
		key := model.Key{Namespace: namespace, Kind: model.KindEtcd, Name: o.cluster.Name}
		if store := druid.New(api).DescribeBackupStore(ctx, key); store != "" {
			return fmt.Errorf("the backups of %s are in etcd-druid's store with %s, which this command cannot list. To see when the last backups were taken, run %s. "+
				"To check them, run %s", key.Argument(), store, advice.Plugin("describe").For(key).Quoted(), advice.Plugin("backup verify").For(key).Quoted())
		}
	}
	return o.unknownLocationError()
}

var errWhichSnapshot = fmt.Errorf("name a cluster, or a file in --from; '%s' shows both", advice.Plugin("backup list"))

// open returns the snapshots of a bucket or of a local path, and their directory. scratch is a directory for downloads.
func (o *snapshotReadOptions) open(ctx context.Context, scratch string) (s snapshots.Selection, dir location.Location, err error) {
	if o.from.Kind == location.File {
		info, err := os.Stat(o.from.Path)
		if err != nil {
			return s, dir, fmt.Errorf("--from: %w", err)
		}
		if dir = o.from; !info.IsDir() {
			dir.Path = filepath.Dir(dir.Path)
		}
		s, err = snapshots.AtPath(o.from.Path, o.cluster.Name)
		return s, dir, err
	}
	dir, file := o.from.Split()
	o.s3.Inherit(o.Factory, o.schedule, dir)
	b, err := o.s3.Open(ctx, o.Factory, dir)
	if err != nil {
		return s, dir, err
	}
	if file == "" {
		file = b.Resolve(ctx)
		dir = b.Dir
	}
	if file == "" && o.cluster.Name == "" && scratch != "" {
		return s, dir, errWhichSnapshot
	}
	if s = snapshots.InBucket(b, o.cluster.Name, file, scratch); dir == o.schedule.To {
		s = s.Preferring(o.schedule.Origin)
	}
	return s, dir, nil
}

// list returns the snapshots with their locations.
func (o *snapshotReadOptions) list(ctx context.Context) (found []snapshots.Snapshot, err error) {
	var dir location.Location
	if o.from.Kind == location.Claim {
		found, dir, err = o.readClaim(ctx, snapshotjob.List)
	} else {
		var selection snapshots.Selection
		if selection, dir, err = o.open(ctx, ""); err == nil {
			found, err = selection.List(ctx)
		}
	}
	for i, s := range found {
		found[i].Location = dir.Join(s.Name).String()
	}
	return found, err
}

// readClaim returns what a Job has read on the PVC, and the directory of these snapshots.
func (o *snapshotReadOptions) readClaim(ctx context.Context, reading snapshotjob.Reading) ([]snapshots.Snapshot, location.Location, error) {
	dir, _ := o.from.Split()
	found, err := o.runReadingJob(ctx, reading)
	if parent, name := o.from.Parent(); len(found) == 1 && found[0].Name == name {
		dir = parent
	}
	return found, dir, err
}

// runReadingJob reads the PVC with a Job, and deletes the Job afterwards.
func (o *snapshotReadOptions) runReadingJob(ctx context.Context, reading snapshotjob.Reading) (found []snapshots.Snapshot, err error) {
	api, namespace, err := o.Clients()
	if err != nil {
		return nil, err
	}
	if o.cluster.Name == "" {
		return nil, errors.New("name a cluster, because the pod that reads the PVC runs as the same user as the cluster's etcd")
	}
	jobs := snapshotjob.New(api)
	s := &snapshotjob.Snapshots{Cluster: model.Key{Namespace: namespace, Kind: cmp.Or(o.cluster.Kind, model.KindStatefulSet), Name: o.cluster.Name}, Reading: reading}
	s.Before = o.before.Time
	if err := useClaim(ctx, api, s, o.from); err != nil {
		return nil, err
	}
	if _, err := configureJobPod(ctx, o.Factory, jobs, s, o.image, false); err != nil {
		return nil, err
	}
	job, err := createJob(ctx, api, s, kubeapi.DryRunNone)
	if err != nil {
		return nil, err
	}
	defer func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), sharedflags.OptionalRequestTimeout)
		defer cancel()
		_ = jobs.Delete(ctx, namespace, job.GetName()) // If this fails, Kubernetes deletes the Job after an hour.
	}()
	outcome, err := awaitJob(ctx, o.Factory, jobs, job)
	if err != nil {
		return nil, err
	}
	if !outcome.Succeeded {
		return nil, fmt.Errorf("can't read %s: %s", o.from, whyFailed(outcome))
	}
	line, err := jobs.LastLine(ctx, namespace, job.GetName())
	if err == nil {
		err = json.Unmarshal([]byte(line), &found)
	}
	if err != nil {
		return nil, kubeapi.Explain(err, "read the result in the log of Job %s in namespace %s", job.GetName(), namespace)
	}
	return found, nil
}

// printSnapshots prints the document that docs/schema/snapshotlist.v1.schema.json describes. If p is nil, only the locations are printed.
func printSnapshots(w io.Writer, p printers.ResourcePrinter, found []snapshots.Snapshot) error {
	if p == nil {
		for _, s := range found {
			fmt.Fprintln(w, screen.Sanitize(s.Location))
		}
		return nil
	}
	object, err := printer.Object(map[string]any{"apiVersion": document.APIVersion, "kind": "SnapshotList", "items": append([]snapshots.Snapshot{}, found...)})
	if err != nil {
		return err
	}
	return printing.PrintDocument(p, object, w)
}

// printSnapshotsTo is like printSnapshots, for a command whose format is already validated.
func printSnapshotsTo(r *printing.Results, found []snapshots.Snapshot) error {
	var p printers.ResourcePrinter
	if r.IsFlushed = true; !r.IsLineOutput() {
		p, _ = r.Flags.ToPrinter()
	}
	return printSnapshots(r.Out, p, found)
}

func newBackupListCommand(f *invocation.Factory) *cobra.Command {
	o, output, noHeaders := &snapshotReadOptions{Factory: f}, &printing.Flags{}, false
	cmd := &cobra.Command{
		Use:   "list [CLUSTER]",
		Short: "List the snapshots in a bucket or on a PVC, oldest first",
		Long: `List a cluster's snapshots in a bucket, on a PVC or in a directory, oldest first. Without CLUSTER, the command lists all files
that look like snapshots, including snapshots of k3s, RKE2 and Talos.

TAKEN (in UTC) and REVISION come from the file names. To check the data, use 'backup verify'. LOCATION is the value to pass to
'restore --from'. ORIGIN distinguishes clusters with the same name, and is recorded only in buckets. The origin is either the name
and UID of the namespace, or etcd's cluster ID. KEYS is the number of keys that was recorded with the snapshot.

A bucket is read from this machine, which works without Kubernetes. A PVC is read by a Job, so you need permission to create Jobs
and to read logs.

Exit codes:
  0  The command succeeded, even if there are no snapshots.
  2  An error occurred.`,
		Example: `  # List the snapshots that the cluster's CronJob has saved
  kubectl etcdmember backup list main

  # List the snapshots of all clusters in a bucket's directory, using the credentials in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY
  kubectl etcdmember backup list --from s3://backups/prod --s3-endpoint https://s3.example.com`,
		ValidArgsFunction: reading.ValidTaskArgs(f, true),
		RunE: func(cmd *cobra.Command, args []string) error {
			p, err := output.Printer(noHeaders)
			if err != nil {
				return err
			}
			if err := o.complete(cmd.Context(), args, location.Bucket, location.Claim, location.File); err != nil {
				return err
			}
			if o.from.Kind == "" {
				return o.explainMissingLocation(cmd.Context())
			}
			found, err := o.list(cmd.Context())
			switch {
			case err != nil:
				return err
			case p != nil || output.Is("name"):
				return printSnapshots(o.Out, p, found)
			case len(found) == 0:
				fmt.Fprintln(o.ErrOut, screen.Sanitize("No snapshots found in "+o.from.String()+"."))
				return nil
			}
			return writeSnapshots(o.Out, found, noHeaders)
		},
	}
	o.addFlags(cmd, "`LOCATION` of the snapshots: s3://BUCKET[/PATH], pvc/NAME[/PATH] or a directory. Defaults to the destination of the cluster's CronJob.")
	output.Add(cmd)
	output.JSONYAML.AddFlags(cmd)
	cmd.Flags().BoolVar(&noHeaders, "no-headers", false, "Do not print headers.")
	return cmd
}

func writeSnapshots(w io.Writer, found []snapshots.Snapshot, noHeaders bool) error {
	table := &printer.Table{Header: []string{"TAKEN", "REVISION", "SIZE", "LOCATION", "ORIGIN", "KEYS"}, NoHeader: noHeaders}
	for _, s := range found {
		taken, revision := "<unknown>", "<unknown>"
		if s.Cluster != "" {
			taken, revision = s.Time.Format(time.RFC3339), fmt.Sprint(s.Revision)
		}
		keys := "<unknown>"
		if s.Keys != nil {
			keys = fmt.Sprint(*s.Keys)
		}
		table.Rows = append(table.Rows, []string{taken, revision, printer.Bytes(s.Size), s.Location, cmp.Or(s.Origin, "<unknown>"), keys})
	}
	return table.Write(w)
}
