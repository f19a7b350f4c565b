package health

import (
	"cmp"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/manual"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// defaultQuota is etcd's default for --quota-backend-bytes.
const defaultQuota = 2 << 30

// spaceAlarm describes the alarm NOSPACE of a member, and says in which order to free the cluster. Compaction removes old versions of keys. If
// current keys fill the database, only a higher quota or fewer keys help, and the task says so.
func (adv *advisor) spaceAlarm(m model.Member) (message string, next advice.Steps) {
	message = "raises alarm NOSPACE: the whole cluster refuses writes until the alarm is disarmed"
	used, known := m.DBSizeInUse.Get()
	limit := QuotaWarning * float64(m.DBSizeQuota.Value)
	switch known = known && m.DBSizeQuota.Known(); {
	case known && float64(m.DBSize.Value) < limit:
		return message + fmt.Sprintf("; there is space again: %d%% of the quota is in use", percent(used, m.DBSizeQuota.Value)), advice.Lead("disarm the alarm", adv.defragment("--disarm", nil))
	case known && float64(used) < limit:
		return message, advice.Lead("free space and disarm the alarm", adv.defragment("--compact --disarm", nil))
	case known:
		message += fmt.Sprintf("; %d%% of the quota is in use", percent(used, m.DBSizeQuota.Value))
	}
	return message, advice.Lead("free space and disarm the alarm", adv.defragment("--compact --disarm", advice.Lead("if that is not enough, current keys fill the database: ", adv.changeTemplate(adv.raiseQuota())).Do(", then repeat it").Then(adv.seeUsage(m))))
}

// seeUsage continues advice with how to find out what fills a database of which most is in use. Nil: there is something to free.
func (adv *advisor) seeUsage(m model.Member) advice.Steps {
	used, known := m.DBSizeInUse.Get()
	if !known || m.DBSizeQuota.Value <= 0 || float64(used) < QuotaWarning*float64(m.DBSizeQuota.Value) {
		return nil
	}
	return advice.Lead("see which keys fill it", adv.connect("status", "--usage"))
}

// defragment continues advice with the command that frees space, or with how to do without where that would be refused. It may end with
// steps, so it also takes what follows.
func (adv *advisor) defragment(flags string, after advice.Steps) advice.Steps {
	compacts, refused := flags != "--disarm", adv.defragRefused()
	if max(adv.size(), len(adv.memberList())) == 1 {
		flags += " --allow-downtime"
	}
	var steps advice.Steps
	switch {
	case adv.onHosts() && refused != "":
		steps = adv.defragByHand(compacts)
	case adv.onHosts():
		room, dir := adv.roomToDefragment(), "DATA_DIR"
		if d := adv.distribution(); d != nil {
			dir = d.DataDir
		}
		for _, m := range adv.report.Cluster.Members {
			dir = cmp.Or(m.PodState.Value.Host.DataDir, dir)
		}
		then := "Then"
		if adv.anyMember(func(m model.Member) bool { return m.Live.Value.Serves && !m.DBSizeQuota.Known() }) {
			then, flags = "Then, with etcd's --quota-backend-bytes as QUOTA (by default 2Gi)", flags+" --quota QUOTA"
		}
		where, command := adv.connected("defrag", flags+" --free-space "+room)
		steps = advice.Steps{
			manual.Do("Check that each member's disk has "+room+" free, which etcd can't tell:", advice.Program("df -h", dir)),
			manual.Do(then+where+":", command),
		}
	case refused == "" && adv.anyMember(unmeasurable):
		room := adv.roomToDefragment()
		first := append(adv.afterTasks(), "check that each volume has "+room+" free, which no second pod can measure")
		return advice.Lead(butFirst(first), adv.connect("defrag", flags+" --local --free-space "+room)).Then(after)
	case refused == "":
		return advice.Lead(butFirst(adv.afterTasks()), adv.connect("defrag", flags)).Then(after)
	case compacts:
		steps = advice.Steps{
			manual.Do("On one member, with the revision from 'etcdctl endpoint status -w fields'. "+manual.CompactedAlready, advice.Etcdctl("compact REVISION")),
			manual.Do("On one member after the other, if its disk has room for a copy of the database:", advice.Etcdctl("defrag --command-timeout 10m")),
			manual.Do("Then:", advice.Etcdctl("alarm disarm")),
		}
	default:
		return advice.Do("", advice.Etcdctl("alarm disarm")).Then(after)
	}
	if after != nil {
		steps = append(steps, procedure(after)...)
	}
	return advice.Lead(advice.Prefixed(" by hand, since ", refused), steps)
}

func unmeasurable(m model.Member) bool {
	return m.Claim.Value.SingleMount && !m.Volume.Value.AvailableKnown
}

// defragRefused says why the command defrag can't free this cluster. Empty: no reason is known.
func (adv *advisor) defragRefused() string {
	d := adv.distribution()
	// A log or a single answer in a file says nothing about who answers now.
	observed := adv.onHosts() && (!adv.Offline || adv.report.Unmanaged != model.ByEndpoints)
	switch {
	case !adv.onHosts() && !adv.hasWorkload():
		return "the members have no StatefulSet"
	case max(adv.size(), len(adv.memberList())) == 2:
		return "two members have no quorum while one defragments"
	case adv.anyMember(func(m model.Member) bool { return safety.BadDefragmentation(versionOf(m)) != "" }):
		return "this version of etcd can corrupt a member that is killed meanwhile (save a snapshot first, and upgrade afterwards)"
	case d != nil && d.CA == "" && !adv.someServe:
		return d.Name + " keeps the certificates"
	case d == distribution.K0s && !adv.someServe:
		return "each member listens only on its own machine"
	case observed && len(adv.others(model.Member{}, adv.answers)) < max(adv.size(), len(adv.memberList())):
		return "not every member answers as a voter"
	}
	return ""
}

// defragByHand includes members that are unready because of the alarm, and those that could not be asked from here.
func (adv *advisor) defragByHand(compacts bool) advice.Steps {
	c, serving := adv.hosts(), 0
	for i, m := range adv.report.Cluster.Members {
		c.Members[i].Serves = adv.answers(m) || m.Live.Value.NotAsked || !adv.anyMember(adv.answers)
		if c.Members[i].Serves {
			serving++
		}
	}
	return c.Defragment(compacts, serving > model.Quorum(adv.voterCount()))
}

// roomToDefragment is enough for a copy of the largest database, or of one that fills its quota.
func (adv *advisor) roomToDefragment() string {
	const mebi = 1 << 20
	var most int64
	for _, m := range adv.report.Cluster.Members {
		most = max(most, cmp.Or(m.DBSize.Value, m.DBSizeQuota.Value, defaultQuota))
	}
	return quantity((most*5/4/mebi + 2) * mebi)
}

// raiseQuota says where the quota of the database is set.
func (adv *advisor) raiseQuota() string {
	switch owner := adv.report.Set.Value.Owner; {
	case adv.report.Key.Kind == model.KindEtcd:
		return "raise spec.etcd.quota in the Etcd"
	case owner != "":
		return "raise the quota of the database in " + owner + ", which manages the StatefulSet"
	default:
		return "raise --quota-backend-bytes of etcd"
	}
}
