package server

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

func defragmentAction(id string) string { return `{"id":"` + id + `","type":"Defragment"}` }

func archiveAction(id, mode string) string {
	return `{"id":"` + id + `","type":"Archive","archive":{"mode":"` + mode + `"}}`
}

func rollAction(id string) string {
	return `{"id":"` + id + `","type":"RollVolume","rollVolume":{"storageClassName":"fast"}}`
}

func actionPatch(action string) string { return `{"spec":{"action":` + action + `}}` }

// actionCases are the cases of TestAdmission for actions that run a task.
func actionCases(t *testing.T, s *apiServer, agent dynamic.Interface) []admissionCase {
	const policy = "etcdmember-members"
	members := v1alpha1.EtcdMemberResource
	s.member(t, "etcd", "acting-0")
	s.merge(t, "etcd", members, "acting-0", actionPatch(defragmentAction("a")))
	s.role(t, "defragmenter", rule("etcdmembertasks", "defragment"))
	s.role(t, "any-task", rule("etcdmembertasks", "*"))
	s.bind(t, "etcd", "user:defragmenter", "actor", "defragmenter")
	s.bind(t, "etcd", "user:archiver", "etcdmember-restorer", "etcdmember-operator-restricted")
	s.bind(t, "etcd", "user:not-acting", "ordinary", "etcdmember-operator")
	s.account(t, "etcd", "any-task")
	s.bind(t, "etcd", "any-task", "etcdmember-admin", "actor", "any-task")
	actor, defragmenter := s.as(t, "actor"), s.as(t, "defragmenter")
	defragment, retain := patch(members, "main-1", actionPatch(defragmentAction("a"))), patch(members, "main-1", actionPatch(archiveAction("a", "RetainVolume")))
	createDefragmenting := create(members, memberWith(t, "new-0", func(o *unstructured.Unstructured) {
		set(t, o, map[string]any{"id": "a", "type": "Defragment"}, "spec", "action")
	}))
	s.account(t, "etcd", "job")
	s.bind(t, "etcd", "job", "etcdmember-actor", "ordinary")
	s.account(t, "etcd", "restoring-job")
	s.bind(t, "etcd", "restoring-job", "etcdmember-restorer")
	s.account(t, "etcd", "rolling-job")
	s.bind(t, "etcd", "rolling-job", "etcdmember-actor", "etcdmember-operator-restricted", "etcdmember-restorer")
	s.bind(t, "etcd", "user:narrow", "etcdmember-actor")
	job, rollingJob, narrow := s.token(t, "etcd", "job", "job-0"), s.token(t, "etcd", "rolling-job", "rolling-job-0"), s.as(t, "narrow")
	const holding, onlyAction = `"action":{"id":"a","type":"Hold"}`, "an agent may not create, change or delete"
	holdWith := func(metadata string) func(context.Context, dynamic.Interface) error {
		return patch(members, "main-1", `{"metadata":`+metadata+`,"spec":{`+holding+`}}`)
	}
	roll, accept := patch(members, "main-1", actionPatch(rollAction("a"))), holdWith(`{"annotations":{"druid.gardener.cloud/accept-volume":"v"}}`)
	return []admissionCase{
		{"actor rolls", actor, roll, "also requires the verb rollVolumes", policy},
		{"job holds", job, holdWith("{}"), "", ""},
		{"job removes an action", job, patch(members, "acting-0", actionPatch("null")), "", ""},
		{"job rolls without the task's verb", job, roll, "also requires the verb rollVolumes", policy},
		{"job rolls", rollingJob, roll, "", ""},
		{"job accepts a volume", rollingJob, accept, onlyAction, policy},
		{"job labels a member", job, holdWith(`{"labels":{"a":"b"}}`), onlyAction, policy},
		{"job adds a finalizer", job, holdWith(`{"finalizers":["example.com/a"]}`), onlyAction, policy},
		{"job adds an owner", job, holdWith(`{"ownerReferences":[{"apiVersion":"v1","kind":"Pod","name":"a","uid":"a"}]}`), onlyAction, policy},
		{"job permits a bootstrap", rollingJob, patch(members, "main-1", `{"spec":{`+holding+`,"bootstrap":{"permit":"p","initialCluster":["main-1"]}}}`), onlyAction, policy},
		{"job removes a permit", rollingJob, patch(members, "main-0", `{"spec":{`+holding+`,"bootstrap":null}}`), onlyAction, policy},
		{"job creates a member", job, create(members, newMember("etcd", "new-0")), onlyAction, policy},
		{"a restorer's pod holds without adopt", s.token(t, "etcd", "restoring-job", "restoring-job-0"), holdWith("{}"), onlyAction, policy},
		{"narrow user holds", narrow, holdWith("{}"), "", ""},
		{"narrow user accepts a volume", narrow, accept, "to change annotation druid.gardener.cloud/accept-volume", policy},
		{"actor defragments", actor, defragment, "also requires the verb defragment", policy},
		{"actor retains a volume", actor, retain, "also requires the verb archive", policy},
		{"actor takes a snapshot", actor, patch(members, "main-1", actionPatch(archiveAction("a", "VolumeSnapshot"))), "also requires the verb archive", policy},
		{"actor creates a member that defragments", actor, createDefragmenting, "also requires the verb defragment", policy},
		{"actor removes a defragmentation", actor, patch(members, "acting-0", actionPatch("null")), "", ""},
		{"actor labels a member that defragments", actor, patch(members, "acting-0", `{"metadata":{"labels":{"a":"b"}}}`), "", ""},
		{"defragmenter defragments", defragmenter, defragment, "", ""},
		{"defragmenter archives", defragmenter, retain, "also requires the verb archive", policy},
		{"archiver archives", s.as(t, "archiver"), retain, "", ""},
		{"operator defragments without act", s.as(t, "not-acting"), defragment, "requires the verb act", policy},
		{"a pod defragments by a wildcard", s.token(t, "etcd", "any-task", "any-task-0"), defragment, "the verb defragment on etcdmembertasks.druid.gardener.cloud by name", policy},
		{"agent confirms the policy", agent, status("main-0", `{"actionPolicy":{"confirmedAt":"2026-12-01T00:00:00Z"}}`), "to change status.actionPolicy", "etcdmember-status"},
		{"agent records a roll", agent, status("main-0", `{"finishedRolls":[{"id":"a","settingsHash":"b","state":"Succeeded","finishedAt":"2026-12-01T00:00:00Z"}]}`),
			"to change status.finishedRolls", "etcdmember-status"},
		{"controller probes the policy", s.Dynamic, probeActionPolicy, "this denial confirms", policy},
	}
}

