package health

import "testing"

// TestAlarmOfCrashedMember: a published alarm must not hide why the only member is down. It still stops the writes of members that run.
func TestAlarmOfCrashedMember(t *testing.T) {
	crash := endsWith(0, 1, `{"level":"fatal","msg":"failed to save Raft hard state and entries","error":"no space left on device"}`)
	check(t, "alone", findingOf(byPods(1, at(0, alarmed), crash), AlarmRaised).Severity, Notice)
	check(t, "beside others", findingOf(byPods(3, at(0, alarmed), crash), AlarmRaised).Severity, Critical)
	check(t, "without a cause", findingOf(byPods(1, at(0, alarmed), endsWith(0, 1, "")), AlarmRaised).Severity, Critical)
}
