package restore

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Rule 22: a value can change on a disk and leave every page valid. Where members' data differ, only a majority's is restored without the user's consent.

// differences has the voters whose keys or values are not those of the source.
func (v *View) differences() (all []omission) {
	if v.Elsewhere() {
		return nil
	}
	source, agree := v.Source(), 0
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
	if agree >= model.Quorum(len(source.Voters)) {
		return nil
	}
	return all
}

// disputed says that a voter has other data than the source. Even a minority's may be acknowledged writes that the others have forgotten.
func (v *View) disputed() bool {
	source := v.Source()
	return slices.ContainsFunc(v.votersWith(source), func(d *v1alpha1.RestoreData) bool {
		revision, equal := compareHashes(source, d)
		return revision > 0 && !equal
	})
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
