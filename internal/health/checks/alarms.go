package checks

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These checks report etcd's alarms. An alarm names one member, but affects the whole cluster.

// checkOwnAlarms reports the alarms that a member has raised.
func (ck *Checker) checkOwnAlarms(m tally.Member) {
	for _, alarm := range m.Alarms.Value {
		switch alarm {
		case "CORRUPT":
			ck.markUnhealthy(m, string(finding.DataCorrupt), "raises alarm CORRUPT")
			ck.effects.IsCorrupt = true
			ck.found.Add(finding.DataCorrupt, finding.Critical, m.Name, "raises alarm CORRUPT: the members have different data. The alarm may name the wrong member", advice.Do(ck.advisor.Connection.AddHash()+" to compare the hashes of all members "+
				"before you replace any member"))
		case "NOSPACE":
			if ck.isAlarmPossiblyStale(*m.Member) {
				ck.found.Add(finding.AlarmRaised, finding.Notice, m.Name, "had alarm NOSPACE at the time of the last response", advice.Do("check again when the member runs"))
				continue
			}
			message, next := ck.advisor.Quota.DescribeSpaceAlarm(*m.Member)
			ck.found.Add(finding.AlarmRaised, finding.Critical, m.Name, message, next)
		default:
			ck.found.Add(finding.AlarmRaised, finding.Warning, m.Name, "raises alarm "+alarm, nil)
		}
	}
}

// isAlarmPossiblyStale reports whether no member runs, and this member fails for another cause. The published alarm may then be outdated,
// and cannot be disarmed.
func (ck *Checker) isAlarmPossiblyStale(m model.Member) bool {
	anyRuns := slices.ContainsFunc(ck.Cluster.Members, func(o model.Member) bool { return !ck.diagnoser.IsStopped(o) })
	d := ck.diagnoser.Diagnose(m)
	return !anyRuns && d.Weight() >= diagnosis.WeightFatal && d.Name != diagnosis.DatabaseFull
}

// checkAlarmList reports the alarms in etcd's alarm list that checkOwnAlarms does not see, such as the alarm of a removed member.
func (ck *Checker) checkAlarmList() {
	known := ck.nameMemberIDs()
	// Every member returns the same cluster-wide list, so report each alarm only once.
	told := map[model.Alarm]bool{}
	for _, m := range ck.State.Members() {
		for _, a := range facts.ListAlarms(m) {
			if told[a] {
				continue
			}
			told[a] = true
			name, is := known[a.MemberID]
			// CORRUPT means that the data differs, so the alarm is critical even if it names no current member.
			if a.Type == "CORRUPT" && !slices.Contains(ck.alarmsOf(name), a.Type) {
				ck.effects.IsCorrupt = true
				who := ck.describeUnknownMember(a.MemberID)
				switch {
				case a.MemberID == "0" || a.MemberID == "":
					who = "an unspecified member (etcd-io/etcd#14849)"
				case is:
					who = name
				}
				ck.found.Add(finding.DataCorrupt, finding.Critical, name, fmt.Sprintf("%s reports alarm CORRUPT for %s: the members have different data. "+
					"The alarm may name the wrong member", m.Name, who), advice.Do(ck.advisor.Connection.AddHash()+" to compare the hashes of all members before you disarm the alarm or replace a member"))
				continue
			}
			switch {
			case a.MemberID == "0" || a.MemberID == "":
				ck.found.Add(finding.AlarmRaised, finding.Warning, "", "alarm "+a.Type+" is raised and names no member (etcd-io/etcd#14849)", advice.Do(ck.advisor.Connection.AddHash()+" to compare the hashes of all members "+
					"before you replace any member"))
			case !is:
				ck.reportAlarmOfUnknownMember(a, m)
			case a.Type == "NOSPACE" && !slices.Contains(ck.alarmsOf(name), a.Type):
				ck.reportSpaceAlarmOf(name)
			case !slices.Contains(ck.alarmsOf(name), a.Type):
				ck.found.Add(finding.AlarmRaised, finding.Warning, name, fmt.Sprintf("raises alarm %s, as %s reports", a.Type, m.Name), nil)
			}
		}
	}
}

