package health

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestAlarmOfCrashedMember: a published alarm must not hide why the only member is down. It still stops the writes of members that run.
func TestAlarmOfCrashedMember(t *testing.T) {
	crash := endsWith(0, 1, `{"level":"fatal","msg":"failed to save Raft hard state and entries","error":"no space left on device"}`)
	check(t, "alone", findingOf(byPods(1, at(0, alarmed), crash), finding.AlarmRaised).Severity, finding.Notice)
	check(t, "beside others", findingOf(byPods(3, at(0, alarmed), crash), finding.AlarmRaised).Severity, finding.Critical)
	check(t, "without a cause", findingOf(byPods(1, at(0, alarmed), endsWith(0, 1, "")), finding.AlarmRaised).Severity, finding.Critical)
}

// NOSPACE stops all writes, whichever member reports the alarm.
func TestSpaceAlarmListedByAnotherMember(t *testing.T) {
	listed := live(0, func(l *model.Live) { l.Alarms = []model.Alarm{{MemberID: "a2", Type: "NOSPACE"}} })
	for want, c := range map[string]model.Cluster{
		"defrag etcd/etcd-main --disarm": asked(3, listed),
		"first bring etcd-main-2 back":   asked(3, listed, at(2, silent(true))),
	} {
		f := findingOf(c, finding.AlarmRaised)
		check(t, "severity", f.Severity, finding.Critical)
		check(t, f.Advice, strings.Contains(f.Advice, want), true)
	}
}

// A member that is down keeps the alarm that it has last published. The user may have disarmed the alarm since then.
func TestPublishedAlarmOfSilentMember(t *testing.T) {
	down := at(2, func(m *model.Member) {
		silent(true)(m)
		m.Alarms = by(model.SourceObserver, []string{"NOSPACE"})
	})
	listed := live(1, func(l *model.Live) { l.Alarms = []model.Alarm{{MemberID: "a2", Type: "NOSPACE"}} })
	for name, tc := range map[string]struct {
		cluster model.Cluster
		want    finding.Severity
	}{
		"disarmed":                   {asked(3, down), ""},
		"disarmed, without a quorum": {asked(3, down, at(1, silent(true)), at(0, cutOff)), ""},
		"listed by one member":       {asked(3, down, listed), finding.Critical},
		"no member responds":         {asked(3, down, at(1, silent(true)), at(0, silent(true))), finding.Critical},
	} {
		check(t, name, findingOf(tc.cluster, finding.AlarmRaised).Severity, tc.want)
	}
}

// A member knows its own alarms without a quorum, so its response outdates the refused writes in its log.
func TestRefusedWritesInLogOfMemberWithoutQuorum(t *testing.T) {
	c := asked(3, at(1, silent(true)), at(2, silent(true)), at(0, cutOff), logging(0, false, `{"level":"warn","msg":"failed to apply request","error":"etcdserver: no space"}`))
	for _, f := range Judge(c, Options{Now: now}).Findings {
		check(t, f.Message, strings.Contains(f.Message, "NOSPACE"), false)
	}
}
