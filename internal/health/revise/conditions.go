package revise

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Each code declares the conditions that its findings can break. This file says for each condition when that happens, and knows no repair.

// brokenCondition is a condition that does not hold.
type brokenCondition struct {
	need advice.Need
	// fix continues "first". instead replaces the whole advice if it is not nil.
	fix     string
	instead advice.Steps
	// mendedBy has the indexes of the findings whose repairs mend the condition. member is the member that must return, if any.
	mendedBy []int
	member   string
	// affects selects the findings for which the condition is broken. It is nil for all findings.
	affects func(finding.Finding) bool
}

// findBroken returns the broken conditions, in the order in which the user should mend them.
func (rv *reviser) findBroken() (all []brokenCondition) {
	// add records a broken condition if a finding that can break its condition passes a test. The fix names the first such finding.
	add := func(o brokenCondition, breaks func(finding.Finding) bool) {
		for i, f := range rv.findings {
			if finding.BrokenBy(f.Code)&o.need != 0 && breaks(f) {
				o.mendedBy = append(o.mendedBy, i)
			}
		}
		if len(o.mendedBy) == 0 {
			return
		}
		if o.member == "" && o.need&(advice.NoOtherTask|advice.FreeLock) == 0 {
			o.fix += " (see finding " + string(rv.findings[o.mendedBy[0]].Code) + ")"
		}
		all = append(all, o)
	}
	always := func(finding.Finding) bool { return true }
	all = rv.findWorkingTask()
	if rv.state.Quorum.State == tally.QuorumHeld && !rv.CanServe() && !rv.state.IsSplit {
		// An alarm can make a whole quorum unready.
		wait := advice.Do("keep all volumes. The other members have a quorum, so follow their findings first").That(advice.Waits)
		all = append(all, brokenCondition{need: advice.NoQuorum, instead: wait})
	}
	if rv.IsQuorumOnTerminatingClaims() {
		add(brokenCondition{need: advice.KeptData, fix: "keep the data, and do not delete or restart any pod"}, func(f finding.Finding) bool { return !isDisputed(f) })
	}
	// A comparison of the hashes says whose data may go.
	discardsUncompared := func(f finding.Finding) bool {
		return isReplacement(f) && finding.UrgencyOf(f.Code) != finding.UrgencyIntegrity
	}
	add(brokenCondition{need: advice.KeptData, fix: "find out which data is right", affects: discardsUncompared},
		func(f finding.Finding) bool { return isDisputed(f) && f.Severity != finding.Notice })
	for _, t := range rv.Cluster.MemberTasks {
		o := brokenCondition{need: advice.NoOtherTask, fix: "wait for task " + t.Name + " to end or abort that task"}
		// Without a controller, a task neither gives way nor lets another task start.
		isIgnored := slices.ContainsFunc(rv.findings, func(f finding.Finding) bool { return f.Task == t.Name && f.Code == finding.TaskNotPickedUp })
		if isIgnored {
			o.fix = "let a controller pick up task " + t.Name
		}
		if isIgnored || !safety.MayGiveWay(t) {
			o.need |= advice.FreeLock
		}
		add(o, func(f finding.Finding) bool { return f.Task == t.Name })
	}
	add(brokenCondition{need: advice.PodsStart, fix: "let new pods start"}, rv.keepsPodsFromStarting)
	if rv.lacksPeerService() {
		add(brokenCondition{need: advice.Peers, fix: "let the members find their peers"}, always)
	}
	add(brokenCondition{need: advice.Login, fix: "correct the password"}, isAboutPassword)
	if rv.state.Quorum.State == tally.QuorumIsLost {
		add(brokenCondition{need: advice.Quorum, fix: "regain the quorum"}, func(f finding.Finding) bool { return f.Subject == "" })
	}
	if rv.IsOnHosts() { // The procedures for hosts have their own order.
		return all
	}
	for _, m := range rv.state.Members {
		back := brokenCondition{fix: "bring " + m.Name + " back", member: m.Name}
		isOwn := func(f finding.Finding) bool { return f.Subject == m.Name && f.Severity != finding.Notice }
		if rv.isDownApartFromAlarm(m) && !m.IsSurplus && !rv.awaitsEndOfAlarm(m.Name) {
			back.need = advice.MembersUp
			add(back, isOwn)
		}
		if m.Vote == tally.VoteDown {
			back.need, back.affects = advice.Quorum, func(f finding.Finding) bool { return rv.isNeededForQuorum(f.Subject) }
			add(back, isOwn)
		}
	}
	add(brokenCondition{need: advice.NoAlarm, fix: "end the alarm"}, isCriticalAlarm)
	return all
}

