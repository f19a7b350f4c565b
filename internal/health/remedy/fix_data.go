package remedy

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These are the fixes for a member whose data is unusable, or does not belong to the cluster. They may discard data, so each depends on the
// state of the other members.

// dataFixes has the fixes for unusable data.
type dataFixes struct {
	*facts.Facts
	diagnoser    *diagnosis.Diagnoser
	commands     *Commands
	connection   *Connection
	membership   *Membership
	hostRecovery *HostRecovery
	replacement  *Replacement
	restoration  *Restoration
	originalData *OriginalData
	failingPods  *FailingPods
	networkFixes *networkFixes
}

// compareHashes is the fix for members that disagree about their data. The member that reports the difference may have the correct data.
func (dt *dataFixes) compareHashes(d diagnosis.Diagnosis) advice.Steps {
	// A member that serves has passed etcd's check since the fatal message, and the quorum may depend on that member.
	serves := d.Member.Live.Value.Serves || facts.IsProbablyReady(d.Member)
	if d.Quote.Level == model.LogFatal && !serves && dt.CanServeWithout(d.Member) {
		return dt.rejoinMember(d) // etcd has compared this member's data with the others already.
	}
	return advice.Lead("compare the hashes before you replace a member or disarm the alarm", dt.connection.RunOnMembers("doctor", "--hash"))
}

// provideNewData is the fix for a member that will never serve with its current data. The new data comes from the other members if they can
// serve, and otherwise from a restore.
func (dt *dataFixes) provideNewData(d diagnosis.Diagnosis) advice.Steps {
	m := d.Member
	left := dt.SelectOthers(m, func(o model.Member) bool {
		return !dt.diagnoser.IsDataGone(o) && !dt.diagnoser.HasNoData(o) && !dt.diagnoser.Diagnose(o).Has(diagnosis.Unusable)
	})
	rejecting := dt.SelectOthers(m, func(o model.Member) bool {
		name := dt.diagnoser.Diagnose(o).Name
		return name == diagnosis.CertificateNames || name == diagnosis.CertificateUsage || name == diagnosis.CertificateAuthority
	})
	// A removed member no longer counts for the quorum.
	voters := dt.Size() - len(dt.SelectMembers(func(o model.Member) bool { return dt.diagnoser.Diagnose(o).Name == diagnosis.MemberRemoved }))
	switch {
	case dt.CanServeWithout(m):
		return dt.rejoinMember(d)
	case dt.hostRecovery.askOthers() != nil:
		// The files do not show every member. If the unseen members serve, a restore would create a second cluster.
		return dt.hostRecovery.askOthers()
	case dt.Size() == 1 && dt.IsOnHosts():
		return dt.hostRecovery.restoreHost(m)
	case dt.Size() == 1 && d.Name != diagnosis.DataDamaged:
		// The data of the only member is not damaged. The member fails because it expects a cluster to join, so a restore is not needed.
		return dt.failingPods.editPods(d, "keep the volume. For a single member, name only that member in --initial-cluster, and set --initial-cluster-state to new")
	case len(left) > 0 && len(left) >= model.Quorum(voters) && !dt.diagnoser.IsQuorumDataLost():
		// Enough members still have data. Bringing them back loses nothing, while a restore can lose writes.
		return waitFor("keep all volumes, and first bring back "+phrase.JoinNames(left)+". Do not replace this member until the other members serve requests", left)
	case d.Name == diagnosis.NothingToJoin && len(rejecting) > 0:
		// A member that has never started can still join, and that restores the quorum without any loss.
		return waitFor("keep all data, and first solve the certificate problem of "+phrase.JoinNames(rejecting)+", which can keep this member from joining", rejecting)
	case d.Name == diagnosis.NothingToJoin && len(left) > 0 && !dt.HasWorkload():
		return advice.Do("keep all data, and first check that this member can reach the peer URLs of " + phrase.JoinNames(left) +
			". Only if the member still cannot join, see 'explain QuorumLost'")
	case dt.IsOnHosts():
		return dt.hostRecovery.RegainQuorum()
	case dt.HasEphemeralData() && dt.restoration.RebuildCluster() != nil:
		return dt.restoration.RebuildCluster()
	case dt.Cluster.Unmanaged != "" || dt.Cluster.NoSet:
		// A restore task needs a StatefulSet.
		return advice.Do("the remaining data is not enough to restore quorum. Keep a copy of each member's data. " +
			"Start a new cluster from the newest intact copy, or from a snapshot (etcdutl snapshot restore)").That(advice.StartsCluster)
	case dt.Size() == 1:
		return advice.Lead("no other member has the data, so ", dt.restoration.RestoreSingleMember(m))
	case dt.diagnoser.AreAllVolumesNew():
		return dt.restoration.RestoreBackup()
	default:
		return advice.Lead("the remaining data is not enough for a quorum. Do not delete any PVC. Restore the newest data that is left", dt.restoration.Restore(""))
	}
}

