package checks

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// checkHibernatedClaims reports members that would start without data when the cluster is scaled up. Such members can form a quorum that lacks
// acknowledged writes.
func (ck *Checker) checkHibernatedClaims() {
	h := ck.Cluster.Hibernation
	// A task replaces PVCs, and an unfinished restore has its own finding.
	if h == nil || !ck.IsFullyHibernated() || ck.HasTaskBegun() || ck.Cluster.Set.Value.UnfinishedRestore != "" {
		return
	}
	all := ck.listHibernatedPods()
	lost := slices.DeleteFunc(slices.Clone(all), func(pod string) bool { return slices.Contains(h.PodsWithClaim, pod) })
	// The sidecar of etcd-druid adds an empty member to a quorum, and restores a single member from the backup.
	recoversAutomatically := ck.Cluster.Key.Kind == model.KindEtcd && (len(all) == 1 || len(all)-len(lost) >= model.Quorum(len(all)))
	if len(lost) == 0 || recoversAutomatically {
		return
	}
	next := ck.advisor.Restoration.RestoreSurvivors()
	if len(lost) == len(all) {
		next = advice.Lead(", because ", ck.advisor.Restoration.RestoreBackup())
	} else {
		next = advice.Lead(", because empty members can form a quorum. Start the cluster from the remaining data", next)
	}
	ck.found.Add(finding.ClaimMissing, finding.Warning, "", describeClaims(lost, "is", "are")+" missing, so "+plural.Enumerate(lost)+" would start without data",
		advice.Lead("if the cluster had data, do not scale up", next))
}

// listHibernatedPods returns the pods that have run before the cluster was scaled to zero, as far as that is known. It returns nil if nothing shows
// that the cluster has ever run.
func (ck *Checker) listHibernatedPods() []string {
	h := ck.Cluster.Hibernation
	var pods []string
	for _, m := range ck.Cluster.Members {
		pods = append(pods, m.Pod)
	}
	if len(h.PodsWithClaim) == 0 && !h.DeletesClaims {
		pods = append(pods, ck.listArchivedMembers()...)
	}
	if len(pods)+len(h.PodsWithClaim) == 0 {
		return nil
	}
	// Unused PVCs of an earlier size can remain, so the PVCs count only if nothing else names the members.
	size := cmp.Or(ck.inferSize(append(pods, h.InitialMembers...)), ck.inferSize(h.PodsWithClaim))
	return slices.Collect(model.PodNames(ck.Cluster.Key.Name, ck.Cluster.FirstOrdinal, size))
}

// listArchivedMembers returns the members whose data is only in an archive. Archives that are older than the StatefulSet belong to an
// earlier installation.
func (ck *Checker) listArchivedMembers() (names []string) {
	created := ck.Cluster.Set.Value.Created
	for _, a := range ck.advisor.Restoration.ListArchives() {
		hasSuccessor := a.Successor != "" && !a.SuccessorGone
		isOfThisSet := !created.IsZero() && a.Time.After(created)
		if a.State == model.ArchiveKept && isOfThisSet && !hasSuccessor {
			names = append(names, a.Member)
		}
	}
	return names
}

// inferSize returns the number of replicas that includes all these pods. It ignores names that no etcd cluster of a plausible size has.
func (ck *Checker) inferSize(pods []string) (size int) {
	const largestSize = 64
	for _, pod := range pods {
		if ordinal, ok := model.Ordinal(ck.Cluster.Key.Name, pod); ok && ordinal-ck.Cluster.FirstOrdinal < largestSize {
			size = max(size, ordinal+1-ck.Cluster.FirstOrdinal)
		}
	}
	return size
}