// probeActionPolicy makes the controller's dry run. The policy denies the dry run as invalid, and an admissionCase expects Forbidden.
func probeActionPolicy(ctx context.Context, c dynamic.Interface) error {
	err := patch(v1alpha1.EtcdMemberResource, "main-1", `{"metadata":{"annotations":{"`+v1alpha1.AnnotationActionPolicyProbe+`":"true"}}}`)(ctx, c)
	if apierrors.IsInvalid(err) {
		return apierrors.NewForbidden(v1alpha1.EtcdMemberResource.GroupResource(), "main-1", err)
	}
	return err
}

// wantAction waits until status.action has this ID, state and reason, and checks that the message contains a text.
func (s *apiServer) wantAction(t *testing.T, namespace, member, want, text string) (got *v1alpha1.MemberActionStatus) {
	t.Helper()
	e2e.Eventually(t, e2e.Settled, func() error {
		got = s.memberOf(t, namespace, member).Status.Action
		if got == nil || fmt.Sprintf("%s %s/%s", got.ID, got.State, got.Reason) != want || !strings.Contains(got.Message, text) {
			return fmt.Errorf("status.action of %s is %+v, want %s with %q", member, got, want, text)
		}
		return nil
	})
	return got
}

func (s *apiServer) wantActionPolicy(t *testing.T, namespace string) {
	t.Helper()
	e2e.Eventually(t, e2e.Settled, func() error {
		for _, name := range s.names(t, namespace, v1alpha1.EtcdMemberResource) {
			if s.memberOf(t, namespace, name).Status.ActionPolicy == nil {
				return fmt.Errorf("%s has no status.actionPolicy", name)
			}
		}
		return nil
	})
}

