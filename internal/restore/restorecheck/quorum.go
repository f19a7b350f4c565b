package restorecheck

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A restore stops all members and gives the cluster a new identity, so a restore is the last resort. These checks refuse a cluster that has a
// quorum or can regain one, and tell the user the less disruptive repair.

const (
	toEarlierData = "To return to earlier data, name a snapshot or an archive with --from"
	toEarlierKeys = "If you need only some keys back, avoid the outage and the loss of later writes. " +
		"Read those keys with 'etcdctl get --rev', or restore into a second cluster with --into"
)

// checkQuorumLost refuses to restore a cluster that serves, unless the cluster is split, or the user has requested a return.
func checkQuorumLost(v *restore.View) *decision.Decision {
	i := slices.IndexFunc(v.All(), func(m restore.Member) bool { return v.HasServed(m.Name) })
	switch {
	case i < 0, v.IsReturn() && !v.IsArchiveRefused():
		return nil
	case len(v.Data) == 0 && mayBeSplit(v):
		return nil // The survey will show whether the cluster is split.
	// The side that serves may consist of members that started empty. checkSideNamed lets the user choose when the archives were read.
	case history.IsSplit(v.Data):
		return nil
	case v.IsArchiveRefused():
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonQuorumHolds,
			"the cluster has a quorum: %s serves. Do not stop the members, because %s. To list the archives, run %s",
			v.All()[i].Name, v.Archive, advice.Plugin("archive list").In(v.Cluster.Namespace).Quoted())
	case restore.AllowsReturn(v.Request) && statement.AdviseRetainingVolumes(v) == "":
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonQuorumHolds,
			"the cluster has a quorum: %s serves. To replace the cluster's data with %s, %s", v.All()[i].Name, datasource.Name(v), adviseReturn(v))
	case v.Request.Source != v1alpha1.RestoreFromSurvivor:
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonQuorumHolds,
			"the cluster has a quorum: %s serves. To replace the cluster's data with %s, follow these steps. (1) Check the source: %s. "+
				"(2) Only if the source is intact, %s. (3) Restore again: %s. That command shows any loss, and starts the members afterwards. %s",
			v.All()[i].Name, datasource.Name(v), sourceCheckCommand(v).Quoted(), statement.AdviseManualStop(v), choice.Command(v).Quoted(), toEarlierKeys)
	case statement.AdviseRetainingVolumes(v) != "":
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonQuorumHolds,
			"the cluster has a quorum: %s serves. Do not delete any pod. First %s. Then follow %s",
			v.All()[i].Name, statement.AdviseRetainingVolumes(v), advice.Plugin("explain ClaimTerminating").Quoted())
	case isNamedMemberAhead(v):
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonQuorumHolds,
			"the cluster has a quorum: %s serves. The damaged data of %s may have later writes, so do not replace that member. "+
				"To restore that data, follow these steps. (1) Stop the clients, and %s. (2) Restore the data: %s. That command shows any loss",
			v.All()[i].Name, v.Request.Member, statement.AdviseManualStop(v), choice.Command(v).Quoted())
	case len(v.All()) == 1:
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonQuorumHolds,
			"the cluster has a quorum: %s serves, and is the only member. %s%s", v.All()[i].Name, toEarlierData, adviseComparingData(v))
	}
	return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonQuorumHolds, "the cluster has a quorum: %s serves. Replace single members with '%s'. %s%s",
		v.All()[i].Name, advice.Plugin("replace MEMBER").In(v.Cluster.Namespace), toEarlierData, adviseComparingData(v))
}

// isNamedMemberAhead reports whether the user has named a member whose damaged data may have a higher revision than every serving member.
func isNamedMemberAhead(v *restore.View) bool {
	named := restore.DataOf(v.Data, v.Request.Member)
	return history.IsRecoverable(named) && !slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool {
		// An index ranks only the entries of one history. A member that has started empty may have elected a lagging member.
		hasAllEntries := d.Index >= named.Index && !history.Contradicts(nil, &d, named)
		return v.HasServed(d.Member) && (d.Revision >= history.MaxRevision(named) || hasAllEntries)
	})
}

