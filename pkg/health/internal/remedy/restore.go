package remedy

import (
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/diagnosis"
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

// Restoration advises how a cluster starts again from the remaining data or from a backup.
type Restoration struct {
	*facts.Facts
	diagnoser  *diagnosis.Diagnoser
	connection *Connection
	tasks      *Tasks
}

// RestoreSingleMember continues a sentence with the restore of a single member whose data is unusable.
// The verb is the restore command, or the command that plans the restore.
func (rs *Restoration) RestoreSingleMember(m model.Member, verb string) advice.Steps {
	switch r := m.Restoration; {
	case rs.Cluster.Key.Kind != model.KindEtcd:
		// Only etcd-druid's clusters have a backup store. For other clusters, the user supplies a snapshot file.
		return advice.Lead("keep the PVC, and restore a snapshot", rs.Restore(verb, "--from "+rs.SomeSnapshot()))
	case r != nil && r.Status == string(v1alpha1.OutcomeFailed):
		// The sidecar has failed on this backup already, so another restore would probably fail too.
		return advice.Lead("keep the volume and the bucket. Restoring the backup has failed"+phrase.InBrackets("", phrase.OneLine(r.Message))+", so find out how much of the backup is intact", rs.tasks.startTask(nil, "backup verify", ""))
	}
	return advice.Lead("restore the backup", rs.Restore(verb, "--from backup"))
}

// RebuildCluster returns the advice for a cluster that has lost too much data for a quorum. Unless all data is known to be lost, it returns
// nil if a quorum has data or serves, the pods were not read, or the cluster is hibernated.
func (rs *Restoration) RebuildCluster() advice.Steps {
	members := rs.Cluster.Members
	wanted := rs.Cluster.Wanted.Or(len(members))
	var left []model.Member
	for _, m := range members {
		if !rs.diagnoser.IsDataGone(m) {
			left = append(left, m)
		}
	}
	switch {
	case len(left) == 0 && rs.diagnoser.AreAllPodsKnown():
		// If all pods are known, no unobserved member can have data. The exceptions in the next case therefore do not apply.
		return advice.Do("All members have lost their data. Restore a backup to a new cluster")
	case !rs.Cluster.PodsRead, wanted == 0, len(left) >= model.Quorum(wanted), rs.IsQuorumProven():
		// Do not advise a restore if members may be unobserved, the cluster is hibernated, or a quorum has data or serves.
		return nil
	case len(left) == 0 && (!rs.Cluster.Wanted.Known() || len(members) < wanted):
		return advice.Do("The members that were found have lost their data. Look for other members and their volumes. Only if there are none, restore a backup to a new cluster")
	case len(left) == 0:
		// As many members were found as the workload specifies.
		return advice.Do("All members have lost their data. Restore a backup to a new cluster")
	}
	if !rs.HasEphemeralData() {
		return advice.Lead("Too few members have data for a quorum, so restore the newest data that is left", rs.Restore("restore", ""))
	}
	// A restore task stops the pods, which would delete the last ephemeral copy of the data.
	return advice.Do("Do not delete or restart any pod. Quorum cannot return, because data remains only on "+phrase.JoinNames(left)+". Save that data, and then start a new cluster "+
		"from the file (etcdutl snapshot restore). To save the data", rs.connection.SaveSnapshot(left[0]))
}

// RestoreOrPlan continues a sentence with the restore of a cluster in which too few members have data, or with the plan of that restore.
func (rs *Restoration) RestoreOrPlan() advice.Steps {
	if rs.needsOnlyConfirmation() {
		return advice.Lead(". The command shows any loss, and asks you to confirm", rs.Restore("restore", ""))
	}
	return rs.Restore("plan restore", "")
}

// needsOnlyConfirmation reports whether a restore from the survivors is expected to need no decision but its confirmation. A plan would
// then only read the same volumes once more. Data that is damaged or out of reach, an archive, or a later published revision can each
// need --allow-data-loss.
func (rs *Restoration) needsOnlyConfirmation() bool {
	if archives, _ := rs.findArchives(); len(archives) > 0 || len(rs.Cluster.MemberTasks) > 0 {
		return false
	}
	if !rs.HasWorkload() || rs.HasMember(facts.HasDataOffClaim) {
		return false
	}
	backups := rs.Cluster.Backups.Value
	published, kept := max(backups.Full.Revision, backups.Delta.Revision), int64(0)
	hasSurvivor := false
	for _, m := range rs.Cluster.Members {
		published = max(published, m.Revision.Value, m.LostRevision, m.HighestRevision.Value)
		switch {
		case rs.DescribeLostNode(m) != "" || m.Claim.Value.NoNode:
			return false
		case !rs.diagnoser.HasNoData(m):
			hasSurvivor, kept = true, max(kept, m.Revision.Value)
		case !m.NoClaim && !rs.HasEmptyClaim(m):
			return false
		}
	}
	return hasSurvivor && published <= kept
}

// PreferRebuild returns the advice of RebuildCluster if too much ephemeral data is lost, and otherwise the given advice.
// The given advice may replace a pod, which could delete the last ephemeral copy. Data on a PVC outlives the pod.
func (rs *Restoration) PreferRebuild(next advice.Steps) advice.Steps {
	if rebuild := rs.RebuildCluster(); rebuild != nil && rs.HasEphemeralData() {
		return rebuild
	}
	return next
}

// RestoreBackup returns the advice for a cluster whose members have all lost their volumes. The verb is restore, or its plan.
func (rs *Restoration) RestoreBackup(verb string) advice.Steps {
	const lost = "all members have lost their volumes. "
	// A restore compares an archive with etcd-druid's backup, but does not know about scheduled snapshots.
	archives, _ := rs.findArchives()
	if newest, ok := safety.NewestArchive(archives); ok && !rs.isLeftBehind(newest) && rs.Cluster.Backups.Known() {
		return advice.Lead(lost+"Restore the cluster", rs.Restore(verb, fromArchive+newest.Name))
	}
	if rs.Cluster.Backups.Known() {
		return advice.Lead(lost+"Keep the backups, and restore the latest one", rs.Restore(verb, "--from backup"))
	}
	from := LocateSnapshots(rs.Cluster.Schedule.Value)
	if from == "" {
		from = rs.SomeSnapshot()
	}
	return advice.Lead(lost+"Restore a snapshot", rs.Restore(verb, "--from "+from)).Do("if there is no snapshot, look for the old volumes", ListReleasedVolumes())
}

// LocateSnapshots returns the argument of --from for a schedule's snapshots. It returns an empty string if other software saves the
// snapshots.
func LocateSnapshots(s model.SnapshotSchedule) string {
	if s.Claim != "" {
		return "pvc/" + s.Claim
	}
	return s.Bucket
}

const fromArchive, fromAuto = "--from archive=", "--from auto"

// isLeftBehind reports whether the member has probably continued after the archive was made, so that other data is likely to be newer. Only a task that
// gives the member another volume records the member's ID. A cluster that was scaled in has also continued. An unread archive counts too,
// because most archives are left behind, and the restore itself reads the records.
func (rs *Restoration) isLeftBehind(a model.Archive) bool {
	isScaledIn := rs.Cluster.Wanted.Or(0) > 0 && !rs.Cluster.IsDesired(strings.TrimPrefix(a.Member, rs.Cluster.MemberPrefix+"-"))
	return a.Successor != "" || a.MemberID != "" || isScaledIn || a.IsUnread()
}

// mostNamedArchives keeps the advice short. The restore lists all archives that matter.
const mostNamedArchives = 3

// findArchives returns the archives that may have newer data than the members, and a sentence that names them. Both are empty if there is no such
// archive, or if no restore can run.
func (rs *Restoration) findArchives() (candidates []model.Archive, sentence string) {
	candidates = safety.ArchiveCandidates(&rs.Cluster, rs.Cluster.Archives, func(m *model.Member) bool { return !rs.diagnoser.IsDataGone(*m) })
	if len(candidates) == 0 || !rs.HasWorkload() || rs.HasMember(facts.HasDataOffClaim) {
		return nil, ""
	}
	var names []string
	for _, a := range candidates[:min(len(candidates), mostNamedArchives)] {
		name := "archive " + a.Name
		if a.Revision > 0 {
			name += fmt.Sprintf(" (at least revision %d)", a.Revision)
		}
		names = append(names, name)
	}
	if others := len(candidates) - len(names); others > 0 {
		names = append(names, plural.Of(others, "other archive"))
	}
	return candidates, "The newest data may be in " + strings.Join(names, " or ") + ". The command compares the archives with the other data first"
}

// SomeSnapshot is the source to advise if the location of the snapshots is unknown.
func (rs *Restoration) SomeSnapshot() string { return "file=" + rs.Cluster.Key.Name + ".db" }

// Restore continues a sentence with a restore, or with the plan of a restore. Archives that may be a better source are named too.
func (rs *Restoration) Restore(verb, flags string) advice.Steps {
	archives, sentence := rs.findArchives()
	if len(archives) == 0 {
		return rs.restoreFrom(verb, flags)
	}
	// Do not choose between histories. A restore without a named source reads all archives, and lists their histories. A volume that no task has
	// recorded may belong to an earlier installation than a member that has data.
	newest, isOneHistory := safety.NewestArchive(archives)
	hasSurvivor := rs.HasMember(func(m model.Member) bool { return !rs.diagnoser.IsDataGone(m) })
	isBetter := !rs.isLeftBehind(newest) && !rs.CanServe() && (newest.Recorded || !hasSurvivor)
	switch hasNoSource := flags == "--from "+rs.SomeSnapshot(); {
	case hasNoSource && rs.CanServe():
		flags = fromAuto // The cluster may be a new installation, so the restore must list the histories.
	case isOneHistory && (hasNoSource || (flags == "" && isBetter)):
		flags = fromArchive + newest.Name
	case hasNoSource:
		flags = fromAuto
	}
	return advice.Lead(". "+sentence, rs.restoreFrom(verb, flags))
}

func (rs *Restoration) restoreFrom(verb, flags string) advice.Steps {
	if !rs.HasWorkload() || rs.HasMember(facts.HasDataOffClaim) {
		return advice.Do(". Keep a copy of each member's data, and start a new cluster from a snapshot (etcdutl snapshot restore)").That(advice.StartsCluster)
	}
	first := rs.tasks.listRepairPrerequisites()
	if rs.Cluster.NoSet {
		first = append(first, "create the StatefulSet again, with replicas: 0")
	}
	// A restore does not overwrite a serving cluster. The user must stop the members, and accept the loss of the writes that the source
	// lacks.
	if strings.Contains(flags, "--from") && rs.CanServe() {
		first = append(first, rs.tasks.describeScaleToZero())
		// A restore compares an archive with the members, and may find no loss.
		if flags != fromAuto && !strings.HasPrefix(flags, fromArchive) && rs.HasMember(facts.MayHaveWrites) {
			flags += " --allow-data-loss"
		}
	}
	return rs.tasks.startTask(first, verb, flags)
}