// TestActionPermissions follows an upgrade, during which a user who may only set actions never causes a task.
func TestActionPermissions(t *testing.T) {
	t.Parallel()
	const ns = "etcd"
	s, members := fleetServer(t), v1alpha1.EtcdMemberResource
	s.hibernated(t, ns, "main", "csi")
	s.role(t, "actor", rule("etcdmembers", "get", "patch", "act"))
	s.bind(t, ns, "user:actor", "actor")
	s.bind(t, ns, "user:operator", "actor", "etcdmember-operator-restricted")
	act := func(user, member, action string) {
		t.Helper()
		e2e.Eventually(t, e2e.Settled, func() error { // The API server needs a moment to learn of new roles and policies.
			_, err := s.as(t, user).Resource(members).Namespace(ns).Patch(t.Context(), member, types.MergePatchType, []byte(actionPatch(action)), metav1.PatchOptions{})
			return err
		})
	}
	config := s.controllerConfig(t, "controller")
	start := func(o controller.Options) (stop func()) {
		return startController(t, config, controller.ManagerOptions{}, o)
	}

	// The controller is upgraded, but the policy is not.
	s.apply(t, e2e.YAMLObjects(t, "testdata/earlier-members-policy.yaml")[0])
	act("actor", "main-0", defragmentAction("earlier-policy"))
	stop := start(controller.Options{})
	s.wantAction(t, ns, "main-0", "earlier-policy Failed/NotInstalled", "kubectl etcdmember install")
	stop()

	// An action is stored while no controller runs, and then the policy is upgraded.
	act("actor", "main-1", archiveAction("stored", "RetainVolume"))
	for _, obj := range kustomized(t, "../../../config/admission") {
		s.apply(t, obj)
	}
	denied := admissionCase{by: s.as(t, "actor"), do: patch(members, "main-2", actionPatch(defragmentAction("denied"))), denied: "also requires the verb defragment"}
	e2e.Eventually(t, e2e.Settled, func() error { return denied.check(t.Context()) })
	stop = start(controller.Options{})
	s.wantAction(t, ns, "main-1", "stored Failed/StoredBeforePolicy", "with a new id")
	s.wantActionPolicy(t, ns)
	// An agent can remove the result, and the action must still not run.
	s.merge(t, ns, members, "main-1", `{"status":{"action":null}}`, "status")
	s.wantAction(t, ns, "main-1", "stored Failed/StoredBeforePolicy", "")
	act("actor", "main-1", "null")
	stop()

	act("operator", "main-0", defragmentAction("members-only"))
	stop = start(controller.Options{MembersOnly: true})
	s.wantAction(t, ns, "main-0", "members-only Failed/NotSupported", "runs no tasks")
	stop()
	s.wantNames(t, ns, taskResource)

	// An action that has passed the policy runs, even if it was set while the controller was down.
	act("operator", "main-2", archiveAction("permitted", "RetainVolume"))
	start(controller.Options{})
	kept := s.wantAction(t, ns, "main-2", "permitted Succeeded/Archived", "the data keeps changing until the PVC is deleted")
	volume := &corev1.PersistentVolume{}
	e2e.Convert(t, s.get(t, "", persistentVolumes, "etcd-2"), volume)
	if kept.Location != volume.Name || volume.Spec.PersistentVolumeReclaimPolicy != corev1.PersistentVolumeReclaimRetain || volume.Labels[v1alpha1.LabelArchiveMember] != "main-2" {
		t.Errorf("the location is %q, and the volume is %+v", kept.Location, volume)
	}

	// The controller has the role of an earlier release.
	roles := kubernetes.NewForConfigOrDie(s.Config).RbacV1().ClusterRoles()
	role := e2e.MustGet[*rbacv1.ClusterRole](t)(roles.Get(t.Context(), "etcdmember-controller", metav1.GetOptions{}))
	for i := range role.Rules {
		role.Rules[i].Verbs = slices.DeleteFunc(role.Rules[i].Verbs, func(verb string) bool { return verb == "archive" })
	}
	e2e.MustGet[*rbacv1.ClusterRole](t)(roles.Update(t.Context(), role, metav1.UpdateOptions{}))
	denied = admissionCase{by: dynamic.NewForConfigOrDie(config), do: create(taskResource, newTask("new", "archive")), denied: "requires the verb archive"}
	e2e.Eventually(t, e2e.Settled, func() error { return denied.check(t.Context()) })
	act("operator", "main-1", archiveAction("earlier-role", "RetainVolume"))
	s.wantAction(t, ns, "main-1", "earlier-role Failed/NotInstalled", "kubectl etcdmember install")
	s.wantNames(t, ns, taskResource, kept.Task)
}

