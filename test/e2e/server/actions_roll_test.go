package server

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

const policyWithoutRoll = "testdata/members-policy-without-roll.yaml"

// TestRollVolumePermissions follows an upgrade, during which a user with the verb act but without rollVolumes never causes a roll.
func TestRollVolumePermissions(t *testing.T) {
	t.Parallel()
	const ns = "etcd"
	s, members := fleetServer(t), v1alpha1.EtcdMemberResource
	s.hibernated(t, ns, "main", "csi")
	s.role(t, "actor", rule("etcdmembers", "get", "patch", "act"), rule("etcdmembertasks", "archive"))
	s.bind(t, ns, "user:actor", "actor")
	act := func(member, action string) {
		t.Helper()
		e2e.Eventually(t, e2e.Settled, func() error { // The API server needs a moment to learn of new roles and policies.
			_, err := s.as(t, "actor").Resource(members).Namespace(ns).Patch(t.Context(), member, types.MergePatchType, []byte(actionPatch(action)), metav1.PatchOptions{})
			return err
		})
	}
	config := s.controllerConfig(t, "controller")
	start := func() (stop func()) {
		return startController(t, config, controller.ManagerOptions{}, controller.Options{})
	}

	// The older policy admits the roll, and the controller has recorded that policy before.
	s.apply(t, e2e.YAMLObjects(t, policyWithoutRoll)[0])
	act("main-0", rollAction("admitted"))
	stop := start()
	s.wantActionPolicy(t, ns)
	s.wantAction(t, ns, "main-0", "admitted Failed/NotInstalled", "kubectl etcdmember install")
	stop()

	// Actions are stored while no controller runs, and then the policy is upgraded.
	act("main-1", rollAction("stored"))
	act("main-2", archiveAction("checked", "RetainVolume"))
	for _, obj := range kustomized(t, "../../../config/admission") {
		s.apply(t, obj)
	}
	denied := admissionCase{by: s.as(t, "actor"), do: patch(members, "main-0", actionPatch(rollAction("denied"))), denied: "also requires the verb rollVolumes"}
	e2e.Eventually(t, e2e.Settled, func() error { return denied.check(t.Context()) })
	start()
	s.wantAction(t, ns, "main-1", "stored Failed/StoredBeforePolicy", "with a new id")
	kept := s.wantAction(t, ns, "main-2", "checked Succeeded/Archived", "")
	// An agent can remove the results, and the actions must still not run.
	for member, id := range map[string]string{"main-0": "admitted", "main-1": "stored"} {
		s.merge(t, ns, members, member, `{"status":{"action":null}}`, "status")
		s.wantAction(t, ns, member, id+" Failed/StoredBeforePolicy", "")
	}

	// The policy is rolled back after the controller has recorded the new one.
	s.apply(t, e2e.YAMLObjects(t, policyWithoutRoll)[0])
	act("main-0", rollAction("rolled-back"))
	s.wantAction(t, ns, "main-0", "rolled-back Failed/NotInstalled", "")
	s.wantNames(t, ns, taskResource, kept.Task)
}

