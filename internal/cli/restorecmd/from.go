package restorecmd

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/snapshotjob"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/clone"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorepods"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/backups"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// readFrom sets the task's source from --from. The task receives a snapshot from a bucket as a file, and so needs no information about the
// bucket.
func (r *RestoreFlags) readFrom(config *v1alpha1.Restore) (err error) {
	r.at, err = location.Parse(r.from, location.Auto, location.Backup, location.Member, location.Archive, location.File, location.Bucket, location.Claim)
	if err != nil {
		return fmt.Errorf("--from: %w", err)
	}
	if err := r.before.Check(r.at); err != nil {
		return err
	}
	switch r.at.Kind {
	case location.Member:
		config.Member = r.at.Name
	case location.Archive:
		config.Source, config.ArchiveName = v1alpha1.RestoreFromArchive, r.at.Name
	case location.Backup:
		config.Source = v1alpha1.RestoreFromBackup
	case location.Claim:
		config.Source, config.ClaimName, config.Path = v1alpha1.RestoreFromClaim, r.at.Name, r.at.Path
		config.Before = restore.OptionalTime(r.before.Time)
	case location.Bucket:
		config.Source = v1alpha1.RestoreFromFile
	case location.File:
		if info, err := os.Stat(r.at.Path); err != nil || !info.Mode().IsRegular() {
			return errors.Join(fmt.Errorf("--from=%s is not a snapshot file. Use a file, auto, backup, member=NAME, archive=NAME, s3://BUCKET or pvc/NAME", r.from), err)
		}
		if !r.before.Time.IsZero() {
			return snapshots.ErrBeforeFile
		}
		config.Source, r.file = v1alpha1.RestoreFromFile, r.at.Path
	default:
		config.CompareBackup = new(true)
	}
	return r.s3.Complete(r.at)
}

// annotate records in a task what only this machine knows about the snapshot.
func (r *RestoreFlags) annotate(t *v1alpha1.EtcdMemberTask) error {
	from := r.from
	if r.before.Text != "" {
		metav1.SetMetaDataAnnotation(&t.ObjectMeta, v1alpha1.AnnotationSnapshotBefore, r.from+" "+r.before.Text)
		from = r.at.String() // A printed command must name the chosen file, because the task's spec does not have the time.
	}
	if r.file != "" {
		metav1.SetMetaDataAnnotation(&t.ObjectMeta, v1alpha1.AnnotationSnapshotLocation, from)
	}
	if r.chosen == nil {
		return nil
	}
	text, err := json.Marshal(r.chosen)
	metav1.SetMetaDataAnnotation(&t.ObjectMeta, v1alpha1.AnnotationSnapshotChoice, string(text))
	return err
}

// checkChoiceReported returns an error if a task has read a snapshot on a PVC without describing it. An earlier controller or agent would
// ignore --before, and would not notice that the snapshot is late.
func checkChoiceReported(t *v1alpha1.EtcdMemberTask) error {
	if r := t.Status.Restore; t.Spec.Config.Restore.Source != v1alpha1.RestoreFromClaim || (r != nil && r.Snapshot != nil) {
		return nil
	}
	return tooOldError(t)
}

func tooOldError(t *v1alpha1.EtcdMemberTask) error {
	return fmt.Errorf("the result of task/%s is incomplete, because the controller or its agent image is older than this plugin. Upgrade both with %s",
		t.Name, advice.Plugin("install").Quoted())
}

// isFromMemberWithoutCorruptAlarm reports whether the snapshot is known to come from a member without the CORRUPT alarm. A member with that alarm is used only if
// the user names the member, and such a snapshot never gets a generated file name.
func (r *RestoreFlags) isFromMemberWithoutCorruptAlarm() bool {
	return (r.target.snapshot && r.target.member == "") || (r.at.Kind == location.Bucket && snapshots.SavedByJob(r.at.Path))
}

