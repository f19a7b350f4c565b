package roll

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/membership"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The lists in this file name every rule, and say when it is evaluated. The rules about quorum and membership follow them; the others are
// in rules_*.go, by subject.

// A rule returns nil, or what to do instead: wait, refuse, or another step first. m is the member concerned; nil: the whole cluster.
// The first "when" that holds decides, but all conditions are evaluated (evaluate.go). "pass" ends a rule without a violation, mostly because
// another rule objects. violations*.go have the results, view.go explains the fields, and doc.go has the numbers of the rules.
type rule func(s *state, m *Member) *Decision

// Preflight: asked whenever no member is past its point of no return, so also between two members. All refusals are reported together;
// once the task has begun it waits instead. Moving the leader and archiving disrupt no member, and have no preflight.
var (
	beforeCopy           = []rule{enoughMembers, statefulSetCanBeRecreated, disruptionBudget, volumesCanBeMade, inTask(canBeCopied), inTask(readyInTime)}
	beforeHibernatedCopy = []rule{statefulSetCanBeRecreated, volumesCanBeMade, inTask(canBeCopied)}
	beforePods           = []rule{enoughMembers, statefulSetReplacesPods, disruptionBudget}
	beforeVolumes        = []rule{enoughMembers, statefulSetCanBeRecreated, readinessProbe, disruptionBudget, volumesCanBeMade, each(noKnownBadVersion), each(versionsNotMixed)}
	beforeGrowth         = []rule{statefulSetCanBeRecreated, volumesCanBeMade}
	beforeDefragment     = []rule{enoughMembers, inTask(roomCanBeKnown), inTask(roomToDefragment), inTask(livenessProbeWaits), inTask(defragmentationSafe)}
	beforeUpgrade        = slices.Concat(beforePods, []rule{each(noneLeftBehind), templateCanChange, upgradePath, each(readyForVersion), flagsRemain, each(noDowngrade)})
	// beforeAll follow those of each procedure. They refuse what needs a repair first (repair.go), and ask the gates ahead of the steps (gates.go).
	beforeAll = []rule{clusterIsWhole, inTask(dataIsNotLost), membersMayStop, setMayChange}
	// beforeReplace has neither a recent backup nor the size of the volume: the member is lost already, and waiting makes nothing safer.
	beforeReplace = []rule{othersHoldQuorum, inTask(ownWritesMayGo), statefulSetCanBeRecreated, readinessProbe, disruptionBudget, inTask(nodeFenced), volumesCanBeMade, each(noKnownBadVersion), each(versionsNotMixed)}
	beforeJoin    = slices.Concat(beforeReplace, []rule{inTask(peerURLsKnown)})
)

// Asked in this order right before a step; the first violation counts.
var (
	beforeHarmless    = []rule{membershipSettled, others(settled), quorumNow}                            // a step that disrupts no member
	beforeClusterWide = slices.Concat(beforeHarmless, []rule{each(reachable)})                           // such a step on every member
	beforeOrphaning   = slices.Concat(beforeHarmless, []rule{each(podOutlivesSet)})                      // the StatefulSet is deleted without its pods
	beforeFirstImage  = slices.Concat([]rule{each(healthyForUpgrade)}, beforeHarmless)                   // an upgrade begins
	beforeOwnStrategy = []rule{each(healthyForRollout)}                                                  // the StatefulSet may replace pods again
	beforeNewTemplate = []rule{inTask(updatedPodHealthy)}                                                // one more pod gets the new template
	beforeDisruption  = []rule{membershipSettled, others(settled), claimsFree, quorumWithout, canRejoin} // m is disrupted next
	beforeMember      = slices.Concat(beforeDisruption, []rule{canBegin})                                // m becomes the member in progress
	beforeStop        = slices.Concat(beforeDisruption, []rule{leadershipMoved})                         // m loses its claim, or defragments
	beforeHolding     = slices.Concat([]rule{readyToStop, podComesBack}, beforeStop)                     // m is held down for the last pass of its copy
	beforeEviction    = slices.Concat([]rule{podComesBack}, beforeStop)                                  // m loses its pod
	beforeForce       = slices.Concat([]rule{nodeFenced}, beforeDisruption)                              // m loses its pod without its kubelet
	beforeListChange  = []rule{membershipSettled, others(settled), removable}                            // the stopped m is removed or added
	beforeRestart     = []rule{restartAllowed, disruptionBudget}                                         // a grown volume needs an eviction
	beforeNewImage    = slices.Concat(beforeStop, []rule{finishConfirmed})                               // an upgrade needs an eviction
	beforeDone        = []rule{votesAgain, keptItsData, asBefore, asRequested, soaked, reachesPeers}     // m is done, and the next may begin
)