// TestActionsWithoutEtcd covers what actions do before anything runs. The clusters have no pods, so no task can start.
func TestActionsWithoutEtcd(t *testing.T) {
	t.Parallel()
	s, members := fleetServer(t), v1alpha1.EtcdMemberResource
	withoutAgent := func(o *unstructured.Unstructured) {
		set(t, o, []any{map[string]any{"name": "etcd", "image": "registry.example/etcd", "command": []any{"etcd"}}}, "spec", "template", "spec", "containers")
	}
	rollable(t, s, "plain", withoutAgent)
	for _, ns := range []string{"agents", "group", "command"} {
		rollable(t, s, ns)
	}
	s.Namespace(t, "early")
	s.member(t, "early", "main-0")
	act := func(t *testing.T, namespace, action string, names ...string) {
		t.Helper()
		for _, name := range names {
			s.merge(t, namespace, members, name, actionPatch("null"))
			s.merge(t, namespace, members, name, actionPatch(action))
		}
	}
	config := s.controllerConfig(t, "controller")
	s.bind(t, "command", "user:job", "etcdmember-actor")
	run := func(t *testing.T, command string) e2e.Result {
		t.Helper()
		return s.plugin(t, append(strings.Fields(command), "-n", "command", "--as=job")...)
	}

	t.Run("no controller", func(t *testing.T) {
		e2e.Eventually(t, e2e.Settled, func() error {
			if r := run(t, "act verify main --dry-run=server"); r.Code != 0 {
				return fmt.Errorf("%+v", r)
			}
			return nil
		})
		run(t, "act archive main --yes").Contains(t, 2, "requires the verb archive", "--clusterrole=etcdmember-operator-restricted --user=job")
		run(t, "act step-down main-0").Contains(t, 2, "confirm with --yes")
		// There is no quorum to lose. Neither command needs the permissions that its check or its plan lacks.
		for _, command := range []string{"act hold main", "act roll-volume main --renew"} {
			r := run(t, command+" --dry-run=client")
			if r.Contains(t, 0, "main-2 patched (dry run)"); strings.Contains(r.Stderr, "create role") {
				t.Errorf("%s asks for more permissions:\n%s", command, r.Stderr)
			}
		}
		run(t, "act verify main-7").Contains(t, 2, "no EtcdMember in namespace command has the name main-7")
		if m := s.memberOf(t, "command", "main-0"); m.Spec.Action != nil {
			t.Fatalf("a dry run or a refused command has set %+v", m.Spec.Action)
		}
		run(t, "act verify main main-0 --timeout=1s").Contains(t, 124, "no controller or agent has answered for main-0;", "act clear main-0")
		run(t, "act verify main --timeout=1m").Contains(t, 3, "main-0 has the unfinished action verify-", "act clear main-0")
		run(t, "act clear main --yes").Want(t, 0, "etcdmember.druid.gardener.cloud/main-0 cleared\n", "")
	})

	t.Run("members only", func(t *testing.T) {
		stop := startController(t, config, controller.ManagerOptions{}, controller.Options{MembersOnly: true})
		defer stop()
		kinds := map[string]string{"main-0": "Verify", "main-1": "StepDown", "main-2": "Hold"}
		for name, kind := range kinds {
			act(t, "plain", `{"id":"a","type":"`+kind+`"}`, name)
			act(t, "agents", `{"id":"a","type":"`+kind+`"}`, name)
		}
		act(t, "early", `{"id":"a","type":"Hold"}`, "main-0")
		for name := range kinds {
			s.wantAction(t, "plain", name, "a Failed/NotSupported", "")
			s.wantAction(t, "agents", name, "a InProgress/WaitingForAgent", "pod "+name)
		}
		s.wantAction(t, "early", "main-0", "a InProgress/WaitingForAgent", "")
	})

	startController(t, config, controller.ManagerOptions{}, controller.Options{})
	t.Run("waiting for an agent", func(t *testing.T) {
		const ns = "agents"
		s.publishAs(t, ns, "main-0", `{"publishedAt":"NOW","publishedBy":{"type":"Agent","schemaVersion":7}}`)
		// An old agent does not block a Hold.
		act(t, ns, `{"id":"b","type":"Hold","notAfter":"2020-01-01T00:00:00Z"}`, "main-0")
		s.merge(t, ns, members, "main-2", actionPatch("null"))
		s.wantAction(t, ns, "main-0", "b InProgress/WaitingForAgent", "")
		e2e.Eventually(t, e2e.Settled, func() error {
			if got := s.memberOf(t, ns, "main-2").Status.Action; got != nil {
				return fmt.Errorf("main-2 still has the answer %+v", got)
			}
			return nil
		})
		s.wantAction(t, "early", "main-0", "a InProgress/WaitingForAgent", "")
	})

	t.Run("a group", func(t *testing.T) {
		const ns = "group"
		s.wantActionPolicy(t, ns)
		// The first request arrives well before the others.
		act(t, ns, rollAction("a"), "main-2")
		s.wantAction(t, ns, "main-2", "a InProgress/Queued", "for other members")
		deadline := time.Now().Add(time.Hour).UTC().Truncate(time.Second)
		act(t, ns, strings.Replace(rollAction("a"), "{", `{"notAfter":"`+deadline.Format(time.RFC3339)+`",`, 1), "main-0")
		act(t, ns, rollAction("a"), "main-1")
		name := s.wantAction(t, ns, "main-2", "a InProgress/Begun", "Pending").Task
		// An agent can remove the status, which must not cause a second task.
		s.merge(t, ns, members, "main-1", `{"status":{"action":null}}`, "status")
		s.wantAction(t, ns, "main-1", "a InProgress/Begun", name)
		tasks := s.tasks(t, ns)
		if len(tasks) != 1 || !slices.Equal(tasks[0].MemberNames(), []string{"main-0", "main-1", "main-2"}) {
			t.Fatalf("want one task for all members, got %+v", tasks)
		}
		if named := tasks[0].Spec.Members; !named[0].NotAfter.Equal(&metav1.Time{Time: deadline}) || named[1].NotAfter != nil {
			t.Errorf("only main-0 has a deadline, but the task has %+v", named)
		}
		s.plugin(t, "act", "clear", "main-0", "--yes", "-n", ns).Want(t, 0, "etcdmember.druid.gardener.cloud/main-0 cleared\n", "")
		s.wantAction(t, ns, "main-0", "a Failed/Withdrawn", "")
		s.wantAction(t, ns, "main-2", "a Failed/OtherMemberFailed", "main-0")

		s.publishAs(t, ns, "main-1", `{"publishedAt":"NOW","publishedBy":{"type":"Agent","schemaVersion":6}}`)
		s.plugin(t, "act", "roll-volume", "main", "--storage-class=fast", "--yes", "--timeout=1m", "-n", ns).
			Contains(t, 3, "The agent of main-1 is too old", "main-0 and main-2: The volume was not changed")
		e2e.Eventually(t, e2e.Settled, func() error {
			if left := s.names(t, ns, taskResource); len(left) > 0 {
				return fmt.Errorf("the tasks %v are left", left)
			}
			return nil
		})
	})
}

