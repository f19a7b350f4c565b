package health

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ownAlarms judges a member by the alarms that it raises itself.
func (j *databaseJudge) ownAlarms(m *MemberReport) {
	for _, alarm := range m.Alarms.Value {
		switch alarm {
		case "CORRUPT":
			m.set(MemberUnhealthy, string(DataCorrupt), "raises alarm CORRUPT")
			j.corruptFound = true
			j.find(DataCorrupt, Critical, m.Name, "raises alarm CORRUPT: members disagree about data; the alarm may name the wrong member", advice.Do("compare the hashes of all members before you replace any: add --hash"))
		case "NOSPACE":
			if j.crashedSinceAlarm(m.Member) {
				j.find(AlarmRaised, Notice, m.Name, "had alarm NOSPACE when it last answered", advice.Do("check again when it runs"))
				continue
			}
			message, next := j.advisor.spaceAlarm(m.Member)
			j.find(AlarmRaised, Critical, m.Name, message, next)
		default:
			j.find(AlarmRaised, Warning, m.Name, "raises alarm "+alarm, nil)
		}
	}
}

// crashedSinceAlarm reports whether no member runs, and this one fails for another cause. Its published alarm may then be outdated, and can't be disarmed.
func (j *databaseJudge) crashedSinceAlarm(m model.Member) bool {
	dg := j.diagnoser
	anyRuns := slices.ContainsFunc(j.report.Cluster.Members, func(o model.Member) bool { return !dg.stands(o) })
	d := dg.diagnose(m)
	return !anyRuns && d.weight() >= 5 && d.name != causeFull
}

// liveAlarms reports alarms that name no current member, and alarms of members that do not report them themselves.
func (j *databaseJudge) liveAlarms() {
	known := map[string]string{}
	for _, m := range j.report.Members {
		if id, ok := m.ID.Get(); ok {
			known[id] = m.Name
		}
	}
	told := map[model.Alarm]bool{}
	for _, m := range j.report.Members {
		for _, a := range m.Live.Value.Alarms {
			if told[a] {
				continue
			}
			told[a] = true
			name, is := known[a.MemberID]
			if a.Type == "CORRUPT" && !slices.Contains(j.alarmsOf(name), a.Type) {
				j.corruptFound = true
				who := "member " + a.MemberID + ", which is no longer in the membership"
				switch {
				case a.MemberID == "0" || a.MemberID == "":
					who = "no member (etcd-io/etcd#14849)"
				case is:
					who = name
				}
				j.find(DataCorrupt, Critical, name, fmt.Sprintf("%s reports alarm CORRUPT for %s: members disagree about data; the alarm may name the wrong member", m.Name, who), advice.Do("compare the hashes of all members before you disarm the alarm or replace a member: add --hash"))
				continue
			}
			switch {
			case a.MemberID == "0" || a.MemberID == "":
				j.find(AlarmRaised, Warning, "", "alarm "+a.Type+" is raised and names no member (etcd-io/etcd#14849)", advice.Do("compare the hashes of all members before you replace any: add --hash"))
			case !is:
				j.find(AlarmOfRemovedMember, Warning, "", fmt.Sprintf("alarm %s is raised for member %s, which is no longer in the membership", a.Type, a.MemberID), advice.Do("if no other alarm is raised, run 'etcdctl alarm disarm': it disarms all alarms of all members"))
			case !slices.Contains(j.alarmsOf(name), a.Type):
				j.find(AlarmRaised, Warning, name, fmt.Sprintf("raises alarm %s, as %s reports", a.Type, m.Name), nil)
			}
		}
	}
}

func (j *databaseJudge) alarmsOf(name string) []string {
	for _, m := range j.report.Members {
		if m.Name == name {
			return m.Alarms.Value
		}
	}
	return nil
}