// sourceCheckCommand returns a command that checks the requested source while the cluster keeps serving.
func sourceCheckCommand(v *restore.View) advice.Command {
	verify := advice.Plugin("backup verify").For(v.Cluster)
	switch v.Request.Source {
	case v1alpha1.RestoreFromArchive:
		return advice.Plugin("archive verify", v.Request.ArchiveName).In(v.Cluster.Namespace)
	case v1alpha1.RestoreFromBackup:
		return verify
	default:
		return verify.With("--from", datasource.RequestedFrom(v))
	}
}

// adviseComparingData tells the user how to rule out that a member which does not serve has the only copy of the data. Revisions do not show that,
// because members that started empty can overtake the member.
func adviseComparingData(v *restore.View) string {
	const unless = ". If the serving members have lost their volumes and may have started empty, first "
	for _, m := range v.All() {
		switch d := restore.DataOf(v.Data, m.Name); {
		case v.HasServed(m.Name), d != nil && history.HasNoWrites(d):
		case d == nil:
			return unless + "compare the data: " + advice.Plugin("plan restore").For(v.Cluster).With("--from", "member="+m.Name).Quoted()
		case history.IsReadable(d) || d.State == v1alpha1.RestoreDataUnknown:
			return unless + statement.AdviseManualStop(v) + ", so that their WALs can be compared too: " + advice.Plugin("plan restore").For(v.Cluster).Quoted()
		}
	}
	if named := restore.DataOf(v.Data, v.Request.Member); v.Request.Member != "" && (named == nil || !history.IsEmpty(named)) {
		return ". If the members have different data, and the data of " + v.Request.Member + " is correct, " + statement.AdviseManualStop(v) + ", and run the command again"
	}
	return ""
}

// checkRunningLogsRead keeps the task from advising a start beside a member whose WAL was not read. Members of a fork have the same IDs, and
// would form one cluster with different data.
func checkRunningLogsRead(v *restore.View) *decision.Decision {
	unread := restart.ListUnreadLogs(v)
	if len(unread) == 0 {
		return nil
	}
	return restore.Refuse(safety.RuleCheckAdvice, v1alpha1.TaskReasonQuorumPossible,
		"enough members have data for a quorum, but the WAL of %s could not be read while etcd is running. Do not start the other members yet, "+
			"because their data may belong to another history. To compare the data, %s, and run the command again",
		plural.Enumerate(unread), statement.AdviseManualStop(v))
}

// checkScaledToZero lets the task start a quorum with its old data only if the StatefulSet is scaled to zero and the cluster is not hibernated. In
// every other case, the refusal tells the user how to start the members.
func checkScaledToZero(v *restore.View) *decision.Decision {
	_, replicas := restart.FindQuorum(v)
	quorum := restart.DescribeQuorum(v)
	switch {
	case v.Hibernated:
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonQuorumPossible, "%s. Wake the cluster up instead of restoring", quorum)
	case v.DesiredReplicas() > 0 && v.DesiredReplicas() < replicas:
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonQuorumPossible,
			"%s, but the cluster is scaled to %d. Scale the cluster back to %d instead of restoring", quorum, v.DesiredReplicas(), replicas)
	case v.Set.Replicas > 0:
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonQuorumPossible,
			"%s. Instead of restoring, fix what prevents their pods from starting (see their findings in %s)%s", quorum, advice.Plugin("doctor").For(v.Cluster), adviseReplacingIntactData(v))
	}
	return nil
}

// adviseReplacingIntactData tells a user who has named a snapshot, an archive or a backup how to restore that source anyway. It returns an empty
// string if no such source is named.
func adviseReplacingIntactData(v *restore.View) string {
	if v.Request.Source == v1alpha1.RestoreFromSurvivor {
		return ""
	}
	return ". To replace that data with " + datasource.Name(v) + ", " + statement.AdviseManualStop(v) + ", and run the command again"
}
