package server

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/install"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
)

// testWithoutMembers: a task's command creates the EtcdMembers that are missing. Plans, dry runs and users who may not create nothing.
func testWithoutMembers(t *testing.T, s *apiServer) {
	ns := rollable(t, s, "unadopted")
	members := s.Dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(ns)
	uids := func() map[string]string {
		list, err := members.List(t.Context(), metav1.ListOptions{})
		e2e.NoError(t, err)
		all := map[string]string{}
		for _, m := range list.Items {
			all[m.GetName()] = string(m.GetUID())
		}
		return all
	}
	for _, name := range []string{"main-1", "main-2"} {
		e2e.NoError(t, members.Delete(t.Context(), name, metav1.DeleteOptions{}))
	}
	before := uids()
	s.role(t, "operator-only", rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"get", "list"}})
	s.Create(t, roleBindings, e2e.ParseObject(t, `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: operator-only},
		roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: operator-only}, subjects: [{kind: User, name: operator-only}]}`), "test")

	const note = "Note: no EtcdMember exists yet for main-1 and main-2. The command creates the missing EtcdMembers"
	s.plugin(t, "plan", "roll-pods", "main", "-n", ns).Contains(t, 1, note)
	s.plugin(t, "roll-pods", "main", "-n", ns, "--dry-run=client").Contains(t, 0, note)
	s.plugin(t, "roll-pods", "main", "-n", ns, "--dry-run=server").Contains(t, 0, note, "etcdmember.druid.gardener.cloud/main-1 created (server dry run)")
	s.plugin(t, "roll-pods", "main", "-n", ns).Contains(t, 2, "confirm with --yes")
	s.plugin(t, "roll-pods", "main", "-n", ns, "--yes", "--as=operator-only").Contains(t, 3,
		"error: no EtcdMember exists for main-1, main-2; create it with 'kubectl etcdmember --as operator-only adopt sts/main -n unadopted', which needs the role etcdmember-admin")
	plan := s.plugin(t, "plan", "roll-pods", "main", "-n", ns, "-o", "yaml").Stdout
	if now := uids(); !maps.Equal(now, before) || len(s.tasks(t, ns)) > 0 {
		t.Fatalf("something was created: %v, %v", now, s.tasks(t, ns))
	}

	s.pluginOn(t, strings.NewReader(plan), "roll-pods", "--plan", "-", "--yes", "--wait=false").Contains(t, 0, "etcdmember.druid.gardener.cloud/main-2 created")
	named := map[string]string{}
	for _, m := range s.tasks(t, ns)[0].Spec.Members {
		named[m.Name] = string(m.UID)
	}
	if now := uids(); len(now) != 3 || !maps.Equal(named, now) || now["main-0"] != before["main-0"] {
		t.Errorf("the task names %v, the EtcdMembers are %v, and were %v", named, now, before)
	}

	// The restore that nobody picks up is aborted at the timeout, as its message says.
	ns = rollable(t, s, "unadopted-restore")
	e2e.NoError(t, s.Dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(ns).Delete(t.Context(), "main-0", metav1.DeleteOptions{}))
	s.plugin(t, "restore", "main", "-n", ns, "--yes", "--timeout=1s").Contains(t, 124, "etcdmember.druid.gardener.cloud/main-0 created", "after 1s, and is being aborted")
	if spec := s.tasks(t, ns)[0].Spec; spec.Desired != v1alpha1.DesiredAborted || len(spec.Members) != 3 {
		t.Errorf("%+v", spec)
	}
}