// awaitSnapshot returns the VolumeSnapshot of a member's PVC, once that snapshot exists.
func (s *apiServer) awaitSnapshot(t *testing.T, namespace, member string) (name string) {
	t.Helper()
	e2e.Eventually(t, e2e.Settled, func() error {
		all := s.names(t, namespace, volumeSnapshots)
		i := slices.IndexFunc(all, func(name string) bool { return strings.HasPrefix(name, "data-"+member) })
		if i < 0 {
			return fmt.Errorf("%s has no VolumeSnapshot among %v", member, all)
		}
		name = all[i]
		return nil
	})
	return name
}

// awaitOnlyTask waits until exactly one task of a namespace is unfinished.
func (s *apiServer) awaitOnlyTask(t *testing.T, namespace string) {
	t.Helper()
	e2e.Eventually(t, e2e.Settled, func() error {
		open := slices.DeleteFunc(s.tasks(t, namespace), func(task v1alpha1.EtcdMemberTask) bool { return task.Status.Phase.Finished() })
		if len(open) != 1 {
			return fmt.Errorf("%d tasks are unfinished", len(open))
		}
		return nil
	})
}

// TestActionQueue runs actions on several members of one cluster. The test plays the storage driver.
func TestActionQueue(t *testing.T) {
	t.Parallel()
	s := fleetServer(t)
	s.in(t, "", e2e.CRDs, e2e.ParseObject(t, snapshotCRD))
	s.hibernated(t, "snapshots", "main", "csi")
	rollable(t, s, "down")
	config := s.controllerConfig(t, "controller")
	stop := startController(t, config, controller.ManagerOptions{}, controller.Options{})
	act := func(t *testing.T, namespace, member, action string) {
		t.Helper()
		s.merge(t, namespace, v1alpha1.EtcdMemberResource, member, actionPatch(action))
	}

	const ns = "snapshots"
	s.wantActionPolicy(t, ns)
	act(t, ns, "main-2", archiveAction("a", "VolumeSnapshot"))
	first := s.wantAction(t, ns, "main-2", "a InProgress/Begun", "is being taken")
	for _, member := range []string{"main-0", "main-1"} {
		act(t, ns, member, archiveAction("a", "VolumeSnapshot"))
		s.wantAction(t, ns, member, "a InProgress/Queued", first.Task)
	}
	stop() // The queue survives a restart.
	startController(t, config, controller.ManagerOptions{}, controller.Options{})
	act(t, ns, "main-2", "null") // Its task has started, so the task continues.
	for _, members := range [][]string{{"main-2"}, {"main-0", "main-1"}} {
		snapshots := map[string]string{}
		for _, member := range members {
			snapshots[member] = s.awaitSnapshot(t, ns, member)
			s.merge(t, ns, volumeSnapshots, snapshots[member], `{"status":{"readyToUse":true}}`, "status")
		}
		for member, want := range snapshots {
			if got := s.wantAction(t, ns, member, "a Succeeded/Archived", "VolumeSnapshot"); got.Location != want {
				t.Errorf("the location of %s is %q, want %q", member, got.Location, want)
			}
		}
	}
	if tasks := s.names(t, ns, taskResource); len(tasks) != 2 {
		t.Errorf("one action, and two that have waited together, have created the tasks %v", tasks)
	}

	t.Run("a member without a volume stops no other", func(t *testing.T) {
		const ns = "shared"
		s.hibernated(t, ns, "main", "csi")
		s.merge(t, ns, claimResource, "data-main-0", `{"status":{"phase":"Lost"}}`, "status")
		s.wantActionPolicy(t, ns)
		for i := range 3 {
			act(t, ns, fmt.Sprint("main-", i), archiveAction(fmt.Sprint("keep-", i), "RetainVolume"))
		}
		s.wantAction(t, ns, "main-0", "keep-0 Failed/VolumeNotBound", "PVC data-main-0")
		for _, i := range []string{"1", "2"} {
			if got := s.wantAction(t, ns, "main-"+i, "keep-"+i+" Succeeded/Archived", "of main-"+i); got.Location != ns+"-"+i {
				t.Errorf("the location of main-%s is %q", i, got.Location)
			}
		}
		if tasks := s.names(t, ns, taskResource); len(tasks) != 1 {
			t.Errorf("three actions have created the tasks %v", tasks)
		}
	})

	t.Run("a restore waits for the actions", func(t *testing.T) {
		const ns = "restored"
		s.hibernated(t, ns, "main", "csi")
		s.wantActionPolicy(t, ns)
		act(t, ns, "main-0", archiveAction("begun", "VolumeSnapshot"))
		snapshot := s.awaitSnapshot(t, ns, "main-0")
		act(t, ns, "main-1", archiveAction("queued", "RetainVolume"))
		s.plugin(t, "plan", "restore", "main", "-n", ns, "--timeout=1m").Contains(t, 3, "unfinished Archive actions")
		s.awaitOnlyTask(t, ns)
		finishSnapshot := sync.OnceFunc(func() { s.merge(t, ns, volumeSnapshots, snapshot, `{"status":{"readyToUse":true}}`, "status") })
		ctx, interrupt := context.WithCancel(t.Context())
		defer interrupt()
		var log bytes.Buffer
		e2e.Invocation{Kubeconfig: s.Kubeconfig, KillBefore: func(*http.Request, string) bool {
			for _, task := range s.tasks(t, ns) {
				if isRestore := task.Spec.Config.Restore != nil && task.Spec.Desired == v1alpha1.DesiredRun; !isRestore {
					continue
				}
				if meta.IsStatusConditionTrue(task.Status.Conditions, v1alpha1.ConditionArchived) {
					interrupt()
				} else if strings.Contains(task.Status.Message, "Archive of main-0") {
					finishSnapshot()
				}
			}
			return false
		}}.RunTo(ctx, &log, &log, "restore", "main", "-n", ns, "--yes", "--timeout=90s")
		for _, member := range []string{"main-0", "main-1"} {
			if got := s.memberOf(t, ns, member).Status.Action; got.State != v1alpha1.OutcomeSucceeded || ctx.Err() == nil {
				t.Errorf("the action of %s is %+v after the restore's wait:\n%s", member, got, &log)
			}
		}
	})

	t.Run("actions that do not start", func(t *testing.T) {
		const ns = "down"
		s.wantActionPolicy(t, ns)
		act(t, ns, "main-0", defragmentAction("waits"))
		s.wantAction(t, ns, "main-0", "waits InProgress/Begun", "Pending")
		act(t, ns, "main-1", defragmentAction("queued"))
		s.wantAction(t, ns, "main-1", "queued InProgress/Queued", "")
		for member, id := range map[string]string{"main-0": "waits", "main-1": "queued"} {
			act(t, ns, member, "null")
			s.wantAction(t, ns, member, id+" Failed/Withdrawn", "")
		}
		act(t, ns, "main-0", `{"id":"late","type":"Defragment","notAfter":"2020-01-01T00:00:00Z"}`)
		s.wantAction(t, ns, "main-0", "late Failed/Expired", "2020")
		act(t, ns, "main-1", archiveAction("aside", "KeepAside"))
		s.wantAction(t, ns, "main-1", "aside Failed/NotSupported", "RetainVolume or VolumeSnapshot")
		act(t, ns, "main-1", `{"id":"store","type":"Archive","archive":{"mode":"Store","storeName":"backups"}}`)
		s.wantAction(t, ns, "main-1", "store Failed/NotSupported", "RetainVolume or VolumeSnapshot")
		s.publishAs(t, ns, "main-2", `{"publishedAt":"NOW","publishedBy":{"type":"Agent","schemaVersion":8}}`)
		act(t, ns, "main-2", defragmentAction("old-agent"))
		s.wantAction(t, ns, "main-2", "old-agent Failed/NotSupported", "Set the agent's new image")
		e2e.Eventually(t, e2e.Settled, func() error {
			if tasks := s.names(t, ns, taskResource); len(tasks) > 0 {
				return fmt.Errorf("the tasks %v are left", tasks)
			}
			return nil
		})
	})
}
