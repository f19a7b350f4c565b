package restore

import (
	"net/url"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// Rule 20: a snapshot has no cluster ID, but it has the IDs of all members that its cluster has ever had.

// snapshot is what the source's pod has read, if no member's data is restored. Zero: it has not reported yet, or its agent is too old to.
func (v *View) snapshot() Original {
	if !v.Elsewhere() {
		return Original{}
	}
	return v.first().Maker.Made.From
}

// identity judges whether the source is of this cluster, and says why. Nothing needs to be said of its own volumes and backups.
func (v *View) identity() (_ v1alpha1.RestoreIdentity, why string) {
	if !v.Elsewhere() || (v.RestoresBackup() && v.Request.BackupOf == "") {
		return v1alpha1.IdentitySame, ""
	}
	const unknown = "it may be of ANOTHER cluster: "
	read, ours := v.snapshot(), v.memberIDs()
	theirs, newest := strings.Fields(read.IDs), v.membership()
	switch {
	case v.Fresh():
		return v1alpha1.IdentityUnknown, "this cluster has no data and no member IDs to compare it with"
	case len(theirs) == 0 || len(ours) == 0:
		return v1alpha1.IdentityUnknown, unknown + "there are no member IDs to compare"
	case slices.ContainsFunc(theirs, func(id string) bool { return slices.Contains(ours, id) }):
		return v1alpha1.IdentitySame, "it has member IDs of this cluster, as has any cluster with the same peer URLs and token"
	case newest == nil || len(newest.KnownIDs) == 0 || max(len(newest.KnownIDs), len(theirs)) >= MaxKnownIDs:
		return v1alpha1.IdentityUnknown, unknown + "it has none of this cluster's member IDs, which is right only if all members are new since"
	case restoredBetween(read.Revision, last(newest)):
		return v1alpha1.IdentityUnknown, unknown + "it has none of this cluster's member IDs, which is right only if it is from before a restore"
	case mayHaveStartedEmpty(newest, read):
		return v1alpha1.IdentityUnknown, unknown + "it has none of this cluster's member IDs, which is right only if the members have started empty since"
	}
	return v1alpha1.IdentityOther, "it has none of the member IDs that cluster " + string(newest.ClusterID) + " has ever had"
}

// memberIDs are all that the members have published, or have in their data.
func (v *View) memberIDs() []string {
	ids := slices.Clone(v.PublishedIDs)
	for _, d := range v.Data {
		ids = append(ids, string(d.MemberID))
		for _, voter := range d.Voters {
			ids = append(ids, string(voter.ID))
		}
		for _, id := range d.KnownIDs {
			ids = append(ids, string(id))
		}
	}
	return slices.DeleteFunc(ids, func(id string) bool { return id == "" })
}

// mayHaveStartedEmpty says that the members may have bootstrapped again since the snapshot, as in a new Kubernetes cluster. They then get the IDs that
// they first had, unless a restore has changed these or a chart draws a new token. Charts have the namespace in their peer URLs, which the pod has compared.
func mayHaveStartedEmpty(now *v1alpha1.RestoreData, read Original) bool {
	namesNamespace := slices.ContainsFunc(now.Voters[0].PeerURLs, func(peerURL string) bool {
		u, err := url.Parse(peerURL)
		return err == nil && strings.Count(u.Hostname(), ".") >= 2
	})
	return last(now) <= 1 || restoredBetween(last(now), read.Revision) || (namesNamespace && now.Revision < read.Revision)
}

// foreign refuses to replace the cluster's data with that of another.
func (v *View) foreign() *roll.Decision {
	if v.Archive != "" && !(v.OtherCluster && v.Fresh()) {
		return refuse(8, v1alpha1.TaskReasonNoSource, "%s", v.Archive)
	}
	if identity, why := v.identity(); identity == v1alpha1.IdentityOther {
		return refuse(20, v1alpha1.TaskReasonNoSource, "%s is of another cluster: %s. Name this cluster's own with --from, or restore it to a new StatefulSet with --into",
			v.origin(), why)
	}
	return nil
}
