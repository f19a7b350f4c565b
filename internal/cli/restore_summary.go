package cli

import (
	"cmp"
	"os"
	"slices"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// printSurvey prints the state of each volume. A terminal gets that table only with -o wide.
func (o *restoreOptions) printSurvey(t *v1alpha1.EtcdMemberTask) error {
	isShort := screen.IsTerminal(o.ErrOut) && !o.wide
	if isShort || o.restore.target.name != "" { // The new cluster of --into has no data to show.
		return nil
	}
	return printer.WriteRestoreData(o.ErrOut, t)
}

// printConfirmation prints what the user confirms. A pipe keeps the labelled lines that scripts read.
func (o *restoreOptions) printConfirmation(t *v1alpha1.EtcdMemberTask) {
	view := taskview.RestoreSummary
	if screen.IsTerminal(o.ErrOut) && hasSummary(t) {
		view = taskview.RestoreConfirmation
	}
	if upload := o.restore.describeUpload(); upload != "" && hasSummary(t) {
		t = t.DeepCopy()
		r := t.Status.Restore
		r.Summary = slices.Insert(r.Summary, 1, v1alpha1.RestoreLine{Label: "Snapshot", Text: upload})
		r.Notes = append(r.Notes, "the snapshot is "+upload)
	}
	_ = writeView(o.ErrOut, view(t, o.viewOptions(o.ErrOut)))
}

// describeUpload returns the name and the time of the snapshot that this command has sent, which the task cannot know. It returns an
// empty string for other sources.
func (r *restoreFlags) describeUpload() string {
	info, err := os.Stat(r.file)
	switch {
	case err != nil:
		return ""
	case r.target.snapshot:
		return "taken from " + cmp.Or(r.target.member, r.target.sourceName) + " at " + restore.FormatTime(info.ModTime())
	case r.at.Kind == location.Bucket:
		return snapshots.Describe(r.at.String(), time.Time{}) // The file's time is that of the download.
	}
	return snapshots.Describe(r.file, info.ModTime())
}

func hasSummary(t *v1alpha1.EtcdMemberTask) bool {
	return t.Status.Restore != nil && t.Status.Restore.Statement != nil && len(t.Status.Restore.Summary) > 0
}

// printRestoreEnd prints the result of a task, and returns the error for the exit code.
func (o *restoreOptions) printRestoreEnd(t *v1alpha1.EtcdMemberTask) error {
	if t = o.withBucketSettings(t); !isRejectedRestore(t) {
		return o.printEnd(o.Factory, o.results, t)
	}
	o.reportUnchanged(t)
	if !screen.IsTerminal(o.ErrOut) || *o.results.flags.OutputFormat != "" {
		return o.printEnd(o.Factory, o.results, t)
	}
	if t.Status.Reason == v1alpha1.TaskReasonNoAccess {
		o.noteDenialIn(t.Status.Message)
	}
	return exitWith(ExitRefused, writeView(o.ErrOut, taskview.RestoreRefusal(t, o.viewOptions(o.ErrOut))))
}

// withBucketSettings returns the task to show. The command that repeats a restore from a bucket needs the --s3 flags, which the
// controller does not know.
func (o *restoreOptions) withBucketSettings(t *v1alpha1.EtcdMemberTask) *v1alpha1.EtcdMemberTask {
	if t.Status.Restore == nil || o.restore.at.Kind != location.Bucket {
		return t
	}
	t = t.DeepCopy()
	rows := t.Status.Restore.Choices
	for i, row := range rows {
		if restore.IsTrue(row.Requested) && restore.IsTrue(row.AllowDataLoss) {
			rows[i].Command = o.restoreCommand(task.Key(t)).With("--allow-data-loss").String()
		}
	}
	if refusal := t.Status.Restore.Refusal; refusal != nil && isRejectedRestore(t) {
		t.Status.Message = refusal.Message + choice.Offer(rows)
	}
	return t
}

// restoreCommand returns the command that carries out what 'plan restore' has shown. It has only the flags that the user has passed.
func (o *restoreOptions) restoreCommand(cluster model.Key) advice.Command {
	command := advice.Plugin("restore").For(cluster)
	if into := o.restore.target; into.name != "" {
		command = advice.Plugin("restore", into.sourceArg).In(cluster.Namespace)
	}
	for _, flag := range o.givenFlags() {
		command = command.With("", flag)
	}
	return command.ToMembers(o.route())
}

// withoutStaleConfirmation returns the task to show as progress. The status of a confirmed or aborted restore still asks for confirmation
// until the controller has read the change.
func withoutStaleConfirmation(t *v1alpha1.EtcdMemberTask) *v1alpha1.EtcdMemberTask {
	message := ""
	switch {
	case t.Spec.Config.Restore == nil, t.Status.Reason != v1alpha1.TaskReasonFinishNotConfirmed:
		return t
	case t.Spec.Desired == v1alpha1.DesiredAborted:
		message = "the restore is aborted, and ends when the controller reads the request"
	case ptr.Deref(t.Spec.Finish, false):
		message = "the restore is confirmed, and starts when the controller reads the confirmation"
	default:
		return t
	}
	t = t.DeepCopy()
	t.Status.Reason, t.Status.Message = "", message
	t.Status.Conditions = nil // The condition Stalled can repeat the old message.
	return t
}

// isRejectedRestore reports whether a restore was rejected and has left nothing behind, so that the reason is the whole result.
func isRejectedRestore(t *v1alpha1.EtcdMemberTask) bool {
	return t.Spec.Config.Restore != nil && t.Status.Phase == v1alpha1.TaskRejected && len(t.Status.Left) == 0 && len(t.Status.Archives) == 0
}