// restoredCluster reads the cluster. A recreated StatefulSet has neither pods nor PVCs, so the members are derived from the pod
// template. Without a source, the task then lists the archives.
func (o *restoreOptions) restoredCluster(ctx context.Context) (*model.Cluster, error) {
	c, err := o.Cluster(ctx)
	if err != nil {
		return nil, err
	}
	again := c.Key.Kind == model.KindStatefulSet && c.Wanted.Or(-1) == 0 && len(c.Members) == 0 && !c.Set.Value.NoClaims
	if o.TaskConfig.Restore.Source == v1alpha1.RestoreFromBackup || !again {
		return c, nil
	}
	a := &adopt.Adopter{Client: o.Client, Namespace: o.InNamespace, FieldManager: o.FieldManager, Report: printing.NewResults(o.ErrOut, o.ErrOut)}
	if err := clone.Prepare(ctx, a, c.Key.Name, c.Key.Name); err != nil {
		if o.TaskConfig.Restore.Source == v1alpha1.RestoreFromSurvivor {
			return c, nil // The planner's refusal says how to continue without members.
		}
		return nil, err
	}
	return o.Cluster(ctx)
}

// download fetches the snapshot from the bucket into a temporary directory, before the task is created. The snapshot is fetched only once.
func (o *restoreOptions) download(ctx context.Context, cluster model.Key) error {
	if !o.isDownloaded {
		o.isDownloaded, o.downloadErr = true, o.fetchSnapshot(ctx, cluster)
	}
	return o.downloadErr
}

func (o *restoreOptions) fetchSnapshot(ctx context.Context, cluster model.Key) error {
	r, of := o.restore, sharedflags.ClusterArg{Kind: cluster.Kind, Name: cluster.Name}
	if r.target.sourceName != "" {
		of = sharedflags.ClusterArg{Name: r.target.sourceName}
	}
	dir, file := r.at.Split()
	schedule, denied := sharedflags.ScheduleOf(ctx, o.Factory, of)
	if denied != nil {
		o.Warn("the S3 settings of the cluster's CronJob are not used: %v", denied)
	}
	r.s3.Inherit(o.Factory, schedule, dir)
	b, err := r.s3.Open(ctx, o.Factory, dir)
	if err != nil {
		return err
	}
	if file == "" {
		file = b.Resolve(ctx)
	}
	if r.target.tempDir, err = os.MkdirTemp("", "etcdmember-restore-"); err != nil {
		return fmt.Errorf("making a directory for the snapshot: %w", err)
	}
	r.isNamed = file != ""
	selection := snapshots.InBucket(b, of.Name, file, r.target.tempDir).Before(r.before.Time)
	chosen, local, err := selection.Fetch(ctx, func(s snapshots.Snapshot) error {
		at := b.Dir.Join(s.Name)
		if err := o.checkOrigin(ctx, s.Origin, at, r.isNamed, cluster); err != nil {
			return err
		}
		fmt.Fprintln(o.ErrOut, screen.Sanitize("downloading "+at.String()))
		return nil
	})
	if chosen.Location = b.Dir.Join(chosen.Name).String(); errors.Is(err, snapshots.ErrUnfit) {
		offer := backups.Offer(chosen.Record(), func(from string) advice.Command { return o.commandForFile(cluster, from) })
		err = failure.Cause{Reason: v1alpha1.TaskReasonBackupInDoubt}.Refusef("%s", offer)
	}
	if err != nil {
		return fmt.Errorf("can't restore from %s: %w", dir, err)
	}
	r.at, r.file, r.chosen = b.Dir.Join(chosen.Name), local, chosen.Record()
	if schedule.CronJob == "" && r.target.name == "" {
		again := advice.Plugin("snapshot").For(cluster).With("--to", b.Dir.String()).With("--s3-secret", cmp.Or(r.s3.Secret, "SECRET")).Flag("--s3-endpoint", r.s3.Endpoint)
		o.afterwards = "no snapshot CronJob was found, so schedule the snapshots again: " + again.With("--schedule SCHEDULE --keep NUMBER").String()
	}
	return nil
}

