package checks

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// checkProbes reports probes that fail while the alarm NOSPACE is raised. Such a probe fails on every member, whichever database is full.
// The kubelets then restart all members again and again, which frees no space.
func (ck *Checker) checkProbes() {
	liveness, startup := ck.Cluster.Set.Value.Template.Liveness, ck.Cluster.Set.Value.Template.Startup
	// During a rollout, the pods can have other probes than the template. The worst probe counts.
	for _, m := range ck.State.Members() {
		etcd := m.PodState.Value.Etcd
		liveness, startup = pickWorseProbe(liveness, etcd.Liveness), pickWorseProbe(startup, etcd.Startup)
	}
	change := ck.advisor.Pods.ChangeTemplate(remedy.AlarmProofProbe)
	// Only kubeadm leaves the manifest for the user to edit.
	if d := ck.Distribution(); d != nil && d != distribution.Kubeadm {
		change = advice.Do("keep the database well below the quota. " + d.Name + " generates this probe, and reverts any edit")
	}
	// The alarm must be cleared before the probe is corrected, because changing the template replaces pods during the outage. If the probe
	// already kills members, a defragmentation cannot finish, and SuspendProbes has the procedure instead.
	first := ck.advisor.Quota.SuspendProbes()
	later := func() advice.Steps {
		if first != nil {
			return first
		}
		if ck.HasEphemeralData() {
			return advice.Lead("clear the alarm", ck.advisor.Defragmentation.Defragment("--compact --disarm", change))
		}
		return advice.Lead("first clear the alarm", ck.advisor.Defragmentation.Defragment("--compact --disarm", advice.Lead("after that, ", change)))
	}
	switch full := ck.HasNoSpaceAlarm(); {
	case liveness != "" && full:
		ck.found.Add(finding.ProbeFailsOnAlarm, finding.Critical, "", "alarm NOSPACE is raised, and makes the liveness probe fail: the kubelet restarts members again and again", later())
		ck.found.SetBrief("the liveness probe fails while NOSPACE is raised")
	case startup != "" && full:
		ck.found.Add(finding.ProbeFailsOnAlarm, finding.Warning, "", "alarm NOSPACE is raised, and makes the startup probe fail: a member that restarts now stays in a restart loop", later())
		ck.found.SetBrief("the startup probe fails while NOSPACE is raised")
	case liveness == model.FailsOnAlarm:
		severity := finding.Notice // Charts and RKE2 generate this probe, so a warning would make their clusters permanently Degraded.
		if ck.earlier.HasFinding(func(f finding.Finding) bool { return f.Code == finding.DatabaseNearQuota }) {
			severity = finding.Warning
		}
		ck.found.Add(finding.ProbeFailsOnAlarm, severity, "", "the liveness probe requests /health, which fails on every member while an alarm is raised. "+
			"One full database would put all members in a restart loop", change)
		ck.found.SetBrief("one full database would restart all members")
	case liveness == model.MayFailOnAlarm && !ck.IsAnyMemberDown() && !ck.State.IsSplit(): // The notice would distract from an outage.
		ck.found.Add(finding.ProbeFailsOnAlarm, finding.Notice, "", "the liveness probe runs 'etcdctl endpoint health', which fails on every member while "+
			"an alarm is raised or quorum is lost. All members would then be in a restart loop", change)
	}
}

// pickWorseProbe returns the probe that is more certain to fail during an alarm.
func pickWorseProbe(a, b model.AlarmProbe) model.AlarmProbe {
	if a == model.FailsOnAlarm || b == "" {
		return a
	}
	return b
}
