package roll

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A rule returns nil, or what to do instead: wait, refuse, or another step first. m is the member concerned; nil: the whole cluster.
// All conditions of a rule's cases are evaluated, and the first that holds decides (ask.go). objections*.go have the results, view.go
// explains the fields, and doc.go the numbers of the rules and what the order of steps ensures.
type rule func(s *state, m *Member) *Decision

// Preflight: asked whenever no member is past its point of no return, so also between two members. All refusals are reported together;
// once the task has begun it waits instead. Moving the leader and archiving disrupt no member, and have no preflight.
var (
	beforePods       = []rule{enoughMembers, statefulSetReplacesPods, readinessProbe, disruptionBudget}
	beforeVolumes    = []rule{enoughMembers, statefulSetCanBeRecreated, readinessProbe, disruptionBudget, volumesCanBeMade, each(noKnownBadVersion), each(versionsNotMixed)}
	beforeGrowth     = []rule{statefulSetCanBeRecreated, volumesCanBeMade}
	beforeDefragment = []rule{enoughMembers, inTask(roomToDefragment), inTask(livenessProbeWaits), inTask(defragmentationSafe)}
	beforeUpgrade    = slices.Concat(beforePods, []rule{each(noneLeftBehind), templateCanChange, upgradePath, each(readyForVersion), flagsRemain, each(noDowngrade)})
	// beforeReplace has neither a recent backup nor the size of the volume: the member is lost already, and waiting makes nothing safer.
	beforeReplace = []rule{othersHoldQuorum, statefulSetCanBeRecreated, readinessProbe, disruptionBudget, inTask(nodeFenced), volumesCanBeMade, each(noKnownBadVersion), each(versionsNotMixed)}
)

// Asked in this order right before a step; the first objection counts.
var (
	beforeHarmless    = []rule{membershipSettled, others(settled), quorumNow}                            // a step that disrupts no member
	beforeClusterWide = slices.Concat(beforeHarmless, []rule{each(reachable)})                           // such a step on every member
	beforeDisruption  = []rule{membershipSettled, others(settled), claimsFree, quorumWithout, canRejoin} // m is disrupted next
	beforeStop        = slices.Concat(beforeDisruption, []rule{leadershipMoved})                         // m loses its claim, or defragments
	beforeEviction    = slices.Concat([]rule{podComesBack}, beforeStop)                                  // m loses its pod
	beforeForce       = slices.Concat([]rule{nodeFenced}, beforeDisruption)                              // m loses its pod without its kubelet
	beforeRestart     = []rule{restartAllowed, readinessProbe, disruptionBudget}                         // a grown volume needs an eviction
	beforeNewImage    = slices.Concat(beforeStop, []rule{finishConfirmed})                               // an upgrade needs an eviction
	beforeDone        = []rule{votesAgain, asRequested, soaked}                                          // m is done, and the next may begin
)

// Rule 1: a member counts for the quorum if it votes, by its own status and by the member list, has answered a linearizable read, and is
// not about to lose its pod or its data. What is not known is not healthy.
func (m *Member) healthy() bool {
	return m.Listed == Voter && m.Answers && m.Votes && m.Serves && !m.Unknown &&
		m.Pod.Exists && !m.Pod.Unknown && !m.Pod.Terminating && !m.ClaimsUnknown && !m.dying()
}

// Rule 1: the quorum is that of the current member list, m included, and m may never come back.
func (v *View) neededForQuorum(m *Member) bool { return v.healthyWithout(m) < v.Membership.Quorum() }

// Rule 9: a single member never loses its data, and is not stopped without permission. Rule 1: the quorum of two members is two.
func enoughMembers(s *state, m *Member) *Decision {
	return cases{
		{s.Wanted == 1 && s.proc.replacesData, refuseOnlyCopy},
		{s.Wanted == 1 && !s.Task.AllowDowntime, refuseDowntime},
		{s.Wanted == 2, refuseTwoMembers},
	}.decide(s, m)
}

// Rules 1 and 9: the others have the data of a broken member, and are a quorum without it. If they are not, a person must act.
func othersHoldQuorum(s *state, _ *Member) *Decision {
	m := s.first()
	if m == nil {
		return nil
	}
	return cases{
		{s.Wanted == 1, refuseNoOtherCopy},
		{s.Wanted == 2 && m.healthy(), refuseTwoMembers},
		{!s.Membership.Known, refuseQuorumUnproven},
		{s.neededForQuorum(m), refuseNoQuorumWithout},
	}.decide(s, m)
}

