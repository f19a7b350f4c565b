package safety

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A restore into a new cluster loses nothing while the old cluster keeps serving its data. Otherwise the new cluster takes the old cluster's
// place, and the data that the old cluster has left behind needs the same consent as in any restore (RuleStateLoss).

// claimsOfOneStart is how far apart the PVCs of one installation are created and deleted.
const claimsOfOneStart = time.Minute

// ExplainNoCopy says why a restore into a new cluster is not only a copy of the old cluster. The result continues a sentence about the old
// cluster, and is empty for a copy. all lists the archives of the namespace.
func ExplainNoCopy(old *model.Cluster, all []model.Archive, now time.Time) string {
	var serving Heir
	var since []time.Time
	members := listServing(old)
	for _, m := range members {
		serving.Add(m)
		since = append(since, dataSince(m.Claim.Value))
	}
	if len(members) == 0 {
		return "does not serve"
	}
	began := slices.MinFunc(since, time.Time.Compare)
	isOlderMember := func(m model.Member) bool {
		t := dataSince(m.Claim.Value)
		return m.Claim.Value.Volume != "" && !t.IsZero() && began.Sub(t) > claimsOfOneStart
	}
	own := OwnArchives(old.Key, all, serving.Volumes)
	isOlderArchive := func(a model.Archive) bool {
		hasExistedBefore := a.Created.Before(began) && a.Time.Sub(began) < claimsOfOneStart
		// Once the warning about an empty start has ended, the new data counts as intended.
		if hasExistedBefore && now.Sub(began) >= model.EmptyStartWarnedFor {
			return false
		}
		wasErased := a.ClusterID == serving.ClusterID && serving.Revision > 0 && a.Revision > serving.Revision
		return wasErased || (hasExistedBefore && !isContinuedBy(a, own, serving))
	}
	isRestored := slices.ContainsFunc(members, func(m *model.Member) bool { return m.Claim.Value.RestoredBy != "" })
	if !isRestored && (slices.ContainsFunc(old.Members, isOlderMember) || slices.ContainsFunc(own, isOlderArchive)) {
		return "has started empty beside older data"
	}
	return ""
}

// listServing returns the members that serve. A ready pod counts if the controller has no access to the member, and a quorum is ready.
func listServing(c *model.Cluster) (serving []*model.Member) {
	var ready []*model.Member
	for i := range c.Members {
		switch m := &c.Members[i]; {
		case m.Live.Value.Serves:
			serving = append(serving, m)
		case m.PodState.Value.Ready == "True" && (m.Live.Value.NotAsked || m.Live.Value.Refused):
			ready = append(ready, m)
		}
	}
	if len(serving) == 0 && len(ready) >= model.Quorum(c.Wanted.Or(len(c.Members))) {
		return ready
	}
	return serving
}

// dataSince returns when the first PVC with the same data was created, or the zero time if that is unknown.
func dataSince(c model.Claim) time.Time {
	if c.FilledBy != "" {
		return c.DataSince
	}
	return c.Created
}

// isContinuedBy reports whether the records of an archive lead to a cluster.
func isContinuedBy(a model.Archive, own []model.Archive, h Heir) bool {
	by := findDescendants(a, own)
	isInUse := func(volume string) bool { return slices.Contains(h.Volumes, volume) }
	return by != nil && (slices.Contains(by.ClusterIDs, v1alpha1.EtcdID(h.ClusterID)) || slices.ContainsFunc(by.Volumes, isInUse))
}