// afterComparison are asked once the hashes are known. Waiting does not change the hashes, so a violation ends the task.
var afterComparison = []rule{each(mayDiscard), inTask(replacementIsNeeded)}

// The phases of a join, in their order: each returns its next step until it is complete (join.go).
var beforeJoinRelease = []rule{locateData, testNewVolumes, retainForJoin, stopAndHold, becomeLearner, writeLearnerID}

// Rule 1: only a healthy voter counts for the quorum.
func (m *Member) healthy() bool {
	podMayBeGone := !m.Pod.Exists || m.Pod.Unknown || m.Pod.Terminating
	leaving := podMayBeGone || m.ClaimsUnknown || m.dying()
	return membership.Member{
		Unknown: m.Unknown, Answers: m.Answers, Votes: m.Votes, Serves: m.Serves, ListedAsVoter: m.Listed == Voter, Leaving: leaving,
	}.HealthyVoter()
}

// Rule 1: the quorum is that of the current member list, m included, and m may never come back.
func (v *View) neededForQuorum(m *Member) bool {
	return !membership.QuorumWithout(v.healthyWithout(m), v.Membership.Voters)
}

// Rule 9: a single member never loses its data, and is not stopped without permission. Rule 1: the quorum of two members is two.
func enoughMembers(s *state, m *Member) *Decision {
	return when(s.Wanted == 1 && s.proc.replacesData, refuseOnlyCopy).
		when(s.Wanted == 1 && !s.Task.AllowDowntime, refuseDowntime).
		when(s.Wanted == 2, refuseTwoMembers).decide(s, m)
}

// Rules 1 and 9: the others have the data of a broken member, and are a quorum without it. If they are not, a person must act.
func othersHoldQuorum(s *state, _ *Member) *Decision {
	m := s.first()
	if m == nil {
		return nil
	}
	return when(s.Wanted == 1, refuseNoOtherCopy).
		when(s.Wanted == 2 && m.healthy(), refuseTwoMembers).
		when(!s.Membership.Known, refuseQuorumUnproven).
		when(s.neededForQuorum(m), refuseNoQuorumWithout).decide(s, m)
}

// Rule 21: a member that belongs to another cluster gives up what clients wrote to that cluster only with the user's consent.
func ownWritesMayGo(s *state, m *Member) *Decision {
	return when(m.pending() && m.MayHaveOwnWrites && !s.Task.AllowDataLoss, refuseOwnWrites).decide(s, m)
}

// Rule 7: what a step must know of the member was read. This is asked first, also before a member is skipped.
func observed(s *state, m *Member) *Decision {
	return when(m.Pod.Unknown, waitPodUnread).
		when(m.ClaimsUnknown, waitClaimsUnread).
		when(s.proc.needsSizes && m.healthy() && (m.DB < 0 || m.DBInUse < 0), waitSizeUnknown).
		when(s.proc.needsSizes, roomMeasured).decide(s, m)
}

// Rules 2, 7 and 8: the membership is known and whole, and nothing else changes it.
func membershipSettled(s *state, m *Member) *Decision {
	return when(!s.Membership.Known && !s.needsNoQuorum(), waitMembershipUnknown).
		when(s.Membership.Split != "", waitSplitCluster).
		when(s.Operation != "", waitOtherOperation).
		when(len(s.Membership.Strangers) > 0, waitStrangers).decide(s, m)
}

// Rule 2: the member has its data, keeps it, and has no alarm that holds up the task.
func settled(s *state, m *Member) *Decision {
	noClaim := s.proc.replacesData && !m.ClaimsUnknown && len(m.Claims) == 0
	return when(m.Listed == NotListed && s.onlyAdds(), pass).
		when(m.Listed == Learner || m.Listed == UnstartedLearner, waitLearner).
		when(m.Listed == Unstarted, waitUnstarted).
		when(m.Wanted && m.Listed == NotListed && s.Membership.Known, waitUnlisted).
		when(m.Listed != NotListed && m.dying(), waitLosesData).
		when(m.Wanted && (m.unbound() || noClaim), waitNoVolume).
		when(s.proc.replacesData && m.Wanted && !m.healthy() && m.fresh(), waitNewVolume).
		when(len(s.otherAlarms(m)) > 0, waitAlarm).decide(s, m)
}

// Rule 1, for steps that disrupt no member.
func quorumNow(s *state, m *Member) *Decision {
	return when(s.healthyVoters() < s.Membership.Quorum() && !s.needsNoQuorum(), waitNoQuorum).decide(s, m)
}

