package datasource

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// During an outage, a user can easily pick the snapshot of another cluster. This file looks for evidence of that mistake. Member IDs also
// change for legitimate reasons, so the source counts as foreign only if none of those reasons can apply.

// Identify determines whether the source belongs to this cluster (safety.RuleSameCluster), and explains the result. A snapshot has no cluster ID, but
// contains the IDs of all members that its cluster has ever had. The explanation is empty for the cluster's own volumes and backups.
func Identify(v *restore.View) (_ v1alpha1.RestoreIdentity, why string) {
	if !IsExternal(v) || (IsBackup(v) && v.Request.BackupOf == "") {
		return v1alpha1.IdentitySame, ""
	}
	const unknown = "the source has none of this cluster's member IDs. That is expected if %s. " +
		"Otherwise, the source belongs to ANOTHER cluster, so check where the source came from"
	read, ours := Sender(v).Maker.Made.From, collectMemberIDs(v)
	theirs, newest := strings.Fields(read.IDs), NewestMemberList(v)
	switch {
	case v.IsFresh():
		return v1alpha1.IdentityUnknown, "this cluster has no data and no member IDs to compare the source with"
	case len(theirs) == 0 || len(ours) == 0:
		return v1alpha1.IdentityUnknown, "the source may belong to ANOTHER cluster, because there are no member IDs to compare"
	case slices.ContainsFunc(theirs, func(id string) bool { return slices.Contains(ours, id) }):
		return v1alpha1.IdentitySame, "the source has member IDs of this cluster, although any cluster with the same peer URLs and token has the same IDs"
	// A missing or truncated list of IDs may lack the one ID that both sides share.
	case newest == nil || len(newest.KnownIDs) == 0 || max(len(newest.KnownIDs), len(theirs)) >= restore.MaxKnownIDs:
		return v1alpha1.IdentityUnknown, fmt.Sprintf(unknown, "this cluster was restored, or all members were replaced, after the source was saved")
	case history.MayHaveRestoreBetween(read.Revision, history.MaxRevision(newest)):
		return v1alpha1.IdentityUnknown, fmt.Sprintf(unknown, "the source is this cluster's data from before a restore, because a restore can change the member IDs")
	case mayHaveStartedEmpty(newest, read):
		return v1alpha1.IdentityUnknown, fmt.Sprintf(unknown, "the members have started empty since the source was saved")
	}
	return v1alpha1.IdentityOther, "the source has none of the member IDs that cluster " + string(newest.ClusterID) + " has ever had"
}

// collectMemberIDs returns all member IDs that the members have published or have in their data.
func collectMemberIDs(v *restore.View) []string {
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

// mayHaveStartedEmpty reports whether the members may have bootstrapped again since the snapshot, for example in a new Kubernetes cluster. Such
// members get their original IDs. The snapshot has other IDs if a restore had changed the IDs, or if a Helm chart generates a new token. Charts put
// the namespace into their peer URLs, and the worker has already compared that namespace.
func mayHaveStartedEmpty(now *v1alpha1.RestoreData, read restore.Original) bool {
	namesNamespace := slices.ContainsFunc(now.Voters[0].PeerURLs, func(peerURL string) bool {
		u, err := url.Parse(peerURL)
		return err == nil && strings.Count(u.Hostname(), ".") >= 2
	})
	// Each alternative is a sign of a new start. The members have no writes, or the snapshot has a revision that only a restore explains, or a snapshot
	// from the same namespace is ahead of the members.
	return history.MaxRevision(now) <= 1 || history.MayHaveRestoreBetween(history.MaxRevision(now), read.Revision) || (namesNamespace && now.Revision < read.Revision)
}
