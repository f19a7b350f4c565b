package server

import (
	"fmt"
	"testing"
	"time"
)

// TestRolloutStatusAfterTwoJobs checks that 'rollout status CLUSTER' reports the task that did the work, although the rejected task is newer.
// When two real jobs race, the random names of their tasks decide which task counts as newer.
func TestRolloutStatusAfterTwoJobs(t *testing.T) {
	t.Parallel()
	s := startAPIServer(t)
	s.controllerPlace(t)
	ns := rollable(t, s, "two-jobs")
	finish := func(name, phase, reason string) {
		const status = `{"status":{"phase":%q,"reason":%q,"finishedAt":%q}}`
		s.merge(t, ns, taskResource, name, fmt.Sprintf(status, phase, reason, time.Now().Add(time.Hour).UTC().Format(time.RFC3339)), "status")
	}
	worker := s.ask(t, ns)
	finish(worker, "Succeeded", "Succeeded")
	time.Sleep(time.Second) // Creation times have a resolution of one second.
	finish(s.ask(t, ns), "Rejected", "OtherTask")

	s.plugin(t, "rollout", "status", "main", "-n", ns).Contains(t, 0, "task/"+worker)
}
