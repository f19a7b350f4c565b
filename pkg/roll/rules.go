package roll

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A rule returns nil, or what to do instead: wait, refuse, or another step first. m is the member concerned; nil: the whole cluster.
// The numbers of the rules are those of the package's documentation. The lists below name all rules. Preflight checks of etcd's versions,
// of defragmentation and of a broken member are in rules_upgrade.go, rules_defragment.go and rules_replace.go.
type rule func(s *state, m *Member) *Decision

// Preflight: asked whenever no member is past its point of no return, so also between two members. All objections are reported together.
var (
	beforePods       = []rule{singleMemberMayStop, notTwoMembers, statefulSetReplacesPods, readinessProbe, disruptionBudget}
	beforeVolumes    = []rule{singleMemberKeepsData, notTwoMembers, statefulSetCanBeRecreated, readinessProbe, disruptionBudget, volumesCanBeMade, noKnownBadVersion, versionsNotMixed}
	beforeGrowth     = []rule{statefulSetCanBeRecreated, volumesCanBeMade}
	beforeDefragment = []rule{singleMemberMayStop, notTwoMembers, roomToDefragment, livenessProbeWaits, defragmentationSafe}
	beforeUpgrade    = slices.Concat(beforePods, []rule{allMembersInTask, templateCanChange, oneMinorVersion, readyForVersion, flagsRemain, noDowngrade})
	// beforeReplace has neither a recent backup nor the size of the volume: the member is lost already, and waiting makes nothing safer.
	beforeReplace = []rule{othersHoldQuorum, statefulSetCanBeRecreated, readinessProbe, disruptionBudget, nodeFenced, volumesCanBeMade, noKnownBadVersion, versionsNotMixed}
)

// Asked in this order right before a step; the first objection counts.
var (
	// beforeHarmless: the step disrupts no member.
	beforeHarmless = []rule{membershipSettled, othersSettled, quorumNow}
	// beforeClusterWide: the step is carried out on every member, and disrupts none.
	beforeClusterWide = []rule{membershipSettled, othersSettled, quorumNow, allAnswer}
	// beforeDisruption: the step takes m out of service. mayRemove asks these, and then leadershipMoved.
	beforeDisruption = []rule{membershipSettled, othersSettled, claimsFree, quorumWithout, canRejoin}
	// beforeDone: m is recorded as done, and the next member may begin.
	beforeDone = []rule{votesAgain, asRequested, soaked}
)

// Rule 9: a single member is not stopped without permission.
func singleMemberMayStop(s *state, _ *Member) *Decision {
	if s.Wanted == 1 && !s.Task.AllowDowntime {
		return refuse(9, v1alpha1.TaskReasonSingleMember, "the only member would be stopped: allow that with --allow-downtime, or scale to 3 members first")
	}
	return nil
}

// Rule 9: the only copy of the data is never deleted.
func singleMemberKeepsData(s *state, _ *Member) *Decision {
	if s.Wanted == 1 {
		return refuse(9, v1alpha1.TaskReasonSingleMember, "the only member's volume holds the only copy of the data: scale to 3 members, roll the volumes, then scale back one member at a time (docs/scaling.md describes the last step); or grow the volume in place with a StorageClass that allows expansion")
	}
	return nil
}

// Rule 1: the quorum of two members is two.
func notTwoMembers(s *state, _ *Member) *Decision {
	if s.Wanted == 2 {
		return refuse(1, v1alpha1.TaskReasonTwoMembers, "a cluster of 2 members has no quorum while one of them is replaced: scale to 3 members first")
	}
	return nil
}

