package precondition

import (
	"errors"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/repair"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/memberchange"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// checkNotScaling waits while etcd-druid adds or removes members.
func checkNotScaling(s *state.State, _ *view.Member) *decision.Decision {
	if s.Scaling {
		return awaitOtherOperation(s)
	}
	return nil
}

// checkMembersAreRequested requires that the workload requests all members of the task. After a scale-in, nothing would recreate the pod of a
// member that the task stops.
func checkMembersAreRequested(s *state.State, _ *view.Member) *decision.Decision {
	if s.IsHibernatedCopy() {
		// A hibernated cluster requests no members, but its PVCs can still be copied.
		return nil
	}
	if s.Wanted == 0 {
		if s.Workload.Set == view.SetAbsent && !s.Workload.Druid {
			return decision.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonNoStatefulSet, "there is no StatefulSet. Recreate the StatefulSet from your manifest, and run the command again. Do not delete any pod or PVC")
		}
		return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNotRunning, "the desired number of members is unknown or zero. Check the replicas of the StatefulSet or Etcd resource. Run the command again when the cluster is running")
	}
	for _, m := range s.Members {
		if m.Task && !m.Wanted {
			d := decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNotAMember, "%s is not among the replicas of the StatefulSet or Etcd resource", m.Name)
			if s.Task.Begun {
				d.Message += " any more. Abort the task, or scale out again"
			} else {
				d.Message += ". Check the member's name and spec.replicas, and run the command again with the name of a current replica"
			}
			return d
		}
	}
	return nil
}

// checkClusterIsNotSplit refuses a new task that would stop pods while a member belongs to another cluster.
func checkClusterIsNotSplit(s *state.State, _ *view.Member) *decision.Decision {
	// A running task, or a task that stops no pods, is left to checkMembershipIsStable. For any other task, AddAdvice turns the wait below into a
	// refusal.
	if s.Membership.Split == "" || s.Task.Begun || !s.HasEffect(state.RestartsPods) {
		return nil
	}
	return repair.AddAdvice(s, awaitEndOfSplit(s))
}

// checkMembershipIsStable requires that the member list is known, that the cluster is not split, and that nothing else changes the membership (rules
// 2, 7 and 8).
func checkMembershipIsStable(s *state.State, _ *view.Member) *decision.Decision {
	switch {
	case !s.Membership.Known && !needsNoQuorum(s):
		if s.Wanted == 1 && s.HasEffect(state.CopiesVolumes) {
			return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonMembershipNotKnown, "the only member does not respond. "+
				"If the member crashes because its volume is full, a task with a larger --size can still copy the volume. The cause: %s", s.Membership.Why)
		}
		return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonMembershipNotKnown, "the member list is unknown: %s", s.Membership.Why)
	case s.Membership.Split != "":
		return awaitEndOfSplit(s)
	case s.Operation != "":
		return awaitOtherOperation(s)
	case len(s.Membership.Strangers) > 0:
		// A voter without a pod raises the size of the quorum and cannot vote. Its removal would be a second change of the membership.
		next := "After a scale-in, wait until they are removed"
		if s.HasReallyBegun() {
			next = "After a scale-in, abort the task, because the controller does not remove members while a task runs"
		}
		return decision.Wait(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonStrangers,
			"the member list has members without a desired pod: %s. %s. If such a member stays in the list, and is permanently gone, run %s",
			strings.Join(s.Membership.Strangers, ", "), next, advice.Plugin("remove-member").For(s.Key).With("MEMBER").Quoted())
	}
	return nil
}

func awaitEndOfSplit(s *state.State) *decision.Decision {
	return decision.Wait(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonSplitCluster, "members belong to different clusters: %s", s.Membership.Split)
}

func awaitOtherOperation(s *state.State) *decision.Decision {
	return decision.Wait(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonOtherOperation, "%s", s.Operation)
}

// checkOtherMembersAreStable requires that another member is a listed voter that has started. That member must have its data, must not be
// about to lose the data, and must have no alarm that blocks the task.
func checkOtherMembersAreStable(s *state.State, m *view.Member) *decision.Decision {
	noClaim := s.HasEffect(state.ReplacesData) && !m.ClaimsUnknown && len(m.Claims) == 0 && !m.Serves
	switch {
	case m.Listed == view.NotListed && canOnlyAdd(s), s.MayRepairBefore(m) && len(s.ListBlockingAlarms(m)) == 0:
		return nil
	case m.Listed == view.Learner || m.Listed == view.UnstartedLearner:
		return decision.Wait(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonLearnerPresent, "%s is still a learner", m.Name)
	case m.Listed == view.Unstarted:
		return decision.Wait(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonMemberUnstarted, "%s was added to the cluster and has never started", m.Name)
	case m.Wanted && m.Listed == view.NotListed && s.Membership.Known:
		return decision.Wait(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonMemberMissing, "%s is not in the member list", m.Name)
	case m.Listed != view.NotListed && member.HasTerminatingClaim(m):
		return decision.Wait(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonClaimTerminating,
			"a PVC of %s is being deleted, so the member is about to lose its data", m.Name)
	case m.Wanted && (member.HasUnboundClaim(m) || noClaim):
		return decision.Wait(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonVolumeNotBound, "%s has no volume, and so no data", m.Name)
	case s.HasEffect(state.ReplacesData) && m.Wanted && !member.IsHealthyVoter(m) && member.HasFreshClaim(m):
		// Two members must never be without data at the same time, even if a large cluster would keep its quorum.
		return decision.Wait(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonNewVolume,
			"%s has a new volume and may not have copied its data yet. The member %s", m.Name, member.ExplainUnhealthy(m))
	case len(s.ListBlockingAlarms(m)) > 0:
		return decision.Wait(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonAlarm, "%s has alarm %s", m.Name, strings.Join(s.ListBlockingAlarms(m), ", "))
	}
	return nil
}

// canOnlyAdd reports whether the task has no member left to remove from the member list. Other unlisted members do not block such a task, because two
// unlisted members would otherwise wait for each other forever.
func canOnlyAdd(s *state.State) bool {
	return s.Storage.Join == view.JoinByTask && s.Find(func(m *view.Member) bool { return m.Task && m.Listed != view.NotListed && !m.Join.Added }) == nil
}

// checkPeerURLsAreKnown requires that the task knows the peer URLs with which it will add the member (rules 7 and 13).
func checkPeerURLsAreKnown(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case !member.IsPending(m) || !s.Membership.Known:
		return nil
	case len(m.Join.PeerURLs) == 0:
		return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonPeerURLsUnknown,
			"%s is not in the member list, and its peer URLs cannot be derived from the other members' URLs. Add the member with '%s', and run the command again. "+
				"For URL, use the member's --initial-advertise-peer-urls",
			m.Name, advice.Etcdctl("member add", m.Name).With("--learner --peer-urls URL"))
	}
	return nil
}

// checkMemberIsRemovable requires that no process runs with the member's ID, and that the other members form a quorum (rules 1 and 11).
func checkMemberIsRemovable(s *state.State, m *view.Member) *decision.Decision {
	err := memberchange.Removal{Runs: m.Answers, QuorumWithout: !s.IsNeededForQuorum(m)}.Check()
	switch {
	case errors.Is(err, memberchange.ErrRuns):
		return decision.Wait(safety.RuleOneHistory, v1alpha1.TaskReasonPodTerminating, "%s still responds, although its pod has stopped", m.Name)
	case err != nil:
		return awaitQuorumWithout(s, m)
	case s.Membership.Leader == "":
		// etcd cannot commit a change of the member list without a leader.
		return decision.AwaitLeader()
	}
	return nil
}
