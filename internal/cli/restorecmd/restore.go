// Package restorecmd implements restore, and the task that verifies a backup.
package restorecmd

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action/request"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/clone"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// restoreOptions are the options of 'restore' and 'plan restore'. Both commands create a task that reads the members' data. The task
// changes nothing until the user confirms.
type restoreOptions struct {
	taskcmd.Command
	restore *RestoreFlags
	// planOnly is true if the task is aborted after reading the data.
	planOnly bool
	// isStopped is true if the cluster had zero replicas when the task was created.
	isStopped bool
	// mayServe is true unless the cluster was known to have no quorum at that time. It is false until the cluster is read.
	mayServe bool
	// deadline is when the --timeout of a verification expires, or zero.
	deadline time.Time
	// script describes a start script that erases data.
	script safety.ErasingScript
	// afterwards is what the user has to do after the restore, or empty.
	afterwards string
	// isDownloaded is true once the command has tried to fetch the snapshot from a bucket, and downloadErr is the result.
	isDownloaded bool
	downloadErr  error
}

// RestoreFlags are the flags that configure the task.
type RestoreFlags struct {
	from, image string
	// file is the path of the snapshot to upload, or empty if no upload is needed.
	file      string
	fenced    []string
	allowLoss bool
	target    intoOptions
	// at is the parsed value of --from. If the location is a bucket, s3 has the connection settings.
	at location.Location
	s3 sharedflags.S3Flags
	// before restricts the choice among the snapshots. chosen describes the file that this machine has chosen, and may be nil.
	before sharedflags.Before
	chosen *v1alpha1.RestoreSnapshot
	// isNamed is true if the user has named that file in a bucket.
	isNamed bool
}

func NewRestoreType(flags *RestoreFlags) *taskcmd.Type {
	return &taskcmd.Type{
		Task:  task.Restore,
		Short: "Restore a lost quorum, or return to earlier data",
		Long: `Restore a cluster that has permanently lost quorum, from the newest data that the members have.

The command first reads the data of all members, without stopping or changing anything. If the members with intact data form a
quorum, they only need to start. In that case, the command offers to scale up a StatefulSet that is scaled to zero, and otherwise
refuses.

If a restore is needed, the command shows the source of the data, the number of voters, and the data loss. The loss is none, at
least a certain number of writes, or unknown. A cluster with zero replicas is restored with the voters that are recorded in the
newest data.

After you confirm, all members are stopped. Each member gets a new volume with the restored data, and the members start together
as a new cluster. The old volumes are kept.

If etcd-druid's sidecar has reported a backup that is newer than the data of every member, that backup is restored. The backup is
read before any member is stopped. Archives are read too, but are restored only if you select one.

--allow-data-loss is required if writes are known to be lost, or unless the source is proven to contain every volume, archive, backup
and scheduled snapshot. Run the command without that flag first. A refusal then lists each copy of the data with its
command, and so does the refusal of a split cluster.

--from selects the source of the data:
  auto              The newest data of any member, or a newer backup.
  backup            The latest backup of etcd-druid.
  member=NAME       The data of this member.
  archive=NAME      A volume or a VolumeSnapshot that an earlier task has archived.
  FILE              A snapshot on this machine, saved by 'snapshot' or 'etcdctl snapshot save'. You can also write file=PATH.
  s3://BUCKET/PATH  A snapshot in a bucket, which this machine downloads. For a directory, the cluster's newest snapshot is used.
  pvc/NAME[/PATH]   A snapshot on a PVC. For a directory, the cluster's newest snapshot is used.

With --before, the newest snapshot from before that time is used. If an earlier snapshot may be better, the command refuses, and
prints a command for each candidate.

With --allow-downtime and --allow-data-loss, a cluster that serves returns to a snapshot or an archive. The cluster keeps serving
until all new volumes are built and you have confirmed. The confirmation expires after 5 minutes.

With --into, the data is restored to a different, new StatefulSet. CLUSTER is only read, and can keep serving. CLUSTER does not
have to exist if --from names an archive, a bucket, a PVC or a file. If CLUSTER does not serve, or has started empty beside older
data, the source is compared with the PVCs and the archives of CLUSTER.`,
		Example: `  # Read the members' data, ask for confirmation, and restore the newest data
  kubectl etcdmember restore main

  # Restore from the backups of etcd-druid
  kubectl etcdmember restore main --from backup

  # Restore from a snapshot file
  kubectl etcdmember restore main --from file=main-2026-12-21.db

  # Return a cluster that serves to a snapshot, and give up all later writes
  kubectl etcdmember restore main --from file=main-2026-12-21.db --allow-downtime --allow-data-loss

  # Return to the last snapshot from before a bad deployment
  kubectl etcdmember restore main --from pvc/backups --before 2026-12-21T14:30:00Z --allow-downtime --allow-data-loss

  # Restore from a bucket, after the StatefulSet main was recreated with replicas: 0, or with agents that wait for data
  kubectl etcdmember restore main --from s3://backups/prod --grant

  # Restore although the node of main-1 is unreachable, after you have switched that node off
  kubectl etcdmember restore main --fenced main-1

  # Copy the data of main to the new StatefulSet drill, while main keeps serving
  kubectl etcdmember restore main --into drill`,
		PlanSample: "kubectl etcdmember plan restore main",
		StaticPods: "restore a snapshot as the documentation of your distribution describes",
		Add: func(cmd *cobra.Command, f *invocation.Factory) {
			flags.add(cmd.Flags())
			flags.before.Add(cmd.Flags(), f)
			sharedflags.MustComplete(cmd, "from", reading.CompleteRestoreSource(f))
		},
		Config: flags.config,
	}
}