// Rule 5: a pod that is deleted comes back, from the newest template, and with its data.
func statefulSetReplacesPods(s *state, _ *Member) *Decision {
	w := &s.Workload
	switch {
	case w.Set == SetUnknown:
		return refuse(7, v1alpha1.TaskReasonWorkloadNotRead, "the StatefulSet could not be read")
	case w.Set != SetPresent:
		return refuse(5, v1alpha1.TaskReasonNoStatefulSet, "there is no StatefulSet to create new pods")
	case !w.Parallel:
		return refuse(5, v1alpha1.TaskReasonOrderedReady, "the StatefulSet's podManagementPolicy is OrderedReady: while one pod is not ready, it does not recreate another one that fails; change it to Parallel, as roll-volumes does")
	case w.RollingUpdate && s.anyOutdated():
		return refuse(2, v1alpha1.TaskReasonRollingUpdate, "the StatefulSet's updateStrategy is RollingUpdate, so its controller replaces pods without checking etcd: set OnDelete before you change the template")
	}
	for _, m := range s.Members {
		if m.Task && m.lacksClaims() {
			return refuse(4, v1alpha1.TaskReasonNoClaims, "%s has no PersistentVolumeClaim, so its data would be lost with the pod", m.Name)
		}
	}
	if !w.Seen {
		return wait(7, v1alpha1.TaskReasonTemplateNotSeen, "the StatefulSet's controller has not observed the latest change, so it is unknown which pods are outdated")
	}
	return nil
}

// Rules 5 and 8: claim templates are changed by making the StatefulSet again, but never one that somebody else has deleted.
func statefulSetCanBeRecreated(s *state, _ *Member) *Decision {
	w := &s.Workload
	switch {
	case w.Set == SetUnknown:
		return refuse(7, v1alpha1.TaskReasonWorkloadNotRead, "the StatefulSet could not be read")
	case w.Set != SetPresent && !w.Orphaned:
		return refuse(8, v1alpha1.TaskReasonNoStatefulSet, "the StatefulSet is missing or being deleted, and not by this task: restore it")
	case w.Druid && !w.Right && !w.recreated() && w.StatusMembers != s.Wanted:
		return refuse(7, v1alpha1.TaskReasonStatusMembersShort, "Etcd.status.members lists %d of %d members, and etcd-druid would recreate the StatefulSet with that many replicas: wait until it lists all", w.StatusMembers, s.Wanted)
	}
	return nil
}

// Rule 5: a member that does not vote is not ready, so that a drain evicts no second one.
func readinessProbe(s *state, _ *Member) *Decision {
	switch w := &s.Workload; {
	case w.Set == SetUnknown: // statefulSetReplacesPods and statefulSetCanBeRecreated tell
	case !w.ReadinessProbe:
		return refuse(5, v1alpha1.TaskReasonNoReadinessProbe, "the etcd container has no readiness probe, so learners count as ready and a drain could evict a voter: add a probe that requests GET /readyz")
	case w.LearnersReady && s.proc.replacesData:
		return refuse(5, v1alpha1.TaskReasonLearnersReady, "the readiness probe of the etcd container passes for learners, as GET /health and port checks do, so a drain could evict a voter while another member copies its data: request GET /readyz instead")
	}
	return nil
}

// Rule 5: exactly one PodDisruptionBudget, which never allows more evictions than the quorum can spare.
func disruptionBudget(s *state, _ *Member) *Decision {
	w, tolerable := &s.Workload, s.Wanted-model.Quorum(s.Wanted)
	switch {
	case w.Set == SetUnknown, s.Wanted < 3: // a single member has no others to protect; with two, notTwoMembers decides
	case len(w.Budgets) == 0:
		return refuse(5, v1alpha1.TaskReasonNoDisruptionBudget, "no PodDisruptionBudget selects the pods, so a drain could evict a second member: create one with maxUnavailable: 1")
	case len(w.Budgets) > 1:
		return refuse(5, v1alpha1.TaskReasonTwoDisruptionBudgets, "PodDisruptionBudgets %s select the same pods, so the API server refuses every eviction (kubernetes#75957): keep only one", strings.Join(w.Budgets, " and "))
	case w.Spare < 0:
		return refuse(7, v1alpha1.TaskReasonDisruptionBudgetNotKnown, "the number of evictions that PodDisruptionBudget %s allows is unknown", w.Budgets[0])
	case w.Spare == 0:
		return refuse(5, v1alpha1.TaskReasonDisruptionBudgetTooTight, "PodDisruptionBudget %s never allows an eviction: set maxUnavailable: 1", w.Budgets[0])
	case w.Spare > tolerable && w.BudgetUser != "":
		return wait(5, v1alpha1.TaskReasonOtherOperation, "PodDisruptionBudget %s also selects pod %s, and so allows %d evictions at once: waiting until that pod has finished", w.Budgets[0], w.BudgetUser, w.Spare)
	case w.Spare > tolerable:
		return refuse(5, v1alpha1.TaskReasonDisruptionBudgetTooLoose, "PodDisruptionBudget %s allows %d evictions at once, but a cluster of %d members keeps its quorum with at most %d down: set maxUnavailable: 1", w.Budgets[0], w.Spare, s.Wanted, tolerable)
	}
	return nil
}

