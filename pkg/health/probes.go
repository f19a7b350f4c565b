package health

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const alarmProof = "let the probe request /livez, or before etcd 3.5.11 /health?exclude=NOSPACE&serializable=true"

// alarmProbes reports probes that fail while alarm NOSPACE is raised, on every member, whichever one is full. The kubelets then restart all of them for ever,
// which frees no space.
func (j *databaseJudge) alarmProbes() {
	liveness, startup := j.report.Set.Value.Template.Liveness, j.report.Set.Value.Template.Startup
	for _, m := range j.report.Members {
		etcd := m.PodState.Value.Etcd
		liveness, startup = worse(liveness, etcd.Liveness), worse(startup, etcd.Startup)
	}
	change := j.advisor.changeTemplate(alarmProof)
	if d := j.distribution(); d != nil && d != distribution.Kubeadm {
		change = advice.Do("keep the database well below its quota: " + d.Name + " generates this probe, and undoes an edit")
	}
	first := j.curer.probeFirst()
	for i, f := range j.report.Findings {
		if first != nil && f.Code == AlarmRaised && f.Severity == Critical {
			j.report.Findings[i].Steps = &first
		}
	}
	later := func() advice.Steps {
		if first != nil {
			return first
		}
		if j.onEmptyDir() {
			return advice.Lead("end the alarm", j.advisor.defragment("--compact --disarm", change))
		}
		return advice.Lead("first end the alarm", j.advisor.defragment("--compact --disarm", advice.Lead("after that, ", change)))
	}
	switch full := j.noSpace(); {
	case liveness != "" && full:
		j.find(ProbeFailsOnAlarm, Critical, "", "alarm NOSPACE is raised, and makes the liveness probe fail: the kubelet restarts members again and again", later())
		j.brief("the liveness probe fails while NOSPACE is raised")
	case startup != "" && full:
		j.find(ProbeFailsOnAlarm, Warning, "", "alarm NOSPACE is raised, and makes the startup probe fail: a member that restarts now stays in a restart loop", later())
		j.brief("the startup probe fails while NOSPACE is raised")
	case liveness == model.FailsOnAlarm:
		severity := Notice // charts and RKE2 generate this probe, so their clusters would be Degraded for ever
		if slices.ContainsFunc(j.report.Findings, func(f Finding) bool { return f.Code == DatabaseNearQuota }) {
			severity = Warning
		}
		j.find(ProbeFailsOnAlarm, severity, "", "the liveness probe requests /health, which fails on every member while an alarm is raised: one full database puts all members in a restart loop", change)
		j.brief("one full database would have all members restarted")
	case liveness == model.MayFailOnAlarm && !j.advisor.someDown() && !j.splitFound: // it would distract from those
		j.find(ProbeFailsOnAlarm, Notice, "", "the liveness probe runs 'etcdctl endpoint health', which fails on every member while an alarm is raised or quorum is lost: all members are then restarted again and again", change)
	}
}

// worse is the probe that fails more certainly.
func worse(a, b model.AlarmProbe) model.AlarmProbe {
	if a == model.FailsOnAlarm || b == "" {
		return a
	}
	return b
}