// nameMemberIDs returns the members' names by their IDs. A member that is down reports no ID, but the member list has it.
func (ck *Checker) nameMemberIDs() map[string]string {
	names := map[string]string{}
	var members []*model.Member
	for _, m := range ck.State.Members() {
		members = append(members, m.Member)
		if id, ok := m.ID.Get(); ok {
			names[id] = m.Name
		}
	}
	if !ck.State.IsMemberListKnown() {
		return names
	}
	for _, entry := range ck.LastMemberList() {
		if match := model.MatchEntry(entry, members); match.Found() {
			names[entry.ID] = members[match.Member].Name
		}
	}
	return names
}

// reportAlarmOfUnknownMember reports an alarm whose ID none of the members is known to have. Such an alarm outlives a
// removal and a restore. witness is a member that reports the alarm.
func (ck *Checker) reportAlarmOfUnknownMember(a model.Alarm, witness tally.Member) {
	code := finding.AlarmOfRemovedMember
	if !ck.areAllIDsKnown() {
		code = finding.AlarmRaised
	}
	message := "alarm " + a.Type + " is raised for " + ck.describeUnknownMember(a.MemberID)
	if a.Type != "NOSPACE" {
		ck.found.Add(code, finding.Warning, "", message, advice.Do("the alarm still affects the "+
			"whole cluster. If no other alarm is raised, run 'etcdctl alarm disarm'. That command disarms all alarms of all members"))
		return
	}
	_, next := ck.advisor.Quota.DescribeSpaceAlarm(*witness.Member)
	ck.found.Add(code, finding.Critical, "", message+": the whole cluster refuses writes until the alarm is disarmed", next)
	ck.found.SetBrief("alarm NOSPACE is raised")
}

// areAllIDsKnown reports whether an unknown ID proves that its member was removed.
func (ck *Checker) areAllIDsKnown() bool {
	return ck.State.IsMemberListKnown() || !ck.State.HasMember(func(m tally.Member) bool { return !m.ID.Known() })
}

// describeUnknownMember names a member ID that none of the members is known to have.
func (ck *Checker) describeUnknownMember(id string) string {
	if !ck.areAllIDsKnown() {
		return "member " + id
	}
	return "member " + id + ", which is no longer in the member list"
}

// reportSpaceAlarmOf reports an alarm NOSPACE that only other members list. The alarm stops all writes, even while its member is down.
func (ck *Checker) reportSpaceAlarmOf(name string) {
	for _, m := range ck.State.Members() {
		if m.Name != name {
			continue
		}
		message, next := ck.advisor.Quota.DescribeSpaceAlarm(*m.Member)
		if m.Vote != tally.VoteUp && ck.IsOnHosts() {
			// Defragmenting another member now could cost the quorum. For pods, package revise orders the repairs.
			next = advice.Do("first bring "+name+" back (see the other findings). Then run doctor again for the steps that free space and disarm the alarm").
				That(advice.Waits, name)
		}
		ck.found.Add(finding.AlarmRaised, finding.Critical, name, message, next)
	}
}

func (ck *Checker) alarmsOf(name string) []string {
	for _, m := range ck.State.Members() {
		if m.Name == name {
			return m.Alarms.Value
		}
	}
	return nil
}

// checkStatusErrors reports the errors in a member's status response.
func (ck *Checker) checkStatusErrors(m tally.Member) {
	for _, c := range m.Live.Value.Complaints {
		if !strings.Contains(c, "no leader") { // MemberNotServing reports a missing leader.
			ck.found.Add(finding.EtcdComplains, finding.Notice, m.Name, "etcd reports: "+c, nil)
		}
	}
}