// Rules 4, 5 and 7: the storage class can make the new volumes, they are large enough, and there is a source for their data: the other
// members, or a backup.
func volumesCanBeMade(s *state, _ *Member) *Decision {
	for _, m := range s.Members {
		if m.Task && m.lacksClaims() && m.Record.Phase == v1alpha1.TaskMemberPending {
			return refuse(4, v1alpha1.TaskReasonNoClaims, "%s has no PersistentVolumeClaim to replace", m.Name)
		}
	}
	switch st := &s.Storage; {
	case st.Unsupported != "":
		return refuse(7, v1alpha1.TaskReasonNotSupported, "%s", st.Unsupported)
	case st.Immutable != "":
		return refuse(5, v1alpha1.TaskReasonImmutable, "%s", st.Immutable)
	case st.ClassMissing != "":
		return refuse(7, v1alpha1.TaskReasonStorageClassMissing, "StorageClass %s does not exist", st.ClassMissing)
	case st.TooSmall != "":
		return refuse(4, v1alpha1.TaskReasonTooSmall, "%s", st.TooSmall)
	case !s.proc.replacesData:
	case st.NoVolume != "":
		return refuse(4, v1alpha1.TaskReasonNoVolume, "%s", st.NoVolume)
	case s.Workload.Keeper == "":
		return refuse(7, v1alpha1.TaskReasonNoKeeper, "nothing adds a member to the cluster again after it lost its data: run etcd with the agent (etcdmember-agent run) or with etcd-druid's backup sidecar")
	case st.NoBackup != "":
		return refuse(4, v1alpha1.TaskReasonBackupNotFresh, "%s", st.NoBackup)
	}
	return nil
}

// Rule 10: no version that corrupts the membership when members are removed and promoted.
func noKnownBadVersion(s *state, _ *Member) *Decision {
	for _, m := range s.Members {
		if why := KnownBad(m.Version); m.Wanted && why != "" {
			return refuse(10, v1alpha1.TaskReasonKnownBadVersion, "%s runs etcd %s: %s", m.Name, m.Version, why)
		}
	}
	return nil
}

// Rules 2, 7 and 8: the membership is known and whole, and nobody else changes it.
func membershipSettled(s *state, _ *Member) *Decision {
	switch mem := &s.Membership; {
	case !mem.Known:
		return wait(7, v1alpha1.TaskReasonMembershipNotKnown, "the member list is unknown: %s", mem.Why)
	case mem.Split != "":
		return splitCluster(mem)
	case s.Operation != "":
		return wait(2, v1alpha1.TaskReasonOtherOperation, "%s", s.Operation)
	case len(mem.Strangers) > 0:
		return wait(2, v1alpha1.TaskReasonStrangers, "the member list has members without a desired pod: %s; after a scale-in abort the task, because they are removed only after it has ended", strings.Join(mem.Strangers, ", "))
	}
	return nil
}

// Rule 2: every member except m has its data, keeps it, and has no alarm.
func othersSettled(s *state, m *Member) *Decision {
	for i := range s.Members {
		if o := &s.Members[i]; m == nil || o.Name != m.Name {
			if d := unsettled(s, o); d != nil {
				return d
			}
		}
	}
	return nil
}

