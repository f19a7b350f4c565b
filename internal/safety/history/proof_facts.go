package history

import "github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"

// This file says which facts a survey must have for any proof.

// hasRefutingFacts reports whether both copies have every fact by which AreSeparate could refute a proof.
func hasRefutingFacts(a, b Copy) bool {
	return isComplete(a) && isComplete(b) && !lacksIDsFor(a, b) && !lacksIDsFor(b, a)
}

// isComplete reports whether the survey has all facts that a copy of its kind can have.
func isComplete(c Copy) bool {
	switch {
	case c.IsBackup() && c.IsUnread():
		return !c.SavedAt.IsZero()
	case c.IsUnread():
		return false
	case c.Kind == Backup:
		return !c.SavedAt.IsZero() && c.Checkpoints != ""
	case c.Kind == Snapshot, isTrue(c.WithoutLog):
		return len(c.KnownIDs) > 0
	case c.Term == 1: // The cluster has never had a leader, so its log has no request.
		return c.ClusterID != ""
	}
	hasBeginning := c.LogStart > 1 || (c.Origin != "" && c.BeganAt != nil)
	hasLog := c.Index > 0 && c.Term > 0 && c.Entries != "" && len(c.Terms) > 0
	return c.ClusterID != "" && hasLog && hasBeginning && hasRevision(c)
}

// lacksIDsFor reports whether a copy lacks the member IDs that could contradict another copy, which has only such IDs to name its cluster.
func lacksIDsFor(c, other Copy) bool {
	return other.ClusterID == "" && len(other.KnownIDs) > 0 && len(c.KnownIDs) == 0 && !c.IsBackup()
}

// hasRevision reports whether the revision of a copy is known, or the copy has no database.
func hasRevision(c Copy) bool { return c.Revision > 0 || c.Recovery == v1alpha1.RecoveryWithSnapshot }

func isUnrecoverable(c Copy) bool {
	return c.State == v1alpha1.RestoreDataCorrupt && c.Recovery == "" && !isTrue(c.Alarmed)
}

// hasCountedAllWrites reports whether MaxRevision covers every write of a copy. A member that serves has applied all writes.
func hasCountedAllWrites(c Copy) bool {
	return c.Recovery == v1alpha1.RecoveryWhole || isTrue(c.Served)
}
