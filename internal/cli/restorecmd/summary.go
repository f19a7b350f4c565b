package restorecmd

import (
	"cmp"
	"os"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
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
	isShort := screen.IsTerminal(o.ErrOut) && !o.Wide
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
	_ = invocation.WriteView(o.ErrOut, view(t, o.ViewOptions(o.ErrOut)))
}

// describeUpload returns the name and the time of the snapshot that this command has sent, which the task cannot know. It returns an
// empty string for other sources.
func (r *RestoreFlags) describeUpload() string {
	info, err := os.Stat(r.file)
	switch {
	case err != nil:
		return ""
	case r.target.snapshot:
		return "taken from " + cmp.Or(r.target.member, r.target.sourceName) + " at " + restore.FormatTime(info.ModTime())
	case r.at.Kind == location.Bucket:
		origin := ptr.Deref(r.chosen, v1alpha1.RestoreSnapshot{}).Origin
		return snapshots.Describe(r.at.String(), time.Time{}) + advice.Prefixed(", origin ", origin) // The file's time is that of the download.
	}
	return snapshots.Describe(r.file, info.ModTime())
}

func hasSummary(t *v1alpha1.EtcdMemberTask) bool {
	return t.Status.Restore != nil && t.Status.Restore.Statement != nil && len(t.Status.Restore.Summary) > 0
}

// printRestoreEnd prints the result of a task, and returns the error for the exit code.
func (o *restoreOptions) printRestoreEnd(t *v1alpha1.EtcdMemberTask) error {
	if t = o.withBucketSettings(t); !following.IsRejectedRestore(t) {
		return o.PrintEnd(o.Factory, o.Results, t)
	}
	o.reportUnchanged(t)
	if !screen.IsTerminal(o.ErrOut) || *o.Results.Flags.OutputFormat != "" {
		return o.PrintEnd(o.Factory, o.Results, t)
	}
	if t.Status.Reason == v1alpha1.TaskReasonNoAccess {
		o.NoteDenialIn(t.Status.Message)
	}
	return invocation.ExitWith(invocation.ExitRefused, invocation.WriteView(o.ErrOut, taskview.RestoreRefusal(t, o.ViewOptions(o.ErrOut))))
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
	if refusal := t.Status.Restore.Refusal; refusal != nil && following.IsRejectedRestore(t) {
		t.Status.Message = refusal.Message + choice.Offer(rows)
	}
	return t
}

// restoreCommand returns the command that carries out what 'plan restore' has shown. It has only the flags that the user has passed.
func (o *restoreOptions) restoreCommand(cluster model.Key) advice.Command {
	return o.commandWith(cluster, o.GivenFlags())
}

// commandForFile is like restoreCommand, but names one snapshot.
func (o *restoreOptions) commandForFile(cluster model.Key, from string) advice.Command {
	isChoice := func(flag string) bool {
		return strings.HasPrefix(flag, "--from=") || strings.HasPrefix(flag, "--before=")
	}
	return o.commandWith(cluster, slices.Insert(slices.DeleteFunc(o.GivenFlags(), isChoice), 0, "--from="+from))
}

func (o *restoreOptions) commandWith(cluster model.Key, flags []string) advice.Command {
	command := advice.Plugin("restore").For(cluster)
	if into := o.restore.target; into.name != "" {
		command = advice.Plugin("restore", into.sourceArg).In(cluster.Namespace)
	}
	for _, flag := range flags {
		command = command.With("", flag)
	}
	return command.ToMembers(o.Route())
}