// testSecretGrant: the commands that a plan prints give the controller the right that it lacks.
func testSecretGrant(t *testing.T, s *apiServer) {
	const warning = "warning: the controller may not read Secret main-tls"
	ns := rollable(t, s, "secret", func(o *unstructured.Unstructured) {
		o.SetAnnotations(map[string]string{v1alpha1.AnnotationClientTLSSecret: "main-tls"})
	})
	plan := func() string { return s.plugin(t, "plan", "roll-pods", "main", "-n", ns).Stderr }
	if said := plan(); strings.Contains(said, warning) {
		t.Errorf("without a controller: %s", said)
	}
	s.installer(t, "--without=crds,policies", "--wait=false", "-n", "ops").Contains(t, 0)
	if c, err := install.FindController(t.Context(), s.Dynamic); err != nil || c == nil || c.AgentImage != "registry.example/agent:v1" {
		t.Errorf("the installed controller is %+v: %v", c, err)
	}
	const outdated = "ControllerOutdated"
	if r := s.plugin(t, "doctor", "main", "-n", ns); strings.Contains(r.Stdout, outdated) {
		t.Error(r.Stdout)
	}
	s.kubectl(t, t.TempDir(), "annotate", "deployment", "-n", "ops", "etcdmember-controller", v1alpha1.AnnotationSchemaVersion+"-").Contains(t, 0)
	if r := s.plugin(t, "doctor", "main", "-n", ns); !strings.Contains(r.Stdout, outdated) {
		t.Errorf("with the Deployment of an earlier release: %s", r.Stdout)
	}
	s.plugin(t, "roll-pods", "main", "--yes", "-n", ns).Contains(t, 3, "the controller has schema version 1", "Upgrade the controller with")
	if tasks := s.tasks(t, ns); len(tasks) > 0 {
		t.Errorf("the old controller has got %d tasks", len(tasks))
	}
	oldest := fmt.Sprint(v1alpha1.AnnotationSchemaVersion, "=", v1alpha1.MinSchemaVersion)
	s.kubectl(t, t.TempDir(), "annotate", "deployment", "-n", "ops", "etcdmember-controller", oldest).Contains(t, 0)
	said := plan()
	commands := regexp.MustCompile(`(?m)^  kubectl (.*)$`).FindAllStringSubmatch(said, -1)
	if !strings.Contains(said, warning) || len(commands) != 2 {
		t.Fatal(said)
	}
	s.plugin(t, "act", "roll-volume", "main", "--renew", "--dry-run=client", "-n", ns).Contains(t, 0, warning, commands[0][1], commands[1][1])
	for _, command := range commands {
		s.kubectl(t, t.TempDir(), strings.Fields(command[1])...).Contains(t, 0, "created")
	}
	e2e.WaitFor(t, e2e.Settled, "the warning is gone", func(context.Context) error {
		if said := plan(); strings.Contains(said, warning) {
			return errors.New(said)
		}
		return nil
	})
	testCAKey(t, s)
}

// testCAKey: the pods mount only the certificate of a Secret that also has the CA's key, as with Kubermatic.
func testCAKey(t *testing.T, s *apiServer) {
	pod := e2e.ParseObject(t, `{apiVersion: v1, kind: Pod, spec: {volumes: [{name: ca, secret: {secretName: ca, items: [{key: ca.crt, path: ca.crt}]}}],
		containers: [{name: etcd, image: "etcd:3.6.4", volumeMounts: [{name: ca, mountPath: /ca}, {name: data, mountPath: /data}],
		command: [etcd, --data-dir=/data, --trusted-ca-file=/ca/ca.crt, --cert-file=/tls/tls.crt, --key-file=/tls/tls.key,
		"--listen-client-urls=https://0.0.0.0:2379", "--advertise-client-urls=https://main:2379"]}]}}`)
	ns := rollable(t, s, "ca-key", func(o *unstructured.Unstructured) {
		o.SetAnnotations(map[string]string{v1alpha1.AnnotationClientTLSSecret: "client/tls.crt,tls.key"})
		set(t, o, pod.Object["spec"], "spec", "template", "spec")
	})
	ca := e2e.MustGet[*pki.Authority](t)(pki.NewAuthority("ca"))
	client := e2e.MustGet[pki.Pair](t)(ca.Issue(pki.Subject{CommonName: "root", Client: true}))
	secrets := corev1.SchemeGroupVersion.WithResource("secrets")
	const secret = `{apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {%s: %q, tls.key: %q}}`
	s.in(t, ns, secrets, e2e.ParseObject(t, fmt.Sprintf(secret, "ca", "ca.crt", ca.Cert, ca.Key)))
	s.in(t, ns, secrets, e2e.ParseObject(t, fmt.Sprintf(secret, "client", "tls.crt", client.Cert, client.Key)))
	grant := []string{"roll-pods", "main", "-n", ns, "--grant", "--yes", "--wait=false"}
	s.plugin(t, append(grant, "--dry-run=server")...).Contains(t, 0, "warning: Secret ca also has the private key of a CA")

	s.merge(t, ns, secrets, "client", fmt.Sprintf(`{"stringData":{"ca.crt":%q}}`, ca.Cert))
	s.plugin(t, grant...).Contains(t, 0, "its CA is read from Secret client")
	controller := e2e.MustGet[*install.Controller](t)(install.FindController(t.Context(), s.Dynamic))
	for name, want := range map[string]bool{"ca": false, "client": true} {
		if got, err := controller.MayReadSecret(t.Context(), s.Dynamic, ns, name); got != want || err != nil {
			t.Errorf("the controller may read Secret %s: got %t (%v), want %t", name, got, err, want)
		}
	}
	if said := s.plugin(t, "plan", "roll-pods", "main", "-n", ns).Stderr; strings.Contains(said, "may not read") {
		t.Errorf("got %s, want nothing to be lacking", said)
	}
}
