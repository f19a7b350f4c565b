package roll

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A rule returns nil, or what to do instead: wait, refuse, or another step first. m is the member concerned; nil: the whole cluster.
// The first "when" that holds decides, but all conditions are evaluated (ask.go). "pass" ends a rule without an objection, mostly because
// another rule objects. objections*.go have the results, view.go explains the fields, and doc.go has the numbers of the rules.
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
	beforeOrphaning   = slices.Concat(beforeHarmless, []rule{each(podOutlivesSet)})                      // the StatefulSet is deleted without its pods
	beforeFirstImage  = slices.Concat([]rule{each(healthyForUpgrade)}, beforeHarmless)                   // an upgrade begins
	beforeOwnStrategy = []rule{each(healthyForRollout)}                                                  // the StatefulSet may replace pods again
	beforeNewTemplate = []rule{inTask(updatedPodHealthy)}                                                // one more pod gets the new template
	beforeDisruption  = []rule{membershipSettled, others(settled), claimsFree, quorumWithout, canRejoin} // m is disrupted next
	beforeMember      = slices.Concat(beforeDisruption, []rule{canBegin})                                // m becomes the member in progress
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

// Rules 2, 4 and 5: only the task replaces pods. A pod that is deleted comes back, from the newest template, and with its data.
func statefulSetReplacesPods(s *state, _ *Member) *Decision {
	w, claimless := &s.Workload, s.find(func(m *Member) bool { return m.Task && m.lacksClaims() })
	return when(w.Set == SetUnknown, refuseSetUnread).
		when(w.Set != SetPresent, refuseNoSet).
		when(!w.Parallel, refuseOrderedReady).
		when(w.RollingUpdate && s.anyOutdated(), refuseRollingUpdate).
		when(claimless != nil, refuseDataInPod).
		when(!w.Seen, waitTemplateUnseen).decide(s, claimless)
}

// Rules 7 and 8: claim templates are changed by making the StatefulSet again, but never one that somebody else has deleted.
func statefulSetCanBeRecreated(s *state, m *Member) *Decision {
	w := &s.Workload
	return when(w.Set == SetUnknown, refuseSetUnread).
		when(w.Set != SetPresent && !w.Orphaned, refuseSetDeletedByOthers).
		when(w.Druid && !w.Right && !w.recreated() && w.StatusMembers != s.Wanted, refuseDruidWouldScale).decide(s, m)
}

// Rule 5: a member that does not vote is not ready, so that a drain evicts no second one.
func readinessProbe(s *state, m *Member) *Decision {
	return when(s.Workload.Set == SetUnknown, pass).
		when(!s.Workload.ReadinessProbe, refuseNoReadinessProbe).
		when(s.Workload.LearnersReady && s.proc.replacesData, refuseLearnersReady).decide(s, m)
}

// Rule 5: exactly one PodDisruptionBudget, which never allows more evictions than the quorum can spare. Fewer than 3 have none to spare.
func disruptionBudget(s *state, m *Member) *Decision {
	w := &s.Workload
	return when(w.Set == SetUnknown || s.Wanted < 3, pass).
		when(len(w.Budgets) == 0, refuseNoBudget).
		when(len(w.Budgets) > 1, refuseSeveralBudgets).
		when(w.Spare < 0, refuseBudgetUnknown).
		when(w.Spare == 0, refuseBudgetTooTight).
		when(w.Spare > s.tolerable() && w.BudgetUser != "", waitBudgetShared).
		when(w.Spare > s.tolerable(), refuseBudgetTooLoose).decide(s, m)
}

// Rule 5: no second etcd starts beside one that may still run on an unreachable node.
func nodeFenced(s *state, m *Member) *Decision {
	return when(m.Pod.Lost && m.Answers, refuseStillAnswers).
		when(m.Pod.Lost && !m.Pod.Fenced && !s.Task.Fenced, refuseNotFenced).decide(s, m)
}