func (r *RestoreFlags) add(fs *pflag.FlagSet) {
	fs.StringVar(&r.from, "from", "auto", "`SOURCE` of the data: auto, backup, member=NAME, archive=NAME, a file, s3://BUCKET[/PATH] or pvc/NAME[/PATH].")
	r.s3.Add(fs)
	fs.StringSliceVar(&r.fenced, "fenced", nil, taskcmd.FencedUsage+" Can be repeated.")
	fs.BoolVar(&r.allowLoss, "allow-data-loss", false, "Restore even if writes are known to be lost, or if other data may have writes that the "+
		"source lacks, or could not be read.")
	fs.StringVar(&r.target.name, "into", "",
		"Restore to this StatefulSet, which must never have had data. CLUSTER is only read. Without --from, a new snapshot of CLUSTER is restored.")
	fs.StringVar(&r.image, "image", "", "Image that contains etcd and etcdutl of the cluster's minor version. "+
		"Defaults to the image of the pods' etcd container, or to gcr.io/etcd-development/etcd for etcd-druid's wrapper.")
}

func (r *RestoreFlags) config(*pflag.FlagSet) (v1alpha1.TaskConfig, error) {
	config := &v1alpha1.Restore{
		Source: v1alpha1.RestoreFromSurvivor, Fenced: r.fenced, Image: r.image, Archive: v1alpha1.Archive{Mode: v1alpha1.ArchiveRetainVolume},
	}
	if r.allowLoss {
		config.AllowDataLoss = &r.allowLoss
	}
	if err := r.readFrom(config); err != nil {
		return v1alpha1.TaskConfig{}, err
	}
	if r.target.name != "" {
		return r.configInto(*config)
	}
	return v1alpha1.TaskConfig{Restore: config}, nil
}

