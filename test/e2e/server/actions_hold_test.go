package server

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// servingCluster returns an API server with a cluster whose members are published as healthy. main-0 is the leader. The test plays the agents.
func servingCluster(t *testing.T, namespace string) *apiServer {
	t.Helper()
	s := fleetServer(t)
	rollable(t, s, namespace)
	s.kubectl(t, t.TempDir(), "create", "serviceaccount", "default", "-n", namespace).Contains(t, 0)
	for i, role := range []string{"Leader", "Follower", "Follower"} {
		s.runPod(t, namespace, "main", i)
		s.publishAs(t, namespace, fmt.Sprint("main-", i), votingStatus(fmt.Sprint("a", i), role))
	}
	return s
}

// TestConcurrentHolds lets another client hold main-2 at the two worst moments of 'act hold main-1'.
func TestConcurrentHolds(t *testing.T) {
	t.Parallel()
	const ns = "etcd"
	s, members := servingCluster(t, ns), v1alpha1.EtcdMemberResource
	for moment, c := range map[string]struct{ isDryRun, isWithdrawn bool }{
		"just before the confirmation": {isDryRun: true},
		"just before the request":      {isWithdrawn: true},
	} {
		s.merge(t, ns, members, "main-2", actionPatch("null"))
		for i := range 3 {
			s.beat(t, ns, fmt.Sprint("main-", i))
		}
		holdOther := func(r *http.Request, body string) bool {
			if strings.Contains(body, `"Hold"`) && r.URL.Query().Has("dryRun") == c.isDryRun {
				s.merge(t, ns, members, "main-2", actionPatch(`{"id":"other","type":"Hold"}`))
			}
			return false
		}
		r := e2e.Invocation{Kubeconfig: s.Kubeconfig, KillBefore: holdOther}.Run(t, "act", "hold", "main-1", "--yes", "--timeout=5s", "-n", ns)
		if r.Contains(t, 3, "1 healthy voter left and needs 2"); strings.Contains(r.Stderr, "Hold of main-1 was withdrawn") != c.isWithdrawn {
			t.Errorf("%s: %s", moment, r.Stderr)
		}
		if own, other := s.memberOf(t, ns, "main-1").Spec.Action, s.memberOf(t, ns, "main-2").Spec.Action; own != nil || other == nil {
			t.Fatalf("%s: main-1 has the action %+v, and main-2 has %+v", moment, own, other)
		}
	}
}

// TestStepDownWithoutFollower checks that the leader gets its action although a follower never responds.
func TestStepDownWithoutFollower(t *testing.T) {
	t.Parallel()
	const ns = "etcd"
	s := servingCluster(t, ns)
	s.publishAs(t, ns, "main-2", unservingStatus("a2"))
	playAgents := func(*http.Request, string) bool {
		for _, name := range []string{"main-0", "main-1"} {
			if m := s.memberOf(t, ns, name); m.Spec.Action != nil && m.Status.Action == nil {
				s.merge(t, ns, v1alpha1.EtcdMemberResource, name,
					`{"status":{"action":{"id":"`+m.Spec.Action.ID+`","type":"StepDown","state":"Succeeded","reason":"Answered"}}}`, "status")
			}
		}
		return false
	}
	e2e.Invocation{Kubeconfig: s.Kubeconfig, KillBefore: playAgents}.Run(t, "act", "step-down", "main", "--yes", "--timeout=1m", "-n", ns).
		Contains(t, 0, "main-0   StepDown   Succeeded   Answered", "main-2: the member is down")
	if left := s.memberOf(t, ns, "main-2").Spec.Action; left != nil {
		t.Errorf("main-2 would carry out %+v when it returns", left)
	}
}