// Rules 2, 4 and 5: only the task replaces pods. A pod that is deleted comes back, from the newest template, and with its data.
func statefulSetReplacesPods(s *state, _ *Member) *Decision {
	w, claimless := &s.Workload, s.find(func(m *Member) bool { return m.Task && m.lacksClaims() })
	return cases{
		{w.Set == SetUnknown, refuseSetUnread},
		{w.Set != SetPresent, refuseNoSet},
		{!w.Parallel, refuseOrderedReady},
		{w.RollingUpdate && s.anyOutdated(), refuseRollingUpdate},
		{claimless != nil, refuseDataInPod},
		{!w.Seen, waitTemplateUnseen},
	}.decide(s, claimless)
}

// Rules 7 and 8: claim templates are changed by making the StatefulSet again, but never one that somebody else has deleted.
func statefulSetCanBeRecreated(s *state, m *Member) *Decision {
	w := &s.Workload
	return cases{
		{w.Set == SetUnknown, refuseSetUnread},
		{w.Set != SetPresent && !w.Orphaned, refuseSetDeletedByOthers},
		{w.Druid && !w.Right && !w.recreated() && w.StatusMembers != s.Wanted, refuseDruidWouldScale},
	}.decide(s, m)
}

// Rule 5: a member that does not vote is not ready, so that a drain evicts no second one.
func readinessProbe(s *state, m *Member) *Decision {
	return cases{
		{s.Workload.Set == SetUnknown, pass}, // another rule reports that
		{!s.Workload.ReadinessProbe, refuseNoReadinessProbe},
		{s.Workload.LearnersReady && s.proc.replacesData, refuseLearnersReady},
	}.decide(s, m)
}

// Rule 5: exactly one PodDisruptionBudget, which never allows more evictions than the quorum can spare.
func disruptionBudget(s *state, m *Member) *Decision {
	w := &s.Workload
	return cases{
		{w.Set == SetUnknown || s.Wanted < 3, pass}, // fewer members have none to spare: see enoughMembers and quorumWithout
		{len(w.Budgets) == 0, refuseNoBudget},
		{len(w.Budgets) > 1, refuseSeveralBudgets},
		{w.Spare < 0, refuseBudgetUnknown},
		{w.Spare == 0, refuseBudgetTooTight},
		{w.Spare > s.tolerable() && w.BudgetUser != "", waitBudgetShared},
		{w.Spare > s.tolerable(), refuseBudgetTooLoose},
	}.decide(s, m)
}

// Rule 5: no second etcd starts beside one that may still run on an unreachable node.
func nodeFenced(s *state, m *Member) *Decision {
	return cases{
		{m.Pod.Lost && m.Answers, refuseStillAnswers},
		{m.Pod.Lost && !m.Pod.Fenced && !s.Task.Fenced, refuseNotFenced},
	}.decide(s, m)
}

// Rules 4, 5 and 7: the new volumes can be made and are large enough. A member that gets an empty one can rejoin, and backups are recent.
func volumesCanBeMade(s *state, _ *Member) *Decision {
	claimless := s.find(func(m *Member) bool { return m.pending() && m.lacksClaims() })
	return cases{
		{claimless != nil, refuseNoClaim},
		{s.Storage.Unsupported != "", refuseStorageUnsupported},
		{s.Storage.Immutable != "", refuseStorageImmutable},
		{s.Storage.ClassMissing != "", refuseClassMissing},
		{s.Storage.TooSmall != "", refuseTooSmall},
		{!s.proc.replacesData, pass},
		{s.Storage.NoVolume != "", refuseNoFreeVolume},
		{s.Workload.Keeper == "", refuseNoKeeper},
		{s.Storage.NoBackup != "", refuseOldBackup},
	}.decide(s, claimless)
}

// Rule 10: no version that corrupts the membership when members are removed and promoted.
func noKnownBadVersion(s *state, m *Member) *Decision {
	return cases{{m.Wanted && KnownBad(m.Version) != "", refuseBadVersion}}.decide(s, m)
}

// Rule 10: members with different minor versions are not added or removed.
func versionsNotMixed(s *state, m *Member) *Decision {
	first := s.find((*Member).reportsVersion)
	return cases{{m.reportsVersion() && m != first && !sameMinor(m.Version, first.Version), refuseMixedVersions}}.decide(s, m)
}

// Rule 4: defragmentation writes a copy, which must fit the volume.
func roomToDefragment(s *state, m *Member) *Decision {
	return cases{{s.willDefragment(m) && m.Free >= 0 && m.Free < room(m.DBInUse), refuseNoRoom}}.decide(s, m)
}

// Rule 1: the kubelet does not restart a member that defragments. It answers no liveness probe meanwhile.
func livenessProbeWaits(s *state, m *Member) *Decision {
	patience := s.Workload.LivenessPatience
	return cases{{s.willDefragment(m) && patience != 0 && m.defragmentationTime() > patience, refuseLivenessProbe}}.decide(s, m)
}