func NewCommand(f *invocation.Factory, planOnly bool) *cobra.Command {
	flags := &RestoreFlags{}
	kind := NewRestoreType(flags)
	o := &restoreOptions{
		restore: flags, planOnly: planOnly,
		Options: taskcmd.NewOptions(f, kind), Results: printing.NewCommandResults(f),
	}
	cmd := &cobra.Command{
		Use:   o.Use(kind.Task.Command()),
		Short: kind.Short,
		Long: kind.Long + `

etcdmember-controller runs the task. If you interrupt the command or --timeout expires before you confirm, the task is aborted.
After you have confirmed, the task continues in both cases. If the command is killed, run it again. The command follows a
confirmed task that has the same request.

Exit codes:
  0    The cluster was restored, or is serving again.
  1    The task failed or was aborted.
  2    An error occurred.
  3    A safety rule refused the restore, or you did not confirm.
  124  --timeout expired.
  130  The command was interrupted.`,
		Example: kind.Example,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.Complete(cmd.Context(), args); err != nil {
				return err
			}
			return o.run(cmd.Context())
		},
	}
	o.Options.AddFlags(cmd)
	fs := cmd.Flags()
	fs.Lookup("allow-downtime").Usage = "Stop a cluster that serves, to return to a snapshot or an archive. Also requires --allow-data-loss."
	o.Results.AddFlags(cmd)
	fs.Lookup("output").Usage += following.WideUsage
	fs.StringVar(&o.FieldManager, "field-manager", v1alpha1.FieldManagerCLI, "Name of the manager used to track field ownership.")
	o.Follower.AddTimeoutFlag(fs)
	o.Wait, o.Live.NoElection = true, true
	if planOnly {
		cmd.Short = "Read the members' data with a temporary task, and show what a restore would do"
		cmd.Long = `Read the data of a cluster's members, and show what a restore would do and which data would be lost. Nothing is stopped or
restored.

Unlike other plans, this plan needs the controller. The command creates a temporary EtcdMemberTask whose pods read the volumes,
and then aborts that task. Missing EtcdMembers are created, and are not deleted afterwards.

Exit codes:
  0  The cluster can be restored.
  2  An error occurred.
  3  A safety rule refuses the restore, for example because the cluster has quorum.`
		cmd.Example = "  " + kind.PlanSample
		return cmd
	}
	fs.BoolVarP(&o.Yes, "yes", "y", false, "Do not ask for confirmation.")
	fs.BoolVar(&o.Grant, "grant", false, taskcmd.GrantUsage)
	return cmd
}