func unsettled(s *state, o *Member) *Decision {
	switch {
	case o.Listed == Learner || o.Listed == UnstartedLearner:
		return wait(2, v1alpha1.TaskReasonLearnerPresent, "%s is still a learner", o.Name)
	case o.Listed == Unstarted:
		return wait(2, v1alpha1.TaskReasonMemberUnstarted, "%s was added to the cluster and has never started", o.Name)
	case o.Wanted && o.Listed == NotListed:
		return wait(2, v1alpha1.TaskReasonMemberMissing, "%s is not in the membership", o.Name)
	case o.Listed != NotListed && o.dying():
		return wait(2, v1alpha1.TaskReasonClaimTerminating, "a claim of %s is being deleted, so the member is about to lose its data", o.Name)
	case o.Wanted && (o.unbound() || s.proc.replacesData && !o.ClaimsUnknown && len(o.Claims) == 0):
		return wait(2, v1alpha1.TaskReasonVolumeNotBound, "%s has no volume, and so no data", o.Name)
	case s.proc.replacesData && o.Wanted && !o.healthy() && o.fresh():
		return wait(2, v1alpha1.TaskReasonNewVolume, "%s has a new volume and may not have copied its data yet: it %s", o.Name, o.trouble())
	}
	if alarms := s.otherAlarms(o); len(alarms) > 0 {
		return wait(2, v1alpha1.TaskReasonAlarm, "%s has alarm %s", o.Name, strings.Join(alarms, ", "))
	}
	return nil
}

// Rule 1, for steps that disrupt no member.
func quorumNow(s *state, _ *Member) *Decision {
	if healthy, q := s.healthyVoters(), s.Membership.Quorum(); healthy < q {
		return wait(1, v1alpha1.TaskReasonQuorumAtRisk, "%d of %d voters are healthy, and quorum is %d", healthy, s.Membership.Voters, q)
	}
	return nil
}

// Rule 7: every member answers.
func allAnswer(s *state, _ *Member) *Decision {
	for i := range s.Members {
		if m := &s.Members[i]; m.Listed != NotListed && !m.Answers {
			return wait(7, v1alpha1.TaskReasonMemberUnhealthy, "%s %s", m.Name, m.trouble())
		}
	}
	return nil
}

// Rules 4 and 5: no claim is lost with a replaced pod. No other object holds an old claim: it would stay after its deletion, and the
// StatefulSet could not create the new one.
func claimsFree(s *state, m *Member) *Decision {
	for _, c := range m.Claims {
		switch {
		case c.Terminating && !s.proc.replacesData:
			return wait(4, v1alpha1.TaskReasonClaimTerminating, "a claim of %s is being deleted, and its data would be lost with the pod: use roll-volumes for this member", m.Name)
		case c.Held != "" && !c.Terminating && s.proc.replacesData:
			return wait(5, v1alpha1.TaskReasonClaimInUse, "claim %s of %s is also held by %s, and would stay after its deletion: remove that first", c.Name, m.Name, c.Held)
		}
	}
	return nil
}

// Rule 1: without m, the healthy voters still are a quorum of the current member list, m included. Rule 7: the leader is known.
// Rule 9 replaces both for a single member that may be stopped.
func quorumWithout(s *state, m *Member) *Decision {
	healthy, troubles := 0, []string(nil)
	for i := range s.Members {
		switch o := &s.Members[i]; {
		case o.Name == m.Name:
		case o.healthy():
			healthy++
		case o.Wanted || o.Listed != NotListed:
			troubles = append(troubles, o.Name+" "+o.trouble())
		}
	}
	switch q := s.Membership.Quorum(); {
	case s.onlyMemberMayStop():
	case healthy < q:
		return wait(1, v1alpha1.TaskReasonQuorumAtRisk, "without %s, %d of %d voters would be healthy, and quorum is %d%s", m.Name, healthy, s.Membership.Voters, q, list(": ", troubles))
	case s.Membership.Leader == "":
		return wait(7, v1alpha1.TaskReasonLeaderNotKnown, "no healthy member reports itself as leader")
	}
	return nil
}

