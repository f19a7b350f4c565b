package remedy

import (
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file has the advice for a cluster in which too few members have data for a quorum. Replacing a member needs a quorum, so such a
// cluster must start again from the remaining data or from a backup.
//
//   - RestoreSingleMember applies if the cluster has one member, and that member's data is unusable.
//   - RestoreBackup applies if the caller has found that all volumes are new, so that only a backup has data.
//   - RebuildCluster applies if the caller does not know how much data is left. It returns nil if no restore is called for.
//   - PreferRebuild guards other advice in an outage, which could delete the last data on an emptyDir.
//
// A "new cluster" is an etcd cluster that starts from a snapshot with a new member list. The old members cannot join with their old data.
// For members on hosts, see host_recovery.go.

// RestoreSingleMember continues a sentence with the restore of a single member whose data is unusable.
// The verb is the restore command, or the command that plans the restore.
func (adv *Advisor) RestoreSingleMember(m model.Member, verb string) advice.Steps {
	switch r := m.Restoration; {
	case adv.Cluster.Key.Kind != model.KindEtcd:
		// Only etcd-druid's clusters have a backup store. For other clusters, the user supplies a snapshot file.
		return advice.Lead("keep the PVC, and restore a snapshot", adv.Restore(verb, "--from "+adv.SomeSnapshot()))
	case r != nil && r.Status == string(v1alpha1.OutcomeFailed):
		// The sidecar has failed on this backup already, so another restore would probably fail too.
		return advice.Lead("keep the volume and the bucket. Restoring the backup has failed"+phrase.InBrackets("", phrase.OneLine(r.Message))+", so find out how much of the backup is intact", adv.startTask(nil, "backup verify", ""))
	}
	return advice.Lead("restore the backup", adv.Restore(verb, "--from backup"))
}

// RebuildCluster returns the advice for a cluster that has lost too much data for a quorum. Unless all data is known to be lost, it returns
// nil if a quorum has data or serves, the pods were not read, or the cluster is hibernated.
func (adv *Advisor) RebuildCluster() advice.Steps {
	members := adv.Cluster.Members
	wanted := adv.Cluster.Wanted.Or(len(members))
	var left []model.Member
	for _, m := range members {
		if !adv.diagnoser.IsDataGone(m) {
			left = append(left, m)
		}
	}
	switch {
	case len(left) == 0 && adv.diagnoser.AreAllPodsKnown():
		// If all pods are known, no unobserved member can have data. The exceptions in the next case therefore do not apply.
		return advice.Do("All members have lost their data. Restore a backup to a new cluster")
	case !adv.Cluster.PodsRead, wanted == 0, len(left) >= model.Quorum(wanted), adv.IsQuorumProven():
		// Do not advise a restore if members may be unobserved, the cluster is hibernated, or a quorum has data or serves.
		return nil
	case len(left) == 0 && (!adv.Cluster.Wanted.Known() || len(members) < wanted):
		return advice.Do("The members that were found have lost their data. Look for other members and their volumes. Only if there are none, restore a backup to a new cluster")
	case len(left) == 0:
		// As many members were found as the workload specifies.
		return advice.Do("All members have lost their data. Restore a backup to a new cluster")
	}
	if !adv.HasEphemeralData() {
		return advice.Lead("Too few members have data for a quorum, so restore the newest data that is left", adv.Restore("restore", ""))
	}
	// A restore task stops the pods, which would delete the last ephemeral copy of the data.
	return advice.Do("Do not delete or restart any pod. Quorum cannot return, because data remains only on "+phrase.JoinNames(left)+". Save that data, and then start a new cluster "+
		"from the file (etcdutl snapshot restore). To save the data", adv.SaveSnapshot(left[0]))
}

// PreferRebuild returns the advice of RebuildCluster if too much ephemeral data is lost, and otherwise the given advice.
// The given advice may replace a pod, which could delete the last ephemeral copy. Data on a PVC outlives the pod.
func (adv *Advisor) PreferRebuild(next advice.Steps) advice.Steps {
	if rebuild := adv.RebuildCluster(); rebuild != nil && adv.HasEphemeralData() {
		return rebuild
	}
	return next
}

// RestoreBackup returns the advice for a cluster whose members have all lost their volumes. The verb is restore, or its plan.
func (adv *Advisor) RestoreBackup(verb string) advice.Steps {
	const lost = "all members have lost their volumes. "
	// A restore compares an archive with etcd-druid's backup, but does not know about scheduled snapshots.
	if archives, _ := adv.findArchives(); len(archives) > 0 && !adv.isLeftBehind(archives[0]) && adv.Cluster.Backups.Known() {
		return advice.Lead(lost+"Restore the cluster", adv.Restore(verb, fromArchive+archives[0].Name))
	}
	if adv.Cluster.Backups.Known() {
		return advice.Lead(lost+"Keep the backups, and restore the latest one", adv.Restore(verb, "--from backup"))
	}
	from := LocateSnapshots(adv.Cluster.Schedule.Value)
	if from == "" {
		from = adv.SomeSnapshot()
	}
	return advice.Lead(lost+"Restore a snapshot", adv.Restore(verb, "--from "+from)).Do("if there is no snapshot, look for the old volumes", ListReleasedVolumes())
}

// LocateSnapshots returns the argument of --from for a schedule's snapshots. It returns an empty string if other software saves the
// snapshots.
func LocateSnapshots(s model.SnapshotSchedule) string {
	if s.Claim != "" {
		return "pvc/" + s.Claim
	}
	return s.Bucket
}

const fromArchive = "--from archive="

// isLeftBehind reports whether the member has probably continued after the archive was made, so that other data is likely to be newer. Only a task that
// gives the member another volume records the member's ID. A cluster that was scaled in has also continued.
func (adv *Advisor) isLeftBehind(a model.Archive) bool {
	isScaledIn := adv.Cluster.Wanted.Or(0) > 0 && !adv.Cluster.IsDesired(strings.TrimPrefix(a.Member, adv.Cluster.MemberPrefix+"-"))
	return a.Successor != "" || a.MemberID != "" || isScaledIn
}

// findArchives returns the archives that may have newer data than the members, and a sentence that names them. Both are empty if there is no such
// archive, or if no restore can run.
func (adv *Advisor) findArchives() (candidates []model.Archive, sentence string) {
	candidates = safety.ArchiveCandidates(&adv.Cluster, adv.Cluster.Archives, func(m *model.Member) bool { return !adv.diagnoser.IsDataGone(*m) })
	if len(candidates) == 0 || !adv.HasWorkload() || adv.HasMember(facts.HasDataOffClaim) {
		return nil, ""
	}
	var names []string
	for _, a := range candidates {
		name := "archive " + a.Name
		if a.Revision > 0 {
			name += fmt.Sprintf(" (at least revision %d)", a.Revision)
		}
		names = append(names, name)
	}
	return candidates, "The newest data may be in " + strings.Join(names, " or ") + ". The command compares the archives with the other data first"
}

// SomeSnapshot is the source to advise if the location of the snapshots is unknown.
func (adv *Advisor) SomeSnapshot() string { return "file=" + adv.Cluster.Key.Name + ".db" }
