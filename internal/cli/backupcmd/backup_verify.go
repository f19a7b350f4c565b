package backupcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/snapshotjob"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorepods"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/backups"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// completeVerify chooses the location if --from is missing. An Etcd's store comes before its snapshot CronJob.
func (o *snapshotReadOptions) completeVerify(ctx context.Context) error {
	if !o.s3.Flags.Changed("from") && (o.from.Kind == "" || o.cluster.Kind == model.KindEtcd) {
		switch c, err := o.resolveCluster(ctx); {
		case err != nil || c.Set == nil || restorepods.HasStore(c.Set): // The task reports what is wrong with the cluster.
			o.from = location.Location{Kind: location.Backup}
		case o.from.Kind != "":
		default:
			return o.refuseWithoutBackup()
		}
	}
	return o.before.Check(o.from)
}

// refuseWithoutBackup returns the error for a cluster of which no backup is known.
func (o *snapshotReadOptions) refuseWithoutBackup() error {
	if o.scheduleDenied != nil {
		return o.unknownLocationError()
	}
	return failure.Refusef("%s has neither a snapshot CronJob nor a backup sidecar of etcd-druid with a store. Name the snapshots with --from",
		model.Key{Kind: o.cluster.Kind, Name: o.cluster.Name}.Argument())
}

// resolveCluster reads the named cluster's workload.
func (o *snapshotReadOptions) resolveCluster(ctx context.Context) (*adopt.Cluster, error) {
	if o.cluster.Name == "" {
		return nil, sharedflags.ErrNoCluster
	}
	api, namespace, err := o.Clients()
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, sharedflags.OptionalRequestTimeout)
	defer cancel()
	c, _, err := adopt.Resolve(ctx, api.Dynamic, model.Key{Namespace: namespace, Kind: o.cluster.Kind, Name: o.cluster.Name})
	return c, err
}

// rehearsal restores a snapshot that this machine has found intact, and prints the result. file has the snapshot's data.
type rehearsal func(at location.Location, s *v1alpha1.RestoreSnapshot, file string) error

// verify checks the chosen snapshot within the timeout, and prints the result. If rehearse is not nil, that function takes over an intact snapshot.
func (o *snapshotReadOptions) verify(ctx context.Context, timeout time.Duration, out *printing.Results, rehearse rehearsal) error {
	if err := out.Validate(); err != nil {
		return err
	}
	scratch := ""
	if o.from.Kind == location.Bucket {
		if o.cluster.Name == "" && o.from.Path == "" {
			return errWhichSnapshot
		}
		var err error
		if scratch, err = os.MkdirTemp("", "etcdmember-verify-"); err != nil {
			return fmt.Errorf("making a directory for the snapshot: %w", err)
		}
		defer os.RemoveAll(scratch)
	}
	began := o.ServerNow() // A long download must not make its own snapshot late.
	s, dir, file, err := o.check(ctx, timeout, scratch)
	if err != nil {
		return err
	}
	if s.Name != "" {
		s.Location = dir.Join(s.Name).String()
	}
	judged := o.judge(ctx, s, began)
	var fault error
	if judged.Fault != "" {
		fault = invocation.ExitWith(invocation.ExitFindings, errors.New(judged.Fault))
	}
	if rehearse != nil && s.State == v1alpha1.RestoreDataSound {
		if err = rehearse(dir.Join(s.Name), judged, file); invocation.ExitCode(err) == invocation.ExitFindings || ctx.Err() != nil {
			return err
		}
		return errors.Join(fault, err) // The fault decides the exit code even if the task could not run.
	}
	if judged.Warning != "" {
		o.Warn("%s", judged.Warning)
	}
	if s.Verdict, s.Fault = backups.VerdictOf(judged), judged.Fault; *out.Flags.OutputFormat == "" {
		err = errors.Join(printer.WriteBackup(o.Out, asBackup(s)), printer.WriteVerdict(o.Out, s.Verdict, "", judged))
	} else {
		err = printSnapshotsTo(out, []snapshots.Snapshot{s})
	}
	return errors.Join(err, fault)
}

// check chooses and checks a snapshot where the files are. file is empty unless this machine has the data of an intact snapshot.
func (o *snapshotReadOptions) check(ctx context.Context, timeout time.Duration, scratch string) (
	s snapshots.Snapshot, dir location.Location, file string, err error) {
	if timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeoutCause(ctx, timeout, failure.Timeoutf("%s was not verified within %s: raise --timeout", o.from, timeout))
		defer cancel()
	}
	if o.from.Kind == location.Claim {
		var found []snapshots.Snapshot
		if found, dir, err = o.readClaim(ctx, snapshotjob.Verify); len(found) == 1 {
			if s = found[0]; s.State == v1alpha1.RestoreDataSound && s.SHA256 == "" { // Such an agent does not report a doubt as a field.
				err = errOldAgent
			}
		} else if err == nil {
			err = fmt.Errorf("reading %s returned %d results instead of one", o.from, len(found))
		}
	} else {
		var selection snapshots.Selection
		if selection, dir, err = o.open(ctx, scratch); err == nil {
			s, file, err = selection.Before(o.before.Time).Verify(ctx)
		}
	}
	if err != nil && ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	return s, dir, file, err
}

// judge gathers the circumstances of a snapshot, and returns the snapshot with its fault.
func (o *snapshotReadOptions) judge(ctx context.Context, s snapshots.Snapshot, now time.Time) *v1alpha1.RestoreSnapshot {
	s.Location = cmp.Or(s.Location, o.from.String())
	judged := s.Record()
	c := backups.Circumstances{Cluster: o.schedule.Cluster, Schedule: o.schedule.Following(o.from, judged)}
	switch saves := o.schedule.Origin; {
	case !s.IsNewest, s.Time.IsZero():
	case c.Schedule == nil && o.scheduleDenied != nil && s.IntervalSeconds == 0:
		o.Warn("the check for a late snapshot is skipped: %v", o.scheduleDenied)
	case c.Schedule != nil && s.Origin != "" && saves != "" && snapshotjob.OriginsDiffer(s.Origin, saves):
		o.Warn("CronJob %s has not saved a snapshot there yet. This snapshot has the origin %s, but the CronJob has %s", o.schedule.CronJob, s.Origin, saves)
	}
	// A snapshot that passes needs no request to Kubernetes.
	if backups.Judge(judged, c, now); judged.Fault != "" && s.IsNewest {
		c.IsStopped = o.isStopped(ctx)
		backups.Judge(judged, c, now)
	}
	return judged
}

// isStopped reports whether the cluster is known to have zero replicas.
func (o *snapshotReadOptions) isStopped(ctx context.Context) bool {
	c, err := o.resolveCluster(ctx)
	if apierrors.IsForbidden(err) {
		o.Warn("the check for a stopped cluster is skipped: %v", err)
	}
	return err == nil && c.Replicas == 0
}

// asBackup converts a snapshot, so that snapshots and etcd-druid's backups are printed in the same way.
func asBackup(s snapshots.Snapshot) *v1alpha1.RestoreBackup {
	b := &v1alpha1.RestoreBackup{State: s.State, Revision: s.Revision, Message: s.Message}
	if s.State == v1alpha1.RestoreDataSound {
		b.Message = "the checksum and every page of " + s.Location + " are valid"
		b.Keys, b.DBSize = ptr.Deref(s.Keys, 0), resource.NewQuantity(s.Size, resource.BinarySI)
	}
	if len(s.Alarms) > 0 {
		b.Alarms = &s.Alarms
	}
	if !s.Time.IsZero() {
		b.TakenAt = &metav1.Time{Time: s.Time}
	}
	return b
}
