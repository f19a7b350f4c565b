package statement

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Before confirming a restore, the user must be able to judge whether the source is the right one. These texts give the source's age and
// defects, and the state of the alternatives.

// describeSource names the source, and says how recent the source is.
func describeSource(v *restore.View) string {
	text, d := datasource.Name(v), datasource.MemberData(v)
	switch {
	case datasource.IsBackup(v):
		return strings.TrimSuffix(text+" can be restored: "+DescribeBackup(v)+"; "+v.Backup.Message, "; ")
	case datasource.IsExternal(v):
		return "etcd can start with " + text + describeSnapshot(v)
	case history.IsRecoverable(d):
		return fmt.Sprintf("%s is damaged, and is recovered up to entry %d, which gives revision %d at most%s", text, d.Index, history.MaxRevision(d), MentionBackup(v))
	case d.Revision == 0:
		return text + " is used by a running etcd, so the revision is unknown until that etcd is stopped"
	case v.Request.Member == "" && !choice.Choose(v).LeavesOutStoredData():
		text += fmt.Sprintf(" is the newest that is left: revision %d", d.Revision)
	default:
		text += fmt.Sprintf(" has revision %d", d.Revision)
	}
	if d.WrittenAt != nil {
		text += ", last written " + restore.FormatTime(d.WrittenAt.Time)
	}
	return text + MentionBackup(v)
}

// describeSnapshot says what is known about a snapshot or an archived volume.
func describeSnapshot(v *restore.View) (text string) {
	if revision := datasource.Sender(v).Maker.Made.From.Revision; revision > 0 {
		text = fmt.Sprintf(", which has revision %d", revision)
	} else if a := datasource.RequestedArchive(v); a != nil && a.Data.Revision > 0 {
		text = fmt.Sprintf(", which has at least revision %d", a.Data.Revision)
	}
	return text + describeSnapshotFile(v) + DescribeAlarms(v.Cluster, v.ReportedData()) + describeSupersededBackup(v)
}

func describeSupersededBackup(v *restore.View) string {
	if !v.Store || v.Announced == 0 {
		return ""
	}
	return fmt.Sprintf(". The restored data supersedes the backup, which has revision %d", v.Announced)
}

// describeSnapshotFile names the file that was chosen on a PVC. It also says whether the snapshot lacks writes from a WAL, and whether a
// member's WAL was applied.
func describeSnapshotFile(v *restore.View) string {
	made := datasource.Sender(v).Maker.Made
	text := advice.Prefixed(". The file is ", made.Snapshot)
	if made.Bare {
		text += ". The snapshot has no checksum, so only the database pages were checked. A copy of member/snap/db lacks the writes that were only in the WAL"
	}
	if log := datasource.WALForSnapshot(v); log != nil && made.Log != "" {
		text += ". The WAL of " + log.Member + " " + made.Log
	} else if slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool { return d.Recovery != "" }) {
		text += ". No member's WAL is applied to the source"
	}
	return text
}

// DescribeBackup returns the revision, the number of keys and the time of the backup. The backup must have been read.
func DescribeBackup(v *restore.View) string {
	text := fmt.Sprintf("revision %d, %s", v.Backup.Revision, plural.Of(v.Backup.Keys, "key"))
	if t := v.Backup.TakenAt; t != nil {
		text += ", with all writes until " + restore.FormatTime(t.Time)
	}
	return text
}

// AdviseOnUnusableBackup says what to do about a backup that is unreadable, damaged or incomplete. The backup must have been read.
func AdviseOnUnusableBackup(v *restore.View) string {
	text := "No member was changed. "
	if v.Backup.State == v1alpha1.RestoreDataUnknown {
		text += "If the cause is not in the backup itself, such as an unreachable store, fix the cause and run the command again. "
	}
	if !restore.IsTrue(v.Request.VerifyOnly) || v.Request.BackupOf != "" {
		return text + "To use other data, specify another source with --from"
	}
	// A new snapshot of a cluster that has started empty would not help.
	return text + "If the cluster has a quorum and the correct data, take a new full snapshot with " +
		advice.Plugin("snapshot").For(v.Cluster).With("--to backup").Quoted()
}

// MentionBackup gives the state of a backup that is not the source, for comparison with the members' data.
func MentionBackup(v *restore.View) string {
	switch {
	case v.Backup != nil && v.Backup.State == v1alpha1.RestoreDataSound:
		return fmt.Sprintf("; the backup has revision %d", v.Backup.Revision)
	case v.Backup != nil:
		return "; the backup can't be restored: " + v.Backup.Message
	case v.Announced > 0 && restore.IsTrue(v.Request.CompareBackup):
		return fmt.Sprintf("; the backup has revision %d", v.Announced)
	}
	return ""
}

// ListUnusableData lists the members whose data is not usable, with the reasons.
func ListUnusableData(v *restore.View) string {
	var words []string
	for _, d := range v.Data {
		if !history.IsUsable(&d) && !restore.IsTrue(d.Superseded) {
			words = append(words, strings.TrimSuffix(fmt.Sprintf("%s: %s, %s", d.Member, strings.ToLower(string(d.State)), d.Message), ", "))
		}
	}
	if len(words) == 0 {
		return ""
	}
	return " (" + strings.Join(words, "; ") + ")"
}

// DescribeAlarms explains the consequences of the alarms that the new data has kept.
func DescribeAlarms(cluster model.Key, made *v1alpha1.RestoreMade) string {
	if made == nil || len(made.Alarms) == 0 {
		return ""
	}
	text := ". The data has alarm " + strings.Join(made.Alarms, ", ") + ", so the cluster refuses writes until you run "
	if slices.ContainsFunc(made.Alarms, func(a string) bool { return strings.Contains(a, "CORRUPT") }) {
		return text + "'etcdctl alarm disarm'. Keys may be wrong if the data came from the corrupt member"
	}
	// The restored database may still exceed the quota, and the alarm would then be raised again.
	return text + advice.Plugin("defrag").For(cluster).With("--compact --disarm").Quoted()
}
