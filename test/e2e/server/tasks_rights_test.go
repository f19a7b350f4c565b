package server

import (
	"context"
	"errors"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

func withTLS(secret string) func(*unstructured.Unstructured) {
	return func(o *unstructured.Unstructured) {
		o.SetAnnotations(map[string]string{
			v1alpha1.AnnotationClientTLSSecret: secret, v1alpha1.AnnotationEtcdFlags: "--advertise-client-urls=https://main:2379",
		})
	}
}

// testGrant: a missing right to a Secret is found before a task is created, and is one step. It needs the installed controller.
func testGrant(t *testing.T, s *apiServer) {
	ns := rollable(t, s, "grant", withTLS("main-tls"))
	roll := []string{"roll-pods", "main", "-n", ns, "--wait=false"}
	unchanged := func() {
		t.Helper()
		if roles := s.kubectl(t, t.TempDir(), "get", "roles", "-n", ns, "-o", "name").Stdout; roles != "" || len(s.tasks(t, ns)) > 0 {
			t.Fatalf("something was created: %s%v", roles, s.tasks(t, ns))
		}
	}
	s.plugin(t, append(roll, "--yes")...).Contains(t, 3, "add --grant", "kubectl create role etcdmember-controller-main-tls", "no task was created")
	s.plugin(t, append(roll, "--grant", "--dry-run=server")...).Contains(t, 0, "granted (server dry run)")
	s.pluginOn(t, e2e.Terminal(t, "n\n"), roll...).Contains(t, 3, "Grant that? [y/N]", "no task was created")
	s.pluginOn(t, e2e.Terminal(t, "y\nother\n"), roll...).Contains(t, 3, "not confirmed")
	unchanged()
	s.pluginOn(t, e2e.Terminal(t, "y\nmain\n"), roll...).Contains(t, 0, "granted: let ServiceAccount ops/etcdmember-controller read Secret main-tls")

	s.kubectl(t, t.TempDir(), "delete", "etcdmembertasks", "--all", "-n", ns).Contains(t, 0)
	s.kubectl(t, t.TempDir(), "annotate", "--overwrite", "sts", "main", "-n", ns, v1alpha1.AnnotationClientTLSSecret+"=rotated").Contains(t, 0)
	s.plugin(t, append(roll, "--yes", "--grant")...).Contains(t, 0, "read Secret rotated")
	for secret, want := range map[string]int{"main-tls": 0, "rotated": 0, "other": 1} {
		s.kubectl(t, t.TempDir(), "auth", "can-i", "get", "secret/"+secret, "-n", ns, "--as=system:serviceaccount:ops:etcdmember-controller").Contains(t, want)
	}
}

// namespaceAdmin gives the user admin what the built-in role of that name allows in a namespace. No controller aggregates that role here.
func (s *apiServer) namespaceAdmin(t *testing.T, namespace string) {
	s.role(t, "admin-of-"+namespace, rbacv1.PolicyRule{
		APIGroups: []string{"", "apps", "batch", "policy", "coordination.k8s.io", "events.k8s.io", "authorization.k8s.io"}, Resources: []string{"*"}, Verbs: []string{"*"},
	})
	s.kubectl(t, t.TempDir(), "create", "rolebinding", "admin", "-n", namespace, "--clusterrole=admin-of-"+namespace, "--user=admin@example.com").Contains(t, 0)
	e2e.WaitFor(t, e2e.Settled, "the binding counts", func(context.Context) error {
		if s.kubectl(t, t.TempDir(), "auth", "can-i", "list", "pods", "-n", namespace, asAdmin).Code != 0 {
			return e2e.ErrNotYet
		}
		return nil
	})
}

const asAdmin = "--as=admin@example.com"

// testAdminBeforeInstall: the admin of a namespace is not warned of kinds that do not exist, gets a report, and learns what to ask for.
func testAdminBeforeInstall(t *testing.T, s *apiServer) {
	ns := s.Namespace(t, "uninstalled")
	s.in(t, ns, e2e.StatefulSets, e2e.ParseObject(t, `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: main}, spec: {replicas: 3, serviceName: main,
		selector: {matchLabels: {app: main}}, template: {metadata: {labels: {app: main}}, spec: {containers: [{name: etcd, image: etcd, command: [etcd]}]}}}}`))
	s.kubectl(t, t.TempDir(), "create", "serviceaccount", "default", "-n", ns).Contains(t, 0)
	for _, pod := range []string{"main-0", "main-1", "main-2"} {
		s.kubectl(t, t.TempDir(), "run", pod, "-n", ns, "--image=etcd", "--labels=app=main", "--command", "--", "etcd").Contains(t, 0)
	}
	s.namespaceAdmin(t, ns)
	if r := s.plugin(t, "status", "sts/main", "-n", ns, asAdmin); r.Code != 0 || r.Stderr != "" {
		t.Errorf("status: %+v", r)
	}
	s.plugin(t, "report", "sts/main", "-n", ns, "--to", filepath.Join(t.TempDir(), "report.tar.gz"), asAdmin).Contains(t, 0, "saved a report")
	s.plugin(t, "move-leader", "sts/main", "-n", ns, "--yes", asAdmin).Contains(t, 3, "the controller is not installed",
		"Have an administrator run:\n  kubectl etcdmember install\n  kubectl create rolebinding")
}

// testAdminCommands: the commands that the admin of a namespace hands to an administrator are enough. It needs the installed roles.
func testAdminCommands(t *testing.T, s *apiServer) {
	ns := rollable(t, s, "handed")
	s.namespaceAdmin(t, ns)
	s.kubectl(t, t.TempDir(), "create", "rolebinding", "viewer", "-n", ns, "--clusterrole=etcdmember-viewer", "--user=admin@example.com").Contains(t, 0)
	s.kubectl(t, t.TempDir(), "delete", "etcdmember", "main-1", "-n", ns).Contains(t, 0)
	roll := []string{"roll-pods", "main", "-n", ns, "--yes", "--wait=false", asAdmin}
	said := s.plugin(t, roll...).Stderr
	commands := regexp.MustCompile(`(?m)^  kubectl (.*)$`).FindAllStringSubmatch(said, -1)
	if len(commands) != 2 {
		t.Fatal(said)
	}
	for _, command := range commands {
		s.kubectl(t, t.TempDir(), strings.Fields(command[1])...).Contains(t, 0, "created")
	}
	e2e.WaitFor(t, e2e.Settled, "the task is created", func(context.Context) error {
		if r := s.plugin(t, roll...); r.Code != 0 {
			return errors.New(r.Stderr)
		}
		return nil
	})
}
