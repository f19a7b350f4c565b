package datasource

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// AsCopy returns what is known about the source, for a comparison with other copies of data. The source must exist. Revision is 0 until the
// source was read.
func AsCopy(v *restore.View) history.Copy {
	v = WithArchiveAsMember(v)
	var d v1alpha1.RestoreData
	switch read := ExternalContents(v); {
	case !IsExternal(v):
		d = *MemberData(v)
	case !IsBackup(v): // The sidecar restores a backup under new member IDs.
		d.Checkpoints = read.Checkpoints
		for id := range strings.FieldsSeq(read.IDs) {
			d.KnownIDs = append(d.KnownIDs, v1alpha1.EtcdID(id))
		}
	}
	if certain, highest := Revisions(v); certain == highest && d.Term != 1 {
		d.Revision, d.Unapplied = certain, 0
	}
	return history.Of(&d)
}