// start creates the task.
func (o *restoreOptions) start(ctx context.Context) (*v1alpha1.EtcdMemberTask, error) {
	if err := o.CheckController(ctx, o.InNamespace, o.TaskConfig); err != nil {
		return nil, err
	}
	if o.restore.target.name != "" {
		if err := o.prepareInto(ctx); err != nil {
			return nil, err
		}
	}
	c, err := o.restoredCluster(ctx)
	if err != nil {
		return nil, err
	}
	o.isStopped, o.script = c.Wanted.Or(-1) == 0, safety.FindErasingScript(c)
	o.mayServe = mayServe(c)
	if err := o.announceEndingTask(c); err != nil {
		return nil, err
	}
	members, err := planner.RestoredMembers(c)
	if err != nil {
		return nil, err
	}
	if o.restore.at.Kind == location.Bucket {
		// The search for an earlier task has downloaded the snapshot before the cluster was read.
		if r := o.restore; r.chosen != nil && !task.OnlyVerifies(o.TaskConfig) {
			if err := o.checkOrigin(ctx, r.chosen.Origin, r.at, r.isNamed, c.Key); err != nil {
				return nil, err
			}
		}
		if err := o.download(ctx, c.Key); err != nil {
			return nil, err
		}
	}
	onlyVerifies := task.OnlyVerifies(o.TaskConfig)
	if onlyVerifies {
		members = planner.WithoutAdoption(c, members)
	}
	switch r := o.TaskConfig.Restore; {
	case !onlyVerifies && o.mayReadAnyClaim(ctx):
		r.ReadOlderArchives = new(true)
	case onlyVerifies && r.ClaimName != "" && !o.mayReadAnyClaim(ctx):
		r.ScheduledClaim = new(true)
	}
	t := task.New(c.Key, members, o.TaskConfig, o.taskOptions())
	if err := o.restore.annotate(t); err != nil {
		return nil, err
	}
	if o.planOnly {
		metav1.SetMetaDataAnnotation(&t.ObjectMeta, v1alpha1.AnnotationPlan, "true")
	}
	if o.afterwards != "" && !onlyVerifies {
		metav1.SetMetaDataAnnotation(&t.ObjectMeta, v1alpha1.AnnotationAfterwards, o.afterwards)
	}
	if err := o.SetNotAfter(t); err != nil {
		return nil, err
	}
	if !onlyVerifies { // Such a task queries no member.
		if err := o.Granter().Offer(ctx, o.FindMissingGrants(ctx, c)); err != nil {
			return nil, err
		}
	}
	if err := o.CreateMembers(ctx, t, kubeapi.DryRunNone, o.ErrOut); err != nil {
		return nil, err
	}
	reads := "the backup, and changes nothing"
	if !onlyVerifies {
		reads = "the members' data, and changes nothing until you confirm"
	}
	if !onlyVerifies || o.restore.file != "" { // Any other task needs nothing from this command.
		metav1.SetMetaDataAnnotation(&t.ObjectMeta, v1alpha1.AnnotationAttendedAt, taskclient.AttendedAt(o.ServerNow()))
	}
	created, err := o.Create(ctx, t)
	if err != nil {
		return nil, err
	}
	fmt.Fprintf(o.ErrOut, "%s created. The task reads %s\n", screen.Sanitize(kubeapi.ObjectName(created)), reads)
	return taskclient.Typed(created)
}

// taskOptions leaves out --allow-downtime where that flag has no effect, so that such a task needs no further permission.
func (o *restoreOptions) taskOptions() task.Options {
	return task.Options{ProgressDeadline: o.ProgressDeadline, AllowDowntime: o.AllowDowntime && restore.AllowsReturn(*o.TaskConfig.Restore)}
}

// announceEndingTask says that a waiting task gives way to the restore. A plan must not end a task that has begun, so the plan is refused instead.
func (o *restoreOptions) announceEndingTask(c *model.Cluster) error {
	if task.OnlyVerifies(o.TaskConfig) {
		return nil
	}
	for _, other := range c.MemberTasks {
		if !planner.MayEndForRestore(other) {
			continue
		}
		if o.planOnly {
			return printing.CausedBy(other.Name).Refusef("task/%s is waiting and holds the cluster's lock, and a plan does not end a task. Run %s instead. "+
				"That command ends the waiting task, shows the same plan, and asks before it stops a member", other.Name, advice.Plugin("restore").For(c.Key).Quoted())
		}
		o.PrintMessage(o.ErrOut, "task/"+other.Name+" is waiting. If the cluster has no quorum, that task cleans up and ends first, and does not resume")
	}
	return nil
}

func (o *restoreOptions) removeDownload() {
	if dir := o.restore.target.tempDir; dir != "" {
		_ = os.RemoveAll(dir)
	}
}

