package observe

import (
	"cmp"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A member applies only committed entries, so an up-to-date leader normally has every revision that any member of the cluster has ever had.
// A lagging survivor that forms a quorum with an empty member lacks some of those revisions, even though the survivor's own revision never
// decreased.

// peak is a revision that a member has had.
type peak struct {
	member   string
	revision int64
	at       time.Time
}

const itself = "the member"

func peakOf(member string, seen *v1alpha1.Observation) peak {
	if seen.HighestRevisionAt == nil {
		return peak{}
	}
	return peak{member, seen.HighestRevision, seen.HighestRevisionAt.Time}
}

// highest returns the highest peak that was observed after the cluster's data was last restored. The loss of any older peak has already
// been reported.
func (u *update) highest(peaks ...peak) (top peak) {
	restorations, since := []*v1alpha1.Restoration{u.restoration}, time.Time{}
	for _, o := range u.Others {
		restorations = append(restorations, o.Status.LastRestoration)
	}
	for _, r := range restorations {
		if r != nil && r.Type != v1alpha1.RestorationFromLeader && r.EndTime != nil && r.EndTime.After(since) {
			since = r.EndTime.Time
		}
	}
	for _, p := range peaks {
		if p.revision >= top.revision && p.at.Truncate(time.Second).After(since) {
			top = p
		}
	}
	return top
}

// reached is the highest revision that the member's former cluster is known to have had.
func (u *update) reached() peak {
	peaks := []peak{peakOf(itself, u.seen)}
	for _, o := range u.Others {
		// A revision that another member still serves is not lost. In that case the cluster is split or that member is corrupt.
		if seen := o.Status.Observation; seen != nil && seen.ClusterID == cmp.Or(u.seen.ClusterID, u.ClusterID) && o.Revision < seen.HighestRevision {
			peaks = append(peaks, peakOf(o.Name, seen))
		}
	}
	if top := u.highest(peaks...); top.revision > u.Last.Revision {
		return top
	}
	return peak{itself, u.Last.Revision, u.Last.At}
}

// rememberPeak records the member's highest revision, because status.revision is overwritten as soon as the member responds with other
// data.
func (u *update) rememberPeak() {
	var peaks []peak
	if !u.Answers() || u.ClusterID == u.seen.ClusterID {
		peaks = []peak{peakOf(itself, u.seen), {itself, u.Last.Revision, u.Last.At}}
	}
	if u.Answers() {
		peaks = append(peaks, peak{itself, u.Revision, u.At})
	}
	top := u.highest(peaks...)
	u.seen.HighestRevision, u.seen.HighestRevisionAt = top.revision, stamp(top.at)
}

// hasRevisionDecreased reports whether the cluster's revision is lower than a previously observed revision.
func (u *update) hasRevisionDecreased() bool { return u.Current && u.Revision < u.reached().revision }

// loss is what a restoration means for acknowledged writes.
type loss int

const (
	lossNone loss = iota
	lossPossible
	lossProven
)

// loss describes the writes that are lost if the data ends at or before revision. Zero means that the revision is unknown.
func (u *update) loss(revision int64) (string, loss) {
	top := u.reached()
	if revision == 0 || top.revision <= revision {
		return ": later writes may be lost", lossPossible
	}
	if history.MayHaveRestoreBetween(revision, top.revision) { // The jump of a restore is not a number of writes.
		return fmt.Sprintf(": %s had revision %d at %s, so the writes of the earlier data are lost", top.member, top.revision, clock(top.at)), lossProven
	}
	return fmt.Sprintf(": %s had revision %d at %s, so the writes of at least %d revisions are lost", top.member, top.revision, clock(top.at), top.revision-revision), lossProven
}
