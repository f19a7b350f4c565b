package facts

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The ages of PVCs and pods show since when each member has had its data, and so which members have started empty. etcd does not report
// that, and a quorum of empty members looks healthy. Advice needs these ages so that it never discards the only copy of the original data.

const (
	// ReplacedClaimGap is how much younger than the cluster a PVC must be to count as replaced. At a bootstrap, all PVCs are created within
	// minutes.
	ReplacedClaimGap = time.Hour
	// NewClaimReportedFor is how long a replaced PVC is reported.
	NewClaimReportedFor = safety.NewClaimReportedFor
	// EmptyStartWarnedFor is how long an empty start beside older data makes a cluster Degraded.
	EmptyStartWarnedFor = model.EmptyStartWarnedFor
)

// CreationTime returns when the cluster was created, which is the oldest time of the workload and the evaluated members' PVCs. It returns
// zero if that is unknown.
func (fs *Facts) CreationTime() time.Time {
	oldest := fs.Cluster.Etcd.Value.Created
	consider := func(t time.Time) {
		if isOlder := !t.IsZero() && t.Before(oldest); oldest.IsZero() || isOlder {
			oldest = t
		}
	}
	consider(fs.Cluster.Set.Value.Created)
	for _, m := range fs.State.Members() {
		consider(m.Claim.Value.Created)
		consider(m.Claim.Value.DataSince)
	}
	return oldest
}

// RecentEmptyMajority returns the quorum that has started empty, for as long as new PVCs are reported. After that time, clients rely on the
// new data.
func (fs *Facts) RecentEmptyMajority() model.EmptyMajority {
	if majority := fs.Cluster.EmptyMajority(); fs.Now.Sub(majority.Since) < NewClaimReportedFor {
		return majority
	}
	return model.EmptyMajority{}
}

// FindBypass returns the quorum that needs members which have started empty while older members were down.
func (fs *Facts) FindBypass() safety.Bypass {
	return safety.FindBypass(&fs.Cluster, fs.Size(), fs.Now, func(name string) bool {
		return fs.State.HasMember(func(m tally.Member) bool { return m.Name == name && m.IsReady() })
	})
}

// IsClaimYoung reports whether a PVC has recently replaced another. If all pods are created at once and none is ready, a gap of one minute
// is enough.
func (fs *Facts) IsClaimYoung(c model.Claim) bool {
	younger := ReplacedClaimGap
	if fs.Cluster.Set.Value.PodManagement == "Parallel" && !fs.State.HasMember(tally.Member.IsReady) {
		younger = time.Minute
	}
	since := fs.DataSince(c)
	return !fs.CreationTime().IsZero() && since.Sub(fs.CreationTime()) > younger && fs.Now.Sub(since) < NewClaimReportedFor
}

// DataSince returns when the data on a PVC began (safety rule 17). A PVC that a task has filled is as old as the PVC from which the data
// came.
func (fs *Facts) DataSince(c model.Claim) time.Time {
	switch {
	case c.FilledBy == "":
		return cmp.Or(c.DataSince, c.Created)
	case c.DataSince.IsZero():
		// The task has not recorded the age of its source, so the data is assumed to be the original data.
		return fs.CreationTime()
	}
	return c.DataSince
}

// WereReplacedOneByOne reports whether PVCs were replaced one after the other, so that each member could copy the data. PVCs that were
// deleted together are created together, unless the StatefulSet creates pods in order.
func (fs *Facts) WereReplacedOneByOne(created []time.Time) bool {
	created = slices.SortedFunc(slices.Values(created), time.Time.Compare)
	for i := 1; i < len(created); i++ {
		if created[i].Sub(created[i-1]) < safety.CreatedTogether {
			return false
		}
	}
	return len(created) > 1 && fs.Cluster.Set.Value.PodManagement != "OrderedReady"
}

