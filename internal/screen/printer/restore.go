package printer

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// WriteRestoreData prints the data that a restore has found.
func WriteRestoreData(w io.Writer, t *v1alpha1.EtcdMemberTask) error {
	r := t.Status.Restore
	if r == nil || len(r.Data) == 0 {
		return nil
	}
	table := &Table{Header: []string{"MEMBER", "DATA", "TERM/INDEX", "REVISION", "LAST-WRITTEN", "DETAILS"}}
	histories := history.Group(r.Data)
	for i := range r.Data {
		d := &r.Data[i]
		table.Rows = append(table.Rows, append(dataColumns(d), dataDetails(d, histories)))
	}
	for _, a := range r.Archives {
		row := dataColumns(&a.Data)
		row[0] = "(archive)"
		table.Rows = append(table.Rows, append(row, strings.TrimSuffix(a.Name+" of "+a.Data.Member+": "+a.Data.Message, ": ")))
	}
	if b := r.Backup; b != nil {
		table.Rows = append(table.Rows, []string{"(backup)", string(b.State), unknown, backupRevision(b), takenAt(b), backupDetails(b)})
	}
	return table.Write(w)
}

// dataDetails returns the facts about a member's data that affect the restore and have no column of their own.
func dataDetails(d *v1alpha1.RestoreData, histories []history.History) string {
	var details []string
	add := func(applies bool, text string) {
		if applies {
			details = append(details, text)
		}
	}
	for i, h := range histories {
		add(len(histories) > 1 && slices.Contains(h, d), fmt.Sprintf("history %d of %d, cluster %s", i+1, len(histories), cmp.Or(string(d.ClusterID), unknown)))
	}
	add(hasEmptyDatabase(d), "the database contains no keys")
	add(ptr.Deref(d.Learner, false), "learner")
	add(ptr.Deref(d.Removed, false), "removed from its cluster")
	add(ptr.Deref(d.V2Keys, false), "has keys of the v2 API")
	add(d.Message != "", d.Message)
	return cmp.Or(strings.Join(details, "; "), "<none>")
}

// dataState returns the state of a member's data. An empty database is marked, because Sound alone suggests that the data has survived.
func dataState(d *v1alpha1.RestoreData) string {
	if d.State == v1alpha1.RestoreDataSound && history.HasNoWrites(d) {
		return string(d.State) + "(EMPTY)"
	}
	return string(d.State)
}

func hasEmptyDatabase(d *v1alpha1.RestoreData) bool { return d.Revision == 1 && d.Recovery == "" }

// WriteBackup prints the result of verifying a backup.
func WriteBackup(w io.Writer, b *v1alpha1.RestoreBackup) error {
	table := &Table{Header: []string{"BACKUP", "REVISION", "KEYS", "DB-SIZE", "COMPLETE-UNTIL", "DETAILS"}}
	keys, size := unknown, unknown
	if b.State == v1alpha1.RestoreDataSound {
		keys = fmt.Sprint(b.Keys)
	}
	if b.DBSize != nil {
		size = Bytes(b.DBSize.Value())
	}
	details := cmp.Or(b.Message, "every snapshot and page is valid")
	if b.Alarms != nil {
		details = "has alarm " + strings.Join(*b.Alarms, " and ") + ", so a restored cluster may refuse writes; " + details
	}
	table.Rows = [][]string{{string(b.State), backupRevision(b), keys, size, takenAt(b), details}}
	return table.Write(w)
}

// WriteVerification prints the result of a task that has verified a backup. The last line has the verdict.
func WriteVerification(w io.Writer, r *v1alpha1.TaskRestore) (err error) {
	facts := ""
	switch rehearsal := r.Rehearsal; {
	case rehearsal != nil:
		facts = strings.TrimSpace("etcd "+rehearsal.EtcdVersion) + " has started on the restored data"
		if ptr.Deref(rehearsal.EmptyDir, false) {
			facts += ". The StorageClass has no provisioner, so an emptyDir was used, and the time predicts nothing"
		}
		err = writeRehearsal(w, rehearsal)
	case r.Backup != nil:
		err = WriteBackup(w, r.Backup)
	}
	return errors.Join(err, WriteVerdict(w, r.Verdict, facts, r.Snapshot))
}

// WriteVerdict prints one line for an auditor. The line ends like a line of sha256sum. facts may be empty, and s may be nil.
func WriteVerdict(w io.Writer, verdict v1alpha1.BackupVerdict, facts string, s *v1alpha1.RestoreSnapshot) error {
	line := "Verdict: " + string(verdict) + advice.Prefixed(". ", facts)
	if s != nil && s.SHA256 != "" {
		line += ". SHA-256: " + s.SHA256 + "  " + path.Base(s.Location)
	}
	_, err := fmt.Fprintln(w, screen.Sanitize(line))
	return err
}

// writeRehearsal prints the backup that a task has restored as a test.
func writeRehearsal(w io.Writer, r *v1alpha1.RestoreRehearsal) error {
	taken, age := unknown, unknown
	seconds := func(n *int64) string { return duration.HumanDuration(time.Duration(*n) * time.Second) }
	if r.TakenAt != nil {
		taken, age = r.TakenAt.UTC().Format(time.DateTime), seconds(r.AgeSeconds)
	}
	table := &Table{Header: []string{"BACKUP", "TAKEN", "AGE", "REVISION", "KEYS", "ALARMS", "RESTORED-IN"}}
	table.Rows = [][]string{{r.Backup, taken, age, fmt.Sprint(r.Revision), fmt.Sprint(*r.Keys), cmp.Or(strings.Join(r.Alarms, ","), "<none>"), seconds(r.DurationSeconds)}}
	return table.Write(w)
}

func backupRevision(b *v1alpha1.RestoreBackup) string {
	if b.Revision == 0 {
		return unknown
	}
	return fmt.Sprint(b.Revision)
}

func takenAt(b *v1alpha1.RestoreBackup) string {
	if b.TakenAt == nil {
		return unknown
	}
	return b.TakenAt.UTC().Format("2006-01-02 15:04:05")
}

func backupDetails(b *v1alpha1.RestoreBackup) string {
	if b.State != v1alpha1.RestoreDataSound {
		return b.Message
	}
	return cmp.Or(b.Message, plural.Of(b.Keys, "key"))
}

// dataColumns returns the columns of WriteRestoreData before the details.
func dataColumns(d *v1alpha1.RestoreData) []string {
	log, revision, written := unknown, unknown, unknown
	if d.Index > 0 {
		log, revision = fmt.Sprintf("%d/%d", d.Term, d.Index), fmt.Sprint(d.Revision)
	} else if d.State == v1alpha1.RestoreDataUnknown && d.Revision > 0 {
		revision = fmt.Sprint(">=", d.Revision)
	}
	if d.Recovery == v1alpha1.RecoveryWithSnapshot {
		revision = unknown
	} else if d.Recovery != "" && d.Unapplied > 0 {
		revision = fmt.Sprint("<=", d.Revision+d.Unapplied)
	}
	if d.WrittenAt != nil {
		written = d.WrittenAt.UTC().Format("2006-01-02 15:04:05")
	}
	return []string{d.Member, dataState(d), log, revision, written}
}
