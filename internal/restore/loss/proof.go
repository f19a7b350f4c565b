package loss

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// IsProvenComplete reports whether the source has every acknowledged write. That is proven if every possible quorum includes a voter whose WAL was
// read to the end. Each acknowledged write is then in one of those WALs, and therefore in the newest WAL.
func IsProvenComplete(v *restore.View) bool {
	source := datasource.MemberData(v)
	if datasource.IsExternal(v) || len(source.Voters) == 0 || v.Published > history.MaxRevision(source) || history.IsSurpassed(v.Data, source) {
		return false
	}
	if IsDisputed(v) {
		return false
	}
	read := 0
	for _, d := range datasource.DataOfVoters(v, source) {
		if d.State == v1alpha1.RestoreDataSound || d.Recovery == v1alpha1.RecoveryWhole {
			read++
		}
	}
	quorum := model.Quorum(len(source.Voters))
	if source.Unapplied > 0 { // An unapplied entry may change the voters.
		return read >= quorum
	}
	return read > len(source.Voters)-quorum
}
