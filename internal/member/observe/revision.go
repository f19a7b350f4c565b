package observe

import (
	"cmp"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A member applies only what is committed, so a leader that is current has every revision that any member of its cluster has ever had. A lagging
// survivor that forms a quorum with an empty member does not, although its own revision has never fallen.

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

// highest is the highest of the peaks that are newer than the cluster's data. The loss of an older one has been reported.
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
		// What another member still serves is not lost: the cluster is split then, or that member corrupt.
		if seen := o.Status.Observation; seen != nil && seen.ClusterID == cmp.Or(u.seen.ClusterID, u.ClusterID) && o.Revision < seen.HighestRevision {
			peaks = append(peaks, peakOf(o.Name, seen))
		}
	}
	if top := u.highest(peaks...); top.revision > u.Last.Revision {
		return top
	}
	return peak{itself, u.Last.Revision, u.Last.At}
}

// rememberPeak keeps the member's highest revision, which status.revision forgets as soon as it answers with other data.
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

// wentBack reports whether the cluster's revision is lower than one that it has had.
func (u *update) wentBack() bool { return u.Current && u.Revision < u.reached().revision }

// loss is what a restoration means for acknowledged writes.
type loss int

const (
	lossNone loss = iota
	lossPossible
	lossProven
)

// loss says what is known to be lost of data that goes up to a revision at most. 0: that is unknown.
func (u *update) loss(revision int64) (string, loss) {
	top := u.reached()
	if revision == 0 || top.revision <= revision {
		return ": later writes may be lost", lossPossible
	}
	return fmt.Sprintf(": %s had revision %d at %s, so the writes of at least %d revisions are lost", top.member, top.revision, clock(top.at), top.revision-revision), lossProven
}