// Rules 4, 5 and 7: the new volumes can be made and are large enough. A member that gets an empty one can rejoin, and backups are recent.
func volumesCanBeMade(s *state, _ *Member) *Decision {
	claimless := s.find(func(m *Member) bool { return m.pending() && m.lacksClaims() })
	return when(claimless != nil, refuseNoClaim).
		when(s.Storage.Unsupported != "", refuseStorageUnsupported).
		when(s.Storage.Immutable != "", refuseStorageImmutable).
		when(s.Storage.ClassMissing != "", refuseClassMissing).
		when(s.Storage.TooSmall != "", refuseTooSmall).
		when(!s.proc.replacesData, pass).
		when(s.Storage.NoVolume != "", refuseNoFreeVolume).
		when(s.Workload.Keeper == "", refuseNoKeeper).
		when(s.Storage.NoBackup != "", refuseOldBackup).decide(s, claimless)
}

// Rule 10: no version that corrupts the membership when members are removed and promoted.
func noKnownBadVersion(s *state, m *Member) *Decision {
	return when(m.Wanted && KnownBad(m.Version) != "", refuseBadVersion).decide(s, m)
}

// Rule 10: members with different minor versions are not added or removed.
func versionsNotMixed(s *state, m *Member) *Decision {
	first := s.find((*Member).reportsVersion)
	return when(m.reportsVersion() && m != first && !sameMinor(m.Version, first.Version), refuseMixedVersions).decide(s, m)
}

// Rule 4: defragmentation writes a copy, which must fit the volume.
func roomToDefragment(s *state, m *Member) *Decision {
	return when(s.willDefragment(m) && m.Free >= 0 && m.Free < room(m.DBInUse), refuseNoRoom).decide(s, m)
}

// Rule 1: the kubelet does not restart a member that defragments. It answers no liveness probe meanwhile.
func livenessProbeWaits(s *state, m *Member) *Decision {
	patience := s.Workload.LivenessPatience
	return when(s.willDefragment(m) && patience != 0 && m.defragmentationTime() > patience, refuseLivenessProbe).decide(s, m)
}

// Rule 10: a member that is killed while it defragments must not apply requests twice when it starts again.
func defragmentationSafe(s *state, m *Member) *Decision {
	return when(badDefragmentation(m.Version) != "", refuseBadDefragmentation).decide(s, m)
}

// Rule 2: no member stays behind with the old version. One that is added after the image was changed has the new one.
func noneLeftBehind(s *state, m *Member) *Decision {
	return when(m.Wanted && !m.Task && !s.Task.Image.Recorded, refuseLeftBehind).decide(s, m)
}

// Rules 6 and 7: image and flags can be changed, and nothing else changes with them.
func templateCanChange(s *state, m *Member) *Decision {
	return when(s.Workload.Set != SetPresent, pass).
		when(s.Workload.Template.Problem != "", refuseTemplateUnsupported).
		when(!s.Task.Image.Recorded && s.Workload.Template.State != model.TemplateNew && s.anyOutdated(), refuseEarlierChange).decide(s, m)
}

// Rules 7 and 10: the new version is known and sound, and every member can reach it.
func upgradePath(s *state, m *Member) *Decision {
	return when(s.Task.Image.Version == "", refuseTargetUnknown).
		when(!knownTarget(s.Task.Image.Version), refuseTargetUnsupported).
		when(KnownBad(s.Task.Image.Version) != "", refuseBadTarget).
		when(otherwise, each(oneMinorVersion)).decide(s, m)
}

// Rule 10: etcd is upgraded by one minor version at a time, and does not go back.
func oneMinorVersion(s *state, m *Member) *Decision {
	return when(!m.Wanted || !m.Answers, pass).
		when(m.Version == "", waitVersionUnknown).
		when(s.minorsBehind(m) < 0, refuseOlderVersion).
		when(s.minorsBehind(m) > 1, refuseSkippedVersion).decide(s, m)
}

// Rule 10: the member runs a patch release from which the new version starts, and has converted its data.
func readyForVersion(s *state, m *Member) *Decision {
	return when(!m.Wanted || !m.Answers || s.minorsBehind(m) != 1, pass).
		when(patchTooOld(m.Version, s.Task.Image.Version), refuseOldPatch).
		when(minorNumber(m.Version) >= 6 && !s.Task.Image.Recorded && !sameMinor(m.StorageVersion, m.Version), waitStorageVersion).decide(s, m)
}

// Rule 10: the new version knows all flags: it would not start with another one.
func flagsRemain(s *state, m *Member) *Decision {
	return when(len(s.removedFlags()) > 0, refuseRemovedFlags).decide(s, m)
}