// Rule 10: a member that is killed while it defragments must not apply requests twice when it starts again.
func defragmentationSafe(s *state, m *Member) *Decision {
	return cases{{badDefragmentation(m.Version) != "", refuseBadDefragmentation}}.decide(s, m)
}

// Rule 2: no member stays behind with the old version. One that is added after the image was changed has the new one.
func noneLeftBehind(s *state, m *Member) *Decision {
	return cases{{m.Wanted && !m.Task && !s.Task.Image.Recorded, refuseLeftBehind}}.decide(s, m)
}

// Rules 6 and 7: image and flags can be changed, and nothing else changes with them.
func templateCanChange(s *state, m *Member) *Decision {
	return cases{
		{s.Workload.Set != SetPresent, pass}, // statefulSetReplacesPods objects
		{s.Workload.Template.Problem != "", refuseTemplateUnsupported},
		{!s.Task.Image.Recorded && s.Workload.Template.State != model.TemplateNew && s.anyOutdated(), refuseEarlierChange},
	}.decide(s, m)
}

// Rules 7 and 10: the new version is known and sound, and every member can reach it.
func upgradePath(s *state, m *Member) *Decision {
	return cases{
		{s.Task.Image.Version == "", refuseTargetUnknown},
		{!knownTarget(s.Task.Image.Version), refuseTargetUnsupported},
		{KnownBad(s.Task.Image.Version) != "", refuseBadTarget},
		{otherwise, each(oneMinorVersion)},
	}.decide(s, m)
}

// Rule 10: etcd is upgraded by one minor version at a time, and does not go back.
func oneMinorVersion(s *state, m *Member) *Decision {
	return cases{
		{!m.Wanted || !m.Answers, pass}, // checkAll waits until it answers
		{m.Version == "", waitVersionUnknown},
		{s.minorsBehind(m) < 0, refuseOlderVersion},
		{s.minorsBehind(m) > 1, refuseSkippedVersion},
	}.decide(s, m)
}

// Rule 10: the member runs a patch release from which the new version starts, and has converted its data.
func readyForVersion(s *state, m *Member) *Decision {
	return cases{
		{!m.Wanted || !m.Answers || s.minorsBehind(m) != 1, pass},
		{patchTooOld(m.Version, s.Task.Image.Version), refuseOldPatch},
		{minorNumber(m.Version) >= 6 && !s.Task.Image.Recorded && !sameMinor(m.StorageVersion, m.Version), waitStorageVersion},
	}.decide(s, m)
}

// Rule 10: the new version knows all flags: it would not start with another one.
func flagsRemain(s *state, m *Member) *Decision {
	return cases{{len(s.removedFlags()) > 0, refuseRemovedFlags}}.decide(s, m)
}

// Rule 2: no downgrade is in progress.
func noDowngrade(s *state, m *Member) *Decision {
	return cases{{m.Downgrade != "", refuseDuringDowngrade}}.decide(s, m)
}

// Rule 7: what a step must know of the member was read. This is asked first, also before a member is skipped.
func observed(s *state, m *Member) *Decision {
	return cases{
		{m.Pod.Unknown, waitPodUnread},
		{m.ClaimsUnknown, waitClaimsUnread},
		{s.proc.needsSizes && m.healthy() && (m.DB < 0 || m.DBInUse < 0), waitSizeUnknown},
		{s.proc.needsSizes && m.worth(s.Task.MinimumFree) && m.Free < 0, waitRoomUnknown},
	}.decide(s, m)
}

// Rule 9: a single member is not restarted without permission, even if its file system can't grow otherwise.
func restartAllowed(s *state, m *Member) *Decision {
	return cases{{s.Wanted == 1 && !s.Task.AllowDowntime, waitRestartByHand}}.decide(s, m)
}

// Rules 5 and 7: there is a StatefulSet to recreate the pod.
func podComesBack(s *state, m *Member) *Decision {
	return cases{
		{s.Workload.Set == SetUnknown, waitSetUnread},
		{s.Workload.Set != SetPresent, waitNoSet},
	}.decide(s, m)
}

// Rules 2, 7 and 8: the membership is known and whole, and nothing else changes it.
func membershipSettled(s *state, m *Member) *Decision {
	return cases{
		{!s.Membership.Known, waitMembershipUnknown},
		{s.Membership.Split != "", waitSplitCluster},
		{s.Operation != "", waitOtherOperation},
		{len(s.Membership.Strangers) > 0, waitStrangers},
	}.decide(s, m)
}

