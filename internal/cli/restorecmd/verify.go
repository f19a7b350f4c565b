package restorecmd

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorepods"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// NewVerifyOptions returns the options of a task that only verifies a backup.
func NewVerifyOptions(f *invocation.Factory) *restoreOptions {
	kind := &taskcmd.Type{
		Task: task.Restore, StaticPods: "read the snapshots with etcdutl",
		Add: func(*cobra.Command, *invocation.Factory) {},
		Config: func(*pflag.FlagSet) (v1alpha1.TaskConfig, error) {
			return v1alpha1.TaskConfig{Restore: &v1alpha1.Restore{
				Source: v1alpha1.RestoreFromBackup, VerifyOnly: new(true), Archive: v1alpha1.Archive{Mode: v1alpha1.ArchiveRetainVolume},
			}}, nil
		},
	}
	return &restoreOptions{restore: &RestoreFlags{}, Options: taskcmd.NewOptions(f, kind), Results: printing.NewCommandResults(f)}
}

// AddVerifyFlags adds the flags of such a task. The command must already have its RunE.
func (o *restoreOptions) AddVerifyFlags(cmd *cobra.Command) {
	o.Options.AddFlags(cmd)
	for _, name := range []string{"allow-downtime", "progress-deadline", "not-after"} {
		_ = cmd.Flags().MarkHidden(name)
	}
	o.Results.AddFlags(cmd)
	o.FieldManager, o.Wait = v1alpha1.FieldManagerCLI, true
	o.Follower.AddTimeoutFlag(cmd.Flags())
}

// HasNoStore reports whether a cluster is known to be a StatefulSet without etcd-druid's backup store.
func (o *restoreOptions) HasNoStore(ctx context.Context, cluster sharedflags.ClusterArg) bool {
	c, _, err := adopt.Resolve(ctx, o.Client, model.Key{Namespace: o.InNamespace, Kind: cluster.Kind, Name: cluster.Name})
	return err == nil && c.Set != nil && !restorepods.HasStore(c.Set)
}

// VerifyBackup creates a task that reads the backup of etcd-druid, and prints the result.
func (o *restoreOptions) VerifyBackup(ctx context.Context) error {
	t, err := o.readBackup(ctx)
	if err != nil {
		return err
	}
	b := ptr.Deref(t.Status.Restore, v1alpha1.TaskRestore{}).Backup
	if b == nil || t.Status.Phase == v1alpha1.TaskAborted {
		return o.printFailure(t)
	}
	err = o.printResult(t, func() error { return printer.WriteBackup(o.Out, b) })
	if t.Status.Phase != v1alpha1.TaskSucceeded {
		return errors.Join(err, invocation.ExitWith(invocation.ExitFindings, errors.New(t.Status.Message)))
	}
	return err
}

// Rehearse creates a task that restores a backup to a temporary volume, and prints the result. The location must not be a local directory.
func (o *restoreOptions) Rehearse(ctx context.Context, from location.Location, s3 sharedflags.S3Flags) (*v1alpha1.RestoreRehearsal, error) {
	defer o.removeDownload()
	o.restore.from, o.restore.s3, o.TaskConfig.Restore.Rehearse = from.String(), s3, new(true)
	if err := o.restore.readFrom(o.TaskConfig.Restore); err != nil {
		return nil, err
	}
	t, err := o.readBackup(ctx)
	switch {
	case err != nil:
		return nil, err
	case t.Status.Phase != v1alpha1.TaskSucceeded:
		return nil, o.printFailure(t)
	}
	r := t.Status.Restore.Rehearsal
	if r == nil {
		return nil, fmt.Errorf("task/%s has rehearsed nothing, because the controller is too old. Upgrade the controller", t.Name)
	}
	return r, o.printResult(t, func() error { return printer.WriteRehearsal(o.Out, r) })
}

// printResult prints the task if -o is set, and otherwise a table.
func (o *restoreOptions) printResult(t *v1alpha1.EtcdMemberTask, writeTable func() error) error {
	if *o.Results.Flags.OutputFormat == "" {
		return writeTable()
	}
	return o.PrintTask(o.Factory, o.Results, t)
}

// printFailure prints a task that has no result. The exit code tells a job whether the backup is bad, or was not tried.
func (o *restoreOptions) printFailure(t *v1alpha1.EtcdMemberTask) error {
	code, isKnown := map[string]int{
		v1alpha1.TaskReasonGaveWay: invocation.ExitRefused, v1alpha1.TaskReasonBackupUnusable: invocation.ExitFindings,
	}[t.Status.Reason]
	if !isKnown {
		return o.PrintEnd(o.Factory, o.Results, t)
	}
	return errors.Join(o.printResult(t, func() error { return nil }), invocation.ExitWith(code, fmt.Errorf("task/%s: %s", t.Name, t.Status.Message)))
}

// readBackup returns the finished task that has read the backup. A task that another run of the command has created is never aborted.
func (o *restoreOptions) readBackup(ctx context.Context) (*v1alpha1.EtcdMemberTask, error) {
	o.Live.Querier = nil // The job needs no access to the members.
	same := o.findSameRestore(ctx)
	if same == nil {
		t, err := o.start(ctx)
		if err != nil {
			return nil, err
		}
		if t, err = o.followToQuestion(ctx, t); err != nil { // Such a task asks nothing.
			o.abort(ctx, t)
			return nil, err
		}
		if same = o.Same.FindInPlaceOf(ctx, t); same == nil {
			return t, nil
		}
	}
	o.AnnounceSameTask(same)
	return o.Follow(ctx, o.Factory, o.Client, o.Results, same, following.IsFinished)
}
