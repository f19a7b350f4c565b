package health

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestAlarmOfCrashedMember: a published alarm must not hide why the only member is down. It still stops the writes of members that run.
func TestAlarmOfCrashedMember(t *testing.T) {
	crash := endsWith(0, 1, `{"level":"fatal","msg":"failed to save Raft hard state and entries","error":"no space left on device"}`)
	check(t, "alone", findingOf(byPods(1, at(0, alarmed), crash), AlarmRaised).Severity, Notice)
	check(t, "beside others", findingOf(byPods(3, at(0, alarmed), crash), AlarmRaised).Severity, Critical)
	check(t, "without a cause", findingOf(byPods(1, at(0, alarmed), endsWith(0, 1, "")), AlarmRaised).Severity, Critical)
}

// NOSPACE stops all writes, whichever member reports the alarm.
func TestSpaceAlarmListedByAnotherMember(t *testing.T) {
	listed := live(0, func(l *model.Live) { l.Alarms = []model.Alarm{{MemberID: "a2", Type: "NOSPACE"}} })
	for want, c := range map[string]model.Cluster{
		"defrag etcd/etcd-main --disarm": asked(3, listed),
		"first bring etcd-main-2 back":   asked(3, listed, at(2, silent(true))),
	} {
		f := findingOf(c, AlarmRaised)
		check(t, "severity", f.Severity, Critical)
		check(t, f.Advice, strings.Contains(f.Advice, want), true)
	}
}
