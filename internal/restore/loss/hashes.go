package loss

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// findInHashes returns an omission for each voter whose keys or values differ from the source, unless a majority agrees with the source
// (safety.RuleCompareData). Hashes are needed because a value can change on a disk while every page stays valid.
func findInHashes(v *restore.View) []Omission {
	// The survey has hashes only for the members' data, so an external source cannot be compared.
	if datasource.IsExternal(v) {
		return nil
	}
	all, agree := compareVoters(v)
	if agree >= model.Quorum(len(datasource.MemberData(v).Voters)) {
		return nil
	}
	return all
}

// IsDisputed reports whether any voter has other keys or values than the source. Even a minority may have acknowledged writes that the other voters
// have lost.
func IsDisputed(v *restore.View) bool {
	differing, _ := compareVoters(v)
	return len(differing) > 0
}

// compareVoters returns an omission for each voter whose hash differs from the source, and counts the voters that agree.
func compareVoters(v *restore.View) (all []Omission, agree int) {
	source := datasource.MemberData(v)
	for _, d := range datasource.DataOfVoters(v, source) {
		switch revision, equal := history.CompareHashes(source, d); {
		case equal:
			agree++
		// Revision 0 means that the two members have no hash at a common revision. Such a voter neither agrees nor differs.
		case revision > 0:
			all = append(all, Omission{
				What:  fmt.Sprintf("%s and %s have different keys or values at revision %d, so one of the two members is corrupt", source.Member, d.Member, revision),
				Short: "the different values on " + d.Member,
			})
		}
	}
	return all, agree
}
