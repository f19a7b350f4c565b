package model

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

const (
	// maxParallelCreationGap is the longest time between the PVCs of pods that a StatefulSet creates at once.
	maxParallelCreationGap = 10 * time.Second
	// maxOrderedCreationGap is the longest time between the PVCs of a new StatefulSet that waits for each pod.
	maxOrderedCreationGap = time.Hour
)

// EmptyStartWarnedFor is how long a cluster is Degraded after all members have started empty beside older data.
const EmptyStartWarnedFor = 24 * time.Hour

// HasOnlyNewData reports whether the data of every member began less than EmptyStartWarnedFor ago. The cluster's archives can then change
// the verdict.
func (c *Cluster) HasOnlyNewData(now time.Time) bool {
	return len(c.Members) > 0 && !slices.ContainsFunc(c.Members, func(m Member) bool {
		claim := m.Claim.Value
		isOld := !claim.DataSince.IsZero() && now.Sub(claim.DataSince) >= EmptyStartWarnedFor
		return isOld || now.Sub(claim.Created) >= EmptyStartWarnedFor
	})
}

// MayHaveBroughtData reports whether someone has given the PVC a data source, or the volume of an earlier PVC. A provisioner names a
// volume after the UID of the PVC that it was created for.
func (c Claim) MayHaveBroughtData() bool {
	uid, isProvisioned := strings.CutPrefix(c.Volume, "pvc-")
	return c.Prefilled || (isProvisioned && uid != c.UID && c.FilledBy == "")
}

// EmptyMajority describes a quorum of members that started without data, and that may never have received the data of the other members.
// The agreement of such a majority is no evidence against the other members (safety rule 22). The zero value means that none is known.
type EmptyMajority struct {
	// Empty are the names of the members that started without data.
	Empty []string
	// Older are the names of the members that have data from before. These members may have the only copy of the original data.
	Older []string
	// Since is when the last PVC of the empty members was created.
	Since time.Time
}

// EmptyMajority finds a quorum of members that started empty. A member does not count if the cluster has added it, as in a scale-up or a rejoin,
// or if a task has filled its volume. A volume that was copied by hand looks like an empty one.
func (c *Cluster) EmptyMajority() EmptyMajority {
	var candidates []*Member
	for i := range c.Members {
		if m := &c.Members[i]; c.HasLateClaim(m) && !m.hasCopiedFromLeader() {
			candidates = append(candidates, m)
		}
	}
	quorum := Quorum(c.Wanted.Or(len(c.Members)))
	if len(candidates) < quorum {
		return EmptyMajority{}
	}
	var found EmptyMajority
	var empty []*Member
	for _, m := range candidates {
		if c.hasStartedWithoutJoining(m, candidates, quorum) {
			empty, found.Empty = append(empty, m), append(found.Empty, m.Name)
			if created := m.Claim.Value.Created; created.After(found.Since) {
				found.Since = created
			}
		}
	}
	for i := range c.Members {
		o := &c.Members[i]
		newer := slices.DeleteFunc(slices.Clone(empty), func(m *Member) bool { return !c.isClaimLaterThan(m, o) })
		if len(newer) >= quorum {
			found.Older = append(found.Older, o.Name)
		}
	}
	if len(found.Older) == 0 {
		return EmptyMajority{}
	}
	return found
}

// HasLateClaim reports whether a member got an empty PVC after the first start of its cluster, judging by the PVCs of the other members.
func (c *Cluster) HasLateClaim(m *Member) bool {
	for i := range c.Members {
		if c.isClaimLaterThan(m, &c.Members[i]) {
			return true
		}
	}
	return false
}

// isClaimLaterThan reports whether m got an empty PVC so long after the other member's data began that one bootstrap cannot explain both.
func (c *Cluster) isClaimLaterThan(m, other *Member) bool {
	claim, since := m.Claim.Value, cmp.Or(other.Claim.Value.DataSince, other.Claim.Value.Created)
	gap := cmp.Or(claim.DataSince, claim.Created).Sub(since)
	if since.IsZero() || gap <= maxParallelCreationGap || claim.FilledBy != "" || claim.RestoredBy != "" {
		return false
	}
	isInOrder := c.Set.Value.PodManagement != "Parallel" && CompareNatural(other.Name, m.Name) < 0
	return !isInOrder || gap > maxOrderedCreationGap || other.Claim.Value.RestoredBy != "" || m.HasServedBeforeClaim()
}

// hasStartedWithoutJoining reports whether a member with a late PVC has started without being added to the cluster of the older members.
func (c *Cluster) hasStartedWithoutJoining(m *Member, late []*Member, quorum int) bool {
	var ids []string
	for i := range c.Members {
		o := &c.Members[i]
		ids = append(ids, o.ID.Value)
		// Only live responses count, because other sources may still have the ID from before a restore.
		areCurrent := m.ClusterID.Source == SourceLive && o.ClusterID.Source == SourceLive
		if areCurrent && m.ClusterID.Value != o.ClusterID.Value && c.isClaimLaterThan(m, o) {
			return true
		}
	}
	if list := m.Live.Value.List; list != nil {
		ids = nil
		for _, entry := range list {
			ids = append(ids, entry.ID)
		}
		return isBootstrapID(m.ClusterID.Value, ids)
	}
	if isBootstrapID(m.ClusterID.Value, ids) {
		return true
	}
	// If a quorum loses its volumes at once, no quorum is left that could add these members again.
	together := slices.DeleteFunc(slices.Clone(late), func(o *Member) bool {
		return o.Claim.Value.Created.Sub(m.Claim.Value.Created).Abs() >= maxParallelCreationGap
	})
	return len(together) >= quorum && c.WasMemberBeforeClaim(m)
}

// WasMemberBeforeClaim reports whether the cluster had the member before its PVC was created. That is not so after a scale-up.
func (c *Cluster) WasMemberBeforeClaim(m *Member) bool {
	return m.HasServedBeforeClaim() || slices.ContainsFunc(c.Members, func(o Member) bool {
		p := o.PodState.Value
		return o.Name != m.Name && m.Claim.Value.Created.Sub(p.Created) > maxParallelCreationGap && slices.Contains(p.PeerNames(), m.Name)
	})
}

// HasServedBeforeClaim reports whether the member's Lease or transitions show that it served before its PVC was created.
func (m *Member) HasServedBeforeClaim() bool {
	created := m.Claim.Value.Created
	hasOldLease := m.LeaseRole.Known() && !m.Lease.Value.IsZero() && m.Lease.Value.Before(created)
	return hasOldLease || slices.ContainsFunc(m.Transitions, func(t Transition) bool {
		return t.State == "Started" && !t.Time.IsZero() && t.Time.Before(created)
	})
}

// hasCopiedFromLeader reports whether the member has rejoined as a learner on its current PVC.
func (m *Member) hasCopiedFromLeader() bool {
	r := m.Restoration
	return r != nil && r.Type == "FromLeader" && r.Status == "Succeeded" && r.End.After(m.Claim.Value.Created)
}
