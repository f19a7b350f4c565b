package roll

import (
	"cmp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The reasons and messages of the preflight rules. Nothing is decided here.

func refuseOnlyCopy(*state, *Member) *Decision {
	return refuse(9, v1alpha1.TaskReasonSingleMember, "the only member's volume holds the only copy of the data, so it can't rejoin: use --method copy with --allow-downtime")
}

func refuseDowntime(*state, *Member) *Decision {
	return refuse(9, v1alpha1.TaskReasonSingleMember, "the only member would be stopped: allow that with --allow-downtime, or scale to 3 members first")
}

func refuseTwoMembers(*state, *Member) *Decision {
	return refuse(1, v1alpha1.TaskReasonTwoMembers, "a cluster of 2 members has no quorum while one of them is out of service: add a third member first")
}

func refuseNoOtherCopy(s *state, m *Member) *Decision {
	return refuse(9, v1alpha1.TaskReasonSingleMember, "no other member has a copy of the data of %s: if it does not start, restore the cluster (%s)",
		m.Name, advice.Plugin("restore").For(s.Key))
}

// othersFirst advises no restore while another member is ready and could not be asked: it may serve.
func (s *state) othersFirst(m *Member) string {
	if firstOf(s.Members, func(o *Member) bool { return o.Name != m.Name && o.Unknown && o.Pod.Ready }) != nil {
		return "; the others may serve: find out why they can't be asked (" + advice.Plugin("doctor").For(s.Key).With("--live").String() + ")"
	}
	if s.isQuorumDataLost() {
		return ". " + s.adviseRestore()
	}
	return "; bring the others back first (" + advice.Plugin("doctor").For(s.Key).With("--live").String() + "), or restore the cluster if their data is lost"
}

func refuseQuorumUnproven(s *state, m *Member) *Decision {
	return refuse(1, v1alpha1.TaskReasonQuorumAtRisk, "it is not proven that the others are a quorum without %s, because the member list is unknown: %s%s", m.Name, s.Membership.Why, s.othersFirst(m))
}

func refuseNoQuorumWithout(s *state, m *Member) *Decision {
	return refuse(1, v1alpha1.TaskReasonQuorumAtRisk, "%s%s", waitNoQuorumWithout(s, m).Message, s.othersFirst(m))
}

func refuseOwnWrites(s *state, m *Member) *Decision {
	return refuse(21, v1alpha1.TaskReasonSplitCluster, "%s belongs to another cluster than the other members, and may have data that they lack. "+
		"To compare both sides, run %s. If the other members have the data that you need, run %s. The old volume of %s is kept",
		m.Name, advice.Plugin("plan restore").For(s.Key).Quoted(), s.replaceCommand(m).With("--allow-data-loss").Quoted(), m.Name)
}

func refuseSetUnread(*state, *Member) *Decision {
	return refuse(7, v1alpha1.TaskReasonWorkloadNotRead, "the StatefulSet could not be read")
}

func refuseNoSet(*state, *Member) *Decision {
	return refuse(5, v1alpha1.TaskReasonNoStatefulSet, "there is no StatefulSet to create new pods")
}

func refuseRollingUpdate(*state, *Member) *Decision {
	return refuse(2, v1alpha1.TaskReasonRollingUpdate, "the StatefulSet's updateStrategy is RollingUpdate, so its controller replaces pods without checking etcd: set OnDelete before you change the template")
}

func waitTemplateUnseen(*state, *Member) *Decision {
	return wait(7, v1alpha1.TaskReasonTemplateNotSeen, "the StatefulSet's controller has not observed the latest change, so it is unknown which pods are outdated")
}

func refuseSetDeletedByOthers(*state, *Member) *Decision {
	return refuse(8, v1alpha1.TaskReasonNoStatefulSet, "the StatefulSet is missing or being deleted, and not by this task: restore it")
}

func refuseDruidWouldScale(s *state, _ *Member) *Decision {
	return refuse(7, v1alpha1.TaskReasonStatusMembersShort, "Etcd.status.members lists %d of %d members, and etcd-druid would recreate the StatefulSet with that many replicas: wait until it lists all", s.Workload.StatusMembers, s.Wanted)
}

func refuseNoReadinessProbe(*state, *Member) *Decision {
	return refuse(5, v1alpha1.TaskReasonNoReadinessProbe, "the etcd container has no readiness probe, so learners count as ready and a drain could evict a voter: "+
		"first set publishNotReadyAddresses: true in the headless Service, or no member can start again; then add a probe that requests GET /readyz")
}

func refuseLearnersReady(*state, *Member) *Decision {
	return refuse(5, v1alpha1.TaskReasonLearnersReady, "the readiness probe of the etcd container passes for learners, as GET /health and port checks do, so a drain could evict a voter while another member copies its data: request GET /readyz instead")
}

func refuseSeveralBudgets(s *state, _ *Member) *Decision {
	return refuse(5, v1alpha1.TaskReasonTwoDisruptionBudgets, "PodDisruptionBudgets %s select the same pods, so the API server refuses every eviction (kubernetes#75957): keep only one", strings.Join(s.Workload.Budgets, " and "))
}

func refuseBudgetUnknown(s *state, _ *Member) *Decision {
	return refuse(7, v1alpha1.TaskReasonDisruptionBudgetNotKnown, "the number of evictions that PodDisruptionBudget %s allows is unknown", s.Workload.Budgets[0])
}

func refuseBudgetTooTight(s *state, _ *Member) *Decision {
	return refuse(5, v1alpha1.TaskReasonDisruptionBudgetTooTight, "PodDisruptionBudget %s never allows an eviction: set maxUnavailable: 1", s.Workload.Budgets[0])
}

func waitBudgetShared(s *state, _ *Member) *Decision {
	return wait(5, v1alpha1.TaskReasonOtherOperation, "PodDisruptionBudget %s also selects pod %s, and so allows %d evictions at once: waiting until that pod has finished", s.Workload.Budgets[0], s.Workload.BudgetUser, s.Workload.Spare)
}

func refuseBudgetTooLoose(s *state, _ *Member) *Decision {
	return refuse(5, v1alpha1.TaskReasonDisruptionBudgetTooLoose, "PodDisruptionBudget %s allows %d evictions at once, but a cluster of %d members keeps its quorum with at most %d down: set maxUnavailable: 1", s.Workload.Budgets[0], s.Workload.Spare, s.Wanted, s.tolerable())
}

func refuseStillAnswers(_ *state, m *Member) *Decision {
	return refuse(5, v1alpha1.TaskReasonNotFenced, "the kubelet of node %s can't be reached, but %s still answers: switch the node off first", m.Pod.Node, m.Name)
}

func refuseNotFenced(_ *state, m *Member) *Decision {
	return refuse(5, v1alpha1.TaskReasonNotFenced, "node %s can't be reached, so %s may still run there: switch the node off, then taint it with node.kubernetes.io/out-of-service=nodeshutdown:NoExecute or give --fenced", m.Pod.Node, m.Name)
}

func refuseNoClaim(_ *state, m *Member) *Decision {
	return refuse(4, v1alpha1.TaskReasonNoClaims, "%s has no PersistentVolumeClaim to replace: it is missing, or etcd's data directory is on none", m.Name)
}

func refuseStorageUnsupported(s *state, _ *Member) *Decision {
	return refuse(7, v1alpha1.TaskReasonNotSupported, "%s", s.Storage.Unsupported)
}

func refuseStorageImmutable(s *state, _ *Member) *Decision {
	return refuse(5, v1alpha1.TaskReasonImmutable, "%s", s.Storage.Immutable)
}

func refuseClassMissing(s *state, _ *Member) *Decision {
	return refuse(7, v1alpha1.TaskReasonStorageClassMissing, "StorageClass %s does not exist", s.Storage.ClassMissing)
}

func refuseTooSmall(s *state, _ *Member) *Decision {
	return refuse(4, v1alpha1.TaskReasonTooSmall, "%s", s.Storage.TooSmall)
}

func refuseNoFreeVolume(s *state, _ *Member) *Decision {
	return refuse(4, v1alpha1.TaskReasonNoVolume, "%s", s.Storage.NoVolume)
}

func refuseNoKeeper(s *state, _ *Member) *Decision {
	if s.Workload.Druid {
		return refuse(7, v1alpha1.TaskReasonNoKeeper, "not every member is known to have a backup sidecar that holds its Lease, without which one that lost its data "+
			"would start a new cluster: try again when the Leases have holders, some seconds after the members have started; for a roll of volumes use --method copy")
	}
	return refuse(7, v1alpha1.TaskReasonNoKeeper, "nothing adds a member to the cluster again after it lost its data: for a roll of volumes use --method copy; or run etcd with the agent (etcdmember-agent run) or with etcd-druid's backup sidecar")
}

func refuseOldBackup(s *state, _ *Member) *Decision {
	return refuse(4, v1alpha1.TaskReasonBackupNotFresh, "%s", s.Storage.NoBackup)
}

func refuseBadVersion(_ *state, m *Member) *Decision {
	return refuse(10, v1alpha1.TaskReasonKnownBadVersion, "%s runs etcd %s: %s", m.Name, m.Version, KnownBad(m.Version))
}

func refuseMixedVersions(s *state, m *Member) *Decision {
	first := s.find((*Member).reportsVersion)
	return refuse(10, v1alpha1.TaskReasonVersionsMixed, "%s runs etcd %s and %s %s: finish the upgrade first", first.Name, first.Version, m.Name, m.Version)
}

func refuseNoRoom(s *state, m *Member) *Decision {
	cure := "enlarge it with 'roll-volumes --size'"
	if s.Local {
		cure = "make room there, or correct --free-space"
	}
	return refuse(4, v1alpha1.TaskReasonNoRoom, "the volume of %s has %s free, and defragmentation needs %s for a copy of the data: %s", m.Name, bytes(m.Free), roundedUp(room(m.DBInUse)), cure)
}

func refuseLivenessProbe(s *state, m *Member) *Decision {
	return refuse(1, v1alpha1.TaskReasonLivenessProbe, "%s may need %s to defragment %s, and the liveness probe of the etcd container restarts it after %s without an answer: raise the probe's failureThreshold first",
		m.Name, m.defragmentationTime(), bytes(m.DBInUse), s.Workload.LivenessPatience)
}

func refuseBadDefragmentation(_ *state, m *Member) *Decision {
	return refuse(10, v1alpha1.TaskReasonKnownBadVersion, "%s runs etcd %s: %s", m.Name, m.Version, safety.BadDefragmentation(m.Version))
}

func refuseLeftBehind(_ *state, m *Member) *Decision {
	return refuse(2, v1alpha1.TaskReasonNotAMember, "an upgrade is for all members, and the task does not name %s", m.Name)
}

func refuseTemplateUnsupported(s *state, _ *Member) *Decision {
	return refuse(7, v1alpha1.TaskReasonNotSupported, "%s", s.Workload.Template.Problem)
}

func refuseEarlierChange(*state, *Member) *Decision {
	return refuse(6, v1alpha1.TaskReasonOtherRevision, "the StatefulSet's pod template was changed before, and some pods do not have that change: run roll-pods first")
}

func refuseTargetUnknown(*state, *Member) *Decision {
	return refuse(7, v1alpha1.TaskReasonVersionNotKnown, "the image's tag does not say which version of etcd it has: name it with --version")
}

func refuseTargetUnsupported(s *state, _ *Member) *Decision {
	return refuse(10, v1alpha1.TaskReasonNotSupported, "this version of kubectl-etcdmember does not know how to upgrade to etcd %s", safety.Minor(s.Task.Image.Version))
}

func refuseBadTarget(s *state, _ *Member) *Decision {
	return refuse(10, v1alpha1.TaskReasonKnownBadVersion, "etcd %s is no version to upgrade to: %s", s.Task.Image.Version, KnownBad(s.Task.Image.Version))
}

func waitVersionUnknown(_ *state, m *Member) *Decision {
	return wait(7, v1alpha1.TaskReasonVersionNotKnown, "%s does not report its version", m.Name)
}

func refuseOlderVersion(s *state, m *Member) *Decision {
	return refuse(10, v1alpha1.TaskReasonWrongVersion, "%s runs etcd %s, and an upgrade does not go back to %s", m.Name, m.Version, s.Task.Image.Version)
}

func refuseSkippedVersion(_ *state, m *Member) *Decision {
	return refuse(10, v1alpha1.TaskReasonWrongVersion, "%s runs etcd %s, and no minor version can be skipped: upgrade to 3.%d first", m.Name, m.Version, minorNumber(m.Version)+1)
}

func refuseOldPatch(s *state, m *Member) *Decision {
	to := safety.Minor(s.Task.Image.Version)
	return refuse(10, v1alpha1.TaskReasonKnownBadVersion, "%s runs etcd %s: upgrade to %s or a newer patch release before %s", m.Name, m.Version, minorSteps[to].oldest, to)
}

func waitStorageVersion(_ *state, m *Member) *Decision {
	return wait(10, v1alpha1.TaskReasonVersionsMixed, "%s runs etcd %s, and its storage version is %s: the upgrade to %s is not complete", m.Name, m.Version, cmp.Or(m.StorageVersion, "unknown"), safety.Minor(m.Version))
}

func refuseOtherRepository(s *state, _ *Member) *Decision {
	return refuse(0, v1alpha1.TaskReasonOtherRepository, "the image is not of repository %s: another one requires the verb anyImage on etcdmembertasks, "+
		"which ClusterRole etcdmember-operator has", s.Workload.Template.Repository)
}

func refuseRemovedFlags(s *state, _ *Member) *Decision {
	return refuse(10, v1alpha1.TaskReasonFlagsRemoved, "etcd %s does not know %s: remove them in the same change with --remove-flag, and set their successors with --set-flag", safety.Minor(s.Task.Image.Version), strings.Join(s.removedFlags(), ", "))
}

func refuseDuringDowngrade(_ *state, m *Member) *Decision {
	return refuse(2, v1alpha1.TaskReasonDowngradeEnabled, "%s reports that a downgrade to %s is enabled: finish it, or cancel it with 'etcdctl downgrade cancel'", m.Name, m.Downgrade)
}