// rejoinMember returns the advice that gives a member the data of the serving members.
func (dt *dataFixes) rejoinMember(d diagnosis.Diagnosis) advice.Steps {
	const futile = "restarts do not help, so "
	m, p := d.Member, d.Member.PodState.Value
	switch {
	case dt.originalData.KeepOnlyCopy(m) != nil:
		return dt.originalData.KeepOnlyCopy(m)
	case dt.IsOnHosts():
		return advice.Lead(futile, dt.membership.rejoinHost(m))
	}
	// Members with the same fault share one piece of advice, except those that may have the only copy or that a task would refuse.
	broken := slices.DeleteFunc(dt.diagnoser.SelectAlike(d), func(o model.Member) bool {
		return dt.originalData.KeepOnlyCopy(o) != nil || dt.replacement.explainReplaceRefusal(o) != ""
	})
	// If the member was removed, a hook of unknown effect has probably done that.
	hasRemovalHook := facts.HasRemovalHook(m) || (facts.HasUnknownHook(m) && d.Name == diagnosis.MemberRemoved)
	switch refused := dt.replacement.explainReplaceRefusal(m) != ""; {
	case hasRemovalHook && !refused && dt.failingPods.changeOutsideSet(d, "") == nil:
		// The replace task refuses a pod whose hook changes the member list. The StatefulSet can be patched here, so the hook is removed first.
		hook := "turn off the preStop hook that removes members"
		if p.Etcd.Bitnami {
			hook += " (chart value removeMemberOnContainerTermination)"
		}
		// The diagnosis can be about another container, but patchContainer must remove the hook from etcd's container.
		d.Container = p.Etcd
		first := strings.Join(append(dt.replacement.listReplacePrerequisites(m), hook), ", ")
		return advice.Lead(futile+first+", and replace the member", dt.replacement.appendReplacements(dt.failingPods.patchContainer(d, `"lifecycle":null`), broken))
	case refused, facts.HasRemovalHook(m), len(broken) == 0, dt.Cluster.Key.Kind == model.KindEtcd:
		// Advise on this member only. In particular, the manual steps of Replace cover one member.
		broken = []model.Member{m}
	}
	return advice.Lead(futile+"replace the member", dt.replacement.Replace(broken...))
}

// fixSplit is the fix for members of different clusters. The serving members can be the new, empty cluster.
func (dt *dataFixes) fixSplit(d diagnosis.Diagnosis) advice.Steps {
	switch m := d.Member; {
	case dt.originalData.KeepOnlyCopy(m) != nil:
		return dt.originalData.KeepOnlyCopy(m)
	case !m.PodState.Value.Etcd.Ready && dt.CanServeWithout(m):
		return dt.rejoinMember(d)
	default:
		// If both sides may serve, clients may have written to both. The user must choose, unless one member is clearly the newcomer.
		return dt.originalData.ReplaceLoneMember().Or(advice.Do("do not delete anything until you know which cluster has the real data. Then replace the members of the other cluster").Then(dt.connection.CompareMembers()))
	}
}

// clearMemberList is the fix for a refused join. etcd refuses a new member while another member is down, or while an old entry has the same
// peer URL or is still a learner. Changing the member list needs a quorum.
func (dt *dataFixes) clearMemberList(d diagnosis.Diagnosis) advice.Steps {
	if !dt.CanServeWithout(d.Member) {
		return dt.networkFixes.waitForOthers(d).Or(waitFor("first bring the other members back; keep all volumes", nil))
	}
	return advice.Lead("bring back the members that are down, and remove stale entries from the member list ('etcdctl member remove'). To list both", dt.connection.RunOnMembers("doctor", "--live")).
		That(advice.RemovesMember)
}

