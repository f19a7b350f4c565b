package revise

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// With two faults, each repair can wait for the other. These revisions say which repair waits, and break such circles.

// orderAlarmAndMembers orders the repairs of a full database and of members that are down. The command defrag waits for every member,
// and the command replace waits for the end of the alarm.
func (rv *reviser) orderAlarmAndMembers() {
	alarm := slices.IndexFunc(rv.findings, isCriticalAlarm)
	if rv.IsOnHosts() || alarm < 0 || rv.advisor.Quota.SuspendProbes() != nil {
		return
	}
	var returning, replaced []string
	for _, m := range rv.state.Members {
		switch {
		case rv.hasAdvice(m.Name, isReplacement):
			replaced = append(replaced, m.Name)
		case rv.isDownApartFromAlarm(m) && !m.IsSurplus:
			returning = append(returning, m.Name)
		}
	}
	// A compaction discards history, so the step that protects data also precedes the repair of the alarm.
	var protection advice.Steps
	for i, f := range rv.findings {
		if isReplacement(f) {
			protection = protection.Or(f.Steps.Protection())
			rv.findings[i].Steps = f.Steps.Postpone("first end the alarm (see finding " + string(rv.findings[alarm].Code) + ")")
		}
	}
	for i := range rv.findings {
		switch f := &rv.findings[i]; {
		case !isCriticalAlarm(*f):
		case len(returning) > 0:
			f.Steps = advice.Lead("first bring "+plural.Enumerate(returning)+" back (see the other findings). Then ", f.Steps.Later()).
				That(advice.Waits, returning...)
		case len(replaced) > 0:
			f.Steps = protection.Then(rv.advisor.Quota.EndAlarmByHand(replaced))
		}
	}
}

func isCriticalAlarm(f finding.Finding) bool {
	return finding.UrgencyOf(f.Code) == finding.UrgencyAlarm && f.Severity == finding.Critical
}

// isReplacement reports whether the first step of a finding gives a member new data.
func isReplacement(f finding.Finding) bool {
	first, _ := f.Steps[len(f.Steps.Protection()):].Beginning()
	return f.Subject != "" && f.Severity != finding.Notice && f.Code != finding.NodeLost && first.Has(advice.DiscardsData)
}

func (rv *reviser) hasAdvice(member string, is func(finding.Finding) bool) bool {
	return slices.ContainsFunc(rv.findings, func(f finding.Finding) bool { return f.Subject == member && is(f) })
}

// isDownApartFromAlarm reports whether a member is down for a reason of its own.
func (rv *reviser) isDownApartFromAlarm(m state.Member) bool {
	isDown := m.Vote == state.VoteDown || (m.Vote == state.VoteNone && m.Health == state.Unhealthy)
	d := rv.diagnoser.Diagnose(*m.Member)
	onlyLacksPeers := rv.CanRespond(*m.Member) && d.IsAboutPeers() && rv.diagnoser.SelectCutOffQuorum() == nil && !rv.IsQuorumProven()
	return isDown && d.Name != diagnosis.DatabaseFull && !onlyLacksPeers
}

// abortBlockingTask advises aborting a task that waits for a repair, if that repair needs the task's lock.
func (rv *reviser) abortBlockingTask() {
	if !rv.isTaskAwaited() {
		return
	}
	isMemberAwaiting := slices.ContainsFunc(rv.findings, func(f finding.Finding) bool {
		return f.Rank > finding.RankUnrelated && f.Steps.Has(advice.AwaitsTask)
	})
	for _, t := range rv.Cluster.MemberTasks {
		class := safety.ClassOfWait(t.Reason)
		waitsInVain := class == safety.WaitForRepair || t.Stalled != "" || (isMemberAwaiting && safety.MayGiveWay(t))
		if waitsInVain && t.Desired == string(v1alpha1.DesiredRun) && t.Type != safety.RepairByRestore {
			rv.adviseOnTask(t, advice.Do("abort the task, which waits for a repair that needs its lock. You can repeat the task later", rv.rollout("abort", t)))
		}
	}
}

// adviseOnTask overrides the advice of the finding about a task. Without a controller, even an abort has no effect.
func (rv *reviser) adviseOnTask(t model.MemberTask, next advice.Steps) {
	for i, f := range rv.findings {
		if f.Task == t.Name && f.Code != finding.TaskNotPickedUp {
			rv.findings[i].Steps = next
		}
	}
}

func (rv *reviser) rollout(verb string, t model.MemberTask) advice.Command {
	return rv.advisor.Commands.Plugin("rollout "+verb, "task/"+t.Name)
}
