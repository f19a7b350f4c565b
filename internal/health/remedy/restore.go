package remedy

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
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
func (rs *Restoration) RestoreSingleMember(m model.Member) advice.Steps {
	switch r := m.Restoration; {
	case rs.Cluster.Key.Kind != model.KindEtcd:
		// Only etcd-druid's clusters have a backup store. The damaged data is usually newer than any snapshot.
		return advice.Lead("keep the PVC, and restore what can be recovered", rs.RestoreSurvivors())
	case r != nil && r.Status == string(v1alpha1.OutcomeFailed):
		// The sidecar has failed on this backup already, so another restore would probably fail too.
		return advice.Lead("keep the volume and the bucket. Restoring the backup has failed"+phrase.InBrackets("", phrase.OneLine(r.Message))+", so find out how much of the backup is intact", rs.tasks.startTask(nil, "backup verify", ""))
	}
	return advice.Lead("restore the backup", rs.Restore("--from backup"))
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
		return advice.Lead("Too few members have data for a quorum, so restore the newest data that is left", rs.Restore(""))
	}
	// A restore task stops the pods, which would delete the last ephemeral copy of the data.
	return advice.Do("Do not delete or restart any pod. Quorum cannot return, because data remains only on "+phrase.JoinNames(left)+". Save that data, and then start a new cluster "+
		"from the file (etcdutl snapshot restore). To save the data", rs.connection.SaveSnapshot(left[0]))
}

// RestoreSurvivors continues a sentence with the restore of a cluster in which too few members have data.
func (rs *Restoration) RestoreSurvivors() advice.Steps {
	if !rs.canRestore() {
		return rs.Restore("")
	}
	return advice.Lead(". The command shows any loss before it changes anything", rs.Restore(""))
}

// PreferRebuild returns the advice of RebuildCluster if too much ephemeral data is lost, and otherwise the given advice.
// The given advice may replace a pod, which could delete the last ephemeral copy. Data on a PVC outlives the pod.
func (rs *Restoration) PreferRebuild(next advice.Steps) advice.Steps {
	if rebuild := rs.RebuildCluster(); rebuild != nil && rs.HasEphemeralData() {
		return rebuild
	}
	return next
}

// PreferIntactMember advises members that have different data and no majority. The advice is a restore from the only intact member, if all
// other members have damaged data or none. Otherwise the given advice stays.
func (rs *Restoration) PreferIntactMember(names []string, next advice.Steps) advice.Steps {
	damaged := rs.SelectMembers(func(m model.Member) bool { return slices.Contains(names, m.Name) && rs.Cluster.Damage(&m) != nil })
	intact := rs.SelectMembers(func(m model.Member) bool { return rs.Cluster.Damage(&m) == nil && !rs.diagnoser.IsDataGone(m) })
	if len(damaged) == 0 || len(intact) != 1 || !slices.Contains(names, intact[0].Name) {
		return next
	}
	return advice.Do("do not delete anything. Damage was found in the data of " + phrase.JoinNames(damaged) + ", and too few other members have data for a quorum").
		That(advice.ProtectsData).Then(advice.Lead("restore the data of "+intact[0].Name, rs.Restore("--from "+advice.Quote("member="+intact[0].Name))))
}

// RestoreBackup returns the advice for a cluster whose members have all lost their volumes.
func (rs *Restoration) RestoreBackup() advice.Steps {
	const lost = "all members have lost their volumes. "
	if rs.Cluster.Backups.Known() {
		return advice.Lead(lost+"Keep the backups, and restore the latest one", rs.Restore("--from backup"))
	}
	from := cmp.Or(LocateSnapshots(rs.Cluster.Schedule.Value), rs.SomeSnapshot())
	if from == rs.SomeSnapshot() && rs.hasArchives() {
		return advice.Lead(lost+"Restore the cluster", rs.Restore(""))
	}
	return advice.Lead(lost+"Restore a snapshot", rs.Restore("--from "+from)).Do("if there is no snapshot, look for the old volumes", ListReleasedVolumes())
}

// LocateSnapshots returns the argument of --from for a schedule's snapshots. It returns an empty string if other software saves the
// snapshots.
func LocateSnapshots(s model.SnapshotSchedule) string {
	if s.Claim != "" {
		return "pvc/" + s.Claim
	}
	return s.Bucket
}

// canRestore reports whether a restore task can work on the cluster.
func (rs *Restoration) canRestore() bool {
	return rs.HasWorkload() && !rs.HasMember(facts.HasDataOffClaim)
}

// hasArchives reports whether a restore would find archives. Only a restore reads archives, so doctor never chooses one.
func (rs *Restoration) hasArchives() bool { return len(rs.ListArchives()) > 0 }

