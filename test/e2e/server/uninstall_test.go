package server

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// testUninstall removes what testInstall has installed. A task runs, and holds itself and an EtcdMember.
func testUninstall(t *testing.T, s *apiServer) {
	refused := "error: nothing was deleted, because of unfinished tasks: task/main-roll-volumes in namespace stored. Wait for the tasks to finish, or abort them with --abort-tasks"
	s.plugin(t, "uninstall", "--yes").Want(t, 3, "", lines(refused))
	s.plugin(t, "uninstall", "--all", "--yes").Want(t, 3, "", lines(refused))

	t.Run("the controller alone", func(t *testing.T) {
		r := s.plugin(t, "uninstall", "--abort-tasks", "--dry-run=server")
		plan := lines("Will be deleted from the cluster of context test ("+s.Config.Host+"):",
			"  Deployment etcdmember-controller", "  PodDisruptionBudget etcdmember-controller",
			"  RoleBinding etcdmember-controller-leader-election, etcdmember-controller-lease", "  Role etcdmember-controller-leader-election, etcdmember-controller-lease",
			"  ClusterRoleBinding etcdmember-controller, etcdmember-controller-restore, etcdmember-controller-volumes", "  ServiceAccount etcdmember-controller",
			"  Namespace etcdmember-system",
			"Will stay:", "  etcd with its data, volumes and backups",
			"  1 EtcdMember, 1 EtcdMemberTask, their CustomResourceDefinitions, ClusterRoles and policies, which agents need; --all deletes them",
			"  persistentvolume/pvc-1, the old volume of main-0 in namespace stored, retained by task/main-roll-volumes",
			"  configmap/etcdmember-statefulset-main in namespace stored, which prevents a second bootstrap of StatefulSet/main")
		if r.Code != 0 || r.Stderr != plan || strings.Count(r.Stdout, " deleted (server dry run)\n") != 11 {
			t.Errorf("uninstall --dry-run=server: %+v\nwant the plan\n%s", r, plan)
		}
		s.plugin(t, "uninstall", "--abort-tasks").Want(t, 2, "", plan+lines("error: can't ask for confirmation to uninstall: standard input is not a terminal; confirm with --yes"))
		s.pluginOn(t, e2e.Terminal(t, "yes\n"), "uninstall", "--abort-tasks").Want(t, 3, "", plan+"To uninstall, type test: error: not confirmed: nothing was changed. To confirm, run the command again, and type test\n")

		if r := s.plugin(t, "uninstall", "--abort-tasks", "--yes", "--timeout=300ms"); r.Code != 124 || r.Stdout != "" || !strings.Contains(r.Stderr, "the controller has not released ") || !strings.Contains(r.Stderr, " after 300ms, so nothing was deleted") {
			t.Errorf("uninstall while nobody ends the task: %+v", r)
		}
		// The test ends the task, as the controller would.
		r = e2e.Invocation{Kubeconfig: s.Kubeconfig, In: e2e.Terminal(t, "test\n"), OnStderr: func(text string) {
			if strings.Contains(text, "type test: ") {
				s.endTask(t)
			}
		}}.Run(t, "uninstall", "--abort-tasks")
		if r.Code != 0 || !strings.HasSuffix(r.Stdout, "namespace/etcdmember-system deleted\n") {
			t.Errorf("uninstall: %+v", r)
		}
		s.get(t, "stored", v1alpha1.EtcdMemberResource, "main-0")
		s.get(t, "", clusterRoles, "etcdmember-agent")
	})
	t.Run("a task without a controller", func(t *testing.T) {
		s.merge(t, "stored", v1alpha1.EtcdMemberResource, "main-0", `{"metadata":{"finalizers":["`+v1alpha1.FinalizerTask+`"]}}`)
		s.plugin(t, "uninstall", "--all", "--abort-tasks", "--yes").Want(t, 3, "", lines("error: etcdmember/main-0 in namespace stored can be ended only by the controller, which is not in namespace etcdmember-system, "+
			"so nothing was deleted; run 'kubectl etcdmember install', and uninstall again"))
		s.merge(t, "stored", v1alpha1.EtcdMemberResource, "main-0", `{"metadata":{"finalizers":null}}`)
	})
	t.Run("everything", func(t *testing.T) {
		if r := s.installer(t); r.Code != 0 {
			t.Fatalf("install: %+v", r)
		}
		// As the printed commands create them. The second is somebody else's as well.
		for name, subjects := range map[string][]string{"tls": nil, "shared": {"--user=alice"}} {
			role := "etcdmember-controller-" + name
			s.kubectl(t, t.TempDir(), "create", "role", role, "-n", "stored", "--verb=get", "--resource=secrets", "--resource-name="+name).Contains(t, 0)
			s.kubectl(t, t.TempDir(), append([]string{
				"create", "rolebinding", role, "-n", "stored", "--role=" + role, "--serviceaccount=etcdmember-system:etcdmember-controller",
			}, subjects...)...).Contains(t, 0)
		}
		r := s.plugin(t, "uninstall", "--all", "--yes")
		r.Contains(t, 0, "RoleBinding etcdmember-controller-tls in namespace stored")
		if left := s.kubectl(t, t.TempDir(), "get", "roles,rolebindings", "-n", "stored", "-o", "name").Stdout; strings.Contains(left, "-tls") || strings.Count(left, "-shared") != 2 {
			t.Errorf("these are left:\n%s", left)
		}
		if r.Code != 0 || !strings.Contains(r.Stdout, e2e.MembersLine+" deleted\n") || !strings.Contains(r.Stderr, "  1 EtcdMember and 1 EtcdMemberTask, in namespace stored (2)\n") {
			t.Errorf("uninstall --all: %+v", r)
		}
		if s.installed(t, e2e.MembersCRD) != nil || s.installed(t, e2e.TasksCRD) != nil {
			t.Error("CustomResourceDefinitions are left")
		}
		s.plugin(t, "uninstall", "--all", "--yes").Want(t, 0, "", "nothing is installed\n")
		s.get(t, "", clusterRoles, "my-operators")
	})
}

// endTask does what the controller does at the end of an aborted task.
func (s *apiServer) endTask(t *testing.T) {
	t.Helper()
	s.merge(t, "stored", taskResource, "main-roll-volumes", `{"status":{"phase":"Aborted"}}`, "status")
	for _, obj := range []*unstructured.Unstructured{s.get(t, "stored", taskResource, "main-roll-volumes"), s.get(t, "stored", v1alpha1.EtcdMemberResource, "main-0")} {
		s.merge(t, "stored", kinds[obj.GetKind()].resource, obj.GetName(), `{"metadata":{"finalizers":null}}`)
	}
}