// Rule 10: some versions of etcd add no member while another one is down, so m could not join again.
func canRejoin(s *state, m *Member) *Decision {
	old := slices.IndexFunc(s.Members, func(o Member) bool { return addsNobody(o.Version) })
	if !s.proc.replacesData || old < 0 || s.past(m) {
		return nil
	}
	for i := range s.Members {
		if o := &s.Members[i]; o.Name != m.Name && o.Listed != NotListed && !o.Answers {
			return wait(10, v1alpha1.TaskReasonKnownBadVersion, "%s %s, and etcd %s of %s adds no member while another one is down (etcd#21641), so %s could not rejoin: bring %s back, or upgrade to 3.5.30, 3.6.11 or newer first",
				o.Name, o.trouble(), s.Members[old].Version, s.Members[old].Name, m.Name, o.Name)
		}
	}
	return nil
}

// Rule 3: a member gives up leadership before it is stopped.
func leadershipMoved(s *state, m *Member) *Decision {
	if !s.leads(m) {
		return nil
	}
	to := s.heir(m)
	if to == nil && !s.past(m) && s.othersPending(m) { // it was a follower when the task chose it
		return act(Step{Name: PostponeMember, Member: m.Name}, "%s became the leader, so the other members come first", m.Name)
	}
	if to == nil {
		// It became the leader after its point of no return. A member that is not done is better than an election.
		to = s.anyFit(m)
	}
	if to == nil {
		return s.noHeir(m)
	}
	return act(Step{Name: TransferLeader, Member: m.Name, To: to.Name}, "transfer leadership from %s to %s", m.Name, to.Name)
}

// Rule 2: the member serves as a voter again, as a new member where it lost its data, and no other one is a learner.
func votesAgain(s *state, m *Member) *Decision {
	switch {
	case !m.healthy():
		return s.unsteady(m, v1alpha1.TaskReasonRejoining, "%s %s", m.Name, s.trouble(m))
	case s.Membership.Split != "":
		return splitCluster(&s.Membership)
	case s.proc.replacesData && m.Record.OldID != "" && m.ID == m.Record.OldID:
		return wait(7, v1alpha1.TaskReasonSameID, "%s has a new volume but its old member ID %s: it was not added to the cluster again", m.Name, m.ID)
	case s.Membership.Learners > 0:
		return wait(2, v1alpha1.TaskReasonLearnerPresent, "the cluster has a learner")
	}
	return nil
}

// Rule 6: the member got what the task requests, so the task would not replace it again.
func asRequested(s *state, m *Member) *Decision {
	if i := slices.IndexFunc(m.Claims, func(c Claim) bool { return !c.Right }); s.proc.replacesData && i >= 0 {
		return refuse(6, v1alpha1.TaskReasonWrongVolume, "the new claim %s of %s is not as requested: %s; the StatefulSet was changed during the task", m.Claims[i].Name, m.Name, m.Claims[i].Wrong)
	}
	if s.proc.newTemplate && !m.Pod.Current {
		return refuse(6, v1alpha1.TaskReasonWrongRevision, "the new pod of %s is not from the newest template: the StatefulSet was changed during the task", m.Name)
	}
	return nil
}

// Rule 2: the member has voted without a break for the task's soak time.
func soaked(s *state, m *Member) *Decision {
	switch since := m.Record.VotingSince; {
	case since.After(s.Now):
		return act(Step{Name: RestartSoak, Member: m.Name}, "the task's record has %s healthy since a time in the future, so the clock that wrote it was wrong: the soak starts again", m.Name)
	case since.IsZero():
		return act(Step{Name: BeginSoak, Member: m.Name}, "%s is a healthy voter again", m.Name)
	case s.Now.Sub(since) < s.Task.Soak:
		return wait(0, v1alpha1.TaskReasonSoaking, "%s is a healthy voter, and must stay one for %s", m.Name, s.Task.Soak)
	}
	return nil
}