// Rule 2: the member has its data, keeps it, and has no alarm but the one that the task clears.
func settled(s *state, m *Member) *Decision {
	return cases{
		{m.Listed == Learner || m.Listed == UnstartedLearner, waitLearner},
		{m.Listed == Unstarted, waitUnstarted},
		{m.Wanted && m.Listed == NotListed, waitUnlisted},
		{m.Listed != NotListed && m.dying(), waitLosesData},
		{m.Wanted && (m.unbound() || s.proc.replacesData && !m.ClaimsUnknown && len(m.Claims) == 0), waitNoVolume},
		{s.proc.replacesData && m.Wanted && !m.healthy() && m.fresh(), waitNewVolume},
		{len(s.otherAlarms(m)) > 0, waitAlarm},
	}.decide(s, m)
}

// Rule 1, for steps that disrupt no member.
func quorumNow(s *state, m *Member) *Decision {
	return cases{{s.healthyVoters() < s.Membership.Quorum(), waitNoQuorum}}.decide(s, m)
}

// Rule 7: the member answers.
func reachable(s *state, m *Member) *Decision {
	return cases{{m.Listed != NotListed && !m.Answers, waitUnhealthy}}.decide(s, m)
}

// Rule 4: no claim is lost with a replaced pod. Rule 5: nothing else holds an old claim, which would block the new one.
func claimsFree(s *state, m *Member) *Decision {
	return cases{
		{m.dying() && !s.proc.replacesData, waitClaimGoesWithPod},
		{m.heldClaim() != nil && s.proc.replacesData, waitClaimHeld},
	}.decide(s, m)
}

// Rule 1: without m, the healthy voters still are a quorum. Rule 7: the leader is known.
func quorumWithout(s *state, m *Member) *Decision {
	return cases{
		{s.Wanted == 1 && s.Task.AllowDowntime && !s.proc.replacesData, pass}, // rule 9's exception
		{s.neededForQuorum(m), waitNoQuorumWithout},
		{s.Membership.Leader == "", waitLeaderUnknown},
	}.decide(s, m)
}

// Rule 10: some versions of etcd add no member while another one is down, so m could not join again.
func canRejoin(s *state, m *Member) *Decision {
	return cases{{s.proc.replacesData && !s.past(m) && s.otherDown(m) != nil && s.find((*Member).addsOnlyIfAllUp) != nil, waitCannotRejoin}}.decide(s, m)
}

// Rule 3: a member gives up leadership before it is stopped, if possible to one that the task will not stop.
func leadershipMoved(s *state, m *Member) *Decision {
	heir, fit := s.heir(m), s.anyFit(m)
	return cases{
		{!s.leads(m), pass},
		{heir != nil, transferTo(heir)},
		{!s.past(m) && s.othersPending(m), postpone}, // it was a follower when the task chose it
		{fit != nil, transferTo(fit)},                // a member that is not done is better than an election
		{otherwise, waitNoHeir},
	}.decide(s, m)
}

// Rule 6: a person agrees before the last member gets a new minor version. Then the cluster version rises, and the old image fails.
func finishConfirmed(s *state, m *Member) *Decision {
	return cases{
		{s.proc.undoes || s.Task.Finish || sameMinor(m.Version, s.Task.Image.Version), pass},
		{s.find(func(o *Member) bool { return o.Name != m.Name && s.old(o) }) == nil, waitUnconfirmed},
	}.decide(s, m)
}

// Rules 2, 7 and 8: the member is a healthy voter of this cluster again, with a new ID if it lost its data, and there is no learner.
func votesAgain(s *state, m *Member) *Decision {
	return cases{
		{!m.healthy(), waitRejoining},
		{s.Membership.Split != "", waitSplitCluster},
		{s.proc.replacesData && m.Record.OldID != "" && m.ID == m.Record.OldID, waitSameID},
		{s.Membership.Learners > 0, waitAnyLearner},
	}.decide(s, m)
}

// Rule 6: the member got what the task requests, so the task would not replace it again.
func asRequested(s *state, m *Member) *Decision {
	return cases{
		{s.proc.replacesData && m.wrongClaim() != nil, refuseWrongVolume},
		{s.proc.newTemplate && !m.Pod.Current, refuseWrongTemplate},
	}.decide(s, m)
}

// Rule 2: the member has voted without a break for the task's soak time.
func soaked(s *state, m *Member) *Decision {
	return cases{
		{m.Record.VotingSince.After(s.Now), restartSoak},
		{m.Record.VotingSince.IsZero(), beginSoak},
		{s.Now.Sub(m.Record.VotingSince) < s.Task.Soak, waitSoaking},
	}.decide(s, m)
}
