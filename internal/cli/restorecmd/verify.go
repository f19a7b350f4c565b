package restorecmd

import (
	"context"
	"errors"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorepods"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// NewVerifyOptions returns the options of a task that only reads the backup of etcd-druid.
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

// VerifyBackup creates a task that reads the backup, and prints the result.
func (o *restoreOptions) VerifyBackup(ctx context.Context) error {
	t, err := o.readBackup(ctx)
	if err != nil {
		return err
	}
	b := restoredBackup(t)
	if b == nil {
		return o.PrintEnd(o.Factory, o.Results, t)
	}
	if *o.Results.Flags.OutputFormat == "" {
		err = printer.WriteBackup(o.Out, b)
	} else {
		err = o.PrintTask(o.Factory, o.Results, t)
	}
	if t.Status.Phase != v1alpha1.TaskSucceeded {
		return errors.Join(err, invocation.ExitWith(invocation.ExitFindings, errors.New(t.Status.Message)))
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
		if same = o.Same.FindInPlaceOf(ctx, t); same == nil {
			return t, nil
		}
	}
	o.AnnounceSameTask(same)
	return o.Follow(ctx, o.Factory, o.Client, o.Results, same, following.IsFinished)
}

// restoredBackup returns what a task has found in the backup, or nil if the task has not read the backup.
func restoredBackup(t *v1alpha1.EtcdMemberTask) *v1alpha1.RestoreBackup {
	if t.Status.Restore == nil {
		return nil
	}
	return t.Status.Restore.Backup
}
