package server

import (
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestKubectlWaitsForAction uses the wait of docs/guide/etcdmember.md.
func TestKubectlWaitsForAction(t *testing.T) {
	t.Parallel()
	const ns = "down"
	s := fleetServer(t)
	rollable(t, s, ns)
	config := s.controllerConfig(t, "controller")
	stop := startController(t, config, controller.ManagerOptions{}, controller.Options{})
	s.wantActionPolicy(t, ns)
	act := func(action string) { s.merge(t, ns, v1alpha1.EtcdMemberResource, "main-0", actionPatch(action)) }
	wait := func(timeout string) e2e.Result {
		return s.kubectl(t, "", "wait", "etcdmember", "main-0", "-n", ns, "--for=condition=ActionFinished", "--timeout="+timeout)
	}
	wantCondition := func(want string) {
		t.Helper()
		e2e.Eventually(t, e2e.Settled, func() error {
			m, got := s.memberOf(t, ns, "main-0"), "absent"
			if c := meta.FindStatusCondition(m.Status.Conditions, v1alpha1.ConditionActionFinished); c != nil {
				got = fmt.Sprintf("%s/%s, %d generations old", c.Status, c.Reason, m.Generation-c.ObservedGeneration)
			}
			if got != want {
				return fmt.Errorf("the condition is %s, want %s", got, want)
			}
			return nil
		})
	}

	act(`{"id":"late","type":"Defragment","notAfter":"2020-01-01T00:00:00Z"}`)
	wait("50s").Contains(t, 0, "condition met")
	if got := s.memberOf(t, ns, "main-0").Status.Action; got == nil || got.ID != "late" || got.State != v1alpha1.OutcomeFailed {
		t.Fatalf("the wait has ended with the result %+v, want the failure", got)
	}

	stop() // This is like a busy controller, which has not seen the next action yet.
	act(`{"id":"next","type":"Defragment","notAfter":null}`)
	wantCondition("True/Failed, 1 generations old")
	wait("3s").Contains(t, 1, "timed out")

	startController(t, config, controller.ManagerOptions{}, controller.Options{})
	wantCondition("False/InProgress, 0 generations old")
	act("null")
	wantCondition("absent")
}
