package revise

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// With two faults, each repair can wait for the other. These revisions break such circles.

// endAlarmByHand breaks the circle between a full database and a member that needs new data. The command defrag waits for every member,
// and the command replace waits for the end of the alarm.
func (rv *reviser) endAlarmByHand() {
	var replaced []string
	for _, m := range rv.state.Members {
		if rv.awaitsEndOfAlarm(m.Name) {
			replaced = append(replaced, m.Name)
		}
	}
	if len(replaced) == 0 || rv.advisor.Quota.SuspendProbes() != nil {
		return
	}
	// A compaction discards history, so the step that protects data also precedes the repair of the alarm.
	var protection advice.Steps
	for _, f := range rv.findings {
		if isReplacement(f) {
			protection = protection.Or(f.Steps.Protection())
		}
	}
	for i, f := range rv.findings {
		if isCriticalAlarm(f) {
			rv.findings[i].Steps = protection.Then(rv.advisor.Quota.EndAlarmByHand(replaced))
		}
	}
}

// awaitsEndOfAlarm reports whether an alarm is raised, and a member returns only with new data.
func (rv *reviser) awaitsEndOfAlarm(member string) bool {
	isReplaced := slices.ContainsFunc(rv.findings, func(f finding.Finding) bool { return f.Subject == member && isReplacement(f) })
	return isReplaced && !rv.IsOnHosts() && slices.ContainsFunc(rv.findings, isCriticalAlarm)
}

// isReplacement reports whether the first step of a finding gives a member new data.
func isReplacement(f finding.Finding) bool {
	first, _ := f.Steps[len(f.Steps.Protection()):].Beginning()
	return f.Subject != "" && f.Severity != finding.Notice && f.Code != finding.NodeLost && first.Has(advice.DiscardsData)
}

// abortBlockingTask advises aborting a task that waits for a repair, if that repair needs the task's lock.
func (rv *reviser) abortBlockingTask() {
	awaitsTask := func(f finding.Finding) bool {
		lacksLock := func(s advice.Step) bool { return s.Lacks&(advice.NoOtherTask|advice.FreeLock) != 0 }
		return f.Severity != finding.Notice && slices.ContainsFunc(f.Steps, lacksLock)
	}
	if !slices.ContainsFunc(rv.findings, awaitsTask) {
		return
	}
	isMemberAwaiting := slices.ContainsFunc(rv.findings, func(f finding.Finding) bool { return f.Rank > finding.RankUnrelated && awaitsTask(f) })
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
