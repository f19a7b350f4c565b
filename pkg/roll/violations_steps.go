package roll

import (
	"cmp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The reasons and messages of the rules that are asked before a step.

func waitPodUnread(_ *state, m *Member) *Decision {
	return wait(7, v1alpha1.TaskReasonPodNotRead, "the pod of %s could not be read", m.Name)
}

func waitClaimsUnread(_ *state, m *Member) *Decision {
	return wait(7, v1alpha1.TaskReasonClaimsNotRead, "the claims of %s could not be read", m.Name)
}

func waitSizeUnknown(_ *state, m *Member) *Decision {
	return wait(7, v1alpha1.TaskReasonSizeNotKnown, "the size in use of the database of %s is unknown", m.Name)
}

func waitRestartByHand(*state, *Member) *Decision {
	return wait(9, v1alpha1.TaskReasonSingleMember, "the volume is expanded, and its file system grows when the only member's pod restarts: restart it when downtime is acceptable")
}

func waitSetUnread(_ *state, m *Member) *Decision {
	return wait(7, v1alpha1.TaskReasonWorkloadNotRead, "the StatefulSet that recreates the pod of %s could not be read", m.Name)
}

func waitNoSet(_ *state, m *Member) *Decision {
	return wait(5, v1alpha1.TaskReasonNoStatefulSet, "there is no StatefulSet to recreate the pod of %s: restore it", m.Name)
}

func waitMembershipUnknown(s *state, _ *Member) *Decision {
	if s.Wanted == 1 && s.proc.copies {
		return wait(7, v1alpha1.TaskReasonMembershipNotKnown, "the only member does not answer. If it crashes on a full volume, "+
			"a task with a larger --size copies it. The cause: %s", s.Membership.Why)
	}
	return wait(7, v1alpha1.TaskReasonMembershipNotKnown, "the member list is unknown: %s", s.Membership.Why)
}

func waitSplitCluster(s *state, _ *Member) *Decision {
	return wait(8, v1alpha1.TaskReasonSplitCluster, "members belong to different clusters: %s", s.Membership.Split)
}

func waitOtherOperation(s *state, _ *Member) *Decision {
	return wait(2, v1alpha1.TaskReasonOtherOperation, "%s", s.Operation)
}

func waitStrangers(s *state, _ *Member) *Decision {
	next := "After a scale-in, wait until they are removed"
	if s.hasReallyBegun() {
		next = "After a scale-in, abort the task, because the controller does not remove members while a task runs"
	}
	return wait(2, v1alpha1.TaskReasonStrangers, "the member list has members without a desired pod: %s. %s. If they stay, use remove-member",
		strings.Join(s.Membership.Strangers, ", "), next)
}

func waitLearner(_ *state, m *Member) *Decision {
	return wait(2, v1alpha1.TaskReasonLearnerPresent, "%s is still a learner", m.Name)
}

func waitUnstarted(_ *state, m *Member) *Decision {
	return wait(2, v1alpha1.TaskReasonMemberUnstarted, "%s was added to the cluster and has never started", m.Name)
}

func waitUnlisted(_ *state, m *Member) *Decision {
	return wait(2, v1alpha1.TaskReasonMemberMissing, "%s is not in the membership", m.Name)
}

func waitLosesData(_ *state, m *Member) *Decision {
	return wait(2, v1alpha1.TaskReasonClaimTerminating, "a claim of %s is being deleted, so the member is about to lose its data", m.Name)
}

func waitNoVolume(_ *state, m *Member) *Decision {
	return wait(2, v1alpha1.TaskReasonVolumeNotBound, "%s has no volume, and so no data", m.Name)
}

func waitNewVolume(_ *state, m *Member) *Decision {
	return wait(2, v1alpha1.TaskReasonNewVolume, "%s has a new volume and may not have copied its data yet: it %s", m.Name, m.unhealthyReason())
}

func waitAlarm(s *state, m *Member) *Decision {
	return wait(2, v1alpha1.TaskReasonAlarm, "%s has alarm %s", m.Name, strings.Join(s.otherAlarms(m), ", "))
}

func waitNoQuorum(s *state, _ *Member) *Decision {
	return wait(1, v1alpha1.TaskReasonQuorumAtRisk, "%d of %d voters are healthy, and quorum is %d", s.healthyVoters(), s.Membership.Voters, s.Membership.Quorum())
}

func waitUnhealthy(_ *state, m *Member) *Decision {
	return wait(7, v1alpha1.TaskReasonMemberUnhealthy, "%s %s", m.Name, m.unhealthyReason())
}

func refuseSetRecreated(s *state, _ *Member) *Decision {
	return refuse(6, v1alpha1.TaskReasonSetRecreated, "the StatefulSet was recreated during the task with other settings (%s): update the manifest where it is managed, such as a GitOps tool, and start a new task", s.Workload.Wrong)
}

func waitPodBeforeOrphaning(_ *state, m *Member) *Decision {
	return wait(2, v1alpha1.TaskReasonPodMissing, "%s has no pod, and would not get one while the StatefulSet is recreated", m.Name)
}

func waitNotAdopted(_ *state, m *Member) *Decision {
	return wait(5, v1alpha1.TaskReasonAdopting, "the StatefulSet has not yet adopted the pod of %s", m.Name)
}

func waitUnhealthyBeforeUpgrade(s *state, m *Member) *Decision {
	return wait(1, v1alpha1.TaskReasonMemberUnhealthy, "before an upgrade all members must be healthy, but %s %s", m.Name, s.unhealthyReason(m))
}

func waitUnhealthyBeforeRollout(s *state, m *Member) *Decision {
	return wait(2, v1alpha1.TaskReasonOtherRevision, "the StatefulSet's template was changed, and its own update strategy would replace pods at once while %s %s: repair that member, undo the change, or set updateStrategy yourself", m.Name, s.unhealthyReason(m))
}

func waitUpdatedPodUnhealthy(s *state, m *Member) *Decision {
	return wait(2, v1alpha1.TaskReasonUpdatedPodUnhealthy, "%s runs the new template, and %s", m.Name, s.unhealthyReason(m))
}

func waitClaimGoesWithPod(_ *state, m *Member) *Decision {
	return wait(4, v1alpha1.TaskReasonClaimTerminating, "a claim of %s is being deleted, and its data would be lost with the pod", m.Name)
}

func waitClaimBlocked(_ *state, m *Member) *Decision {
	c := m.blockedClaim()
	return wait(5, v1alpha1.TaskReasonClaimInUse, "claim %s of %s is also held by %s, and would stay after its deletion: remove that first", c.Name, m.Name, c.Held)
}

func waitNoQuorumWithout(s *state, m *Member) *Decision {
	var reasons []string
	for i := range s.Members {
		if o := &s.Members[i]; o.Name != m.Name && !o.healthy() && (o.Wanted || o.Listed != NotListed) {
			reasons = append(reasons, o.Name+" "+o.unhealthyReason())
		}
	}
	return wait(1, v1alpha1.TaskReasonQuorumAtRisk, "without %s, %d of %d voters would be healthy, and quorum is %d%s", m.Name, s.healthyWithout(m), s.Membership.Voters, s.Membership.Quorum(), list(": ", reasons))
}

func waitLeaderUnknown(*state, *Member) *Decision {
	return wait(7, v1alpha1.TaskReasonLeaderNotKnown, "no healthy member reports itself as leader")
}

func waitCannotRejoin(s *state, m *Member) *Decision {
	down, old := s.otherDown(m), s.find((*Member).addsOnlyIfAllUp)
	return wait(10, v1alpha1.TaskReasonKnownBadVersion, "%s %s, and etcd %s of %s adds no member while another one is down (etcd#21641), so %s could not rejoin: bring %s back, or upgrade to 3.5.30, 3.6.11 or newer first",
		down.Name, down.unhealthyReason(), old.Version, old.Name, m.Name, down.Name)
}

// transferTo is the step that moves leadership from the member concerned to another.
func transferTo(to *Member) rule {
	return func(_ *state, m *Member) *Decision {
		return act(Step{Name: TransferLeader, Member: m.Name, To: to.Name}, "transfer leadership from %s to %s", m.Name, to.Name)
	}
}

func postpone(_ *state, m *Member) *Decision {
	return act(Step{Name: PostponeMember, Member: m.Name}, "%s became the leader, so the other members come first", m.Name)
}

func waitNoTransferee(_ *state, m *Member) *Decision {
	return wait(3, v1alpha1.TaskReasonNoHeir, "%s is the leader, and no other voter can take over: it must be healthy, without alarms, and done or not part of the task", m.Name)
}

func waitUnconfirmed(s *state, m *Member) *Decision {
	d := wait(6, v1alpha1.TaskReasonFinishNotConfirmed, "%s is the last member with etcd %s, and there is no way back to the old image after its upgrade, nor after a restart of its pod: test the cluster, then run '%s', or go back with 'rollout abort'",
		m.Name, cmp.Or(m.Version, "of the old version"), advice.Plugin("rollout finish").For(s.Key))
	d.Step = Step{Name: AwaitFinish, Member: m.Name, Message: "wait until you confirm with 'rollout finish': after the last member there is no way back to the old image"}
	return d
}

func waitRejoining(s *state, m *Member) *Decision {
	return s.unsteady(m, v1alpha1.TaskReasonRejoining, "%s %s", m.Name, s.unhealthyReason(m))
}

func waitSameID(_ *state, m *Member) *Decision {
	return wait(7, v1alpha1.TaskReasonSameID, "%s has a new volume but its old member ID %s: it was not added to the cluster again", m.Name, m.ID)
}

func waitAnyLearner(*state, *Member) *Decision {
	return wait(2, v1alpha1.TaskReasonLearnerPresent, "the cluster has a learner")
}

func refuseWrongVolume(_ *state, m *Member) *Decision {
	c := m.wrongClaim()
	return refuse(6, v1alpha1.TaskReasonWrongVolume, "the new claim %s of %s is not as requested: %s; the StatefulSet was changed during the task", c.Name, m.Name, c.Wrong)
}

func refuseWrongTemplate(_ *state, m *Member) *Decision {
	return refuse(6, v1alpha1.TaskReasonWrongRevision, "the new pod of %s is not from the newest template: the StatefulSet was changed during the task", m.Name)
}

func restartSoak(_ *state, m *Member) *Decision {
	return act(Step{Name: RestartSoak, Member: m.Name}, "the task's record has %s healthy since a time in the future, so the clock that wrote it was wrong: the soak starts again", m.Name)
}

func waitPodReady(_ *state, m *Member) *Decision {
	return wait(0, v1alpha1.TaskReasonRejoining, "%s votes again, but its pod is not ready yet", m.Name)
}

func beginSoak(_ *state, m *Member) *Decision {
	return act(Step{Name: BeginSoak, Member: m.Name}, "%s is a healthy voter again", m.Name)
}

func waitSoaking(s *state, m *Member) *Decision {
	return wait(0, v1alpha1.TaskReasonSoaking, "%s is a healthy voter, and must stay one for %s", m.Name, s.Task.Soak)
}

func refuseDataDiffers(s *state, _ *Member) *Decision {
	return refuse(8, v1alpha1.TaskReasonDataDiffers, "%s", s.Task.Unequal)
}
