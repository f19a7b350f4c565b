package restore

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Rule 22: a value can change on a disk and leave every page valid. Where members' data differ, only a majority's is restored without the user's consent.

// differences has the voters whose keys or values are not those of the source.
func (v *View) differences() []omission {
	if v.Elsewhere() {
		return nil
	}
	all, agree := v.compareVoters()
	if agree >= model.Quorum(len(v.Source().Voters)) {
		return nil
	}
	return all
}

// compareVoters has the voters that differ from the source, and counts those that agree.
func (v *View) compareVoters() (all []omission, agree int) {
	source := v.Source()
	for _, d := range v.votersWith(source) {
		switch revision, equal := compareHashes(source, d); {
		case equal:
			agree++
		case revision > 0:
			all = append(all, omission{
				what:    fmt.Sprintf("%s and %s have different keys or values at revision %d, so one is corrupt", source.Member, d.Member, revision),
				instead: "restore the other with --from member=" + d.Member + " --allow-data-loss",
			})
		}
	}
	return all, agree
}

// disputed says that a voter has other data than the source. Even a minority's may be acknowledged writes that the others have forgotten.
func (v *View) disputed() bool {
	differing, _ := v.compareVoters()
	return len(differing) > 0
}

// compareHashes compares at the last revision for which both have a hash. 0: there is none.
func compareHashes(a, b *v1alpha1.RestoreData) (revision int64, equal bool) {
	for _, h := range slices.Backward(a.Hashes) {
		if slices.ContainsFunc(b.Hashes, func(o v1alpha1.RestoreHash) bool { return o.Revision == h.Revision }) {
			return h.Revision, slices.Contains(b.Hashes, h)
		}
	}
	return 0, false
}
