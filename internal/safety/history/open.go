package history

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A comparison can stay open after the first survey. This file says which further facts could still lead to a proof.

// maxEnds is how many indexes or revisions one question has.
const maxEnds = 12

// ListEnds returns the places at which the source can be compared with copies that it does not contain so far. It returns nil if the source
// cannot show anything there that the samples have not shown.
func ListEnds(source Copy, uncontained []Copy) *v1alpha1.RestoreEnds {
	var ends v1alpha1.RestoreEnds
	add := func(list []int64, n int64) []int64 {
		if slices.Contains(list, n) || len(list) == maxEnds {
			return list
		}
		return append(list, n)
	}
	ours := listRequests(source.RestoreData)
	for _, c := range uncontained {
		if c.IsBackup() || !isComplete(c) || c.Revision > MaxRevision(source.RestoreData) || AreSeparate(source, c) {
			continue
		}
		theirs := listRequests(c.RestoreData)
		for i, e := range theirs {
			isEnd := i == len(theirs)-1 || e.Index == c.LastCommitted
			isInLog := source.LogStart > 0 && e.Index >= source.LogStart && e.Index <= source.Index
			if isEnd && isInLog && !slices.ContainsFunc(ours, func(o Entry) bool { return o.Index == e.Index }) {
				ends.Indexes = add(ends.Indexes, e.Index)
			}
		}
		isInKeys := source.Checkpoints != "" && c.Revision >= source.CompactRevision && c.Revision <= source.Revision
		if isInKeys && c.Checkpoints != "" && !hasSameKeys(source, c) {
			ends.Revisions = add(ends.Revisions, c.Revision)
		}
	}
	if len(ends.Indexes)+len(ends.Revisions) == 0 {
		return nil
	}
	return &ends
}

// AwaitsStop reports whether a member's volume can be compared with the source only after the stop, and nothing suggests that the volume has
// writes of its own. That is no proof.
func AwaitsStop(source, c Copy) bool {
	isOpen := func(o Copy) bool { return o.Kind == Volume && !isTrue(o.Stopped) && (o.IsRunning() || !isComplete(o)) }
	highest := MaxRevision(source.RestoreData)
	switch {
	case c.Kind != Volume || c.IsUnread() || !(isOpen(source) || isOpen(c)):
		return false
	case AreSeparate(source, c), highest > 0 && c.Revision > highest:
		return false
	case source.Kind == Snapshot:
		isHashed := slices.ContainsFunc(listCheckpoints(source.RestoreData), func(h v1alpha1.RestoreHash) bool { return h.Revision == c.Revision })
		return c.IsRunning() && lastRevision(c) == c.Revision && (isHashed || c.Revision == 1)
	case source.Kind == Backup:
		return c.Revision > 0 && lastRevision(c) <= highest && !began(c).After(source.SavedAt)
	case IsReadable(c.RestoreData) && IsFromLiveStatus(c.RestoreData):
		return c.Index <= source.Index // Failed elections may have raised the term.
	case c.Recovery.Suffices() && MaxRevision(c.RestoreData) <= source.Revision:
		return true
	}
	return CompareLogs(c.RestoreData, source.RestoreData) <= 0 && (source.Entries == "" || c.Index <= source.Index)
}