// Rule 2: no downgrade is in progress.
func noDowngrade(s *state, m *Member) *Decision {
	return when(m.Downgrade != "", refuseDuringDowngrade).decide(s, m)
}

// Rule 7: what a step must know of the member was read. This is asked first, also before a member is skipped.
func observed(s *state, m *Member) *Decision {
	return when(m.Pod.Unknown, waitPodUnread).
		when(m.ClaimsUnknown, waitClaimsUnread).
		when(s.proc.needsSizes && m.healthy() && (m.DB < 0 || m.DBInUse < 0), waitSizeUnknown).
		when(s.proc.needsSizes && m.worth(s.Task.MinimumFree) && m.Free < 0, waitRoomUnknown).decide(s, m)
}

// Rule 9: a single member is not restarted without permission, even if its file system can't grow otherwise.
func restartAllowed(s *state, m *Member) *Decision {
	return when(s.Wanted == 1 && !s.Task.AllowDowntime, waitRestartByHand).decide(s, m)
}

// Rules 5 and 7: there is a StatefulSet to recreate the pod.
func podComesBack(s *state, m *Member) *Decision {
	return when(s.Workload.Set == SetUnknown, waitSetUnread).
		when(s.Workload.Set != SetPresent, waitNoSet).decide(s, m)
}

// Rules 2, 7 and 8: the membership is known and whole, and nothing else changes it.
func membershipSettled(s *state, m *Member) *Decision {
	return when(!s.Membership.Known, waitMembershipUnknown).
		when(s.Membership.Split != "", waitSplitCluster).
		when(s.Operation != "", waitOtherOperation).
		when(len(s.Membership.Strangers) > 0, waitStrangers).decide(s, m)
}

// Rule 2: the member has its data, keeps it, and has no alarm but the one that the task clears.
func settled(s *state, m *Member) *Decision {
	return when(m.Listed == Learner || m.Listed == UnstartedLearner, waitLearner).
		when(m.Listed == Unstarted, waitUnstarted).
		when(m.Wanted && m.Listed == NotListed, waitUnlisted).
		when(m.Listed != NotListed && m.dying(), waitLosesData).
		when(m.Wanted && (m.unbound() || s.proc.replacesData && !m.ClaimsUnknown && len(m.Claims) == 0), waitNoVolume).
		when(s.proc.replacesData && m.Wanted && !m.healthy() && m.fresh(), waitNewVolume).
		when(len(s.otherAlarms(m)) > 0, waitAlarm).decide(s, m)
}

// Rule 1, for steps that disrupt no member.
func quorumNow(s *state, m *Member) *Decision {
	return when(s.healthyVoters() < s.Membership.Quorum(), waitNoQuorum).decide(s, m)
}

// Rule 7: the member answers.
func reachable(s *state, m *Member) *Decision {
	return when(m.Listed != NotListed && !m.Answers, waitUnhealthy).decide(s, m)
}

// Rule 6: the StatefulSet is deleted only once, and not once volumes are being replaced: that could delete its pods (kubernetes#131284).
func setDeletedOnce(s *state, m *Member) *Decision {
	w := &s.Workload
	return when(w.Set != SetPresent || w.Right, pass).
		when(w.SetUID != w.OldSetUID && (w.Orphaned || w.OldSetUID != ""), refuseSetRecreated).
		when(!w.Orphaned && s.proc.replacesData && s.anyBegun(), refuseSetRecreated).decide(s, m)
}

// Rules 2 and 5: no pod is created while there is no StatefulSet, and one that is not adopted yet could be deleted with it.
func podOutlivesSet(s *state, m *Member) *Decision {
	return when(m.Task && m.Pod.Exists && m.Pod.Lost, (*state).forgetPod).
		when(m.Wanted && (!m.Pod.Exists || m.Pod.Terminating), waitPodBeforeOrphaning).
		when(m.Wanted && !m.Pod.Owned, waitNotAdopted).decide(s, m)
}

// Rule 1: an upgrade begins only while all members are healthy.
func healthyForUpgrade(s *state, m *Member) *Decision {
	return when(!m.healthy(), waitUnhealthyBeforeUpgrade).decide(s, m)
}

// Rule 2: the StatefulSet's controller replaces outdated pods without checking etcd, so all members are healthy first.
func healthyForRollout(s *state, m *Member) *Decision {
	return when(m.Wanted && !m.healthy() && s.anyOutdated(), waitUnhealthyBeforeRollout).decide(s, m)
}

