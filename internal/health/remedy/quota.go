package remedy

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/manual"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file has the advice for a database that has reached its quota, so that etcd raises the alarm NOSPACE and refuses writes. The order
// of the steps matters. Compaction frees pages, defragmentation shrinks the file, and an alarm that is disarmed before that is raised
// again.

// Quota advises on a database that has reached its quota.
type Quota struct {
	*facts.Facts
	diagnoser       *diagnosis.Diagnoser
	hosts           *Hosts
	connection      *Connection
	pods            *Pods
	failingPods     *FailingPods
	defragmentation *Defragmentation
}

// DescribeSpaceAlarm describes the alarm NOSPACE of a member, and says in which order to free the cluster. Compaction removes old versions of keys. If
// current keys fill the database, only a higher quota or fewer keys help, and the task says so.
func (qt *Quota) DescribeSpaceAlarm(m model.Member) (message string, next advice.Steps) {
	message = "raises alarm NOSPACE: the whole cluster refuses writes until the alarm is disarmed"
	used, known := m.DBSizeInUse.Get()
	limit := facts.QuotaWarning * float64(m.DBSizeQuota.Value)
	switch known = known && m.DBSizeQuota.Known(); {
	case known && float64(m.DBSize.Value) < limit:
		// The file has shrunk already, but etcd never disarms the alarm automatically.
		return message + fmt.Sprintf("; there is space again: %d%% of the quota is in use", phrase.Percent(used, m.DBSizeQuota.Value)), advice.Lead("disarm the alarm", qt.defragmentation.Defragment("--disarm", nil))
	case known && float64(used) < limit:
		// The file is large, but has enough free pages for a defragmentation to succeed.
		return message, advice.Lead("free space and disarm the alarm", qt.defragmentation.Defragment("--compact --disarm", nil))
	case known:
		message += fmt.Sprintf("; %d%% of the quota is in use", phrase.Percent(used, m.DBSizeQuota.Value))
	}
	return message, advice.Lead("free space and disarm the alarm", qt.defragmentation.Defragment("--compact --disarm", advice.Lead("if that is not enough, current keys fill the "+
		"database. In that case, ", qt.pods.ChangeTemplate(qt.RaiseQuota())).Do(", then free space and disarm the alarm again").Then(qt.ShowUsage(m))))
}

// FreeSpace returns the advice for a database that is near its quota.
func (qt *Quota) FreeSpace(m model.Member) advice.Steps {
	raise := qt.pods.ChangeTemplate(qt.RaiseQuota())
	// The command defrag would wait for a member that is down. The steps for hosts are too long for a warning.
	if qt.IsOnHosts() || qt.IsAnyEtcdUnready() || qt.defragmentation.isRefused() {
		return advice.Lead("compact and defragment, or ", raise).Then(qt.ShowUsage(m))
	}
	otherwise := advice.Lead("if that is not enough, ", raise).Then(qt.ShowUsage(m))
	return advice.Lead("compact and defragment", qt.defragmentation.Defragment("--compact", otherwise))
}

// EndAlarmByHand returns the steps for etcdctl in pods, for a cluster in which members must be replaced.
func (qt *Quota) EndAlarmByHand(replaced []string) advice.Steps {
	byHand := " by hand, since defrag would wait for " + plural.Enumerate(replaced) + ", and replace would wait for the alarm"
	hasSpace := func(m model.Member) bool {
		return m.DBSize.Known() && float64(m.DBSize.Value) < facts.QuotaWarning*float64(m.DBSizeQuota.Value)
	}
	full := qt.SelectMembers(func(m model.Member) bool { return qt.CanRespond(m) && !hasSpace(m) })
	if len(full) == 0 && qt.HasMember(hasSpace) {
		return advice.Do("disarm the alarm"+byHand, advice.Etcdctl("alarm disarm"))
	}
	// A defragmentation reads every page, and so crashes a member with a damaged database.
	skipped := phrase.JoinNames(slices.DeleteFunc(full, func(m model.Member) bool { return !slices.Contains(replaced, m.Name) }))
	steps := listEtcdctlSteps(skipped)
	if skipped != "" {
		steps = slices.Insert(steps, 0, manual.Do("Stop the clients until you have replaced "+skipped+", where any write would raise the alarm again."))
	}
	return advice.Lead("free space and disarm the alarm"+byHand, steps)
}