// Rule 7: the member answers.
func reachable(s *state, m *Member) *Decision {
	return when(m.Listed != NotListed && !m.Answers, waitUnhealthy).decide(s, m)
}

// Rule 1: without m, the healthy voters still are a quorum, unless rule 9 permits downtime. Rule 7: the leader is known.
func quorumWithout(s *state, m *Member) *Decision {
	return when(s.Wanted == 1 && s.Task.AllowDowntime && !s.proc.replacesData, pass).
		when(s.needsNoQuorum(), pass).
		when(s.neededForQuorum(m), waitNoQuorumWithout).
		when(s.Membership.Leader == "", waitLeaderUnknown).decide(s, m)
}

// Rule 7: a member that does the work itself is healthy. Rule 3: the leader begins only if another member can take over.
func canBegin(s *state, m *Member) *Decision {
	return when(s.proc.asksMember && !m.healthy() && !m.OutOfRoom, waitUnhealthy).
		when(s.leads(m) && s.transferee(m) == nil && !s.doomed(m), waitNoTransferee).decide(s, m)
}

// Rule 3: a member gives up leadership before it is stopped: to one that the task will not stop, or else to any, to avoid an election.
func leadershipMoved(s *state, m *Member) *Decision {
	transferee, fit := s.transferee(m), s.anyFit(m)
	if d := each(reachesPeers)(s, m); d != nil && s.leads(m) {
		return d // they serve only through this leader
	}
	return when(!s.leads(m), pass).
		when(transferee != nil, transferTo(transferee)).
		when(!s.pastPointOfNoReturn(m) && s.othersPending(m) && !s.proc.copies, postpone). // a copy that has begun is not thrown away
		when(fit != nil, transferTo(fit)).
		when(otherwise, waitNoTransferee).decide(s, m)
}

// Rules 2, 7 and 8: the member is a healthy voter of this cluster again, with a new ID if it lost its data, and there is no learner.
func votesAgain(s *state, m *Member) *Decision {
	return when(!m.healthy(), waitRejoining).
		when(s.Membership.Split != "", waitSplitCluster).
		when(s.proc.replacesData && m.Record.OldID != "" && m.ID == m.Record.OldID, waitSameID).
		when(s.Membership.Learners > 0, waitAnyLearner).decide(s, m)
}

// Rule 12: a read proves only the way to the leader. Members with wrong peer settings serve through an old leader, and can't reach each other.
func reachesPeers(s *state, m *Member) *Decision {
	misses := func(a, b *Member) bool {
		return a.Name != s.Membership.Leader && a.ActivePeers != nil && !slices.Contains(a.ActivePeers, b.ID)
	}
	other := s.find(func(o *Member) bool { return o != m && misses(m, o) && misses(o, m) })
	if other == nil || s.Task.Desired == v1alpha1.DesiredAborted {
		return nil
	}
	return wait(12, v1alpha1.TaskReasonRejoining, "%s and %s can't reach each other, so do not restart the leader: correct their peer URLs in the member list "+
		"(etcdctl member update), or correct the peer settings and certificates, and delete the pods that have wrong ones, one at a time", m.Name, other.Name)
}

// Rule 6: the member got what the task requests, so the task would not replace it again.
func asRequested(s *state, m *Member) *Decision {
	return when((s.proc.replacesData || s.proc.copies) && m.wrongClaim() != nil, refuseWrongVolume).
		when(s.proc.newTemplate && !m.Pod.Current, refuseWrongTemplate).decide(s, m)
}

// Rule 2: the member has voted without a break for the task's soak time. Before the next member stops, that time counts from when a new pod is
// ready, because a start script may run a temporary etcd until then.
func soaked(s *state, m *Member) *Decision {
	newPod := s.proc.copies || s.proc.newTemplate || s.proc.replacesData
	// A task that is to pause or end still finishes its member, and must not wait for a pod that may never be ready.
	anotherFollows := s.othersPending(m) && s.Task.Desired == v1alpha1.DesiredRun
	// Under NOSPACE the usual probes fail for every member.
	unready := m.Pod.Exists && !m.Pod.Ready && !s.full()
	return when(m.Record.VotingSince.After(s.Now), restartSoak).
		when(m.Record.VotingSince.IsZero() && newPod && unready && anotherFollows, waitPodReady).
		when(m.Record.VotingSince.IsZero(), beginSoak).
		when(s.Now.Sub(m.Record.VotingSince) < s.Task.Soak, waitSoaking).decide(s, m)
}

// Rule 8: members whose data differ are not repaired, and not upgraded. Asked after each comparison.
func dataEqual(s *state, m *Member) *Decision {
	return when(s.Task.Unequal != "", refuseDataDiffers).decide(s, m)
}