// Rule 2: the new template may be why an updated member is unhealthy. The next one would fail, too.
func updatedPodHealthy(s *state, m *Member) *Decision {
	return when(m.Pod.Current && !m.healthy(), waitUpdatedPodUnhealthy).decide(s, m)
}

// Rule 4: no claim is lost with a replaced pod. Rule 5: nothing else holds an old claim, which would block the new one.
func claimsFree(s *state, m *Member) *Decision {
	return when(m.dying() && !s.proc.replacesData, waitClaimGoesWithPod).
		when(m.heldClaim() != nil && s.proc.replacesData, waitClaimHeld).decide(s, m)
}

// Rule 1: without m, the healthy voters still are a quorum, unless rule 9 permits downtime. Rule 7: the leader is known.
func quorumWithout(s *state, m *Member) *Decision {
	return when(s.Wanted == 1 && s.Task.AllowDowntime && !s.proc.replacesData, pass).
		when(s.neededForQuorum(m), waitNoQuorumWithout).
		when(s.Membership.Leader == "", waitLeaderUnknown).decide(s, m)
}

// Rule 10: some versions of etcd add no member while another one is down, so m could not join again.
func canRejoin(s *state, m *Member) *Decision {
	return when(s.proc.replacesData && !s.past(m) && s.otherDown(m) != nil && s.find((*Member).addsOnlyIfAllUp) != nil, waitCannotRejoin).decide(s, m)
}

// Rule 7: a member that does the work itself is healthy. Rule 3: the leader begins only if another member can take over.
func canBegin(s *state, m *Member) *Decision {
	return when(s.proc.asksMember && !m.healthy(), waitUnhealthy).
		when(s.leads(m) && s.heir(m) == nil && !s.doomed(m), waitNoHeir).decide(s, m)
}

// Rule 3: a member gives up leadership before it is stopped: to one that the task will not stop, or else to any, to avoid an election.
func leadershipMoved(s *state, m *Member) *Decision {
	heir, fit := s.heir(m), s.anyFit(m)
	return when(!s.leads(m), pass).
		when(heir != nil, transferTo(heir)).
		when(!s.past(m) && s.othersPending(m), postpone).
		when(fit != nil, transferTo(fit)).
		when(otherwise, waitNoHeir).decide(s, m)
}

// Rule 6: a person agrees before the last member gets a new minor version. Then the cluster version rises, and the old image fails.
func finishConfirmed(s *state, m *Member) *Decision {
	return when(s.proc.undoes || s.Task.Finish || sameMinor(m.Version, s.Task.Image.Version), pass).
		when(s.find(func(o *Member) bool { return o.Name != m.Name && s.old(o) }) == nil, waitUnconfirmed).decide(s, m)
}

// Rules 2, 7 and 8: the member is a healthy voter of this cluster again, with a new ID if it lost its data, and there is no learner.
func votesAgain(s *state, m *Member) *Decision {
	return when(!m.healthy(), waitRejoining).
		when(s.Membership.Split != "", waitSplitCluster).
		when(s.proc.replacesData && m.Record.OldID != "" && m.ID == m.Record.OldID, waitSameID).
		when(s.Membership.Learners > 0, waitAnyLearner).decide(s, m)
}

// Rule 6: the member got what the task requests, so the task would not replace it again.
func asRequested(s *state, m *Member) *Decision {
	return when(s.proc.replacesData && m.wrongClaim() != nil, refuseWrongVolume).
		when(s.proc.newTemplate && !m.Pod.Current, refuseWrongTemplate).decide(s, m)
}

// Rule 2: the member has voted without a break for the task's soak time.
func soaked(s *state, m *Member) *Decision {
	return when(m.Record.VotingSince.After(s.Now), restartSoak).
		when(m.Record.VotingSince.IsZero(), beginSoak).
		when(s.Now.Sub(m.Record.VotingSince) < s.Task.Soak, waitSoaking).decide(s, m)
}

// Rule 8: members whose data differ are not repaired, and not upgraded. Asked after each comparison.
func dataEqual(s *state, m *Member) *Decision {
	return when(s.Task.Unequal != "", refuseDataDiffers).decide(s, m)
}
