package restorecmd

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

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
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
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

// Verification is a backup that a task verifies.
type Verification struct {
	// From is etcd-druid's backup, or a location on a PVC. With Snapshot, From names the file that this machine has verified.
	From   location.Location
	Before sharedflags.Before
	// Snapshot describes the local File, which the command uploads. Snapshot is nil if the task reads the backup itself.
	Snapshot *v1alpha1.RestoreSnapshot
	File     string
	Rehearse bool
	// Deadline is when --timeout expires, or zero.
	Deadline time.Time
}

// Verify creates a task that verifies a backup, and prints the result. The exit code tells a job whether the backup is bad, or was not tried.
func (o *restoreOptions) Verify(ctx context.Context, v Verification) error {
	r, config := o.restore, o.TaskConfig.Restore
	r.from, o.deadline = v.From.String(), v.Deadline
	if v.Rehearse {
		config.Rehearse = new(true)
	}
	if v.Snapshot != nil {
		config.Source, r.at, r.file, r.chosen, o.isDownloaded = v1alpha1.RestoreFromFile, v.From, v.File, v.Snapshot, true
	} else {
		r.before = v.Before
		if err := r.readFrom(config); err != nil {
			return err
		}
	}
	t, err := o.verifyInTurn(ctx)
	if err != nil {
		return err
	}
	status := ptr.Deref(t.Status.Restore, v1alpha1.TaskRestore{})
	warnings := t.Status.Warnings
	if status.Snapshot != nil && status.Snapshot.Warning != "" {
		warnings = append(warnings, status.Snapshot.Warning)
	}
	for _, warning := range warnings {
		o.Warn("%s", warning)
	}
	switch {
	case t.Status.Phase == v1alpha1.TaskSucceeded && (status.Verdict == "" || checkChoiceReported(t) != nil):
		return tooOldError(t)
	case status.Verdict == "":
		return o.PrintEnd(o.Factory, o.Results, t)
	case *o.Results.Flags.OutputFormat == "":
		err = printer.WriteVerification(o.Out, &status)
	default:
		err = o.PrintTask(o.Factory, o.Results, t)
	}
	if status.Verdict != v1alpha1.BackupPassed {
		return errors.Join(err, invocation.ExitWith(invocation.ExitFindings, fmt.Errorf("task/%s: %s", t.Name, t.Status.Message)))
	}
	return err
}

// verifyInTurn returns the finished task that has read the backup. It waits for the cluster's other tasks, and tries again if one of them
// comes in between.
func (o *restoreOptions) verifyInTurn(ctx context.Context) (*v1alpha1.EtcdMemberTask, error) {
	o.Live.Querier = nil // The job needs no access to the members.
	limit, told := o.Timeout, ""
	for {
		if !o.deadline.IsZero() {
			o.Timeout = max(time.Second, time.Until(o.deadline).Round(time.Second))
		}
		same, other := o.findSameRestore(ctx), o.findOtherTask(ctx)
		if same != nil || other == "" {
			t, err := o.readBackup(ctx, same)
			if err != nil || (t.Status.Reason != v1alpha1.TaskReasonOtherTask && t.Status.Reason != v1alpha1.TaskReasonGaveWay) {
				return t, err
			}
			o.PrintMessage(o.ErrOut, "task/"+t.Name+" has ended for another task, so this command tries again")
		} else if other != told {
			told = other
			o.PrintMessage(o.ErrOut, "waiting until task/"+other+" has ended")
		}
		if sleep.For(ctx, otherTaskInterval); ctx.Err() != nil {
			return nil, ctx.Err()
		}
		if !o.deadline.IsZero() && time.Now().After(o.deadline) {
			return nil, failure.Timeoutf("the backup was not verified within %s, because another task was using the cluster. "+
				"Run the command again, or raise --timeout", limit)
		}
	}
}

// otherTaskInterval is how often a verification checks whether the cluster's other tasks have ended.
const otherTaskInterval = 3 * time.Second

// findOtherTask returns the name of the task for which a verification must wait, or an empty string.
func (o *restoreOptions) findOtherTask(ctx context.Context) string {
	all, _ := o.Tasks().List(ctx, o.InNamespace, func(error) {}) // Without the list, the controller still rejects a second task.
	all = slices.DeleteFunc(task.On(all, o.Clusters[0].Kind, o.Clusters[0].Name), func(t v1alpha1.EtcdMemberTask) bool {
		return task.YieldsTo(&t, o.TaskConfig, o.ServerNow())
	})
	if other := task.Holder(all); other != nil {
		return other.Name
	}
	return ""
}

// readBackup follows the task of another run of the command to its end, or else a new task. The task of another run is never aborted.
func (o *restoreOptions) readBackup(ctx context.Context, same *v1alpha1.EtcdMemberTask) (*v1alpha1.EtcdMemberTask, error) {
	if same == nil {
		t, err := o.start(ctx)
		if err != nil {
			return nil, err
		}
		if task.AttendanceOf(t).At != "" {
			defer o.Tasks().Attend(ctx, t, safety.AttendEvery, o.ServerNow)()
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
