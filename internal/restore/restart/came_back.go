package restart

import (
	"cmp"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Members that serve do not prove that their data has survived the start (safety.RuleSameCluster). This file compares what the members serve with the
// survey. Only applied entries count, because Raft may drop the later entries of a log.

// Loss describes data that the started members lack.
type Loss struct {
	// Evidence says what was observed.
	Evidence string
	// Writes is the least number of lost writes. It is 0 if the number is unknown, because new writes have raised the revision again.
	Writes int64
}

// FindLoss compares the members that have started with their old data with the survey. It returns nil if no loss is evident.
func FindLoss(v *restore.View) *Loss {
	if !v.Started || v.VolumesRecorded {
		return nil
	}
	var loss Loss
	for _, d := range ListStartedData(v) {
		switch l := v.Live[d.Member]; {
		case !l.Serves || !l.Answers:
		case l.Revision < d.Revision:
			if writes := d.Revision - l.Revision; writes > loss.Writes {
				loss = Loss{Evidence: fmt.Sprintf("%s serves revision %d, but had applied revision %d", d.Member, l.Revision, d.Revision), Writes: writes}
			}
		case history.AreDifferent(l.ClusterID, string(d.ClusterID)):
			loss.Evidence = cmp.Or(loss.Evidence, fmt.Sprintf("%s serves cluster %s, but had the data of cluster %s", d.Member, l.ClusterID, d.ClusterID))
		case history.HasNoWrites(d): // The survey does not say which entries such a member has applied.
		// A snapshot that is restored starts a new log, so the index stays low even after clients have raised the revision.
		case l.AppliedIndex < history.AppliedIndex(d):
			loss.Evidence = cmp.Or(loss.Evidence, fmt.Sprintf("%s is at raft entry %d, but had applied entry %d", d.Member, l.AppliedIndex, history.AppliedIndex(d)))
		}
	}
	if loss.Evidence = cmp.Or(loss.Evidence, v.Unequal); loss.Evidence == "" {
		return nil
	}
	return &loss
}

// ListStartedData returns the surveyed data that the started members must still have.
func ListStartedData(v *restore.View) (all []*v1alpha1.RestoreData) {
	for _, m := range v.Members {
		if d := restore.DataOf(v.Data, m.Name); !history.IsEmpty(d) && history.IsUsable(d) {
			all = append(all, d)
		}
	}
	return all
}

// FindHash returns the newest surveyed hash of a member that serves. Only the keys show an older copy of the data directory that clients have
// written to since. The member is empty if there is no such hash.
func FindHash(v *restore.View) (member string, hash v1alpha1.RestoreHash) {
	for _, d := range ListStartedData(v) {
		if n := len(d.Hashes); n > 0 && v.Live[d.Member].Serves && d.Hashes[n-1].Revision > hash.Revision {
			member, hash = d.Member, d.Hashes[n-1]
		}
	}
	return member, hash
}
