package history

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// This file has the conditions of the proof that two copies were in use in one cluster.

const (
	// clockSkew is how far the clocks of two nodes may differ.
	clockSkew = time.Minute
	// oneInstallation is how far apart the PVCs of a new cluster are created. maxFirstStart is how much later that cluster may first start.
	oneInstallation, maxFirstStart = 10 * time.Minute, 24 * time.Hour
)

// began returns when the data of a voter began, or the zero time if that is unknown.
func began(c Copy) time.Time {
	switch {
	case c.BeganAt != nil:
		return c.BeganAt.Time
	case c.DataSince != nil && (c.LogStart > 1 || isTrue(c.WithoutLog)):
		return c.DataSince.Time
	}
	return time.Time{}
}

func beganBefore(c Copy, t time.Time) bool { return !began(c).IsZero() && !began(c).After(t) }

// wasVoterAtBackup reports whether a member's data existed when the backup's full snapshot was taken. The sidecar renews the time of its delta
// snapshots even for another cluster's backup, so only the full snapshot counts. Nothing shows which side of a split has made the backup.
func wasVoterAtBackup(c, backup Copy) bool {
	hasKeys := c.Checkpoints != "" || c.Revision == 1 || isTrue(c.Inconsistent)
	return c.Kind == Volume && c.Side == 0 && hasKeys && beganBefore(c, backup.SavedAt)
}

// wasBackedUpAs reports whether the source's data existed when a backup was saved. A snapshot from after the source's last write would have all
// the source's revisions, and so belongs to another history if its revision is lower.
func wasBackedUpAs(source, backup Copy) bool {
	isLater := !source.IsRunning() && backup.SavedAt.After(source.LastWritten().Add(clockSkew))
	return beganBefore(source, backup.LastWritten()) && !(isLater && backup.Revision < source.Revision)
}

// isBeyondComparison reports whether a member's log ends before the source's log begins, and the keys are compacted or equal.
func isBeyondComparison(source, c Copy) bool {
	ours := listRequests(source.RestoreData)
	last, _ := findLastRequests(c)
	if len(ours) == 0 || last.Index == 0 {
		return false
	}
	return last.Index < source.LogStart && last.Term <= ours[0].Term && (c.Revision < source.CompactRevision || hasSameKeys(source, c))
}

// arePeers reports whether the source knows a member and one of that member's peers. A member that lists none of its peers was started with
// --force-new-cluster.
func arePeers(source, c Copy) bool {
	isPeer := func(v v1alpha1.RestoreVoter) bool { return v.ID != c.MemberID && source.Knows(v.ID) }
	return source.Knows(c.MemberID) && slices.ContainsFunc(c.Voters, isPeer)
}

// haveRunTogether reports whether the data of each member began before the other member's last write. A member that has started empty beside the
// source's cluster has begun long after the source's volume, and does not count.
func haveRunTogether(source, c Copy) bool {
	latest := began(source).Add(oneInstallation)
	if c.DataSince != nil && c.DataSince.Time.Before(latest) {
		latest = latest.Add(maxFirstStart)
	}
	hasBegunTogether := c.LogStart > 1 || beganBefore(c, latest)
	return beganBefore(source, c.LastWritten()) && beganBefore(c, source.LastWritten()) && hasBegunTogether
}
