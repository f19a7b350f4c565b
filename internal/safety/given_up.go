package safety

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The user who has accepted a restore's loss has chosen the restored cluster instead of an archive. That choice says nothing about a cluster
// that has replaced the restored one (RulePruneOnlyReplaced).

// GivenUp says that a restore has given up an archive's data. The zero value means that no restore has done so.
type GivenUp struct {
	// At is when the restore began.
	At time.Time
	// last is the newest restore that has marked the archive.
	last model.ArchiveRestore
	// links names the newer archives to which the data had moved by then.
	links []string
}

// FindGivenUp follows an archive's successors to an archive that a restore has given up. kept has all archived volumes by name.
func FindGivenUp(a model.Archive, kept map[string]model.Archive) GivenUp {
	var want dataVersion
	var links []string
	for range len(kept) + 1 { // The loop is limited, because edited records may form a cycle.
		next, ok := want.passThrough(a)
		if at := a.GivenUpAt(); ok && !at.IsZero() {
			return GivenUp{At: at, last: a.Continued.Restores[len(a.Continued.Restores)-1], links: links}
		}
		if !ok || a.Successor == "" || a.SuccessorGone {
			break
		}
		want, a, links = next, kept[a.Successor], append(links, a.Successor)
	}
	return GivenUp{}
}

// CheckRestoredData checks that the cluster still has the data for which an archive was given up.
func (h Heir) CheckRestoredData(g GivenUp) *Objection {
	switch {
	case h.Gone:
		return refuseDeletion("the restored cluster no longer exists")
	case h.LostWrites.After(g.At):
		return refuseDeletion("the cluster's data was replaced after the restore")
	}
	return h.checkHasData(dataVersion{g.last.ClusterID, g.last.Revision})
}