// fixNothingToJoin is the fix for a member without data that finds no cluster to join.
func (dt *dataFixes) fixNothingToJoin(d diagnosis.Diagnosis) advice.Steps {
	switch all := len(dt.diagnoser.SelectAlike(d)) >= dt.Size(); {
	case all && dt.restoration.hasKnownCopy():
		return dt.restoration.RestoreBackup()
	case all && !dt.IsOnHosts() && !slices.ContainsFunc(dt.Cluster.Members, func(m model.Member) bool { return facts.HasBeenReady(m.PodState.Value) }):
		// All members wait to join each other, and none is known to have served. This happens if a cluster is installed with the state
		// "existing".
		setting := "--initial-cluster-state=new"
		if d.Container.Bitnami {
			setting = "chart value initialClusterState=new (ETCD_INITIAL_CLUSTER_STATE)"
		}
		return dt.failingPods.editPods(d, "no member has data. Bring back the old volumes if you can. Otherwise start an empty cluster with "+setting)
	case dt.IsQuorumProvenWithout(d.Member) && len(dt.diagnoser.SelectAlike(d)) > 1:
		return dt.rejoinMember(d) // Bitnami's script waits for a majority of the replicas, and not of the members.
	case dt.CanServeWithout(d.Member):
		return advice.Do("the other members serve requests, so keep their volumes. Find out why this member cannot reach them: check DNS, network policies, " +
			"and the peer URLs in --initial-cluster")
	default:
		return dt.provideNewData(d)
	}
}

// fixFailedRestore is the fix for a sidecar that cannot restore the backup. While the other members serve, the backup is not needed.
func (dt *dataFixes) fixFailedRestore(d diagnosis.Diagnosis) advice.Steps {
	if dt.CanServeWithout(d.Member) {
		return dt.rejoinMember(d)
	}
	return advice.Do("keep the volume and the bucket. doctor does not recognize why the restoration fails. To check whether a snapshot is damaged or missing",
		dt.commands.Plugin("backup verify", dt.Cluster.Key.Argument()))
}

// raiseRestoreLimits is the fix for a transaction in a delta snapshot that the sidecar's temporary etcd refuses.
func (dt *dataFixes) raiseRestoreLimits(d diagnosis.Diagnosis) advice.Steps {
	if dt.CanServeWithout(d.Member) {
		return dt.rejoinMember(d)
	}
	return advice.Do("keep the volume and the bucket. A restart only repeats the restoration. Raise the sidecar's limit that the error names " +
		"(--max-call-send-message-size, --max-request-bytes or --max-txn-ops), or set a sidecar with higher limits in spec.backup.image")
}

// skipDeltas is the fix for a delta snapshot whose changes end at an unexpected revision. No snapshot has to be damaged for that. For example,
// the sidecar applies changes twice if two snapshots overlap.
func (dt *dataFixes) skipDeltas(d diagnosis.Diagnosis) advice.Steps {
	if dt.CanServeWithout(d.Member) {
		return dt.rejoinMember(d)
	}
	const file = "FULL_SNAPSHOT"
	return advice.Lead("keep the volume and the bucket. The snapshots may be intact, but overlap. A restart or a new volume only repeats the restoration", numberSteps(
		advice.Do("set a newer sidecar in spec.backup.image, which may be able to apply all snapshots. Stop here if the member starts").
			Do("otherwise, download the newest full snapshot from the bucket, decompress it to "+file+", and check the file", dt.commands.PluginOnCluster("backup verify", "--from "+file)).
			Then(advice.Lead("restore that file, which loses all writes after the full snapshot", dt.restoration.Restore("--from file="+file)))))
}

// fixV2Data is the fix for v2 data that etcd 3.6 refuses. Detail is set if the data is in the WAL, which a new raft snapshot supersedes.
func (dt *dataFixes) fixV2Data(d diagnosis.Diagnosis) advice.Steps {
	if d.Detail != "" {
		return dt.failingPods.editPods(d, "keep the data, and go back to etcd 3.5. Before you upgrade again, run once with --snapshot-count=1, so that etcd no longer replays the v2 entries")
	}
	return dt.failingPods.editPods(d, "go back to etcd 3.5, and delete or migrate the v2 data before the upgrade (etcdutl check v2store)")
}