// findWorkingTask returns the conditions that are broken by a task that stops members on purpose. Those members pass through states that would otherwise be
// faults, such as a deleted PVC or a missing entry in the member list.
func (rv *reviser) findWorkingTask() (all []brokenCondition) {
	t, found := rv.FindActiveTask()
	// Waiting is the next step only while the task can continue.
	isBlocked := t.NeedsPerson || slices.ContainsFunc(rv.findings, isAboutPassword) || rv.lacksPeerService()
	leave := func(text string, affects func(finding.Finding) bool) {
		instead := advice.Do(text, rv.rollout("status", t))
		if isBlocked {
			instead = advice.Do("leave this to the task, which continues when the other findings are resolved. To follow the task", rv.rollout("status", t)).That(advice.Refers)
		}
		all = append(all, brokenCondition{need: advice.LeftAlone, instead: instead, affects: affects})
	}
	if rv.isRestoring() {
		leave("do not change anything. The restore stops the members, and starts them again. To follow the restore", rv.isLeftToRestore)
	}
	// Stopping the only member costs the quorum on purpose.
	isOutage := rv.state.Quorum.State == tally.QuorumIsLost && rv.Size() > 1
	if found && rv.IsTaskAdvancing(t) && !isOutage {
		for i, f := range rv.findings {
			rv.findings[i].IsLeftToTask = rv.isLeftToTask(f, t)
		}
		leave("do not change anything while the task works on this member. To follow the task", func(f finding.Finding) bool { return f.IsLeftToTask })
	}
	return all
}

// keepsPodsFromStarting reports whether the fault of a finding would also keep the new pod of any other member from starting.
func (rv *reviser) keepsPodsFromStarting(f finding.Finding) bool {
	switch m := rv.Cluster.Member(f.Subject); {
	case f.Code == finding.NextPodFails:
		return true
	case f.Code == finding.StatefulSetMissing:
		return rv.Cluster.Set.Known() // Without a StatefulSet, the advice for each repair says how to do without.
	case f.Code == finding.PodMissing:
		why, _ := rv.advisor.Pods.ExplainMissingPod()
		return why != ""
	case m == nil:
		return f.Steps.ChangeTemplate() && rv.HasMember(rv.failsByTemplate)
	default:
		return f.IsMemberFailure() && rv.failsByTemplate(*m)
	}
}

// failsByTemplate reports whether a member's pod cannot run, for a reason that every new pod would share.
func (rv *reviser) failsByTemplate(m model.Member) bool {
	s, p := rv.Cluster.Set.Value, m.PodState.Value
	if p.RevisionHash != s.UpdateRevision || !rv.HasWorkload() {
		return false
	}
	isNew := s.CurrentRevision != s.UpdateRevision && !rv.HasMember(func(o model.Member) bool {
		return o.PodState.Value.RevisionHash == s.UpdateRevision && o.PodState.Value.Ready == "True" && o.PodState.Value.Etcd.Probed
	})
	isUnplaced := slices.ContainsFunc(rv.findings, func(f finding.Finding) bool { return f.Subject == m.Name && f.IsUnplacedByTemplate() })
	cannotBeCreated := p.Stuck() != "" && !facts.HasRun(p.Init) && !facts.HasRun(p.Etcd) // For example, the image cannot be pulled.
	outdated, _ := rv.ListOutdatedPods()
	crashes := len(outdated) > 0 && rv.failsWithNewImage(m)
	return cannotBeCreated || (isNew && (isUnplaced || crashes))
}

// lacksPeerService reports whether a member that starts cannot find its peers.
func (rv *reviser) lacksPeerService() bool {
	// Files may lack a Service that exists, but they do show a wrong selector.
	isCertain := !rv.Offline || rv.Cluster.UnmatchedPeerService != "" || slices.ContainsFunc(rv.findings, rv.missesPeers)
	return isCertain && slices.ContainsFunc(rv.findings, func(f finding.Finding) bool { return finding.BrokenBy(f.Code)&advice.Peers != 0 })
}

// missesPeers reports whether a finding is about a member that only lacks a connection to the other members.
func (rv *reviser) missesPeers(f finding.Finding) bool {
	m := rv.Cluster.Member(f.Subject)
	return m != nil && f.IsMemberFailure() && rv.diagnoser.Diagnose(*m).IsAboutPeers()
}

// mayLoseData reports whether a pod runs on a PVC that is being deleted.
func (rv *reviser) mayLoseData(pod string) bool {
	return rv.HasMember(func(m model.Member) bool { return m.Pod == pod && len(facts.ListTerminatingClaims(m)) > 0 })
}

// isDisputed reports whether a finding says that the members have different data, and not whose data is right.
func isDisputed(f finding.Finding) bool { return f.Code == finding.RevisionsDiffer }

func isCriticalAlarm(f finding.Finding) bool {
	return finding.UrgencyOf(f.Code) == finding.UrgencyAlarm && f.Severity == finding.Critical
}

// isDownApartFromAlarm reports whether a member is down for a reason of its own.
func (rv *reviser) isDownApartFromAlarm(m tally.Member) bool {
	if isDown := m.Vote == tally.VoteDown || (m.Vote == tally.VoteNone && m.Health == tally.Unhealthy); !isDown {
		return false
	}
	d := rv.diagnoser.Diagnose(*m.Member)
	onlyLacksPeers := rv.CanRespond(*m.Member) && d.IsAboutPeers() && rv.diagnoser.SelectCutOffQuorum() == nil && !rv.IsQuorumProven()
	return d.Name != diagnosis.DatabaseFull && !onlyLacksPeers
}

// isNeededForQuorum reports whether a member is up, and the other members that are up are too few for a quorum.
func (rv *reviser) isNeededForQuorum(name string) bool {
	isUp := slices.ContainsFunc(rv.state.Members, func(m tally.Member) bool { return m.Name == name && m.Vote == tally.VoteUp })
	q := rv.state.Quorum
	return isUp && q.Healthy <= q.Needed && q.Healthy < q.Voters
}

func isAboutPassword(f finding.Finding) bool { return f.IsAboutPassword }