func (o *restoreOptions) run(ctx context.Context) error {
	defer o.removeDownload()
	if same := o.findSameRestore(ctx); same != nil {
		return o.FollowSameTask(ctx, same)
	}
	t, err := o.start(ctx)
	if err != nil {
		return err
	}
	stopAttending := o.Tasks().Attend(ctx, t, safety.AttendEvery, o.ServerNow)
	defer stopAttending()
	recordDigest := o.beginDigest()
	if t, err = o.followToQuestion(ctx, t); err != nil {
		o.abort(ctx, t)
		return err
	}
	if same := o.Same.FindInPlaceOf(ctx, t); same != nil {
		stopAttending()
		return o.FollowSameTask(ctx, same)
	}
	for _, warning := range t.Status.Warnings {
		o.Warn("%s", warning)
	}
	if err := o.printSurvey(t); err != nil {
		return err
	}
	if t.Status.Phase.Finished() {
		return o.printRestoreEnd(t)
	}
	o.printConfirmation(t)
	if o.planOnly {
		if err := o.abortAndWait(ctx, t); err != nil {
			return err
		}
		if *o.Results.Flags.OutputFormat == "" {
			o.PrintLines(o.ErrOut, "Nothing was restored. To restore the cluster, run:\n  "+o.restoreCommand(task.Key(t)).String())
			return nil
		}
		return o.PrintTask(o.Factory, o.Results, t)
	}
	key := task.Key(t)
	if err := invocation.Confirm(ctx, o.Factory, o.Yes, "restore "+key.Argument()+" in namespace "+key.Namespace, key.Name); err != nil {
		if ctx.Err() != nil {
			o.abort(ctx, t)
		} else if o.abortAndWait(ctx, t) == nil { // After an error, abortAndWait has printed the state of the task.
			o.PrintMessage(o.ErrOut, "task/"+t.Name+" was aborted, because the restore was not confirmed")
			o.reportUnchanged(t)
		}
		return err
	}
	recordDigest(ctx, t)
	stopAttending()
	confirmed, err := o.Tasks().Finish(ctx, t)
	if ended := (*taskclient.EndedError)(nil); errors.As(err, &ended) { // A trial has failed while the user was reading.
		return o.printRestoreEnd(ended.Task)
	}
	if err != nil {
		if ctx.Err() != nil {
			o.Results.Printf("interrupted; task/%s may have been confirmed: see '%s'", t.Name, advice.Plugin("rollout status").ForTask(t.Namespace, t.Name))
		}
		return err
	}
	if t, err = o.Follow(ctx, o.Factory, o.Client, o.Results, confirmed, following.IsFinished); err != nil {
		return err
	}
	return o.printRestoreEnd(t)
}

// followToQuestion provides what a new task needs from the user's machine, until the task waits for the confirmation or has ended.
func (o *restoreOptions) followToQuestion(ctx context.Context, t *v1alpha1.EtcdMemberTask) (_ *v1alpha1.EtcdMemberTask, err error) {
	t, err = o.followUntil(ctx, t, func(t *v1alpha1.EtcdMemberTask) bool {
		return needsUser(t, "") || len(requestedVolumeSnapshots(t)) > 0 || (o.planOnly && task.AwaitsArchives(t))
	})
	if err == nil && task.AwaitsArchives(t) { // The task would end the actions that take too long.
		return t, failure.Cause{Reason: request.ReasonOtherAction}.Refusef("%s has unfinished Archive actions, and a plan does not end them. "+
			"Run the command again when the actions have finished, or run %s", task.Key(t).Argument(), o.restoreCommand(task.Key(t)).Quoted())
	}
	if err == nil && len(requestedVolumeSnapshots(t)) > 0 {
		if err = o.createSnapshotClaims(ctx, t); err == nil {
			t, err = o.followUntil(ctx, t, func(t *v1alpha1.EtcdMemberTask) bool { return needsUser(t, "") })
		}
	}
	if err == nil && o.restore.target.name != "" {
		err = clone.CheckEmpty(t)
	}
	if err == nil && !t.Status.Phase.Finished() && t.Spec.Config.Restore.Before != nil {
		err = checkChoiceReported(t)
	}
	if err != nil {
		return t, err
	}
	return o.provideFile(ctx, t)
}