// hasKnownCopy reports whether a backup, a scheduled snapshot or an archive of the cluster is known.
func (rs *Restoration) hasKnownCopy() bool {
	full := rs.Cluster.Backups.Value.Full
	return !full.Time.IsZero() || full.Revision > 0 || !rs.Cluster.Schedule.Value.Last.IsZero() || rs.hasArchives()
}

// ListArchives returns the archives that a restore would find.
func (rs *Restoration) ListArchives() []model.Archive {
	if !rs.canRestore() {
		return nil
	}
	var inUse safety.Heir
	for i := range rs.Cluster.Members {
		inUse.Add(&rs.Cluster.Members[i])
	}
	return safety.OwnArchives(rs.Cluster.Key, rs.Cluster.Archives, inUse.Volumes)
}

// RecoverLaterWrites returns the advice for a serving cluster in which a quorum has lost its volumes. The members in kept have their data.
func (rs *Restoration) RecoverLaterWrites(lost, kept []string) advice.Steps {
	writes := "writes that " + strings.Join(kept, ", ") + " had not received"
	isOldVolume := func(a model.Archive) bool { return a.Task == "" && !a.Snapshot && slices.Contains(lost, a.Member) }
	if !slices.ContainsFunc(rs.ListArchives(), isOldVolume) {
		return advice.Do("compare the data with what clients expect. Unless you have added these members, " + writes + " are lost")
	}
	return advice.Do("do not delete anything, because " + writes + " exist only on the old volumes").That(advice.ProtectsData).
		Then(advice.Lead("compare the data with what clients expect. If writes are missing, restore them", rs.Restore("--from "+rs.SomeSnapshot())))
}

// RecoverEarlierData returns the advice for a serving cluster that has lost writes. The advice stops the cluster only if a snapshot or an
// archive is known.
func (rs *Restoration) RecoverEarlierData() advice.Steps {
	const unless = "Unless you have installed the cluster again on purpose, "
	from := LocateSnapshots(rs.Cluster.Schedule.Value)
	if from == "" && !rs.hasArchives() {
		return advice.Do(unless+"look for a snapshot or an old volume that has more data, and then follow 'explain DataRestored'", ListReleasedVolumes())
	}
	return advice.Lead(unless+"restore a snapshot or an archive that has more data", rs.Restore("--from "+cmp.Or(from, rs.SomeSnapshot())))
}

// SomeSnapshot is the source to advise if the location of the snapshots is unknown.
func (rs *Restoration) SomeSnapshot() string { return "file=" + rs.Cluster.Key.Name + ".db" }

// PlanRestore continues a sentence with the plan of a restore, for a cluster that may not need a restore.
func (rs *Restoration) PlanRestore() advice.Steps { return rs.restoreFrom("plan restore", "", false) }

// Restore continues a sentence with a restore. If no snapshot is known but archives exist, the command has no source, and lists the archives.
func (rs *Restoration) Restore(flags string) advice.Steps {
	// A restore overwrites neither a serving cluster, nor running members whose data is enough for a quorum.
	needsStop := (flags != "" && rs.CanServe()) || rs.awaitsQuorumOnNewVolumes()
	if !rs.hasArchives() {
		return rs.restoreFrom("restore", flags, needsStop)
	}
	if flags == "--from "+rs.SomeSnapshot() {
		flags = ""
	}
	return advice.Lead(" (the command also reads the archives)", rs.restoreFrom("restore", flags, needsStop))
}

// awaitsQuorumOnNewVolumes reports whether all members have new PVCs, and etcd has begun an empty cluster on them that has no leader.
func (rs *Restoration) awaitsQuorumOnNewVolumes() bool {
	hasData := func(m model.Member) bool { return !rs.HasNewClaim(m) || rs.IsSurvivor(m) }
	responds := func(m model.Member) bool {
		return facts.HasResponded(m) || m.Ready.Value.Reason == v1alpha1.ReadyReasonNoLeader
	}
	return !rs.CanServe() && !rs.HasMember(hasData) && rs.HasMember(responds)
}

func (rs *Restoration) restoreFrom(verb, flags string, needsStop bool) advice.Steps {
	if rs.Cluster.HasOperator() {
		return advice.Do(`. Keep all volumes, and follow "Restore a snapshot"`, advice.ExplainOperator()).That(advice.StartsCluster)
	}
	if !rs.canRestore() {
		return advice.Do(". Keep a copy of each member's data, and start a new cluster from a snapshot (etcdutl snapshot restore)").That(advice.StartsCluster)
	}
	var first []string
	if rs.Cluster.NoSet {
		first = append(first, "create the StatefulSet again, with replicas: 0")
	}
	if needsStop {
		return rs.tasks.startTask(append(first, rs.tasks.describeScaleToZero()), verb, flags).Needing(advice.Restart)
	}
	return rs.tasks.startTask(first, verb, flags)
}
