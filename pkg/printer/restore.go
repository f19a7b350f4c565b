package printer

import (
	"cmp"
	"fmt"
	"io"

	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// WriteRestoreData prints the data that a restore has found.
func WriteRestoreData(w io.Writer, t *v1alpha1.EtcdMemberTask) error {
	r := t.Status.Restore
	if r == nil || len(r.Data) == 0 {
		return nil
	}
	table := &Table{Header: []string{"MEMBER", "DATA", "TERM/INDEX", "REVISION", "LAST-WRITTEN", "DETAILS"}}
	for _, d := range r.Data {
		log, revision, written := unknown, unknown, unknown
		if d.Index > 0 {
			log, revision = fmt.Sprintf("%d/%d", d.Term, d.Index), fmt.Sprint(d.Revision)
		}
		if d.WrittenAt != nil {
			written = d.WrittenAt.UTC().Format("2006-01-02 15:04:05")
		}
		table.Rows = append(table.Rows, []string{d.Member, string(d.State), log, revision, written, cmp.Or(d.Message, "<none>")})
	}
	if b := r.Backup; b != nil {
		table.Rows = append(table.Rows, []string{"(backup)", string(b.State), unknown, backupRevision(b), takenAt(b), backupDetails(b)})
	}
	return table.Write(w)
}

// WriteBackup prints a backup that was read back.
func WriteBackup(w io.Writer, b *v1alpha1.RestoreBackup) error {
	table := &Table{Header: []string{"BACKUP", "REVISION", "KEYS", "DB-SIZE", "COMPLETE-UNTIL", "DETAILS"}}
	keys, size := unknown, unknown
	if b.State == v1alpha1.RestoreDataSound {
		keys = fmt.Sprint(b.Keys)
	}
	if b.DBSize != nil {
		size = Bytes(b.DBSize.Value())
	}
	table.Rows = [][]string{{string(b.State), backupRevision(b), keys, size, takenAt(b), cmp.Or(b.Message, "every snapshot and page is valid")}}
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