// reportUnchanged reminds the user that a stopped cluster is still down, after a restore has ended without changing anything.
func (o *restoreOptions) reportUnchanged(t *v1alpha1.EtcdMemberTask) {
	// The other task may be the one that has stopped the members, and may be replacing their data.
	if !o.isStopped || o.restore.target.name != "" || t.Status.Reason == v1alpha1.TaskReasonOtherTask {
		return
	}
	next := "Do not scale the cluster up yourself, because a start script can change the data"
	if t.Spec.Config.Restore.Source != v1alpha1.RestoreFromSurvivor { // Otherwise this is the command that has just ended.
		next += ". To start the members with their own data, run " + advice.Plugin("restore").For(task.Key(t)).Quoted()
	}
	if task.Key(t).Kind == model.KindEtcd {
		next = "If you have hibernated a working cluster and do not want to restore, set the replicas of the Etcd resource again"
	} else if !restart.MayHaveQuorum(t.Status.Restore) {
		next = "Do not scale the cluster up, because too few members have data"
	}
	if o.script.InTemplate || t.Status.Reason == v1alpha1.TaskReasonStartErasesData {
		next = "Do not scale the cluster up, because the start script would erase the data. See " + advice.Plugin("explain StartErasesData").Quoted()
	}
	o.PrintMessage(o.ErrOut, task.Key(t).Argument()+" still has zero replicas. "+next)
}

// needsUser reports whether a task is waiting for confirmation or for a snapshot file. sentTo is the receiver that already has the file.
func needsUser(t *v1alpha1.EtcdMemberTask, sentTo string) bool {
	needsFile := t.Status.Reason == v1alpha1.TaskReasonAwaitingFile && receiverOf(t) != sentTo
	return needsFile || t.Status.Reason == v1alpha1.TaskReasonFinishNotConfirmed
}

// followUntil follows an unconfirmed task until reached returns true or the task ends. reached may be nil. After a timeout or an interrupt,
// the task is aborted, because nobody else would confirm the task.
func (o *restoreOptions) followUntil(ctx context.Context, t *v1alpha1.EtcdMemberTask, reached func(*v1alpha1.EtcdMemberTask) bool) (*v1alpha1.EtcdMemberTask, error) {
	o.OnGiveUp = o.setAborted
	defer func() { o.OnGiveUp = nil }()
	return o.Follow(ctx, o.Factory, o.Client, o.Results, t, func(t *v1alpha1.EtcdMemberTask) bool {
		return t.Status.Phase.Finished() || (reached != nil && reached(t))
	})
}

// abortAndWait aborts an unconfirmed task and waits for the task to end. Another restore would be rejected until the task has deleted its
// pods and PVCs.
func (o *restoreOptions) abortAndWait(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	aborted, err := o.Tasks().SetDesired(ctx, t, v1alpha1.DesiredAborted)
	if err != nil {
		o.abort(ctx, t)
		return err
	}
	_, err = o.followUntil(ctx, aborted, nil)
	return err
}

// abort aborts an unconfirmed task when the command fails, and prints the state of the task. Such a task has not changed anything.
func (o *restoreOptions) abort(ctx context.Context, t *v1alpha1.EtcdMemberTask) {
	if t == nil || t.Status.Phase.Finished() || t.Spec.Desired == v1alpha1.DesiredAborted {
		return
	}
	if t = o.setAborted(ctx, t); !t.Status.Phase.Finished() {
		o.PrintLines(o.ErrOut, "task/"+t.Name+" "+following.DescribeNextSteps(t))
	}
}

// setAborted aborts a task, even after an interrupt, and returns the updated task. A failure is printed here, because Main does not print
// the error of an interrupted command.
func (o *restoreOptions) setAborted(ctx context.Context, t *v1alpha1.EtcdMemberTask) *v1alpha1.EtcdMemberTask {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), invocation.ReadTimeout)
	defer cancel()
	aborted, err := o.Tasks().SetDesired(ctx, t, v1alpha1.DesiredAborted)
	if ended := (*taskclient.EndedError)(nil); errors.As(err, &ended) {
		return ended.Task
	}
	if err != nil {
		o.Warn("%v", err)
		return t
	}
	return aborted
}