// memberDataSince returns when a member's data began. It returns zero if that is unknown.
func (fs *Facts) memberDataSince(m model.Member) time.Time {
	if m.PodState.Value.EmptyDir {
		return m.PodState.Value.Created
	}
	return fs.DataSince(m.Claim.Value)
}

// HasNewerData reports whether the data of m is known to have begun after the data of the other member.
func (fs *Facts) HasNewerData(m, other model.Member) bool {
	return !fs.memberDataSince(other).IsZero() && fs.memberDataSince(m).Sub(fs.memberDataSince(other)) > safety.CreatedTogether
}

// FindNewcomers returns the other ready members if all of them may have started without the data of m. Otherwise it returns nil.
// A nil result does not prove that another member has the data of m. The result is also nil if no other member is ready, or if the ages are
// unknown.
func (fs *Facts) FindNewcomers(m model.Member) []model.Member {
	ready := fs.SelectOthers(m, func(o model.Member) bool { return o.PodState.Value.Etcd.Ready })
	// Data on a node that no longer exists cannot be protected, and data of unknown age cannot be compared.
	if len(ready) == 0 || fs.memberDataSince(m).IsZero() || m.Claim.Value.NoNode {
		return nil
	}
	var created []time.Time
	for _, o := range ready {
		// One ready member with equally old data can have passed that data on. Restored data is newer on purpose.
		if !fs.HasNewerData(o, m) || o.Claim.Value.RestoredBy != "" {
			return nil
		}
		created = append(created, fs.memberDataSince(o))
	}
	// New PVCs are also the result of ordinary replacements. They are suspicious only if the members belong to different clusters, or if all
	// PVCs are recent and may have been lost together.
	lately := !slices.ContainsFunc(created, func(t time.Time) bool {
		return t.Sub(fs.memberDataSince(m)) <= ReplacedClaimGap || fs.Now.Sub(t) > NewClaimReportedFor
	})
	_, text := FindClusterMismatch(append(ready, m))
	hasOtherID := slices.ContainsFunc(ready, func(o model.Member) bool { return IsInOtherCluster(o, m) })
	if clustersDiffer := text != "" || hasOtherID; clustersDiffer || (lately && !fs.WereReplacedOneByOne(created)) {
		return ready
	}
	return nil
}

// WasClaimUsedBefore reports whether the member's PVC is older than the pod, or was filled by a task.
func WasClaimUsedBefore(m model.Member) bool {
	c := m.Claim.Value
	// A StatefulSet creates a missing PVC just before the pod. A PVC that is over a minute older has belonged to an earlier pod.
	return c.FilledBy+c.RestoredBy != "" || m.PodState.Value.Created.Sub(c.Created) > time.Minute
}

// HasEmptyClaim reports whether a member got a new PVC with its pod, and has not served from that PVC.
func (fs *Facts) HasEmptyClaim(m model.Member) bool {
	p, c := m.PodState.Value, m.Claim.Value
	served := IsProbablyReady(m) || HasBeenReady(p) || HasResponded(m) || m.Lease.Value.Sub(c.Created) > SkewTolerated
	return m.PodState.Known() && fs.HasNewClaim(m) && !WasClaimUsedBefore(m) && !served
}

// HasNewClaim reports whether a member's PVC has replaced another.
func (fs *Facts) HasNewClaim(m model.Member) bool {
	return fs.IsClaimYoung(m.Claim.Value) || m.HasServedBeforeClaim() || fs.Cluster.HasLateClaim(&m)
}

// MayHaveWrites reports whether a member has or may have accepted a write. The result is false only if the member has just reported etcd's first
// revision, and has never published a higher one.
func MayHaveWrites(m model.Member) bool {
	isAtFirstRevision := m.Revision.Source == model.SourceLive && m.Revision.Value == 1
	return !isAtFirstRevision || m.RaftIndex.Value > m.RaftAppliedIndex.Value || max(m.LostRevision, m.HighestRevision.Value) > 1
}
