package checks

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// checkRestarts reports containers that are ready, but have restarted. A member can fail many times a day, and look healthy in between.
func (ck *Checker) checkRestarts() {
	for _, m := range ck.State.Members() {
		pod := m.PodState.Value
		if m.PodState.Source == model.SourceLog {
			ck.reportLoggedCrash(*m.Member)
		}
		for _, c := range m.Restarted {
			since, memory := ck.Now.Sub(cmp.Or(c.Last.Time, c.Since)), c.Last.Reason == facts.OOMKilled
			// A few restarts are soon forgotten. OOM kills and many restarts tend to recur, and are reported for a week. A container that
			// is not ready is failing now, which other findings report.
			minor := !memory && c.Restarts < facts.ManyRestarts
			if !c.Ready || since > 7*facts.RestartReportedFor || (minor && since > facts.RestartReportedFor) {
				continue
			}
			message := "container " + c.Name + " runs now, but " + ck.DescribeContainer(c)
			if c.Last.Time.IsZero() {
				message = "container " + c.Name + " runs now, but has restarted " + plural.Of(c.Restarts, "time")
			}
			brief, next := "container "+c.Name+" keeps restarting", advice.Do("if you did not expect this, read the log of the container's last run", ck.advisor.Commands.ReadLogs(m.Pod, c.Name, "-p"))
			// The diagnosis reads the last run only if that run has just ended, so diagnose as of that time.
			then := *ck.Facts
			then.Now = cmp.Or(c.Last.Time, ck.Now)
			d := diagnosis.New(&then).DiagnoseContainer(dropLogsSinceRestart(*m.Member, c), c)
			evidence := d.DescribeEvidence(message)
			if d.Quote.From == diagnosis.FromLog {
				next = advice.Do(searchIssues)
			}
			// The restarts continue, unless the time since the last restart is much longer than the usual interval.
			usual := c.Last.Time.Sub(pod.Created) / time.Duration(max(c.Restarts, 1))
			// A few restarts that are days apart are not a pattern. Neither are the restarts of a new pod that waits for its peers.
			frequent := c.Restarts >= facts.ManyRestarts && (usual < 2*facts.RestartReportedFor || c.Restarts > 3*facts.ManyRestarts)
			// A probe that keeps killing a container is no such wait, and has ended only when a run lasts longer.
			isSettled := c.Last.Time.Sub(pod.Created) > facts.SettlingTime || d.Name == diagnosis.ProbeKills
			goesOn := frequent && !ck.hasLeftCrashLoop(c) && isSettled && since < min(max(time.Hour, 2*usual), facts.RestartReportedFor)
			switch {
			case memory:
				brief, next = "container "+c.Name+" ran out of memory (OOMKilled)", ck.advisor.Pods.RaiseMemoryOfAll(*m.Member, c)
			case d.Has(diagnosis.Unusable) && !goesOn && ck.Cluster.Key.Kind == model.KindEtcd:
				message, next = "the member has recovered from unusable data: "+message, ck.advisor.Fixes.ConfirmRecovery()
			case d.Name != "" && (goesOn || d.Weight() >= diagnosis.WeightFatal):
				message, brief, next = d.DescribeCause()+": "+message, d.DescribeCause()+" (the container keeps restarting)", ck.advisor.Fixes.PreventRecurrence(d)
				// These causes last while the member runs.
				if goesOn && (d.Has(diagnosis.Survivable) || d.Name == diagnosis.ProbeKills || d.Name == diagnosis.StoppedFromOutside) {
					next = ck.advisor.Fixes.Fix(d)
				}
			}
			// A warning makes the cluster Degraded, so restarts that have stopped are only a notice.
			if recentOOMKill := memory && since < facts.RestartReportedFor; goesOn || recentOOMKill {
				ck.found.Add(finding.ContainerRestarts, finding.Warning, m.Name, message, next)
			} else {
				ck.found.Add(finding.ContainerRestarts, finding.Notice, m.Name, message, next)
			}
			ck.found.Last().Append(evidence)
			ck.found.SetBrief(brief)
		}
	}
}

const searchIssues = "keep the member's data. If you did not expect the restart, search etcd's issues for the quoted message"

// reportLoggedCrash reports a crash in a log file, after which etcd has run again.
func (ck *Checker) reportLoggedCrash(m model.Member) {
	i := slices.IndexFunc(m.Logs, func(l model.Log) bool { return l.Previous })
	if i < 0 {
		return
	}
	m.Logs = []model.Log{{Container: m.Logs[i].Container, Entries: m.Logs[i].Entries}}
	d := ck.diagnoser.DiagnoseContainer(m, model.Container{Name: m.Logs[0].Container, State: "Terminated"})
	message, next := "etcd has crashed, and has run again since", advice.Do(searchIssues)
	if d.Name != "" {
		message, next = d.DescribeCause()+": "+message, ck.advisor.Fixes.PreventRecurrence(d)
	}
	ck.found.Add(finding.ContainerRestarts, finding.Notice, m.Name, message, next)
	ck.found.Last().Append(d.DescribeEvidence(""))
}

// dropLogsSinceRestart returns the member without the log entries since a container's restart. These entries cannot say why the container
// ended.
func dropLogsSinceRestart(m model.Member, c model.Container) model.Member {
	m.Logs = slices.Clone(m.Logs)
	for i, l := range m.Logs {
		if !l.Previous {
			m.Logs[i].Entries = slices.DeleteFunc(slices.Clone(l.Entries), func(e model.LogEntry) bool { return e.Time.IsZero() || e.Time.After(c.Last.Time) })
		}
	}
	return m
}

// hasLeftCrashLoop reports whether a container's last run has failed soon after its start, and the current run has lasted much longer.
func (ck *Checker) hasLeftCrashLoop(c model.Container) bool {
	const shortRun, provenAfter = 2 * time.Minute, 30 * time.Second
	lastRun := c.Last.Time.Sub(c.Last.Started)
	return !c.Last.Started.IsZero() && !c.Since.IsZero() && lastRun < shortRun && ck.Now.Sub(c.Since) > 2*lastRun+provenAfter
}