// ShowUsage returns the advice to find out which keys fill the database. It returns nil unless the data in use is known to be near the
// quota.
func (qt *Quota) ShowUsage(m model.Member) advice.Steps {
	used, known := m.DBSizeInUse.Get()
	if !known || m.DBSizeQuota.Value <= 0 || float64(used) < facts.QuotaWarning*float64(m.DBSizeQuota.Value) {
		return nil
	}
	return advice.Lead("see which keys fill the database", qt.connection.RunOnMembers("status", "--usage"))
}

// RaiseQuota says where the quota of the database is set.
func (qt *Quota) RaiseQuota() string {
	switch owner := qt.Cluster.Set.Value.Owner; {
	case qt.Cluster.Key.Kind == model.KindEtcd:
		return "raise spec.etcd.quota in the Etcd resource"
	case owner != "":
		return "raise the quota of the database in " + owner + ", which manages the StatefulSet"
	default:
		return "raise --quota-backend-bytes of etcd"
	}
}

// neverFitted is the usage of the quota above which the data cannot have grown under that quota, because etcd would have refused the writes.
// Such data was restored, or the quota was lowered.
const neverFitted = 1.25

// endAlarm returns the advice that frees space on running members. If the log shows that a defragmentation has freed nothing, the advice
// also offers a higher quota. That needs new pods, and is therefore not offered for ephemeral data.
func (qt *Quota) endAlarm(d diagnosis.Diagnosis) advice.Steps {
	if usage, quota := facts.LoggedUsage(d.Member); usage > neverFitted && !qt.HasEphemeralData() {
		raise := fmt.Sprintf("the log shows that the data in use is %.0f%% of the quota, so a defragmentation alone cannot help. First %s", 100*usage, qt.RaiseQuota())
		if qt.Cluster.Set.Value.Quota > quota {
			raise = "the template already has a higher quota. First apply that template"
		}
		return advice.Do(raise + ", on one member at a time").Then(advice.Lead("Then disarm the alarm", qt.defragmentation.Defragment("--compact --disarm", nil)).Later())
	}
	if facts.HasLogged(d.Member, func(e model.LogEntry) bool { return e.FreedNothing }) && !qt.HasEphemeralData() {
		raise := qt.RaiseQuota()
		if qt.IsOnHosts() {
			raise += " in " + qt.hosts.locateHostSettings()
		}
		return advice.Do("do not just repeat the defragmentation, which has freed no space. If a compaction frees no space either, delete keys or " + raise).
			Then(advice.Lead("Then compact, defragment and disarm the alarm", qt.defragmentation.Defragment("--compact --disarm", nil)).Later())
	}
	text := "compact, defragment and disarm the alarm"
	if d.Container.NeverCompacts && qt.Cluster.Key.Kind == model.KindStatefulSet {
		text += " (later set --auto-compaction-retention, or the database may fill again)"
	}
	return advice.Lead(text, qt.defragmentation.Defragment("--compact --disarm", nil))
}

// SuspendProbes returns the procedure for a full database whose members are killed by a probe, so that no space can be freed. It returns
// nil if no member is killed, or if the data is ephemeral.
func (qt *Quota) SuspendProbes() advice.Steps {
	killed := qt.SelectMembers(func(m model.Member) bool {
		if m.PodState.Value.Etcd.State != "Waiting" {
			return false
		}
		d := qt.diagnoser.Diagnose(m)
		return d.KilledBy != "" && (d.Name == diagnosis.DatabaseFull || (d.Name == diagnosis.ProbeKills && qt.HasNoSpaceAlarm()))
	})
	if len(killed) == 0 || qt.HasEphemeralData() {
		return nil
	}
	d := qt.diagnoser.Diagnose(killed[0])
	change, fields := "remove the probes that fail on the alarm", `"livenessProbe":null,"startupProbe":null`
	if qt.Cluster.Set.Value.PodManagement == "OrderedReady" { // Otherwise only the first pod comes back.
		fields += `,"readinessProbe":null`
	}
	// The procedure deletes the pods, and such a hook would remove each member whose pod stops.
	if d.Container.LeavesOnStop {
		change, fields = change+", and the preStop hook that removes members", fields+`,"lifecycle":null`
	}
	steps := qt.failingPods.changeOutsideSet(d, change).Or(advice.Lead(change, qt.failingPods.patchContainer(d, fields))).
		Then(advice.Lead("when all members run, ", qt.endAlarm(d))).Do("put the probes back; for liveness, " + AlarmProofProbe)
	return advice.Lead("space can be freed only while the members run, so first stop the probes from killing them", numberSteps(steps))
}

// AlarmProofProbe says how to configure a probe that does not fail during an alarm.
const AlarmProofProbe = "let the probe request /livez, or before etcd 3.5.11 /health?exclude=NOSPACE&serializable=true"