// namespaceOfOrigin returns the name of the namespace in which a snapshot was saved. It returns an empty string if the snapshot has no origin, or
// was saved with --endpoints. Such an origin has a cluster ID, which lacks the dashes of a namespace's UID.
func namespaceOfOrigin(origin string) string {
	if id, hasPrefix := strings.CutPrefix(origin, "cluster/"); hasPrefix && !strings.Contains(id, "-") {
		return ""
	}
	return origin[:strings.IndexAny(origin+"/", "/@")]
}

// checkOrigin warns of a snapshot from another origin, or refuses the snapshot if the user has not named its file. Identical manifests
// produce identical member IDs, so the origin may be the only difference between staging and production.
func (o *restoreOptions) checkOrigin(ctx context.Context, saved string, at location.Location, isNamed bool, cluster model.Key) error {
	api, _, err := o.Clients()
	if err != nil || saved == "" {
		return err
	}
	here := snapshotjob.New(api).Origin(ctx, cluster.Namespace)
	if !snapshotjob.OriginsDiffer(saved, here) {
		return nil
	}
	text := fmt.Sprintf("the snapshot may belong to ANOTHER cluster. The snapshot's origin is %s, but this cluster's origin is %s", saved, here)
	if isNamed || !needsName(saved, cluster.Namespace, o.taskOptions().AllowDowntime && o.mayServe) {
		o.Warn("%s", text)
		return nil
	}
	return failure.Cause{Reason: v1alpha1.TaskReasonBackupInDoubt}.Refusef("%s. To restore that snapshot, name the file: %s",
		text, o.commandForFile(cluster, at.String()).Quoted())
}

// needsName reports whether a snapshot of another origin is restored only by its file's name. A namespace of the same name is enough for a
// cluster that is down, because the origin also changes when etcd is restored in a new Kubernetes cluster.
func needsName(origin, namespace string, stopsQuorum bool) bool {
	from := namespaceOfOrigin(origin)
	return stopsQuorum || (from != "" && from != namespace)
}

// mayServe returns false only if the cluster is known to have no quorum.
func mayServe(c *model.Cluster) bool {
	return slices.ContainsFunc(c.Members, func(m model.Member) bool {
		live, isQueried := m.Live.Get()
		return m.PodState.Known() && (!isQueried || live.NotAsked || live.Serves)
	})
}

// mayReadAnyClaim reports whether the user is known to have the verb with which a task reads archives that are older than their namespace.
func (o *restoreOptions) mayReadAnyClaim(ctx context.Context) bool {
	access, err := invocation.NewAccessReviewer(o.Factory)
	if err != nil {
		return false
	}
	isAllowed, err := access.Review(ctx, o.InNamespace, "anyClaim", v1alpha1.EtcdMemberTaskResource.Resource)
	return err == nil && isAllowed
}

// requestedVolumeSnapshots returns the VolumeSnapshots that an unfinished task has found for --from archive=NAME.
func requestedVolumeSnapshots(t *v1alpha1.EtcdMemberTask) []string {
	if t.Status.Restore == nil || t.Status.Phase.Finished() {
		return nil
	}
	a := restore.ArchiveNamed(t.Status.Restore.Archives, t.Spec.Config.Restore.ArchiveName)
	if a == nil || !restore.IsTrue(a.VolumeSnapshot) {
		return nil
	}
	return restore.VolumesOf(a)
}

// createSnapshotClaims creates the temporary PVCs through which the task reads VolumeSnapshots. The task deletes these PVCs.
func (o *restoreOptions) createSnapshotClaims(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	api, _, err := o.Clients()
	if err != nil {
		return err
	}
	for _, name := range requestedVolumeSnapshots(t) {
		if err := volumes.New(api).CreateFromSnapshot(ctx, restorepods.ArchiveClaimMeta(t, name), name); err != nil {
			return fmt.Errorf("%w. To restore a VolumeSnapshot, you need permission to get volumesnapshots and to create persistentvolumeclaims", err)
		}
	}
	return nil
}
