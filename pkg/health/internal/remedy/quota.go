package remedy

import (
	"cmp"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file has the advice for a database that has reached its quota, so that etcd raises the alarm NOSPACE and refuses writes. The order
// of the steps matters. Compaction frees pages, defragmentation shrinks the file, and an alarm that is disarmed before that is raised
// again.

// DescribeSpaceAlarm describes the alarm NOSPACE of a member, and says in which order to free the cluster. Compaction removes old versions of keys. If
// current keys fill the database, only a higher quota or fewer keys help, and the task says so.
func (adv *Advisor) DescribeSpaceAlarm(m model.Member) (message string, next advice.Steps) {
	message = "raises alarm NOSPACE: the whole cluster refuses writes until the alarm is disarmed"
	used, known := m.DBSizeInUse.Get()
	limit := facts.QuotaWarning * float64(m.DBSizeQuota.Value)
	switch known = known && m.DBSizeQuota.Known(); {
	case known && float64(m.DBSize.Value) < limit:
		// The file has shrunk already, but etcd never disarms the alarm automatically.
		return message + fmt.Sprintf("; there is space again: %d%% of the quota is in use", phrase.Percent(used, m.DBSizeQuota.Value)), advice.Lead("disarm the alarm", adv.Defragment("--disarm", nil))
	case known && float64(used) < limit:
		// The file is large, but has enough free pages for a defragmentation to succeed.
		return message, advice.Lead("free space and disarm the alarm", adv.Defragment("--compact --disarm", nil))
	case known:
		message += fmt.Sprintf("; %d%% of the quota is in use", phrase.Percent(used, m.DBSizeQuota.Value))
	}
	return message, advice.Lead("free space and disarm the alarm", adv.Defragment("--compact --disarm", advice.Lead("if that is not enough, current keys fill the "+
		"database. In that case, ", adv.ChangeTemplate(adv.RaiseQuota())).Do(", then free space and disarm the alarm again").Then(adv.ShowUsage(m))))
}

// ShowUsage returns the advice to find out which keys fill the database. It returns nil unless the data in use is known to be near the
// quota.
func (adv *Advisor) ShowUsage(m model.Member) advice.Steps {
	used, known := m.DBSizeInUse.Get()
	if !known || m.DBSizeQuota.Value <= 0 || float64(used) < facts.QuotaWarning*float64(m.DBSizeQuota.Value) {
		return nil
	}
	return advice.Lead("see which keys fill the database", adv.RunOnMembers("status", "--usage"))
}

// defragByHand returns the manual procedure for members on hosts. It includes members that are unready because of the alarm, or that could
// not be queried.
func (adv *Advisor) defragByHand(compacts bool) advice.Steps {
	c, serving := adv.DescribeHosts(), 0
	for i, m := range adv.Cluster.Members {
		// If no member is known to respond, include all members, so that the procedure is not empty.
		c.Members[i].Serves = adv.CanRespond(m) || m.Live.Value.NotAsked || !adv.HasMember(adv.CanRespond)
		if c.Members[i].Serves {
			serving++
		}
	}
	// A member blocks while it defragments. The second argument says whether the other members have a quorum meanwhile.
	return c.Defragment(compacts, serving > model.Quorum(adv.CountVoters()))
}

// estimateDefragSpace returns enough free space for a copy of the largest database. A database of unknown size is assumed to fill the
// quota.
func (adv *Advisor) estimateDefragSpace() string {
	const mebi = 1 << 20
	var most int64
	for _, m := range adv.Cluster.Members {
		most = max(most, cmp.Or(m.DBSize.Value, m.DBSizeQuota.Value, facts.DefaultQuota))
	}
	// Add a quarter as a safety margin, and round up generously to whole MiB.
	return phrase.Quantity((most*5/4/mebi + 2) * mebi)
}

// RaiseQuota says where the quota of the database is set.
func (adv *Advisor) RaiseQuota() string {
	switch owner := adv.Cluster.Set.Value.Owner; {
	case adv.Cluster.Key.Kind == model.KindEtcd:
		return "raise spec.etcd.quota in the Etcd resource"
	case owner != "":
		return "raise the quota of the database in " + owner + ", which manages the StatefulSet"
	default:
		return "raise --quota-backend-bytes of etcd"
	}
}

// fixFullDatabase is the fix for a database that has reached its quota.
func (adv *Advisor) fixFullDatabase(d diagnosis.Diagnosis) advice.Steps {
	// etcd exits without being killed, so the member cannot be compacted or defragmented until it starts with a higher quota.
	if d.Container.State != "Running" && d.KilledBy == "" {
		return adv.raiseQuotaOfOne(d.Member)
	}
	return adv.SuspendProbes().Or(adv.endAlarm(d))
}

// neverFitted is the usage of the quota above which the data cannot have grown under that quota, because etcd would have refused the writes.
// Such data was restored, or the quota was lowered.
const neverFitted = 1.25

// endAlarm returns the advice that frees space on running members. If the log shows that a defragmentation has freed nothing, the advice
// also offers a higher quota. That needs new pods, and is therefore not offered for ephemeral data.
func (adv *Advisor) endAlarm(d diagnosis.Diagnosis) advice.Steps {
	if usage, quota := facts.LoggedUsage(d.Member); usage > neverFitted && !adv.HasEphemeralData() {
		raise := fmt.Sprintf("the log shows that the data in use is %.0f%% of the quota, so a defragmentation alone cannot help. First %s", 100*usage, adv.RaiseQuota())
		if adv.Cluster.Set.Value.Quota > quota {
			raise = "the template already has a higher quota. First apply that template"
		}
		return advice.Lead(raise+", on one member at a time. Then disarm the alarm", adv.Defragment("--compact --disarm", nil))
	}
	if facts.HasLogged(d.Member, func(e model.LogEntry) bool { return e.FreedNothing }) && !adv.HasEphemeralData() {
		raise := adv.RaiseQuota()
		if adv.IsOnHosts() {
			raise += " in " + adv.locateHostSettings()
		}
		return advice.Lead("do not just repeat the defragmentation, which has freed no space. If a compaction frees no space either, delete keys or "+raise+
			". Then compact, defragment and disarm the alarm", adv.Defragment("--compact --disarm", nil))
	}
	text := "compact, defragment and disarm the alarm"
	if d.Container.NeverCompacts && adv.Cluster.Key.Kind == model.KindStatefulSet {
		text += " (later set --auto-compaction-retention, or the database may fill again)"
	}
	return advice.Lead(text, adv.Defragment("--compact --disarm", nil))
}

// SuspendProbes returns the procedure for a full database whose members are killed by a probe, so that no space can be freed. It returns
// nil if no member is killed, or if the data is ephemeral.
func (adv *Advisor) SuspendProbes() advice.Steps {
	killed := adv.SelectMembers(func(m model.Member) bool {
		if m.PodState.Value.Etcd.State != "Waiting" {
			return false
		}
		d := adv.diagnoser.Diagnose(m)
		return d.KilledBy != "" && (d.Name == diagnosis.DatabaseFull || (d.Name == diagnosis.ProbeKills && adv.HasNoSpaceAlarm()))
	})
	if len(killed) == 0 || adv.HasEphemeralData() {
		return nil
	}
	d := adv.diagnoser.Diagnose(killed[0])
	change, fields := "remove the probes that fail on the alarm", `"livenessProbe":null,"startupProbe":null`
	if adv.Cluster.Set.Value.PodManagement == "OrderedReady" { // Otherwise only the first pod comes back.
		fields += `,"readinessProbe":null`
	}
	// The procedure deletes the pods, and such a hook would remove each member whose pod stops.
	if d.Container.LeavesOnStop {
		change, fields = change+", and the preStop hook that removes members", fields+`,"lifecycle":null`
	}
	steps := adv.changeOutsideSet(d, change).Or(advice.Lead(change, adv.patchContainer(d, fields))).
		Then(advice.Lead("when all members run, ", adv.endAlarm(d))).Do("put the probes back; for liveness, " + AlarmProofProbe)
	return advice.Lead("space can be freed only while the members run, so first stop the probes from killing them", numberSteps(steps))
}

// AlarmProofProbe says how to configure a probe that does not fail during an alarm.
const AlarmProofProbe = "let the probe request /livez, or before etcd 3.5.11 /health?exclude=NOSPACE&serializable=true"