// TestRollRunsOnce applies a finished RollVolume again, as a GitOps tool does, after its status and its task are gone.
func TestRollRunsOnce(t *testing.T) {
	t.Parallel()
	const ns, roll = "etcd", `{"id":"git","type":"RollVolume","rollVolume":{"size":"1Gi"}}`
	s, members := fleetServer(t), v1alpha1.EtcdMemberResource
	s.hibernated(t, ns, "main", "csi")
	startController(t, s.controllerConfig(t, "controller"), controller.ManagerOptions{}, controller.Options{})
	s.wantActionPolicy(t, ns)
	act := func(action string) {
		for _, name := range []string{"main-0", "main-1", "main-2"} {
			s.merge(t, ns, members, name, actionPatch("null"))
			s.merge(t, ns, members, name, actionPatch(action))
		}
	}
	act(roll)
	first := s.wantAction(t, ns, "main-0", "git Succeeded/Skipped", "")
	act(`{"id":"other","type":"Verify","notAfter":"2020-01-01T00:00:00Z"}`)
	for _, name := range []string{"main-0", "main-1", "main-2"} {
		s.merge(t, ns, members, name, `{"status":{"action":{"id":"other","type":"Verify","state":"Failed","task":null}}}`, "status") // As an agent does.
	}
	e2e.NoError(t, s.Dynamic.Resource(taskResource).Namespace(ns).Delete(t.Context(), first.Task, metav1.DeleteOptions{}))

	act(roll)
	for _, name := range []string{"main-0", "main-1", "main-2"} {
		s.wantAction(t, ns, name, "git Succeeded/Skipped", "Nothing ran")
	}
	if tasks := slices.DeleteFunc(s.names(t, ns, taskResource), func(name string) bool { return name == first.Task }); len(tasks) > 0 {
		t.Errorf("the action has created the tasks %v", tasks)
	}
}
